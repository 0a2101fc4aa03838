//! A broker that stores a log of records and its consumer's committed offset.
//!
//! # What it does
//! The broker appends each produced record to a log on disk, and acknowledges it. A consumer fetches the
//! record at an offset, and waits if there is none yet. It commits its offset, and resumes from there after a
//! restart. The broker can drop records whose sequence number it has seen (an idempotent producer), and can
//! store a result and the next offset in one write (a transaction).
//!
//! # The assumption it breaks
//! None. It connects producers and consumers that have different delivery guarantees.
//!
//! # What to look for
//! The log is written before the acknowledgement is sent. A crash or loss at that point makes the producer
//! resend the record, and without help the broker cannot tell it from a new record with the same content.
//!
//! # Sources
//! J. Kreps, N. Narkhede and J. Rao, *Kafka: a Distributed Messaging System for Log Processing* (2011).
//! Idempotent producers and transactions: Kafka's KIP-98 (2016).

use lightcone_engine::base::{MonotonicReading, NodeId};
use lightcone_engine::sim::{Actor, Card, Context};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "log-broker",
    title: "Log broker",
    effect: "stores a log of records and its consumer's offset",
    doc: lightcone_engine::module_doc!("log_broker.rs"),
};

/// The label that marks a log record as processed. It is used for the local event or disk write in which the
/// record takes effect.
pub const APPLIED: &str = "applied";

/// The label of the broker's ordinary disk writes, such as appending to its log. A write that stores a
/// record's processing result uses `APPLIED` instead.
pub const LOG: &str = "log";

/// A message between producer, broker and consumer. Record keys start at 1, and offsets at 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Topic {
    /// A producer's request to append a record to the log.
    Produce {
        /// The key of the record to append.
        key: u32,
    },
    /// The broker's acknowledgement that a record is in the log.
    Stored {
        /// The key of the stored record.
        key: u32,
    },
    /// A consumer's request for one record.
    Fetch {
        /// The offset to fetch, or `None` to resume from the committed offset after a restart.
        offset: Option<u32>,
        /// The consumer's start time by its own clock, which lets it ignore replies to fetches from before a
        /// crash.
        session: MonotonicReading,
    },
    /// The broker's reply to a fetch.
    Record {
        /// The consumer session that requested the record, identified by its start time.
        session: MonotonicReading,
        /// The record's offset in the log.
        offset: u32,
        /// The record's key.
        key: u32,
    },
    /// A consumer's request to mark all records before `offset` as consumed.
    Commit {
        /// The offset of the next record to consume.
        offset: u32,
    },
    /// A consumer's request to store a record's result and commit its offset atomically.
    Transaction {
        /// The offset of the processed record.
        offset: u32,
        /// The key of the processed record.
        key: u32,
    },
    /// The broker's confirmation of the committed offset.
    Committed {
        /// The offset of the next record to consume.
        offset: u32,
    },
}

/// The delivery guarantee for records, and the mechanism that provides it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Policy {
    /// Each record is sent once, and its offset is committed before it is applied.
    AtMostOnce,
    /// Each record is resent until it is acknowledged, and its offset is committed after it is applied.
    AtLeastOnce,
    /// At-least-once delivery, with deduplication by the consumer. The consumer persists each record's key
    /// together with the result of processing it, so it can recognise a repeat.
    IdempotentConsumer,
    /// The broker drops duplicate records. It also stores the consumer's processing result and commits the
    /// offset in one atomic write.
    Transactions,
}

/// The broker's persistent state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Disk {
    /// The keys of the records, by offset.
    log: Vec<u32>,
    /// The consumer's output, written by transactions: the key of each processed record.
    results: Vec<u32>,
    committed: u32,
}

/// A consumer's request for the record at an offset.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
struct Fetch {
    consumer: NodeId,
    offset: u32,
    session: MonotonicReading,
}

