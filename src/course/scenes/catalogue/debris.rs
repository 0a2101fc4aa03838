//! Four satellites in a row: Vega sees debris heading for Draco, and the warning must travel three hops.
//!
//! # What it does
//! Each satellite reports to a neighbour on a fixed timetable, passing on everything it knows. Draco dodges
//! if the sighting happened before its encounter with the debris. Every event has a wall-clock, a Lamport and
//! a vector timestamp.
//!
//! # The assumption it breaks
//! Clocks are accurate: Vega's is eight seconds ahead of Draco's. Each of the eight fallacies can also be
//! broken with a switch.
//!
//! # What to look for
//! Seven of the faults shrink the future cone of the sighting, and one extra message repairs each of them.
//! The attacker leaves the cone intact but alters a timestamp, so that the vector clocks no longer agree with
//! the arrows.
//!
//! # Sources
//! Lamport 1978, "Time, Clocks, and the Ordering of Events in a Distributed System"; Mattern 1989, "Virtual
//! Time and Global States of Distributed Systems"; L. Peter Deutsch and J. Gosling, *The Eight Fallacies of
//! Distributed Computing* (1994–1997).

pub mod harness;
pub mod plan;
pub mod rescue;
pub mod run;

use std::sync::Arc;

use lightcone_engine::base::{Duration, NodeId, Seed};
use lightcone_engine::clocks::{Lamport, Vector};
use lightcone_engine::sim::{
    Act, Agencies, Limits, Member, NodeSpec, Place, Role, Routing, Script, Topology,
};
use lightcone_programs::lookout::{Lookout, MEETS};
pub use lightcone_programs::lookout::{NODES, Stamp};
use lightcone_words::say;

use self::harness::{LAWS, Stamped};
use self::plan::{DRACO, END, IMPACT, Plan};
use crate::scenes::extras::{Entry, breach};
use crate::scenes::{Claim, Dials, Evidence, Question, Scene, Scope, Stage, Verdict};

/// The scene's ID. Unlike [`SCENE`], it references no code, so any WebAssembly chunk can use it without
/// pulling in the scene.
pub const ID: &str = "debris";

/// The threshold below which a delay counts as ordinary processing time. Such delays are not shown in the
/// diagram, and do not make the debris warning count as late.
pub const NEGLIGIBLE: Duration = Duration::millis(50);

const MS: i64 = 1_000_000;

/// The initial reading of each satellite's wall clock, in milliseconds.
const CLOCKS: [i64; NODES] = [14_000, 11_000, 12_500, 6_000];

/// The scene in which satellites relay a debris warning.
pub static SCENE: Scene = Scene {
    id: ID,
    number: "2.7",
    question: Question::First,
    title: say!("scene.debris"),
    effect: say!("scene.debris.effect"),
    doc: lightcone_engine::module_doc!("debris.rs"),
    epoch: None,
    // With this seed, the loss, the old radio and the attacker all affect Lyra's report, and the flipped bit
    // lowers Vega's vector entry.
    seed: Seed(106_719),
    breaks: &["clocks"],
    turns: &[
        ("reliable.loss", 200_000),
        ("reliable.duplicate", 0),
        ("reliable.reorder", 0),
        ("reliable.corrupt", 0),
        ("reliable.lag", 1_000 * MS),
        ("reliable.flap-up", 12_000 * MS),
        ("reliable.flap-down", 1_500 * MS),
        ("latency.distance", 0),
        ("latency.extra", 1_600 * MS),
        ("latency.jitter", 0),
        ("latency.tail", 0),
        ("bandwidth.capacity", 6_660),
        ("secure.taps", 1),
        ("secure.tamper", 1_000_000),
        ("secure.eavesdrop", 0),
        ("secure.delay", 0),
        ("secure.inject", 0),
        ("topology.mover", 2),
        ("topology.handover", 0),
        ("topology.ttl", 2_650 * MS),
        // The first of two agencies closes its border after a third of the window.
        ("administrator.window", 15_450 * MS),
        ("administrator.gap", 0),
        ("administrator.reach", 1),
        ("transport-cost.message", 0),
        ("transport-cost.compact-write", 0),
        // The cost per 1,000 bytes, which is multiplied by the default slowdown of 100.
        ("transport-cost.compact-read", 16_250_000),
        ("transport-cost.price", 1_000_000),
        ("homogeneous.narrow", 200_000),
        ("homogeneous.narrow-delay", 3_750 * MS),
        ("homogeneous.slow-work", 0),
        ("homogeneous.codecs", 0),
        // Keep only the offsets that the scene gives its nodes. Disable synchronisation, which would add
        // events.
        ("clocks.offset", 0),
        ("clocks.drift", 0),
        ("clocks.sync", 0),
    ],
    dials: &plan::DIALS,
    stage,
    claims: &CLAIMS,
    clock: "vector",
    lanes: &[],
};

