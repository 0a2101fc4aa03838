//! Runs Cargo on the crate that `lightcone project` writes, with right, wrong and unfinished solutions.
//!
//! CI tries one wrong solution for each exercise. `LIGHTCONE_EXTENDED=1` tries all the judge's samples.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use lightcone_judge::Exercise;
use lightcone_pack::project::EXERCISES;

use super::shell::lightcone;
use crate::seeds::is_extended;

/// The placeholder in the starter code.
const GAP: &str = concat!("to", "do!()");

/// A Cargo workspace into which a test exports the project. Successive exports share a build cache.
struct Workspace(PathBuf);

impl Workspace {
    fn new(name: &str) -> Self {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("exported {name}"));
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder).expect("the folder can be created");
        fs::write(folder.join("Cargo.toml"), "[workspace]\n").expect("the manifest can be written");
        Self(folder)
    }

    fn path(&self, name: &str) -> String {
        self.0.join(name).display().to_string()
    }

    /// Replaces the crate with one that has the given code, in the order of `EXERCISES`.
    fn export(&self, code: [impl AsRef<[u8]>; 3]) {
        let _ = fs::remove_dir_all(self.path("crate"));
        let files = EXERCISES.map(|id| self.path(&format!("{id}.rs")));
        for (file, code) in files.iter().zip(code) {
            fs::write(file, code).expect("the file can be written");
        }
        let answer = lightcone(&["project", &self.path("crate"), &files[0], &files[1], &files[2]]);
        assert_eq!(answer.status, 0, "{}", answer.err);
    }

    /// Replaces a file of the crate.
    fn write(&self, name: &str, text: &str) {
        fs::write(self.path(&format!("crate/{name}")), text).expect("the file can be written");
    }

    /// Runs Cargo in the crate. Returns its output, as an error if it fails.
    fn cargo(&self, arguments: &str) -> Result<String, String> {
        let mut cargo = Command::new(env!("CARGO"));
        for name in ["RUSTFLAGS", "CARGO_ENCODED_RUSTFLAGS", "RUST_BACKTRACE", "RUST_TEST_NOCAPTURE", "SEED"]
        {
            cargo.env_remove(name);
        }
        cargo.env("CARGO_TARGET_DIR", self.path("target"));
        cargo.envs([("CARGO_PROFILE_DEV_DEBUG", "0"), ("CARGO_INCREMENTAL", "1")]);
        let output =
            cargo.args(arguments.split(' ')).current_dir(self.path("crate")).output().expect("Cargo starts");
        let text = String::from_utf8_lossy_owned([output.stdout, output.stderr].concat());
        if output.status.success() { Ok(text) } else { Err(text) }
    }

    fn assert_succeeds(&self, arguments: &str) -> String {
        self.cargo(arguments).unwrap_or_else(|output| panic!("cargo {arguments} in {:?}:\n{output}", self.0))
    }
}

fn exercise(id: &str) -> &'static Exercise {
    Exercise::find(id).expect("the exercise exists")
}

/// Returns the judge's `right` or `wrong` solutions. `src/judge/tests.rs` describes their format.
fn samples(id: &str, kind: &str) -> Vec<String> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("src/judge/exercises/{id}/{kind}.txt"));
    let complete = |sample: &str| {
        let (_title, code) = sample.split_once('\n').expect("a sample has a title");
        if code.contains("struct ") {
            return code.to_owned();
        }
        code.split("\n--\n").fold(exercise(id).given.to_owned(), |text, part| text.replacen(GAP, part, 1))
    };
    fs::read_to_string(path).expect("the samples exist").split("//// ").skip(1).map(complete).collect()
}

