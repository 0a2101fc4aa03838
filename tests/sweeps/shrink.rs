//! Tests that a shrunk run still fails, passes if any part is removed, and consists of the planted fault.

use std::assert_matches;
use std::collections::BTreeSet;

use lightcone_course::explore::matrix::Column;
use lightcone_course::explore::{Row, Shrunk, shrink, smallest};
use lightcone_course::scenes::{Claim, Evidence, RunSpec, Scope, Verdict};
use lightcone_engine::base::{NodeId, Seed};
use lightcone_engine::sim::{Act, Action, Ended, Engine, MessageRef, Settings, Tape};

/// Runs `spec` to completion without skipping invalid actions, as when a link is replayed.
fn finish(spec: &RunSpec) -> Engine {
    let mut engine = spec.start();
    let ended = loop {
        if let Err(ended) = engine.step() {
            break ended;
        }
    };
    assert_matches!(ended, Ended::Idle | Ended::Horizon, "{ended}");
    engine
}

fn verdict(spec: &RunSpec, claim: &Claim) -> Verdict {
    (claim.check)(&Evidence::new(&finish(spec), spec, true))
}

fn with_tape(spec: &RunSpec, actions: Vec<Action>) -> RunSpec {
    let mut spec = spec.clone();
    spec.tape = Tape::new(actions).expect("in order");
    spec
}

/// Returns every variant of `spec` with one user action, affected packet or fault action removed.
fn with_one_part_less(spec: &RunSpec) -> Vec<RunSpec> {
    let actions = spec.tape.actions();
    let mut runs = Vec::new();
    for (index, action) in actions.iter().enumerate() {
        let but = |act: Option<Act>| {
            let mut actions = actions.to_vec();
            match act {
                Some(act) => actions[index].act = act,
                None => drop(actions.remove(index)),
            }
            with_tape(spec, actions)
        };
        let Act::Only { fault, packets, deeds } = &action.act else {
            runs.push(but(None));
            continue;
        };
        for nth in 0..packets.len() {
            let (mut packets, fault, deeds) = (packets.clone(), fault.clone(), deeds.clone());
            packets.remove(nth);
            runs.push(but(Some(Act::Only { fault, packets, deeds })));
        }
        for nth in 0..deeds.len() {
            let (packets, fault, mut deeds) = (packets.clone(), fault.clone(), deeds.clone());
            deeds.remove(nth);
            runs.push(but(Some(Act::Only { fault, packets, deeds })));
        }
    }
    runs
}

fn row(line: &str) -> Row {
    Row::read(line).expect("a row").remove(0)
}

/// Returns the faults that remain in a shrunk run. The first value lists the packets that faults may still
/// affect, and the second counts the other fault actions that are still allowed.
fn left(spec: &RunSpec) -> (Vec<MessageRef>, usize) {
    let mut all = (Vec::new(), 0);
    for action in spec.tape.actions() {
        if let Act::Only { packets, deeds: actions, .. } = &action.act {
            all.0.extend(packets);
            all.1 += actions.len();
        }
    }
    all
}

fn assert_is_minimal(shrunk: &Shrunk, claim: &Claim, what: &str) {
    assert!(shrunk.is_least, "{what}: {} tries", shrunk.tries);
    assert_ne!(verdict(&shrunk.spec, claim), Verdict::Holds, "{what}: it still fails");
    let less = with_one_part_less(&shrunk.spec);
    assert_eq!(less.len(), shrunk.left, "{what}");
    for spec in less {
        assert_eq!(
            verdict(&spec, claim),
            Verdict::Holds,
            "{what}: without any part it does not: {:?}",
            spec.tape
        );
    }
}

#[test]
fn failures_of_each_protocol_under_each_fault_shrink_to_minimal_runs() {
    let text = std::fs::read_to_string("www/matrix.txt").expect("the rows");
    let (mut shrunk_cells, mut unfinished) = (0, Vec::new());
    for row in Row::read(&text).expect("rows") {
        for column in Column::singles() {
            let spec = row.spec(&column.faults).expect("settings that fit");
            let what = format!("{} without {}", row.id, column.id());
            let Some(shrunk) = smallest(&spec, row.claim, row.until, (0..2).map(Seed)) else { continue };
            shrunk_cells += 1;
            assert!(shrunk.left <= shrunk.of, "{what}");
            match shrunk.is_least {
                true if row.until.is_none() => assert_is_minimal(&shrunk, row.claim, &what),
                true => {}
                false => unfinished.push(format!("{what}: {} of {}", shrunk.left, shrunk.of)),
            }
        }
    }
    assert!(shrunk_cells > 20, "{shrunk_cells} cells fail within a few runs");
    assert!(unfinished.is_empty(), "of {shrunk_cells} these were given up: {unfinished:#?}");
}

#[test]
fn shrinking_keeps_only_the_message_loss_that_causes_the_failure() {
    // Drop the reply to the second command, among several harmless actions.
    let row = row("retry | Retry | thruster burns-once | thruster.lost=1");
    let planted = MessageRef { from: NodeId(1), to: NodeId(0), nth: 1, copy: 0 };
    let mut spec = row.spec(&["latency", "transport-cost"]).expect("settings that fit");
    assert_eq!(verdict(&spec, row.claim), Verdict::Holds, "harmless without the plant");
    let turn = (0..200).find(|&turn| {
        let mut engine = spec.start();
        while engine.turns() < turn && engine.step().is_ok() {}
        engine.in_flight().iter().any(|packet| packet.name == planted)
    });
    let at = |after_turn, act| Action { after_turn, act };
    let turn = turn.expect("the answer is on its way at some time");
    let harmless = [
        at(1, Act::SetSpeed(NodeId(0), lightcone_engine::base::Duration::millis(1))),
        at(2, Act::Pause(NodeId(0))),
        at(2, Act::Resume(NodeId(0))),
        at(turn, Act::Drop(planted)),
        at(turn + 4, Act::Pause(NodeId(1))),
        at(turn + 5, Act::Resume(NodeId(1))),
    ];
    spec.tape = Tape::new(harmless.to_vec()).expect("in order");
    let shrunk = shrink(&spec, row.claim, None).expect("it burns twice");
    assert_eq!(shrunk.spec.tape.actions(), [at(turn, Act::Drop(planted))]);
    let held = shrunk.spec.all_settings().assume;
    assert!(held.values().all(|is_held| *is_held), "no fault is needed: {held:?}");
    assert_is_minimal(&shrunk, row.claim, "planted loss");
}

