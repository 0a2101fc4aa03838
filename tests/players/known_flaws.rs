//! Reads and updates `tests/golden/flaws.txt`, the list of known layout flaws. The list may only shrink.
//!
//! Each line starts with a scope, such as a lesson ID, and a slash. A line for a screen starts with `#` and
//! ends with the maximum number of occurrences allowed in that screen's sample. `UPDATE_EXPECT=1` removes
//! lines and lowers counts, but never adds lines or raises counts.

use std::collections::BTreeSet;
use std::sync::Mutex;

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/golden/flaws.txt");

/// Guards the file of known flaws, which lesson tests running in parallel may rewrite.
static LOCK: Mutex<()> = Mutex::new(());

pub fn listed() -> Vec<String> {
    let _lock = LOCK.lock();
    read()
}

fn read() -> Vec<String> {
    std::fs::read_to_string(FILE).expect("the list of flaws").lines().map(str::to_owned).collect()
}

/// Compares the flaws found in `scope` with the list of known flaws, and returns one message per difference.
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

/// Splits a line of the form `flaw × count` into its two parts. The count defaults to 1.
pub fn counted(line: &str) -> (&str, usize) {
    let parts = line.rsplit_once(" × ").and_then(|(flaw, count)| Some((flaw, count.parse().ok()?)));
    parts.unwrap_or((line, 1))
}

/// Like [`compare`], but for an in-memory list. If `may_rewrite` is set, fixed flaws are removed from the
/// list instead of being reported, and counts are lowered.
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
