//! Crashes nodes, which lose their in-memory state and may or may not restart.
//!
//! # What it does
//! A fraction of the nodes (`nodes`) crash at random times, after running for a mean time of `every`. A
//! crashed node loses its memory and its timers, but keeps the data on its disk. Messages that reach it while
//! it is down are lost.
//!
//! The node restarts after a random time (with mean `down`), unless the crash is permanent (with probability
//! `for-good`). A crash can also interrupt a node partway through handling an event (with probability
//! `torn`). For example, the node may have sent a message without recording it on disk, or the other way
//! round.
//!
//! # The assumption it breaks
//! *Nodes don't crash.* A node finishes everything that it starts, and never forgets anything.
//!
//! # What to look for
//! Other nodes cannot tell a crashed node from a slow node or a faulty link. After a restart, a node may
//! contradict an earlier promise, unless it wrote the promise to disk before sending it. An operation that
//! takes two steps may be left half done.
//!
//! # Sources
//! Types of crash: F. Cristian, *Understanding Fault-Tolerant Distributed Systems* (1991). Detecting crashes:
//! T. D. Chandra and S. Toueg, *Unreliable Failure Detectors* (1996).

use lightcone_engine::base::{Duration, NodeId, Ratio};
use lightcone_engine::sim::{Act, Dial, Fault, FaultEntry, FaultKind, NodeStatus, Stage, World, WorldActs};
use lightcone_words::say;

use crate::dials::{each, nanos, share};
use crate::durations::Distribution;

/// The catalogue entry for the `crashes` fault.
pub(crate) const ENTRY: FaultEntry = FaultEntry {
    id: "crashes",
    assumption: say!("fault.crashes"),
    kind: FaultKind::Hazard,
    effect: say!("fault.crashes.effect"),
    doc: lightcone_engine::module_doc!("crashes.rs"),
    dials: &DIALS,
    make: |values| Box::new(Crashes { dials: Dials::of(values), nodes: Vec::new() }),
};

const MILLISECOND: i64 = 1_000_000;
const HOUR: i64 = 3_600_000 * MILLISECOND;

/// Limits how far a handler gets when a crash interrupts it. It executes a random number of its commands
/// (such as sends) in `0..COMMANDS`. Handlers rarely issue more.
const COMMANDS: u64 = 4;

const DIALS: [Dial; 5] = [
    Dial::nanos(
        "every",
        say!("dial.crashes.every"),
        say!("dial.crashes.every.effect"),
        (MILLISECOND, 24 * HOUR),
        10_000 * MILLISECOND,
    ),
    Dial::nanos(
        "down",
        say!("dial.crashes.down"),
        say!("dial.crashes.down.effect"),
        (MILLISECOND, 24 * HOUR),
        1_000 * MILLISECOND,
    ),
    Dial::share("torn", say!("dial.crashes.torn"), say!("dial.crashes.torn.effect"), 0),
    Dial::share("for-good", say!("dial.crashes.for-good"), say!("dial.crashes.for-good.effect"), 0),
    Dial::share("nodes", say!("dial.crashes.nodes"), say!("dial.crashes.nodes.effect"), 1_000_000),
];

/// The current settings of the `crashes` fault, converted from its dial values.
#[derive(Clone, Copy, Debug)]
struct Dials {
    every: Duration,
    down: Duration,
    torn: Ratio,
    for_good: Ratio,
    nodes: Ratio,
}

impl Dials {
    fn of(values: &[i64]) -> Self {
        let [every, down, torn, for_good, nodes] = each(values);
        Self {
            every: nanos(every),
            down: nanos(down),
            torn: share(torn),
            for_good: share(for_good),
            nodes: share(nodes),
        }
    }

    /// Returns whether `other` has the same settings for crash timing. If so, the crashes and restarts that
    /// are already scheduled remain valid.
    fn has_times_of(&self, other: &Self) -> bool {
        (self.every, self.down, self.nodes) == (other.every, other.down, other.nodes)
    }
}

