//! A leap second occurs while a ping is in flight, so its round trip appears to take minus 970 milliseconds.
//!
//! # What it does
//! It is 23:59:50, and the year ends with a leap second. Station G1 pings relays R1 and R2 once a second, and
//! pulls data through the one that replies faster, which is R1. At midnight all wall clocks are set back by a
//! second, while a ping to R2 is in flight. The dial `jump` changes that amount, and `midnight` offers three
//! other clock behaviours. Pull 10, just before midnight, is lost. At 23:59:55, G1 and R1 each write a
//! record. Three dials select which of its two clocks a machine uses for measurements, timeouts and dates.
//! `resolution` sets the clocks' resolution.
//!
//! # The assumption it breaks
//! Clocks are accurate, so the difference between two readings is the elapsed time.
//!
//! # What to look for
//! The timestamps at the two ends of the ping to R2. One wrong sample distorts the smoothed round-trip time
//! for 19 pulls. With the monotonic clock, all durations are correct and all dates are useless.
//!
//! # Sources
//! J. Graham-Cumming, *How and why the leap second affected Cloudflare DNS* (2017): at midnight on 1 January
//! 2017, a measured duration became negative and name servers panicked. At the peak, 0.2 % of queries failed.

mod plots;

use std::sync::Arc;

use lightcone_engine::base::{Duration, EventId, NodeId, Seed, TrueTime, WallReading};
use lightcone_engine::clocks::{ClockSpec, Oscillator};
use lightcone_engine::sim::{
    Act, Dial, EventKind, Limits, Member, MessageRef, NodeSpec, Place, Role, Script, Topology, Trace,
};
use lightcone_programs::stopwatch::{
    Clock, DATED, GAVE_UP, Habits, LOOKS_EVERY, PATIENCE, PING, PULL, RECORD, Stopwatch, TOOK,
};
use lightcone_words::say;

use crate::scenes::dials::choices;
use crate::scenes::extras::{Entry, Plots, breach};
use crate::scenes::{Claim, DialOf, Dials, Evidence, Question, Scene, Scope, Stage, Verdict};

/// The scene about measuring durations across a leap second.
pub(crate) static SCENE: Scene = Scene {
    id: "stopwatch",
    number: "2.1",
    question: Question::First,
    title: say!("scene.stopwatch"),
    effect: say!("scene.stopwatch.effect"),
    doc: lightcone_engine::module_doc!("stopwatch.rs"),
    epoch: Some(EPOCH as u64),
    seed: Seed(2_017),
    breaks: &["latency", "clocks"],
    // Only the script adjusts the clocks, at midnight.
    turns: &[
        ("latency.jitter", 0),
        ("latency.tail", 0),
        ("clocks.offset", 0),
        ("clocks.drift", 0),
        ("clocks.sync", 0),
    ],
    dials: &[MEASURES.dial, GIVES_UP.dial, DATES.dial, MIDNIGHT.dial, RESOLUTION.dial, JUMP.dial],
    stage,
    claims: &CLAIMS,
    clock: "wall",
    lanes: &[],
};

pub(in crate::scenes) static ENTRY: Entry = Entry {
    cast: &[Member::new("G1", "Kourou"), Member::new("R1", "Relay 1"), Member::new("R2", "Relay 2")],
    breaches: &[
        breach!("stopwatch.never-negative"),
        breach!("stopwatch.faster-way"),
        breach!("stopwatch.gives-up-in-time"),
        breach!("stopwatch.dates-agree"),
    ],
    plots: Plots { ids: &["pulls", "clocks-off"], make: plots::plots },
    instruments: &[
        "clocks ping, pong; rulers = G1; window = 9.98 s to 10.03 s; unit = s; monotonic = shown; result = took; \
        jump G1 = stopwatch.jump",
    ],
    overridden: |dials| (!matches!(dials.get(MIDNIGHT), Midnight::Leap)).then_some(JUMP.dial.id),
    ..Entry::of(&SCENE)
};

/// The scene's start time, 23:59:50, in seconds after midnight.
const EPOCH: i64 = 86_390;

