//! Tests the messages about mistakes in a text, and the limits.

use std::fmt::Write;

use expect_test::expect_file;
use lightcone_course::protocols::algorithm::{self, EXAMPLE, limits};
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::Act;

use super::edited;

/// Returns the error in `text`, whether it is found before or during the prepared run.
fn error(text: &str) -> String {
    match algorithm::read(text) {
        Err(error) => error.to_string(),
        Ok(protocol) => {
            let outcome = protocol.outcome(&protocol.run.spec);
            format!(
                "in the run, {}",
                outcome.engine().halt().unwrap_or_else(|| panic!("no error in\n{text}")).1.sentence
            )
        }
    }
}

#[test]
fn typical_mistakes_get_their_place_and_a_remedy() {
    let mut lines = String::new();
    for (old, new) in [
        ("when holder = none", "when holder == none"),
        ("holder ← none", "holder := none"),
        ("on Release:", "upon Release:"),
        ("on Release:", "on Release"),
        ("size(queue)", "len(queue)"),
        ("add client to queue", "queue.append(client)"),
        ("add client to queue", "add client to qeue"),
        ("holder ← none", "holdr ← none"),
        ("send Release to Vega", "send Relase to Vega"),
        ("send Release to Vega", "send Release(self) to Vega"),
        ("send Release to Vega", "send Release"),
        ("c.state = \"inside\"", "c.state = \"insde\""),
        ("state ← \"inside\"", "state ← inside"),
        ("c.state = \"idle\"", "c.stat = \"idle\""),
        ("timer leave to 60", "timer leav to 60"),
        ("timer leave to 60", "timer leave to 60 ms"),
        ("queue[1]", "queue[0]"),
        ("holder = none and", "holder = None &&"),
        ("  on Grant:", "   on Grant:"),
        ("faults: late", "faults: loss"),
        ("faults: late", "version: 2"),
        ("faults: late", "run: entr at Ann"),
        ("faults: late", "scenario: a | A\ndo: at 5 ms crash Zed"),
        ("faults: late", "scenario: a | A\nexpect: exclusion violated"),
        ("send Grant to holder", "send Grant to queue[1]"),
        ("add client to queue", "queue ← queue + client"),
        ("queue[2..size(queue)]", "queue[2..]"),
        ("holder ← none", "(holder, queue) ← (none, [])"),
        ("all c in Client: c.state", "if Ann in up then Ann.state"),
    ] {
        writeln!(lines, "{}\n  {}", new.replace('\n', " / "), error(&edited(EXAMPLE, old, new))).unwrap();
    }
    expect_file!["../../golden/algorithm-errors.txt"].assert_eq(&lines);
}

#[test]
fn oversized_texts_and_endless_steps_are_refused() {
    let node = |code: &str| format!("role Node: A, B\n  var x = [1]\n  {code}");
    let nodes = Vec::from_iter((0..=limits::MAX_NODES).map(|nth| format!("N{nth}"))).join(", ");
    let mut lines = String::new();
    for text in [
        String::new(),
        "#".repeat(limits::MAX_BYTES + 1),
        format!("role Node: {nodes}"),
        node(&format!("on start: x ← {}1{}", "(".repeat(5_000), ")".repeat(5_000))),
        node(&format!("on start: x ← 1{}", " + 1".repeat(5_000))),
        node("on start:\n    while true: skip"),
        node("when x ≠ []: skip"),
        node("on start:\n    while true: x ← x + x"),
        node("on start:\n    while true: x ← [x]"),
        node("on start: again()\n  procedure again(): again()"),
        node("on start: x ← [i for i in 1..999999999]"),
        node("on start: x ← 9223372036854775807 + size(x)"),
        node("on start: send Echo to Node\n  on Echo: send Echo to Node"),
    ] {
        writeln!(lines, "{}", error(&text)).unwrap();
    }
    expect_file!["../../golden/algorithm-limits.txt"].assert_eq(&lines);
}

#[test]
fn a_backlog_that_arrives_at_once_is_no_error() {
    let text = "role Sender: A
  var n = 0
  on start: set timer tick to 50
  on timer tick if n < 20:
    n ← n + 1; set timer tick to 50
    for i in 1..100: send Ping to B
  on Pong: skip
role Receiver: B
  on Ping: reply Pong";
    let protocol = super::read(text);
    let mut engine = protocol.run.spec.start();
    engine.act(&Act::Pause(NodeId(1))).unwrap();
    while engine.step().is_ok() && engine.trace().messages() < 2_000 {}
    engine.act(&Act::Resume(NodeId(1))).unwrap();
    while engine.step().is_ok() {}
    assert_eq!((engine.halt().is_some(), engine.trace().messages()), (false, 4_000));
}
