//! A reliable sender with TCP-style retransmission and congestion control.
//!
//! # What it does
//! The sender generates frames periodically. It keeps as many in flight as the congestion window allows, and
//! queues the rest. Acknowledgements are cumulative. A frame is retransmitted after three duplicate
//! acknowledgements, or after the timeout of RFC 6298. Each loss shrinks the window.
//!
//! # The assumption it breaks
//! That a reliable stream bounds the delay. Everything arrives eventually, but there is no limit on when.
//!
//! # What to look for
//! The time from `made 7` to `delivered 7`, and how it varies between frames. After a loss, later frames wait
//! at the receiver, and unsent frames wait at the sender because the window has been halved.
//!
//! # Sources
//! Congestion control: RFC 5681, and RFC 6582 for retransmission during recovery. The timer: RFC 6298.

mod window;

use std::collections::VecDeque;

use lightcone_engine::base::{Duration, MonotonicReading, NodeId};
use lightcone_engine::sim::{Card, Context, Incoming, Item, Program, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;
use crate::datagrams::{FRAME, Pace};
use crate::detectors::Rfc6298;
use crate::multiplexer::Frame;
use window::Window;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "stream",
    title: "Sender of a stream",
    effect: "retransmits unacknowledged frames, within a congestion window",
    doc: lightcone_engine::module_doc!("stream.rs"),
};

/// The label of the event in which the sender generates a frame.
pub const MADE: &str = "made";

/// The label of a retransmitted frame.
pub const AGAIN: &str = "retry";

const NEXT: TimerId = TimerId::new("next", 0);
const LOST: TimerId = TimerId::new("timeout", 0);

/// A cumulative acknowledgement from a stream's receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ack {
    /// The number of the first frame that the receiver is missing.
    pub missing: u32,
}

/// The initial slow-start threshold, in frames.
const THRESHOLD: u32 = 16;
/// The retransmission timeout before any round trip has been measured.
const INITIAL_RTO: Duration = Duration::secs(1);
const MIN_RTO: Duration = Duration::millis(200);
/// The number of duplicate acknowledgements that triggers a fast retransmit.
const DUPLICATE_ACK_THRESHOLD: u32 = 3;

/// A reliable sender with TCP-style retransmission and congestion control.
#[derive(Clone, Debug, Serialize)]
pub struct Stream {
    by_way_of: NodeId,
    pace: Pace,
    /// The number of frames generated, including those not yet sent.
    made: u32,
    sent: u32,
    window: Window,
    timer: Rfc6298,
    /// The unacknowledged frames, in the order sent.
    under_way: VecDeque<Sent>,
    /// The number of consecutive duplicate acknowledgements.
    same: u32,
    /// During loss recovery, the last frame that had been sent when the loss was detected. Otherwise `None`.
    recovers_to: Option<u32>,
}

/// A frame that has been sent but not acknowledged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
struct Sent {
    nth: u32,
    at: MonotonicReading,
    was_repeated: bool,
}

impl Stream {
    /// Creates a sender whose frames go through the node `by_way_of`.
    pub fn new(by_way_of: NodeId, pace: Pace) -> Self {
        Self {
            by_way_of,
            pace,
            made: 0,
            sent: 0,
            window: Window::new(THRESHOLD),
            timer: Rfc6298::new(4_000, MIN_RTO, INITIAL_RTO),
            under_way: VecDeque::new(),
            same: 0,
            recovers_to: None,
        }
    }

    /// Sends as many queued frames as the congestion window allows.
    fn send(&mut self, cx: &mut Context<'_>) {
        while self.sent < self.made && self.under_way.len() < self.window.frames() as usize {
            self.sent += 1;
            let nth = self.sent;
            if self.under_way.is_empty() {
                cx.set_timer(LOST, self.timer.patience());
            }
            self.under_way.push_back(Sent { nth, at: cx.monotonic(), was_repeated: false });
            cx.send_nth(self.by_way_of, FRAME, nth, &Frame { from: cx.me(), nth });
        }
    }

    /// Retransmits the oldest unacknowledged frame.
    fn send_again(&mut self, cx: &mut Context<'_>) {
        if let Some(first) = self.under_way.front_mut() {
            first.was_repeated = true;
            let nth = first.nth;
            let frame = Frame { from: cx.me(), nth };
            cx.again(true).send_nth(self.by_way_of, AGAIN, nth, &frame);
        }
    }

    /// Handles an acknowledgement of all frames before `missing`.
    fn acknowledged(&mut self, missing: u32, cx: &mut Context<'_>) {
        let mut newest = None;
        while let Some(&first) = self.under_way.front()
            && first.nth < missing
        {
            newest = Some(first);
            self.under_way.pop_front();
            // The window grows during recovery from a timeout, but stays halved during fast recovery.
            if self.recovers_to.is_none() || self.window.is_below_threshold() {
                self.window.grow();
            }
        }
        if let Some(Sent { at, was_repeated, .. }) = newest {
            self.timer.heard(cx.monotonic().since(at), was_repeated);
        }
        self.same = 0;
        match self.recovers_to {
            // A partial acknowledgement: the retransmitted frame arrived, but another is missing (RFC 6582,
            // section 3.2).
            Some(last) if missing <= last => self.send_again(cx),
            Some(_) => self.recovers_to = None,
            None => {}
        }
        match self.under_way.is_empty() {
            true => cx.cancel_timer(LOST),
            false => cx.set_timer(LOST, self.timer.patience()),
        }
    }

    /// Handles a duplicate acknowledgement. The third in a row starts fast recovery, unless a recovery is in
    /// progress.
    fn on_duplicate_ack(&mut self, cx: &mut Context<'_>) {
        self.same += 1;
        if self.same == DUPLICATE_ACK_THRESHOLD && self.recovers_to.is_none() {
            self.recovers_to = Some(self.sent);
            self.window.halve(self.under_way.len() as u32);
            self.send_again(cx);
        }
    }
}

impl Program for Stream {
    fn start(&mut self, cx: &mut Context<'_>) {
        let gap = self.pace.gap(cx);
        cx.set_timer(NEXT, gap);
    }

    fn message(&mut self, _: NodeId, incoming: &Incoming<'_>, cx: &mut Context<'_>) {
        let Some(Ack { missing }) = incoming.read() else { return };
        match self.under_way.front() {
            Some(first) if missing > first.nth => self.acknowledged(missing, cx),
            Some(first) if missing == first.nth => self.on_duplicate_ack(cx),
            _ => {}
        }
        self.send(cx);
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        if timer == NEXT {
            self.made += 1;
            cx.local_nth(MADE, self.made);
            let gap = self.pace.gap(cx);
            cx.set_timer(NEXT, gap);
            return self.send(cx);
        }
        self.timer.timed_out();
        self.window.collapse(self.under_way.len() as u32);
        self.recovers_to = Some(self.sent);
        self.same = 0;
        self.send_again(cx);
        if !self.under_way.is_empty() {
            cx.set_timer(LOST, self.timer.patience());
        }
    }

    fn explain(&self, incoming: &Incoming<'_>) -> Option<serde_json::Value> {
        incoming.explain::<Frame>().or_else(|| incoming.explain::<Ack>())
    }

    fn card(&self, card: &mut Card) {
        card.count("sent", self.sent);
        card.queue("unacked", self.under_way.iter().map(|sent| sent.nth.to_string()));
        card.count("window", self.window.frames());
        card.timer("timeout", &LOST);
    }

    fn chip(&self, sent: &Incoming<'_>) -> Option<Item> {
        sent.read().map(Frame::chip)
    }
}
