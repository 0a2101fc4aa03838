//! Helpers that run the `lightcone` binary and inspect its output.

use std::collections::BTreeSet;
use std::process::Command;
use std::sync::LazyLock;

use serde_json::Value;

/// The exit status, stdout and stderr of a command.
pub struct CommandOutput {
    pub status: i32,
    pub out: String,
    pub err: String,
}

pub fn lightcone(args: &[&str]) -> CommandOutput {
    let output =
        Command::new(env!("CARGO_BIN_EXE_lightcone")).args(args).output().expect("the binary starts");
    let text = |bytes| String::from_utf8(bytes).expect("what is printed is UTF-8");
    CommandOutput {
        status: output.status.code().expect("no signal ended it"),
        out: text(output.stdout),
        err: text(output.stderr),
    }
}

/// Runs a command, asserts that it succeeds with empty stderr, and parses its output as JSON.
pub fn json(args: &[&str]) -> Value {
    let answer = lightcone(args);
    assert_eq!((answer.status, answer.err.as_str()), (0, ""), "{args:?}");
    assert_eq!(answer.out.lines().count(), 1, "{args:?}: one object on one line");
    serde_json::from_str(&answer.out).expect("it is JSON")
}

/// Asserts that a command exits with status 2 and a one-line error that contains all of `parts`.
pub fn assert_rejected(args: &[&str], parts: &[&str]) {
    let answer = lightcone(args);
    assert_eq!((answer.status, answer.out.as_str()), (2, ""), "{args:?}: {}", answer.err);
    let sentence = answer.err.strip_suffix('\n').expect("a sentence ends its line");
    assert!(sentence.starts_with("lightcone: ") && !sentence.contains('\n'), "{args:?}: {sentence}");
    for part in parts {
        assert!(sentence.contains(part), "{args:?}: {part:?} is missing in: {sentence}");
    }
}

pub fn rows<'v>(object: &'v Value, table: &str) -> &'v [Value] {
    object[table].as_array().unwrap_or_else(|| panic!("{table} is a table"))
}

pub fn word<'v>(row: &'v Value, field: &str) -> &'v str {
    row[field].as_str().unwrap_or_else(|| panic!("{field} is a word in {row}"))
}

pub fn number(row: &Value, field: &str) -> i64 {
    row[field].as_i64().unwrap_or_else(|| panic!("{field} is an integer in {row}"))
}

pub fn scenes() -> Vec<String> {
    static LIST: LazyLock<Value> = LazyLock::new(|| json(&["list", "--json"]));
    rows(&LIST, "scenes").iter().map(|scene| word(scene, "id").to_owned()).collect()
}

pub fn keys(object: &Value) -> BTreeSet<&str> {
    object.as_object().expect("an object").keys().map(String::as_str).collect()
}

/// Asserts that a JSON object has all the space-separated `fields`. Extra fields are allowed, since releases
/// may add them.
pub fn assert_has_fields(row: &Value, fields: &str) {
    let promised: BTreeSet<&str> = fields.split_whitespace().collect();
    let keys = keys(row);
    assert!(promised.is_subset(&keys), "{promised:?} are promised and {keys:?} are there");
}
