//! The phases of one run of a workload, and the rules by which its clients call. They follow from the run's unlisted dials.
//!
//! | dial | meaning |
//! |---|---|
//! | `workload.run` | which run of a submission it is; 1 without it |
//! | `workload.pinned` | 1 if the clients make only the listed calls, apart from those that the siege demands |
//! | `workload.read-C-S`, `workload.change-C-S` | a listed call: when client `C` makes it, with the values of its slot `S` |
//! | `workload.literal` | 1 if the value of a call is the last two digits of its slot |
//! | `workload.storm` and others | the [`Load`] of a stress run |
//!
//! Links hold them, so a change of what they mean changes the runs of those links.

use lightcone_engine::base::{Cause, Chance, Draw, Duration, NodeId, Seed, Sort, TrueTime};
use lightcone_engine::sim::{Act, Action, Dial, Disruption, Planned, Settings, Unit};
use lightcone_words::say;

use super::super::source::{CRASH_STOP, PARTITIONS, Source};
use super::load::Load;
use super::{Owed, Rule, Workload};
use crate::scenes::RunSpec;

/// What the names of the dials begin with.
pub(crate) const OWNER: &str = "workload.";
pub(crate) const RUN: &str = "workload.run";
const PINNED: &str = "workload.pinned";
const LITERAL: &str = "workload.literal";

/// How many values a slot can name under that dial.
pub(crate) const LITERALS: u64 = 100;

/// Stands for each of them.
pub(crate) static DIAL: Dial = Dial::number("run", say!("workload.dial"), "", Unit::Count, (0, 1 << 40), 1);

/// How many of the last basic runs give the score.
pub(crate) const SCORE_RUNS: u64 = 5;

/// How long a client waits for an answer. The texts `workload.…` name this and the next three.
pub(super) const PATIENCE: Duration = Duration::millis(500);

/// How often a client may call in the siege for each answer that it is owed.
pub(super) const TRIES: usize = 10;

/// How long the siege lasts where answers are local, and how long after a storm all calls must be answered.
const SIEGE: Duration = Duration::secs(1);

/// How long changes may spread before the last reads.
const SPREADING: Duration = Duration::millis(1_500);

/// The same in a stress run with more calls a client than `FEW_CALLS`, whose backlog may be ten times as large. The texts
/// `workload.late.…` name it.
const LONG_SPREADING: Duration = Duration::secs(15);
const FEW_CALLS: u64 = 2;

/// The pause before each call that the siege demands.
pub(super) const BEAT: Duration = Duration::millis(10);

/// The longest that a storm holds a message back.
pub(crate) const MOST_LAG: Duration = Duration::millis(600);

/// The same for a stress run that ends with last reads.
const MOST_STRESS_LAG: Duration = Duration::millis(1_200);

/// What a run is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    /// Run 1: few calls and no fault.
    First,
    /// Random faults, and then the siege.
    Storm,
    /// Many calls and no fault.
    Score,
}

/// A listed call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Pin {
    /// The client's place among the clients.
    pub(crate) client: usize,
    /// Which of the client's calls it was in the run without a list. Its value and its node follow from that.
    pub(crate) slot: u64,
    pub(crate) is_change: bool,
    pub(crate) at: TrueTime,
}

/// One run of a workload, apart from its random faults.
#[derive(Debug)]
pub(crate) struct Timetable {
    pub(crate) workload: &'static Workload,
    pub(crate) number: u64,
    pub(crate) kind: Kind,
    /// `None` unless it is a stress run.
    pub(crate) load: Option<Load>,
    /// When the storm ends and the siege begins.
    pub(crate) storm: TrueTime,
    /// The node that the siege strikes, and whether it is down for good rather than cut off.
    pub(super) victim: Option<(NodeId, bool)>,
    /// How many calls of a hundred are changes.
    pub(super) changes: u64,
    pub(super) longest_pause: Duration,
    /// The listed calls, in the order of time.
    pub(crate) pins: Option<Vec<Pin>>,
    /// Whether a slot names its call's value.
    pub(super) is_literal: bool,
    /// Whether the settings are such as a submission makes.
    has_own_settings: bool,
}

impl Timetable {
    /// That of a run whose text has a workload.
    pub(crate) fn of(run: &RunSpec) -> Option<Self> {
        let source = run.program.as_ref()?;
        Some(Self::new(source, source.workload?, run.settings()))
    }

