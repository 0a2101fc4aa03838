//! Tests the ways of distributing the binary: the release archive, `cargo install` and `cargo package`.

use std::path::Path;

use super::native::UNITS;
use super::report::{run_and_count, succeeds};
use crate::counts::Counts;
use crate::dist::{self, program, program::Build};
use crate::shell::Scratch;
use crate::{TaskResult, shell, tools};

/// Builds the binary's release archive with the page in `site` embedded, and smoke-tests it.
pub fn archive(site: &Path, build: Build) -> TaskResult<Counts> {
    let scratch = Scratch::new("archive")?;
    let (name, content) = program::package(site, build)?;
    try_program("LIGHTCONE_ARCHIVE", &dist::write(&scratch.0, &name, &content)?)
}

/// Installs the last commit with `cargo install` and the `page` feature, and smoke-tests the binary.
pub fn from_git() -> TaskResult<Counts> {
    tools::rust::wasm_target()?;
    let scratch = Scratch::new("install")?;
    let repository = shell::root().display().to_string().replace('\\', "/");
    shell::run(
        shell::cargo()
            .args(["install", "--git", &format!("file:///{}", repository.trim_start_matches('/'))])
            .args(["lightcone", "--locked", "--features", "page", "--root", "."])
            .current_dir(&scratch.0)
            // Cargo then builds in a temporary folder, which is gone when the program runs.
            .env_remove("CARGO_TARGET_DIR")
            .env_remove("LIGHTCONE_PAGE"),
    )?;
    try_program("LIGHTCONE_CLI", &scratch.0.join(format!("bin/lightcone{}", std::env::consts::EXE_SUFFIX)))
}

/// Runs `cargo package` on the workspace, which verifies that each package compiles from its own files alone.
pub fn packages() -> TaskResult<Counts> {
    // Use a fresh folder, because Cargo caches packages by folder and version and would otherwise compile
    // stale ones.
    let scratch = Scratch::new("package")?;
    Ok(succeeds(
        shell::cargo()
            .args(["package", "--workspace", "--exclude", UNITS, "--locked", "--allow-dirty", "--target-dir"])
            .arg(&scratch.0)
            .env("CARGO_PROFILE_DEV_DEBUG", "0")
            .env("CARGO_INCREMENTAL", "0"),
    ))
}

fn try_program(variable: &str, path: &Path) -> TaskResult<Counts> {
    tools::node::install()?;
    let browser = tools::browser::install()?;
    let mut node = shell::command("node");
    node.args(["--test", "--test-reporter=spec", "tests/browser/install/program.test.mjs"]);
    run_and_count(node.env(variable, path).env("CHROMIUM", browser.chromium), Counts::read_node)
}
