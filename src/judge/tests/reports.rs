//! Tests the parts of a report other than the verdict: the example run, printed output, test results and
//! panic locations.

use std::assert_matches;

use super::GAP;
use crate::{ALL, Exercise, Report, Run, Verdict};

/// Judges the model solution of exercise `id` after replacing the first occurrence of `from` with `to`.
fn report(id: &str, from: &str, to: &str) -> Report {
    let exercise = Exercise::find(id).expect("it is there");
    assert!(exercise.solution.contains(from), "{id} has no {from}");
    exercise.report(&exercise.solution.replacen(from, to, 1), 0..5)
}

fn example(id: &str) -> Run {
    report(id, "", "").example.expect("a solution has an example run")
}

fn stamps(run: &Run) -> String {
    run.steps.iter().map(|step| step.stamp.as_str()).collect::<Vec<_>>().join(", ")
}

/// Checks what each exercise's example run displays. The expected timestamps were worked out from the run's
/// actions, independently of the judge.
#[test]
#[ignore = "slow"]
fn example_run_shows_the_values_computed_by_the_solution() {
    assert_eq!(stamps(&example("lamport")), "1, 2, 1, 3, 2, 4, 3, 5, 4, 6, 5");
    let vector = "[0 1 0 0], [0 1 1 0], [1 0 0 0], [0 1 2 0], [1 2 0 0], [0 1 2 1], [1 3 0 0], [0 1 2 2], \
        [1 4 0 0], [2 1 2 2], [1 4 3 0]";
    assert_eq!(stamps(&example("vector")), vector);
    let causal = "[1 0 0 0], delivered, [1 1 0 0], delivered, buffered, buffered, [1 0 0 0], discarded, \
        delivered, delivered, delivered, delivered";
    assert_eq!(stamps(&example("causal")), causal);
    let lease = "write allowed, token 1, write not allowed, write allowed, token 2, accepted, refused";
    assert_eq!(stamps(&example("lease")), lease);
    let last = example("elector").lines().pop().expect("it has events");
    assert_eq!(last.to_string(), "S1 leads term 1");
}

#[test]
fn example_run_uses_the_clock_implementation_that_the_learner_submitted() {
    let run = report("lamport", "+= 1", "+= 10").example.expect("it is right");
    assert_eq!(stamps(&run), "10, 11, 10, 21, 11, 22, 21, 32, 31, 33, 32");
}

#[test]
#[ignore = "slow"]
fn no_message_crosses_an_active_network_partition_in_the_example_run() {
    for id in ["lamport", "vector", "causal", "replica"] {
        let run = example(id);
        assert_eq!(run.nodes, ["Vega", "Lyra", "Orion", "Draco"]);
        let partition = run.partition.clone().expect("it has one");
        let side = |step: usize| partition.nodes.contains(&run.steps[step].node);
        let crossings = (0..run.steps.len()).filter_map(|got| match run.steps[got].kind {
            crate::Kind::Gets(sent) if side(sent) != side(got) => Some((sent, got)),
            _ => None,
        });
        let crossings: Vec<(usize, usize)> = crossings.collect();
        assert!(crossings.iter().all(|(sent, got)| *got < partition.from || *sent >= partition.to), "{id}");
        assert!(crossings.iter().any(|(sent, _)| *sent >= partition.to), "{id}");
        assert!(run.lines().iter().any(|line| line.what.contains("Orion (message lost)")), "{id}");
    }
}

/// Where a test can insert a print statement in each exercise's solution, as (end of a function signature,
/// parameter to print). `replica` has its own tests, because its `receive` also runs for local events.
const FUNCTIONS: [(&str, &str); 5] = [
    ("merge(&mut self, seen: u64) -> u64 {", "seen"),
    ("merge(&mut self, seen: &[u64]) -> Vec<u64> {", "seen"),
    ("seen: &[u64]) -> Rule {", "seen"),
    ("token: u64) -> bool {", "token"),
    ("message: Message, net: &mut Net) {", "from"),
];

#[test]
#[ignore = "slow"]
fn printed_output_is_attached_to_the_event_being_handled() {
    let first = ["1", "[0, 1, 0, 0]", "[1, 0, 0, 0]", "2", "0"];
    for ((exercise, (head, name)), first) in ALL.into_iter().zip(FUNCTIONS).zip(first) {
        let (id, printing) = (exercise.id, format!("{head} println!(\"{{{name}:?}}\");"));
        let kept = report(id, head, &printing).example.expect("printing changes no verdict");
        let unwritten = report(id, head, &format!("{printing} {GAP};"));
        assert_matches!(unwritten.verdict, Verdict::Unwritten(_), "{id}");
        for run in [kept, unwritten.example.expect("something is printed")] {
            let is_arrival = |step: &&crate::Step| matches!(step.kind, crate::Kind::Gets(_));
            assert_eq!(run.steps.iter().find(is_arrival).expect("one arrives").printed, [first], "{id}");
            assert!(run.steps[0].printed.is_empty(), "{id}");
        }
        assert_eq!(exercise.report(exercise.given, 0..5).example, None, "{id}");
    }
}

#[test]
fn panic_report_includes_the_line_number_and_the_output_printed_so_far() {
    for (exercise, (head, _)) in ALL.into_iter().zip(FUNCTIONS) {
        let id = exercise.id;
        let line = exercise.solution.lines().position(|line| line.contains(head)).expect("it is there") + 2;
        let panics = format!("{head} println!(\"here\");\nlet none: Vec<u64> = Vec::new(); none[3];");
        let Verdict::Broken(broken) = report(id, head, &panics).verdict else { panic!("{id} passes") };
        assert_eq!(broken.fault.map(|fault| fault.line as usize), Some(line), "{id}");
        assert_eq!(broken.run.steps.last().expect("it has events").printed, ["here"], "{id}");
    }
}

#[test]
fn output_printed_by_a_constructor_is_included_in_the_report() {
    let head = "nodes: usize) -> Self {";
    let run = report("vector", head, &format!("{head} println!(\"{{me}}\");")).example.expect("it is right");
    assert_eq!(run.printed, ["0", "1", "2", "3"]);
}

#[test]
fn failing_test_written_by_the_learner_does_not_change_the_verdict() {
    let test = "#[test] fn first() { assert_eq!(Lamport::default().tick(), 0); }";
    let report = report("lamport", "// exercise: lamport", test);
    assert_matches!(report.verdict, Verdict::Kept { .. });
    let says = "Your test `first` failed: line 1: assertion `left == right` failed (left: 1, right: 0).";
    assert_eq!(report.tests, [crate::Test { passed: Some(false), says: says.into(), printed: Vec::new() }]);
}

#[test]
#[ignore = "slow"]
fn verdict_reports_the_largest_cluster_tested() {
    for (id, max) in [("vector", 5), ("causal", 5), ("elector", 7)] {
        let head = "nodes: usize) -> Self {";
        let up_to = |nodes: usize| report(id, head, &format!("{head} assert!(nodes <= {nodes});")).verdict;
        assert_eq!(up_to(max), Verdict::Kept { runs: 5, nodes: max }, "{id}");
        assert_matches!(up_to(max - 1), Verdict::Broken(_), "{id}");
    }
}
