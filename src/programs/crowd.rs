//! Many clients that share one link, send requests at random and retry as soon as they time out.
//!
//! # What it does
//! Requests arise at a given mean rate (a Poisson process), and go to the front end. A request that times out
//! is retried immediately, and is abandoned after the last attempt. A rejected request waits for one timeout
//! before it is retried. The front end may limit the number of concurrent requests. The clients then queue
//! the rest, which causes no load.
//!
//! # The assumption it breaks
//! That retries are free. Every attempt adds load, and most retries come when the system is already
//! overloaded.
//!
//! # What to look for
//! A label such as `ask 12` appears a second and a third time. The reply to the first attempt may arrive
//! after the second was sent, in which case the work for the second is wasted.
//!
//! # Sources
//! Load amplified by retries: *Site Reliability Engineering* (Beyer and others 2016), chapter 22, "Addressing
//! Cascading Failures". Failures that outlast their cause: N. Bronson and others, *Metastable Failures in
//! Distributed Systems* (HotOS 2021).

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Order, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "crowd",
    title: "Crowd of clients",
    effect: "sends requests at random times, and retries those that time out",
    doc: lightcone_engine::module_doc!("crowd.rs"),
};

/// The label of each attempt at a request. It is followed by the request number.
pub const ASK: &str = "ask";

/// The label of the reply to a request.
pub const ANSWER: &str = "answer";

/// The label of a reply that rejects a request.
pub const BUSY: &str = "busy";

/// The label of the event recorded when a request succeeds.
pub const SERVED: &str = "served";

/// The label of the event recorded when an unanswered request is abandoned.
pub const GAVE_UP: &str = "gave up";

/// The label of a message that limits the number of concurrent requests.
pub const ROOM: &str = "room";

/// The command that stops the clients from generating new requests.
pub const CLOSE: &str = "close";

const NEXT: TimerId = TimerId::new("next", 0);
const TIMEOUT: &str = "timeout";
const AGAIN: &str = "retry";

/// A message between a group of clients and the front end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Talk {
    /// A client's request for work.
    Ask {
        /// The request number, which the client assigns and reuses for retries.
        request: u32,
        /// Whether the request has high priority.
        is_critical: bool,
    },
    /// The reply to a completed request.
    Answer {
        /// The number of the completed request.
        request: u32,
    },
    /// A rejection of a request because of overload.
    Busy {
        /// The number of the rejected request.
        request: u32,
    },
    /// A new limit on the number of concurrent requests that the clients may send.
    Room {
        /// The maximum number of concurrent requests.
        at_once: u32,
    },
}

/// The request rate and retry policy of a group of clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Habits {
    /// The mean time between two requests.
    pub every: Duration,
    /// The timeout for each attempt.
    pub patience: Duration,
    /// The maximum number of attempts per request.
    pub attempts: u32,
    /// The interval between high-priority requests: with a value of n, every n-th request has high priority.
    pub critical: u32,
}

/// A node that simulates many clients, which send requests at random and retry on timeout.
#[derive(Clone, Debug, Serialize)]
pub struct Crowd {
    front: NodeId,
    habits: Habits,
    /// The number of requests generated so far.
    requests: u32,
    /// The front end's limit on concurrent requests, or `None` if it has not set one.
    room: Option<u32>,
    open: Vec<PendingRequest>,
    served: u32,
    gave_up: u32,
    is_closed: bool,
}

/// A request that has not been answered yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
struct PendingRequest {
    request: u32,
    /// The number of attempts so far, which is 0 while the request is queued at the client.
    attempts: u32,
}

impl Crowd {
    /// Creates a group of clients that send their requests to `front`.
    pub fn new(front: NodeId, habits: Habits) -> Self {
        Self {
            front,
            habits,
            requests: 0,
            room: None,
            open: Vec::new(),
            served: 0,
            gave_up: 0,
            is_closed: false,
        }
    }

