//! The native tests.
//!
//! Every command selects the whole workspace and narrows down by target. Selecting fewer packages would resolve other
//! features, and compile the dependencies again.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

use super::parts::{Share, Size};
use super::plan::Modules;
use super::report::counted;
use super::workspace::Workspace;
use crate::counts::Counts;
use crate::{Done, shell};

/// The test binary that runs many seeds, and is too slow for `test`.
pub const SWEEPS: &str = "sweeps";

/// A share of `cargo test --workspace`.
pub fn run(share: Share) -> Done<Counts> {
    let all = if share.size() == Size::All { "1" } else { "0" };
    let test = |targets: &[&str]| {
        counted(
            cargo_test().args(targets).arg("--no-fail-fast").env("LIGHTCONE_ALL", all),
            Counts::read_cargo,
        )
    };
    match share {
        Share::Quick => {
            let binaries = Workspace::read()?.binaries;
            let mut targets = vec!["--lib", "--bin", "xtask"];
            targets.extend(binaries.keys().filter(|name| *name != SWEEPS).flat_map(|name| ["--test", name]));
            test(&targets)
        }
        // Cargo takes `--doc` with no other target.
        Share::Rest => Ok(test(&["--test", SWEEPS])? + test(&["--doc"])?),
        Share::Whole(_) => test(&[]),
    }
}

/// xtask's tests.
pub fn xtask() -> Done<Counts> {
    counted(cargo_test().args(["--bin", "xtask"]), Counts::read_cargo)
}

/// The unit tests of the packages in `units`, and some modules of the root package's test binaries.
pub fn some(units: &BTreeSet<String>, binaries: &BTreeMap<String, Modules>) -> Done<Counts> {
    // One build of all targets keeps the cores busy.
    let mut build = cargo_test();
    build.args(["--no-run", "--message-format=json-render-diagnostics"]);
    build.args((!units.is_empty()).then_some("--lib"));
    build.args(binaries.keys().flat_map(|name| ["--test", name]));
    let messages = shell::output(&mut build)?;
    let mut counts = Counts::default();
    // Started directly, since cargo would run the unit tests of every selected package.
    for (program, folder) in messages.lines().filter_map(|message| unit_tests(message, units)) {
        let mut command = shell::command(program);
        counts +=
            counted(command.current_dir(&folder).env("CARGO_MANIFEST_DIR", &folder), Counts::read_cargo)?;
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

fn cargo_test() -> Command {
    let mut command = shell::cargo();
    command.args(["test", "--workspace", "--locked"]);
    command
}

/// The test program and the package's folder, if this message of cargo is about the unit tests of one of `packages`.
fn unit_tests(message: &str, packages: &BTreeSet<String>) -> Option<(PathBuf, PathBuf)> {
    let message: Value = serde_json::from_str(message).ok()?;
    let target = &message["target"];
    let is_library = !["test", "bin"].contains(&target["kind"][0].as_str()?);
    let name = target["name"].as_str()?;
    let is_wanted = is_library && packages.iter().any(|package| package.replace('-', "_") == name);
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
        assert_eq!(found("lib", "lightcone_app", None), None);
        assert_eq!(found("lib", "lightcone_engine", Some("/t")), None);
        assert_eq!(found("bin", "lightcone", Some("/t")), None);
    }
}
