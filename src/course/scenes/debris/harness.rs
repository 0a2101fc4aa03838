//! Tests the three clocks against happens-before, on many runs with loss, copies, delay and partitions.

use std::sync::Arc;

use lightcone_analysis::Causality;
use lightcone_engine::base::{EventId, NodeId, Seed, WallReading};
use lightcone_engine::clocks::{LamportStamp, VectorStamp};
use lightcone_engine::sim::{Engine, EventKind, Settings, Setup};
use lightcone_programs::lookout::{Lookout, NODES, NodeClock, Stamp};

use crate::scenes::RunSpec;

/// How many seeds it runs, from 0 on.
pub const RUNS: u64 = 1_000;

/// In a row of satellites, a link that flaps is a partition.
const DIALS: [(&str, i64); 4] = [
    ("reliable.duplicate", 200_000),
    ("reliable.flap", 1_000_000),
    ("latency.extra", 0),
    ("latency.jitter", 2_000_000_000),
];

/// The run of a seed.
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

/// A clock under test.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Clock {
    /// The time of day.
    Wall,
    /// One count.
    Lamport,
    /// A count for each node.
    Vector,
}

impl Clock {
    /// All three.
    pub const ALL: [Self; 3] = [Self::Wall, Self::Lamport, Self::Vector];

    /// Its id in the catalogue of clocks.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Wall => "wall",
            Self::Lamport => "lamport",
            Self::Vector => "vector",
        }
    }

    /// Whether the stamp of `a` is lower. A lower vector is another one that is higher in no entry.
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

/// An event with the stamps that its node gave it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stamped {
    /// The event.
    pub event: EventId,
    /// The wall clock's reading.
    pub wall: WallReading,
    /// The logical clocks' stamps.
    pub stamp: Stamp,
}

impl Stamped {
    /// The satellites' sends, receives and local events so far; `None` if a crash has lost stamps.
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

/// "If A happened before B, A's stamp is lower", or its converse.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Law {
    /// Whose stamps.
    pub clock: Clock,
    /// Whether it is "if A's stamp is lower, A happened before B".
    pub is_converse: bool,
}

/// Both laws of each clock.
pub const LAWS: [Law; 6] = [
    Law { clock: Clock::Wall, is_converse: false },
    Law { clock: Clock::Wall, is_converse: true },
    Law { clock: Clock::Lamport, is_converse: false },
    Law { clock: Clock::Lamport, is_converse: true },
    Law { clock: Clock::Vector, is_converse: false },
    Law { clock: Clock::Vector, is_converse: true },
];

impl Law {
    /// Whether this pair breaks it.
    pub fn is_broken_by(self, a: &Stamped, b: &Stamped, causality: &Causality) -> bool {
        self.clock.is_lower(a, b) == self.is_converse
            && causality.before(a.event, b.event) != self.is_converse
    }

    /// The events A and B that break it first.
    pub fn breach(self, events: &[Stamped], causality: &Causality) -> Option<(EventId, EventId)> {
        events.iter().enumerate().find_map(|(count, last)| {
            let mut pairs =
                events[..count].iter().rev().flat_map(|earlier| [(earlier, last), (last, earlier)]);
            pairs.find(|(a, b)| self.is_broken_by(a, b, causality)).map(|(a, b)| (a.event, b.event))
        })
    }
}

/// The runs that break a law.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Breaches {
    /// How many there are.
    pub runs: u64,
    /// The seed of the first.
    pub seed: Seed,
    /// Its events A and B.
    pub pair: (EventId, EventId),
}

/// The counts so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Harness {
    /// Whether the runs have an attacker.
    pub has_attacker: bool,
    /// How many are counted.
    pub runs: u64,
    /// For each of [`LAWS`].
    pub breaches: [Option<Breaches>; 6],
}

impl Harness {
    /// Counts so many further runs with these clocks, up to [`RUNS`] in all.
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
