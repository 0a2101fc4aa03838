//! The coordinator of a two-phase commit.

use std::collections::BTreeSet;

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::rule;
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId};
use serde::Serialize;

use super::{BEGIN, DECISION_TIMEOUT, Doubt, FIRST_TERM, Matter, Say, outcome};
use crate::fenced_store::Version;
use crate::round::{Round, majority};

/// The timer between logging a decision and sending it, which leaves room for a crash.
const ANNOUNCE: TimerId = TimerId::new("send", 0);
const LOG_DELAY: Duration = Duration::millis(10);
/// How long the coordinator waits for acknowledgements before it sends its decision again.
const RESEND_TIMEOUT: Duration = Duration::millis(800);
const RESEND: TimerId = TimerId::new("retry", 0);

fn announce(to: NodeId, say: &Say, cx: &mut Context<'_>) {
    say.send(to, Matter::Go, cx);
}

/// The coordinator of a two-phase commit, which collects the votes and decides the outcome.
#[derive(Clone, Debug, Serialize)]
pub struct Coordinator {
    participants: Vec<NodeId>,
    doubt: Doubt,
    votes: Round<bool>,
    kept: Round<()>,
    decided: Option<bool>,
    /// How long to wait for the votes, or `None` to wait forever. It never changes, so it is left out when
    /// the node's state is hashed.
    #[serde(skip)]
    patience: Option<Duration>,
    #[serde(skip)]
    recovers: bool,
    #[serde(skip)]
    resends: bool,
    /// The participants that have acknowledged the decision. Omitting an empty set keeps released state hashes.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    acknowledged: BTreeSet<NodeId>,
}

impl Coordinator {
    /// Creates a coordinator for `participants`. `doubt` is the strategy that they use when no decision
    /// arrives.
    pub fn new(participants: Vec<NodeId>, doubt: Doubt) -> Self {
        let (all, enough) = (participants.len(), majority(participants.len()));
        let (votes, kept) = (Round::new(0, all), Round::new(FIRST_TERM, enough));
        Self {
            participants,
            doubt,
            votes,
            kept,
            decided: None,
            patience: None,
            recovers: false,
            resends: false,
            acknowledged: BTreeSet::new(),
        }
    }

    /// Sets the timeout after which the coordinator aborts if a vote is missing.
    #[must_use]
    pub fn with_timeout(self, timeout: Option<Duration>) -> Self {
        Self { patience: timeout, ..self }
    }

    /// Sets whether the coordinator logs and sends its decision in separate turns, and repeats it on request.
    #[must_use]
    pub fn with_recovery(self, recovers: bool) -> Self {
        Self { recovers, ..self }
    }

    /// Sets whether the coordinator resends its decision to each participant until that one acknowledges it.
    #[must_use]
    pub fn with_resending(self, resends: bool) -> Self {
        Self { resends, ..self }
    }

    /// Decides to commit if `goes` is true, and otherwise to abort. Persists the decision and sends it to all
    /// participants, starting with the one named P2. Only the first call has an effect.
    fn decide(&mut self, goes: bool, cx: &mut Context<'_>) {
        if self.decided.is_none() {
            self.decided = Some(goes);
            if cx.keeps("log-decision") {
                cx.persist("decision", &goes);
            }
            self.publish(goes, cx);
            if self.recovers {
                cx.cancel_timer(DECISION_TIMEOUT);
            }
        }
    }

    fn publish(&self, goes: bool, cx: &mut Context<'_>) {
        if self.recovers {
            cx.set_timer(ANNOUNCE, LOG_DELAY);
        } else {
            self.send_decision(goes, false, cx);
        }
        cx.decide(Matter::Go.decision_label(goes));
    }

    fn send_decision(&self, goes: bool, is_again: bool, cx: &mut Context<'_>) {
        let all = self.participants.len();
        for nth in 1..=all {
            let participant = self.participants[nth % all];
            if !self.acknowledged.contains(&participant) {
                announce(participant, &Say::Decided(goes), cx.again(is_again));
            }
        }
        if self.resends && self.acknowledged.len() < all {
            cx.set_timer(RESEND, RESEND_TIMEOUT);
        }
    }

    /// Records the entry into the handler `id`, with the variables that the handlers test.
    fn record(&self, id: &'static str, cx: &mut Context<'_>) {
        let (votes, acks, participants) =
            (self.votes.answers().len(), self.acknowledged.len(), self.participants.len());
        rule!(cx, id, decision = self.decided.map(outcome), yesVotes = votes, acks, participants);
    }

