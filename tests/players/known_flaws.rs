//! The list of the flaws that pictures still have, `tests/golden/flaws.txt`. It may only shrink.
//!
//! A line begins with its scope, such as a lesson, and a slash. `UPDATE_EXPECT=1` removes lines and never adds one.

use std::collections::BTreeSet;
use std::sync::Mutex;

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/golden/flaws.txt");

/// Lessons are walked on all cores, and each may rewrite the file.
static LOCK: Mutex<()> = Mutex::new(());

pub fn listed() -> Vec<String> {
    let _lock = LOCK.lock();
    read()
}

fn read() -> Vec<String> {
    std::fs::read_to_string(FILE).expect("the list of flaws").lines().map(str::to_owned).collect()
}

/// A sentence for each difference between the list and all that was found in a scope.
pub fn compare(scope: &str, found: &BTreeSet<String>) -> Vec<String> {
    let (_lock, may_rewrite) = (LOCK.lock(), std::env::var_os("UPDATE_EXPECT").is_some());
    let mut listed = read();
    let count = listed.len();
    let differences = differences(&mut listed, scope, found, may_rewrite);
    if listed.len() < count {
        let text: String = listed.iter().flat_map(|line| [line, "\n"]).collect();
        std::fs::write(FILE, text).expect("the list can be written");
    }
    differences
}

/// The same for a list in memory. If it `may_rewrite`, the lines that are gone are removed instead.
pub fn differences(
    listed: &mut Vec<String>,
    scope: &str,
    found: &BTreeSet<String>,
    may_rewrite: bool,
) -> Vec<String> {
    let is_gone =
        |line: &String| line.split_once('/').is_some_and(|it| it.0 == scope) && !found.contains(line);
    listed.retain(|line| !(may_rewrite && is_gone(line)));
    let new = found.iter().filter(|line| !listed.contains(line)).map(|line| format!("new flaw: {line}"));
    let gone = listed.iter().filter(|line| is_gone(line));
    new.chain(gone.map(|line| format!("mended, so remove it with UPDATE_EXPECT=1: {line}"))).collect()
}
