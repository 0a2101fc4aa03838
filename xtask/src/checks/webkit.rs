//! The smoke test in WebKit, the engine of Safari. WebKitGTK has no headless mode, so it runs under Xvfb.

use std::path::Path;

use super::report::run_and_count;
use crate::counts::Counts;
use crate::dist::Part;
use crate::shell::Scratch;
use crate::{TaskResult, shell, tools};

/// Runs the WebKit smoke test on the built page in `site` and on its single-file version.
pub fn tests(site: &Path) -> TaskResult<Counts> {
    tools::browser::install_webkit()?;
    tools::node::install()?;
    let downloads = Scratch::new("webkit")?;
    Part::Html.make(site, &downloads.0)?;
    let mut xvfb = shell::command("xvfb-run");
    xvfb.args([
        "--auto-servernum",
        "node",
        "--test",
        "--test-reporter=spec",
        "tests/browser/webkit/smoke.test.mjs",
    ]);
    run_and_count(
        xvfb.env("LIGHTCONE_DIST", site).env("LIGHTCONE_DOWNLOADS", &downloads.0),
        Counts::read_node,
    )
}
