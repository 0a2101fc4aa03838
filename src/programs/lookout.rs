//! Relays a debris warning, and timestamps each event with a Lamport clock and a vector clock.
//!
//! # What it does
//! The node sends only on command. Each message carries both timestamps of its send event, and the warning if
//! the sender has it.
//!
//! # The assumption it breaks
//! That what one node knows, the others know too.
//!
//! # What to look for
//! The warning travels with the timestamps, so an event's vector shows whether the node could have had the
//! warning.
//!
//! # Sources
//! Lamport 1978, "Time, Clocks, and the Ordering of Events in a Distributed System"; Mattern 1989, "Virtual
//! Time and Global States of Distributed Systems".

use lightcone_engine::base::NodeId;
use lightcone_engine::clocks::{Lamport, LamportStamp, LogicalClock, Vector, VectorStamp};
use lightcone_engine::sim::{Card, Context, Incoming, Order, Program};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "lookout",
    title: "Lookout",
    effect: "relays a warning with Lamport and vector timestamps",
    doc: lightcone_engine::module_doc!("lookout.rs"),
};

/// The number of nodes that run this program.
pub const NODES: usize = 4;
/// The command that makes a node spot the debris, and the label of that event.
pub const SEES: &str = "sees debris";
/// The command that makes a node encounter the debris, and the label of that event. The node dodges only if
/// it has been warned.
pub const MEETS: &str = "meets debris";
/// The command to send a report to the node given as its argument. Also the label of a report that carries no
/// debris warning.
pub const REPORT: &str = "report";
/// The command to send a report with a photo attached, and the label of that message.
pub const PHOTO: &str = "photo";
/// The label of a report that carries the debris warning.
pub const WARNING: &str = "warning";

/// A 4 KiB attachment. The arrays are nested because serde supports at most 32 items per array.
type Photo = [[[u8; 32]; 32]; 4];

/// The vector and Lamport timestamps of an event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stamp {
    /// The vector timestamp.
    pub vector: [u8; NODES],
    /// The Lamport timestamp.
    pub lamport: u8,
}

/// A message with timestamps and a debris warning flag. All fields are plain bytes, so a flipped bit can
/// alter a timestamp but cannot make the message undecodable.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Report {
    /// The logical timestamps of the send event.
    pub stamp: Stamp,
    /// The warning flag, repeated in all eight bits and read by majority vote.
    warning: u8,
}

impl Report {
    /// Decodes a report, ignoring any attached photo.
    pub fn read(incoming: &Incoming<'_>) -> Option<Self> {
        if incoming.bytes().len() > size_of::<Photo>() {
            incoming.read::<(Self, Photo)>().map(|(report, _)| report)
        } else {
            incoming.read()
        }
    }
}

/// A logical clock that can be stored in a node's state.
pub trait NodeClock<S>: LogicalClock<Stamp = S> + Clone + Serialize + Send + Sync + 'static {}

impl<S, C: LogicalClock<Stamp = S> + Clone + Serialize + Send + Sync + 'static> NodeClock<S> for C {}

/// A node that relays a debris warning and timestamps its events. It is generic over its clocks, so that the
/// test harness can be checked against faulty ones.
#[derive(Clone, Debug, Serialize)]
pub struct Lookout<L = Lamport, V = Vector> {
    lamport: L,
    vector: V,
    is_warned: bool,
    /// The logical timestamps of each of this node's events.
    pub stamps: Vec<Stamp>,
    /// Whether the node had been warned when it encountered the debris.
    pub has_dodged: bool,
}

impl<L: NodeClock<LamportStamp>, V: NodeClock<VectorStamp>> Lookout<L, V> {
    /// Creates a node with no events and no warning.
    pub fn new(me: NodeId) -> Self {
        let (lamport, vector) = (L::new(me, NODES), V::new(me, NODES));
        Self { lamport, vector, is_warned: false, stamps: Vec::new(), has_dodged: false }
    }

    /// Advances both clocks, and records and returns the new event's timestamps. For a receive event, `got`
    /// holds the message's timestamps.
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
