//! The `sheets` and `manual-pictures` commands, which take screenshots of the built page in Chromium.

use crate::page::{self, BuildMode};
use crate::{TaskResult, say, shell, site, tools};

/// The folder in which the page is built for screenshots, unless `--page` names an existing build.
const PAGE: &str = "target/dist-pictures";

/// Runs a screenshot `script` from `tests/browser` with the given options, building the page first if
/// necessary.
///
/// # Errors
/// Fails if a required tool cannot be installed, or the build or the script fails.
pub fn take(script: &str, options: &[&str]) -> TaskResult {
    let browser = tools::browser::install()?;
    tools::node::install()?;
    let mut node = shell::command("node");
    node.arg(tools::node::folder().join(script)).args(options).env("CHROMIUM", browser.chromium);
    if !options.contains(&"--page") {
        let folder = shell::root().join(PAGE);
        site::prepare(BuildMode::Development)?;
        say::step("Making the page");
        page::make(BuildMode::Development, &folder)?;
        node.arg("--page").arg(folder);
    }
    shell::run(&mut node)
}
