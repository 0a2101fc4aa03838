//! A ground station commands three burns, gets no acknowledgement for the first, and sends it again.
//!
//! # What it does
//! Ground station G commands satellite S to burn three times, a second apart, and resends any unacknowledged
//! command. The link from S to G is briefly cut, so the first acknowledgement is lost. The dial `remedy`
//! selects what prevents S from burning twice, and `window` how many idempotency keys it stores. With
//! `crash`, S crashes after the first step of handling the second command.
//!
//! # The assumption it breaks
//! The network is reliable, so an unacknowledged command was not executed.
//!
//! # What to look for
//! What counts is the satellite's burns, not the station's records. To G, the first command looks as if it
//! never arrived. With idempotency keys, the retry is acknowledged but not executed. Then defeat that
//! mechanism: crash the satellite between two steps, or make the window so small that the key is evicted
//! before the retry arrives.
//!
//! # Sources
//! `enqueue_command`, which makes three attempts with pauses in between: a bug if the command is "fire
//! thruster for 3 s". P. Helland, *Idempotence Is Not a Medical Condition* (2012).

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use lightcone_engine::base::{Duration, EventId, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{
    Act, Dial, EventKind, Limits, Member, NodeSpec, Outcome, Place, Program, RESTART_WITHOUT_DISK, Role,
    Script, Topology, Trace, Unit,
};
use lightcone_programs::commander::{BURN, Commander, DONE, Retry};
use lightcone_programs::thruster::{BURNED, Command, Form, OnRepeat, Remedy, SET, STEP, Thruster};
use lightcone_words::say;

use crate::scenes::dials::choices;
use crate::scenes::extras::{Entry, breach};
use crate::scenes::received::received_message;
use crate::scenes::{Claim, DialOf, Dials, Evidence, Question, STEADY, Scene, Scope, Stage, Verdict};

/// The scene about retries and idempotence.
pub(crate) static SCENE: Scene = Scene {
    id: "thruster",
    number: "1.7",
    question: Question::Arrived,
    title: say!("scene.thruster"),
    effect: say!("scene.thruster.effect"),
    doc: lightcone_engine::module_doc!("thruster.rs"),
    epoch: None,
    seed: Seed(7),
    breaks: &["latency"],
    turns: STEADY,
    dials: &[
        REMEDY.dial,
        WINDOW.dial,
        CRASHES.dial,
        LOSES.dial,
        COMMANDS.dial,
        GAP.dial,
        TIMEOUT.dial,
        BACKOFF.dial,
        REPEAT.dial,
    ],
    stage,
    claims: &CLAIMS,
    clock: "vector",
    lanes: &["S", "G"],
};

pub(in crate::scenes) static ENTRY: Entry = Entry {
    // Command n sets the thrust to n times `STEP`.
    cast: &[Member::new("G", "Kourou"), Member::new("S", "Vega").labels(&[(SET, "thrust {n}0")])],
    breaches: &[breach!("thruster.burns-once", again), breach!("thruster.all-done")],
    ..Entry::of(&SCENE)
};

const REMEDY: DialOf<Remedy> = choices!(
    "remedy",
    say!("dial.thruster.remedy"),
    say!("dial.thruster.remedy.effect"),
    [
        ("none", say!("dial.thruster.remedy.none"), Remedy::None),
        ("keys-in-one-step", say!("dial.thruster.remedy.keys-in-one-step"), Remedy::KeysInOneStep),
        ("burn-then-record", say!("dial.thruster.remedy.burn-then-record"), Remedy::BurnThenRecord),
        ("record-then-burn", say!("dial.thruster.remedy.record-then-burn"), Remedy::RecordThenBurn),
        ("conditional-write", say!("dial.thruster.remedy.conditional-write"), Remedy::Condition),
        ("set-not-add", say!("dial.thruster.remedy.set-not-add"), Remedy::Level),
        ("compare-and-set", say!("dial.thruster.remedy.compare-and-set"), Remedy::LevelIf),
    ],
    "none",
);

const WINDOW: DialOf<u64> = DialOf::count(Dial::number(
    "window",
    say!("dial.thruster.window"),
    say!("dial.thruster.window.effect"),
    Unit::Count,
    (1, 64),
    16,
));

const CRASHES: DialOf<bool> = choices!(
    "crash",
    say!("dial.thruster.crash"),
    say!("dial.thruster.crash.effect"),
    [
        ("none", say!("dial.thruster.crash.none"), false),
        ("after-its-first-step", say!("dial.thruster.crash.after-its-first-step"), true)
    ],
    "none",
);

/// The dial that selects the link direction to cut during the first command, as `(from, to)`.
const LOSES: DialOf<Option<(NodeId, NodeId)>> = choices!(
    "lost",
    say!("dial.thruster.lost"),
    say!("dial.thruster.lost.effect"),
    [
        ("answer-1", say!("dial.thruster.lost.answer-1"), Some((S, G))),
        ("nothing", say!("dial.thruster.lost.nothing"), None),
        ("command-1", say!("dial.thruster.lost.command-1"), Some((G, S)))
    ],
    "answer-1",
);

const COMMANDS: DialOf<u64> = DialOf::count(Dial::number(
    "commands",
    say!("dial.thruster.commands"),
    say!("dial.thruster.commands.effect"),
    Unit::Count,
    (1, 3),
    3,
));

const GAP: DialOf<Duration> = DialOf::time(Dial::nanos(
    "gap",
    say!("dial.thruster.gap"),
    say!("dial.thruster.gap.effect"),
    (1_000_000_000, 4_000_000_000),
    1_000_000_000,
));

const TIMEOUT: DialOf<Duration> = DialOf::time(Dial::nanos(
    "timeout",
    say!("dial.thruster.timeout"),
    say!("dial.thruster.timeout.effect"),
    (500_000_000, 4_000_000_000),
    RETRY.patience.0 as i64,
));

const BACKOFF: DialOf<Duration> = DialOf::time(Dial::nanos(
    "backoff",
    say!("dial.thruster.backoff"),
    say!("dial.thruster.backoff.effect"),
    (0, 2_000_000_000),
    RETRY.base.0 as i64,
));

const REPEAT: DialOf<OnRepeat> = choices!(
    "repeat",
    say!("dial.thruster.repeat"),
    say!("dial.thruster.repeat.effect"),
    [
        ("ignore", say!("dial.thruster.repeat.ignore"), OnRepeat::Ignore),
        ("confirm", say!("dial.thruster.repeat.confirm"), OnRepeat::Confirm),
        ("refuse", say!("dial.thruster.repeat.refuse"), OnRepeat::Refuse),
    ],
    "confirm",
);

const G: NodeId = NodeId(0);
const S: NodeId = NodeId(1);

/// The one-way latency between the station and the satellite, via relays in low orbit.
const LATENCY: Duration = Duration::millis(100);

const RETRY: Retry = Retry {
    patience: Duration::secs(2),
    base: Duration::millis(500),
    cap: Duration::secs(8),
    attempts: 6,
    has_jitter: true,
};

fn stage(dials: Dials<'_>) -> Stage {
    let (remedy, window) = (dials.get(REMEDY), dials.get(WINDOW) as usize);
    let form = match remedy {
        Remedy::Condition => Form::AddIf,
        Remedy::Level | Remedy::LevelIf => Form::Set,
        Remedy::None | Remedy::KeysInOneStep | Remedy::BurnThenRecord | Remedy::RecordThenBurn => Form::Add,
    };
    let mut retry = Retry { patience: dials.get(TIMEOUT), base: dials.get(BACKOFF), ..RETRY };
    if dials.has_recovery() {
        // The client must outlast a partition of any length, and notice soon when it heals.
        retry = Retry { attempts: u32::MAX, cap: Duration::secs(1), ..retry };
    }
    let on_repeat = dials.get(REPEAT);
    let at = Place::at;
    let mut topology = Topology::unlinked(vec![at(0.2, 0.8), at(0.8, 0.2)]);
    topology.join(G, S, LATENCY);
    let spawn = move |node: NodeId| -> Box<dyn Program> {
        match node {
            G => Box::new(Commander::new(S, form, retry).showing_expected(remedy == Remedy::LevelIf)),
            _ => Box::new(Thruster::new(remedy, window).on_repeat(on_repeat)),
        }
    };
    Stage {
        nodes: vec![NodeSpec::new("G", Role::Station), NodeSpec::new("S", Role::Satellite)],
        topology,
        spawn: Arc::new(spawn),
        script: script(dials.get(CRASHES), dials.get(LOSES), dials.get(COMMANDS), dials.get(GAP)),
        horizon: TrueTime::ZERO + Duration::secs(90),
        stay_least: Duration::millis(200),
        limits: Limits::default(),
    }
}

fn script(crashes: bool, cut: Option<(NodeId, NodeId)>, commands: u64, gap: Duration) -> Script {
    let mut script = Script::default();
    if let Some((from, to)) = cut {
        // The reply to the first command is sent at 1.1 s.
        script.act(Duration::millis(500), Act::Cut { from, to, one_way: true });
        script.act(Duration::millis(1_800), Act::Heal { from, to });
    }
    for key in 1..=commands {
        script.order(Duration::secs(1) + Duration((key - 1) * gap.0), G, BURN, key);
    }
    if crashes {
        script.act(gap + Duration::millis(950), Act::CrashAfter(S, 1));
        script.act(gap + Duration::millis(1_600), Act::Restart(S));
    }
    script
}

static CLAIMS: [Claim; 6] = [
    Claim {
        id: "sent-again",
        says: say!("claim.thruster.sent-again"),
        scope: Scope::ThisRun,
        check: |run| {
            let trace = run.trace();
            let lost = sends(trace, S, 1).find(|&event| {
                let message = trace.message(event);
                message.is_some_and(|m| trace.fate(m).iter().any(|entry| entry.outcome == Outcome::Lost))
            });
            Verdict::once(lost.is_some_and(|lost| sends(trace, G, 1).any(|again| again > lost)))
        },
    },
    Claim {
        id: "burns-once",
        says: say!("claim.thruster.burns-once"),
        scope: Scope::ThisRun,
        check: |run| Verdict::in_the_end(run.is_over, second_firing(run.trace(), |_| true, |_| true)),
    },
    Claim {
        id: "all-done",
        says: say!("claim.thruster.all-done"),
        scope: Scope::ThisRun,
        check: |run| {
            let keys: BTreeSet<u32> = effects(run.trace()).map(|effect| effect.key).collect();
            let trace = run.trace();
            let is_mistaken = |event: &EventId| {
                (trace.kind(*event), trace.label_word(*event)) == (EventKind::Decide, DONE)
                    && trace.label_number(*event).is_some_and(|key| !keys.contains(&key))
            };
            match ((1..=commands(run)).all(|key| keys.contains(&key)), run.is_over) {
                (false, true) => Verdict::Broken(trace.events().find(is_mistaken)),
                (is_done, _) => Verdict::once(is_done),
            }
        },
    },
    Claim {
        id: "ends-as-believed",
        says: say!("claim.thruster.ends-as-believed"),
        scope: Scope::ThisRun,
        check: agrees,
    },
    Claim {
        id: "keys-burn-once",
        says: say!("claim.thruster.keys-burn-once"),
        scope: Scope::EveryRun,
        check: |run| match run.dial(REMEDY) {
            Remedy::KeysInOneStep if has_lost_disk(run.trace()) => Verdict::Undecided,
            Remedy::KeysInOneStep => {
                let window = run.dial(WINDOW) as usize;
                Verdict::unless(second_firing(run.trace(), |_| true, |between| between < window))
            }
            _ => Verdict::Holds,
        },
    },
    Claim {
        id: "condition-burns-once",
        says: say!("claim.thruster.condition-burns-once"),
        scope: Scope::EveryRun,
        check: |run| match run.dial(REMEDY) {
            Remedy::Condition if has_lost_disk(run.trace()) => Verdict::Undecided,
            Remedy::Condition => {
                Verdict::unless(second_firing(run.trace(), |burn| burn.has_condition, |_| true))
            }
            _ => Verdict::Holds,
        },
    },
];

/// Returns whether the satellite has restarted without its disk, which no remedy is meant to survive.
fn has_lost_disk(trace: &Trace) -> bool {
    trace.events().any(|it| trace.node(it) == S && trace.label_word(it) == RESTART_WITHOUT_DISK)
}

/// Returns the number of burns that the station commands.
fn commands(run: &Evidence<'_>) -> u32 {
    run.dial(COMMANDS) as u32
}

/// Returns the send events at `node` that are labelled with the given command `key`.
fn sends(trace: &Trace, node: NodeId, key: u32) -> impl Iterator<Item = EventId> {
    let is_it = move |event: &EventId| {
        trace.node(*event) == node
            && trace.kind(*event) == EventKind::Send
            && trace.label_number(*event) == Some(key)
    };
    trace.events().filter(is_it)
}

/// A command that the satellite executed: a burn or a change of thrust level.
struct Effect {
    key: u32,
    is_burn: bool,
    /// Whether the command was conditional. A forged command may have omitted its condition.
    has_condition: bool,
    at: EventId,
}

/// Returns the thruster commands that the satellite executed, in order. Each command's key normally comes
/// from the event's label. A disk write's label has no key, so the key is then decoded from the message
/// received just before.
fn effects(trace: &Trace) -> impl Iterator<Item = Effect> {
    trace.events().filter(|&event| trace.node(event) == S).filter_map(|at| {
        let is_burn = trace.label_word(at) == BURNED;
        if !is_burn && trace.label_word(at) != SET {
            return None;
        }
        let said = trace.previous(at).and_then(|received| received_message::<Command>(trace, received));
        match (trace.kind(at), said) {
            (EventKind::Write, Some(Command::Burn { key, form })) => {
                Some(Effect { key, is_burn, has_condition: form == Form::AddIf, at })
            }
            (EventKind::Write, _) => None,
            _ => Some(Effect { key: trace.label_number(at)?, is_burn, has_condition: false, at }),
        }
    })
}

/// Returns the first event at which the satellite fired its thruster again for the same command.
/// Only firings accepted by `concerns` are considered. A repeat is reported only if `counts(n)` is true,
/// where `n` is the number of other firings in between.
fn second_firing(
    trace: &Trace,
    concerns: impl Fn(&Effect) -> bool,
    counts: impl Fn(usize) -> bool,
) -> Option<EventId> {
    let mut last: BTreeMap<u32, usize> = BTreeMap::new();
    let burns = effects(trace).filter(|effect| effect.is_burn).enumerate();
    for (place, effect) in burns.filter(|(_, effect)| concerns(effect)) {
        if let Some(before) = last.insert(effect.key, place)
            && counts(place - before - 1)
        {
            return Some(effect.at);
        }
    }
    None
}

/// Checks that the satellite's final state matches the station's view: one burn per completed command, or the
/// thrust level of the last command.
fn agrees(run: &Evidence<'_>) -> Verdict {
    let trace = run.trace();
    let is_same = match run.dial(REMEDY) {
        Remedy::Level | Remedy::LevelIf => {
            run.state::<Thruster>(S).map(Thruster::level) == Some(commands(run) * STEP)
        }
        _ => {
            let burns = effects(trace).filter(|effect| effect.is_burn).count() as u32;
            run.state::<Commander>(G).map(Commander::done) == Some(burns)
        }
    };
    match (run.is_over, is_same) {
        (false, _) => Verdict::Undecided,
        (true, true) => Verdict::Holds,
        (true, false) => Verdict::Broken(effects(trace).last().map(|effect| effect.at)),
    }
}
