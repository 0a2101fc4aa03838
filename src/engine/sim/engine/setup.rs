//! The initial configuration of a run, and the reasons why a run can end. Must not depend on how a run is
//! executed.

use std::fmt;

use lightcone_words::translated;

use super::super::fault::FaultEntry;
use super::super::node::{Node, NodeSpec};
use super::super::program::Spawn;
use super::super::script::Script;
use super::super::topology::Topology;
use crate::base::{Duration, NodeId, Seed, TrueTime};

/// Resource limits for a run. Reaching one ends the run with an error message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// The maximum number of events in the trace.
    pub events: usize,
    /// The maximum memory that the trace may use, in bytes.
    pub memory: usize,
    /// The maximum number of simulation steps (turns) without simulated time advancing. Only a zero-delay
    /// loop reaches this limit.
    pub turns_at_once: u32,
}

impl Default for Limits {
    fn default() -> Self {
        Self { events: 2_000_000, memory: 256 << 20, turns_at_once: 20_000 }
    }
}

/// The initial configuration of a run: everything that determines it except the user's interventions.
#[derive(Clone)]
pub struct Setup {
    /// The nodes, indexed by ID.
    pub nodes: Vec<NodeSpec>,
    /// The position of every node, and the links between nodes.
    pub topology: Topology,
    /// The factory that creates a node's program.
    pub spawn: Spawn,
    /// The external inputs that the scene schedules.
    pub script: Script,
    /// The random seed.
    pub seed: Seed,
    /// The faults and their settings, in catalogue order.
    pub faults: Vec<FaultSetting>,
    /// The time at which the scene ends.
    pub horizon: TrueTime,
    /// The minimum duration of a partition, cut or outage, which ensures that it is visible.
    pub stay_least: Duration,
    /// The resource limits of the run.
    pub limits: Limits,
}

impl Setup {
    /// Creates the node `id`, with the disk that the script gives it.
    pub(crate) fn node(&self, id: NodeId) -> Node {
        let mut node = Node::new(&self.nodes[id.index()], (self.spawn)(id));
        node.struck.clone_from(&self.script.struck);
        for (_, key, value) in self.script.disks.iter().filter(|it| it.0 == id) {
            node.persist(key, value);
        }
        node
    }

    /// Returns the maximum number of nodes in a run: those of the scene plus those that faults can add.
    pub fn nodes_most(&self) -> usize {
        let brings = |fault: &&FaultSetting| (fault.entry.make)(&fault.dials).agent().is_some();
        self.nodes.len() + self.faults.iter().filter(brings).count()
    }
}

/// A fault with its initial settings.
#[derive(Clone, Debug)]
pub struct FaultSetting {
    /// The fault's catalogue entry.
    pub entry: &'static FaultEntry,
    /// Whether the fault's assumption holds, which means that the fault is disabled.
    pub is_held: bool,
    /// The values of the fault's dials, in the order of `entry.dials`.
    pub dials: Vec<i64>,
}

/// The reason why the engine cannot take another turn.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ended {
    /// The event queue is empty.
    Idle,
    /// Everything still pending is scheduled after the scene's end time.
    Horizon,
    /// A resource limit was reached. The message says which, and what to do about it.
    Limit(String),
    /// A recorded intervention could not be applied. Holds an error message that says which one, and why.
    Refused(String),
    /// The scene's invariant checker (monitor) halted the run. Holds the reason.
    Halted(String),
}

impl Ended {
    /// Returns whether the run finished, so that its final state can be checked. Returns `false` if it was
    /// cut short by a resource limit or an invalid intervention.
    pub const fn is_over(&self) -> bool {
        matches!(self, Self::Idle | Self::Horizon | Self::Halted(_))
    }
}

impl fmt::Display for Ended {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Idle => f.write_str(translated!("ended.idle")),
            Self::Horizon => f.write_str(translated!("ended.horizon")),
            Self::Limit(sentence) | Self::Refused(sentence) | Self::Halted(sentence) => f.write_str(sentence),
        }
    }
}

/// The number and time of a completed turn (one step of the engine).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Turn {
    /// The turn's number, starting at 1.
    pub number: u64,
    /// The simulated time of the turn.
    pub at: TrueTime,
}