const MEASURES: DialOf<Clock> = choices!(
    "measures",
    say!("dial.stopwatch.measures"),
    say!("dial.stopwatch.measures.effect"),
    [
        ("wall-clock", say!("dial.stopwatch.measures.wall-clock"), Clock::Wall),
        ("monotonic-clock", say!("dial.stopwatch.measures.monotonic-clock"), Clock::Monotonic)
    ],
    "wall-clock",
);

const GIVES_UP: DialOf<Clock> = choices!(
    "gives-up",
    say!("dial.stopwatch.gives-up"),
    say!("dial.stopwatch.gives-up.effect"),
    [
        ("wall-clock", say!("dial.stopwatch.gives-up.wall-clock"), Clock::Wall),
        ("monotonic-clock", say!("dial.stopwatch.gives-up.monotonic-clock"), Clock::Monotonic)
    ],
    "wall-clock",
);

const DATES: DialOf<Clock> = choices!(
    "dates",
    say!("dial.stopwatch.dates"),
    say!("dial.stopwatch.dates.effect"),
    [
        ("wall-clock", say!("dial.stopwatch.dates.wall-clock"), Clock::Wall),
        ("monotonic-clock", say!("dial.stopwatch.dates.monotonic-clock"), Clock::Monotonic)
    ],
    "wall-clock",
);

/// What happens to the clocks at midnight.
#[derive(Clone, Copy)]
enum Midnight {
    /// The wall clocks jump by the amount of the dial `jump`.
    Leap,
    /// The wall clocks jump forward by five seconds.
    Forward,
    /// The clocks run slow throughout the run instead of jumping (a leap smear).
    Slowed,
    Nothing,
}

const MIDNIGHT: DialOf<Midnight> = choices!(
    "midnight",
    say!("dial.stopwatch.midnight"),
    say!("dial.stopwatch.midnight.effect"),
    [
        ("leap-second", say!("dial.stopwatch.midnight.leap-second"), Midnight::Leap),
        ("forward", say!("dial.stopwatch.midnight.forward"), Midnight::Forward),
        ("slowed", say!("dial.stopwatch.midnight.slowed"), Midnight::Slowed),
        ("nothing", say!("dial.stopwatch.midnight.nothing"), Midnight::Nothing),
    ],
    "leap-second",
);

const RESOLUTION: DialOf<u64> = DialOf::count(Dial::nanos(
    "resolution",
    say!("dial.stopwatch.resolution"),
    say!("dial.stopwatch.resolution.effect"),
    (1, 15_600_000),
    1,
));

const JUMP: DialOf<i64> = DialOf {
    dial: Dial::nanos(
        "jump",
        say!("dial.stopwatch.jump"),
        say!("dial.stopwatch.jump.effect"),
        (-2_000_000_000, 2_000_000_000),
        -1_000_000_000,
    ),
    read: |nanos| nanos,
};

const G1: NodeId = NodeId(0);
const R1: NodeId = NodeId(1);
const R2: NodeId = NodeId(2);

const MIDNIGHT_AT: Duration = Duration::secs(10);
const LAST_SECOND: u64 = 31;

/// The offset within each second at which the station pulls data, in milliseconds.
const PULLS_AT: u64 = 600;

/// The 1-based number of the data request that the scene drops. The station sends it just before the
/// leap second at midnight.
const LOST_REQUEST: u64 = 10;

