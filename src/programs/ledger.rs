//! An account that takes part in a distributed snapshot.
//!
//! # What it does
//! Stations send each other payments. For a snapshot, either every station records its balance on a command
//! from the scene, or one does so and sends a marker on each of its links. A station that receives its first
//! marker records its balance and sends markers too. It then counts the payments that arrive on each link
//! before that link's marker, because they were in flight. All stations report to the first one, which
//! computes the total.
//!
//! # The assumption it breaks
//! That the nodes' states at one moment are the whole state of the system.
//!
//! # What to look for
//! Payments sent before and after a marker. The total is wrong if a link reorders a payment and a marker.
//!
//! # Sources
//! K. M. Chandy, L. Lamport, *Distributed Snapshots: Determining Global States of Distributed Systems*
//! (1985).

mod channels;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

use lightcone_engine::base::NodeId;
use lightcone_engine::rule;
use lightcone_engine::sim::{Actor, Card, Context, Item, Order};
use serde::{Deserialize, Serialize};

use self::channels::Channel;
pub use self::channels::{FifoStation, Packet};
use crate::ProgramEntry;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "ledger",
    title: "Station with a ledger",
    effect: "exchanges payments, and records its balance when a snapshot marker arrives",
    doc: lightcone_engine::module_doc!("ledger.rs"),
};

/// The command to make a payment, and the label of that payment. [`payment`] encodes the command's argument.
pub const PAYS: &str = "pays";

/// The command to record the balance for a snapshot. Also the label of that event, followed by the balance.
pub const WRITES_DOWN: &str = "writes down";

/// The user's command to start the snapshot. Unlike [`WRITES_DOWN`], it has no effect at all when it comes too late.
const START: &str = "snapshot";

/// The label of a received payment that the snapshot counts as in flight. It is followed by the amount.
pub const UNDER_WAY: &str = "was under way:";

/// The label of the snapshot's total.
pub const SUM: &str = "sum";

/// The label of the interval in which a station waits for markers.
pub const LISTENS: &str = "listens";

/// The disk key of a station's state.
const STATE: &str = "log";

/// Encodes the recipient and amount of a payment as a command argument.
pub fn payment(to: NodeId, amount: u32) -> u64 {
    u64::from(to.0) << 32 | u64::from(amount)
}

/// Decodes the result of [`payment`].
pub const fn split_payment(argument: u64) -> (NodeId, u32) {
    (NodeId((argument >> 32) as u16), argument as u32)
}

/// One node's account balance and its part of a distributed snapshot: the recorded balance and the payments
/// that were in flight to it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ledger {
    /// The current balance.
    pub has: u32,
    /// The balance recorded for the snapshot, or `None` before the snapshot.
    pub written: Option<u32>,
    /// The total amount that the snapshot counts as in flight to this node. A payment counts if it arrives
    /// after this node recorded its balance, but before the sender's snapshot marker.
    pub under_way: u32,
    /// The nodes whose snapshot marker has not arrived yet.
    open: BTreeSet<NodeId>,
}

impl Ledger {
    /// Creates a ledger with the balance `has` and no snapshot.
    pub const fn new(has: u32) -> Self {
        Self { has, written: None, under_way: 0, open: BTreeSet::new() }
    }

    /// Starts this node's part of the snapshot by saving its current balance. `lines` lists the nodes whose
    /// payments count as in flight until their snapshot marker arrives.
    pub fn write_down(&mut self, lines: impl IntoIterator<Item = NodeId>) {
        self.written = Some(self.has);
        self.open = lines.into_iter().collect();
    }

    /// Credits a payment, and returns whether the snapshot counts it as in flight.
    pub fn take(&mut self, from: NodeId, amount: u32) -> bool {
        self.has = self.has.saturating_add(amount);
        let was_under_way = self.open.contains(&from);
        if was_under_way {
            self.under_way = self.under_way.saturating_add(amount);
        }
        was_under_way
    }