/// A broker that stores a log of records and its consumer's committed offset.
#[derive(Clone, Debug, Serialize)]
pub struct LogBroker {
    policy: Policy,
    disk: Disk,
    /// The fetch that is waiting for a record to be appended, if any.
    waiting: Option<Fetch>,
}

impl LogBroker {
    /// Creates a broker with an empty log.
    pub fn new(policy: Policy) -> Self {
        Self { policy, disk: Disk::default(), waiting: None }
    }

    fn produce(&mut self, from: NodeId, key: u32, cx: &mut Context<'_>) {
        // A producer sends its records in key order.
        let is_known = self.disk.log.last().is_some_and(|&last| key <= last);
        let refuses_known = matches!(self.policy, Policy::AtMostOnce | Policy::Transactions);
        if !(is_known && refuses_known) {
            self.disk.log.push(key);
            cx.persist(LOG, &self.disk);
        }
        if self.policy != Policy::AtMostOnce {
            cx.reply().send_nth(from, "stored", key, &Topic::Stored { key });
        }
        if let Some(fetch) = self.waiting.take() {
            self.fetch(fetch, cx);
        }
    }

    fn fetch(&mut self, fetch: Fetch, cx: &mut Context<'_>) {
        let Fetch { consumer, offset, session } = fetch;
        match self.disk.log.get(offset as usize) {
            Some(&key) => {
                cx.reply().send_nth(consumer, "record", key, &Topic::Record { session, offset, key });
            }
            None => self.waiting = Some(fetch),
        }
    }

    fn commit(&mut self, consumer: NodeId, offset: u32, cx: &mut Context<'_>) {
        if offset > self.disk.committed {
            self.disk.committed = offset;
            cx.persist(LOG, &self.disk);
        }
        self.answer(consumer, cx);
    }

    /// Handles a consumer's transaction: marks the record `key` as processed and advances the committed
    /// offset, in one disk write. A duplicate request has an outdated `offset`, so it is acknowledged but
    /// changes nothing.
    fn transact(&mut self, consumer: NodeId, offset: u32, key: u32, cx: &mut Context<'_>) {
        if offset == self.disk.committed {
            self.disk.results.push(key);
            self.disk.committed += 1;
            cx.persist(APPLIED, &self.disk);
        }
        self.answer(consumer, cx);
    }

    fn answer(&self, consumer: NodeId, cx: &mut Context<'_>) {
        let offset = self.disk.committed;
        cx.reply().send_nth(consumer, "committed", offset, &Topic::Committed { offset });
    }
}

impl Actor for LogBroker {
    type Message = Topic;

    fn start(&mut self, cx: &mut Context<'_>) {
        // The state is persisted under two keys. The copy with the longer log, or else the higher offset, is
        // newer.
        let found: [Disk; 2] = [LOG, APPLIED].map(|place| cx.disk(place).unwrap_or_default());
        let newest = found.into_iter().max_by_key(|disk| (disk.log.len(), disk.committed));
        self.disk = newest.unwrap_or_default();
    }

    fn message(&mut self, from: NodeId, message: Topic, cx: &mut Context<'_>) {
        match message {
            Topic::Produce { key } => self.produce(from, key, cx),
            Topic::Fetch { offset, session } => {
                let offset = offset.unwrap_or(self.disk.committed);
                self.fetch(Fetch { consumer: from, offset, session }, cx);
            }
            Topic::Commit { offset } => self.commit(from, offset, cx),
            Topic::Transaction { offset, key } => self.transact(from, offset, key, cx),
            Topic::Stored { .. } | Topic::Record { .. } | Topic::Committed { .. } => {}
        }
    }

    fn card(&self, card: &mut Card) {
        card.queue("to deliver", self.disk.log.iter().skip(self.disk.committed as usize));
        card.value("offset", self.disk.committed.to_string());
        if self.policy == Policy::Transactions {
            card.keys(APPLIED, &self.disk.results, 1);
        }
        card.keys(LOG, &self.disk.log, 1);
    }
}
