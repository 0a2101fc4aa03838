//! Installs actionlint, the linter for GitHub workflows. It comes from conda-forge, because neither Cargo nor
//! Debian provides it.

use std::path::PathBuf;

use crate::tools::conda;
use crate::tools::rust::cargo_home;
use crate::{TaskResult, shell};

const VERSION: &str = "1.7.12";

const ADVICE: &str = "The check of the workflows needs actionlint: put it on the search path \
    (github.com/rhysd/actionlint has builds), or install micromamba, mamba or conda, with which this command fetches it.";

/// Returns the path of actionlint, installing a private copy if it is not on `PATH`.
///
/// # Errors
/// Returns installation advice if it cannot be installed.
pub fn install() -> TaskResult<PathBuf> {
    let prefix = cargo_home().join("lightcone").join(format!("actionlint-{VERSION}"));
    let ours = prefix.join("bin").join(format!("actionlint{}", std::env::consts::EXE_SUFFIX));
    let find = || shell::find("actionlint").or_else(|| ours.is_file().then(|| ours.clone()));
    if let Some(program) = find() {
        return Ok(program);
    }
    conda::install("actionlint", VERSION, &prefix).map_err(|why| format!("{why}. {ADVICE}"))?;
    find().ok_or_else(|| ADVICE.to_owned())
}
