//! Sequential calls, parallel calls and one batched call fetch the same readings, but take very different
//! times.
//!
//! # What it does
//! Ground station G reads the sensors of satellite S. The dial `asks` selects how: one request after another,
//! all requests at once, or a single batched request. The link has a one-way latency of 100 ms and carries
//! 9,600 bits a second. The dial `codec` selects the message encoding.
//!
//! # The assumption it breaks
//! Latency is zero: in fact, each call in a loop costs a round trip. Bandwidth is infinite and transport cost
//! is zero: in fact, the number and size of messages matter.
//!
//! # What to look for
//! Sequential requests and replies form a staircase, with one round trip per step. Compare parallel requests,
//! and then a single message. In a batch, the remaining cost is the encoding: with JSON, most of the message
//! consists of field names.
//!
//! # Sources
//! L. Peter Deutsch, *The Eight Fallacies of Distributed Computing*: the second, third and seventh. 9.6
//! kbit/s is the capacity of an S-band link over the poles.

use std::sync::Arc;

use lightcone_engine::base::{Duration, EventId, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{
    Codec, Dial, EventKind, Limits, Member, NodeSpec, Place, Program, Role, Script, Topology, Unit,
};
use lightcone_programs::reader::{ALL_READ, Manner, READ, Reader};
use lightcone_programs::sensors::{Sensed, Sensors, Survey};
use lightcone_words::say;

use crate::scenes::dials::choices;
use crate::scenes::extras::Entry;
use crate::scenes::harms::harm;
use crate::scenes::received::received_message;
use crate::scenes::{Claim, DialOf, Dials, Evidence, Question, Scene, Scope, Stage, Verdict};

/// The scene about batching requests over a slow link.
pub static SCENE: Scene = Scene {
    id: "batch",
    number: "1.5",
    question: Question::Changes,
    title: say!("scene.batch"),
    effect: say!("scene.batch.effect"),
    doc: lightcone_engine::module_doc!("batch.rs"),
    epoch: None,
    seed: Seed(15),
    breaks: &["latency", "bandwidth", "transport-cost"],
    turns: &[("latency.jitter", 0), ("latency.tail", 0), ("bandwidth.capacity", 9_600)],
    dials: &[ASKS.dial, CODEC.dial, SENSORS.dial],
    stage,
    claims: &CLAIMS,
    clock: "lamport",
    lanes: &["S", "G"],
};

pub(in crate::scenes) static ENTRY: Entry = Entry {
    cast: &[Member::new("G", "Kourou"), Member::new("S", "Vega")],
    instruments: &["queue; from = S; to = G"],
    harms: &[harm!("harm.batch.within-half-a-second")],
    ..Entry::of(&SCENE)
};

const ASKS: DialOf<Manner> = choices!(
    "asks",
    say!("dial.batch.asks"),
    say!("dial.batch.asks.effect"),
    [
        ("in-turn", say!("dial.batch.asks.in-turn"), Manner::InTurn),
        ("at-once", say!("dial.batch.asks.at-once"), Manner::AtOnce),
        ("in-one-batch", say!("dial.batch.asks.in-one-batch"), Manner::Batch),
    ],
    "in-turn",
);

const CODEC: DialOf<Codec> = choices!(
    "codec",
    say!("dial.batch.codec"),
    say!("dial.batch.codec.effect"),
    [
        ("json", say!("dial.batch.codec.json"), Codec::Json),
        ("compact", say!("dial.batch.codec.compact"), Codec::Compact)
    ],
    "json",
);

const SENSORS: DialOf<u64> = DialOf::count(Dial::number(
    "sensors",
    say!("dial.batch.sensors"),
    say!("dial.batch.sensors.effect"),
    Unit::Count,
    (1, 100),
    12,
));

/// The ground station, which requests the sensor readings.
pub const G: NodeId = NodeId(0);
/// The satellite, which has the sensors.
pub const S: NodeId = NodeId(1);

/// The one-way latency between the ground station and the satellite.
pub const WAY: Duration = Duration::millis(100);
/// The time at which the ground station starts reading the sensors.
pub const BEGINS: Duration = Duration::secs(1);
/// The target time for fetching all readings.
const WITHIN: Duration = Duration::millis(500);

fn stage(dials: Dials<'_>) -> Stage {
    let (manner, codec) = (dials.get(ASKS), dials.get(CODEC));
    let at = Place::at;
    let mut topology = Topology::unlinked(vec![at(0.2, 0.8), at(0.8, 0.2)]);
    topology.join(G, S, WAY);
    let spawn = move |node: NodeId| -> Box<dyn Program> {
        match node {
            G => Box::new(Reader::new(S, manner, Duration::secs(12))),
            _ => Box::new(Sensors::counting_bytes(codec)),
        }
    };
    let mut script = Script::default();
    script.order(BEGINS, G, READ, dials.get(SENSORS));
    let spec = |name: &str, role| NodeSpec { codec, ..NodeSpec::new(name, role) };
    Stage {
        nodes: vec![spec("G", Role::Station), spec("S", Role::Satellite)],
        topology,
        spawn: Arc::new(spawn),
        script,
        horizon: TrueTime::ZERO + Duration::secs(120),
        stay_least: Duration::millis(200),
        limits: Limits::default(),
    }
}

static CLAIMS: [Claim; 4] = [
    Claim {
        id: "within-half-a-second",
        says: say!("claim.batch.within-half-a-second"),
        scope: Scope::ThisRun,
        check: |run| {
            let trace = run.trace();
            let end = TrueTime::ZERO + BEGINS + WITHIN;
            match all_read(run) {
                Some(all) if trace.at(all) <= end => Verdict::Holds,
                all if all.is_some() || trace.now() > end => Verdict::Broken(all),
                _ => Verdict::Undecided,
            }
        },
    },
    Claim {
        id: "one-question",
        says: say!("claim.batch.one-question"),
        scope: Scope::ThisRun,
        check: |run| {
            let mut sends = run.trace().events().filter(|&event| run.trace().kind(event) == EventKind::Send);
            Verdict::in_the_end(run.is_over, sends.nth(2))
        },
    },
    Claim {
        id: "few-bytes",
        says: say!("claim.batch.few-bytes"),
        scope: Scope::ThisRun,
        check: |run| {
            let trace = run.trace();
            let bytes: usize = trace.message_ids().map(|message| trace.payload(message).len()).sum();
            let wanted = run.dial(SENSORS) as usize;
            match (bytes < 20 * wanted, run.is_over) {
                (false, _) => Verdict::Broken(trace.events().last()),
                (true, is_over) => Verdict::once(is_over && all_read(run).is_some()),
            }
        },
    },
    Claim {
        id: "notes-are-true",
        says: say!("claim.batch.notes-are-true"),
        scope: Scope::EveryRun,
        check: |run| {
            let trace = run.trace();
            let is_wrong = |event: &EventId| {
                let said = Some(*event).filter(|&event| trace.node(event) == G);
                let said = said.and_then(|event| received_message::<Survey>(trace, event));
                matches!(said, Some(Survey::Shown { readings })
                    if readings.iter().any(|reading| *reading != Sensed::of(reading.sensor)))
            };
            let wrong = trace.events().find(is_wrong);
            Verdict::unless(wrong.filter(|&event| run.first_forged().is_none_or(|forged| forged > event)))
        },
    },
];

/// Returns the event at which the ground station has received all readings.
fn all_read(run: &Evidence<'_>) -> Option<EventId> {
    let trace = run.trace();
    trace.events().find(|&event| trace.node(event) == G && trace.label_word(event) == ALL_READ)
}
