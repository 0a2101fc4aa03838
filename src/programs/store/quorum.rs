//! The store's leaderless mode, in which the contacted replica queries a quorum and then propagates the
//! value.
//!
//! A write first queries for the newest version. Its own version is the next sequence number, with the
//! replica's ID as a tie-breaker. A read returns the newest value that it finds. If read and write quorums
//! overlap, a read sees every completed write. One read may see a write in progress that a later read misses,
//! unless readers write back their result before replying.
//!
//! # Sources
//! H. Attiya, A. Bar-Noy and D. Dolev, *Sharing Memory Robustly in Message-Passing Systems* (1995).

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::rule;
use lightcone_engine::sim::{Context, NoteKind, TimerId};
use serde::Serialize;

use super::{ClientRequest, Held, KEEPS, Member, Message, Op, RECORDS, Reads, shown_version};
use crate::fenced_store::Version;
use crate::round::Round;

/// The timer for resending requests to replicas that have not replied.
pub(super) const AGAIN: TimerId = TimerId::new("retry", 0);
pub(super) const TIMEOUT: Duration = Duration::millis(500);

/// The state, at the start of a run, of the write that a replica's edited disk implies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GivenWrite {
    /// A write quorum has the copy.
    Complete,
    /// Too few replicas have the copy, so a read may return it or not.
    InProgress,
}

/// A quorum read or write in progress.
#[derive(Clone, Debug, Serialize)]
pub(super) struct Task {
    asked: ClientRequest,
    round: Round<Option<Held>>,
    /// The version and value being sent to the other replicas, or `None` during the query phase.
    tells: Option<Held>,
    /// Whether the client has been answered. The operation then continues only to bring the remaining
    /// replicas up to date.
    is_done: bool,
}

impl Task {
    /// Returns the number of replies received and the number required.
    pub(super) fn tally(&self) -> (usize, usize) {
        (self.round.answers().len(), self.round.quorum())
    }

    /// Returns whether this operation is collecting replies for the round `number`.
    pub(super) fn is_round(&self, number: u32) -> bool {
        self.round.number == number
    }
}

impl Member {
    /// Sets whether a write first queries a quorum for the newest version, which is the default. Without the
    /// query, a later write can get a lower version than an earlier one and be lost.
    #[must_use]
    pub fn querying(self, queries: bool) -> Self {
        Self { queries, ..self }
    }

    /// Makes this replica record the copy on its edited disk as a write, so that the run's history is complete.
    #[must_use]
    pub fn with_given_write(self, given_write: Option<GivenWrite>) -> Self {
        Self { given_write, ..self }
    }

    /// Puts the copy on an edited disk into the trace. No other disk has a copy at the first start.
    pub(super) fn record_given_copy(&self, cx: &mut Context<'_>) {
        let (1, Some(held)) = (self.starts, self.held(RECORDS[0])) else { return };
        cx.persist_nth(KEEPS, held.1, &held);
        if let Some(given) = self.given_write {
            let call = cx.call(NoteKind::Write, "x", held.1);
            if given == GivenWrite::Complete {
                cx.answer(call, None);
            }
        }
    }

    /// Returns the read quorum, and the number of replicas that must store a value before a read returns it.
    fn quorum(&self) -> (usize, usize) {
        match self.rules.reads {
            Reads::Newest { of, told } => (of, told),
            Reads::Leader | Reads::Confirmed | Reads::Leased(_) => (1, 1),
        }
    }

    /// Starts an operation by querying for the record's newest version.
    pub(super) fn start_query(&mut self, asked: ClientRequest, cx: &mut Context<'_>) {
        let enough = if self.queries || asked.op == Op::Read { self.quorum().0 } else { 1 };
        let round = Round::new(self.next_round(), enough);
        self.begin(Task { asked, round, tells: None, is_done: false }, cx);
    }

    /// Starts one phase of a quorum operation: asking the other replicas for their versions, or sending them
    /// a value. The asking is skipped if this replica alone is a quorum.
    fn begin(&mut self, mut task: Task, cx: &mut Context<'_>) {
        let is_enough = task.round.hear(task.round.number, cx.me(), self.held(task.asked.key));
        if task.tells.is_some() || !is_enough {
            self.send(&task, false, cx);
            cx.set_timer(AGAIN, TIMEOUT);
        }
        self.tasks.push(task);
        if is_enough {
            self.on_quorum(self.tasks.len() - 1, cx);
        }
    }

