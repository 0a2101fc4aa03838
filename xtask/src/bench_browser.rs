//! The `bench-browser`, `bench-lines` and `bench-waits` commands, which benchmark the release page in
//! Chromium.

use crate::page::BuildMode;
use crate::{TaskResult, say, shell, site, tools};

/// Builds the release page and runs both benchmarks on it.
///
/// # Errors
/// When a tool is missing and cannot be installed, or the build or a benchmark fails.
pub fn run() -> TaskResult {
    tools::node::install()?;
    site::build(BuildMode::Optimised)?;
    say::step("Timing the page (some minutes; leave the machine alone meanwhile)");
    pages("lines.mjs", &[])?;
    pages("waits.mjs", &[])
}

/// Runs a benchmark `script` from the browser tests on the release page, and on the older builds in the
/// folders `others` for comparison.
///
/// # Errors
/// Fails if a required tool cannot be installed or a page does not load.
pub fn pages(script: &str, others: &[&str]) -> TaskResult {
    let browser = tools::browser::install()?;
    tools::node::install()?;
    shell::run(
        shell::command("node")
            .arg(tools::node::folder().join(script))
            .arg(shell::root().join(site::DIST))
            .args(others)
            .env("CHROMIUM", browser.chromium),
    )
}