    /// Stops recording payments from the node `from`, whose snapshot marker has arrived.
    pub fn close(&mut self, from: NodeId) {
        self.open.remove(&from);
    }

    /// Returns whether the balance has been recorded and all snapshot markers have arrived.
    pub fn is_complete(&self) -> bool {
        self.written.is_some() && self.open.is_empty()
    }
}

/// A message of the snapshot protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Talk {
    /// A payment of the given amount.
    Pay(u32),
    /// A snapshot marker. The sender's later messages are not part of the snapshot.
    Marker,
    /// A node's contribution to the snapshot total: its recorded balance plus the payments that were in
    /// flight to it.
    Report(u32),
}

impl Talk {
    /// Sends `payload`, which is this message or a packet that contains it, under this message's label.
    fn send_as(self, to: NodeId, payload: &impl Serialize, cx: &mut Context<'_>) {
        match self {
            Self::Pay(amount) => cx.send_nth(to, PAYS, amount, payload),
            Self::Marker => cx.send(to, "marker", payload),
            Self::Report(total) => cx.send_nth(to, "report", total, payload),
        }
    }
}

/// A node that exchanges payments and takes part in a distributed snapshot.
#[derive(Clone, Debug, Serialize)]
pub struct Station {
    me: NodeId,
    nodes: usize,
    sends_markers: bool,
    ledger: Ledger,
    has_reported: bool,
    /// The nodes' contributions to the snapshot total received so far, including this node's own. Only node 0
    /// collects them.
    reports: Vec<u32>,
    sum: Option<u32>,
    #[serde(skip)]
    recovers: bool,
    /// The user's command to pay each node, whose argument is the amount.
    #[serde(skip)]
    transfers: &'static [&'static str],
    /// The reliable channel to each node. Empty if messages are sent directly.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    channels: Vec<Channel>,
}

impl Station {
    /// Creates one of `nodes` stations, with the initial balance `has`. `sends_markers` enables
    /// Chandy-Lamport markers.
    pub fn new(me: NodeId, nodes: usize, has: u32, sends_markers: bool) -> Self {
        let (ledger, reports) = (Ledger::new(has), Vec::new());
        Self {
            me,
            nodes,
            sends_markers,
            ledger,
            has_reported: false,
            reports,
            sum: None,
            recovers: false,
            transfers: &[],
            channels: Vec::new(),
        }
    }

    /// Sets whether the station keeps its state on disk, so that it survives a crash.
    #[must_use]
    pub fn with_recovery(self, recovers: bool) -> Self {
        Self { recovers, ..self }
    }

