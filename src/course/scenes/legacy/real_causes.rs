//! Eight real-world failures, each injected into the same small system for a minute.
//!
//! # What it does
//! The file servers in each of two pairs monitor each other: A1 and B1, A2 and B2. A server that hears
//! nothing from its partner for seven seconds takes over, and tells the power supply, W, to turn the partner
//! off. A visitor, V, requests a page from the servers every two seconds. The fault preset selected by
//! `cause` is active from 10 s to 70 s. The dial `obeys` selects which requests the power supply accepts.
//!
//! # The assumption it breaks
//! This depends on the incident: see the description of its preset.
//!
//! # What to look for
//! Which part of the system notices the failure, and how it misinterprets it. Some visits are late or
//! refused, or a pair loses one of its servers. In the last of the eight incidents, no message is lost and no
//! server fails, yet both servers of a pair end up powered off.
//!
//! # Sources
//! M. Imbriaco, *Downtime last Saturday*, the GitHub blog (2012). P. Bailis and K. Kingsbury, *The Network is
//! Reliable*, ACM Queue 12(7) (2014).

use std::sync::Arc;

use lightcone_engine::base::{Duration, EventId, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{
    Act, EventKind, Icon, Limits, Member, NodeSpec, Place, Program, Role, Script, SpanKind, Topology, Trace,
};
use lightcone_faults::presets;
use lightcone_programs::pair::{self, OFF, Obeys, Power, TAKES_OVER, Watch};
use lightcone_programs::visitor::{LATE, REFUSED, Visitor};
use lightcone_words::say;

use crate::scenes::dials::choices;
use crate::scenes::extras::{Entry, breach};
use crate::scenes::harms::harm;
use crate::scenes::{Claim, DialOf, Dials, Evidence, Question, STEADY, Scene, Scope, Stage, Verdict};

/// The legacy scene that replays real-world incidents.
pub static SCENE: Scene = Scene {
    id: "real-causes",
    number: "1.10",
    question: Question::Down,
    title: say!("scene.real-causes"),
    effect: say!("scene.real-causes.effect"),
    doc: lightcone_engine::module_doc!("real_causes.rs"),
    epoch: None,
    seed: Seed(20),
    breaks: &["latency"],
    turns: STEADY,
    dials: &[CAUSE.dial, OBEYS.dial],
    stage,
    claims: &CLAIMS,
    clock: "wall",
    lanes: &["A1", "W", "B1", "A2", "B2", "V"],
};

pub(crate) static ENTRY: Entry = Entry {
    cast: &[
        Member::new("A1", "Server A"),
        Member::new("B1", "Server B"),
        Member::new("A2", "Server C"),
        Member::new("B2", "Server D"),
        Member::new("W", "Switch").icon(Icon::Server).job(say!("job.power-switch")),
        Member::new("V", "Alice"),
    ],
    breaches: &[breach!("real-causes.no-false-takeover"), breach!("real-causes.never-both-off")],
    instruments: &["roles is in charge; among = A1, B1; delay = shoot; down = off; cards = power, obeys"],
    harms: &[harm!("harm.real-causes.all-served")],
    ..Entry::of(&SCENE)
};

/// The dial that selects the incident. Its value is the ID of a fault preset, or `"none"`.
pub const CAUSE: DialOf<&str> = choices!(
    "cause",
    say!("dial.real-causes.cause"),
    say!("dial.real-causes.cause.effect"),
    [
        ("none", say!("dial.real-causes.cause.none"), "none"),
        ("lossy-card", say!("dial.real-causes.cause.lossy-card"), "lossy-card"),
        ("microbursts", say!("dial.real-causes.cause.microbursts"), "microbursts"),
        ("small-buffers", say!("dial.real-causes.cause.small-buffers"), "small-buffers"),
        ("wrong-route", say!("dial.real-causes.cause.wrong-route"), "wrong-route"),
        ("stale-names", say!("dial.real-causes.cause.stale-names"), "stale-names"),
        ("power-loss", say!("dial.real-causes.cause.power-loss"), "power-loss"),
        ("clocks-an-hour-off", say!("dial.real-causes.cause.clocks-an-hour-off"), "clocks-an-hour-off"),
        ("github-2012", say!("dial.real-causes.cause.github-2012"), "github-2012"),
    ],
    "github-2012",
);

const OBEYS: DialOf<Obeys> = choices!(
    "obeys",
    say!("dial.real-causes.obeys"),
    say!("dial.real-causes.obeys.effect"),
    [
        ("everybody", say!("dial.real-causes.obeys.everybody"), Obeys::All),
        ("first", say!("dial.real-causes.obeys.first"), Obeys::First),
        ("fresh", say!("dial.real-causes.obeys.fresh"), Obeys::Fresh(Duration::secs(5))),
    ],
    "everybody",
);

const PAIRS: [(NodeId, NodeId); 2] = [(NodeId(0), NodeId(1)), (NodeId(2), NodeId(3))];
const SERVERS: [NodeId; 4] = [NodeId(0), NodeId(1), NodeId(2), NodeId(3)];
const W: NodeId = NodeId(4);
const V: NodeId = NodeId(5);

const LATENCY: Duration = Duration::millis(1);
const WATCH: Watch = Watch { every: Duration::secs(2), patience: Duration::secs(7) };
const VISITS: Duration = Duration::secs(2);
const TIMEOUT: Duration = Duration::millis(300);

const BREAKS: Duration = Duration::secs(10);
const MENDS: Duration = Duration::secs(70);
const END: Duration = Duration::secs(170);

fn stage(dials: Dials<'_>) -> Stage {
    let obeys = dials.get(OBEYS);
    let at = Place::at;
    let places = vec![at(0.2, 0.2), at(0.5, 0.2), at(0.2, 0.8), at(0.5, 0.8), at(0.35, 0.5), at(0.85, 0.5)];
    let mut topology = Topology::unlinked(places);
    PAIRS.into_iter().for_each(|(a, b)| topology.join(a, b, LATENCY));
    for server in SERVERS {
        topology.join(server, W, LATENCY);
        topology.join(server, V, LATENCY);
    }
    let spawn = move |node: NodeId| -> Box<dyn Program> {
        match node {
            W => Box::new(Power::new(obeys).showing(&SERVERS)),
            V => Box::new(Visitor::new(SERVERS.to_vec(), VISITS, TIMEOUT)),
            server => {
                // Partners have adjacent IDs, with the even one first.
                Box::new(pair::Member::new(NodeId(server.0 ^ 1), W, WATCH))
            }
        }
    };
    let named = |(name, role)| NodeSpec::new(name, role);
    let servers = ["A1", "B1", "A2", "B2"].map(|name| (name, Role::Server));
    Stage {
        nodes: servers.into_iter().chain([("W", Role::Station), ("V", Role::Client)]).map(named).collect(),
        topology,
        spawn: Arc::new(spawn),
        script: script(dials.get(CAUSE)),
        horizon: TrueTime::ZERO + END,
        stay_least: Duration::secs(1),
        limits: Limits::default(),
    }
}

/// Builds a script that applies the fault preset `cause`, and ends its faults a minute later.
fn script(cause: &str) -> Script {
    let mut script = Script::default();
    let Some(preset) = presets::find(cause) else { return script };
    let owned = |id: &str| id.to_owned();
    for (name, value) in preset.dials {
        if let Some((fault, dial)) = name.split_once('.') {
            let value = *value;
            script.act(BREAKS, Act::Turn { fault: owned(fault), dial: owned(dial), value });
        }
    }
    for fault in preset.breaks {
        script.act(BREAKS, Act::Assume { fault: owned(fault), held: false });
    }
    match preset.breaks.contains(&"latency") {
        // Keep the propagation delay, and remove only the added latency.
        true => {
            for (dial, value) in [("extra", 0), ("jitter", 0), ("tail", 0), ("distance", 1_000), ("load", 0)]
            {
                script.act(MENDS, Act::Turn { fault: owned("latency"), dial: owned(dial), value });
            }
        }
        false => {
            for fault in preset.breaks {
                script.act(MENDS, Act::Assume { fault: owned(fault), held: true });
            }
        }
    }
    script
}

static CLAIMS: [Claim; 5] = [
    Claim {
        id: "all-served",
        says: say!("claim.real-causes.all-served"),
        scope: Scope::ThisRun,
        check: |run| at_last(run, first(run.trace(), |event| is_decision(run.trace(), event, LATE))),
    },
    Claim {
        id: "no-date-refused",
        says: say!("claim.real-causes.no-date-refused"),
        scope: Scope::ThisRun,
        check: |run| at_last(run, first(run.trace(), |event| is_decision(run.trace(), event, REFUSED))),
    },
    Claim {
        id: "no-false-takeover",
        says: say!("claim.real-causes.no-false-takeover"),
        scope: Scope::ThisRun,
        check: |run| {
            let trace = run.trace();
            let wrong = |event| is_decision(trace, event, TAKES_OVER) && is_partner_alive(trace, event);
            at_last(run, first(trace, wrong))
        },
    },
    Claim {
        id: "never-both-off",
        says: say!("claim.real-causes.never-both-off"),
        scope: Scope::ThisRun,
        check: |run| at_last(run, both_off(run.trace())),
    },
    Claim {
        id: "witness-keeps-one",
        says: say!("claim.real-causes.witness-keeps-one"),
        scope: Scope::EveryRun,
        check: |run| {
            let is_first = run.dial(OBEYS) == Obeys::First;
            let forged = run.first_forged();
            let is_honest = |event: &EventId| forged.is_none_or(|forged| *event < forged);
            Verdict::unless(both_off(run.trace()).filter(|_| is_first).filter(is_honest))
        },
    },
];

/// Returns `Broken` if there is an `offender`, `Holds` if the run ended without one, and `Undecided`
/// otherwise.
fn at_last(run: &Evidence<'_>, offender: Option<EventId>) -> Verdict {
    Verdict::in_the_end(run.is_over, offender)
}

fn first(trace: &Trace, is_it: impl Fn(EventId) -> bool) -> Option<EventId> {
    trace.events().find(|&event| is_it(event))
}

fn is_decision(trace: &Trace, event: EventId, word: &str) -> bool {
    trace.kind(event) == EventKind::Decide && trace.label_word(event) == word
}

/// Returns whether the partner of the event's node is running at that time: not crashed, paused or powered
/// off.
fn is_partner_alive(trace: &Trace, event: EventId) -> bool {
    let (partner, at) = (NodeId(trace.node(event).0 ^ 1), trace.at(event));
    let is_off =
        trace.events().take_while(|&e| e < event).any(|e| trace.node(e) == partner && is_power_off(trace, e));
    let is_down = trace.spans().any(|span| {
        matches!(span.kind, SpanKind::Pause | SpanKind::Outage)
            && span.nodes.contains(&partner)
            && span.from <= at
            && span.to.is_none_or(|to| at <= to)
    });
    !is_off && !is_down
}

/// Returns whether a server is powered off at `event`.
fn is_power_off(trace: &Trace, event: EventId) -> bool {
    trace.kind(event) == EventKind::Write && trace.label_word(event) == OFF && trace.node(event) != W
}

/// Returns the first event at which both servers of a pair have been powered off.
fn both_off(trace: &Trace) -> Option<EventId> {
    let off =
        |server: NodeId| first(trace, |event| trace.node(event) == server && is_power_off(trace, event));
    PAIRS.into_iter().filter_map(|(a, b)| Some(off(a)?.max(off(b)?))).min()
}
