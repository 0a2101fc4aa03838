//! The Lamport clock: a counter that increases along every causal chain.
//!
//! It counts events and uses no physical time.
//!
//! # What it does
//! Each node keeps a counter and increments it at each of its events. Every message carries the sender's
//! counter, and the receiver first raises its own to that value if it is lower. So counting starts at 1, a
//! receive event gets `max + 1`, and **a cause always has a smaller timestamp than its effect**. Breaking
//! ties by node ID gives a total order of events on which all nodes agree. A timestamp is a single number,
//! however many nodes there are.
//!
//! # What it can't tell
//! Whether one event caused another. An event with a smaller timestamp may be unrelated to one with a larger
//! timestamp: a busy node's counter runs far ahead of a quiet node's. The total order is consistent with
//! causality, but need not be the order in which things happened. Timestamps also say nothing about
//! durations.
//!
//! # What to look for
//! Two first messages that cross in flight both have timestamp 1. Give one node many local events: its
//! counter runs ahead, and its first message to a quiet node makes that node's counter jump. Order the events
//! by timestamp: no arrow points backward, whatever the wall clocks say.
//!
//! # Sources
//! Leslie Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", Communications of the
//! ACM 21(7), 1978: rules IR1 and IR2, and the total order ⇒.

use std::fmt;

use lightcone_words::say;
use serde::{Deserialize, Serialize};

use super::{ClockEntry, Guarantee, LogicalClock, Reads};
use crate::base::{NodeId, WallReading};

/// The catalogue entry of the Lamport clock.
pub(super) const ENTRY: ClockEntry = ClockEntry {
    id: "lamport",
    title: say!("clock.lamport"),
    line: say!("clock.lamport.line"),
    doc: crate::module_doc!("lamport.rs"),
    guarantee: Guarantee::CausesComeFirst,
    reads: Reads::Events,
    rule: None,
    label: |stamps| stamps.lamport.to_string(),
    order: |one, other| one.lamport.at(one.node).cmp(&other.lamport.at(other.node)).into(),
};

/// A Lamport timestamp. The value 0 precedes every event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct LamportStamp(pub u64);

impl LamportStamp {
    /// Returns the timestamp of the node's next local or send event.
    ///
    /// Saturates at `u64::MAX`, which only a forged timestamp can reach. The clock condition then fails, but
    /// the run continues.
    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0.saturating_add(1))
    }

    /// Returns the timestamp of the node's next event, if that event receives a message with timestamp
    /// `seen`.
    #[must_use]
    pub const fn after(self, seen: Self) -> Self {
        if seen.0 > self.0 { seen.next() } else { self.next() }
    }

    /// Pairs this timestamp with `node` as a tie-breaker, which gives a total order of all events.
    ///
    /// ```
    /// # use lightcone_engine as lightcone;
    /// use lightcone::base::NodeId;
    /// use lightcone::clocks::LamportStamp;
    ///
    /// let (alice, bob) = (NodeId(0), NodeId(1));
    /// assert!(LamportStamp(1).at(alice) < LamportStamp(1).at(bob), "some order, and the same for all");
    /// assert!(LamportStamp(1).at(bob) < LamportStamp(2).at(alice));
    /// ```
    #[must_use]
    pub const fn at(self, node: NodeId) -> TotalStamp {
        TotalStamp { stamp: self, node }
    }
}

impl fmt::Display for LamportStamp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// A Lamport timestamp with its node as a tie-breaker. The order is total, because no two events of one node
/// share a timestamp.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct TotalStamp {
    /// The event's Lamport timestamp.
    pub stamp: LamportStamp,
    /// The node at which the event occurred.
    pub node: NodeId,
}

/// Lamport's scalar clock, in which a cause always has a smaller timestamp than its effect.
///
/// The converse is false: a smaller timestamp may belong to a concurrent event. A vector clock fixes this at
/// the cost of one entry per node.
///
/// ```
/// # use lightcone_engine as lightcone;
/// use lightcone::clocks::Lamport;
///
/// let (mut alice, mut bob) = (Lamport::default(), Lamport::default());
/// let sent = alice.tick();
/// assert!(bob.merge(sent) > sent);
///
/// // Carol's event is concurrent with Bob's, so a smaller timestamp does not imply causality.
/// let mut carol = Lamport::default();
/// assert!(carol.tick() < bob.latest());
/// ```
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lamport {
    latest: LamportStamp,
}

impl Lamport {
    /// Timestamps a local or send event.
    pub fn tick(&mut self) -> LamportStamp {
        self.latest = self.latest.next();
        self.latest
    }

    /// Timestamps the receipt of a message with timestamp `seen`.
    pub fn merge(&mut self, seen: LamportStamp) -> LamportStamp {
        self.latest = self.latest.after(seen);
        self.latest
    }

    /// Returns the timestamp of the latest event, or 0 before the first.
    pub const fn latest(&self) -> LamportStamp {
        self.latest
    }
}

impl LogicalClock for Lamport {
    type Stamp = LamportStamp;

    fn new(_node: NodeId, _nodes: usize) -> Self {
        Self::default()
    }

    fn stamp_local(&mut self, _wall: WallReading) -> LamportStamp {
        self.tick()
    }

    fn stamp_receive(&mut self, _wall: WallReading, seen: &LamportStamp) -> LamportStamp {
        self.merge(*seen)
    }

    fn stamp_receives(&mut self, wall: WallReading, seen: &[LamportStamp]) -> LamportStamp {
        match seen.iter().max() {
            Some(seen) => self.merge(*seen),
            None => self.stamp_local(wall),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timestamps_of_three_communicating_processes_follow_the_lamport_rules() {
        // Processes P, Q and R exchange p1→q2, q1→p2, q4→r3 and r4→p4. As in the paper's Figure 1, p1 happens
        // before r4, p3 and q3 are concurrent, and P cannot know of q3 before p4. The timestamps follow from
        // rules IR1 and IR2, counting from 1.
        let (mut p, mut q, mut r) = (Lamport::default(), Lamport::default(), Lamport::default());
        let p1 = p.tick();
        let q1 = q.tick();
        let q2 = q.merge(p1);
        let p2 = p.merge(q1);
        let q3 = q.tick();
        let p3 = p.tick();
        let q4 = q.tick();
        let (r1, r2) = (r.tick(), r.tick());
        let r3 = r.merge(q4);
        let r4 = r.tick();
        let p4 = p.merge(r4);
        let stamps = [p1, p2, p3, p4, q1, q2, q3, q4, r1, r2, r3, r4].map(|stamp| stamp.0);
        assert_eq!(stamps, [1, 2, 3, 7, 1, 2, 3, 4, 1, 2, 5, 6]);
        // p3 and q3 are concurrent and have equal timestamps, but the total order still puts one first.
        assert!(p3.at(NodeId(0)) < q3.at(NodeId(1)));
    }

    #[test]
    fn forged_maximum_timestamp_saturates_the_counter() {
        let mut clock = Lamport::default();
        assert_eq!(clock.merge(LamportStamp(u64::MAX)), LamportStamp(u64::MAX));
        assert_eq!(clock.tick(), LamportStamp(u64::MAX));
    }
}
