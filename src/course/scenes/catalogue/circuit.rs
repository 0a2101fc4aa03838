//! Three senders share a link, using either reserved time slots or one queue. The delay of one sender is
//! measured.
//!
//! # What it does
//! A sends a frame to Z every 60 ms via the multiplexer M, whose link to Z transmits a frame in 20 ms. B and
//! C send random traffic over the same link, bringing the total up to the dial `load`. With `sharing` set to
//! circuit, each sender owns every third slot; with packets, all share one queue of `room` frames. The dial
//! `sender` selects whether A sends datagrams, or a stream that retransmits and slows down after a loss.
//!
//! # The assumption it breaks
//! Latency is zero, or at least bounded. Bounded latency needs reserved capacity, which nobody pays for.
//!
//! # What to look for
//! Over the circuit, all of A's frames take equally long whatever B and C do, but every empty slot is wasted.
//! Packet switching wastes nothing, but the delay grows as the load approaches the link's capacity, and
//! beyond it frames are dropped. The stream loses nothing, and has the most variable delay.
//!
//! # Sources
//! "A fixed bandwidth slice is reserved for your call": time-division multiplexing, ITU-T G.704. Kleppmann,
//! *Designing Data-Intensive Applications* (2017), chapter 8, "Synchronous Versus Asynchronous Networks".
//! Congestion control: RFC 5681.

mod delays;
mod plots;
pub mod shared_line;

use std::sync::Arc;

