//! Tests that every property of the Lab's protocols can fail, and that a stalled protocol gets no credit.

mod causes;
mod composed_commit;
mod composed_paxos;
mod headlines;
mod own_workloads;
mod quorum_store;
mod raft;
mod random_runs;
mod request_retry;

use std::collections::BTreeSet;
use std::sync::Arc;

use lightcone_course::protocols::{self, Property};
use lightcone_course::scenes::Verdict;
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Actor, Context, Engine};

use super::folders::all_cases;

const FILE: &str = protocols::catalogue::ENTRIES;

const TAMPERING: &str = "secure = broken; secure.taps = 10000; secure.tamper = 70%";
/// The number of seeds within which a random fault must cause a failure.
const SEEDS: u64 = 12;

/// A broken program that announces a decision as soon as it starts.
#[derive(Clone, serde::Serialize)]
struct Hasty(&'static str);

impl Actor for Hasty {
    type Message = ();

    fn start(&mut self, cx: &mut Context<'_>) {
        cx.decide_nth(self.0, 1);
    }

    fn message(&mut self, _: NodeId, (): (), _: &mut Context<'_>) {}
}

/// A way to make a property fail.
#[derive(Clone, Copy)]
enum Cause {
    /// The settings and actions of a `set:` line.
    Set(&'static str),
    /// An attacker who alters messages.
    Tampering,
    /// Replacing the first text by the second in the protocol's program.
    Edit(&'static str, &'static str),
    /// Replacing the named nodes by a program that makes this decision at once.
    Decision(&'static [&'static str], &'static str),
}

/// The violations that need a broken program. The others are in each protocol's `tests.txt`.
const VIOLATIONS: &[(&str, &str, Cause)] = &[
    ("ntp", "ntp-error-bound", Cause::Edit("(t3 - t4)) / 2", "(t3 - t4))")),
    ("ntp", "ntp-accuracy", Cause::Edit("((t2 - t1) + (t3 - t4)) / 2", "t3 - t4")),
    ("crdt", "crdt-validity", Cause::Edit(".max(theirs[who])", " + theirs[who]")),
    ("paxos", "paxos-agreement", Cause::Edit("self.highest.max(accepted)", "None")),
];

/// Returns each protocol, safety property and way to violate it.
fn violations() -> Vec<(&'static str, &'static str, Cause)> {
    let mut all = VIOLATIONS.to_vec();
    for (id, fields) in all_cases("violate") {
        let cause = match fields[1..] {
            ["set", set] => Cause::Set(set),
            ["tampering"] => Cause::Tampering,
            ["decision", nodes, label] => Cause::Decision(Vec::from_iter(nodes.split(", ")).leak(), label),
            _ => panic!("{id}/tests.txt: {fields:?} is not a way to violate a property"),
        };
        all.push((id, fields[0], cause));
    }
    all
}

/// Returns each protocol and liveness property, with actions that block it and the start of its detail.
fn blocks() -> Vec<(&'static str, &'static str, &'static str, &'static str)> {
    Vec::from_iter(all_cases("block").map(|(id, fields)| (id, fields[0], fields[1], fields[2])))
}

/// Returns `property` at the end of a run of the protocol `id`.
fn judged(id: &str, property: &str, cause: Cause, seed: Option<u64>) -> Property {
    let (set, source) = match cause {
        Cause::Set(set) => (Some(set), None),
        Cause::Tampering => (Some(TAMPERING), None),
        Cause::Decision(..) => (None, None),
        Cause::Edit(old, new) => {
            let source = super::compiled::source(id).expect("a program");
            (None, Some(source.replacen(old, new, 1)))
        }
    };
    let lines = set.map(|set| format!("\nset: {set}")).unwrap_or_default();
    let file = FILE.replace("\nuntil:", &format!("{lines}\nuntil:"));
    let protocol =
        super::programs::parse(&file, id, source.as_deref()).unwrap_or_else(|why| panic!("{id}: {why}"));
    let mut run = protocol.run.spec.clone();
    run.seed.0 = seed.unwrap_or(run.seed.0);
    let mut setup = run.setup();
    if let Cause::Decision(names, label) = cause {
        let broken = Vec::from_iter(names.iter().map(|name| run.scene.node_named(name).expect("a node")));
        let spawn = setup.spawn;
        setup.spawn =
            Arc::new(move |node| if broken.contains(&node) { Box::new(Hasty(label)) } else { spawn(node) });
    }
    let setup = Arc::new(setup);
    let [mut engine, mut ahead] =
        [(); 2].map(|()| Engine::with_tape(Arc::clone(&setup), run.tape.clone(), true));
    let end = protocol.end(&run);
    while ahead.step().is_ok_and(|turn| turn.at <= end) {
        engine.step().expect("the same step");
    }
    while engine.follow_tape().expect("a valid tape") {}
    protocol.properties(&run, &engine, true).into_iter().find(|it| it.id == property).expect("a property")
}

#[test]
fn every_property_has_a_failing_example() {
    // Protocols that run the same scene share the example of a property.
    let scene = |id| protocols::load(id).unwrap().run.spec.scene.id;
    let violated = violations().into_iter().map(|it| (scene(it.0), it.1));
    let covered = BTreeSet::from_iter(violated.chain(blocks().into_iter().map(|it| (scene(it.0), it.1))));
    for heading in protocols::headings() {
        let protocol = protocols::load(heading.id).unwrap();
        let run = &protocol.run.spec;
        for property in protocol.properties(run, &run.start(), false) {
            assert!(
                covered.contains(&(run.scene.id, &property.id)),
                "add an example for {} to tests.txt",
                property.id
            );
        }
    }
}

#[test]
fn safety_properties_can_be_violated() {
    let is_violated = |&&(id, property, cause): &&(&str, &str, Cause)| match cause {
        Cause::Tampering => (1..=SEEDS).any(|seed| judged(id, property, cause, Some(seed)).is_violated()),
        _ => judged(id, property, cause, None).is_violated(),
    };
    assert_eq!(Vec::from_iter(violations().iter().filter(|it| !is_violated(it)).map(|it| it.1)), [""; 0]);
}

#[test]
fn liveness_properties_are_blocked_rather_than_violated() {
    let mut wrong = Vec::new();
    for (id, property, set, detail) in blocks() {
        let property = judged(id, property, Cause::Set(set), None);
        if !(property.is_blocked && property.detail.starts_with(detail)) {
            wrong.push((set, property));
        }
    }
    assert_eq!(wrong, []);
}

#[test]
fn slow_replies_make_ntp_inaccurate_but_not_unreachable() {
    let slow = Cause::Set("latency.extra = 600 ms; protocol.return-delay = 200 ms");
    assert!(judged("ntp", "ntp-accuracy", slow, None).is_violated());
    assert_eq!(judged("ntp", "ntp-reachability", slow, None).verdict, Verdict::Holds);
}

#[test]
fn progress_is_undecided_when_nothing_could_show_it() {
    for (id, property, set) in [
        ("quorum-store", "answered", "at 1 s pause M1; at 1 s crash M2"),
        ("quorum-store", "answered", "at 1 s isolate B"),
        ("two-phase-commit", "commit-termination", "at 0 s pause P1; at 0 s pause P2; at 0 s crash P3"),
        ("lease", "lease-progress", "at 5.8 s crash G2; at 5.8 s crash Lock"),
        ("ntp", "ntp-reachability", "at 3 s pause Client"),
        ("paxos", "paxos-termination", "at 0 s pause Ann; at 0 s pause Bo"),
        ("crdt", "crdt-convergence", "at 2 s pause Ann; at 2 s pause Bo; at 2 s pause Cy"),
    ] {
        assert_eq!(judged(id, property, Cause::Set(set), None).verdict, Verdict::Undecided, "{id}: {set}");
    }
}