#[derive(Clone, Debug)]
struct Crashes {
    dials: Dials,
    nodes: Vec<Crashed>,
}

/// The crash state of one node.
#[derive(Clone, Copy, Debug, Default)]
struct Crashed {
    /// Number of uptimes and downtimes sampled so far. It selects the random stream for the next sample.
    stays: u64,
    phase: Phase,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Phase {
    /// The node is not currently affected by this fault.
    #[default]
    Well,
    /// The node has crashed and will restart.
    Struck,
    /// The node has been set to crash partway through handling its next input. That crash may already have
    /// happened.
    Doomed,
    /// The node has crashed permanently.
    Gone,
}

impl Fault for Crashes {
    fn stage(&self) -> Stage {
        Stage::Aside
    }

    fn retune(&mut self, values: &[i64], world: &World<'_>, acts: &mut WorldActs) {
        let before = std::mem::replace(&mut self.dials, Dials::of(values));
        if !self.dials.has_times_of(&before) {
            acts.sleep();
            world.nodes().for_each(|node| self.stay(node, world, acts));
        }
    }

    fn begin(&mut self, world: &World<'_>, acts: &mut WorldActs) {
        self.nodes = world.nodes().map(|_| Crashed::default()).collect();
        world.nodes().for_each(|node| self.stay(node, world, acts));
    }

    fn wake(&mut self, token: u32, world: &World<'_>, acts: &mut WorldActs) {
        let node = NodeId(token as u16);
        let (phase, is_down) = (self.nodes[node.index()].phase, world.status(node) == NodeStatus::Down);
        self.nodes[node.index()].phase = match phase {
            // Something else crashed the node, and is responsible for restarting it.
            Phase::Well if is_down => Phase::Well,
            Phase::Well => self.strike(node, world, acts),
            Phase::Struck | Phase::Doomed if is_down => {
                acts.act(Act::Restart(node));
                Phase::Well
            }
            // Something else has already restarted the node.
            Phase::Struck => Phase::Well,
            // Either the node has not had a turn yet, or it crashed and something else restarted it.
            Phase::Doomed => self.strike(node, world, acts),
            Phase::Gone => Phase::Gone,
        };
        self.stay(node, world, acts);
    }

    fn end(&mut self, world: &World<'_>, acts: &mut WorldActs) {
        for node in world.nodes().filter(|node| self.nodes[node.index()].phase != Phase::Well) {
            acts.spare(node);
            acts.act(Act::Restart(node));
        }
    }
}

impl Crashes {
    /// Crashes a node, either now or partway through handling its next input. Returns the node's new crash
    /// state.
    fn strike(&self, node: NodeId, world: &World<'_>, acts: &mut WorldActs) -> Phase {
        let mut draw = world.draw("crash", node, self.nodes[node.index()].stays);
        let (is_torn, is_for_good) = (draw.happens(self.dials.torn), draw.happens(self.dials.for_good));
        acts.act(match is_torn {
            true => Act::CrashAfter(node, draw.below(COMMANDS) as u16),
            false => Act::Crash(node),
        });
        match (is_for_good, is_torn) {
            (true, _) => Phase::Gone,
            (false, true) => Phase::Doomed,
            (false, false) => Phase::Struck,
        }
    }

    /// Schedules the node's next crash or restart, if it has one.
    fn stay(&mut self, node: NodeId, world: &World<'_>, acts: &mut WorldActs) {
        let Crashed { stays, phase } = &mut self.nodes[node.index()];
        let mut draw = world.draw("stay", node, *stays);
        *stays += 1;
        let mean = match phase {
            Phase::Well if !world.draw("chosen", node, 0).happens(self.dials.nodes) => return,
            Phase::Well => self.dials.every,
            Phase::Struck | Phase::Doomed => self.dials.down,
            Phase::Gone => return,
        };
        acts.wake_at(world.now + Distribution::Exponential.draw(&mut draw, mean), node.0.into());
    }
}
