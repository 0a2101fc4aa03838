//! The native tests.
//!
//! Every command selects the default packages, as a plain `cargo test` does, and narrows down by target. Selecting other
//! packages would resolve other features, and compile the dependencies again.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

use super::parts::Size;
use super::plan::Modules;
use super::report::counted;
use crate::counts::Counts;
use crate::{Done, shell};

/// The test binary with the long runs, which a plain `cargo test` leaves out.
pub const SWEEPS: &str = "sweeps";

/// The package `tests/units`, and the packages whose unit tests it compiles.
pub const UNITS: &str = "lightcone-units";
pub const IN_UNITS: [&str; 9] = [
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

/// `cargo test`.
pub fn tests(size: Size) -> Done<Counts> {
    but_sweeps(cargo_test().arg("--no-fail-fast").envs(size.variables()))
}

/// The doc tests that `cargo test` leaves out. With the root package cargo resolves the same features.
pub fn doc_tests() -> Done<Counts> {
    let packages = IN_UNITS.iter().chain(&["lightcone"]).flat_map(|name| ["--package", name]);
    counted(cargo_test().args(["--doc", "--no-fail-fast"]).args(packages), Counts::read_cargo)
}

/// Runs tests among which some are ignored. Those do not count as skipped, since the part `sweeps` runs every ignored test.
fn but_sweeps(command: &mut Command) -> Done<Counts> {
    Ok(Counts { skipped: 0, ..counted(command, Counts::read_cargo)? })
}

/// xtask's tests, in its own profile: they share its libraries.
pub fn xtask() -> Done<Counts> {
    counted(cargo_test().args(["--package", "xtask", "--profile", "dev"]), Counts::read_cargo)
}

/// The unit tests of the packages in `units`, and some modules of the root package's test binaries.
pub fn some(units: &BTreeSet<String>, binaries: &BTreeMap<String, Modules>) -> Done<Counts> {
    // One build of all targets keeps the cores busy.
    let mut build = cargo_test();
    build.args(["--no-run", "--message-format=json-render-diagnostics"]);
    build.args((!units.is_empty()).then_some(["--lib", "--test", "lightcone_*"]).into_iter().flatten());
    build.args(binaries.keys().flat_map(|name| ["--test", name]));
    let messages = shell::output(&mut build)?;
    let mut counts = Counts::default();
    // Started directly, since cargo would run the unit tests of every selected package.
    for (program, folder) in messages.lines().filter_map(|message| unit_tests(message, units)) {
        let mut command = shell::command(program);
        counts += but_sweeps(command.current_dir(&folder).env("CARGO_MANIFEST_DIR", &folder))?;
    }
    for (name, modules) in binaries {
        let mut command = cargo_test();
        command.args(["--test", name, "--"]);
        if let Modules::Only(modules) = modules {
            command.args(modules.iter().map(|module| format!("{module}::")));
        }
        counts += counted(&mut command, Counts::read_filtered_cargo)?;
    }
    Ok(counts)
}

/// The native program. Cargo builds it for any integration test, so after those tests this compiles nothing.
pub fn program() -> Done<PathBuf> {
    shell::run(cargo_test().args(["--no-run", "--quiet", "--test", "system"]))?;
    Ok(shell::target_dir().join("debug").join(format!("lightcone{}", std::env::consts::EXE_SUFFIX)))
}

/// `cargo test`, without arguments that would change its builds.
pub fn cargo_test() -> Command {
    let mut command = shell::cargo();
    command.args(["test", "--locked"]);
    command
}

/// The test program and the package's folder, if this message of cargo is about the unit tests of one of `packages`.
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