/// Returns the reference solution in an unusual form that the judge still accepts.
fn unusual(id: &str) -> String {
    let header = "\u{feff}//! Mine.\n/*! More. */\n#![crate_type = \"lib\"]\n#![allow(\n    unused,\n)]\nuse std::fmt::Write;";
    let extras = "
        struct Clock;
        mod helpers { pub fn one() -> u64 { crate::ONE } }
        const ONE: u64 = 1;
        /// ```
        /// main();
        /// ```
        fn main() { crate::helpers::one(); }
        #[cfg(test)]
        mod tests { use crate::*; #[test] fn own_test() { assert_eq!(ONE, 1); } } // No final newline.";
    let code = exercise(id).solution.replace(&format!("// exercise: {id}"), header);
    let code = code.replace("#[derive(Clone)]", "").replace("#[derive(Clone, Debug, PartialEq)]", "");
    let code = code.replace("#[derive(Clone, Default)]", "#[derive(Default)]");
    let code = code.replace("\nstruct ", "\npub struct ").replace("time", "count").replace("+= 1", "+= 1000");
    (code + extras).replace('\n', "\r\n")
}

#[test]
fn right_solutions_pass() {
    let workspace = Workspace::new("right");
    workspace.export(EXERCISES.map(|id| exercise(id).solution));
    // The output of `lightcone exercise` can replace a file of the crate.
    let printed = lightcone(&["exercise", "lamport", "--solution"]).out;
    workspace.write("exercises/lamport.rs", &printed);
    workspace.assert_succeeds("clippy --all-targets -- -D warnings");
    workspace.assert_succeeds("test");
    let demonstration = workspace.assert_succeeds("run --quiet");
    assert!(demonstration.contains("holds [10, 20]"), "{demonstration}");
    let verdict = "e9 (Lyra writes 30)\n  Vector clocks keep it.\n  Wall clocks lose it to e0 (Vega writes 10), \
                   which happened before it.\n";
    assert!(demonstration.ends_with(verdict), "{demonstration}");

    let unsolved =
        workspace.cargo("test --test simulation -- --ignored").expect_err("the tasks are unsolved");
    assert!(unsolved.contains("0 passed; 4 failed"), "{unsolved}");
    workspace.write("src/recovery.rs", include_str!("recovery.txt"));
    assert!(workspace.assert_succeeds("test --test simulation -- --ignored").contains("4 passed"));

    workspace.assert_succeeds("fmt --check");
    workspace.write("exercises/lamport.rs", &printed.replace("    ", "  "));
    assert!(workspace.cargo("fmt --check").is_err_and(|output| output.contains("lamport.rs")));

    workspace.export(EXERCISES.map(unusual));
    assert_eq!(workspace.assert_succeeds("test").matches("own_test ... ok").count(), 3);
    for id in EXERCISES {
        let answer =
            lightcone(&["judge", &workspace.path(&format!("crate/exercises/{id}.rs")), "--seeds", "0..5"]);
        assert_eq!(answer.status, 0, "{id}: {}{}", answer.out, answer.err);
    }

    if is_extended() {
        let all = EXERCISES.map(|id| samples(id, "right"));
        for index in 0..all.iter().map(Vec::len).max().unwrap_or(0) {
            workspace.export(all.each_ref().map(|samples| &samples[index % samples.len()]));
            workspace.assert_succeeds("test");
        }
    }
}

#[test]
fn unfinished_and_wrong_solutions_fail_with_an_explanation() {
    let workspace = Workspace::new("wrong");
    workspace.export(EXERCISES.map(|id| exercise(id).given));
    let output = workspace.cargo("test --test simulation").expect_err("starter code fails");
    assert_eq!(output.matches("An exercise is not written yet").count(), 5, "{output}");

    // The exercises are tested independently, so one build can try a mistake in each.
    let all = EXERCISES.map(|id| samples(id, "wrong"));
    let count = if is_extended() { all.iter().map(Vec::len).max().unwrap_or(0) } else { 1 };
    for index in 0..count {
        let code = all.each_ref().map(|samples| &samples[index % samples.len()]);
        workspace.export(code);
        for (id, wrong) in EXERCISES.into_iter().zip(code) {
            let output = workspace.cargo(&format!("test --test simulation {id}")).expect_err(wrong);
            let shows_run = output.contains("with seed") && output.contains("\ne0 (");
            assert!(shows_run || output.contains("in the test of large counters"), "{wrong}{output}");
        }
    }
}