#[test]
fn failure_caused_by_random_faults_shrinks_to_a_single_faulty_packet() {
    let row = row("retry | Retry | thruster burns-once | thruster.lost=1");
    let mut spec = row.spec(&["reliable", "latency", "pauses", "bandwidth"]).expect("settings that fit");
    let mut found = BTreeSet::new();
    for seed in 0..60 {
        spec.seed = Seed(seed);
        let Some(shrunk) = shrink(&spec, row.claim, None) else { continue };
        let (touches, actions) = left(&shrunk.spec);
        assert_eq!(
            (touches.len(), actions, shrunk.left),
            (1, 0, 1),
            "seed {seed}: {:?} {:?}",
            shrunk.spec.tape,
            shrunk.spec.settings()
        );
        // Either a reply is lost or a command is duplicated.
        found.insert(touches[0].from);
        assert!(shrunk.violation.is_some() && shrunk.position.turn > 0);
        assert_is_minimal(&shrunk, row.claim, "loss by chance");
    }
    assert!(found.contains(&NodeId(1)), "answers were lost: {found:?}");
}

#[test]
fn shrinking_reduces_many_crashes_to_a_single_crash() {
    // Both generals crash repeatedly, but one crash is enough to violate the claim.
    let row = row("generals | Both | two-generals both-attack | crashes.every=3000000000");
    let spec = row.spec(&["crashes", "clocks"]).expect("settings that fit");
    let shrunk = smallest(&spec, row.claim, None, (0..20).map(Seed)).expect("one crashes before dawn");
    assert_eq!(left(&shrunk.spec), (Vec::new(), 1));
    let settings = shrunk.spec.all_settings();
    assert!(settings.assume["clocks"] && !settings.assume["crashes"]);
}

/// A test claim that takes ten packet losses to violate, so it cannot be shrunk to a single fault.
static FEW_ARE_LOST: Claim = Claim {
    id: "few-are-lost",
    says: "Fewer than ten packets are lost.",
    scope: Scope::EveryRun,
    check: |run| {
        let lost = run.trace().fates().filter(|fate| fate.effect == "loss").nth(9);
        if lost.is_some() { Verdict::Broken(None) } else { Verdict::Holds }
    },
};

#[test]
fn shrinking_a_long_run_takes_logarithmically_many_attempts_per_relevant_fault() {
    let counted = |dials: &[(&str, i64)]| {
        let assume =
            ["reliable", "latency", "transport-cost", "clocks"].map(|fault| (fault.to_owned(), false));
        let dials = dials.iter().map(|(name, value)| ((*name).to_owned(), *value)).collect();
        let settings = Settings { assume: assume.into(), dials };
        let spec = RunSpec::new("clock-sync", None, settings, Tape::default()).expect("settings that fit");
        let shrunk = shrink(&spec, &FEW_ARE_LOST, None).expect("it fails");
        assert_eq!((shrunk.left, left(&shrunk.spec).0.len()), (10, 10));
        assert_is_minimal(&shrunk, &FEW_ARE_LOST, "long");
        // Bisection finds each of the ten losses in log2(`shrunk.of`) runs.
        let max_tries = shrunk.left * shrunk.of.next_power_of_two().ilog2() as usize;
        assert!(shrunk.tries as usize <= max_tries, "{} runs for {} effects", shrunk.tries, shrunk.of);
        (finish(&spec).trace().len(), shrunk.of, max_tries)
    };
    let (events, ..) = counted(&[]);
    assert!(events >= 2_000, "{events} events");
    let (_, of, max_tries) = counted(&[("reliable.loss", 400_000)]);
    assert!(max_tries < of, "leaving out one of {of} effects at a time would pass");
}

#[test]
fn passing_run_is_not_shrunk() {
    let row = row("letters | Letters | crossed-letters both-answered");
    let spec = row.spec(&["latency"]).expect("settings that fit");
    assert!(shrink(&spec, row.claim, None).is_none());
    assert!(smallest(&spec, row.claim, None, (0..5).map(Seed)).is_none());
}

#[test]
fn shrinking_is_idempotent() {
    let row = row("letters | Letters | crossed-letters both-answered | reliable.loss=300000");
    let spec = row.spec(&["reliable", "crashes"]).expect("settings that fit");
    let once = smallest(&spec, row.claim, None, (0..20).map(Seed)).expect("letters are lost");
    let twice = shrink(&once.spec, row.claim, None).expect("it fails");
    assert_eq!((twice.left, twice.spec.tape.actions()), (once.left, once.spec.tape.actions()));
    assert_eq!(twice.spec.settings(), once.spec.settings());
    let wild = Settings { assume: [("reliable".to_owned(), false)].into(), ..Settings::default() };
    assert!(RunSpec::new("crossed-letters", None, wild, once.spec.tape.clone()).is_ok());
}
