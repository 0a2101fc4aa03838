//! Tests that the solver's self-imposed limits do not hide simple bugs, and that a limited verdict starts by
//! stating the limit.

use std::assert_matches;

use lightcone_course::board::FailureEnding;
use lightcone_course::explore::solver::Verdict;

use super::{assert_verdict_contains, board, replace_existing, search};

const BACK_OFF: &str = include_str!("back-off.txt");
const SILENT_TICKS: &str = include_str!("silent-ticks.txt");

/// Searches a program and asserts that it fails with a message containing `words`. Returns the number of
/// moves in the failing run.
#[track_caller]
fn fails(text: &str, moves: &str, words: &str) -> usize {
    let start = board(text, moves);
    let (verdict, solving) = search(&start);
    let end = match &verdict {
        Verdict::Breakable(way) => start.after(way),
        Verdict::BreakableLater(run) => start.continued(run),
        _ => Err(solving.sentence(&verdict)),
    };
    let end = end.expect("a failing run");
    let harm = end.failed_assertion().expect("a harm").what;
    assert!(harm.contains(words), "{harm}");
    end.columns().len()
}

#[test]
#[ignore = "slow"]
fn overflow_of_a_backoff_delay_does_not_hide_other_failures() {
    let narrow =
        replace_existing(BACK_OFF, "wait: u64", "wait: u32").replace("self.wait);", "self.wait as u64);");
    for (right, moves, limit, timeouts) in [
        (narrow.clone(), "lose 1", "at most 8 timer firings", 24),
        (replace_existing(&narrow, "*= 2", "*= 10"), "lose 1", "no integer overflow in line 13", 8),
        (BACK_OFF.to_owned(), "lose 1, ring 4", "", 0),
    ] {
        let (first, remark) =
            (format!("The checks pass in every run with {limit}"), format!("after {timeouts} timeouts"));
        let parts = if timeouts > 0 {
            [&*first, &remark]
        } else {
            ["Proved: no check fails in any order of events", "4 timer firings"]
        };
        assert_verdict_contains(&right, moves, &parts);
        let once = "Message::Req => if !self.done { self.done = true; net.send(from, Message::Ack) },";
        fails(
            &replace_existing(&right, "Message::Req => net.send(from, Message::Ack),", once),
            moves,
            "never gets",
        );
    }
    // Other failures in the same handler are not mistaken for the overflow.
    let giving_up =
        replace_existing(&narrow, "self.wait *= 2;", "self.wait *= 2; assert!(!self.done, \"too late\");");
    fails(&replace_existing(&giving_up, "net.cancel(\"retry\");", ""), "", "too late");
    assert_eq!(fails(&replace_existing(&narrow, "u32", "u16"), "", "overflow"), 8);
}

#[test]
#[ignore = "slow"]
fn solver_finds_a_failure_that_takes_thousands_of_steps() {
    assert!(fails(include_str!("wrapping-beat.txt"), "", "used again") > 2_000);
}

#[test]
#[ignore = "slow"]
fn solver_reaches_a_verdict_for_long_running_programs() {
    assert_verdict_contains(
        include_str!("long-transfer.txt"),
        "",
        &["Proved: no check fails in any order of events"],
    );
    let start = board(include_str!("late-expiry.txt"), "lose 1, ring 3");
    assert_matches!(search(&start).0, Verdict::BreakableLater(run) if run.close == FailureEnding::TimeUp);
    assert_verdict_contains(
        include_str!("fast-tick.txt"),
        "",
        &["Proved: no check fails in any order of events"],
    );
}

#[test]
#[ignore = "slow"]
fn solver_tries_long_sequences_of_timeouts() {
    assert_eq!(fails(SILENT_TICKS, "", "two leaders"), 9);
    // Numbering the messages makes even a few timeouts produce too many states. The counterexample must
    // contain no unnecessary delivery.
    let asking = include_str!("../../cures/commit-wrong-asks-10-times.txt").replace("Query }", "Query(u8) }");
    let asking = replace_existing(&asking, "(Message::Query)", "(Message::Query(self.tries))")
        .replace("Query =>", "Query(_) =>");
    assert_eq!(fails(&replace_existing(&asking, "== 10", "== 30"), "", "has aborted it"), 36);
    // The node takes over only after thirty of its heartbeats have been answered while one message is
    // delayed.
    let answered = "// nodes: 3\n#[derive(Clone)]\nenum Message { Go, Beat(u32), Seen }\n\
        #[derive(Default)]\nstruct Node { round: u32, seen: u8, goes: bool }\nimpl Node {\n\
        fn start(&mut self, net: &mut Net) { net.timer(\"tick\", 100); if net.me == 0 { net.send(1, Message::Go); } }\n\
        fn timer(&mut self, _: &str, net: &mut Net) {\n\
        self.round += 1; net.send((net.me + 1) % 3, Message::Beat(self.round)); net.timer(\"tick\", 100); }\n\
        fn message(&mut self, from: usize, message: Message, net: &mut Net) { match message {\n\
        Message::Go => self.goes = true, Message::Beat(_) => net.send(from, Message::Seen),\n\
        Message::Seen => if !self.goes && net.me == 1 { self.seen += 1 } } }\n}\n\
        fn always(nodes: &[Node]) { assert!(nodes[1].seen < 30, \"takes over\"); }\n";
    assert_eq!(fails(answered, "", "takes over"), 90);
}