    pub(super) fn new(source: &Source, workload: &'static Workload, settings: &Settings) -> Self {
        let number = settings.dials.get(RUN).map_or(1, |it| it.unsigned_abs().max(1));
        let load = Load::read(settings);
        let kind = match number {
            _ if load.is_some() => Kind::Storm,
            1 => Kind::First,
            _ if number <= workload.basic_runs && number + SCORE_RUNS > workload.basic_runs => Kind::Score,
            _ => Kind::Storm,
        };
        // Short storms come first, so that the first failure is a short one.
        let storm =
            Duration::millis([500, 1_500, 3_000][((number - 1) * 5 / workload.basic_runs).min(2) as usize]);
        let mut draw = stream(number, "calls", 0);
        let (changes, pace) = ([20, 50][draw.below(2) as usize], draw.below(3) as usize);
        let (changes, longest_pause) = match kind {
            Kind::First => (50, Duration::millis(100)),
            Kind::Score if workload.is_gossip() => (5, Duration::millis(40)),
            Kind::Score => (50, Duration::millis(if workload.has_history() { 100 } else { 300 })),
            Kind::Storm if workload.has_history() => (changes, Duration::millis([20, 100, 200][pace])),
            Kind::Storm => (changes, Duration(storm.0 / [30, 10, 5][pace])),
        };
        let (storm, changes, longest_pause) = load.map_or((storm, changes, longest_pause), |load| {
            (Duration::millis(load.storm), load.changes, Duration::millis(load.pause))
        });
        let most_lag = match load {
            None => MOST_LAG,
            Some(_) if workload.is_gossip() => MOST_STRESS_LAG,
            Some(_) => storm.max(MOST_STRESS_LAG),
        };
        let may = |ids: [&str; 2]| ids.iter().any(|id| source.faults.contains(id));
        let turn = (number + 7) % 9;
        let victim = match turn / 3 {
            _ if kind != Kind::Storm || workload.owed == Owed::All => None,
            _ if load.is_some() && workload.owed == Owed::Majority => None,
            0 if may(["reliable", PARTITIONS]) => Some((NodeId(turn as u16), false)),
            1 if may(["crashes", CRASH_STOP]) => Some((NodeId(turn as u16 - 3), true)),
            _ => None,
        };
        Self {
            workload,
            number,
            kind,
            load,
            storm: TrueTime::ZERO + storm,
            victim,
            changes,
            longest_pause,
            pins: (settings.dials.get(PINNED) == Some(&1)).then(|| pins(settings)),
            is_literal: settings.dials.get(LITERAL) == Some(&1),
            has_own_settings: are_own(settings, kind, most_lag),
        }
    }

    /// How many calls a client makes at most, apart from those that the siege demands.
    pub(super) fn most_calls(&self) -> u64 {
        if let Some(load) = self.load {
            return load.calls;
        }
        match self.kind {
            Kind::First => 3,
            Kind::Storm if self.workload.has_history() => 30,
            Kind::Storm => 20,
            Kind::Score => 1_000,
        }
    }

    /// How many of them may be changes. Few posts and additions keep the states small and the totals telling.
    pub(super) fn most_changes(&self) -> u64 {
        if self.kind == Kind::Storm && self.workload.is_gossip() && self.load.is_none() {
            5
        } else {
            u64::MAX
        }
    }

    /// When the clients stop calling at random.
    pub(crate) fn calls_end(&self) -> TrueTime {
        if self.has_local_siege() { self.storm + Duration(SIEGE.0 / 2) } else { self.storm }
    }

    /// When all answers are due, the last reads are made, or the clients begin to take turns.
    pub(crate) fn due(&self) -> TrueTime {
        let siege = if self.has_local_siege() { SIEGE } else { Duration::ZERO };
        match self.workload.owed {
            Owed::All => self.storm + SIEGE,
            Owed::Local if self.early_reads().is_some() => self.storm + siege + LONG_SPREADING,
            Owed::Local => self.storm + siege + SPREADING,
            Owed::Majority => self.storm + PATIENCE,
        }
    }

    /// When the clients read ahead of last reads that are due late. If these reads agree, the run ends.
    pub(super) fn early_reads(&self) -> Option<TrueTime> {
        let has_backlog = self.workload.is_gossip() && self.load.is_some_and(|load| load.calls > FEW_CALLS);
        has_backlog.then(|| self.storm + SIEGE + SPREADING)
    }

    /// Whether the clients take turns after the storm.
    pub(super) fn has_turns(&self) -> bool {
        self.workload.owed == Owed::Majority
            && self.load.map_or(self.kind != Kind::Score, |load| load.has_turns)
    }

    /// The node at which a stress run aims its faults, and whose client may call alone. It shifts against the victim.
    pub(crate) fn target(&self) -> NodeId {
        NodeId(((self.number + self.number / 9) % 3) as u16)
    }

    /// When the slowest clients are done. The referee ends a run as soon as they are.
    pub(super) fn horizon(&self) -> TrueTime {
        let calls = if self.workload.owed == Owed::Majority { 2 * TRIES * self.workload.clients } else { 1 };
        self.due() + Duration((PATIENCE + BEAT).0 * calls as u64)
    }

