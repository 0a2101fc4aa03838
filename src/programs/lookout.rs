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
/// The command that makes a node spot approaching space debris, so that its later messages carry a warning.
/// Also the label of that event.
pub const SEES: &str = "sees debris";
/// The command that makes space debris reach a node, which dodges only if it has been warned. Also the label
/// of that event.
pub const MEETS: &str = "meets debris";
/// The command to send a timestamped message (report). Its argument is the receiver. Also the label of that
/// message, unless it warns of space debris.
pub const REPORT: &str = "report";
/// The command to send a large message: the usual timestamped report plus a 4 KiB dummy photo. Also the label
/// of that message.
pub const PHOTO: &str = "photo";
/// The label of a message sent by the `report` command if its sender knows of approaching space debris and
/// passes the warning on.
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

/// A message that carries logical timestamps and says whether the sender knows of approaching space debris.
/// All fields are plain bytes, so a flipped bit can alter a timestamp but cannot make the message
/// undecodable.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Report {
    /// The logical timestamps of the send event.
    pub stamp: Stamp,
    /// Whether the sender knows of approaching space debris. To survive a bit flip, the flag is repeated in
    /// all eight bits, and the majority counts.
    warning: u8,
}

impl Report {
    /// Decodes a `Report` from an incoming message, skipping the dummy photo that large messages carry.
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

/// A node that passes on a warning about space debris, and timestamps its events with a Lamport clock (`L`)
/// and a vector clock (`V`).
///
/// The clock types are parameters so that tests can substitute faulty clocks and check that they are caught.
#[derive(Clone, Debug, Serialize)]
pub struct Lookout<L = Lamport, V = Vector> {
    lamport: L,
    vector: V,
    is_warned: bool,
    /// The logical timestamps of each of this node's events.
    pub stamps: Vec<Stamp>,
    /// Whether the node avoided the space debris, which it does only if it was warned before the debris
    /// arrived.
    pub has_dodged: bool,
}

impl<L: NodeClock<LamportStamp>, V: NodeClock<VectorStamp>> Lookout<L, V> {
    /// Creates the node `me`, with fresh clocks and no knowledge of the approaching space debris.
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
