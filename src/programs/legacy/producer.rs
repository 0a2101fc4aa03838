//! A producer that sends each record to a broker, either once or until it is acknowledged.
//!
//! # What it does
//! The command `produce` creates a record whose key is the command's number. For at-most-once delivery, the
//! producer sends it once. Otherwise it adds the record to its outbox on disk, and resends the oldest record
//! until the broker acknowledges it.
//!
//! # The assumption it breaks
//! That a sent message has arrived, and that an unacknowledged one has not.
//!
//! # What to look for
//! The outbox. To retry after a crash, a producer must have persisted its pending records.
//!
//! # Sources
//! The transactional outbox: C. Richardson, *Microservices Patterns* (2018), section 3.3. `acks` and
//! `retries` of Kafka's producer.

use std::collections::VecDeque;

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Order, TimerId};
use serde::Serialize;

use crate::ProgramEntry;
use crate::log_broker::{Policy, Topic};

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "producer",
    title: "Producer",
    effect: "sends records to a broker, either once or until each is acknowledged",
    doc: lightcone_engine::module_doc!("producer.rs"),
};

/// The command to produce a record, and the label of the resulting message.
pub const PRODUCE: &str = "produce";

/// The key of the outbox on the disk.
const OUTBOX: &str = "outbox";

const AGAIN: TimerId = TimerId::new("retry", 0);

/// A producer that sends records to a log broker.
#[derive(Clone, Debug, Serialize)]
pub struct Producer {
    broker: NodeId,
    policy: Policy,
    /// How long to wait for an acknowledgement before resending a record.
    patience: Duration,
    /// The keys of the unacknowledged records, oldest first. They are also persisted.
    outbox: VecDeque<u32>,
}

impl Producer {
    /// Creates a producer for `broker` that retries after `timeout`.
    pub fn new(broker: NodeId, policy: Policy, timeout: Duration) -> Self {
        Self { broker, policy, patience: timeout, outbox: VecDeque::new() }
    }

    /// Sends the oldest record in the outbox, if any. `is_again` marks the message as a retry.
    fn send(&self, is_again: bool, cx: &mut Context<'_>) {
        match self.outbox.front() {
            Some(&key) => {
                cx.again(is_again).send_nth(self.broker, PRODUCE, key, &Topic::Produce { key });
                cx.set_timer(AGAIN, self.patience);
            }
            None => cx.cancel_timer(AGAIN),
        }
    }
}

impl Actor for Producer {
    type Message = Topic;

    fn start(&mut self, cx: &mut Context<'_>) {
        self.outbox = cx.disk(OUTBOX).unwrap_or_default();
        // This is a retry, because the outbox was persisted in the turn that first sent its oldest record.
        self.send(true, cx);
    }

    fn message(&mut self, _: NodeId, message: Topic, cx: &mut Context<'_>) {
        let Topic::Stored { key } = message else { return };
        if self.outbox.front() == Some(&key) {
            self.outbox.pop_front();
            cx.persist(OUTBOX, &self.outbox);
            self.send(false, cx);
        }
    }

    fn timer(&mut self, _: TimerId, cx: &mut Context<'_>) {
        self.send(true, cx);
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        let Ok(key) = u32::try_from(order.number) else { return };
        if order.what != PRODUCE {
            return;
        }
        if self.policy == Policy::AtMostOnce {
            return cx.send_nth(self.broker, PRODUCE, key, &Topic::Produce { key });
        }
        self.outbox.push_back(key);
        cx.persist(OUTBOX, &self.outbox);
        if self.outbox.len() == 1 {
            self.send(false, cx);
        }
    }

    fn card(&self, card: &mut Card) {
        if self.policy == Policy::AtMostOnce {
            return card.value(OUTBOX, "not kept");
        }
        card.queue(OUTBOX, &self.outbox);
        card.timer("retry", &AGAIN);
    }
}
