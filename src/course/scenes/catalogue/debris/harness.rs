//! Tests wall, Lamport and vector clocks against the happened-before relation, over many runs with loss,
//! duplication, delay and partitions.

use std::sync::Arc;

use lightcone_analysis::Causality;
use lightcone_engine::base::{EventId, NodeId, Seed, WallReading};
use lightcone_engine::clocks::{LamportStamp, VectorStamp};
use lightcone_engine::sim::{Engine, EventKind, Settings, Setup};
use lightcone_programs::lookout::{Lookout, NODES, NodeClock, Stamp};

use crate::scenes::RunSpec;

/// The number of runs in a complete clock test. The seeds are `0..RUNS`.
pub const RUNS: u64 = 1_000;

/// The network fault parameters for every run of the clock test, as `(name, value)`. No separate partition
/// fault is needed: the satellites form a chain, so any link outage partitions them.
const DIALS: [(&str, i64); 4] = [
    ("reliable.duplicate", 200_000),
    ("reliable.flap", 1_000_000),
    ("latency.extra", 0),
    ("latency.jitter", 2_000_000_000),
];

/// Returns the specification of the clock test's run for `seed`.
pub fn spec(seed: Seed, has_attacker: bool) -> RunSpec {
    let mut settings = Settings::default();
    for fault in ["reliable", "latency"].into_iter().chain(has_attacker.then_some("secure")) {
        settings.assume.insert(fault.to_owned(), false);
    }
    for (name, value) in DIALS {
        settings.dials.insert(name.to_owned(), value);
    }
    let mut spec = RunSpec::of(&super::SCENE);
    spec.seed = seed;
    spec.set(settings).expect("faults and dials of the catalogue");
    spec
}

/// A kind of clock that the harness tests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Clock {
    /// A wall clock, which gives the time of day.
    Wall,
    /// A Lamport clock, which is a single counter.
    Lamport,
    /// A vector clock, which has one counter per node.
    Vector,
}

impl Clock {
    /// All three kinds of clock.
    pub const ALL: [Self; 3] = [Self::Wall, Self::Lamport, Self::Vector];

    /// Returns the ID of this kind of clock: `wall`, `lamport` or `vector`.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Wall => "wall",
            Self::Lamport => "lamport",
            Self::Vector => "vector",
        }
    }

    /// Returns whether `a` has a lower timestamp than `b` on this clock. A vector is lower if it differs and
    /// is not higher in any entry.
    pub fn is_lower(self, a: &Stamped, b: &Stamped) -> bool {
        let (one, other) = (a.stamp, b.stamp);
        match self {
            Self::Wall => a.wall.0 < b.wall.0,
            Self::Lamport => one.lamport < other.lamport,
            Self::Vector => {
                one.vector != other.vector && (0..NODES).all(|it| one.vector[it] <= other.vector[it])
            }
        }
    }
}

/// An event with the timestamps that its node assigned to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stamped {
    /// The event's ID in the trace.
    pub event: EventId,
    /// The node's wall-clock reading at the event.
    pub wall: WallReading,
    /// The event's Lamport and vector timestamps.
    pub stamp: Stamp,
}

impl Stamped {
    /// Returns the satellites' send, receive and local events so far, with their timestamps. Returns `None`
    /// if a crash has erased timestamps.
    pub fn all<L: NodeClock<LamportStamp>, V: NodeClock<VectorStamp>>(engine: &Engine) -> Option<Vec<Self>> {
        let (trace, mut counts) = (engine.trace(), [0; NODES]);
        let is_stamped = |&event: &EventId| {
            trace.node(event).index() < NODES
                && matches!(trace.kind(event), EventKind::Send | EventKind::Receive | EventKind::Local)
        };
        let stamped = |event: EventId| {
            let node = trace.node(event);
            let stamp = *engine.program::<Lookout<L, V>>(node)?.stamps.get(counts[node.index()])?;
            counts[node.index()] += 1;
            Some(Self { event, wall: trace.wall(event), stamp })
        };
        trace.events().filter(is_stamped).map(stamped).collect()
    }
}

/// A property of a clock: either "if A happened before B, then A's timestamp is lower", or its converse.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Law {
    /// The clock that the property applies to.
    pub clock: Clock,
    /// The direction of the implication. If `false`, the property is "if A happened before B, then A's
    /// timestamp is lower". If `true`, it is "if A's timestamp is lower, then A happened before B".
    pub is_converse: bool,
}

/// The clock condition and its converse, for each of the three clocks.
pub const LAWS: [Law; 6] = [
    Law { clock: Clock::Wall, is_converse: false },
    Law { clock: Clock::Wall, is_converse: true },
    Law { clock: Clock::Lamport, is_converse: false },
    Law { clock: Clock::Lamport, is_converse: true },
    Law { clock: Clock::Vector, is_converse: false },
    Law { clock: Clock::Vector, is_converse: true },
];

impl Law {
    /// Returns whether the events `a` and `b` violate this clock property.
    pub fn is_broken_by(self, a: &Stamped, b: &Stamped, causality: &Causality) -> bool {
        self.clock.is_lower(a, b) == self.is_converse
            && causality.before(a.event, b.event) != self.is_converse
    }

    /// Returns the first pair of events `(A, B)` that violates this clock property.
    pub fn breach(self, events: &[Stamped], causality: &Causality) -> Option<(EventId, EventId)> {
        events.iter().enumerate().find_map(|(count, last)| {
            let mut pairs =
                events[..count].iter().rev().flat_map(|earlier| [(earlier, last), (last, earlier)]);
            pairs.find(|(a, b)| self.is_broken_by(a, b, causality)).map(|(a, b)| (a.event, b.event))
        })
    }
}

/// A summary of the runs that violate one clock property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Breaches {
    /// The number of runs that violate the property.
    pub runs: u64,
    /// The seed of the first run that violates the property.
    pub seed: Seed,
    /// The violating events `(A, B)` in the first failing run.
    pub pair: (EventId, EventId),
}

/// The results so far of testing the clock properties over many runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Harness {
    /// Whether the runs have an attacker.
    pub has_attacker: bool,
    /// The number of runs completed so far.
    pub runs: u64,
    /// The violations found for each property in [`LAWS`], or `None` where there are none.
    pub breaches: [Option<Breaches>; 6],
}

impl Harness {
    /// Tests the clock implementations `L` and `V` on `runs` more runs, up to [`RUNS`] in total.
    pub fn count<L: NodeClock<LamportStamp>, V: NodeClock<VectorStamp>>(&mut self, runs: u64) {
        let setup = spec(Seed(0), self.has_attacker).setup();
        let setup = Setup { spawn: Arc::new(|node: NodeId| Box::new(Lookout::<L, V>::new(node))), ..setup };
        let mut engine = Engine::new(Arc::new(setup));
        for seed in (self.runs..RUNS.min(self.runs + runs)).map(Seed) {
            engine = engine.start_anew(seed);
            while engine.step().is_ok() {}
            let events = Stamped::all::<L, V>(&engine).expect("no node crashes");
            let causality = Causality::of(engine.trace());
            for (law, breaches) in LAWS.iter().zip(&mut self.breaches) {
                if let Some(pair) = law.breach(&events, &causality) {
                    breaches.get_or_insert(Breaches { runs: 0, seed, pair }).runs += 1;
                }
            }
            self.runs += 1;
        }
    }
}
