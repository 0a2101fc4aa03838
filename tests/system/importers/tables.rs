//! Tests for importing tables and JSON in hand-written layouts, where a column heading or an object key may
//! name an event's host.

use super::only;

/// Asserts that `log` imports without errors as four events and two messages: `P1 a -> P2 b` and
/// `P2 c -> P1 d`.
fn check(log: &str) {
    let execution = only(log);
    let trace = &execution.trace;
    let name = |event| format!("{} {}", trace.name(trace.node(event)), trace.label(event));
    let mut events: Vec<String> = trace.events().map(name).collect();
    events.sort();
    assert_eq!(events, ["P1 a", "P1 d", "P2 b", "P2 c"], "{log}");
    let causes = |event| trace.causes_elsewhere(event).map(move |cause| (cause, event));
    let arrow = |(cause, event)| format!("{} -> {}", name(cause), name(event));
    let mut arrows: Vec<String> = trace.events().flat_map(causes).map(arrow).collect();
    arrows.sort();
    assert_eq!(arrows, ["P1 a -> P2 b", "P2 c -> P1 d"], "{log}");
    assert!(execution.remarks.errors.is_empty(), "{log}");
}

#[test]
fn different_table_layouts_import_the_same_events() {
    for table in [
        // A column for each host.
        "| P1 | P2 |\n|----|----|\n| a (1,0) | b (1,1) |\n| d (2,2) | c (1,2) |\n",
        "time;P1;P2\n1;a [1,0];\n2;;b [1,1]\n3;;c [1,2]\n4;d [2,2];\n",
        // Rows separated by horizontal rules.
        "+----+---+-------+\n| Node | Event | VC |\n+====+===+=======+\n| P1 | a | (1,0) |\n+----+---+-------+\n\
         | P2 | b | (1,1) |\n+----+---+-------+\n| P2 | c | (1,2) |\n+----+---+-------+\n| P1 | d | (2,2) |\n+----+---+-------+\n",
        "╒══════╤═══════╤═══════╕\n│ Node │ Event │ VC    │\n╞══════╪═══════╪═══════╡\n│ P1   │ a     │ (1,0) │\n├──────┼───────┼───────┤\n\
         │ P2   │ b     │ (1,1) │\n├──────┼───────┼───────┤\n│ P2   │ c     │ (1,2) │\n├──────┼───────┼───────┤\n│ P1   │ d     │ (2,2) │\n\
         ╘══════╧═══════╧═══════╛\n",
        // A column for each entry of the vector clock.
        "Process;Event;C1;C2\nP1;a;1;0\nP2;b;1;1\nP2;c;1;2\nP1;d;2;2\n",
        "Process,Event,V[0],V[1]\nP1,a,1,0\nP2,b,1,1\nP2,c,1,2\nP1,d,2,2\n",
    ] {
        check(table);
    }
}

#[test]
fn json_event_lists_may_be_keyed_by_host() {
    check(
        r#"{"P1": [{"event":"a","clock":[1,0]},{"event":"d","clock":[2,2]}],
            "P2": [{"event":"b","clock":[1,1]},{"event":"c","clock":[1,2]}]}"#,
    );
}
