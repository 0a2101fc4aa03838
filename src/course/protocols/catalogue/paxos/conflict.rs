//! Explains why a run of Paxos has chosen two values.
//!
//! This follows the proof of safety. Take the lowest ballot that departs from a value chosen in a lower one. Its promises
//! come from a majority, and so from an acceptor of that value. Either that acceptor has forgotten something, or the
//! promises report the value and the proposer ignores it, or they report another value that was on a disk at the start.

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{EventKind, RESTART_WITHOUT_DISK};
use lightcone_programs::paxos::{Ballot, Message, Proposal};
use lightcone_words::say;

use super::choices::{Vote, Votes, received};
use super::{Values, events, members};
use crate::scenes::Evidence;

/// The first two choices of different values.
pub(super) struct Conflict<'a> {
    first: Vote,
    pub second: Vote,
    /// The votes up to the second choice.
    votes: &'a [Vote],
}

/// The promises with which a proposer completed the first phase of a ballot.
struct Quorum {
    ballot: Ballot,
    proposer: NodeId,
    /// The events at which the promises were sent.
    promises: Vec<EventId>,
    /// The reported proposal with the highest ballot.
    highest: Option<Proposal>,
}

impl<'a> Conflict<'a> {
    pub(super) fn among(votes: &'a Votes) -> Option<Self> {
        let first = *votes.choices.first()?;
        let second = *votes.choices.iter().find(|it| it.value != first.value)?;
        let count = votes.all.partition_point(|it| it.event <= second.event);
        Some(Self { first, second, votes: &votes.all[..count] })
    }

    /// Describes both choices, and what an acceptor forgot if that caused them.
    pub(super) fn detail(&self, run: &Evidence<'_>) -> String {
        match self.departure(run).and_then(|quorum| self.forgotten(run, &quorum)) {
            Some(cause) => say!("property.paxos.because", choices = self.choices(), cause),
            None => self.choices(),
        }
    }

    fn choices(&self) -> String {
        let (value, ballot) = (self.first.value, self.first.ballot);
        let (other_value, other_ballot) = (self.second.value, self.second.ballot);
        say!("property.paxos.two-chosen", value, ballot, other_value, other_ballot)
    }

    /// Returns the choice with the lower ballot, which need not be the earlier one.
    const fn lower(&self) -> Vote {
        if self.second.ballot < self.first.ballot { self.second } else { self.first }
    }

    /// Returns the quorum of the run's lowest ballot that is above the lower choice, and has another value.
    ///
    /// Returns `None` if a struck safeguard has changed the run, because the proof needs all of them. The exception is
    /// `adopt`, whose absence [`Self::misled`] recognises.
    fn departure(&self, run: &Evidence<'_>) -> Option<Quorum> {
        if run.engine.overruled() > 0 && run.spec.struck().iter().any(|id| id != "adopt") {
            return None;
        }
        let (trace, lower, majority) = (run.trace(), self.lower(), members(run).majority());
        let departs = |it: &&Vote| it.event.is_some() && it.ballot > lower.ballot && it.value != lower.value;
        let ballot = self.votes.iter().filter(departs).map(|it| it.ballot).min()?;
        let (mut promises, mut highest, mut acceptors) = (Vec::new(), None, 0);
        for event in events(run, EventKind::Receive, "Promise") {
            if let Some(Message::Promise(promised, reported)) = received(trace, event)
                && promised == ballot
                && let Some(sent) = trace.message(event).and_then(|it| trace.sent(it))
            {
                acceptors += usize::from(promises.iter().all(|it| trace.node(*it) != trace.node(sent)));
                promises.push(sent);
                highest = highest.max(reported);
                if acceptors == majority {
                    return Some(Quorum { ballot, proposer: trace.node(event), promises, highest });
                }
            }
        }
        None
    }

    /// Names an acceptor that lost its disk between its vote for the lower choice and its promise to `quorum`, in
    /// either order. Returns `None` if the proposer heard of the choice all the same.
    fn forgotten(&self, run: &Evidence<'_>, quorum: &Quorum) -> Option<String> {
        let (trace, lower) = (run.trace(), self.lower());
        if quorum.highest.is_some_and(|(ballot, _)| ballot >= lower.ballot) {
            return None;
        }
        for wipe in events(run, EventKind::Restart, RESTART_WITHOUT_DISK) {
            let acceptor = trace.node(wipe);
            let Some(vote) = self.votes.iter().find(|it| it.node == acceptor && it.agrees_with(&lower))
            else {
                continue;
            };
            let has_voted = vote.event < Some(wipe);
            if quorum.promises.iter().any(|it| trace.node(*it) == acceptor && (*it > wipe) == has_voted) {
                let node = trace.shown_name(acceptor);
                return Some(if has_voted {
                    say!("cause.paxos.forgot-acceptance", node, value = lower.value)
                } else {
                    say!("cause.paxos.forgot-promise", node, ballot = quorum.ballot)
                });
            }
        }
        None
    }

    /// Blames the proposer of `quorum` or a given disk, depending on the value that the promises reported.
    fn misled(&self, run: &Evidence<'_>, quorum: &Quorum) -> Option<String> {
        let (trace, (ballot, value)) = (run.trace(), quorum.highest?);
        if value == self.lower().value {
            return Some(say!("cause.paxos.careless", node = trace.shown_name(quorum.proposer)));
        }
        let given =
            self.votes.iter().find(|it| it.event.is_none() && (it.ballot, it.value) == (ballot, value))?;
        let is_impossible = ballot >= self.lower().ballot;
        is_impossible
            .then(|| say!("cause.paxos.impossible", node = trace.shown_name(given.node), value, ballot))
    }
}

/// Names the two `choices`, and their `cause`. The cause is reliable only if no message was altered.
pub(super) fn cause(run: &Evidence<'_>) -> Option<Values> {
    let votes = Votes::of(run);
    let conflict = Conflict::among(&votes)?;
    let quorum = conflict.departure(run)?;
    let cause = conflict.forgotten(run, &quorum).or_else(|| conflict.misled(run, &quorum))?;
    Some(vec![("choices", conflict.choices()), ("cause", cause)])
}