    /// The fault of the siege. Where a majority is owed, the referee heals a cut before its end.
    pub(crate) fn siege(&self) -> Option<Planned> {
        let (node, is_down) = self.victim?;
        let until = if self.has_local_siege() && !is_down { self.storm + SIEGE } else { self.horizon() };
        let fault = match is_down {
            true => Disruption::Crash { node, sends: None, down: None },
            false => Disruption::Isolate { node, one_way: false },
        };
        Some(Planned { from: self.storm, until, fault })
    }

    /// Whether this node is down for good after the storm.
    pub(super) fn is_dead(&self, node: NodeId) -> bool {
        self.victim == Some((node, true))
    }

    /// Whether a run with these actions owes answers: it has no fault but those of a storm, and of the siege.
    pub(crate) fn owes(&self, actions: &[Action]) -> bool {
        let is_own = |action: &Action| match &action.act {
            _ if action.after_turn > 0 => false,
            Act::Only { .. } => true,
            Act::Plan(Planned { until, fault, .. }) if self.kind == Kind::Storm => {
                self.siege().is_some_and(|siege| siege.fault == *fault && *until <= siege.until)
                    || *until <= self.storm && ends_soon(fault, self.load.is_some())
            }
            _ => false,
        };
        self.has_own_settings && actions.iter().all(is_own)
    }

    /// Whether each call goes to a random node.
    pub(super) fn is_scattered(&self) -> bool {
        self.workload.rule == Rule::Ids
    }

    fn has_local_siege(&self) -> bool {
        self.kind == Kind::Storm && self.workload.owed == Owed::Local
    }
}

/// The random numbers for one purpose.
pub(super) fn stream(seed: u64, purpose: &str, nth: u64) -> Draw {
    Chance::new(Seed(seed), "workload")
        .draw(purpose, Cause { from: NodeId(0), to: NodeId(0), nth, copy: 0, hop: 0 })
}

/// Whether the effects of a fault end with its stretch, or with the longest lag after it.
fn ends_soon(fault: &Disruption, is_stress: bool) -> bool {
    match *fault {
        Disruption::Isolate { .. } | Disruption::Cut { .. } | Disruption::Ambush { .. } => true,
        Disruption::Crash { down, .. } => down.is_some(),
        Disruption::Slow { least, most, .. } => least.max(most) <= MOST_LAG,
        Disruption::Stragglers { most: lag } | Disruption::Late { by: lag, .. } => {
            is_stress && lag <= MOST_LAG
        }
        _ => false,
    }
}

fn are_own(settings: &Settings, kind: Kind, most_lag: Duration) -> bool {
    let is_own = |(id, is_held): (&String, &bool)| match id.as_str() {
        "reliable" => *is_held || kind == Kind::Storm,
        id => *is_held != (id == "latency"),
    };
    let is_own_dial = |(name, value): (&String, &i64)| match name.strip_prefix("reliable.") {
        Some("loss" | "duplicate" | "reorder") => true,
        Some("lag") => value.unsigned_abs() <= most_lag.0,
        Some(_) => *value == 0,
        None => name.starts_with(OWNER),
    };
    settings.assume.iter().all(is_own) && settings.dials.iter().all(is_own_dial)
}

/// Whether a name is that of one of the dials.
pub(crate) fn is_dial(name: &str) -> bool {
    [RUN, PINNED, LITERAL].contains(&name) || Load::has_dial(name) || pin(name, 0).is_some()
}

fn pin(name: &str, at: i64) -> Option<Pin> {
    let (kind, rest) = name.strip_prefix(OWNER)?.split_once('-')?;
    let (client, slot) = rest.split_once('-')?;
    let is_change = ["read", "change"].iter().position(|it| *it == kind)? == 1;
    let (client, slot) = (client.parse::<u16>().ok()?.into(), slot.parse::<u16>().ok()?.into());
    Some(Pin { client, slot, is_change, at: TrueTime(at.unsigned_abs()) })
}

fn pins(settings: &Settings) -> Vec<Pin> {
    let mut all: Vec<Pin> = settings.dials.iter().filter_map(|(name, at)| pin(name, *at)).collect();
    all.order_by(|one, other| one.at.cmp(&other.at));
    all
}

/// The same run with only these calls.
pub(crate) fn with_pins(run: &RunSpec, pins: &[Pin]) -> RunSpec {
    let (mut pinned, mut settings) = (run.clone(), run.settings().clone());
    settings.dials.retain(|name, _| pin(name, 0).is_none());
    settings.dials.insert(PINNED.to_owned(), 1);
    for Pin { client, slot, is_change, at } in pins {
        let kind = if *is_change { "change" } else { "read" };
        settings.dials.insert(format!("{OWNER}{kind}-{client}-{slot}"), at.0 as i64);
    }
    pinned.set(settings).expect("calls are made within minutes");
    pinned
}

/// The same, with the values that their slots name.
pub(crate) fn with_literal_pins(run: &RunSpec, pins: &[Pin]) -> RunSpec {
    with_pins(run, pins).with_dials(&[(LITERAL, "1")]).expect("the dial takes a count")
}
