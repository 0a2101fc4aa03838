//! The transport layer between the programs and the network: what each sender may have to resend, and what each
//! receiver has accepted or holds back.
//!
//! A message's number among those between the same two nodes serves as its sequence number and its counter.
//! In an ordered transport, a crash ends a node's connections, and later messages use new ones. A connection that a
//! sender has given up on stays closed until one of its nodes restarts, because programs cannot reconnect.
//!
//! Must not depend on programs, the event queue or the trace.

use std::collections::BTreeMap;

use super::Delivery;
use crate::base::{Duration, MessageId, NodeId, Ratio, TrueTime};
use crate::sim::defences::Defences;
use crate::sim::packet::Packet;

/// The maximum number of times that a message is resent.
pub(crate) const MAX_RESENDS: u8 = 5;

/// The length of a tag: HMAC-SHA-256, truncated to 128 bits.
const TAG_BYTES: usize = 16;
const COUNTER_BYTES: usize = 8;

/// The combined defences of all enabled faults. Each comes with the ID of the first fault that asks for it,
/// under which the trace records its work.
#[derive(Clone, Copy, Default)]
pub(crate) struct Policy {
    /// The shortest of the faults' timeouts.
    pub(crate) resend: Option<(&'static str, Duration)>,
    pub(crate) order: Option<&'static str>,
    pub(crate) tag: Option<&'static str>,
    pub(crate) has_counter: bool,
    pub(crate) acknowledgement_loss: Ratio,
}

impl Policy {
    /// Adds the defences that the fault `by` asks for.
    pub(crate) fn add(&mut self, by: &'static str, asked: Defences) {
        if let Some(timeout) = asked.resend_after {
            let (_, shortest) = self.resend.get_or_insert((by, timeout));
            *shortest = timeout.min(*shortest);
        }
        self.order = self.order.or(asked.is_ordered.then_some(by));
        self.tag = self.tag.or(asked.has_tag.then_some(by));
        self.has_counter |= asked.has_tag && asked.has_counter;
        self.acknowledgement_loss = self.acknowledgement_loss.max(asked.acknowledgement_loss);
    }

    pub(crate) fn does_something(&self) -> bool {
        self.resend.is_some() || self.order.is_some() || self.tag.is_some()
    }

    /// Returns the number of bytes that the tag and the counter add to each message.
    pub(crate) fn tag_bytes(&self) -> usize {
        match (self.tag, self.has_counter) {
            (None, _) => 0,
            (Some(_), false) => TAG_BYTES,
            (Some(_), true) => TAG_BYTES + COUNTER_BYTES,
        }
    }
}

/// A message whose sender has no acknowledgement yet.
#[derive(Clone)]
pub(crate) struct Unacknowledged {
    /// The latest copy, as it left the sender.
    pub(crate) packet: Packet,
    /// The message's fixed travel time, if it has any. An empty list loses every copy.
    pub(crate) travel_times: Option<Box<[Duration]>>,
    pub(crate) resends: u8,
    /// When the sender's timer expires. A queue entry for any other time is stale.
    pub(crate) due: TrueTime,
    /// Whether an acknowledgement is on its way, but too late to prevent the next resend.
    pub(crate) is_answered: bool,
    /// The sequence number at which the message's connection ended, if its sender has crashed. The message is not
    /// resent, but holds up later ones until its timer expires, because a copy may still be in flight.
    pub(crate) connection_end: Option<u32>,
}

impl Unacknowledged {
    pub(crate) fn pair(&self) -> (NodeId, NodeId) {
        (self.packet.from, self.packet.to)
    }
}

/// The sequence numbers of an ordered transport from one node to another.
#[derive(Clone, Copy, Default)]
pub(crate) struct Stream {
    /// The lowest sequence number whose connection is open, or [`GIVEN_UP`].
    pub(crate) open_from: u32,
    /// The sequence number of the sender's next message.
    pub(crate) next: u32,
}

/// The value of [`Stream::open_from`] that closes the connection to all future messages too.
pub(crate) const GIVEN_UP: u32 = u32::MAX;

/// A message that has reached its receiver's transport layer.
#[derive(Clone)]
pub(crate) struct Arrival {
    pub(crate) delivery: Delivery,
    /// The message whose header this one carries. It differs from the delivered one only for an attacker's copy.
    pub(crate) original: MessageId,
    /// The sender and the receiver of `original`.
    pub(crate) pair: (NodeId, NodeId),
    /// The sequence number of `original`.
    pub(crate) nth: u32,
    pub(crate) at: TrueTime,
}

/// The transport state of all nodes.
#[derive(Clone)]
pub(crate) struct Transport {
    pub(crate) policy: Policy,
    pub(crate) unacknowledged: Vec<Unacknowledged>,
    /// The messages that receivers hold back until the earlier ones have arrived.
    pub(crate) waiting: Vec<Arrival>,
    /// The streams by sender and receiver. Empty unless the transport is ordered.
    pub(crate) streams: BTreeMap<(NodeId, NodeId), Stream>,
    /// The sequence number after the highest one delivered since the receiver's last crash, indexed by
    /// `from * nodes + to`.
    pub(crate) expected: Vec<u32>,
    /// Whether each message has been delivered, indexed by its ID. Later IDs have not. A crash keeps this,
    /// because a counter that is not kept on disk would let every replay pass again.
    pub(crate) accepted: Vec<bool>,
    nodes: usize,
}

impl Transport {
    pub(crate) fn new(nodes: usize) -> Self {
        Self {
            policy: Policy::default(),
            unacknowledged: Vec::new(),
            waiting: Vec::new(),
            streams: BTreeMap::new(),
            expected: vec![0; nodes * nodes],
            accepted: Vec::new(),
            nodes,
        }
    }