    /// Sends the operation's query or value to the replicas that have not replied.
    fn send(&self, task: &Task, is_again: bool, cx: &mut Context<'_>) {
        let (round, key) = (task.round.number, task.asked.key);
        let about = self.about(key);
        for &other in self.others.iter().filter(|other| !task.round.answers().contains_key(other)) {
            cx.again(is_again);
            match task.tells {
                Some(held) => {
                    cx.send_nth(other, self.on("keep", key), held.1, &Message::Keep { round, held, about });
                }
                None => cx.send(other, self.on("ask", key), &Message::Ask { round, about }),
            }
        }
    }

    /// Resends the unanswered requests of all operations, in case messages were lost.
    pub(super) fn send_again(&mut self, cx: &mut Context<'_>) {
        self.tasks.iter().for_each(|task| self.send(task, true, cx));
        if !self.tasks.is_empty() {
            cx.set_timer(AGAIN, TIMEOUT);
        }
    }

    pub(super) fn send_held(&self, from: NodeId, round: u32, key: char, cx: &mut Context<'_>) {
        let held = self.held(key);
        rule!(cx, "query", round, version = held.map(|it| shown_version(it.0)), x = held.map(|it| it.1));
        rule!(cx, if held.is_some() { "value" } else { "initial" });
        cx.reply().send_nth(
            from,
            self.on("has", key),
            held.map_or(0, |(_, value)| value),
            &Message::Holds { round, held },
        );
    }

    pub(super) fn on_query_reply(
        &mut self,
        from: NodeId,
        number: u32,
        held: Option<Held>,
        cx: &mut Context<'_>,
    ) {
        let Some(index) = self.tasks.iter().position(|task| task.round.number == number) else { return };
        if self.tasks[index].round.hear(number, from, held) {
            self.on_quorum(index, cx);
        }
        self.remove_finished_tasks(cx);
    }

    /// Removes the completed operations whose value has reached all replicas or has been superseded.
    fn remove_finished_tasks(&mut self, cx: &mut Context<'_>) {
        let (all, newest) = (self.others.len() + 1, self.keeper.held());
        self.tasks.retain(|task| {
            let is_newest = task.tells.as_ref() == newest.get(&task.asked.key);
            !task.is_done || (task.round.answers().len() < all && is_newest)
        });
        if self.tasks.is_empty() {
            cx.cancel_timer(AGAIN);
        }
    }

    pub(super) fn on_write_ack(&mut self, from: NodeId, number: u32, cx: &mut Context<'_>) {
        self.on_query_reply(from, number, None, cx);
    }

    /// Advances an operation that has reached its quorum, by replying to the client or starting the
    /// propagation phase.
    fn on_quorum(&mut self, index: usize, cx: &mut Context<'_>) {
        let task = &mut self.tasks[index];
        let asked = task.asked;
        if let Some((_, value)) = task.tells {
            task.is_done = true;
            return self.answer(asked, value, cx);
        }
        let Task { round, .. } = self.tasks.remove(index);
        let found = round.answers().values().copied().flatten().max();
        let (newest, enough) = match asked.op {
            // The local copy may be newer than the query's result, if a write arrived during the query.
            Op::Write(value) => {
                let own = RECORDS.into_iter().filter(|&key| key == asked.key || self.rules.in_order);
                let all = own.filter_map(|key| self.held(key)).chain(found);
                // With causal ordering, the sequence number is a Lamport timestamp: it exceeds all that the
                // writer has seen.
                let last = all.map(|(version, _)| version.nth).max().unwrap_or(0);
                let version = Version { term: 0, nth: last.saturating_add(1), writer: cx.me() };
                ((version, value), self.rules.holds)
            }
            Op::Read => {
                let Some(newest) = found else { return self.answer(asked, 0, cx) };
                let told = self.quorum().1;
                let holders = round.answers().values().filter(|held| **held == found).count();
                if holders >= told {
                    return self.answer(asked, newest.1, cx);
                }
                (newest, told)
            }
        };
        // A leaderless store promises no terms, so this cannot be rejected.
        let _ = self.keep(asked.key, newest, cx);
        let round = Round::new(self.next_round(), enough);
        self.begin(Task { asked, round, tells: Some(newest), is_done: false }, cx);
    }
}
