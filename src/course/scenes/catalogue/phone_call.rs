//! A second command is issued because the first was accepted, but the two are executed in reverse order.
//!
//! # What it does
//! Satellite S17 may turn only when its wheels are off. Desk D1 sends `wheels off` through station G1,
//! receives `accepted`, and phones desk D2, which sends `turn` through G2. S17 collects commands for 25 ms
//! and executes them in timestamp order. Every link takes 1 ms. The dial `ahead` sets how far ahead G1's
//! clock is, `stamps` selects the kind of timestamp, `admits` sets the stations' declared clock uncertainty,
//! and `reads-out` whether D1 passes the timestamp on over the phone.
//!
//! # The assumption it breaks
//! Clocks are accurate, or else a logical clock compensates for their error.
//!
//! # What to look for
//! The causal chain between the two commands passes through a phone call that no station sees. With
//! uncertainty intervals and a commit wait, G2 need not be told: by the time `accepted` is sent, the
//! timestamp is in the past for every node.
//!
//! # Sources
//! L. Lamport, *Time, Clocks, and the Ordering of Events in a Distributed System* (1978), on anomalous
//! behaviour: the telephone call is his example. J. Corbett and others, *Spanner: Google's
//! Globally-Distributed Database* (2012): an uncertainty of 1 to 7 ms, and commit wait.

use std::collections::BTreeMap;
use std::sync::Arc;

use lightcone_analysis::Stamps as Observed;
use lightcone_engine::base::{Duration, EventId, NodeId, Seed, TrueTime};
use lightcone_engine::clocks::HybridStamp;
use lightcone_engine::sim::{
    Dial, EventKind, Icon, Incoming, Limits, Member, NodeSpec, Place, Program, Role, Script, Topology,
};
use lightcone_programs::committer::{
    BEGIN, Collector, Committer, DONE, Desk, Stamps, TURN, Talk, WHEELS_OFF,
};
use lightcone_words::say;

use crate::scenes::dials::choices;
use crate::scenes::extras::{Entry, breach};
use crate::scenes::{Claim, DialOf, Dials, Evidence, Question, Scene, Scope, Stage, Verdict};

/// The scene about causality that passes outside the system, and commit wait.
pub(crate) static SCENE: Scene = Scene {
    id: "phone-call",
    number: "2.5",
    question: Question::First,
    title: say!("scene.phone-call"),
    effect: say!("scene.phone-call.effect"),
    doc: lightcone_engine::module_doc!("phone_call.rs"),
    epoch: None,
    seed: Seed(1_978),
    breaks: &["latency", "clocks"],
    turns: &[
        ("latency.jitter", 0),
        ("latency.tail", 0),
        ("clocks.offset", 0),
        ("clocks.drift", 0),
        ("clocks.sync", 0),
    ],
    dials: &[STAMPS.dial, AHEAD.dial, UNCERTAINTY.dial, READS_OUT.dial],
    stage,
    claims: &CLAIMS,
    clock: "hybrid",
    lanes: &["S17", "G1", "D1", "D2", "G2"],
};

pub(in crate::scenes) static ENTRY: Entry = Entry {
    cast: &[
        Member::new("S17", "Vega"),
        Member::new("G1", "Kourou"),
        Member::new("G2", "Svalbard"),
        Member::new("D1", "Alice").job(say!("job.operator")),
        Member::new("D2", "Bob").icon(Icon::Man).job(say!("job.operator")),
    ],
    breaches: &[breach!("phone-call.in-order")],
    instruments: &["clocks wheels off, turn; rulers = G1, G2; window = 3 ms to 37 ms; stamp = stamp; \
        bound = phone-call.admits; wait = waits; offset G1 = phone-call.ahead"],
    ..Entry::of(&SCENE)
};

/// The method by which the stations timestamp commands.
#[derive(Clone, Copy, PartialEq, Eq)]
enum StampMethod {
    Wall,
    Hybrid,
    Latest,
    LatestAndWait,
}

const STAMPS: DialOf<StampMethod> = choices!(
    "stamps",
    say!("dial.phone-call.stamps"),
    say!("dial.phone-call.stamps.effect"),
    [
        ("wall-clock", say!("dial.phone-call.stamps.wall-clock"), StampMethod::Wall),
        ("hybrid-clock", say!("dial.phone-call.stamps.hybrid-clock"), StampMethod::Hybrid),
        ("interval", say!("dial.phone-call.stamps.interval"), StampMethod::Latest),
        ("interval-and-wait", say!("dial.phone-call.stamps.interval-and-wait"), StampMethod::LatestAndWait),
    ],
    "hybrid-clock",
);

