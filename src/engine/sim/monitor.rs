//! A monitor: an observer that sees all nodes at once, and halts the run when an invariant fails.

use std::fmt;
use std::sync::Arc;

use serde::de::DeserializeOwned;

use super::Codec;
use super::context::Published;
use super::node::Node;
use super::program::{Order, Program};
use super::tape::planned::{PlannedFaultKind, in_force};
use super::tape::{Act, Action};
use super::trace::Trace;
use crate::base::{NodeId, TrueTime};

/// A global invariant checker, called after each program handler, after each crash, and at the end of the
/// run.
pub trait Monitor: Send + Sync {
    /// Returns a reason to halt the run now, or `None` to continue. The result must depend only on `run`.
    fn check(&self, run: &mut Observed<'_>) -> Option<Halt>;

    /// Returns the node responsible for a failure at the end of the run, or `None` if it concerns all nodes.
    fn culprit(&self, _run: &Observed<'_>) -> Option<NodeId> {
        None
    }

    /// Returns the node responsible for a failure during the run, or `None` to blame the node that just ran.
    fn blamed(&self, _run: &Observed<'_>) -> Option<NodeId> {
        None
    }
}

/// The reason why the invariant checker (monitor) halted a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Halt {
    /// The ID of the checked property (claim) that was violated.
    pub claim: &'static str,
    /// The line number in the program's source code, or 0 if there is none.
    pub line: u32,
    /// The label of the event that records the failure.
    pub label: String,
    /// The message shown when the run ends.
    pub sentence: String,
}

/// The state of the run, as passed to the invariant checker (monitor).
pub struct Observed<'a> {
    /// The node that just ran or crashed; `None` at the end of the run.
    pub node: Option<NodeId>,
    /// The number of events recorded so far.
    pub events: usize,
    /// A counter for the monitor's own use, saved with the run's state between checks.
    pub spent: u64,
    /// Like `spent`, for any value. Checkpoints share it, so the monitor must copy it before it changes it.
    pub memory: Option<Published>,
    /// The values that the node has just published, each with the number of events before it.
    pub published: &'a [(usize, Published)],
    /// A list to which the monitor can add orders, which the nodes handle like a `Context::cue`.
    pub cues: Vec<(NodeId, Order)>,
    /// The trace recorded so far.
    pub trace: &'a Trace,
    /// The recorded interventions, such as crashes, that have been applied so far.
    pub actions: &'a [Action],
    /// A list to which the monitor can add interventions, such as a crash. They are applied as if the scene's
    /// script had requested them, unless the run halts or has ended.
    pub acts: Vec<Act>,
    /// A flag that the monitor sets to end the run now, as if its time were up.
    pub is_finished: bool,
    pub(super) now: TrueTime,
    pub(super) nodes: &'a [Node],
}

impl<'a> Observed<'a> {
    /// Returns the true time.
    pub const fn now(&self) -> TrueTime {
        self.now
    }

    /// Returns a node's program, or `None` if the node is down or the program is not a `P`.
    pub fn program<P: Program + 'static>(&self, node: NodeId) -> Option<&'a P> {
        self.nodes.get(node.index())?.program.as_ref()?.as_any().downcast_ref()
    }

    /// Returns the value that `node` last wrote to its disk under `key`, if any.
    pub fn disk<V: DeserializeOwned>(&self, node: NodeId, key: &str) -> Option<V> {
        Codec::Compact.decode(self.nodes.get(node.index())?.disk.get(key)?)
    }

    /// Returns the planned Byzantine behaviours that are active now, like
    /// `Context::treason`.
    pub fn treason(&self) -> impl Iterator<Item = &'a PlannedFaultKind> {
        in_force(self.nodes.first().map_or(&[], |node| &node.treason), self.now)
    }

    /// Returns how far a node's wall clock is ahead of true time, in nanoseconds.
    pub fn skew(&self, node: NodeId) -> i64 {
        let ahead = |node: &Node| node.clock.wall(self.now).0.saturating_sub_unsigned(self.now.0);
        self.nodes.get(node.index()).map_or(0, ahead)
    }
}

/// A shared handle to a scene's invariant checker (monitor). Two handles are equal if they point to the same
/// monitor.
#[derive(Clone)]
pub(crate) struct Shared(pub(crate) Arc<dyn Monitor>);

impl PartialEq for Shared {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}

impl Eq for Shared {}

impl fmt::Debug for Shared {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Monitor")
    }
}