pub(in crate::scenes) static ENTRY: Entry = Entry {
    cast: &[
        Member::new("S1", "Vega"),
        Member::new("S2", "Lyra"),
        Member::new("S3", "Orion"),
        Member::new("S4", "Draco"),
    ],
    breaches: &[breach!("debris.warned")],
    lesson: Some("constellation"),
    ..Entry::of(&SCENE)
};

fn stage(dials: Dials<'_>) -> Stage {
    let places = [Place::at(0.1, 0.7), Place::at(0.33, 0.25), Place::at(0.67, 0.25), Place::at(0.9, 0.7)];
    let mut topology = Topology::unlinked(places.into());
    topology.routing = Routing::DirectOnly;
    topology.agencies = Agencies::new(&["Perigee", "Meridian"], NODES, |node| usize::from(node != DRACO));
    for node in NodeId::first(NODES - 1) {
        topology.join(node, NodeId(node.0 + 1), Duration::millis(1));
    }
    let (plan, mut script) = (Plan::of(dials.settings), Script::default());
    if let Some(partition) = plan.partition {
        let (from, to) = (partition.below, NodeId(partition.below.0 + 1));
        script.act(partition.from.since_epoch(), Act::Cut { from, to, one_way: false });
        script.act(partition.until.since_epoch(), Act::Heal { from, to });
    }
    for order in plan.orders() {
        script.order(order.at.since_epoch(), order.from, order.what, order.to.0.into());
    }
    let node = |(nth, shows): (usize, i64)| {
        let mut spec = NodeSpec::new(format!("S{nth}"), Role::Satellite);
        spec.clock.offset_ns = shows * MS;
        spec
    };
    Stage {
        nodes: (1..).zip(CLOCKS).map(node).collect(),
        topology,
        spawn: Arc::new(|node| Box::new(<Lookout>::new(node))),
        script,
        horizon: END,
        stay_least: Duration::millis(200),
        limits: Limits::default(),
    }
}

/// The properties (claims) checked on each run. The first is that the debris warning arrives in time. The
/// rest are the clock properties in `LAWS`, in the same order.
static CLAIMS: [Claim; 7] = [
    Claim { id: "warned", says: say!("claim.debris.warned"), scope: Scope::ThisRun, check: warned },
    law::<0>("wall", say!("claim.debris.wall")),
    law::<1>("wall-converse", say!("claim.debris.wall-converse")),
    law::<2>("lamport", say!("claim.debris.lamport")),
    law::<3>("lamport-converse", say!("claim.debris.lamport-converse")),
    law::<4>("vector", say!("claim.debris.vector")),
    law::<5>("vector-converse", say!("claim.debris.vector-converse")),
];

/// Checks that the satellite Draco dodges the debris before the impact. Its `has_dodged` flag is not enough,
/// because a paused or busy node may handle the impact event late. That event's time is therefore checked
/// too.
fn warned(run: &Evidence<'_>) -> Verdict {
    let trace = run.trace();
    let Some(meeting) = trace.events().find(|&event| trace.label_word(event) == MEETS) else {
        return Verdict::by_the_end(run.is_over, false);
    };
    let has_dodged = run.state::<Lookout>(DRACO).is_some_and(|draco| draco.has_dodged);
    Verdict::unless((!has_dodged || trace.at(meeting) > IMPACT + NEGLIGIBLE).then_some(meeting))
}

const fn law<const NTH: usize>(id: &'static str, says: &'static str) -> Claim {
    let check = |run: &Evidence<'_>| match Stamped::all::<Lamport, Vector>(run.engine) {
        Some(events) => Verdict::in_the_end(
            run.is_over,
            LAWS[NTH].breach(&events, run.causality()).map(|(a, b)| a.max(b)),
        ),
        None => Verdict::Undecided,
    };
    Claim { id, says, scope: Scope::ThisRun, check }
}
