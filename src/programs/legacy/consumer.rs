//! A consumer that applies a broker's records one by one, before, after or atomically with committing their
//! offsets.
//!
//! # What it does
//! The consumer fetches the record after the last committed one. For at-most-once delivery it commits first,
//! and applies the record once the broker has acknowledged the commit. For at-least-once delivery it applies
//! the record first. An idempotent consumer persists the result and the record's key in one write, and skips
//! known keys. With transactions, it sends the result and the offset to the broker in one message, which it
//! repeats until it is acknowledged.
//!
//! # The assumption it breaks
//! That doing the work and reporting it as done are one atomic step.
//!
//! # What to look for
//! A crash between the two steps. A record is then either committed but never applied, or applied and
//! delivered again.
//!
//! # Sources
//! Kleppmann, *Designing Data-Intensive Applications* (2017), chapter 11, "Fault tolerance". Kafka's KIP-98
//! (2016).

use lightcone_engine::base::{Duration, MonotonicReading, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, TimerId};
use serde::Serialize;

use crate::ProgramEntry;
use crate::log_broker::{APPLIED, Policy, Topic};
use crate::thruster::Keys;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "consumer",
    title: "Consumer",
    effect: "applies records from a broker, and commits its offset",
    doc: lightcone_engine::module_doc!("consumer.rs"),
};

/// The number of keys that an idempotent consumer remembers for deduplication.
const WINDOW: usize = 1_000;

const POLL: TimerId = TimerId::new("poll", 0);

/// A consumer that applies records from a log broker and commits its offset.
#[derive(Clone, Debug, Serialize)]
pub struct Consumer {
    broker: NodeId,
    policy: Policy,
    /// The interval at which an unanswered request is repeated.
    poll: Duration,
    /// The time at which the consumer last started, which identifies its session.
    session: MonotonicReading,
    /// The offset of the next record, or `None` until the broker has sent a record.
    next: Option<u32>,
    /// The offset and key of the record whose commit is waiting for an acknowledgement, if any.
    open: Option<(u32, u32)>,
    /// The keys of the applied records, which are also persisted.
    keys: Keys,
    /// The key of the last applied record. Used only for display.
    #[serde(skip)]
    last_applied: Option<u32>,
}

impl Consumer {
    /// Creates a consumer of `broker` that repeats unanswered requests at the interval `poll`.
    pub fn new(broker: NodeId, policy: Policy, poll: Duration) -> Self {
        Self {
            broker,
            policy,
            poll,
            session: MonotonicReading(0),
            next: None,
            open: None,
            keys: Keys::default(),
            last_applied: None,
        }
    }

    /// Sends the pending commit or transaction, or else a fetch. `is_again` marks the message as a retry.
    fn send_request(&self, is_again: bool, cx: &mut Context<'_>) {
        cx.again(is_again);
        match (self.open, self.policy) {
            (Some((offset, key)), Policy::Transactions) => {
                cx.send_nth(self.broker, "transaction", key, &Topic::Transaction { offset, key });
            }
            (Some((offset, _)), _) => self.commit(offset + 1, cx),
            (None, _) => {
                cx.send(self.broker, "fetch", &Topic::Fetch { offset: self.next, session: self.session });
            }
        }
        cx.set_timer(POLL, self.poll);
    }

    fn apply(&mut self, key: u32, cx: &mut Context<'_>) {
        self.last_applied = Some(key);
        cx.local_nth(APPLIED, key);
    }

    fn commit(&self, offset: u32, cx: &mut Context<'_>) {
        cx.send_nth(self.broker, "commit", offset, &Topic::Commit { offset });
    }

    fn record(&mut self, offset: u32, key: u32, cx: &mut Context<'_>) {
        if self.open.is_some() || self.next.is_some_and(|next| next != offset) {
            return;
        }
        self.next = Some(offset + 1);
        match self.policy {
            Policy::AtMostOnce | Policy::Transactions => {
                self.open = Some((offset, key));
                return self.send_request(false, cx);
            }
            Policy::AtLeastOnce => self.apply(key, cx),
            Policy::IdempotentConsumer if self.keys.contains(key) => cx.local_nth("already has", key),
            Policy::IdempotentConsumer => {
                self.last_applied = Some(key);
                self.keys.insert(key, WINDOW);
                cx.persist(APPLIED, &self.keys);
            }
        }
        // If this commit is lost, the next one covers it.
        self.commit(offset + 1, cx);
        self.send_request(false, cx);
    }

    fn committed(&mut self, committed: u32, cx: &mut Context<'_>) {
        let Some((offset, key)) = self.open.filter(|(offset, _)| *offset < committed) else { return };
        self.open = None;
        if self.policy == Policy::AtMostOnce {
            self.apply(key, cx);
        }
        self.next = Some(offset + 1);
        self.send_request(false, cx);
    }
}

impl Actor for Consumer {
    type Message = Topic;

    fn start(&mut self, cx: &mut Context<'_>) {
        self.session = cx.monotonic();
        self.keys = cx.disk(APPLIED).unwrap_or_default();
        self.send_request(false, cx);
    }

    fn message(&mut self, _: NodeId, message: Topic, cx: &mut Context<'_>) {
        match message {
            Topic::Record { session, offset, key } if session == self.session => {
                self.record(offset, key, cx);
            }
            Topic::Committed { offset } => self.committed(offset, cx),
            _ => {}
        }
    }

    fn timer(&mut self, _: TimerId, cx: &mut Context<'_>) {
        self.send_request(true, cx);
    }

    fn card(&self, card: &mut Card) {
        // With transactions the broker holds the results.
        if self.policy != Policy::Transactions {
            card.maybe("last applied", self.last_applied);
        }
        if self.policy == Policy::IdempotentConsumer {
            card.keys("keys on disk", self.keys.iter(), 1);
        }
        card.maybe("offset", self.next.map(|next| next.to_string()));
        match self.policy {
            Policy::AtMostOnce | Policy::AtLeastOnce => card.effects("database", APPLIED),
            Policy::IdempotentConsumer => card.keys("database", self.keys.iter(), 1),
            Policy::Transactions => {}
        }
    }
}
