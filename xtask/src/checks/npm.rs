//! The tests of the npm tarball, which install it into a project outside the checkout.

use std::path::Path;

use super::report::run_and_count;
use crate::counts::Counts;
use crate::dist::Part;
use crate::{TaskResult, shell, tools};

/// Builds the npm tarball from the page in `site` and runs its tests.
pub fn tests(site: &Path) -> TaskResult<Counts> {
    tools::node::install()?;
    let browser = tools::browser::install()?;
    let downloads = shell::target_dir().join("downloads-check");
    Part::Npm.make(site, &downloads)?;
    let mut node = shell::command("node");
    node.args(["--test", "--test-reporter=spec", "tests/browser/install/npm.test.mjs"]);
    run_and_count(
        node.env("LIGHTCONE_DOWNLOADS", downloads).env("CHROMIUM", browser.chromium),
        Counts::read_node,
    )
}
