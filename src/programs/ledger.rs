//! Holds a share of something, pays from it and is paid, and writes down what it has when a picture of all shares is taken.
//!
//! # What it does
//! Payments go over lines. Either everyone writes down its share on an order of the scene, or one does and sends a marker
//! over each of its lines: whoever gets its first marker writes down its share and sends markers of its own. From then on it
//! counts what still comes over a line that has not brought a marker, for that was under way. Each reports to the first
//! station, which adds up.
//!
//! # The assumption it breaks
//! That what several nodes have at one time is all there is.
//!
//! # What to look for
//! Payments in front of a marker and behind it. A line that lets them overtake each other makes the sum wrong.
//!
//! # Sources
//! K. M. Chandy, L. Lamport, *Distributed Snapshots: Determining Global States of Distributed Systems* (1985).

use std::collections::BTreeSet;

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Actor, Card, Context, Item, Order};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "ledger",
    title: "Station with a ledger",
    effect: "exchanges payments, and records its balance when a snapshot marker arrives",
    doc: lightcone_engine::module_doc!("ledger.rs"),
};

/// The order to pay; its number is made by [`payment`]. The word beside the payment.
pub const PAYS: &str = "pays";

/// The order to write down what it has, and the word beside that, with the amount.
pub const WRITES_DOWN: &str = "writes down";

/// What stands beside the arrival of a payment that was under way when the picture was taken, with the amount.
pub const UNDER_WAY: &str = "was under way:";

/// What stands beside the result.
pub const SUM: &str = "sum";

/// The number of an order to pay this much to a node.
pub fn payment(to: NodeId, amount: u32) -> u64 {
    u64::from(to.0) << 32 | u64::from(amount)
}

/// A share, and what is written down of it and of the lines that lead to its owner.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Ledger {
    /// What it has now.
    pub has: u32,
    /// What it had when it wrote that down.
    pub written: Option<u32>,
    /// What it has counted since on lines that had not brought a marker.
    pub under_way: u32,
    /// The nodes whose lines have not.
    open: BTreeSet<NodeId>,
}

impl Ledger {
    /// A share of this size, of which nothing is written down.
    pub const fn new(has: u32) -> Self {
        Self { has, written: None, under_way: 0, open: BTreeSet::new() }
    }

    /// Writes down what it has, and listens to the lines of these nodes from now on.
    pub fn write_down(&mut self, lines: impl IntoIterator<Item = NodeId>) {
        self.written = Some(self.has);
        self.open = lines.into_iter().collect();
    }

    /// Takes in a payment; whether it was under way when the picture was taken.
    pub fn take(&mut self, from: NodeId, amount: u32) -> bool {
        self.has = self.has.saturating_add(amount);
        let was_under_way = self.open.contains(&from);
        if was_under_way {
            self.under_way = self.under_way.saturating_add(amount);
        }
        was_under_way
    }

    /// A marker came over the line of this node.
    pub fn close(&mut self, from: NodeId) {
        self.open.remove(&from);
    }

    /// Whether everything is written down.
    pub fn is_complete(&self) -> bool {
        self.written.is_some() && self.open.is_empty()
    }
}

/// What stations say to each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Talk {
    /// So much is yours now.
    Pay(u32),
    /// What I send from here on is not in the picture.
    Marker,
    /// What I have written down, and what was under way to me.
    Report(u32),
}

/// The program and its memory.
#[derive(Clone, Debug, Serialize)]
pub struct Station {
    me: NodeId,
    nodes: usize,
    sends_markers: bool,
    ledger: Ledger,
    has_reported: bool,
    /// What the others and it have reported, at the first station.
    reports: Vec<u32>,
    sum: Option<u32>,
}

impl Station {
    /// One of so many stations with this share, and whether pictures are taken by markers.
    pub fn new(me: NodeId, nodes: usize, has: u32, sends_markers: bool) -> Self {
        let (ledger, reports) = (Ledger::new(has), Vec::new());
        Self { me, nodes, sends_markers, ledger, has_reported: false, reports, sum: None }
    }

    fn others(&self) -> impl Iterator<Item = NodeId> + use<> {
        let me = self.me;
        NodeId::first(self.nodes).filter(move |&node| node != me)
    }

    fn write_down(&mut self, cx: &mut Context<'_>) {
        let lines = self.others().filter(|_| self.sends_markers);
        self.ledger.write_down(lines);
        cx.local_nth(WRITES_DOWN, self.ledger.has);
        if self.sends_markers {
            cx.begin("listens", None);
            self.others().for_each(|node| cx.send(node, "marker", &Talk::Marker));
        }
        self.report(cx);
    }

    /// Reports to the first station once everything is written down.
    fn report(&mut self, cx: &mut Context<'_>) {
        if !self.ledger.is_complete() || std::mem::replace(&mut self.has_reported, true) {
            return;
        }
        cx.end("listens", None);
        let total = self.ledger.written.unwrap_or(0).saturating_add(self.ledger.under_way);
        match self.me {
            NodeId(0) => self.add(total, cx),
            _ => cx.send_nth(NodeId(0), "report", total, &Talk::Report(total)),
        }
    }

    fn add(&mut self, total: u32, cx: &mut Context<'_>) {
        self.reports.push(total);
        if self.reports.len() == self.nodes {
            let sum = self.reports.iter().fold(0_u32, |sum, &total| sum.saturating_add(total));
            self.sum = Some(sum);
            cx.decide_nth(SUM, sum);
        }
    }
}

