//! A client that sends one request, times out and retries, without knowing why no reply came.
//!
//! # What it does
//! After an initial delay, the client sends its request. If no reply arrives within the timeout, it gives up
//! on that attempt. After a pause, it resends the request with the same ID, as often as the scene allows. It
//! accepts the first reply, and only counts further ones. A second client can ask at different times, to
//! serve as a witness for the first.
//!
//! # The assumption it breaks
//! That a missing reply has only one possible cause.
//!
//! # What to look for
//! Until it gives up, the client has no evidence except its own request and its own timer.
//!
//! # Sources
//! Kleppmann, *Designing Data-Intensive Applications* (2017), chapter 8, "Faults and partial failures".

use lightcone_engine::base::{Draw, Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// This program's entry in the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "asker",
    title: "Asker",
    effect: "sends a request, and retries after a timeout",
    doc: lightcone_engine::module_doc!("asker.rs"),
};

/// The label of a request.
pub const REQUEST: &str = "request";

/// The label of a reply.
pub const ANSWER: &str = "answer";

/// The label of the event at which an attempt times out. Its number is that of the attempt, starting at 1.
pub const GAVE_UP: &str = "gave up";

/// The label of the event at which the client accepts its first reply.
pub const ANSWERED: &str = "answered";

const ASK: TimerId = TimerId::new("ask", 0);
const TIMEOUT: TimerId = TimerId::new("timeout", 0);

/// A message between an `Asker` (the client) and a worker (the server).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Errand {
    /// A request to perform a task.
    Request {
        /// The task's ID, which stays the same across retries.
        errand: u32,
    },
    /// A reply that confirms that the task is done.
    Answer {
        /// The ID of the completed task.
        errand: u32,
    },
}

/// The timeout and retry policy of an `Asker`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Patience {
    /// The delay from start-up to the first request.
    pub first: Duration,
    /// The timeout of each attempt.
    pub waits: Duration,
    /// The pause between a timeout and the next attempt.
    pub rests: Duration,
    /// The maximum number of attempts.
    pub times: u32,
}

/// A client that retries one request until it is answered or runs out of attempts.
#[derive(Clone, Debug, Serialize)]
pub struct Asker {
    of: NodeId,
    patience: Patience,
    /// The number of requests sent.
    asked: u32,
    /// The number of replies received.
    answers: u32,
}

impl Asker {
    /// Creates a client that sends its request to the node `target`.
    pub fn new(target: NodeId, timeout: Patience) -> Self {
        Self { of: target, patience: timeout, asked: 0, answers: 0 }
    }
}

impl Actor for Asker {
    type Message = Errand;

    fn start(&mut self, cx: &mut Context<'_>) {
        cx.set_timer(ASK, self.patience.first);
    }

    fn message(&mut self, _: NodeId, message: Errand, cx: &mut Context<'_>) {
        if let Errand::Answer { .. } = message {
            self.answers += 1;
            if self.answers == 1 {
                cx.cancel_timer(TIMEOUT);
                cx.cancel_timer(ASK);
                cx.decide(ANSWERED);
            }
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        if timer == ASK {
            self.asked += 1;
            cx.again(self.asked > 1).send_nth(self.of, REQUEST, self.asked, &Errand::Request { errand: 1 });
            cx.set_timer(TIMEOUT, self.patience.waits);
            return;
        }
        cx.local_nth(GAVE_UP, self.asked);
        if self.asked < self.patience.times {
            cx.set_timer(ASK, self.patience.rests);
        }
    }

    /// Simulates a Byzantine client by putting a wrong task ID into the outgoing message `sent`.
    fn forge(&self, sent: &mut Errand, lie: &mut Draw) -> Option<()> {
        forged(sent, lie);
        Some(())
    }

    fn card(&self, card: &mut Card) {
        let answer = match (self.asked, self.answers) {
            (0, _) => None,
            (_, 0) => Some("none"),
            _ => Some("received"),
        };
        card.maybe(ANSWER, answer);
        card.timer("timeout", &TIMEOUT);
        card.count("requests", self.asked);
    }
}

/// Replaces the message's task ID with a random wrong one.
pub(crate) fn forged(sent: &mut Errand, lie: &mut Draw) {
    let (Errand::Request { errand } | Errand::Answer { errand }) = sent;
    *errand = lie.between(2, 1_000) as u32;
}
