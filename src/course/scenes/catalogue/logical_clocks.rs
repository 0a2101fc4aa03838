//! Three nodes, five messages and five local events: a run small enough to timestamp by hand.
//!
//! # What it does
//! Satellite S2 receives messages from station G1 and satellite S1, and sends one to each; G1 then sends
//! another. Meanwhile, S1 takes photos and G1 writes a log. Every message takes 700 ms. The dial `clock`
//! selects Lamport clocks or vector clocks.
//!
//! # The assumption it breaks
//! Latency is zero, so all nodes agree on the order of any two events.
//!
//! # What to look for
//! The second photo has a lower Lamport timestamp than S2's first send, yet the two are concurrent, which
//! only their vectors show. G1 receives no message from S1, yet its vector counts an event of S1.
//!
//! # Sources
//! Lamport 1978, "Time, Clocks, and the Ordering of Events in a Distributed System"; Mattern 1989, "Virtual
//! Time and Global States of Distributed Systems".

use std::sync::Arc;

use lightcone_engine::base::{Duration, EventId, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{EventKind, Limits, Member, NodeSpec, Place, Role, Script, Topology};
use lightcone_programs::informant::HERE;
use lightcone_programs::timekeeper::Timekeeper;
use lightcone_words::say;

use crate::scenes::dials::choices;
use crate::scenes::extras::Entry;
use crate::scenes::{Claim, DialOf, Dials, Evidence, Question, STEADY, Scene, Scope, Stage, Verdict};

/// The scene with a small worked example of logical clocks.
pub(crate) static SCENE: Scene = Scene {
    id: "logical-clocks",
    number: "2.7",
    question: Question::First,
    title: say!("scene.logical-clocks"),
    effect: say!("scene.logical-clocks.effect"),
    doc: lightcone_engine::module_doc!("logical_clocks.rs"),
    epoch: None,
    seed: Seed(1_989),
    breaks: &["latency"],
    turns: STEADY,
    dials: &[HAS_VECTORS.dial],
    stage,
    claims: &CLAIMS,
    clock: "vector",
    lanes: &[],
};

pub(in crate::scenes) static ENTRY: Entry = Entry {
    cast: &[Member::new("S1", "Vega"), Member::new("S2", "Lyra"), Member::new("G1", "Kourou")],
    lesson: Some("clock-sync"),
    ..Entry::of(&SCENE)
};

const HAS_VECTORS: DialOf<bool> = choices!(
    "clock",
    say!("dial.logical-clocks.clock"),
    say!("dial.logical-clocks.clock.effect"),
    [
        ("lamport", say!("dial.logical-clocks.clock.lamport"), false),
        ("vector", say!("dial.logical-clocks.clock.vector"), true)
    ],
    "vector",
);

const NODES: usize = 3;
const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);
const G1: NodeId = NodeId(2);

const NEWS: &str = "news";
const PHOTO: &str = "photo";
const LOG: &str = "log";

/// The scripted events, as `(time in milliseconds, node, label, receiver)`. Local events have no receiver.
const EVENTS: [(u64, NodeId, &str, Option<NodeId>); 10] = [
    (200, G1, NEWS, Some(S2)),
    (750, S1, NEWS, Some(S2)),
    (1_200, G1, LOG, None),
    (1_800, S1, PHOTO, None),
    (2_100, G1, LOG, None),
    (2_300, S2, NEWS, Some(G1)),
    (2_700, S1, PHOTO, None),
    (3_200, S2, NEWS, Some(S1)),
    (4_000, G1, NEWS, Some(S2)),
    (4_600, S1, PHOTO, None),
];

fn stage(dials: Dials<'_>) -> Stage {
    let has_vectors = dials.get(HAS_VECTORS);
    let mut topology =
        Topology::unlinked(vec![Place::at(0.2, 0.2), Place::at(0.7, 0.25), Place::at(0.5, 0.85)]);
    for other in [S1, G1] {
        topology.join(S2, other, Duration::millis(700));
    }
    let mut script = Script::default();
    for (at, node, what, to) in EVENTS {
        script.order(Duration::millis(at), node, what, to.map_or(HERE, |to| to.0.into()));
    }
    Stage {
        nodes: vec![
            NodeSpec::new("S1", Role::Satellite),
            NodeSpec::new("S2", Role::Satellite),
            NodeSpec::new("G1", Role::Station),
        ],
        topology,
        spawn: Arc::new(move |node| {
            Box::new(if has_vectors { Timekeeper::vector(node, NODES) } else { Timekeeper::lamport() })
        }),
        script,
        horizon: TrueTime::ZERO + Duration::secs(10),
        stay_least: Duration::millis(200),
        limits: Limits::default(),
    }
}

static CLAIMS: [Claim; 1] = [Claim {
    id: "photo-is-lower",
    says: say!("claim.logical-clocks.photo-is-lower"),
    scope: Scope::ThisRun,
    check: |run| match (first(run, S1, EventKind::Local), first(run, S2, EventKind::Send)) {
        (Some(photo), Some(send)) => {
            let count = |event| run.causality().lamport(event);
            Verdict::unless((count(photo) > count(send)).then_some(photo.max(send)))
        }
        _ => Verdict::Undecided,
    },
}];

fn first(run: &Evidence<'_>, node: NodeId, kind: EventKind) -> Option<EventId> {
    let trace = run.trace();
    trace.events().find(|&event| trace.node(event) == node && trace.kind(event) == kind)
}