impl Actor for Station {
    type Message = Talk;

    fn card(&self, card: &mut Card) {
        let fuel = |amount: u32| format!("{amount} kg");
        card.value("stock", fuel(self.ledger.has));
        card.maybe("wrote down", self.ledger.written.map(fuel));
        if self.sends_markers {
            card.maybe("under way", self.ledger.written.map(|_| fuel(self.ledger.under_way)));
        }
        if self.me == NodeId(0) {
            card.maybe(SUM, self.sum.map(fuel));
        }
    }

    fn chip(&self, sent: &Talk) -> Option<Item> {
        Some(match sent {
            Talk::Pay(amount) => Item::new(format!("{amount} kg")).coloured(2),
            Talk::Marker => Item::new("marker").coloured(0),
            Talk::Report(total) => Item::new(format!("report {total}")).coloured(1),
        })
    }

    fn message(&mut self, from: NodeId, talk: Talk, cx: &mut Context<'_>) {
        match talk {
            Talk::Pay(amount) => {
                if self.ledger.take(from, amount) {
                    let received = cx.received();
                    cx.about(received).local_nth(UNDER_WAY, amount);
                }
            }
            Talk::Marker => {
                if self.ledger.written.is_none() {
                    self.write_down(cx);
                }
                self.ledger.close(from);
                self.report(cx);
            }
            Talk::Report(total) => self.add(total, cx),
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        match order.what.as_str() {
            WRITES_DOWN if self.ledger.written.is_none() => self.write_down(cx),
            PAYS => {
                let (to, amount) = (NodeId((order.number >> 32) as u16), order.number as u32);
                if let Some(left) = self.ledger.has.checked_sub(amount) {
                    self.ledger.has = left;
                    cx.send_nth(to, PAYS, amount, &Talk::Pay(amount));
                }
            }
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::VecDeque;

    use super::*;

    const A: usize = 0;
    const B: usize = 1;

    /// Two stations with 100 each, and the lines between them.
    struct Pair {
        ledgers: [Ledger; 2],
        /// What is under way from each: a payment or a marker.
        lines: [VecDeque<Option<u32>>; 2],
    }

    impl Pair {
        fn write_down(&mut self, who: usize) {
            self.ledgers[who].write_down([NodeId(1 - who as u16)]);
            self.lines[who].push_back(None);
        }

        /// What comes next from a station arrives, or what is behind that.
        fn arrive(&mut self, from: usize, overtakes: bool) {
            let to = 1 - from;
            match self.lines[from].remove(usize::from(overtakes)).expect("something is under way") {
                Some(amount) => {
                    self.ledgers[to].take(NodeId(from as u16), amount);
                }
                None => {
                    if self.ledgers[to].written.is_none() {
                        self.write_down(to);
                    }
                    self.ledgers[to].close(NodeId(from as u16));
                }
            }
        }

        /// `rec`: A writes down what it has. `A>B 30`: it pays. `↓A>B`: the next of that line arrives, `↓↓` the one behind.
        fn run(steps: &str) -> [u32; 3] {
            let mut pair = Self { ledgers: [const { Ledger::new(100) }; 2], lines: Default::default() };
            for step in steps.split(", ") {
                let from = if step.contains("A>B") { A } else { B };
                if step == "rec" {
                    pair.write_down(A);
                } else if step.starts_with('↓') {
                    pair.arrive(from, step.starts_with("↓↓"));
                } else {
                    let amount = step[4..].parse().expect("an amount");
                    pair.ledgers[from].has -= amount;
                    pair.lines[from].push_back(Some(amount));
                }
            }
            assert!(pair.ledgers.iter().all(Ledger::is_complete), "{steps}");
            let written = |who: usize| pair.ledgers[who].written.expect("it is complete");
            [written(A), written(B), pair.ledgers[A].under_way + pair.ledgers[B].under_way]
        }
    }

    #[test]
    fn a_picture_adds_up_unless_something_overtakes_a_marker() {
        for (steps, expected) in [
            ("rec, ↓A>B, ↓B>A", [100, 100, 0]),
            ("A>B 30, rec, ↓A>B, ↓A>B, ↓B>A", [70, 130, 0]),
            ("rec, A>B 30, ↓A>B, ↓A>B, ↓B>A", [100, 100, 0]),
            ("rec, B>A 20, ↓A>B, ↓B>A, ↓B>A", [100, 80, 20]),
            ("B>A 20, rec, ↓B>A, ↓A>B, ↓B>A", [100, 80, 20]),
            ("rec, A>B 30, B>A 20, ↓A>B, ↓B>A, ↓B>A, ↓A>B", [100, 80, 20]),
            ("A>B 30, ↓A>B, rec, ↓A>B, B>A 5, ↓B>A, ↓B>A", [70, 130, 0]),
            ("rec, B>A 20, ↓A>B, ↓↓B>A, ↓B>A", [100, 80, 0]),
            ("rec, A>B 30, ↓↓A>B, ↓A>B, ↓B>A", [100, 130, 0]),
            ("A>B 30, rec, ↓↓A>B, ↓A>B, ↓B>A", [70, 100, 0]),
        ] {
            assert_eq!(Pair::run(steps), expected, "{steps}");
        }
    }
}
