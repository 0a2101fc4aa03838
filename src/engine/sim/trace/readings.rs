//! The nodes' clock readings at each event.
//!
//! The trace stores the clocks and computes readings on demand, which needs no memory per event. Must not
//! depend on why a clock is inaccurate.

use crate::base::{EventId, MonotonicReading, NodeId, TrueTime, WallReading};
use crate::clocks::Oscillator;

/// The history of every node's clock, from which readings are computed.
#[derive(Clone, Debug)]
pub(super) struct Readings {
    /// The clock states as `(node, first event to which it applies, clock)`, in recording order.
    changes: Vec<(NodeId, EventId, Oscillator)>,
    /// For each node, the indices of its entries in `changes`.
    by_node: Vec<Vec<u32>>,
    /// The number of nodes at the start of the run.
    initial_nodes: usize,
}

impl Readings {
    /// Creates the history from each node's initial clock.
    pub(super) fn of(clocks: Vec<Oscillator>) -> Self {
        let by_node = (0..clocks.len()).map(|place| vec![place as u32]).collect();
        let node = |place: usize| NodeId(place as u16);
        let changes: Vec<_> =
            clocks.into_iter().enumerate().map(|(n, clock)| (node(n), EventId(0), clock)).collect();
        let initial_nodes = changes.len();
        Self { changes, by_node, initial_nodes }
    }

    /// Returns the number of clock changes since the start.
    pub(super) fn changes(&self) -> usize {
        self.changes.len() - self.initial_nodes
    }

    /// Returns the number of nodes at the start of the run.
    pub(super) fn initial_nodes(&self) -> usize {
        self.initial_nodes
    }

    /// Records that `node` has the given clock from `event` on.
    pub(super) fn change(&mut self, event: EventId, node: NodeId, clock: Oscillator) {
        // The first clock of a node added later applies from event 0, like those of the initial nodes.
        let is_new = node.index() == self.by_node.len();
        if is_new {
            self.by_node.push(Vec::new());
        }
        let event = if is_new { EventId(0) } else { event };
        self.by_node[node.index()].push(self.changes.len() as u32);
        self.changes.push((node, event, clock));
    }

    /// Keeps only the initial clocks and the first `length` changes.
    pub(super) fn truncate(&mut self, length: usize) {
        for (node, _, _) in self.changes.drain(self.initial_nodes + length..) {
            self.by_node[node.index()].pop();
        }
        while self.by_node.last().is_some_and(Vec::is_empty) {
            self.by_node.pop();
        }
    }

    /// Iterates over the states of a node's clock, oldest first.
    pub(super) fn clocks(&self, node: NodeId) -> impl Iterator<Item = &Oscillator> {
        self.by_node[node.index()].iter().map(|&index| &self.changes[index as usize].2)
    }

    fn clock(&self, event: EventId, node: NodeId) -> &Oscillator {
        let places = &self.by_node[node.index()];
        let later = places.partition_point(|&index| self.changes[index as usize].1 <= event);
        // Every node's first clock applies from event 0, so `later` is at least 1.
        &self.changes[places[later - 1] as usize].2
    }

    pub(super) fn wall(&self, event: EventId, node: NodeId, at: TrueTime) -> WallReading {
        self.clock(event, node).wall(at)
    }

    pub(super) fn monotonic(&self, event: EventId, node: NodeId, at: TrueTime) -> MonotonicReading {
        self.clock(event, node).monotonic(at)
    }
}
