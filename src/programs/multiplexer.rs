//! Shares one link among several callers, by circuit switching or packet switching.
//!
//! # What it does
//! The link carries one frame per time slot. With circuit switching, the slots rotate among the callers
//! whether or not they have anything to send, and each frame waits for its caller's slot. With packet
//! switching, all frames wait in one queue, and the link is never idle while a frame is waiting. A frame that
//! finds its queue full is dropped.
//!
//! # The assumption it breaks
//! That a link is simply fast or slow. Circuit switching guarantees the delay, whereas with packet switching
//! it depends on the other traffic.
//!
//! # What to look for
//! `empty slot` marks a reserved slot that goes unused while other callers wait. `dropped` is how the queue
//! signals overload.
//!
//! # Sources
//! Slots: time-division multiplexing as in ITU-T G.704. Packets: P. Baran, *On Distributed Communications
//! Networks* (1964); L. Kleinrock, *Communication Nets* (1964).

use std::collections::VecDeque;

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "multiplexer",
    title: "Multiplexer",
    effect: "shares a link between senders, using reserved slots or one queue",
    doc: lightcone_engine::module_doc!("multiplexer.rs"),
};

/// The label of a time slot whose owner has nothing to send.
pub const EMPTY: &str = "empty slot";

/// The label of the event recorded when a frame is dropped because its queue is full.
pub const DROPPED: &str = "dropped";

/// The number of recently dropped frames to display.
const LAST_DROPPED: usize = 4;

const SLOT: TimerId = TimerId::new("slot", 0);

/// A frame sent through a multiplexer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Frame {
    /// The node that originally sent the frame.
    pub from: NodeId,
    /// The sender's sequence number for the frame, starting at 1. Retransmissions keep the number.
    pub nth: u32,
}

impl Frame {
    /// Returns the label for the frame's message arrow, in its sender's colour.
    pub(crate) fn chip(self) -> Item {
        Item::new(format!("frame {}", self.nth)).coloured(self.colour())
    }

    /// Returns the symbol for this frame in a displayed queue or time slot: the first letter of its sender's
    /// name, in the sender's colour.
    fn initial(self, card: &Card) -> Item {
        Item::new(card.name(self.from).chars().take(1).collect::<String>()).coloured(self.colour())
    }

    fn colour(self) -> u32 {
        u32::from(self.from.0) + 1
    }
}

/// The way in which senders share a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Sharing {
    /// Circuit switching: each sender has reserved time slots.
    Circuit,
    /// Packet switching: the frames of all senders wait in one queue.
    Packets,
}

/// The configuration of a shared link.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Line {
    /// The sending nodes, in the order of their time slots.
    pub callers: Vec<NodeId>,
    /// The node at the far end of the link.
    pub to: NodeId,
    /// The time for which one frame occupies the link.
    pub slot: Duration,
    /// The queue capacity in frames: in total with packet switching, and per sender with circuit switching.
    pub room: usize,
    /// Whether the link uses circuit switching or packet switching.
    pub sharing: Sharing,
}

/// A node that forwards the frames of several senders over one shared link.
#[derive(Clone, Debug, Serialize)]
pub struct Multiplexer {
    line: Line,
    /// The waiting frames, in one shared queue or in one queue per sender.
    queues: Vec<VecDeque<Frame>>,
    /// The index of the sender that owns the next time slot.
    turn: usize,
    /// The frame being transmitted, if any.
    on_line: Option<Frame>,
    dropped: u32,
    /// The most recently dropped frames, oldest first. Used only for display.
    #[serde(skip)]
    last_dropped: VecDeque<Frame>,
}

impl Multiplexer {
    /// Creates an idle multiplexer for the link described by `line`.
    pub fn new(line: Line) -> Self {
        let queues = match line.sharing {
            Sharing::Circuit => line.callers.len(),
            Sharing::Packets => 1,
        };
        let (queues, last_dropped) = (vec![VecDeque::new(); queues], VecDeque::new());
        Self { line, queues, turn: 0, on_line: None, dropped: 0, last_dropped }
    }

    /// Ends the current time slot and starts the next, which stays empty if its owner has no frame waiting.
    fn advance_slot(&mut self, cx: &mut Context<'_>) {
        if let Some(frame) = self.on_line.take() {
            self.send(frame, cx);
        }
        self.on_line = self.queues[self.turn].pop_front();
        if self.on_line.is_none() {
            cx.local_nth(EMPTY, self.turn as u32 + 1);
        }
        self.turn = (self.turn + 1) % self.queues.len();
        cx.set_timer(SLOT, self.line.slot);
    }

    /// Starts transmitting the next frame if the link is idle.
    fn transmit_next(&mut self, cx: &mut Context<'_>) {
        if self.on_line.is_none()
            && let Some(frame) = self.queues[0].pop_front()
        {
            self.on_line = Some(frame);
            cx.set_timer(SLOT, self.line.slot);
        }
    }

    fn send(&self, frame: Frame, cx: &mut Context<'_>) {
        cx.send_nth(self.line.to, "frame", frame.nth, &frame);
    }
}

impl Actor for Multiplexer {
    type Message = Frame;

    fn start(&mut self, cx: &mut Context<'_>) {
        if self.line.sharing == Sharing::Circuit {
            cx.set_timer(SLOT, self.line.slot);
        }
    }

    fn message(&mut self, from: NodeId, frame: Frame, cx: &mut Context<'_>) {
        let caller = self.line.callers.iter().position(|&caller| caller == from);
        let (Some(caller), sharing) = (caller, self.line.sharing) else { return };
        let queue = &mut self.queues[if sharing == Sharing::Circuit { caller } else { 0 }];
        // A frame that finds the link idle does not wait, so it needs no queue capacity.
        let is_free = sharing == Sharing::Packets && self.on_line.is_none();
        if queue.len() >= self.line.room && !is_free {
            self.dropped += 1;
            if self.last_dropped.len() == LAST_DROPPED {
                self.last_dropped.pop_front();
            }
            self.last_dropped.push_back(frame);
            return cx.local_nth(DROPPED, frame.nth);
        }
        queue.push_back(frame);
        if sharing == Sharing::Packets {
            self.transmit_next(cx);
        }
    }

    fn timer(&mut self, _: TimerId, cx: &mut Context<'_>) {
        match self.line.sharing {
            Sharing::Circuit => self.advance_slot(cx),
            Sharing::Packets => {
                if let Some(frame) = self.on_line.take() {
                    self.send(frame, cx);
                }
                self.transmit_next(cx);
            }
        }
    }

    fn card(&self, card: &mut Card) {
        let items = |queue: &VecDeque<Frame>, card: &Card| {
            queue.iter().map(|frame| frame.initial(card)).collect::<Vec<_>>()
        };
        let sending = self.on_line.map(|frame| (frame.from, frame.initial(card)));
        if self.line.sharing == Sharing::Packets {
            card.slots("sending", [sending.map(|(_, item)| item)]);
            card.queue("queue", items(&self.queues[0], card));
            card.count(DROPPED, self.dropped);
            return card.keys("last dropped", items(&self.last_dropped, card), LAST_DROPPED);
        }
        let slot = |caller: &NodeId| sending.clone().filter(|(from, _)| from == caller).map(|(_, item)| item);
        card.slots("slots", self.line.callers.iter().map(slot));
        for (&caller, queue) in self.line.callers.iter().zip(&self.queues) {
            card.queue(card.name(caller), items(queue, card));
        }
        card.count(DROPPED, self.dropped);
    }

    fn chip(&self, sent: &Frame) -> Option<Item> {
        Some(sent.chip())
    }
}
