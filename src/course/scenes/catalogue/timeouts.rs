//! A ground station probes three satellites while latency increases, and no single timeout suits them all.
//!
//! # What it does
//! Ground station G probes a near, a middle and a far satellite every second, and suspects any that does not
//! reply within its failure detector's timeout. After six seconds, traffic is rerouted over other relays,
//! which triples every latency and increases the jitter. From 15 s on, the satellites crash one after
//! another. The dial `detector` selects G's failure detector.
//!
//! # The assumption it breaks
//! Latency is zero, or at least known: a node that has not replied by now is dead.
//!
//! # What to look for
//! Suspicions of live satellites, and how long crashes go undetected. After 6 s, the fixed timeout suspects
//! the far satellite at every probe, and retries each time. The adaptive detectors wrongly suspect each
//! satellite at most twice before adapting: averaged over twelve seeds they raise 2 to 6 false alarms,
//! against 22 for the fixed timeout. They cannot adapt if late replies are ignored.
//!
//! # Sources
//! False alarms and detection time: W. Chen, S. Toueg and M. Aguilera, *On the Quality of Service of Failure
//! Detectors* (2002). Each detector's module cites its own sources.

pub mod curves;
pub mod tradeoff;

use std::collections::BTreeSet;
use std::sync::Arc;

