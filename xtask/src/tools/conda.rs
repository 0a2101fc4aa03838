//! Prebuilt programs from conda-forge, on machines that have micromamba, mamba or conda.

use std::path::Path;

use crate::{TaskResult, say, shell};

/// Installs a specific version of a conda-forge package, with its executables in `prefix/bin`.
///
/// # Errors
/// Fails if no conda package manager is available or the installation fails.
pub fn install(package: &str, version: &str, prefix: &Path) -> TaskResult {
    let manager = ["micromamba", "mamba", "conda"].into_iter().find_map(shell::find);
    let manager = manager.ok_or("there is no micromamba, mamba or conda")?;
    say::step(&format!("Installing {package} {version} into {} (once; under a minute)", prefix.display()));
    shell::run(
        shell::command(manager)
            .args(["create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge"])
            .arg("--prefix")
            .arg(prefix)
            .arg(format!("{package}={version}")),
    )
}
