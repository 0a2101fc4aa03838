//! Does what it is asked for, once for each request that reaches it, and says that it is done.
//!
//! # What it does
//! A request is carried out by counting it on the disk, and answered. A request that comes a second time is carried
//! out a second time, unless the worker deduplicates: then it is only answered.
//!
//! # The assumption it breaks
//! That a request which was not answered was not carried out.
//!
//! # What to look for
//! The receive, the write, the answer: a crash can fall between any two of them, and after the restart the
//! count on the disk is all that is left of it.
//!
//! # Sources
//! Kleppmann, *Designing Data-Intensive Applications* (2017), chapter 8, "Faults and partial failures".

use lightcone_engine::base::{Draw, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item};
use serde::Serialize;

use crate::ProgramEntry;
use crate::asker::{ANSWER, Errand, forged};

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "worker",
    title: "Worker",
    effect: "executes every request that it receives, including duplicates",
    doc: lightcone_engine::module_doc!("worker.rs"),
};

/// The key of the count on the disk, and so what stands beside a write to it.
pub const DONE: &str = "done";

/// The program and its memory.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Worker {
    /// How often each asker's errand was carried out; also on the disk.
    done: Vec<(NodeId, u32)>,
    /// Whether it skips an errand that it has carried out.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    deduplicates: bool,
    /// The asker whose work is counted, if not all. Only the card reads it.
    #[serde(skip)]
    shown: Option<NodeId>,
}

impl Worker {
    /// The same, but it carries out each asker's errand only once if `deduplicates`.
    #[must_use]
    pub fn deduplicating(self, deduplicates: bool) -> Self {
        Self { deduplicates, ..self }
    }

    /// The same with a card that counts the work for one asker.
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