use lightcone_analysis::detection::{Alarm, Death, Watchman, alarms, deaths};
use lightcone_engine::base::{Duration, EventId, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{
    Act, Dial, EventKind, Limits, Member, NodeSpec, Place, Program, Role, Script, Topology,
};
use lightcone_programs::detectors::{self, DetectorEntry, Hears, Start};
use lightcone_programs::watched::Watched;
use lightcone_programs::watcher::{By, PING, SUSPECT, TRUST, Watch, Watcher};
use lightcone_words::say;

use crate::scenes::dials::choices;
use crate::scenes::extras::measured::RUNS;
use crate::scenes::extras::{Entry, breach};
use crate::scenes::harms::harm;
use crate::scenes::{Claim, DialOf, Dials, Evidence, Question, Scene, Scope, Stage, Verdict};

/// The scene that compares failure detectors.
pub static SCENE: Scene = Scene {
    id: "timeouts",
    number: "1.3",
    question: Question::Dead,
    title: say!("scene.timeouts"),
    effect: say!("scene.timeouts.effect"),
    doc: lightcone_engine::module_doc!("timeouts.rs"),
    epoch: None,
    seed: Seed(13),
    breaks: &["latency"],
    turns: &[("latency.jitter", 8_000_000), ("latency.shape", 2), ("latency.tail", 0)],
    dials: &DIALS,
    stage,
    claims: &CLAIMS,
    clock: "lamport",
    lanes: &["far", "mid", "near", "G"],
};

pub(in crate::scenes) static ENTRY: Entry = Entry {
    cast: &[
        Member::new("G", "Kourou"),
        Member::new("near", "Near"),
        Member::new("mid", "Mid"),
        Member::new("far", "Far"),
    ],
    breaches: &[breach!("timeouts.trusted-before"), breach!("timeouts.settles")],
    measured: Some(|| Box::new(curves::Curves::new(RUNS))),
    instruments: &["waits; timeout = timeouts.timeout; top = 1.8 s"],
    harms: &[harm!("harm.timeouts.deaths-noticed")],
    ..Entry::of(&SCENE)
};

static DIALS: [Dial; 8] = [
    DETECTOR.dial,
    detectors::ALL[0].dial,
    detectors::ALL[1].dial,
    detectors::ALL[2].dial,
    FLOOR.dial,
    detectors::ALL[3].dial,
    detectors::ALL[4].dial,
    LEARNS_LATE.dial,
];

/// The dial that selects the ground station's failure detector.
pub const DETECTOR: DialOf<&DetectorEntry> = choices!(
    "detector",
    say!("dial.timeouts.detector"),
    say!("dial.timeouts.detector.effect"),
    [
        ("fixed", say!("dial.timeouts.detector.fixed"), &detectors::ALL[0]),
        ("mean", say!("dial.timeouts.detector.mean"), &detectors::ALL[1]),
        ("rfc-6298", say!("dial.timeouts.detector.rfc-6298"), &detectors::ALL[2]),
        ("quantile", say!("dial.timeouts.detector.quantile"), &detectors::ALL[3]),
        ("phi", say!("dial.timeouts.detector.phi"), &detectors::ALL[4]),
        ("phi-exponential", say!("dial.timeouts.detector.phi-exponential"), &detectors::ALL[5]),
    ],
    "fixed",
);

const FLOOR: DialOf<Duration> = DialOf::time(Dial::nanos(
    "floor",
    say!("dial.timeouts.floor"),
    say!("dial.timeouts.floor.effect"),
    (0, 2_000_000_000),
    0,
));

const LEARNS_LATE: DialOf<bool> = choices!(
    "late",
    say!("dial.timeouts.late"),
    say!("dial.timeouts.late.effect"),
    [
        ("learned", say!("dial.timeouts.late.learned"), true),
        ("left-out", say!("dial.timeouts.late.left-out"), false)
    ],
    "learned",
);

/// The ground station.
pub const G: NodeId = NodeId(0);
/// The near, the middle and the far satellite.
pub const SATELLITES: [NodeId; 3] = [NodeId(1), NodeId(2), NodeId(3)];

/// The initial one-way latency from the ground station to each satellite.
const LATENCIES: [Duration; 3] = [Duration::millis(30), Duration::millis(80), Duration::millis(160)];

/// The time at which latency increases.
pub const SHIFT: Duration = Duration::secs(6);
/// The time by which adaptive detectors should have adjusted to the higher latency.
pub const WARM: Duration = Duration::secs(10);
/// The time at which each satellite crashes.
pub const DEATHS: [Duration; 3] =
    [Duration::millis(15_300), Duration::millis(16_600), Duration::millis(17_900)];

/// The length of the run.
pub const LENGTH: Duration = Duration::secs(25);

const PERIOD: Duration = Duration::secs(1);

fn stage(dials: Dials<'_>) -> Stage {
    let entry = dials.get(DETECTOR);
    let own = dials.get(DialOf { dial: entry.dial, read: |value| value });
    let start = Start {
        patience: dials.get(DialOf::time(detectors::ALL[0].dial)),
        period: PERIOD,
        floor: dials.get(FLOOR),
    };
    let by = match entry.hears {
        Hears::RoundTrips => By::Pings,
        Hears::Gaps => By::Beats,
    };
    let watch = Watch { by, period: PERIOD, first: PERIOD, again: 1, learns_late: dials.get(LEARNS_LATE) };
    let beats = (by == By::Beats).then(|| (PERIOD, vec![G]));
    let make = entry.make;
    let spawn = move |node: NodeId| -> Box<dyn Program> {
        let peer = |satellite| (satellite, make(own, start));
        match node {
            G => Box::new(Watcher::new(watch, SATELLITES.map(peer).to_vec())),
            _ => Box::new(Watched::new(Duration::ZERO, beats.clone())),
        }
    };
    let at = Place::at;
    let mut topology = Topology::unlinked(vec![at(0.15, 0.5), at(0.4, 0.15), at(0.65, 0.5), at(0.9, 0.85)]);
    SATELLITES.into_iter().zip(LATENCIES).for_each(|(satellite, way)| topology.join(G, satellite, way));
    let satellite = |name: &str| NodeSpec::new(name, Role::Satellite);
    Stage {
        nodes: vec![NodeSpec::new("G", Role::Station), satellite("near"), satellite("mid"), satellite("far")],
        topology,
        spawn: Arc::new(spawn),
        script: script(),
        horizon: TrueTime::ZERO + LENGTH,
        stay_least: Duration::millis(200),
        limits: Limits::default(),
    }
}

fn script() -> Script {
    let mut script = Script::default();
    let mut turn = |dial: &str, value| {
        script.act(SHIFT, Act::Turn { fault: "latency".to_owned(), dial: dial.to_owned(), value });
    };
    turn("distance", 3_000);
    turn("jitter", 24_000_000);
    for (satellite, at) in SATELLITES.into_iter().zip(DEATHS) {
        script.act(at, Act::Crash(satellite));
    }
    script
}

/// The node that runs the failure detector, and the labels of its suspect and trust events.
pub const WATCHMAN: Watchman = Watchman { node: G, suspects: SUSPECT, trusts: TRUST };

static CLAIMS: [Claim; 5] = [
    Claim {
        id: "trusted-before",
        says: say!("claim.timeouts.trusted-before"),
        scope: Scope::ThisRun,
        check: |run| none_false(run, TrueTime::ZERO, TrueTime::ZERO + SHIFT),
    },
    Claim {
        id: "settles",
        says: say!("claim.timeouts.settles"),
        scope: Scope::ThisRun,
        check: |run| none_false(run, TrueTime::ZERO + WARM, TrueTime::ZERO + DEATHS[2]),
    },
    Claim {
        id: "deaths-noticed",
        says: say!("claim.timeouts.deaths-noticed"),
        scope: Scope::ThisRun,
        check: |run| {
            let deaths = deaths(run.trace(), WATCHMAN);
            let is_late = |death: &&Death| match death.noticed_after {
                Some(after) => after > NOTICED_WITHIN,
                None => run.is_over || run.trace().now().since(death.at) > NOTICED_WITHIN,
            };
            match deaths.iter().find(is_late) {
                Some(death) => Verdict::Broken(run.trace().last_of(death.of)),
                None => Verdict::once(deaths.iter().filter(|d| d.noticed_after.is_some()).count() == 3),
            }
        },
    },
    Claim {
        id: "one-ask-a-second",
        says: say!("claim.timeouts.one-ask-a-second"),
        scope: Scope::ThisRun,
        check: |run| {
            let trace = run.trace();
            let (from, to) = (TrueTime::ZERO + WARM, TrueTime::ZERO + DEATHS[0]);
            let mut asked: BTreeSet<(NodeId, u32)> = BTreeSet::new();
            let is_again = |event: &EventId| {
                let event = *event;
                let question = trace.message(event).map(|m| (trace.receiver(m), trace.label_number(event)));
                let is_ping = trace.kind(event) == EventKind::Send && trace.label_word(event) == PING;
                let repeats = |(to, round): (NodeId, Option<u32>)| !asked.insert((to, round.unwrap_or(0)));
                is_ping && (from..to).contains(&trace.at(event)) && question.is_some_and(repeats)
            };
            Verdict::in_the_end(trace.now() >= to, trace.events().find(is_again))
        },
    },
    Claim {
        id: "heard-in-between",
        says: say!("claim.timeouts.heard-in-between"),
        scope: Scope::EveryRun,
        check: |run| {
            let trace = run.trace();
            let alarms = alarms(trace, WATCHMAN);
            let heard = |from: EventId, to: EventId, of: NodeId| {
                trace.events_from(from.index()).take(to.index() - from.index()).any(|event| {
                    let is_from = |message| trace.sender(message) == of;
                    let is_word =
                        trace.kind(event) == EventKind::Receive && trace.message(event).is_some_and(is_from);
                    // A restarted monitor has forgotten which nodes it suspected.
                    trace.node(event) == G && (is_word || trace.kind(event) == EventKind::Restart)
                })
            };
            let again = alarms.iter().enumerate().find_map(|(place, alarm)| {
                let before = alarms[..place].iter().rev().find(|before| before.of == alarm.of)?;
                (!heard(before.event, alarm.event, alarm.of)).then_some(alarm.event)
            });
            Verdict::unless(again.filter(|&event| run.first_forged().is_none_or(|forged| forged > event)))
        },
    },
];

const NOTICED_WITHIN: Duration = Duration::secs(3);

/// Checks that no false alarm is raised in `from..to`.
fn none_false(run: &Evidence<'_>, from: TrueTime, to: TrueTime) -> Verdict {
    let trace = run.trace();
    let is_it = |alarm: &&Alarm| {
        let at = trace.at(alarm.event);
        alarm.is_false && from <= at && at < to
    };
    Verdict::in_the_end(
        trace.now() >= to,
        alarms(trace, WATCHMAN).iter().find(is_it).map(|alarm| alarm.event),
    )
}
