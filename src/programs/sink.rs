//! A receiver that delivers datagrams on arrival, or reassembles a stream in order.
//!
//! # What it does
//! A datagram is delivered as soon as it arrives. A stream's frame is buffered until all earlier frames have
//! been delivered, and is acknowledged with the number of the first missing frame. Frames from other senders
//! are discarded.
//!
//! # The assumption it breaks
//! That data can be used as soon as it arrives. In a stream, a frame that has arrived must wait for an
//! earlier one that has not.
//!
//! # What to look for
//! `delivered 7` long after frame 7 arrived, because it waited for the retransmission of frame 6.
//!
//! # Sources
//! Cumulative acknowledgements: RFC 9293, section 3.4.

use std::collections::BTreeSet;

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Card, Context, Incoming, Program};
use serde::Serialize;

use crate::ProgramEntry;
use crate::multiplexer::Frame;
use crate::stream::Ack;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "sink",
    title: "Sink",
    effect: "delivers datagrams on arrival and streams in order",
    doc: lightcone_engine::module_doc!("sink.rs"),
};

/// The label of the event in which a frame is delivered.
pub const DELIVERED: &str = "delivered";

/// The label of the acknowledgement of a stream's frame.
pub const ACK: &str = "ack";

/// A receiver that delivers datagrams on arrival, or reassembles a stream in order.
#[derive(Clone, Debug, Serialize)]
pub struct Sink {
    /// The sender whose frames are delivered. Frames from other nodes are discarded.
    of: NodeId,
    is_stream: bool,
    /// The number of the first frame that is missing.
    missing: u32,
    /// The numbers of the buffered frames that arrived out of order.
    early: BTreeSet<u32>,
    delivered: u32,
}

impl Sink {
    /// Creates a receiver for the sender `target`, which sends a stream if `is_stream` is true and datagrams
    /// otherwise.
    pub fn new(target: NodeId, is_stream: bool) -> Self {
        Self { of: target, is_stream, missing: 1, early: BTreeSet::new(), delivered: 0 }
    }

    fn deliver(&mut self, nth: u32, cx: &mut Context<'_>) {
        self.delivered += 1;
        cx.local_nth(DELIVERED, nth);
    }
}

impl Program for Sink {
    fn message(&mut self, _: NodeId, incoming: &Incoming<'_>, cx: &mut Context<'_>) {
        let Some(Frame { from, nth }) = incoming.read() else { return };
        if from != self.of {
            return;
        }
        if !self.is_stream {
            return self.deliver(nth, cx);
        }
        if nth >= self.missing {
            self.early.insert(nth);
        }
        while self.early.remove(&self.missing) {
            self.deliver(self.missing, cx);
            self.missing += 1;
        }
        cx.reply().send_nth(self.of, ACK, self.missing, &Ack { missing: self.missing });
    }

    fn explain(&self, incoming: &Incoming<'_>) -> Option<serde_json::Value> {
        incoming.explain::<Frame>().or_else(|| incoming.explain::<Ack>())
    }

    fn card(&self, card: &mut Card) {
        card.count(format!("from {}", card.name(self.of)), self.delivered);
        if self.is_stream {
            card.value("waits for", self.missing.to_string());
            card.queue("held back", self.early.iter().map(u32::to_string));
        }
    }
}
