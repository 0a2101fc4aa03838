//! The properties of single-decree Paxos, [`lightcone_programs::paxos`].
//!
//! A value is *chosen* once a majority has accepted it in one ballot, whether or not any proposer *learns* that.

#[path = "choices.rs"]
mod choices;
#[path = "conflict.rs"]
mod conflict;
#[path = "given_disks.rs"]
mod given_disks;

use std::sync::Arc;

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_programs::net::Hosted;
use lightcone_programs::paxos::{Members, Paxos};
use lightcone_words::{say, translated};

use self::choices::{Vote, Votes};
use self::conflict::Conflict;
use super::observations::Values;
use super::{PropertyState, absence, events, name_at, running, waiting};
use crate::protocols::Landmark;
use crate::scenes::{Evidence, paxos_members};

/// Returns the run's proposers and acceptors. A released link runs a sandbox program, which has three acceptors.
fn members(run: &Evidence<'_>) -> Arc<Members> {
    let program = (run.engine.setup().spawn)(NodeId(0));
    match program.as_any().downcast_ref::<Hosted<Paxos>>() {
        Some(hosted) => Arc::clone(hosted.node().members()),
        None => Arc::new(paxos_members(3)),
    }
}

fn proposers(run: &Evidence<'_>) -> Vec<NodeId> {
    members(run).proposers.iter().map(|it| it.node).collect()
}

/// Returns the events at which a proposer learns a value, each with that value.
fn learnings(trace: &Trace) -> impl Iterator<Item = (EventId, &str)> {
    trace.events().filter_map(move |event| Some((event, trace.label_word(event).strip_prefix("learns ")?)))
}

/// Checks that at most one value is chosen, and that no proposer learns a value before it is chosen.
pub(super) fn agreement(run: &Evidence<'_>) -> PropertyState {
    let trace = run.trace();
    let votes = Votes::of(run);
    if let Some(conflict) = Conflict::among(&votes) {
        let Vote { node, event, .. } = conflict.second;
        return PropertyState::Violated(event, conflict.detail(run), vec![node]);
    }
    let is_chosen = |event, value: &str| {
        votes.choices.iter().any(|it| it.event < Some(event) && it.value.to_string() == value)
    };
    let Some((event, value)) = learnings(trace).find(|it| !is_chosen(it.0, it.1)) else {
        return PropertyState::Holds;
    };
    let detail = say!("property.paxos.not-chosen", node = name_at(run, event), value);
    PropertyState::Violated(Some(event), detail, vec![trace.node(event)])
}

/// Checks that every running proposer that proposes knows a value that it has learned.
pub(super) fn termination(run: &Evidence<'_>) -> PropertyState {
    let (proposers, waits_for_command) = (proposers(run), members(run).waits_for_command);
    let (mut undecided, mut is_any_idle) = (Vec::new(), false);
    for node in running(run).filter(|node| proposers.contains(node)) {
        let Some(memory) = run.memory(node) else { continue };
        if waits_for_command && memory["disk"]["ballot"].as_u64() == Some(0) {
            is_any_idle = true;
        } else if memory["disk"]["learned"].is_null() {
            undecided.push(node);
        }
    }
    if learnings(run.trace()).next().is_some() || !undecided.is_empty() {
        waiting(run, undecided)
    } else if is_any_idle {
        PropertyState::Unknown(translated!("property.paxos.not-proposed").to_owned())
    } else {
        PropertyState::Unknown(translated!("property.paxos.no-proposer").to_owned())
    }
}

/// Returns the event at which the last proposer to learn a value first does so.
pub(super) fn last_decision(run: &Evidence<'_>) -> Option<EventId> {
    let trace = run.trace();
    let first = |node| learnings(trace).map(|it| it.0).find(|event| trace.node(*event) == node);
    proposers(run).into_iter().filter_map(first).max()
}

/// Names the first `value` that was chosen, and its `ballot`.
pub(super) fn chosen_value(run: &Evidence<'_>) -> Option<Values> {
    let choice = *Votes::of(run).choices.first()?;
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

/// Returns whether each proposer has been refused more often than one round of replies explains.
fn are_both_rejected(run: &Evidence<'_>) -> bool {
    let refusals =
        |node| events(run, EventKind::Receive, "Nack").filter(|it| run.trace().node(*it) == node).count();
    let round = members(run).acceptors.len();
    proposers(run).into_iter().all(|node| refusals(node) > round)
}

/// Describes the proposers that are `absent`, and have learned no value.
fn stopped_proposers(run: &Evidence<'_>) -> Option<Values> {
    let trace = run.trace();
    let mut proposers = proposers(run);
    proposers.retain(|node| learnings(trace).all(|it| trace.node(it.0) != *node));
    Some(vec![("absent", absence::stopped(run, &proposers)?)])
}

/// Returns, for each value that was not chosen at the start, the first acceptance that completes a majority for it.
fn landmarks(run: &Evidence<'_>) -> Vec<Landmark> {
    let (choices, mut landmarks) = (Votes::of(run).choices, Vec::new());
    for (index, &Vote { event, ballot, value, .. }) in choices.iter().enumerate() {
        if let Some(event) = event
            && choices[..index].iter().all(|it| it.value != value)
        {
            let (label, caption) =
                (say!("landmark.paxos.label", value), say!("landmark.paxos", value, ballot));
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
        ("both-rejected", super::Plain(are_both_rejected)),
        ("conflict-cause", super::Naming(conflict::cause)),
        ("accepted-above-promise", super::Naming(given_disks::accepted_above_promise)),
        ("two-values-in-ballot", super::Naming(given_disks::two_values_in_ballot)),
        ("accepted-without-promises", super::Naming(given_disks::accepted_without_promises)),
        ("chosen-value-replaced", super::Naming(given_disks::chosen_value_replaced)),
    ],
    landmarks: &[("paxos-agreement", landmarks)],
    ..super::Table::EMPTY
};
