//! Finds the acceptances of a run of Paxos, and those that make a value chosen.
//!
//! An acceptance counts for ever, even if its acceptor has since accepted another proposal or lost its disk.

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{Codec, EventKind, Trace};
use lightcone_programs::paxos::{Ballot, City, Message};

use super::{events, members};
use crate::scenes::Evidence;

/// The first time that an acceptor accepts a proposal.
#[derive(Clone, Copy)]
pub(super) struct Vote {
    pub node: NodeId,
    pub ballot: Ballot,
    pub value: City,
    /// The last event of accepting, or `None` if the proposal was on the disk at the start.
    pub event: Option<EventId>,
}

impl Vote {
    /// Returns whether both votes are for the same value in the same ballot.
    pub(super) fn agrees_with(&self, other: &Self) -> bool {
        (self.ballot, self.value) == (other.ballot, other.value)
    }
}

/// The votes so far, in order.
#[derive(Default)]
pub(super) struct Votes {
    pub all: Vec<Vote>,
    /// The votes that complete a majority. A value can be chosen in several ballots.
    pub choices: Vec<Vote>,
}

impl Votes {
    pub(super) fn of(run: &Evidence<'_>) -> Self {
        let (members, mut votes) = (members(run), Self::default());
        for disk in &members.given {
            if let Some((ballot, value)) = disk.accepted {
                votes.add(Vote { node: disk.node, ballot, value, event: None }, members.majority());
            }
        }
        for receive in events(run, EventKind::Receive, "Accept") {
            if let Some(vote) = acceptance(run.trace(), receive)
                && members.acceptors.contains(&vote.node)
            {
                votes.add(vote, members.majority());
            }
        }
        votes
    }

    fn add(&mut self, vote: Vote, majority: usize) {
        if self.all.iter().any(|it| it.node == vote.node && it.agrees_with(&vote)) {
            return;
        }
        self.all.push(vote);
        if self.all.iter().filter(|it| it.agrees_with(&vote)).count() == majority {
            self.choices.push(vote);
        }
    }
}

/// Decodes the message that arrived at `event`, even if an attacker has altered it.
pub(super) fn received(trace: &Trace, event: EventId) -> Option<Message> {
    let bytes: Vec<u8> = trace.codec(trace.message(event)?).decode(trace.received_payload(event)?)?;
    Codec::Compact.decode(&bytes)
}

/// Returns the vote of the node that receives an `Accept` at `event`, unless it refuses.
fn acceptance(trace: &Trace, event: EventId) -> Option<Vote> {
    let node = trace.node(event);
    // The acceptor may crash before it replies, and writes nothing if it had accepted the proposal before.
    let effects = trace.events_from(event.index() + 1).take_while(|it| {
        trace.node(*it) == node
            && (trace.kind(*it) == EventKind::Write
                || trace.kind(*it) == EventKind::Send && trace.label_word(*it) == "Accepted")
    });
    let last = effects.last()?;
    let Message::Accept(ballot, value) = received(trace, event)? else { return None };
    Some(Vote { node, ballot, value, event: Some(last) })
}