    /// Replaces the policy, and drops the state that the new one has no use for.
    pub(crate) fn set_policy(&mut self, policy: Policy) {
        self.policy = policy;
        if policy.resend.is_none() {
            self.unacknowledged.clear();
        }
        if policy.order.is_none() {
            self.streams.clear();
            self.unacknowledged.retain(|it| it.connection_end.is_none());
        }
    }

    /// Returns the index of `message` in `unacknowledged`.
    pub(crate) fn find(&self, message: MessageId) -> Option<usize> {
        self.unacknowledged.iter().position(|it| it.packet.message == message)
    }

    /// Takes note of an acknowledgement that will reach the sender at the time `at`. In an ordered transport, it
    /// also covers every other message between `pair` that the receiver has.
    pub(crate) fn acknowledge(&mut self, message: MessageId, pair: (NodeId, NodeId), at: TrueTime) {
        let mut entries = std::mem::take(&mut self.unacknowledged);
        entries.retain_mut(|entry| {
            let own = entry.packet.message;
            let is_covered = own == message
                || self.policy.order.is_some() && entry.pair() == pair && self.has_received(own);
            entry.is_answered |= is_covered;
            !is_covered || at > entry.due
        });
        self.unacknowledged = entries;
    }

    /// Extends the sender's timer for `packet` by `by`, if that is its latest copy, and returns the new expiry.
    pub(crate) fn postpone(&mut self, packet: &Packet, by: Duration) -> Option<TrueTime> {
        let index = self.find(packet.message)?;
        let entry = Some(&mut self.unacknowledged[index]).filter(|it| it.packet.copy == packet.copy)?;
        entry.due = entry.due + by;
        Some(entry.due)
    }

    /// Returns whether the receiver has delivered `message`, or is holding it back.
    pub(crate) fn has_received(&self, message: MessageId) -> bool {
        self.accepted.get(message.index()) == Some(&true) || self.is_waiting(message)
    }

    /// Returns whether the receiver is holding back a copy of `message`.
    pub(crate) fn is_waiting(&self, message: MessageId) -> bool {
        self.waiting.iter().any(|it| it.original == message)
    }

    /// Returns whether the message with the sequence number `nth` belongs to a connection that has closed.
    pub(crate) fn is_closed(&self, pair: (NodeId, NodeId), nth: u32) -> bool {
        self.streams.get(&pair).is_some_and(|stream| nth < stream.open_from)
    }

    /// Closes the connection for the messages between `pair` with sequence numbers below `end`. Returns the messages
    /// that the receiver never got, and those that it was holding back.
    pub(crate) fn close(&mut self, pair: (NodeId, NodeId), end: u32) -> (Vec<Unacknowledged>, Vec<Arrival>) {
        let stream = self.streams.entry(pair).or_default();
        stream.open_from = stream.open_from.max(end);
        let mut missing =
            Vec::from_iter(self.unacknowledged.extract_if(.., |it| it.pair() == pair && it.packet.nth < end));
        missing.retain(|it| !self.has_received(it.packet.message));
        (missing, self.waiting.extract_if(.., |it| it.pair == pair && it.nth < end).collect())
    }

    /// Returns whether the receiver has delivered this message or a later one since its last crash.
    pub(crate) fn is_past(&self, arrival: &Arrival) -> bool {
        arrival.nth < self.expected[self.index(arrival.pair)]
    }

    /// Returns whether an earlier message is waiting too, or may still arrive.
    pub(crate) fn must_wait(&self, arrival: &Arrival) -> bool {
        let missing = self.expected[self.index(arrival.pair)]..arrival.nth;
        let is_missing = |Unacknowledged { packet, .. }: &Unacknowledged| {
            (packet.from, packet.to) == arrival.pair && missing.contains(&packet.nth)
        };
        self.policy.order.is_some() && self.unacknowledged.iter().any(is_missing)
            || self.waiting.iter().any(|other| other.pair == arrival.pair && other.nth < arrival.nth)
    }

    /// Returns the index in `waiting` of the message between `pair` whose turn has come, if any.
    pub(crate) fn next_in_turn(&self, pair: (NodeId, NodeId)) -> Option<usize> {
        let of_pair = self.waiting.iter().enumerate().filter(|(_, it)| it.pair == pair);
        let (index, first) = of_pair.min_by_key(|(_, it)| it.nth)?;
        (!self.must_wait(first)).then_some(index)
    }

    /// Takes note that a message goes to the receiver's program.
    pub(crate) fn accept(&mut self, arrival: &Arrival) {
        let index = self.index(arrival.pair);
        self.expected[index] = self.expected[index].max(arrival.nth + 1);
        let message = arrival.original.index();
        if self.accepted.len() <= message {
            self.accepted.resize(message + 1, false);
        }
        self.accepted[message] = true;
    }

    /// Clears what a crashed node kept in memory, and returns the messages that it was holding back.
    pub(crate) fn crash(&mut self, node: NodeId) -> Vec<Arrival> {
        self.unacknowledged.retain(|it| it.packet.from != node || self.policy.order.is_some());
        for entry in self.unacknowledged.iter_mut().filter(|it| it.packet.from == node) {
            // A message from before the transport became ordered has no stream.
            let next = self.streams.get(&entry.pair()).map_or(0, |stream| stream.next);
            entry.connection_end.get_or_insert(next.max(entry.packet.nth + 1));
        }
        for from in NodeId::first(self.nodes) {
            let index = self.index((from, node));
            self.expected[index] = 0;
        }
        self.waiting.extract_if(.., |it| it.pair.1 == node).collect()
    }

    fn index(&self, (from, to): (NodeId, NodeId)) -> usize {
        from.index() * self.nodes + to.index()
    }
}
