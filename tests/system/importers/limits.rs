//! An input beyond a limit is refused with a sentence, and the manual lists the limits as they are.

use lightcone::formats::{Options, Unread, import, notation};
use lightcone_import::limits::*;

#[test]
fn the_table_of_the_manual_has_every_limit_as_it_is() {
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

#[test]
fn a_log_beyond_a_limit_is_refused_with_that_limit() {
    let runs = |count: usize| {
        (0..count)
            .map(|run| format!("{{\"host\":\"a\",\"clock\":{{\"a\":1}},\"run\":{run}}}\n"))
            .collect::<String>()
    };
    let cells = ",x".repeat(MAX_COLUMNS);
    for (log, limit) in [
        ("x\n".repeat(MAX_LINES + 1), MAX_LINES),
        ("x".repeat(MAX_LINE_BYTES + 1), MAX_LINE_BYTES),
        (format!("[{}{{}}]", "{},".repeat(MAX_EVENTS)), MAX_EVENTS),
        ("{}\n".repeat(MAX_EVENTS + 1), MAX_EVENTS),
        (runs(MAX_EXECUTIONS + 1), MAX_EXECUTIONS),
        (format!("host,parent{cells}\na,1{cells}\n"), MAX_COLUMNS),
        (
            "a sends m1 to b\nb receives m1 from a\n".to_owned() + &"\n".repeat(MAX_WORDED_LINES),
            MAX_WORDED_LINES,
        ),
    ] {
        let said = import(log.as_bytes(), &Options::default()).map(drop).expect_err("too large").0;
        assert!(said.contains(&format!("more than {limit} ")), "{limit}: {said}");
    }
    let most = import(runs(MAX_EXECUTIONS).as_bytes(), &Options::default()).expect("just inside");
    assert_eq!(most.executions.len(), MAX_EXECUTIONS);
}