use lightcone_engine::base::{Duration, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{
    Dial, Icon, Limits, Member, NodeSpec, Place, Program, Role, Script, Topology, Unit,
};
use lightcone_programs::datagrams::{Datagrams, Pace};
use lightcone_programs::multiplexer::{Line, Multiplexer, Sharing};
use lightcone_programs::sink::Sink;
use lightcone_programs::stream::Stream;
use lightcone_words::say;

use crate::scenes::dials::choices;
use crate::scenes::extras::measured::RUNS;
use crate::scenes::extras::{Entry, Plots, breach};
use crate::scenes::harms::harm;
use crate::scenes::{Claim, DialOf, Dials, Evidence, Question, STEADY, Scene, Scope, Stage, Verdict};
pub use delays::fates;
use delays::{delays, dropped, first_irregular, first_late, first_lost, wasted};

/// The scene that compares circuit switching with packet switching.
pub static SCENE: Scene = Scene {
    id: "circuit",
    number: "1.11",
    question: Question::Changes,
    title: say!("scene.circuit"),
    effect: say!("scene.circuit.effect"),
    doc: lightcone_engine::module_doc!("circuit.rs"),
    epoch: None,
    seed: Seed(9),
    breaks: &["latency"],
    turns: STEADY,
    dials: &[SHARING.dial, LOAD.dial, ROOM.dial, IS_STREAM.dial],
    stage,
    claims: &CLAIMS,
    clock: "lamport",
    lanes: &[],
};

pub(in crate::scenes) static ENTRY: Entry = Entry {
    cast: &[
        Member::new("A", "Alice"),
        Member::new("B", "Bob").icon(Icon::Man),
        Member::new("C", "Carol"),
        Member::new("M", "Link").job(say!("job.switch")),
        Member::new("Z", "Receiver"),
    ],
    breaches: &[breach!("circuit.none-late")],
    plots: Plots { ids: &["delays"], make: plots::plots },
    instruments: &[
        "queue queue, Alice, Bob, Carol; at = M; limit = circuit.room; serving = sending; refused = dropped",
    ],
    measured: Some(|| Box::new(shared_line::SharedLine::new(RUNS))),
    harms: &[harm!("harm.circuit.all-delivered")],
    ..Entry::of(&SCENE)
};

const SHARING: DialOf<Sharing> = choices!(
    "sharing",
    say!("dial.circuit.sharing"),
    say!("dial.circuit.sharing.effect"),
    [
        ("circuit", say!("dial.circuit.sharing.circuit"), Sharing::Circuit),
        ("packets", say!("dial.circuit.sharing.packets"), Sharing::Packets)
    ],
    "circuit",
);

const LOAD: DialOf<u64> = DialOf::count(Dial::number(
    "load",
    say!("dial.circuit.load"),
    say!("dial.circuit.load.effect"),
    Unit::Count,
    (40, 150),
    80,
));

const ROOM: DialOf<u64> = DialOf::count(Dial::number(
    "room",
    say!("dial.circuit.room"),
    say!("dial.circuit.room.effect"),
    Unit::Count,
    (1, 1_000),
    8,
));

const IS_STREAM: DialOf<bool> = choices!(
    "sender",
    say!("dial.circuit.sender"),
    say!("dial.circuit.sender.effect"),
    [
        ("datagrams", say!("dial.circuit.sender.datagrams"), false),
        ("stream", say!("dial.circuit.sender.stream"), true)
    ],
    "datagrams",
);

const A: NodeId = NodeId(0);
const OTHERS: [NodeId; 2] = [NodeId(1), NodeId(2)];
const M: NodeId = NodeId(3);
const Z: NodeId = NodeId(4);

const LATENCY: Duration = Duration::millis(10);
const SLOT: Duration = Duration::millis(20);
/// The interval between sender A's frames, which uses a third of the link's capacity.
const FRAME_INTERVAL: Duration = Duration::millis(60);
const END: Duration = Duration::secs(7);
/// The cut-off for counting a frame as lost. Frames created later may still be in flight when the run ends.
const LAST: Duration = Duration::secs(5);

fn stage(dials: Dials<'_>) -> Stage {
    let (sharing, load, is_stream) = (dials.get(SHARING), dials.get(LOAD), dials.get(IS_STREAM));
    // The two other senders split the load that A does not use. Convert it to a mean interval between frames.
    let others = (load * 3).saturating_sub(100).max(1);
    let gap = Duration(SLOT.0 * 2 * 300 / others);
    let at = Place::at;
    let places = vec![at(0.1, 0.15), at(0.1, 0.5), at(0.1, 0.85), at(0.5, 0.5), at(0.9, 0.5)];
    let mut topology = Topology::unlinked(places);
    [A, OTHERS[0], OTHERS[1], Z].into_iter().for_each(|node| topology.join(node, M, LATENCY));
    let line = Line {
        callers: vec![A, OTHERS[0], OTHERS[1]],
        to: Z,
        slot: SLOT,
        room: dials.get(ROOM) as usize,
        sharing,
    };
    let spawn = move |node: NodeId| -> Box<dyn Program> {
        match node {
            M => Box::new(Multiplexer::new(line.clone())),
            Z => Box::new(Sink::new(A, is_stream)),
            A if is_stream => Box::new(Stream::new(M, Pace::Even(FRAME_INTERVAL))),
            A => Box::new(Datagrams::new(M, Pace::Even(FRAME_INTERVAL))),
            _ => Box::new(Datagrams::new(M, Pace::Random(gap))),
        }
    };
    let named = |(name, role)| NodeSpec::new(name, role);
    let nodes = [
        ("A", Role::Client),
        ("B", Role::Client),
        ("C", Role::Client),
        ("M", Role::Server),
        ("Z", Role::Server),
    ];
    Stage {
        nodes: nodes.map(named).to_vec(),
        topology,
        spawn: Arc::new(spawn),
        script: Script::default(),
        horizon: TrueTime::ZERO + END,
        stay_least: Duration::millis(100),
        limits: Limits::default(),
    }
}

static CLAIMS: [Claim; 5] = [
    Claim {
        id: "equal-delay",
        says: say!("claim.circuit.equal-delay"),
        scope: Scope::ThisRun,
        check: |run| match (first_irregular(run.trace()), delays(run.trace()).count()) {
            (Some(event), _) => Verdict::Broken(Some(event)),
            (None, few) if few < 10 => Verdict::Undecided,
            (None, _) => Verdict::Holds,
        },
    },
    Claim {
        id: "no-empty-slot",
        says: say!("claim.circuit.no-empty-slot"),
        scope: Scope::ThisRun,
        check: |run| at_last(run, wasted(run.trace())),
    },
    Claim {
        id: "nothing-dropped",
        says: say!("claim.circuit.nothing-dropped"),
        scope: Scope::ThisRun,
        check: |run| at_last(run, dropped(run.trace())),
    },
    Claim {
        id: "all-delivered",
        says: say!("claim.circuit.all-delivered"),
        scope: Scope::ThisRun,
        check: |run| at_last(run, first_lost(run.trace(), LAST).filter(|_| run.is_over)),
    },
    Claim {
        id: "none-late",
        says: say!("claim.circuit.none-late"),
        scope: Scope::ThisRun,
        check: |run| at_last(run, first_late(run.trace(), Duration::millis(250))),
    },
];

/// Returns `Broken` if there is an `offender`, `Holds` if the run ended without one, and `Undecided`
/// otherwise.
fn at_last(run: &Evidence<'_>, offender: Option<lightcone_engine::base::EventId>) -> Verdict {
    Verdict::in_the_end(run.is_over, offender)
}
