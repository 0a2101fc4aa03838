//! The properties of single-decree Paxos, [`lightcone_programs::paxos`].
//!
//! A value is *chosen* once a majority has accepted it in one ballot, whether or not any proposer *learns* that.

use std::sync::Arc;

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{Codec, EventKind, Trace};
use lightcone_programs::net::Hosted;
use lightcone_programs::paxos::{City, Members, Message, Paxos, Proposal};
use lightcone_words::{say, translated};

use super::observations::Values;
use super::{PropertyState, absence, events, name_at, running, waiting};
use crate::protocols::Landmark;
use crate::scenes::{Evidence, paxos_members};

/// The moment at which a majority has accepted a value.
struct Choice {
    event: EventId,
    ballot: u64,
    value: City,
}

/// Returns the run's proposers and acceptors. A released link runs a sandbox program, which has the default ones.
fn members(run: &Evidence<'_>) -> Arc<Members> {
    let program = (run.engine.setup().spawn)(NodeId(0));
    let hosted = program.as_any().downcast_ref::<Hosted<Paxos>>();
    hosted.map_or_else(paxos_members, |it| Arc::clone(it.node().members()))
}

fn proposers(run: &Evidence<'_>) -> Vec<NodeId> {
    members(run).proposers.iter().map(|it| it.node).collect()
}

/// Returns the proposal that an acceptor receives at `event` and accepts, and the last event of doing so.
fn acceptance(trace: &Trace, event: EventId) -> Option<(Proposal, EventId)> {
    // The acceptor may crash before it replies, and writes nothing if it had accepted the proposal before.
    let effects = trace.events_from(event.index() + 1).take_while(|it| {
        trace.node(*it) == trace.node(event)
            && (trace.kind(*it) == EventKind::Write
                || trace.kind(*it) == EventKind::Send && trace.label_word(*it) == "Accepted")
    });
    let last = effects.last()?;
    // What arrived counts, even if an attacker has altered it.
    let bytes: Vec<u8> = trace.codec(trace.message(event)?).decode(trace.received_payload(event)?)?;
    let Message::Accept(ballot, value) = Codec::Compact.decode(&bytes)? else { return None };
    Some(((ballot, value), last))
}

/// Returns the choices so far, in order. A value can be chosen in several ballots.
fn choices(run: &Evidence<'_>) -> Vec<Choice> {
    let (trace, members) = (run.trace(), members(run));
    let (mut votes, mut choices) = (Vec::new(), Vec::new());
    for receive in events(run, EventKind::Receive, "Accept") {
        let Some((proposal, event)) = acceptance(trace, receive) else { continue };
        let vote = (proposal, trace.node(event));
        if votes.contains(&vote) || !members.acceptors.contains(&vote.1) {
            continue;
        }
        votes.push(vote);
        if votes.iter().filter(|it| it.0 == proposal).count() == members.majority() {
            choices.push(Choice { event, ballot: proposal.0, value: proposal.1 });
        }
    }
    choices
}

/// Returns the events at which a proposer learns a value, each with that value.
fn learnings(trace: &Trace) -> impl Iterator<Item = (EventId, &str)> {
    trace.events().filter_map(move |event| Some((event, trace.label_word(event).strip_prefix("learns ")?)))
}

/// Checks that at most one value is chosen, and that no proposer learns a value before it is chosen.
pub(super) fn agreement(run: &Evidence<'_>) -> PropertyState {
    let trace = run.trace();
    let choices = choices(run);
    if let Some(first) = choices.first()
        && let Some(second) = choices.iter().find(|it| it.value != first.value)
    {
        let (value, ballot) = (first.value, first.ballot);
        let (other_value, other_ballot) = (second.value, second.ballot);
        let detail = say!("property.paxos.two-chosen", value, ballot, other_value, other_ballot);
        return PropertyState::Violated(Some(second.event), detail, vec![trace.node(second.event)]);
    }
    let is_chosen =
        |event, value: &str| choices.iter().any(|it| it.event < event && it.value.to_string() == value);
    let Some((event, value)) = learnings(trace).find(|it| !is_chosen(it.0, it.1)) else {
        return PropertyState::Holds;
    };
    let detail = say!("property.paxos.not-chosen", node = name_at(run, event), value);
    PropertyState::Violated(Some(event), detail, vec![trace.node(event)])
}

