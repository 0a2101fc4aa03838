//! Passes on a warning of debris, and stamps each event with a Lamport clock and a vector clock.
//!
//! # What it does
//! It sends only when ordered to. Each message carries both stamps of its send, and the warning if the sender has it.
//!
//! # The assumption it breaks
//! That what one node knows, the others know too.
//!
//! # What to look for
//! The warning and the stamps travel together, so the vector of an event tells whether the node could have had the warning.
//!
//! # Sources
//! Lamport 1978, "Time, Clocks, and the Ordering of Events in a Distributed System"; Mattern 1989, "Virtual Time and Global
//! States of Distributed Systems".

use lightcone_engine::base::NodeId;
use lightcone_engine::clocks::{Lamport, LamportStamp, LogicalClock, Vector, VectorStamp};
use lightcone_engine::sim::{Card, Context, Incoming, Order, Program};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "lookout",
    title: "Lookout",
    effect: "relays a warning with Lamport and vector timestamps",
    doc: lightcone_engine::module_doc!("lookout.rs"),
};

/// How many nodes run it.
pub const NODES: usize = 4;
/// The order and label of the sighting.
pub const SEES: &str = "sees debris";
/// The order and label of the event at which the warning is needed.
pub const MEETS: &str = "meets debris";
/// The order to send a report to the node of its number, and the label of one without the warning.
pub const REPORT: &str = "report";
/// The same with a photo attached.
pub const PHOTO: &str = "photo";
/// The label of a report with the warning.
pub const WARNING: &str = "warning";

/// 4 KiB. serde's arrays have at most 32 items.
type Photo = [[[u8; 32]; 32]; 4];

/// Both stamps of an event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stamp {
    /// The vector clock's.
    pub vector: [u8; NODES],
    /// The Lamport clock's.
    pub lamport: u8,
}

/// A message. All fields are plain bytes, so a flipped bit can alter a stamp but never garble the message.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Report {
    /// The stamp of its send.
    pub stamp: Stamp,
    /// The flag in all eight bits, of which the majority counts.
    warning: u8,
}

impl Report {
    /// Reads a payload, with or without a photo.
    pub fn read(incoming: &Incoming<'_>) -> Option<Self> {
        if incoming.bytes().len() > size_of::<Photo>() {
            incoming.read::<(Self, Photo)>().map(|(report, _)| report)
        } else {
            incoming.read()
        }
    }
}

/// A logical clock that can be part of a node's memory.
pub trait NodeClock<S>: LogicalClock<Stamp = S> + Clone + Serialize + Send + Sync + 'static {}

impl<S, C: LogicalClock<Stamp = S> + Clone + Serialize + Send + Sync + 'static> NodeClock<S> for C {}

/// The program and its memory. The clocks are parameters, so that the harness can be tried on faulty ones.
#[derive(Clone, Debug, Serialize)]
pub struct Lookout<L = Lamport, V = Vector> {
    lamport: L,
    vector: V,
    is_warned: bool,
    /// The stamp of each of its events.
    pub stamps: Vec<Stamp>,
    /// Whether it had the warning when it met the debris.
    pub has_dodged: bool,
}

impl<L: NodeClock<LamportStamp>, V: NodeClock<VectorStamp>> Lookout<L, V> {
    /// A node before its first event.
    pub fn new(me: NodeId) -> Self {
        let (lamport, vector) = (L::new(me, NODES), V::new(me, NODES));
        Self { lamport, vector, is_warned: false, stamps: Vec::new(), has_dodged: false }
    }

    /// Stamps an event, which is a receive if there is a stamp that it `got`.
    fn stamp(&mut self, got: Option<Stamp>, cx: &Context<'_>) -> Stamp {
        let (lamport, vector) = match got {
            Some(got) => (
                self.lamport.stamp_receive(cx.wall(), &LamportStamp(got.lamport.into())),
                self.vector.stamp_receive(cx.wall(), &VectorStamp(got.vector.map(u32::from).into())),
            ),
            None => (self.lamport.stamp_local(cx.wall()), self.vector.stamp_local(cx.wall())),
        };
        let byte = |count: u64| u8::try_from(count).unwrap_or(u8::MAX);
        let vector = std::array::from_fn(|node| byte(vector.of(NodeId(node as u16)).into()));
        let stamp = Stamp { vector, lamport: byte(lamport.0) };
        self.stamps.push(stamp);
        stamp
    }
}

impl<L: NodeClock<LamportStamp>, V: NodeClock<VectorStamp>> Program for Lookout<L, V> {
    fn card(&self, card: &mut Card) {
        let stamp = self.stamps.last().copied().unwrap_or_default();
        card.value(WARNING, if self.is_warned { "yes" } else { "no" });
        card.vector("vector", stamp.vector.map(u64::from), Some(card.me().index()));
        card.count("Lamport", stamp.lamport);
    }

    fn message(&mut self, _from: NodeId, incoming: &Incoming<'_>, cx: &mut Context<'_>) {
        let report = Report::read(incoming);
        self.is_warned |= report.is_some_and(|report| report.warning.count_ones() > u8::BITS / 2);
        self.stamp(report.map(|report| report.stamp), cx);
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        let what: &str = &order.what;
        self.is_warned |= what == SEES;
        self.has_dodged |= what == MEETS && self.is_warned;
        let report =
            Report { stamp: self.stamp(None, cx), warning: if self.is_warned { u8::MAX } else { 0 } };
        let to = NodeId((order.number % NODES as u64) as u16);
        match what {
            PHOTO => cx.send(to, PHOTO, &(report, Photo::default())),
            REPORT => cx.send(to, if self.is_warned { WARNING } else { REPORT }, &report),
            _ => cx.local(&order.what),
        }
    }

    fn explain(&self, incoming: &Incoming<'_>) -> Option<serde_json::Value> {
        serde_json::to_value(Report::read(incoming)?).ok()
    }
}
