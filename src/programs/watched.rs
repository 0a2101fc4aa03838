//! A server with one thread for heartbeats and pings, and a separate worker that can get stuck.
//!
//! # What it does
//! The heartbeat thread answers each ping immediately, and can send periodic heartbeats to its watchers. The
//! worker processes and answers requests one at a time. The command `WEDGE` blocks the worker, as in a
//! deadlock, so that requests queue up. The command `MEND` frees it to process the backlog.
//!
//! # The assumption it breaks
//! That a live server can serve requests. There are two threads, and only one is monitored.
//!
//! # What to look for
//! The heartbeats continue unchanged when the worker gets stuck.
//!
//! # Sources
//! Health checks that bypass the request path: Beyer and others, *Site Reliability Engineering* (2016),
//! chapter 22, on processes that are alive but cannot serve.

use std::collections::VecDeque;

use lightcone_engine::base::{Draw, Duration, MonotonicReading, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "watched",
    title: "Watched server",
    effect: "answers pings and sends heartbeats even when its worker is stuck",
    doc: lightcone_engine::module_doc!("watched.rs"),
};

/// The label of a heartbeat.
pub const BEAT: &str = "beat";

/// The label of the worker's reply to a request.
pub const DONE: &str = "done";

/// The command that makes the server stop processing requests, while it still answers pings and sends
/// heartbeats. Also the label of that event.
pub const WEDGE: &str = "gets stuck";

/// The command that makes a stuck server resume processing requests. Also the label of that event.
pub const MEND: &str = "is freed";

const HEART: TimerId = TimerId::new(BEAT, 0);
const WORK: TimerId = TimerId::new("work", 0);

/// A message between a monitor and a monitored server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Word {
    /// A liveness check, which the server answers without involving its worker.
    Ping(Probe),
    /// The reply to a ping.
    Pong(Probe),
    /// A request for the server's worker.
    Work(Probe),
    /// The worker's reply to a completed request.
    Done(Probe),
    /// An unsolicited heartbeat.
    Beat {
        /// The heartbeat's sequence number, starting at 1.
        nth: u32,
    },
}

/// Identifies a ping or request. The reply echoes this value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Probe {
    /// The probing round, starting at 1.
    pub round: u32,
    /// The number of earlier attempts in this round.
    pub attempt: u32,
    /// The sender's clock reading at the time of sending, used to measure the round-trip time.
    pub sent: MonotonicReading,
}

/// A monitored server whose worker can get stuck while pings and heartbeats continue.
#[derive(Clone, Debug, Serialize)]
pub struct Watched {
    /// The heartbeat interval and recipients, or `None` to send no heartbeats.
    beats: Option<(Duration, Vec<NodeId>)>,
    /// The number of heartbeats sent.
    nth: u32,
    /// The time that the worker takes per request.
    works: Duration,
    is_wedged: bool,
    /// The request being processed, followed by the queued ones, each with its sender.
    queue: VecDeque<(NodeId, Probe)>,
    /// The number of pings answered. Used only for display.
    #[serde(skip)]
    pongs: u32,
}

impl Watched {
    /// Creates a server that takes the time `works` per request. `beats` gives the interval and recipients of
    /// its heartbeats, if any.
    pub fn new(works: Duration, beats: Option<(Duration, Vec<NodeId>)>) -> Self {
        Self { beats, nth: 0, works, is_wedged: false, queue: VecDeque::new(), pongs: 0 }
    }

    /// Starts processing the first queued request, unless the worker is stuck.
    fn begin(&self, cx: &mut Context<'_>) {
        if !self.is_wedged && !self.queue.is_empty() {
            cx.set_timer(WORK, self.works);
        }
    }
}

impl Actor for Watched {
    type Message = Word;

    fn start(&mut self, cx: &mut Context<'_>) {
        if let Some((every, _)) = self.beats {
            // A random first delay keeps servers that start together from sending heartbeats together.
            let first = cx.chance(BEAT).between(1, every.0.max(1));
            cx.set_timer(HEART, Duration(first));
        }
    }

    fn message(&mut self, from: NodeId, message: Word, cx: &mut Context<'_>) {
        match message {
            Word::Ping(probe) => {
                self.pongs += 1;
                cx.reply().send_nth(from, "pong", probe.round, &Word::Pong(probe));
            }
            Word::Work(probe) => {
                self.queue.push_back((from, probe));
                if self.queue.len() == 1 {
                    self.begin(cx);
                }
            }
            Word::Pong(_) | Word::Done(_) | Word::Beat { .. } => {}
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        if timer == HEART {
            let Some((every, watchers)) = &self.beats else { return };
            self.nth += 1;
            watchers.iter().for_each(|&watcher| {
                cx.send_nth(watcher, BEAT, self.nth, &Word::Beat { nth: self.nth });
            });
            return cx.set_timer(HEART, *every);
        }
        if self.is_wedged {
            return;
        }
        if let Some((from, probe)) = self.queue.pop_front() {
            cx.reply().send_nth(from, DONE, probe.round, &Word::Done(probe));
        }
        self.begin(cx);
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        let will_be_wedged = order.what == WEDGE;
        if (will_be_wedged || order.what == MEND) && will_be_wedged != self.is_wedged {
            self.is_wedged = will_be_wedged;
            cx.local(&order.what);
            if will_be_wedged {
                cx.begin("worker stuck", None);
                cx.cancel_timer(WORK);
            } else {
                cx.end("worker stuck", None);
                self.begin(cx);
            }
        }
    }

    /// Simulates a Byzantine server by giving a reply or heartbeat a random number.
    fn forge(&self, sent: &mut Word, lie: &mut Draw) -> Option<()> {
        match sent {
            Word::Pong(probe) | Word::Done(probe) => {
                probe.round = lie.between(1, 1_000) as u32;
                Some(())
            }
            Word::Beat { nth } => {
                *nth = lie.between(1, 1_000) as u32;
                Some(())
            }
            Word::Ping(_) | Word::Work(_) => None,
        }
    }

    fn card(&self, card: &mut Card) {
        if self.works > Duration::ZERO {
            let worker = match (self.is_wedged, self.queue.is_empty()) {
                (true, _) => Item::from("stuck").wrong(true),
                (false, true) => "idle".into(),
                (false, false) => "busy".into(),
            };
            card.value("worker", worker);
            card.queue("queue", self.queue.iter().map(|(_, probe)| probe.round));
        }
        if self.beats.is_some() {
            card.count("heartbeats", self.nth);
        }
        card.count("pongs", self.pongs);
    }
}
