//! The list of the flaws that pictures still have, `tests/golden/flaws.txt`. It may only shrink.
//!
//! A line begins with its scope, such as a lesson, and a slash. That of a screen begins with `#`, and ends with how often its
//! sample has the flaw at most. `UPDATE_EXPECT=1` removes lines and lowers counts, and never adds to either.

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
    let before = listed.clone();
    let differences = differences(&mut listed, scope, found, may_rewrite);
    if listed != before {
        let text: String = listed.iter().flat_map(|line| [line, "\n"]).collect();
        std::fs::write(FILE, text).expect("the list can be written");
    }
    differences
}

/// A line without its count, and that count.
pub fn counted(line: &str) -> (&str, usize) {
    let parts = line.rsplit_once(" × ").and_then(|(flaw, count)| Some((flaw, count.parse().ok()?)));
    parts.unwrap_or((line, 1))
}

/// The same as [`compare`] for a list in memory. If it `may_rewrite`, the lines that are gone are removed instead.
pub fn differences(
    listed: &mut Vec<String>,
    scope: &str,
    found: &BTreeSet<String>,
    may_rewrite: bool,
) -> Vec<String> {
    let find = |line: &str| found.iter().find(|it| counted(it).0 == counted(line).0);
    let is_gone =
        |line: &String| line.split_once('/').is_some_and(|it| it.0 == scope) && find(line).is_none();
    listed.retain(|line| !(may_rewrite && is_gone(line)));
    for line in listed.iter_mut().filter(|_| may_rewrite) {
        if let Some(fewer) = find(line).filter(|it| counted(it).1 < counted(line).1) {
            line.clone_from(fewer);
        }
    }
    let is_listed = |(flaw, count)| listed.iter().any(|it| counted(it).0 == flaw && counted(it).1 >= count);
    let new = found.iter().filter(|line| !is_listed(counted(line))).map(|line| format!("new flaw: {line}"));
    let gone = listed.iter().filter(|line| is_gone(line));
    new.chain(gone.map(|line| format!("mended, so remove it with UPDATE_EXPECT=1: {line}"))).collect()
}