    fn schedule_next_request(&self, cx: &mut Context<'_>) {
        let gap = cx.chance("gap").exponential(self.habits.every.0);
        cx.set_timer(NEXT, Duration(gap));
    }

    /// Sends or resends `request` to the front end, and starts its timeout.
    fn ask(&mut self, request: u32, cx: &mut Context<'_>) {
        if let Some(open) = self.open.iter_mut().find(|open| open.request == request) {
            open.attempts += 1;
            let is_critical = request.is_multiple_of(self.habits.critical.max(1));
            cx.again(open.attempts > 1).send_nth(
                self.front,
                ASK,
                request,
                &Talk::Ask { request, is_critical },
            );
            cx.set_timer(TimerId::new(TIMEOUT, request), self.habits.patience);
        }
    }

    /// Sends as many queued requests as the concurrency limit allows.
    fn send_queued(&mut self, cx: &mut Context<'_>) {
        let asked = self.open.iter().filter(|open| open.attempts > 0).count();
        let room = self.room.map_or(usize::MAX, |room| room as usize).saturating_sub(asked);
        let held = self.open.iter().filter(|open| open.attempts == 0).map(|open| open.request);
        let held: Vec<u32> = held.take(room).collect();
        held.into_iter().for_each(|request| self.ask(request, cx));
    }

    /// Removes `request` and cancels its timers. Returns whether it was still pending.
    fn close(&mut self, request: u32, cx: &mut Context<'_>) -> bool {
        let before = self.open.len();
        self.open.retain(|open| open.request != request);
        cx.cancel_timer(TimerId::new(TIMEOUT, request));
        cx.cancel_timer(TimerId::new(AGAIN, request));
        self.open.len() < before
    }

    fn give_up(&mut self, request: u32, cx: &mut Context<'_>) {
        if self.close(request, cx) {
            self.gave_up += 1;
            cx.decide_nth(GAVE_UP, request);
        }
    }
}

impl Actor for Crowd {
    type Message = Talk;

    fn start(&mut self, cx: &mut Context<'_>) {
        self.schedule_next_request(cx);
    }

    fn message(&mut self, _: NodeId, message: Talk, cx: &mut Context<'_>) {
        match message {
            Talk::Answer { request } => {
                if self.close(request, cx) {
                    self.served += 1;
                    cx.decide_nth(SERVED, request);
                }
            }
            // A rejected request waits for a full timeout before its next attempt.
            Talk::Busy { request } if self.open.iter().any(|open| open.request == request) => {
                cx.cancel_timer(TimerId::new(TIMEOUT, request));
                cx.set_timer(TimerId::new(AGAIN, request), self.habits.patience);
            }
            Talk::Room { at_once } => self.room = Some(at_once.max(1)),
            Talk::Busy { .. } | Talk::Ask { .. } => {}
        }
        self.send_queued(cx);
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        if timer == NEXT {
            if self.is_closed {
                return;
            }
            self.requests += 1;
            self.open.push(PendingRequest { request: self.requests, attempts: 0 });
            // The timeout starts now, even if the request is queued rather than sent.
            cx.set_timer(TimerId::new(TIMEOUT, self.requests), self.habits.patience);
            self.schedule_next_request(cx);
        } else {
            let attempts = self.open.iter().find(|open| open.request == timer.nth).map(|open| open.attempts);
            match attempts {
                Some(attempts) if attempts > 0 && attempts < self.habits.attempts => self.ask(timer.nth, cx),
                Some(_) => self.give_up(timer.nth, cx),
                None => {}
            }
        }
        self.send_queued(cx);
    }

    fn order(&mut self, order: &Order, _: &mut Context<'_>) {
        self.is_closed |= order.what == CLOSE;
    }

    fn card(&self, card: &mut Card) {
        card.count("waiting", self.open.len());
        card.count(SERVED, self.served);
        card.count(GAVE_UP, self.gave_up);
        card.count("held back", self.open.iter().filter(|open| open.attempts == 0).count());
    }
}