    fn count_vote(&mut self, from: NodeId, is_yes: bool, cx: &mut Context<'_>) {
        rule!(cx, "vote", vote = is_yes);
        self.record("vote", cx);
        if self.decided.is_some() {
            rule!(cx, "late");
            return;
        }
        if cx.guard("veto", !is_yes) {
            rule!(cx, "abort");
            return self.decide(false, cx);
        }
        let is_complete = self.votes.hear(0, from, true);
        let votes = self.votes.answers().len();
        rule!(cx, "count", yesVotes = votes);
        // Without the safeguard, a majority is enough.
        if !is_complete && (votes < majority(self.participants.len()) || cx.keeps("all-votes")) {
            rule!(cx, "wait");
        } else if self.doubt == Doubt::Settle {
            let version = Version { term: FIRST_TERM, nth: 1, writer: cx.me() };
            self.participants.iter().for_each(|to| announce(*to, &Say::Keep(version, true), cx));
        } else {
            rule!(cx, "commit");
            self.decide(true, cx);
        }
    }
}

impl Actor for Coordinator {
    type Message = Say;

    fn card(&self, card: &mut Card) {
        let all = self.participants.len();
        card.tally("yes votes", self.votes.answers().len(), all, all);
        card.maybe("decision", self.decided.map(|value| Matter::Go.item(value)));
        if self.doubt == Doubt::Settle {
            card.tally("accepts", self.kept.answers().len(), all, self.kept.quorum());
        }
    }

    fn chip(&self, sent: &Say) -> Option<Item> {
        sent.chip(Matter::Go)
    }

    fn start(&mut self, cx: &mut Context<'_>) {
        self.decided = cx.disk("decision");
        let has_asked = cx.disk::<bool>("asked").is_some();
        rule!(cx, "start", decision = self.decided.map(outcome), started = has_asked);
        match self.decided {
            Some(goes) => {
                rule!(cx, "recover");
                self.publish(goes, cx);
            }
            None if !has_asked => rule!(cx, "idle"),
            // The participants may have reached a decision without the coordinator.
            None if self.doubt == Doubt::Settle => {
                self.participants.iter().for_each(|to| announce(*to, &Say::Known, cx));
            }
            None if cx.keeps("abort-on-restart") => {
                rule!(cx, "abort");
                self.decide(false, cx);
            }
            None => rule!(cx, "idle"),
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        if order.what.as_str() == BEGIN && cx.disk::<bool>("asked").is_none() {
            rule!(cx, "begin");
            cx.persist("asked", &true);
            self.participants.iter().for_each(|to| announce(*to, &Say::Can, cx));
            if let Some(patience) = self.patience {
                cx.set_timer(DECISION_TIMEOUT, patience);
            }
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        if let Some(goes) = self.decided.filter(|_| timer == ANNOUNCE || timer == RESEND) {
            if timer == RESEND {
                self.record("resend", cx);
                rule!(
                    cx,
                    if self.acknowledged.len() < self.participants.len() { "again" } else { "complete" }
                );
            } else {
                self.record("announce", cx);
            }
            return self.send_decision(goes, timer == RESEND, cx);
        }
        self.record("timeout", cx);
        if self.decided.is_some() {
            rule!(cx, "late");
        } else if self.votes.answers().len() < self.participants.len() {
            rule!(cx, "abort");
            self.decide(false, cx);
        }
    }

    fn message(&mut self, from: NodeId, message: Say, cx: &mut Context<'_>) {
        match message {
            Say::Vote(is_yes) => self.count_vote(from, is_yes, cx),
            Say::ACK if self.resends => {
                self.acknowledged.insert(from);
                self.record("ack", cx);
                if self.acknowledged.len() == self.participants.len() {
                    rule!(cx, "complete");
                    cx.cancel_timer(RESEND);
                } else {
                    rule!(cx, "wait");
                }
            }
            Say::Kept(term) if self.decided.is_none() && self.kept.hear(term, from, ()) => {
                self.decide(true, cx);
            }
            Say::Decided(goes) if self.decided.is_none() => self.decide(goes, cx),
            Say::Known if self.recovers => {
                self.record("request", cx);
                rule!(cx, if self.decided.is_some() { "tell" } else { "unknown" });
                announce(from, &self.decided.map_or(Say::Unknown, Say::Decided), cx.reply());
            }
            _ => rule!(cx, "other"),
        }
    }

    fn is_past(&self, message: &Say) -> bool {
        if self.recovers && *message == Say::Known || self.resends && *message == Say::ACK {
            return false;
        }
        self.decided.is_some() || !matches!(message, Say::Vote(_) | Say::Kept(_) | Say::Decided(_))
    }
}
