//! A station commands a satellite to turn while one of its wheels is overheating. Could the station have
//! known?
//!
//! # What it does
//! Satellite S17 detects a hot wheel and warns G1. G1 informs G3 over a slow link. G3 sends a summary to G2,
//! and G2 commands S17 to turn. G2 learns of the wheel from a second summary, and commands S17 to stop. The
//! dial `takes` sets the latency of G1's message to G3.
//!
//! # The assumption it breaks
//! Latency is zero, and hence that what three nodes know, every node knows.
//!
//! # What to look for
//! Three arrows lead from S17 via G1 and G3 to G2, but they do not form a causal chain: the third message was
//! sent before the second arrived.
//!
//! # Sources
//! L. Lamport, *Time, Clocks, and the Ordering of Events in a Distributed System* (1978); F. Mattern,
//! *Virtual Time and Global States of Distributed Systems* (1989).

use std::sync::Arc;

use lightcone_engine::base::{Duration, EventId, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{
    Dial, EventKind, Limits, Member, NodeSpec, Place, Role, Routing, Script, Topology,
};
use lightcone_programs::informant::{HERE, Informant};
use lightcone_words::say;

use crate::scenes::extras::{Entry, breach};
use crate::scenes::{Claim, DialOf, Dials, Evidence, Question, STEADY, Scene, Scope, Stage, Verdict};

/// The scene about what a node could have known at the time of an event.
pub(crate) static SCENE: Scene = Scene {
    id: "inquiry",
    number: "2.4",
    question: Question::First,
    title: say!("scene.inquiry"),
    effect: say!("scene.inquiry.effect"),
    doc: lightcone_engine::module_doc!("inquiry.rs"),
    // 11:02:00.
    epoch: Some(11 * 3_600 + 2 * 60),
    seed: Seed(1_102),
    breaks: &["latency"],
    turns: STEADY,
    dials: &[TAKES.dial],
    stage,
    claims: &CLAIMS,
    clock: "vector",
    lanes: &[],
};

pub(in crate::scenes) static ENTRY: Entry = Entry {
    cast: &[
        Member::new("S17", "Vega"),
        Member::new("G1", "Kourou"),
        Member::new("G2", "Svalbard"),
        Member::new("G3", "Perth"),
    ],
    breaches: &[breach!("inquiry.could-not-know")],
    ..Entry::of(&SCENE)
};

const TAKES: DialOf<Duration> = DialOf::time(Dial::nanos(
    "takes",
    say!("dial.inquiry.takes"),
    say!("dial.inquiry.takes.effect"),
    (100_000_000, 3_000_000_000),
    1_800_000_000,
));

const S17: NodeId = NodeId(0);
const G1: NodeId = NodeId(1);
const G2: NodeId = NodeId(2);
const G3: NodeId = NodeId(3);

const HOT: &str = "wheel hot";
const TURN: &str = "turn";
const STOP: &str = "stop";

/// The scripted events, as `(time in milliseconds, node, label, receiver)`. Local events have no receiver.
const LOG: [(u64, NodeId, &str, Option<NodeId>); 7] = [
    (1_000, S17, HOT, None),
    (1_200, S17, "warning", Some(G1)),
    (2_000, G1, "the wheel is hot", Some(G3)),
    (3_000, G3, "summary", Some(G2)),
    (4_200, G2, TURN, Some(S17)),
    (5_000, G3, "second summary", Some(G2)),
    (5_800, G2, STOP, Some(S17)),
];

fn stage(dials: Dials<'_>) -> Stage {
    let at = Place::at;
    let mut topology = Topology::unlinked(vec![at(0.5, 0.12), at(0.12, 0.55), at(0.88, 0.55), at(0.5, 0.9)]);
    for (a, b) in [(S17, G1), (S17, G2), (G2, G3)] {
        topology.join(a, b, Duration::millis(400));
    }
    topology.join(G1, G3, dials.get(TAKES));
    topology.routing = Routing::DirectOnly;
    let mut script = Script::default();
    for (at, node, what, to) in LOG {
        script.order(Duration::millis(at), node, what, to.map_or(HERE, |to| to.0.into()));
    }
    Stage {
        nodes: vec![
            NodeSpec::new("S17", Role::Satellite),
            NodeSpec::new("G1", Role::Station),
            NodeSpec::new("G2", Role::Station),
            NodeSpec::new("G3", Role::Station),
        ],
        topology,
        spawn: Arc::new(|_| Box::new(Informant::default())),
        script,
        horizon: TrueTime::ZERO + Duration::secs(8),
        stay_least: Duration::millis(200),
        limits: Limits::default(),
    }
}

static CLAIMS: [Claim; 4] = [
    Claim {
        id: "could-not-know",
        says: say!("claim.inquiry.could-not-know"),
        scope: Scope::ThisRun,
        check: |run| match (happened(run, HOT), happened(run, TURN)) {
            (Some(hot), Some(turn)) => Verdict::unless(run.is_before(hot, turn).then_some(turn)),
            _ => Verdict::Undecided,
        },
    },
    Claim {
        id: "knew-then",
        says: say!("claim.inquiry.knew-then"),
        scope: Scope::ThisRun,
        check: |run| match (happened(run, HOT), happened(run, STOP)) {
            (Some(hot), Some(stop)) => Verdict::unless((!run.is_before(hot, stop)).then_some(stop)),
            _ => Verdict::Undecided,
        },
    },
    Claim {
        id: "smaller-number",
        says: say!("claim.inquiry.smaller-number"),
        scope: Scope::ThisRun,
        check: |run| match (happened(run, HOT), happened(run, TURN)) {
            (Some(hot), Some(turn)) => {
                let number = |event| run.causality().lamport(event);
                Verdict::unless((number(hot) >= number(turn)).then_some(turn))
            }
            _ => Verdict::Undecided,
        },
    },
    Claim {
        id: "vectors-exact",
        says: say!("claim.inquiry.vectors-exact"),
        scope: Scope::EveryRun,
        check: |run| Verdict::unless(first_wrong_vector(run)),
    },
];

/// Returns the first local or send event labelled `what`.
fn happened(run: &Evidence<'_>, what: &str) -> Option<EventId> {
    let trace = run.trace();
    let is_it = |&event: &EventId| {
        matches!(trace.kind(event), EventKind::Local | EventKind::Send) && trace.label_word(event) == what
    };
    trace.events().find(is_it)
}

/// Returns the first event whose vector timestamp disagrees with its causal past, as computed independently
/// from the trace's edges.
fn first_wrong_vector(run: &Evidence<'_>) -> Option<EventId> {
    let trace = run.trace();
    let mut pasts: Vec<Vec<bool>> = Vec::with_capacity(trace.len());
    let stamps: Vec<Vec<u32>> = trace.events().map(|event| run.causality().vector(event)).collect();
    let is_smaller = |one: &[u32], other: &[u32]| one != other && one.iter().zip(other).all(|(a, b)| a <= b);
    trace.events().find(|&event| {
        let mut past = vec![false; event.index()];
        for cause in trace.causes(event) {
            past[cause.index()] = true;
            for (known, is_known) in past.iter_mut().zip(&pasts[cause.index()]) {
                *known |= is_known;
            }
        }
        let stamp = &stamps[event.index()];
        let is_wrong = (0..event.index()).any(|other| {
            is_smaller(&stamps[other], stamp) != past[other] || is_smaller(stamp, &stamps[other])
        });
        pasts.push(past);
        is_wrong
    })
}
