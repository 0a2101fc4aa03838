//! Dotted version vectors, which track the versions of a record so that no unseen write is lost.
//!
//! They order the writes of a replicated store rather than events, and use no physical time.
//!
//! # What it does
//! Every write gets a *dot*: the replica that accepted it, and a sequence number. A read returns the values
//! and a *context*: one counter per replica, which summarises the writes that those values reflect. A writer
//! passes the context back with the new value. The replica then drops exactly the values that the writer had
//! seen, and keeps those written in the meantime as *siblings* of the new one. When two replicas merge, each
//! keeps a value unless the other has seen it and dropped it. So a write replaces the writes that it has
//! seen, and concurrent writes survive until a client reads them all and writes a reconciled value.
//!
//! # What it can't tell
//! Which sibling is the right one: the application must decide. A write without a prior read replaces
//! nothing, so a careless client accumulates siblings. A context records what a writer was *shown*, not
//! whether the writer took it into account.
//!
//! # What to look for
//! Two stations update one record concurrently. With last-writer-wins, one update is silently lost; here, the
//! next read returns both. When a third station reads both and writes, there is one value again. The dots are
//! essential: with a plain version vector per value, two clients that write through the same replica
//! overwrite each other.
//!
//! # Sources
//! Nuno Preguiça, Carlos Baquero, Paulo Sérgio Almeida, Victor Fonte and Ricardo Gonçalves, "Dotted Version
//! Vectors: Logical Clocks for Optimistic Replication", 2010. The same authors, "Scalable and Accurate
//! Causality Tracking for Eventually Consistent Stores", DAIS 2014, for the set of siblings with one context.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::base::NodeId;

/// The unique ID of a write: the replica that accepted it, and its sequence number there.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Dot {
    /// The replica that accepted the write.
    pub node: NodeId,
    /// The write's sequence number at its replica, starting at 1.
    pub nth: u32,
}

/// A version vector of the writes that a reader has seen: for each replica, all writes up to a sequence
/// number.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Context(BTreeMap<NodeId, u32>);

impl Context {
    /// Returns whether this context includes the write `dot`.
    pub fn covers(&self, dot: Dot) -> bool {
        self.seen_of(dot.node) >= dot.nth
    }

    /// Returns how many writes of the replica `node` this context includes.
    pub fn seen_of(&self, node: NodeId) -> u32 {
        self.0.get(&node).copied().unwrap_or(0)
    }

    /// Extends this context with all writes that `other` includes.
    pub fn merge(&mut self, other: &Self) {
        for (&node, &nth) in &other.0 {
            let seen = self.0.entry(node).or_default();
            *seen = nth.max(*seen);
        }
    }
}

/// The values of one record at one replica. There is more than one only after concurrent writes.
///
/// [`merge`](Self::merge) is commutative, associative and idempotent, so replicas converge regardless of the
/// order in which they exchange state. A value is dropped only once the replica knows of a write whose
/// context covers it.
///
/// ```
/// use lightcone_engine::base::NodeId;
/// use lightcone_engine::clocks::{Context, Siblings};
///
/// let (one, two) = (NodeId(0), NodeId(1));
/// let mut here = Siblings::default();
/// here.write(one, &Context::default(), "attitude 10°");
///
/// // Two clients read the same value and write, through the same replica.
/// let seen = here.context().clone();
/// here.write(one, &seen, "attitude 12°");
/// here.write(one, &seen, "attitude 15°");
/// assert_eq!(here.values().collect::<Vec<_>>(), [&"attitude 12°", &"attitude 15°"]);
///
/// // Another replica receives both values, and a client resolves the conflict there.
/// let mut there = Siblings::default();
/// there.merge(&here);
/// let seen = there.context().clone();
/// there.write(two, &seen, "attitude 13°");
/// here.merge(&there);
/// assert_eq!(here.values().collect::<Vec<_>>(), [&"attitude 13°"]);
///
/// // A client that writes without reading first replaces no value.
/// here.write(one, &Context::default(), "attitude 0°");
/// assert_eq!(here.values().count(), 2);
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Siblings<T> {
    context: Context,
    /// The values with their dots, sorted by dot.
    values: Vec<(Dot, T)>,
}

impl<T> Default for Siblings<T> {
    fn default() -> Self {
        Self { context: Context::default(), values: Vec::new() }
    }
}

