//! Runs the native tests.
//!
//! Every command uses the build of [`OPTIMISED`], selects the default packages, and filters by target.
//! Selecting other packages would resolve different features and recompile the dependencies.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

use super::budget::{Tally, Unit};
use super::parts::{Size, TestScope};
use super::plan::Modules;
use super::report::run_and_count;
use crate::counts::Counts;
use crate::{TaskResult, shell, tools};

/// Cargo arguments that optimise the native tests and compile them through Clippy. `.ci/run` passes them too,
/// because a command without them compiles the product a second time.
pub const OPTIMISED: [&str; 2] = ["--config", ".cargo/optimised.toml"];

/// Name of the test binary with the longest tests, which a plain `cargo test` omits.
pub const SWEEPS: &str = "sweeps";

/// Name of the package in `tests/units`, which compiles other packages' unit tests.
pub const UNITS: &str = "lightcone-units";
/// The packages whose unit tests `tests/units` compiles.
pub const IN_UNITS: [&str; 12] = [
    "lightcone-analysis",
    "lightcone-app",
    "lightcone-cli",
    "lightcone-course",
    "lightcone-diagram",
    "lightcone-engine",
    "lightcone-faults",
    "lightcone-formats",
    "lightcone-import",
    "lightcone-interpreter",
    "lightcone-judge",
    "lightcone-programs",
];

/// The targets of `tests/units` that a plain `cargo test` omits, because they take long to compile.
pub const SLOW_UNITS: [&str; 4] = ["lightcone_app", "lightcone_cli", "lightcone_course", "lightcone_diagram"];

/// Runs the tests of a plain `cargo test`.
pub fn tests(size: Size) -> TaskResult<Counts> {
    run_allowing_ignored(cargo_test()?.arg("--no-fail-fast").envs(size.variables()))
}

/// Runs the tests that a plain `cargo test` ignores.
pub fn slow_tests(scope: TestScope) -> TaskResult<Counts> {
    let steps = Tally::start("slow-tests", Unit::Steps)?;
    let mut ignored = cargo_test()?;
    ignored.args(["--no-fail-fast", "--tests", "--", "--ignored"]);
    ignored.envs(scope.size().variables()).envs([steps.variable()]);
    Ok(run_and_count(&mut ignored, Counts::read_filtered_cargo)? + steps.check(scope)?)
}

/// Runs the tests of [`SLOW_UNITS`].
pub fn large_units(size: Size) -> TaskResult<Counts> {
    let mut units = cargo_test()?;
    units.args(SLOW_UNITS.iter().flat_map(|name| ["--test", name]));
    units.args(["--no-fail-fast", "--", "--include-ignored"]).envs(size.variables());
    run_and_count(&mut units, Counts::read_cargo)
}

/// Runs the doc tests that a plain `cargo test` omits. Also selects the root package, so that Cargo resolves
/// the same features.
pub fn doc_tests() -> TaskResult<Counts> {
    let packages = IN_UNITS.iter().chain(&["lightcone"]).flat_map(|name| ["--package", name]);
    run_and_count(cargo_test()?.args(["--doc", "--no-fail-fast"]).args(packages), Counts::read_cargo)
}

/// Runs a test command without counting ignored tests as skipped. Other checks run those.
pub fn run_allowing_ignored(command: &mut Command) -> TaskResult<Counts> {
    Ok(Counts { skipped: 0, ..run_and_count(command, Counts::read_cargo)? })
}

/// Runs xtask's own tests in the `dev` profile, to reuse its compiled dependencies.
pub fn xtask() -> TaskResult<Counts> {
    let arguments = ["test", "--locked", "--package", "xtask", "--profile", "dev"];
    run_and_count(shell::cargo().args(arguments), Counts::read_cargo)
}

