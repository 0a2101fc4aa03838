//! Checks that the manual lists the actual input limits. `tests/sweeps/importers.rs` checks that they are
//! enforced.

use lightcone::formats::{Unread, notation};
use lightcone_import::limits::*;

#[test]
fn documented_limits_match_the_constants() {
    let manual = std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/docs/log-formats.md"))
        .expect("the manual");
    let section =
        manual.split("\n## ").find(|section| section.starts_with("Limits")).expect("a section on limits");
    let section = [section, include_str!("../../../docs/exercises.md")].concat();
    let mut unread = Unread::default();
    (0..100_000).for_each(|line| unread.add(line, None));
    for (what, limit) in [
        ("bytes of all files", MAX_BYTES),
        ("lines of all files", MAX_LINES),
        ("bytes of one line", MAX_LINE_BYTES),
        ("events of an execution", MAX_EVENTS),
        ("hosts of an execution", MAX_HOSTS),
        ("hosts times messages", MAX_HOSTS_BY_MESSAGES),
        ("executions", MAX_EXECUTIONS),
        ("columns", MAX_COLUMNS),
        ("lines of a log whose messages", MAX_WORDED_LINES),
        ("bytes of such a log", MAX_WORDED_BYTES),
        ("further fields", MAX_FIELDS),
        ("runs detected", MAX_RUNS),
        ("layers", MAX_LAYERS as usize),
        ("bytes of an expression", MAX_EXPRESSION_BYTES),
        ("errors", MAX_ERRORS),
        ("unread lines", unread.lines.len()),
        ("hosts times events", MAX_TEXT_CELLS),
        ("bytes searched for Mermaid", notation::sequence::MAX_BYTES),
        ("lanes of a figure", notation::MAX_LANES),
        ("lines of a figure", notation::MAX_LINES),
        ("events of a figure", notation::MAX_EVENTS),
        ("bytes of an exercise's program", lightcone_judge::MAX_BYTES),
        ("parts of a type", lightcone_judge::MAX_TYPE_PARTS),
    ] {
        let row = section.lines().find(|row| row.starts_with(&format!("| {what}"))).expect(what);
        assert_eq!(
            row.split('|').nth(2).map(|it| it.trim().replace(',', "")),
            Some(limit.to_string()),
            "{row}"
        );
    }
}
