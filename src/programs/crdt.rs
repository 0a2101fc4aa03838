//! A state-based CRDT: a grow-only counter of the gifts in a shared cart.
//!
//! # What it does
//! Each replica counts the gifts that it has added in its own entry of a vector, and sends the whole vector to the
//! others. A receiver keeps the maximum of each entry. Any later state makes up for a lost one, so the replicas resend
//! their states regularly and need no acknowledgements.
//!
//! # The assumption it breaks
//! That replicas must coordinate before they accept an update.
//!
//! # What to look for
//! The totals differ during a partition, and agree again after it. A duplicate changes nothing.
//!
//! # Sources
//! M. Shapiro and others, *A Comprehensive Study of Convergent and Commutative Replicated Data Types* (2011).

use std::fmt;

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::rule;
use lightcone_engine::sim::Card;
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;
use crate::net::{self, MAX_NUMBER, Net, Node, item};

/// The program's entry in the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "crdt",
    title: "Grow-only counter",
    effect: "adds to its own entry, and merges the states of other replicas",
    doc: lightcone_engine::module_doc!("crdt.rs"),
};

const RESEND_INTERVAL: Duration = Duration::millis(1500);

/// The disk key of the nanoseconds after which a replica adds its first gift by itself. The plan is on the disk so that a
/// replica which has lost its disk does not carry it out again.
pub const FIRST_GIFT: &str = "first gift";

/// A message of the replicated counter.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Message {
    /// Holds the number of gifts that each replica has added, as far as the sender knows.
    State(Vec<u64>),
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
struct Disk {
    /// The number of gifts that each replica has added.
    counts: Vec<u64>,
    /// The sum of the counts.
    gifts: u64,
    /// The counts with their replicas' names, for display.
    cart: Vec<String>,
}

/// A replica of the counter.
#[derive(Clone, Debug, Serialize)]
pub struct Replica {
    /// The names of all replicas, indexed by their IDs.
    #[serde(skip)]
    names: &'static [&'static str],
    /// Whether a crash erases the counts, because saving them is struck out.
    #[serde(skip)]
    is_volatile: bool,

    disk: Disk,
}

impl Node for Replica {
    type Message = Message;

    fn start(&mut self, cx: &mut Net<'_, '_>) {
        self.is_volatile = cx.is_struck("save-counts");
        self.disk = cx.load();
        self.disk.counts.resize(self.names.len(), 0);
        let own_count = self.disk.counts[cx.me().index()];
        let first_gift = cx.disk(FIRST_GIFT).map(Duration);
        rule!(cx, "start", ownCount = own_count, planned = first_gift.is_some());
        if own_count == 0
            && let Some(after) = first_gift
        {
            rule!(cx, "first");
            cx.timer("add", after);
        }
        cx.timer("resend", RESEND_INTERVAL);
    }

    fn timer(&mut self, name: &str, cx: &mut Net<'_, '_>) {
        if name == "add" {
            self.add(cx);
        } else {
            rule!(cx, "resend", counts = &self.disk.counts[..]);
        }
        if name == "add" || cx.keeps("resend") {
            self.send_state(cx);
        }
        cx.timer("resend", RESEND_INTERVAL);
    }

    fn is_valid(&self, Message::State(theirs): &Message) -> bool {
        theirs.len() == self.names.len() && theirs.iter().all(|count| *count < MAX_NUMBER)
    }

    fn message(&mut self, _from: NodeId, Message::State(theirs): Message, cx: &mut Net<'_, '_>) {
        rule!(cx, "state", theirs = &theirs[..]);
        let old_total = self.disk.gifts;
        for (own, other) in self.disk.counts.iter_mut().zip(theirs) {
            if !cx.guard("max", other < *own) {
                *own = other;
            }
        }
        self.update_cart();
        let total = self.disk.gifts;
        rule!(cx, "state", total, oldTotal = old_total);
        rule!(cx, if total > old_total { "grows" } else { "same" });
        self.save(cx);
        if total != old_total {
            cx.note("total", total);
        }
    }

    fn card(&self, card: &mut Card) {
        card.vector("counts", self.disk.counts.iter().copied(), None);
        card.value("gifts", item(self.disk.gifts));
        card.queue("cart", self.disk.cart.iter().cloned());
        let saved: &[_] = if self.is_volatile { &[] } else { &["counts", "gifts", "cart"] };
        card.on_disk(saved.iter().copied());
    }
}

impl Replica {
    /// Creates one of the replicas `names`.
    pub fn new(names: &'static [&'static str]) -> Self {
        Self { names, is_volatile: false, disk: Disk { counts: vec![0; names.len()], ..Disk::default() } }
    }

    /// Adds a gift. This changes only the replica's own entry, so it needs nobody's agreement.
    fn add(&mut self, cx: &mut Net<'_, '_>) {
        self.disk.counts[cx.me().index()] += 1;
        self.update_cart();
        rule!(cx, "add", counts = &self.disk.counts[..]);
        cx.local("adds a gift");
        self.save(cx);
    }

    fn send_state(&self, cx: &mut Net<'_, '_>) {
        let state = Message::State(self.disk.counts.clone());
        for replica in NodeId::first(self.names.len()) {
            if replica != cx.me() {
                cx.send(replica, &state);
            }
        }
    }

    fn save(&self, cx: &mut Net<'_, '_>) {
        if cx.keeps("save-counts") {
            cx.save(&self.disk);
        }
    }

    fn update_cart(&mut self) {
        let Disk { counts, gifts, cart } = &mut self.disk;
        *gifts = counts.iter().sum();
        *cart = self.names.iter().zip(counts).map(|(name, count)| format!("{name} {count}")).collect();
    }
}

impl net::Message for Message {
    fn label(&self) -> (&'static str, Option<i128>) {
        ("State", None)
    }

    fn forge(&mut self, choice: usize) {
        let Self::State(counts) = self;
        let replica = choice % counts.len();
        counts[replica] += 1;
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self::State(counts) = self;
        write!(f, "State {counts:?}")
    }
}
