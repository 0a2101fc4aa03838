//! Tests the runs of a submission: their faults, operation histories and score, and the effect of manual
//! interventions.

use std::assert_matches;

use lightcone_analysis::history::{Action as Operation, History, Level};
use lightcone_course::challenge::{self, BreachKind, nth_run};
use lightcone_course::explore::searcher::{self, Searched};
use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Act, Action, EventKind, PlannedFault, PlannedFaultKind, Tape};

use super::{failure, finish, spec, text};

#[test]
#[ignore = "slow"]
fn network_faults_do_not_affect_client_links() {
    let (base, mut struck) = (spec(&text("register", "right")), 0);
    for number in 2..30 {
        let ended = finish(&nth_run(&base, number));
        let trace = ended.trace();
        for fate in trace.fates().filter(|it| it.fault != "crash") {
            assert!(trace.sender(fate.message).max(trace.receiver(fate.message)) < NodeId(3), "{fate:?}");
            struck += usize::from(fate.fault != "latency");
        }
        for call in challenge::calls(&ended) {
            let arrival = trace.message(call.called).and_then(|it| trace.first_arrival(it));
            assert!(
                arrival.is_none_or(|it| trace.at(it).since(trace.at(call.called)) == Duration::millis(5))
            );
        }
    }
    assert!(struck > 500, "{struck}");
}

#[test]
fn successive_runs_isolate_or_crash_each_node_in_turn() {
    let base = spec(&text("broadcast", "right"));
    let liveness_fault = |number| match nth_run(&base, number).tape.actions().last().map(|it| it.act.clone())
    {
        Some(Act::Plan(PlannedFault { until, fault, .. })) if until.0 > 500_000_000 => match fault {
            PlannedFaultKind::Isolate { node, .. } => format!("cut {}", node.0),
            PlannedFaultKind::Crash { node, down: None, .. } => format!("stop {}", node.0),
            other => panic!("{other:?}"),
        },
        _ => "-".to_owned(),
    };
    let liveness_faults: Vec<String> = (1..=11).map(liveness_fault).collect();
    assert_eq!(liveness_faults.join(", "), "-, cut 0, cut 1, cut 2, stop 0, stop 1, stop 2, -, -, -, cut 0");
    for number in 1..=200 {
        let run = nth_run(&base, number);
        assert!(challenge::is_judged_in_full(&run), "{number}");
        let has_faults = !run.tape.actions().is_empty() || !run.settings().assume.is_empty();
        assert!(!has_faults || (2..=195).contains(&number), "{number}");
    }
}

/// Checks the quorum register's score against a manual calculation. Each call makes two round trips to two
/// other nodes, which is 8 messages. It takes 90 ms: four hops of 20 ms between nodes, and two of 5 ms for
/// the client.
#[test]
#[ignore = "slow"]
fn quorum_register_score_equals_the_cost_of_two_round_trips() {
    let score = challenge::score(&spec(&text("register", "right")));
    assert!(score.tenths == 80 && score.ms == 90 && !score.is_per_change, "{score}");
}

#[test]
fn history_extracted_from_the_trace_matches_the_client_calls() {
    let ended = finish(&nth_run(&spec(&text("cas", "right")), 500));
    let (history, mut calls) = (History::with_failed_cas(ended.trace()), challenge::calls(&ended));
    calls.retain(|it| it.is_change() || it.answered.is_some());
    assert_eq!(history.operations().len(), calls.len());
    for (operation, call) in history.operations().iter().zip(&calls) {
        let event = |instant| history.moment(instant).and_then(|it| it.event);
        assert_eq!(
            (event(operation.call), operation.answer.and_then(event)),
            (Some(call.called), call.answered)
        );
        let is_refused = call.answer().as_deref() == Some("Refused");
        assert_eq!(matches!(operation.action, Operation::Refused(_)), is_refused);
    }
    assert!(
        calls.iter().any(|it| it.label().ends_with("refused"))
            && history.judge(Level::Linearizable).is_kept()
    );
    let stale = finish(&failure(&spec(&text("register", "wrong-local-read"))).run);
    let mut history = History::of(stale.trace());
    history.begin_with("0");
    assert!(history.judge(Level::Linearizable).is_broken());
}

#[test]
fn manually_modified_run_is_checked_for_safety_only() {
    let by_hand = |name: &str, acts: &[Act]| {
        let mut run = spec(&text("register", name));
        run.tape = Tape::new(acts.iter().map(|act| Action { after_turn: 0, act: act.clone() }).collect())
            .expect("a tape");
        assert!(!challenge::is_judged_in_full(&run));
        let ended = finish(&run);
        assert!(
            ended.now() < ended.setup().horizon
                && ended.ended().is_some_and(lightcone_engine::sim::Ended::is_over)
        );
        challenge::judge(&ended).map(|it| it.kind)
    };
    assert_eq!(by_hand("right", &[Act::Crash(NodeId(0)), Act::Crash(NodeId(1))]), None);
    assert_eq!(
        by_hand("right", &[Act::Crash(NodeId(3)), Act::Restart(NodeId(3)), Act::Crash(NodeId(4))]),
        None
    );
    let cut = Act::Partition { group: vec![NodeId(1)], one_way: false };
    assert_eq!(by_hand("wrong-local-read", &[cut]), Some(BreachKind::Rule));
}

#[test]
#[ignore = "slow"]
fn failing_run_is_shrunk_to_the_calls_needed_for_the_failure() {
    let failure = failure(&spec(&text("register", "wrong-no-write-back")));
    let ended = finish(&failure.run);
    let offending = failure.calls[*failure.breach.calls.last().expect("a call")].answered;
    assert_eq!(offending, ended.trace().previous(failure.breach.event));
    assert_eq!(offending.map(|it| ended.trace().kind(it)), Some(EventKind::Receive));
    assert!(failure.calls.len() <= 6, "{:?}", failure.calls);
    for name in failure.run.settings().dials.keys().filter(|it| it.contains('-')) {
        let (mut fewer, mut settings) = (failure.run.clone(), failure.run.settings().clone());
        settings.dials.remove(name);
        fewer.set(settings).expect("the other dials");
        assert_eq!(challenge::judge(&finish(&fewer)), None, "without {name}");
    }
}

#[test]
#[ignore = "slow"]
fn random_search_finds_duplicate_ids_when_the_counter_is_not_persisted() {
    let mut search =
        searcher::start(&spec(&text("ids", "wrong-counter-in-memory"))).expect("a run").expect("a search");
    let searched = std::iter::repeat_with(|| search.advance(1_000)).flatten().next();
    assert_matches!(searched, Some(Searched::Counterexample { claim, .. }) if claim.id == "rule");
}

#[test]
fn removing_the_workload_directive_clears_the_faults_of_the_failing_run() {
    let run = failure(&spec(&text("ids", "wrong-counter-in-memory"))).run;
    let other = run.rewritten(lightcone_course::scenes::sandbox::DEFAULT).expect("a text");
    assert!(
        other.settings().dials.is_empty() && other.tape.actions().is_empty() && other.scene.claims.len() == 3
    );
}