const AHEAD: DialOf<i64> = DialOf {
    dial: Dial::nanos(
        "ahead",
        say!("dial.phone-call.ahead"),
        say!("dial.phone-call.ahead.effect"),
        (0, 20_000_000),
        4_000_000,
    ),
    read: |nanos| nanos,
};

const UNCERTAINTY: DialOf<Duration> = DialOf::time(Dial::nanos(
    "admits",
    say!("dial.phone-call.admits"),
    say!("dial.phone-call.admits.effect"),
    (0, 10_000_000),
    4_000_000,
));

const READS_OUT: DialOf<bool> = choices!(
    "reads-out",
    say!("dial.phone-call.reads-out"),
    say!("dial.phone-call.reads-out.effect"),
    [
        ("no", say!("dial.phone-call.reads-out.no"), false),
        ("yes", say!("dial.phone-call.reads-out.yes"), true)
    ],
    "no",
);

const D1: NodeId = NodeId(0);
const G1: NodeId = NodeId(1);
const S17: NodeId = NodeId(2);
const G2: NodeId = NodeId(3);
const D2: NodeId = NodeId(4);

const LATENCY: Duration = Duration::millis(1);

fn stage(dials: Dials<'_>) -> Stage {
    let admits = dials.get(UNCERTAINTY);
    let stamps = match dials.get(STAMPS) {
        StampMethod::Wall => Stamps::Wall,
        StampMethod::Hybrid => Stamps::Hybrid,
        StampMethod::Latest => Stamps::Interval(admits, false),
        StampMethod::LatestAndWait => Stamps::Interval(admits, true),
    };
    let reads_out = dials.get(READS_OUT);
    let mut nodes = vec![
        NodeSpec::new("D1", Role::Client),
        NodeSpec::new("G1", Role::Station),
        NodeSpec::new("S17", Role::Satellite),
        NodeSpec::new("G2", Role::Station),
        NodeSpec::new("D2", Role::Client),
    ];
    nodes[G1.index()].clock.offset_ns = dials.get(AHEAD);
    let at = Place::at;
    let places = vec![at(0.1, 0.85), at(0.25, 0.45), at(0.5, 0.12), at(0.75, 0.45), at(0.9, 0.85)];
    let mut topology = Topology::unlinked(places);
    for (a, b) in [(D1, G1), (G1, S17), (S17, G2), (G2, D2), (D1, D2)] {
        topology.join(a, b, LATENCY);
    }
    let spawn = move |node: NodeId| -> Box<dyn Program> {
        match node {
            D1 => Box::new(Desk::new(G1, Some(D2), reads_out)),
            D2 => Box::new(Desk::new(G2, None, reads_out)),
            S17 => Box::new(Collector::default()),
            _ => Box::new(Committer::new(stamps, S17)),
        }
    };
    let mut script = Script::default();
    script.order(Duration::millis(9), D1, BEGIN, 0);
    Stage {
        nodes,
        topology,
        spawn: Arc::new(spawn),
        script,
        horizon: TrueTime::ZERO + Duration::millis(200),
        stay_least: Duration::millis(5),
        limits: Limits::default(),
    }
}