fn stage(dials: Dials<'_>) -> Stage {
    let habits = Habits {
        measures: dials.get(MEASURES),
        gives_up: dials.get(GIVES_UP),
        dates: dials.get(DATES),
        epoch: EPOCH,
    };
    let midnight = dials.get(MIDNIGHT);
    let node = |name: &str, role, days_up: u64| {
        let mut node = NodeSpec::new(name, role);
        node.clock = ClockSpec {
            // Each day counts as about 25 hours, so that the uptimes differ in their hours too.
            uptime_ns: Duration::secs(days_up * 90_007).0,
            drift_ppb: if matches!(midnight, Midnight::Slowed) { -500_000 } else { 0 },
            resolution_ns: dials.get(RESOLUTION) as u32,
            offset_ns: 0,
        };
        node
    };
    let mut topology =
        Topology::unlinked(vec![Place::at(0.15, 0.5), Place::at(0.8, 0.25), Place::at(0.85, 0.8)]);
    topology.join(G1, R1, Duration::millis(10));
    topology.join(G1, R2, Duration::millis(15));
    Stage {
        nodes: vec![node("G1", Role::Station, 12), node("R1", Role::Server, 41), node("R2", Role::Server, 3)],
        topology,
        spawn: Arc::new(move |node| {
            Box::new(Stopwatch::new(habits, if node == G1 { &[R1, R2] } else { &[] }))
        }),
        script: script(midnight, dials.get(JUMP)),
        horizon: TrueTime::ZERO + Duration::secs(LAST_SECOND),
        stay_least: Duration::millis(20),
        limits: Limits::default(),
    }
}

fn script(midnight: Midnight, jump: i64) -> Script {
    let mut script = Script::default();
    let step = match midnight {
        Midnight::Leap => Some(jump),
        Midnight::Forward => Some(5_000_000_000),
        Midnight::Slowed | Midnight::Nothing => None,
    };
    if let Some(by) = step {
        for node in [G1, R1, R2] {
            let reading = WallReading(MIDNIGHT_AT.0 as i64 + by);
            script.act(MIDNIGHT_AT, Act::SetClock(node, reading));
        }
    }
    for record in [G1, R1] {
        script.order(Duration::millis(5_050), record, RECORD, 0);
    }
    for second in 0..LAST_SECOND {
        let at = |millis| Duration::millis(second * 1_000 + millis);
        script.order(at(250), G1, PING, R1.0.into());
        script.order(at(PULLS_AT), G1, PULL, second + 1);
        script.order(at(990), G1, PING, R2.0.into());
    }
    // G1 sends R1 a ping and a pull each second. Drop the message in flight rather than cutting the link,
    // which would itself make G1 switch relays.
    let lost = MessageRef { from: G1, to: R1, nth: 2 * LOST_REQUEST as u32 - 1, copy: 0 };
    script.act(Duration::millis((LOST_REQUEST - 1) * 1_000 + PULLS_AT + 5), Act::Drop(lost));
    script
}

static CLAIMS: [Claim; 6] = [
    Claim {
        id: "never-negative",
        says: say!("claim.stopwatch.never-negative"),
        scope: Scope::ThisRun,
        check: |run| {
            Verdict::unless(measurements(run).filter(|noted| noted.took < 0).last().map(|noted| noted.at))
        },
    },
    Claim {
        id: "faster-way",
        says: say!("claim.stopwatch.faster-way"),
        scope: Scope::ThisRun,
        check: |run| {
            let trace = run.trace();
            let midnight = TrueTime::ZERO + MIDNIGHT_AT;
            let is_slow = |&event: &EventId| {
                let to = trace.message(event).map(|message| trace.receiver(message));
                trace.at(event) >= midnight && to == Some(R2)
            };
            Verdict::in_the_end(run.is_over, of_g1(trace, EventKind::Send, PULL).find(is_slow))
        },
    },
    Claim {
        id: "monotonic-is-right",
        says: say!("claim.stopwatch.monotonic-is-right"),
        scope: Scope::EveryRun,
        check: |run| match run.dial(MEASURES) {
            Clock::Wall => Verdict::Holds,
            Clock::Monotonic => {
                Verdict::unless(measurements(run).find(|noted| !is_right(run, noted)).map(|noted| noted.at))
            }
        },
    },
    Claim {
        id: "gives-up-in-time",
        says: say!("claim.stopwatch.gives-up-in-time"),
        scope: Scope::ThisRun,
        check: |run| {
            let trace = run.trace();
            let Some(gave_up) = of_g1(trace, EventKind::Local, GAVE_UP).next() else {
                return Verdict::Undecided;
            };
            let is_it = |&event: &EventId| trace.label_number(event) == trace.label_number(gave_up);
            let Some(pull) = of_g1(trace, EventKind::Send, PULL).find(is_it) else {
                return Verdict::Undecided;
            };
            let waited = trace.at(gave_up).since(trace.at(pull));
            let is_in_time = (PATIENCE..=PATIENCE + LOOKS_EVERY).contains(&waited);
            Verdict::unless((!is_in_time).then_some(gave_up))
        },
    },
    Claim {
        id: "dates-agree",
        says: say!("claim.stopwatch.dates-agree"),
        scope: Scope::ThisRun,
        check: |run| {
            let date = |node| run.state::<Stopwatch>(node).and_then(Stopwatch::dated);
            let (Some(one), Some(other)) = (date(G1), date(R1)) else { return Verdict::Undecided };
            let trace = run.trace();
            let last = trace.events().rfind(|&event| trace.label(event).starts_with(DATED));
            Verdict::unless(last.filter(|_| one.abs_diff(other) >= Duration::secs(1).0))
        },
    },
    Claim {
        id: "leap-harmless",
        says: say!("claim.stopwatch.leap-harmless"),
        scope: Scope::ThisRun,
        check: |run| match run.dial(MIDNIGHT) {
            Midnight::Nothing | Midnight::Forward => Verdict::Broken(None),
            Midnight::Leap if run.dial(JUMP) >= 0 => Verdict::Broken(None),
            Midnight::Leap | Midnight::Slowed => {
                let is_off = |noted: &Measurement| {
                    measurement_error(run, noted).is_none_or(|(off, _)| off >= 1_000_000)
                };
                Verdict::unless(measurements(run).find(is_off).map(|noted| noted.at))
            }
        },
    },
];

