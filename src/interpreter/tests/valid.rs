//! Tests that valid Rust either evaluates to the same value as with `rustc` or is rejected as unsupported.

use std::process::Command;

use lightcone_interpreter::Program;

/// Prefix of a test case that the interpreter is expected to reject as unsupported.
const UNSUPPORTED: &str = "unsupported: ";

fn cases() -> impl Iterator<Item = &'static str> {
    include_str!("valid.txt")
        .lines()
        .chain(include_str!("items.txt").lines())
        .filter(|line| !line.is_empty() && !line.starts_with("//"))
}

/// Wraps each test case in a program whose `run` function returns the case's value formatted with `{:?}`.
pub(super) fn programs() -> impl Iterator<Item = String> {
    cases().map(|case| {
        let case = case.trim_prefix(UNSUPPORTED);
        let (items, body) = case.split_once("@@").unwrap_or(("", case));
        let ordering = if items.contains("enum Ordering") { "" } else { "use std::cmp::Ordering;" };
        format!(
            "use std::collections::*; {ordering} {items}
            pub fn run() -> String {{ format!(\"{{:?}}\", {{ {body} }}) }}"
        )
    })
}

/// Compiles all test cases with `rustc` and runs them. Returns their values, one per line.
fn compiled() -> String {
    let folder = std::env::temp_dir().join(format!("lightcone-valid-{}", std::process::id()));
    std::fs::create_dir_all(&folder).expect("a folder");
    let (mut modules, mut calls) = (String::new(), String::new());
    for (nth, program) in programs().enumerate() {
        modules += &format!("mod case{nth} {{ {program} }}\n");
        calls += &format!("println!(\"{{}}\", case{nth}::run());");
    }
    std::fs::write(folder.join("cases.rs"), format!("{modules} fn main() {{ {calls} }}")).expect("a file");
    let arguments = ["--edition=2024", "-Awarnings", "cases.rs"];
    let built = Command::new("rustc").args(arguments).current_dir(&folder).output().expect("rustc");
    let run = Command::new(folder.join("cases")).output();
    std::fs::remove_dir_all(&folder).expect("the folder is ours");
    assert!(built.status.success(), "{}", String::from_utf8_lossy(&built.stderr));
    String::from_utf8(run.expect("a program").stdout).expect("UTF-8")
}

#[test]
#[ignore = "slow"]
fn valid_program_gives_the_same_result_as_rustc_unless_rejected_as_unsupported() {
    let compiled = compiled();
    assert_eq!(compiled.lines().count(), cases().count());
    let mut different = Vec::new();
    for ((case, program), expected) in cases().zip(programs()).zip(compiled.lines()) {
        let found = std::panic::catch_unwind(|| {
            let value = Program::read(&program).and_then(|program| program.call("run", None, &mut []));
            value.map(|value| value.to_string()).map_err(|fault| fault.what)
        });
        match (found, case.starts_with(UNSUPPORTED)) {
            (Ok(Ok(value)), false) if value == expected => {}
            (Ok(Err(refusal)), true) if refusal.contains("supported") && refusal.contains(" here") => {}
            (found, _) => different.push(format!("{case}\n    rustc: {expected}, found: {:?}", found.ok())),
        }
    }
    assert!(different.is_empty(), "\n{}", different.join("\n"));
}