static CLAIMS: [Claim; 4] = [
    Claim {
        id: "in-order",
        says: say!("claim.phone-call.in-order"),
        scope: Scope::ThisRun,
        check: |run| {
            let trace = run.trace();
            let first = |word: &str| {
                let is_it = |&event: &EventId| {
                    trace.kind(event) == EventKind::Decide && trace.label(event).starts_with(word)
                };
                trace.events().find(is_it)
            };
            match (first(WHEELS_OFF), first(TURN)) {
                (Some(off), Some(turn)) => Verdict::unless((turn < off).then_some(turn)),
                // The satellite turned while its wheels were still on.
                (None, Some(turn)) => Verdict::Broken(Some(turn)),
                _ => Verdict::Undecided,
            }
        },
    },
    Claim {
        id: "wait-keeps-order",
        says: say!("claim.phone-call.wait-keeps-order"),
        scope: Scope::EveryRun,
        check: |run| match run.dial(STAMPS) {
            StampMethod::LatestAndWait => Verdict::unless(first_out_of_order(run)),
            StampMethod::Wall | StampMethod::Hybrid | StampMethod::Latest => Verdict::Holds,
        },
    },
    Claim {
        id: "wait-is-twice",
        says: say!("claim.phone-call.wait-is-twice"),
        scope: Scope::EveryRun,
        check: |run| match run.dial(STAMPS) {
            StampMethod::LatestAndWait => {
                let least = 2 * run.dial(UNCERTAINTY).0 as i64;
                let trace = run.trace();
                let is_early =
                    |order: &Stamped| trace.wall(order.done).0 - trace.wall(order.ordered).0 <= least;
                Verdict::unless(stamped(run).iter().find(|order| is_early(order)).map(|order| order.done))
            }
            StampMethod::Wall | StampMethod::Hybrid | StampMethod::Latest => Verdict::Holds,
        },
    },
    Claim {
        id: "hybrid-law",
        says: say!("claim.phone-call.hybrid-law"),
        scope: Scope::EveryRun,
        check: |run| Verdict::unless(first_against_hybrid_law(run)),
    },
];

/// A command that a station has timestamped and acknowledged.
struct Stamped {
    station: NodeId,
    stamp: HybridStamp,
    /// The event at which the command arrived and was timestamped.
    ordered: EventId,
    /// The event at which the station acknowledged the command.
    done: EventId,
}

/// Returns all commands that the ground stations have timestamped and acknowledged. Each acknowledgement is
/// matched to the last command that its station received, because that is the command whose timestamp it
/// carries.
fn stamped(run: &Evidence<'_>) -> Vec<Stamped> {
    let trace = run.trace();
    let mut ordered: BTreeMap<NodeId, EventId> = BTreeMap::new();
    let mut all = Vec::new();
    for event in trace.events().filter(|&event| [G1, G2].contains(&trace.node(event))) {
        let station = trace.node(event);
        let Some(message) = trace.message(event) else { continue };
        match trace.kind(event) {
            EventKind::Receive
                if matches!(
                    crate::scenes::received::received_message(trace, event),
                    Some(Talk::Order(..))
                ) =>
            {
                ordered.insert(station, event);
            }
            EventKind::Send if trace.label_word(event) == DONE => {
                let talk = Incoming::new(trace.payload(message), trace.codec(message)).read();
                if let (Some(Talk::Done(stamp)), Some(&ordered)) = (talk, ordered.get(&station)) {
                    all.push(Stamped { station, stamp, ordered, done: event });
                }
            }
            _ => {}
        }
    }
    all
}

/// Returns the arrival event of the first command whose timestamp is out of order. If command A was
/// acknowledged causally before command B arrived, B must have the later timestamp. A pair is skipped if
/// either station's clock error exceeded the declared uncertainty.
fn first_out_of_order(run: &Evidence<'_>) -> Option<EventId> {
    let (trace, admits) = (run.trace(), run.dial(UNCERTAINTY).0);
    let is_good = |event: EventId| trace.wall(event).0.abs_diff(trace.at(event).0 as i64) <= admits;
    let all = stamped(run);
    let is_wrong = |later: &&Stamped| {
        all.iter().any(|former| {
            run.is_before(former.done, later.ordered)
                && is_good(former.done)
                && is_good(later.ordered)
                && (former.stamp, former.station) >= (later.stamp, later.station)
        })
    };
    all.iter().find(is_wrong).map(|order| order.ordered)
}

/// Returns the first event that violates an invariant of hybrid logical clocks. An event's timestamp must be
/// greater than those of its causes. Its physical part must equal the highest wall-clock reading in the
/// event's causal past.
fn first_against_hybrid_law(run: &Evidence<'_>) -> Option<EventId> {
    let trace = run.trace();
    let stamps = Observed::of(trace);
    let mut latest: Vec<i64> = Vec::with_capacity(trace.len());
    trace.events().find(|&event| {
        let causes: Vec<EventId> = trace.causes(event).collect();
        let heard = causes.iter().map(|cause| latest[cause.index()]).max();
        latest.push(heard.unwrap_or(i64::MIN).max(trace.wall(event).0));
        let stamp = stamps.hybrid(trace, event);
        stamp.wall.0 != latest[event.index()]
            || causes.iter().any(|&cause| stamps.hybrid(trace, cause) >= stamp)
    })
}
