//! A server that executes and acknowledges each request that reaches it.
//!
//! # What it does
//! The worker executes a request by incrementing a counter on disk, and then replies. A duplicate request is
//! executed again, unless deduplication is enabled, in which case it is only acknowledged.
//!
//! # The assumption it breaks
//! That an unanswered request was not executed.
//!
//! # What to look for
//! The worker receives, writes and replies, and can crash between any two of these steps. After the restart,
//! the counter on disk is the only evidence of the request.
//!
//! # Sources
//! Kleppmann, *Designing Data-Intensive Applications* (2017), chapter 8, "Faults and partial failures".

use lightcone_engine::base::{Draw, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item};
use serde::Serialize;

use crate::ProgramEntry;
use crate::asker::{ANSWER, Errand, forged};

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "worker",
    title: "Worker",
    effect: "executes every request that it receives, including duplicates",
    doc: lightcone_engine::module_doc!("worker.rs"),
};

/// The disk key for the execution counts. It also labels each write to that key.
pub const DONE: &str = "done";

/// A server that executes and acknowledges requests, with optional deduplication.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Worker {
    /// The number of times each client's request has been executed, which is also persisted.
    done: Vec<(NodeId, u32)>,
    /// Whether the worker skips a request that it has already executed.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    deduplicates: bool,
    /// The client whose executions are counted, or `None` for all clients. Used only for display.
    #[serde(skip)]
    shown: Option<NodeId>,
}

impl Worker {
    /// Sets whether the worker executes each client's request only once.
    #[must_use]
    pub fn deduplicating(self, deduplicates: bool) -> Self {
        Self { deduplicates, ..self }
    }

    /// Makes the worker's state panel count only the work done for `asker`.
    #[must_use]
    pub fn showing(self, asker: NodeId) -> Self {
        Self { shown: Some(asker), ..self }
    }
}

impl Actor for Worker {
    type Message = Errand;

    fn start(&mut self, cx: &mut Context<'_>) {
        self.done = cx.disk(DONE).unwrap_or_default();
    }

    fn message(&mut self, from: NodeId, message: Errand, cx: &mut Context<'_>) {
        let Errand::Request { errand } = message else { return };
        match self.done.iter_mut().find(|(asker, _)| *asker == from) {
            Some(_) if self.deduplicates => {
                return cx.reply().send_nth(from, ANSWER, errand, &Errand::Answer { errand });
            }
            Some((_, times)) => *times += 1,
            None => self.done.push((from, 1)),
        }
        cx.persist(DONE, &self.done);
        cx.reply().send_nth(from, ANSWER, errand, &Errand::Answer { errand });
    }

    fn forge(&self, sent: &mut Errand, lie: &mut Draw) -> Option<()> {
        forged(sent, lie);
        Some(())
    }

    fn card(&self, card: &mut Card) {
        let counted = self.done.iter().filter(|(asker, _)| self.shown.is_none_or(|shown| shown == *asker));
        let times = counted.clone().map(|(_, times)| times).sum::<u32>();
        let is_repeated = counted.clone().any(|&(_, times)| times > 1);
        card.value("work done", Item::new(format!("{times}×")).wrong(is_repeated));
        card.inbox("queue");
    }
}