    /// Names the user's command to pay each node, in the order of their IDs.
    #[must_use]
    pub fn with_transfers(self, transfers: &'static [&'static str]) -> Self {
        Self { transfers, ..self }
    }

    /// Pays `amount` if the balance covers it, and returns whether it did.
    fn pay(&mut self, (to, amount): (NodeId, u32), cx: &mut Context<'_>) -> bool {
        let Some(left) = self.ledger.has.checked_sub(amount) else { return false };
        rule!(cx, "pay", amount, receiver = to, recorded = self.ledger.written);
        rule!(cx, if self.ledger.written.is_none() { "before" } else { "after" });
        self.ledger.has = left;
        self.send(to, Talk::Pay(amount), cx);
        true
    }

    fn save(&self, cx: &mut Context<'_>) {
        if self.recovers {
            cx.persist(STATE, &(&self.ledger, self.has_reported, &self.reports, self.sum, &self.channels));
        }
    }

    fn send(&mut self, to: NodeId, talk: Talk, cx: &mut Context<'_>) {
        match self.channels.get_mut(to.index()) {
            Some(channel) => channel.send(to, talk, cx),
            None => talk.send_as(to, &talk, cx),
        }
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
            cx.begin(LISTENS, None);
            self.others().for_each(|node| self.send(node, Talk::Marker, cx));
        }
        self.report(cx);
    }

    /// Sends this node's recorded balance plus its in-flight payments to node 0, which adds up the snapshot.
    /// Does nothing if the local snapshot is incomplete or already reported.
    fn report(&mut self, cx: &mut Context<'_>) {
        if !self.ledger.is_complete() || std::mem::replace(&mut self.has_reported, true) {
            return;
        }
        cx.end(LISTENS, None);
        let total = self.ledger.written.unwrap_or(0).saturating_add(self.ledger.under_way);
        match self.me {
            NodeId(0) => self.add(total, cx),
            _ => self.send(NodeId(0), Talk::Report(total), cx),
        }
    }

    fn add(&mut self, total: u32, cx: &mut Context<'_>) {
        self.reports.push(total);
        rule!(cx, "report", amount = total, received = self.reports.len(), processes = self.nodes);
        if self.reports.len() == self.nodes {
            let sum = self.reports.iter().fold(0_u32, |sum, &total| sum.saturating_add(total));
            self.sum = Some(sum);
            rule!(cx, "sum", sum);
            cx.decide_nth(SUM, sum);
        } else {
            rule!(cx, "wait");
        }
    }

    fn receive(&mut self, from: NodeId, talk: Talk, cx: &mut Context<'_>) {
        let recorded = self.ledger.written;
        match talk {
            Talk::Pay(amount) => {
                rule!(cx, "payment", amount, recorded, recording = &self.ledger.open);
                if self.ledger.open.contains(&from) && !cx.keeps("in-transit") {
                    rule!(cx, "in-transit");
                    self.ledger.has = self.ledger.has.saturating_add(amount);
                } else if self.ledger.take(from, amount) {
                    rule!(cx, "in-transit");
                    let received = cx.received();
                    cx.about(received).local_nth(UNDER_WAY, amount);
                } else {
                    rule!(cx, if recorded.is_none() { "before" } else { "after" });
                }
            }
            Talk::Marker => {
                rule!(cx, "marker", recorded, recording = &self.ledger.open);
                if recorded.is_none() {
                    rule!(cx, "first", stock = self.ledger.has);
                    self.write_down(cx);
                } else if self.ledger.open.contains(&from) {
                    rule!(
                        cx,
                        "close",
                        remaining = self.ledger.open.len() - 1,
                        inTransit = self.ledger.under_way
                    );
                    rule!(cx, if self.ledger.open.len() > 1 { "wait" } else { "complete" });
                } else {
                    rule!(cx, "repeated");
                }
                self.ledger.close(from);
                self.report(cx);
            }
            Talk::Report(total) => self.add(total, cx),
        }
        self.save(cx);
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

    fn start(&mut self, cx: &mut Context<'_>) {
        rule!(cx, "start");
        if let Some(saved) = cx.disk(STATE) {
            (self.ledger, self.has_reported, self.reports, self.sum, self.channels) = saved;
        }
        if !self.ledger.open.is_empty() {
            cx.begin(LISTENS, None);
        }
    }

    fn message(&mut self, from: NodeId, talk: Talk, cx: &mut Context<'_>) {
        self.receive(from, talk, cx);
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        let what = order.what.as_str();
        let is_obeyed = match what {
            WRITES_DOWN | START if self.ledger.written.is_none() => {
                rule!(cx, "snapshot", stock = self.ledger.has, markers = self.sends_markers);
                rule!(cx, if self.sends_markers { "initiate" } else { "fixed-time" });
                self.write_down(cx);
                true
            }
            PAYS => self.pay(split_payment(order.number), cx),
            START => return,
            _ if let Some(to) = self.transfers.iter().position(|it| *it == what) => {
                let amount = u32::try_from(order.number).unwrap_or(u32::MAX);
                if to == self.me.index() || !self.pay((NodeId(to as u16), amount), cx) {
                    return;
                }
                true
            }
            _ => false,
        };
        // Stored runs have a write after every other command, even one that is refused.
        if !is_obeyed {
            rule!(cx, "refused");
        }
        self.save(cx);
    }
}
