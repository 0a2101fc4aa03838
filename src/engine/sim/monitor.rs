//! A monitor: an observer that sees all nodes at once, and halts the run when an invariant fails.

use std::fmt;
use std::sync::Arc;

use serde::de::DeserializeOwned;

use super::Codec;
use super::node::Node;
use super::program::Program;
use super::tape::planned::{Disruption, in_force};
use super::tape::{Act, Action};
use super::trace::Trace;
use crate::base::{NodeId, TrueTime};

/// Checks a run after each call of a program, after each crash, and at the end.
pub trait Monitor: Send + Sync {
    /// Why the run must halt here, if it must. The answer may depend on `run` alone.
    fn check(&self, run: &mut Observed<'_>) -> Option<Halt>;

    /// The node that a halt at the end of the run is about; `None` if it is about all of them.
    fn culprit(&self, _run: &Observed<'_>) -> Option<NodeId> {
        None
    }

    /// The node that a halt during the run is about; `None` for the one that just ran.
    #[doc(hidden)]
    fn blamed(&self, _run: &Observed<'_>) -> Option<NodeId> {
        None
    }
}

/// Why a monitor halted a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Halt {
    /// The id of the claim that is broken.
    pub claim: &'static str,
    /// The line of the program's text; 0 for none.
    pub line: u32,
    /// The label of the event that records it.
    pub label: String,
    /// The sentence with which the run ends.
    pub sentence: String,
}

/// What a monitor sees.
pub struct Observed<'a> {
    /// The node that just ran or crashed; `None` at the end of the run.
    pub node: Option<NodeId>,
    /// How many events the run has.
    pub events: usize,
    /// A counter of the monitor's own, which is kept with the run's state.
    pub spent: u64,
    /// The run so far.
    #[doc(hidden)]
    pub trace: &'a Trace,
    /// The actions of the tape that have been carried out.
    #[doc(hidden)]
    pub actions: &'a [Action],
    /// What the monitor adds here is done as by the script, unless the run halts or is at its end.
    #[doc(hidden)]
    pub acts: Vec<Act>,
    /// The monitor sets it to end the run at this instant, as the horizon would.
    #[doc(hidden)]
    pub is_finished: bool,
    pub(super) now: TrueTime,
    pub(super) nodes: &'a [Node],
}

impl<'a> Observed<'a> {
    /// A node's program, if it is of this type; `None` while the node is down.
    pub fn program<P: Program + 'static>(&self, node: NodeId) -> Option<&'a P> {
        self.nodes.get(node.index())?.program.as_ref()?.as_any().downcast_ref()
    }

    /// What a node last wrote to its disk under `key`.
    pub fn disk<V: DeserializeOwned>(&self, node: NodeId, key: &str) -> Option<V> {
        Codec::Compact.decode(self.nodes.get(node.index())?.disk.get(key)?)
    }

    /// As [`Context::treason`](super::Context::treason).
    #[doc(hidden)]
    pub fn treason(&self) -> impl Iterator<Item = &'a Disruption> {
        in_force(self.nodes.first().map_or(&[], |node| &node.treason), self.now)
    }

    /// How far a node's wall clock is ahead of true time, in nanoseconds.
    pub fn skew(&self, node: NodeId) -> i64 {
        let ahead = |node: &Node| node.clock.wall(self.now).0.saturating_sub_unsigned(self.now.0);
        self.nodes.get(node.index()).map_or(0, ahead)
    }
}

/// A monitor in a script, compared by identity.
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