/// A round-trip time that station G1 measured, with the ping's number and the recording event.
struct Measurement {
    ping: u32,
    took: i64,
    at: EventId,
}

/// Returns the round-trip times that station G1 has measured since it last started, latest first.
fn measurements<'a>(run: &'a Evidence<'_>) -> impl Iterator<Item = Measurement> + 'a {
    let trace = run.trace();
    let is_it = |event: &EventId| trace.node(*event) == G1 && trace.label(*event).starts_with(TOOK);
    let events = trace.events().rev().filter(is_it);
    let all = run.state::<Stopwatch>(G1).map(Stopwatch::noted).unwrap_or_default();
    all.iter().rev().zip(events).map(|(noted, at)| Measurement { ping: noted.ping, took: noted.took, at })
}

/// Returns whether a measured duration matches the true one, within the clock's drift and resolution.
fn is_right(run: &Evidence<'_>, noted: &Measurement) -> bool {
    let Some((off, truly)) = measurement_error(run, noted) else { return false };
    let clocks = || run.trace().clocks(G1);
    let drift = clocks().map(|clock| clock.drift_ppb().unsigned_abs()).max().unwrap_or(0);
    let step = clocks().map(Oscillator::resolution_ns).max().unwrap_or(1);
    u128::from(off) <= u128::from(truly) * u128::from(drift) / 1_000_000_000 + u128::from(step) + 1
}

/// Returns the absolute error of a measured duration, and its true length, both in nanoseconds.
fn measurement_error(run: &Evidence<'_>, noted: &Measurement) -> Option<(u64, u64)> {
    let trace = run.trace();
    let is_ping = |&event: &EventId| event < noted.at && trace.label_number(event) == Some(noted.ping);
    let ping = of_g1(trace, EventKind::Send, PING).filter(is_ping).last()?;
    let truly = trace.at(noted.at).since(trace.at(ping)).0;
    Some((noted.took.abs_diff(truly as i64), truly))
}

/// Returns station G1's events of `kind` labelled `word`.
fn of_g1<'a>(trace: &'a Trace, kind: EventKind, word: &'a str) -> impl Iterator<Item = EventId> + 'a {
    let is_it = move |event: &EventId| {
        trace.node(*event) == G1 && trace.kind(*event) == kind && trace.label_word(*event) == word
    };
    trace.events().filter(is_it)
}
