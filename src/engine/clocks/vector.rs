//! The vector clock: one counter per node, which captures the happened-before relation exactly.
//!
//! It counts events and uses no physical time.
//!
//! # What it does
//! Each node keeps a vector with one entry per node: the number of that node's events that it knows of,
//! directly or indirectly. At each of its own events, it increments its own entry. Every message carries the
//! sender's vector, and the receiver takes the entrywise maximum before it increments. **One event could have
//! caused another if and only if its vector is smaller**: no entry is larger, and at least one is smaller. If
//! each vector is larger in some entry, the events are concurrent.
//!
//! # What it can't tell
//! When, or in which order, concurrent events happened: no node can know that. It also costs one entry per
//! node on every message (Charron-Bost proved that fewer are not enough), so with 60 nodes each message
//! carries 60 entries. And it captures only *potential* causes: a decision need not depend on a message that
//! arrived before it.
//!
//! # What to look for
//! Select an event: its causal past consists of the events that its vector covers. Two writes with vectors
//! such as `[2 0]` and `[1 1]` are concurrent, so keeping only the "later" one loses an update. Compare this
//! with Lamport timestamps, which put the same two events in an order.
//!
//! # Sources
//! Colin Fidge, "Timestamps in Message-Passing Systems That Preserve the Partial Ordering", Australian
//! Computer Science Communications 10(1), 1988. Friedemann Mattern, "Virtual Time and Global States of
//! Distributed Systems", 1989. Bernadette Charron-Bost, "Concerning the Size of Logical Clocks in Distributed
//! Systems", Information Processing Letters 39(1), 1991.

use std::cmp::Ordering;
use std::fmt;

use lightcone_words::say;
use serde::{Deserialize, Serialize};

use super::{CausalOrder, ClockEntry, Guarantee, LogicalClock, Reads};
use crate::base::{NodeId, WallReading};

/// The catalogue entry of the vector clock.
pub(super) const ENTRY: ClockEntry = ClockEntry {
    id: "vector",
    title: say!("clock.vector"),
    line: say!("clock.vector.line"),
    doc: crate::module_doc!("vector.rs"),
    guarantee: Guarantee::CausesExactly,
    reads: Reads::Events,
    rule: None,
    label: |stamps| Entries(stamps.vector).to_string(),
    order: |one, other| compare(one.vector, other.vector),
};

/// Compares two vector timestamps, treating missing entries as 0.
///
/// The main loop is branch-free so that the compiler can vectorise it.
#[inline]
pub fn compare(one: &[u32], other: &[u32]) -> CausalOrder {
    let (mut less, mut more) = (0_u32, 0_u32);
    for (a, b) in one.iter().zip(other) {
        less |= u32::from(a < b);
        more |= u32::from(a > b);
    }
    let shared = one.len().min(other.len());
    let is_more = more != 0 || one[shared..].iter().any(|&entry| entry != 0);
    let is_less = less != 0 || other[shared..].iter().any(|&entry| entry != 0);
    match (is_less, is_more) {
        (false, false) => CausalOrder::Same,
        (true, false) => CausalOrder::Before,
        (false, true) => CausalOrder::After,
        (true, true) => CausalOrder::Concurrent,
    }
}

/// Sets `entries` to the entrywise maximum of `entries` and `seen`. Extra entries in `seen` belong to unknown
/// nodes and are ignored.
#[inline]
pub fn raise(entries: &mut [u32], seen: &[u32]) {
    for (entry, &seen) in entries.iter_mut().zip(seen) {
        *entry = (*entry).max(seen);
    }
}

/// A vector timestamp: one event count per node, indexed by node ID.
///
/// It is serialised as a plain list. Comparison follows causal order and treats missing entries as 0, so
/// `partial_cmp` returns `None` for concurrent timestamps.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(transparent)]
pub struct VectorStamp(pub Box<[u32]>);

impl VectorStamp {
    /// Returns the causal relation of this timestamp to `other`.
    pub fn compare(&self, other: &Self) -> CausalOrder {
        compare(&self.0, &other.0)
    }

    /// Returns how many events of `node` this timestamp covers.
    pub fn of(&self, node: NodeId) -> u32 {
        self.0.get(node.index()).copied().unwrap_or(0)
    }
}

impl PartialEq for VectorStamp {
    fn eq(&self, other: &Self) -> bool {
        self.compare(other) == CausalOrder::Same
    }
}

impl Eq for VectorStamp {}

impl PartialOrd for VectorStamp {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        self.compare(other).into()
    }
}

impl fmt::Display for VectorStamp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Entries(&self.0).fmt(f)
    }
}

/// Displays a vector timestamp: in full for up to eight nodes (`[1 0 3]`), and otherwise as `node:count`
/// pairs without the zeros (`[4:1 17:3]`).
struct Entries<'a>(&'a [u32]);

impl fmt::Display for Entries<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let few = self.0.len() <= 8;
        let shown = self.0.iter().enumerate().filter(|(_, count)| few || **count > 0);
        let words =
            shown.map(|(node, count)| if few { count.to_string() } else { format!("{node}:{count}") });
        write!(f, "[{}]", words.collect::<Vec<_>>().join(" "))
    }
}