impl<T> Siblings<T> {
    /// Applies a write at the replica `node` from a client that had read `context`, and returns the write's
    /// dot.
    ///
    /// A replica must write under its own ID and keep its counter across crashes. If a dot is issued twice,
    /// one of the two writes is lost.
    pub fn write(&mut self, node: NodeId, context: &Context, value: T) -> Dot {
        self.erase(context);
        // A forged context may already hold the maximum sequence number.
        let dot = Dot { node, nth: self.context.seen_of(node).saturating_add(1) };
        self.context.0.insert(node, dot.nth);
        self.put(dot, value);
        dot
    }

    /// Deletes the values that `context` covers, keeping those that the client had not seen.
    pub fn erase(&mut self, context: &Context) {
        self.values.retain(|(dot, _)| !context.covers(*dot));
        self.context.merge(context);
    }

    /// Merges another replica's version of the record into this one.
    pub fn merge(&mut self, other: &Self)
    where
        T: Clone,
    {
        self.values.retain(|(dot, _)| other.has(*dot) || !other.context.covers(*dot));
        for (dot, value) in &other.values {
            if !self.context.covers(*dot) {
                self.put(*dot, value.clone());
            }
        }
        self.context.merge(&other.context);
    }

    /// Returns the values sorted by dot, an order that is the same at every replica.
    pub fn values(&self) -> impl Iterator<Item = &T> {
        self.values.iter().map(|(_, value)| value)
    }

    /// Returns each value with the dot that identifies its write.
    pub fn dotted(&self) -> impl Iterator<Item = (Dot, &T)> {
        self.values.iter().map(|(dot, value)| (*dot, value))
    }

    /// Returns the causal context of these values, which a client passes back with its next write.
    pub fn context(&self) -> &Context {
        &self.context
    }

    fn has(&self, dot: Dot) -> bool {
        self.values.binary_search_by_key(&dot, |(own, _)| *own).is_ok()
    }

    fn put(&mut self, dot: Dot, value: T) {
        match self.values.binary_search_by_key(&dot, |(own, _)| *own) {
            Ok(index) => self.values[index].1 = value,
            Err(index) => self.values.insert(index, (dot, value)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn named(node: u16, nth: u32) -> Dot {
        Dot { node: NodeId(node), nth }
    }

    #[test]
    fn concurrent_writes_through_one_replica_are_both_kept() {
        // Two clients write through one server `r`, the second without having seen the first. A third
        // replaces both, and then a write arrives that had seen only the first.
        let r = NodeId(0);
        let mut server = Siblings::default();
        assert_eq!(server.write(r, &Context::default(), 'v'), named(0, 1));
        let first_only = server.context().clone();
        assert_eq!(server.write(r, &Context::default(), 'w'), named(0, 2));
        let both = server.context().clone();
        assert_eq!(server.dotted().collect::<Vec<_>>(), [(named(0, 1), &'v'), (named(0, 2), &'w')]);
        server.write(r, &both, 'x');
        server.write(r, &first_only, 'y');
        assert_eq!(server.values().collect::<String>(), "xy");
    }

    #[test]
    fn erased_value_does_not_reappear_after_a_merge() {
        let (r, s) = (NodeId(0), NodeId(1));
        let (mut here, mut there) = (Siblings::default(), Siblings::default());
        here.write(r, &Context::default(), 'v');
        there.merge(&here);
        let seen = here.context().clone();
        here.erase(&seen);
        there.write(s, &Context::default(), 'w');
        here.merge(&there);
        assert_eq!(here.values().collect::<String>(), "w");
    }

    #[test]
    fn siblings_round_trip_through_json_and_postcard() {
        let mut record = Siblings::default();
        record.write(NodeId(3), &Context::default(), "v".to_owned());
        let text = serde_json::to_string(&record).expect("plain data");
        assert_eq!(serde_json::from_str::<Siblings<String>>(&text).expect("as written"), record);
        let bytes = postcard::to_vec(&record).expect("plain data");
        assert_eq!(postcard::from_bytes::<Siblings<String>>(&bytes).expect("as written"), record);
    }

    #[test]
    fn forged_version_vector_does_not_overflow_the_write_counter() {
        let mut record = Siblings::default();
        let forged = Context(BTreeMap::from([(NodeId(0), u32::MAX)]));
        record.write(NodeId(0), &forged, 'v');
        record.write(NodeId(0), &Context::default(), 'w');
        assert_eq!(record.values().collect::<String>(), "w");
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod laws;
