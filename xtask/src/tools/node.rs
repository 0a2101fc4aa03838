//! Checks for Node, and installs the npm packages of `tests/browser`: the optimiser, the minifier, the
//! linters and the browser driver.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::{TaskResult, say, shell};

const MIN_NODE: u32 = 26;

/// The error message shown when Node is missing or too old.
pub const ADVICE: &str = "Node 26 or newer with npm is needed: install it from nodejs.org, and try again.";

/// Checks for Node and npm, and ensures that the locked npm packages are installed.
///
/// # Errors
/// Returns installation advice if Node is missing or too old, or an error if npm fails.
pub fn install() -> TaskResult {
    if !is_recent("node") || shell::capture(npm().arg("--version")).is_none() {
        return Err(ADVICE.to_owned());
    }
    packages(&folder())
}

/// Returns whether the executable `node` is a supported version of Node.
pub fn is_recent(node: &str) -> bool {
    major(shell::capture(shell::command(node).arg("--version"))) >= Some(MIN_NODE)
}

/// Resolves `path` within the installed `node_modules`, or returns `None` if the file does not exist.
pub fn script(path: &str) -> Option<PathBuf> {
    Some(folder().join("node_modules").join(path)).filter(|path| path.is_file())
}

/// Returns the folder of the browser tests and their npm packages.
pub fn folder() -> PathBuf {
    shell::root().join("tests/browser")
}

/// Runs `npm ci` in `folder`, unless its current lock file is already installed.
///
/// # Errors
/// Fails if the lock file cannot be read or npm fails.
pub fn packages(folder: &Path) -> TaskResult {
    let stamp = folder.join("node_modules/.installed-lock.json");
    let lock = std::fs::read(folder.join("package-lock.json"))
        .map_err(|why| format!("cannot read package-lock.json in {}: {why}", folder.display()))?;
    if std::fs::read(&stamp).is_ok_and(|installed| installed == lock) {
        return Ok(());
    }
    say::step(&format!("Installing the npm packages in {} (once; under a minute)", folder.display()));
    // Disable install scripts: no package needs one, and some would download files.
    shell::run(
        npm()
            .args(["ci", "--include=dev", "--ignore-scripts", "--no-audit", "--no-fund", "--loglevel=error"])
            .current_dir(folder),
    )?;
    std::fs::write(&stamp, lock).map_err(|why| format!("cannot write {}: {why}", stamp.display()))
}

fn npm() -> Command {
    shell::command(if cfg!(windows) { "npm.cmd" } else { "npm" })
}

/// Parses the major version from output such as `v26.15.1`.
fn major(output: Option<String>) -> Option<u32> {
    output?.strip_prefix('v')?.split('.').next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::{ADVICE, MIN_NODE, major};
    use crate::shell;

    #[test]
    fn missing_or_outdated_nodejs_fails_the_minimum_version_check() {
        assert_eq!(major(Some("v26.15.1".into())), Some(26));
        assert!(major(Some("v24.21.0".into())) < Some(MIN_NODE));
        assert!(major(Some("v9.1.0".into())) < Some(MIN_NODE));
        assert!(major(None) < Some(MIN_NODE));
    }

    #[test]
    fn manifests_and_advice_name_the_minimum_version() {
        assert!(ADVICE.starts_with(&format!("Node {MIN_NODE} or newer")));
        for path in [
            "tests/browser/package.json",
            "www/editor/package.json",
            "www/search/package.json",
            "xtask/src/dist/npm/manifest.json",
        ] {
            let text = std::fs::read_to_string(shell::root().join(path)).expect("the manifest");
            let manifest: serde_json::Value = serde_json::from_str(&text).expect("JSON");
            assert_eq!(manifest["engines"]["node"], format!(">={MIN_NODE}"), "{path}");
        }
    }
}