/// Runs the unit tests of the packages in `units`, and the selected modules of the integration test
/// `binaries`. Includes the slow tests, except the sweeps of the full size.
pub fn run_selected(units: &BTreeSet<String>, binaries: &BTreeMap<String, Modules>) -> TaskResult<Counts> {
    // One build of all targets keeps the cores busy.
    let mut build = cargo_test()?;
    build.args(["--no-run", "--message-format=json-render-diagnostics"]);
    build.args((!units.is_empty()).then_some(["--lib", "--test", "lightcone_*"]).into_iter().flatten());
    build.args(binaries.keys().flat_map(|name| ["--test", name]));
    let messages = shell::output(&mut build)?;
    let mut counts = Counts::default();
    // Run the executables directly, because Cargo would run the unit tests of every selected package.
    for (program, folder) in messages.lines().filter_map(|message| unit_tests(message, units)) {
        let mut command = shell::command(program);
        command.arg("--include-ignored").current_dir(&folder).env("CARGO_MANIFEST_DIR", &folder);
        counts += run_and_count(&mut command, Counts::read_cargo)?;
    }
    for (name, modules) in binaries {
        let mut command = cargo_test()?;
        command.args(["--test", name, "--"]);
        if let Modules::Only(modules) = modules {
            command.args(modules.iter().map(|module| format!("{module}::")));
        }
        counts += if name == SWEEPS {
            run_allowing_ignored(&mut command)?
        } else {
            run_and_count(command.arg("--include-ignored"), Counts::read_filtered_cargo)?
        };
    }
    Ok(counts)
}

/// Builds the native `lightcone` binary and returns its path. Compiles nothing if the integration tests are
/// already built.
pub fn program() -> TaskResult<PathBuf> {
    shell::run(cargo_test()?.args(["--no-run", "--quiet", "--test", "system"]))?;
    Ok(shell::target_dir().join("debug").join(format!("lightcone{}", std::env::consts::EXE_SUFFIX)))
}

/// Creates a `cargo test` command for the [`OPTIMISED`] build. It selects no packages or features, so that all
/// such commands share one build.
///
/// # Errors
/// Fails if Clippy is missing and cannot be installed.
pub fn cargo_test() -> TaskResult<Command> {
    tools::rust::components()?;
    let mut command = shell::cargo();
    command.args(["test", "--locked"]).args(OPTIMISED);
    Ok(command)
}

/// Parses a Cargo JSON message. If it describes the unit tests of one of `packages`, returns their executable
/// and package folder.
fn unit_tests(message: &str, packages: &BTreeSet<String>) -> Option<(PathBuf, PathBuf)> {
    let message: Value = serde_json::from_str(message).ok()?;
    let target = &message["target"];
    // A target of `tests/units` is named after its package.
    let name = target["name"].as_str()?.trim_end_matches("_whole");
    let is_wanted =
        target["kind"][0] != "bin" && packages.iter().any(|package| package.replace('-', "_") == name);
    let folder = Path::new(message["manifest_path"].as_str()?).parent()?;
    let program = message["executable"].as_str().filter(|_| is_wanted)?;
    Some((program.into(), folder.to_owned()))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_the_unit_tests_of_the_chosen_packages_are_run() {
        let found = |kind: &str, name: &str, executable: Option<&str>| {
            let target = json!({ "kind": [kind], "name": name });
            let message =
                json!({ "target": target, "manifest_path": "/a/Cargo.toml", "executable": executable });
            unit_tests(&message.to_string(), &["lightcone-app".to_owned(), "lightcone".to_owned()].into())
        };
        assert_eq!(found("lib", "lightcone_app", Some("/t")), Some(("/t".into(), "/a".into())));
        assert_eq!(found("test", "lightcone_app_whole", Some("/t")), Some(("/t".into(), "/a".into())));
        assert_eq!(found("test", "system", Some("/t")), None);
        assert_eq!(found("lib", "lightcone_app", None), None);
        assert_eq!(found("lib", "lightcone_engine", Some("/t")), None);
        assert_eq!(found("bin", "lightcone", Some("/t")), None);
    }
}
