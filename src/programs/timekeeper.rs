//! A node that maintains a Lamport clock or a vector clock, and displays each merge on its card.
//!
//! # What it does
//! A command causes either a local event or a message to another node. Every event increments the node's own
//! counter. A message carries the sender's counters, and the receiver first takes the element-wise maximum. A
//! Lamport clock is the special case of a single counter that every node treats as its own.
//!
//! # The assumption it breaks
//! That ordering events needs the time of day.
//!
//! # What to look for
//! After a receive, the card shows the new clock, the message's timestamp and the previous clock.
//!
//! # Sources
//! Lamport 1978, "Time, Clocks, and the Ordering of Events in a Distributed System"; Mattern 1989, "Virtual
//! Time and Global States of Distributed Systems".

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Actor, Card, Context, Item, Order};
use serde::Serialize;

use crate::ProgramEntry;
use crate::counts::spaced;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "timekeeper",
    title: "Timekeeper",
    effect: "stamps its events and messages with a Lamport clock or a vector clock",
    doc: lightcone_engine::module_doc!("timekeeper.rs"),
};

/// A scripted node that maintains a Lamport clock or a vector clock.
#[derive(Clone, Debug, Serialize)]
pub struct Timekeeper {
    counts: Vec<u32>,
    /// The index of the counter that this node's events increment.
    own: usize,
    /// The two inputs of the last clock merge: the received timestamp, and this node's previous clock value.
    /// `None` unless the last event was a receive. Used only for display.
    #[serde(skip)]
    merged: Option<[Vec<u32>; 2]>,
}

impl Timekeeper {
    /// Creates a node with a Lamport clock.
    pub fn lamport() -> Self {
        Self { counts: vec![0], own: 0, merged: None }
    }

    /// Creates the node `me`, with a vector clock of `nodes` entries.
    pub fn vector(me: NodeId, nodes: usize) -> Self {
        Self { counts: vec![0; nodes], own: me.index(), merged: None }
    }

    fn tick(&mut self) {
        self.counts[self.own] = self.counts[self.own].saturating_add(1);
    }
}

impl Actor for Timekeeper {
    type Message = Vec<u32>;

    fn card(&self, card: &mut Card) {
        card.vector("clock", self.counts.iter().copied().map(u64::from), Some(self.own));
        for (index, label) in ["got", "had"].into_iter().enumerate() {
            match &self.merged {
                Some(merged) => card.vector(label, merged[index].iter().copied().map(u64::from), None),
                None => card.value(label, Item::default()),
            }
        }
    }

    fn chip(&self, sent: &Vec<u32>) -> Option<Item> {
        Some(Item::new(spaced(sent.iter().copied())))
    }

    fn message(&mut self, _from: NodeId, got: Vec<u32>, _cx: &mut Context<'_>) {
        let had = self.counts.clone();
        for (count, &other) in self.counts.iter_mut().zip(&got) {
            *count = other.max(*count);
        }
        self.tick();
        self.merged = Some([got, had]);
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        self.tick();
        self.merged = None;
        match u16::try_from(order.number) {
            Ok(to) => cx.send(NodeId(to), &order.what, &self.counts),
            Err(_) => cx.local(&order.what),
        }
    }
}
