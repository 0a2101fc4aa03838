//! The handlers of a Paxos proposer. A ballot has two phases, and each waits for a majority of the acceptors.

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::rule;

use super::{Ballot, City, Message, Paxos, Proposal};
use crate::net::Net;

const FIRST_TIMEOUT_MS: u64 = 500;
const TIMEOUT_STEP_MS: u64 = 250;
const MAX_TIMEOUT_MS: u64 = 1500;

/// The minimum wait after a refusal. The actual wait is up to twice as long.
const BACK_OFF_MS: usize = 1000;

/// The time for which a hasty proposer holds its `Accept` back. A rival's `Prepare` can then arrive first, so that a
/// duel goes on for ever.
const HASTY_PAUSE: Duration = Duration::millis(100);

impl Paxos {
    pub(super) fn propose(&mut self, cx: &mut Net<'_, '_>) {
        self.choose_ballot(cx);
        self.prepare(cx);
    }

    /// Takes the node's next own ballot above all that it has seen, and saves it so that it is never used twice.
    fn choose_ballot(&mut self, cx: &mut Net<'_, '_>) {
        let (rank, proposers) = (self.own_rank(cx) as u64, self.members.proposers.len() as u64);
        let mut ballot = self.disk.ballot.max(self.rival).max(self.members.highest_given_ballot()) + 1;
        while cx.guard("own-ballots", (ballot - 1) % proposers != rank) {
            ballot += 1;
        }
        let own = self.wish(cx);
        rule!(cx, "propose", ballot, own);
        cx.local(format!("wants {own}"));
        self.disk.ballot = ballot;
        cx.save(&self.disk);
    }

    fn prepare(&mut self, cx: &mut Net<'_, '_>) {
        self.highest = None;
        cx.cancel("propose");
        self.begin_phase(Message::Prepare(self.disk.ballot), cx);
    }

    pub(super) fn on_promise(
        &mut self,
        acceptor: NodeId,
        ballot: Ballot,
        accepted: Option<Proposal>,
        cx: &mut Net<'_, '_>,
    ) {
        rule!(cx, "promise", forBallot = ballot, accepted);
        self.record_state("promise", cx);
        let Some(Message::Prepare(own)) = self.request else { return rule!(cx, "stale") };
        if cx.guard("same-ballot", own != ballot) {
            return rule!(cx, "stale");
        }
        let careless = self.disk.ignores_values;
        if !careless && accepted > self.highest && (self.highest.is_none() || cx.keeps("highest")) {
            self.highest = accepted;
        }
        self.count_reply(acceptor, cx);
        rule!(cx, "promise", replies = self.replied.len(), highest = self.highest, careless);
        if cx.guard("majority", self.replied.len() < self.members.majority()) {
            return rule!(cx, "wait");
        }
        // A reported value may already be chosen, so it takes precedence.
        let (branch, value) = match self.highest {
            Some((_, reported)) if cx.keeps("adopt") => ("adopt", reported),
            _ => ("own", self.wish(cx)),
        };
        rule!(cx, branch, value);
        self.begin_phase(Message::Accept(own, value), cx);
    }

    /// Notes that `acceptor` has granted the open request. A duplicate reply does not count.
    fn count_reply(&mut self, acceptor: NodeId, cx: &mut Net<'_, '_>) {
        if !cx.guard("count-once", self.replied.contains(&acceptor)) {
            self.replied.insert(self.replied.partition_point(|it| *it < acceptor), acceptor);
        }
    }

    pub(super) fn on_accepted(&mut self, acceptor: NodeId, ballot: Ballot, cx: &mut Net<'_, '_>) {
        rule!(cx, "accepted", forBallot = ballot);
        self.record_state("accepted", cx);
        let value = match self.request {
            Some(Message::Accept(own, value)) if own == ballot => value,
            _ => return rule!(cx, "stale"),
        };
        self.count_reply(acceptor, cx);
        rule!(cx, "accepted", replies = self.replied.len(), value);
        if self.replied.len() < self.members.majority() {
            return rule!(cx, "wait");
        }
        rule!(cx, "learn");
        cx.local(format!("learns {value}"));
        self.disk.learned = Some(value);
        cx.save(&self.disk);
        self.end_ballot(cx);
    }

    pub(super) fn on_nack(&mut self, promised: Ballot, cx: &mut Net<'_, '_>) {
        rule!(cx, "nack", promised);
        self.record_state("nack", cx);
        if self.request.is_none() || promised <= self.disk.ballot {
            return rule!(cx, "stale");
        }
        self.rival = promised;
        rule!(cx, "give-up");
        if self.disk.is_hasty {
            self.choose_ballot(cx);
            self.end_ballot(cx);
            self.prepare(cx);
        } else {
            self.end_ballot(cx);
            // A random wait gives the rival time to finish.
            let wait = BACK_OFF_MS + cx.random(BACK_OFF_MS);
            cx.timer("propose", Duration::millis(wait as u64));
        }
    }

    fn begin_phase(&mut self, request: Message, cx: &mut Net<'_, '_>) {
        self.request = Some(request);
        self.replied.clear();
        self.timeout = FIRST_TIMEOUT_MS;
        if self.disk.is_hasty && matches!(request, Message::Accept(..)) {
            cx.cancel("retry");
            cx.timer("send", HASTY_PAUSE);
        } else {
            self.send_request(cx);
        }
    }

    /// Sends the open request, if any, to the acceptors that have not granted it.
    pub(super) fn send_request(&mut self, cx: &mut Net<'_, '_>) {
        let Some(request) = self.request else { return };
        for acceptor in &self.members.acceptors {
            if !self.replied.contains(acceptor) {
                cx.send(*acceptor, &request);
            }
        }
        cx.timer("retry", Duration::millis(self.timeout));
        self.timeout = (self.timeout + TIMEOUT_STEP_MS).min(MAX_TIMEOUT_MS);
    }

    fn end_ballot(&mut self, cx: &mut Net<'_, '_>) {
        self.request = None;
        cx.cancel("retry");
    }

    /// Returns the node's index among the proposers. An acceptor that is told to propose acts like the last of them.
    fn own_rank(&self, cx: &Net<'_, '_>) -> usize {
        self.members.rank(cx.me()).unwrap_or(self.members.proposers.len() - 1)
    }

    fn wish(&self, cx: &Net<'_, '_>) -> City {
        self.members.proposers[self.own_rank(cx)].wish
    }

    /// Records the state that the handlers of replies and timers test.
    pub(super) fn record_state(&self, handler: &'static str, cx: &mut Net<'_, '_>) {
        rule!(
            cx,
            handler,
            ballot = self.disk.ballot,
            openRequest = self.request.map(Message::name),
            learned = self.disk.learned,
            majority = self.members.majority(),
            hasty = self.disk.is_hasty
        );
    }
}
