//! Sends frames as datagrams, without acknowledgements or retransmission.
//!
//! # What it does
//! The sender generates frames at a fixed interval, or at random with that mean interval (a Poisson process),
//! and sends each one immediately. No frame is acknowledged or sent twice.
//!
//! # The assumption it breaks
//! None, because it guarantees nothing. An application that needs reliability must provide it itself.
//!
//! # What to look for
//! A lost frame stays missing, but does not delay the next one. That suits speech, where late data is
//! useless, but not a file transfer.
//!
//! # Sources
//! J. Postel, *User Datagram Protocol*, RFC 768 (1980).

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, TimerId};
use serde::Serialize;

use crate::ProgramEntry;
use crate::multiplexer::Frame;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "datagrams",
    title: "Sender of datagrams",
    effect: "sends frames without acknowledgements or retries",
    doc: lightcone_engine::module_doc!("datagrams.rs"),
};

/// The label of a message that carries a frame.
pub const FRAME: &str = "frame";

const NEXT: TimerId = TimerId::new("next", 0);

/// The schedule on which a sender generates frames.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Pace {
    /// Frames are generated at this fixed interval.
    Even(Duration),
    /// Frames are generated at random, with this mean interval.
    Random(Duration),
}

impl Pace {
    /// Returns the time until the next frame.
    pub(crate) fn gap(self, cx: &mut Context<'_>) -> Duration {
        match self {
            Self::Even(every) => every,
            Self::Random(mean) => Duration(cx.chance("gap").exponential(mean.0)),
        }
    }
}

/// A sender of frames that are neither acknowledged nor retransmitted.
#[derive(Clone, Debug, Serialize)]
pub struct Datagrams {
    by_way_of: NodeId,
    pace: Pace,
    sent: u32,
}

impl Datagrams {
    /// Creates a sender whose frames go through the node `by_way_of`.
    pub fn new(by_way_of: NodeId, pace: Pace) -> Self {
        Self { by_way_of, pace, sent: 0 }
    }
}

impl Actor for Datagrams {
    type Message = Frame;

    fn start(&mut self, cx: &mut Context<'_>) {
        let gap = self.pace.gap(cx);
        cx.set_timer(NEXT, gap);
    }

    fn message(&mut self, _: NodeId, _: Frame, _: &mut Context<'_>) {}

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        self.sent += 1;
        cx.send_nth(self.by_way_of, FRAME, self.sent, &Frame { from: cx.me(), nth: self.sent });
        let gap = self.pace.gap(cx);
        cx.set_timer(timer, gap);
    }

    fn card(&self, card: &mut Card) {
        card.count("sent", self.sent);
    }

    fn chip(&self, sent: &Frame) -> Option<Item> {
        Some(sent.chip())
    }
}