/// Checks that every running proposer knows a value that it has learned.
pub(super) fn termination(run: &Evidence<'_>) -> PropertyState {
    let is_undecided = |node: &NodeId| run.memory(*node).is_some_and(|it| it["disk"]["learned"].is_null());
    let proposers = proposers(run);
    let undecided = Vec::from_iter(running(run).filter(|node| proposers.contains(node)).filter(is_undecided));
    if learnings(run.trace()).next().is_none() && undecided.is_empty() {
        return PropertyState::Unknown(translated!("property.paxos.no-proposer").to_owned());
    }
    waiting(run, undecided)
}

/// Returns the event at which the last proposer to learn a value first does so.
pub(super) fn last_decision(run: &Evidence<'_>) -> Option<EventId> {
    let trace = run.trace();
    let first = |node| learnings(trace).map(|it| it.0).find(|event| trace.node(*event) == node);
    proposers(run).into_iter().filter_map(first).max()
}

/// Names the first `value` that was chosen, and its `ballot`.
pub(super) fn chosen_value(run: &Evidence<'_>) -> Option<Values> {
    let choice = choices(run).into_iter().next()?;
    Some(vec![("value", choice.value.to_string()), ("ballot", choice.ballot.to_string())])
}

/// Names a `proposer` that has learned a `value` other than its own `wish`, and so must have adopted it.
pub(super) fn adopted_value(run: &Evidence<'_>) -> Option<Values> {
    learnings(run.trace()).find_map(|(event, value)| {
        let wish =
            members(run).proposers.iter().find(|it| it.node == run.trace().node(event))?.wish.to_string();
        if wish == value {
            return None;
        }
        Some(vec![("proposer", name_at(run, event)), ("wish", wish), ("value", value.to_owned())])
    })
}

/// Names the first waiting proposer that cannot reach a majority, with its [`absence::shortfall`].
fn proposer_without_majority(run: &Evidence<'_>) -> Option<Values> {
    let PropertyState::Pending(_, proposers) = termination(run) else { return None };
    proposers.into_iter().find_map(|node| absence::no_majority(run, node, &members(run).acceptors))
}

/// Describes the proposers that are `absent`, and have learned no value.
fn stopped_proposers(run: &Evidence<'_>) -> Option<Values> {
    let trace = run.trace();
    let mut proposers = proposers(run);
    proposers.retain(|node| learnings(trace).all(|it| trace.node(it.0) != *node));
    Some(vec![("absent", absence::stopped(run, &proposers)?)])
}

/// Returns, for each value, the first acceptance that completes a majority for it.
pub(super) fn landmarks(run: &Evidence<'_>) -> Vec<Landmark> {
    let mut landmarks: Vec<Landmark> = Vec::new();
    for Choice { event, ballot, value } in choices(run) {
        let label = say!("landmark.paxos.label", value);
        if landmarks.iter().all(|it| it.label != label) {
            let caption = say!("landmark.paxos", value, ballot);
            landmarks.push(Landmark { event, label, caption });
        }
    }
    landmarks
}

pub(super) const TABLE: super::Table = super::Table {
    properties: &[("paxos-agreement", agreement), ("paxos-termination", termination)],
    milestones: &[("paxos-termination", say!("milestone.paxos"), last_decision)],
    observations: &[
        ("proposer-without-majority", super::Naming(proposer_without_majority)),
        ("stopped-proposers", super::Naming(stopped_proposers)),
        ("chosen-value", super::Naming(chosen_value)),
        ("adopted-value", super::Naming(adopted_value)),
    ],
};