/// A node's vector clock, for a number of nodes that is known from the start.
///
/// ```
/// # use lightcone_engine as lightcone;
/// use lightcone::base::NodeId;
/// use lightcone::clocks::{CausalOrder, Vector};
///
/// let (mut alice, mut bob) = (Vector::new(NodeId(0), 2), Vector::new(NodeId(1), 2));
/// let sent = alice.tick().clone();
/// let arrived = bob.merge(&sent).clone();
/// assert_eq!(arrived.to_string(), "[1 1]");
/// assert_eq!(sent.compare(&arrived), CausalOrder::Before);
///
/// // Alice's next event is concurrent with Bob's receive event.
/// assert_eq!(alice.tick().compare(&arrived), CausalOrder::Concurrent);
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Vector {
    node: NodeId,
    latest: VectorStamp,
}

impl Vector {
    /// Creates the initial clock of `node` in a system of `nodes` nodes.
    pub fn new(node: NodeId, nodes: usize) -> Self {
        let width = nodes.max(node.index() + 1);
        Self { node, latest: VectorStamp(vec![0; width].into()) }
    }

    /// Timestamps a local or send event.
    pub fn tick(&mut self) -> &VectorStamp {
        // A deserialised clock may lack an entry for its own node, in which case nothing is incremented.
        if let Some(own) = self.latest.0.get_mut(self.node.index()) {
            // A forged timestamp may have raised the entry to its maximum.
            *own = own.saturating_add(1);
        }
        &self.latest
    }

    /// Timestamps the receipt of a message with timestamp `seen`.
    pub fn merge(&mut self, seen: &VectorStamp) -> &VectorStamp {
        raise(&mut self.latest.0, &seen.0);
        self.tick()
    }

    /// Returns the timestamp of the latest event, or all zeros before the first.
    pub fn latest(&self) -> &VectorStamp {
        &self.latest
    }
}

impl LogicalClock for Vector {
    type Stamp = VectorStamp;

    fn new(node: NodeId, nodes: usize) -> Self {
        Self::new(node, nodes)
    }

    fn stamp_local(&mut self, _wall: WallReading) -> VectorStamp {
        self.tick().clone()
    }

    fn stamp_receive(&mut self, _wall: WallReading, seen: &VectorStamp) -> VectorStamp {
        self.merge(seen).clone()
    }

    fn stamp_receives(&mut self, _wall: WallReading, seen: &[VectorStamp]) -> VectorStamp {
        for seen in seen {
            raise(&mut self.latest.0, &seen.0);
        }
        self.tick().clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn stamp(entries: &[u32]) -> VectorStamp {
        VectorStamp(entries.into())
    }

    #[test]
    fn vector_timestamps_distinguish_causal_from_concurrent_events() {
        // a sends to b, b to c, and d only to c. The expected values follow Mattern's rules.
        let mut clocks: Vec<_> = NodeId::first(4).map(|node| Vector::new(node, 4)).collect();
        let a1 = clocks[0].tick().clone();
        let b1 = clocks[1].merge(&a1).clone();
        let b2 = clocks[1].tick().clone();
        let d1 = clocks[3].tick().clone();
        let c1 = clocks[2].merge(&d1).clone();
        let c2 = clocks[2].merge(&b2).clone();
        let shown = [&a1, &b1, &b2, &d1, &c1, &c2].map(ToString::to_string);
        assert_eq!(shown, ["[1 0 0 0]", "[1 1 0 0]", "[1 2 0 0]", "[0 0 0 1]", "[0 0 1 1]", "[1 2 2 1]"]);
        assert_eq!(a1.compare(&c2), CausalOrder::Before);
        assert_eq!(c2.compare(&d1), CausalOrder::After);
        assert_eq!(a1.compare(&c1), CausalOrder::Concurrent);
    }

    #[test]
    fn missing_entries_count_as_zero() {
        assert_eq!(stamp(&[1]), stamp(&[1, 0, 0]));
        assert_eq!(stamp(&[1]).compare(&stamp(&[1, 0, 2])), CausalOrder::Before);
        assert_eq!(stamp(&[2, 1]).compare(&stamp(&[3])), CausalOrder::Concurrent);
        assert_eq!(stamp(&[]).partial_cmp(&stamp(&[0])), Some(Ordering::Equal));
        let mut narrow = Vector::new(NodeId(0), 1);
        assert_eq!(narrow.merge(&stamp(&[4, 9])), &stamp(&[5]));
    }

    #[test]
    fn timestamp_serialises_as_a_plain_list() {
        let stamp = stamp(&[1, 0, 300]);
        let bytes = postcard::to_vec(&stamp).expect("a list of numbers");
        assert_eq!(bytes, [3, 1, 0, 0xac, 0x02], "a length, and one byte for each small count");
        assert_eq!(serde_json::to_string(&stamp).expect("a list of numbers"), "[1,0,300]");
    }

    #[test]
    fn long_vectors_print_without_zero_entries() {
        let mut entries = vec![0; 60];
        (entries[4], entries[17]) = (1, 3);
        assert_eq!(stamp(&entries).to_string(), "[4:1 17:3]");
    }

    #[test]
    fn forged_maximum_timestamp_saturates_the_entry() {
        let mut clock = Vector::new(NodeId(0), 2);
        assert_eq!(clock.merge(&stamp(&[u32::MAX, 0])), &stamp(&[u32::MAX, 0]));
    }
}
