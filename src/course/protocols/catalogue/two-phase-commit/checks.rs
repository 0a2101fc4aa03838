//! The properties of atomic commit.

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::EventKind;
use lightcone_programs::commit::{Matter, Participant};
use lightcone_words::{say, translated};

use super::{PropertyState, events, names, running, waiting};
use crate::scenes::Evidence;
use crate::scenes::received::input_of;

const COORDINATOR: NodeId = NodeId(0);
const ABORTS: &str = Matter::Go.values()[0][1];
const COMMITS: &str = Matter::Go.values()[1][1];

pub(super) fn agreement(run: &Evidence<'_>) -> PropertyState {
    let trace = run.trace();
    let first = |label| events(run, EventKind::Decide, label).next();
    let Some((abort, commit)) = first(ABORTS).zip(first(COMMITS)) else { return PropertyState::Holds };
    let [aborted, committed] = [abort, commit].map(|event| trace.shown_name(trace.node(event)));
    let later = abort.max(commit);
    PropertyState::Violated(
        Some(later),
        say!("property.commit.split", aborted, committed),
        vec![trace.node(later)],
    )
}

pub(super) fn validity(run: &Evidence<'_>) -> PropertyState {
    let trace = run.trace();
    let Some(commit) = events(run, EventKind::Decide, COMMITS).next() else { return PropertyState::Holds };
    let has_agreed =
        |node| events(run, EventKind::Send, "yes").any(|it| it < commit && trace.node(it) == node);
    let participants = NodeId::first(run.engine.setup().nodes.len()).skip(1);
    let missing = Vec::from_iter(participants.filter(|node| !has_agreed(*node)));
    if missing.is_empty() {
        return PropertyState::Holds;
    }
    let node = trace.node(commit);
    let detail = say!("property.commit.invalid", node = trace.shown_name(node), names = names(run, &missing));
    PropertyState::Violated(Some(commit), detail, vec![node])
}

pub(super) fn termination(run: &Evidence<'_>) -> PropertyState {
    if running(run).all(|node| node == COORDINATOR) {
        return PropertyState::Unknown(translated!("property.commit.no-participant").to_owned());
    }
    waiting(run, undecided(run))
}

/// Returns the running participants that have not decided.
fn undecided(run: &Evidence<'_>) -> Vec<NodeId> {
    let is_undecided = |node: &NodeId| {
        *node != COORDINATOR && run.state::<Participant>(*node).is_some_and(|it| it.decided().is_none())
    };
    running(run).filter(is_undecided).collect()
}

/// Returns whether every running participant that has not decided has voted yes.
pub(super) fn are_all_in_doubt(run: &Evidence<'_>) -> bool {
    let has_agreed = |node| events(run, EventKind::Send, "yes").any(|it| run.trace().node(it) == node);
    undecided(run).into_iter().all(has_agreed)
}

/// Returns whether a participant has committed because another participant told it the decision.
pub(super) fn is_told_by_peer(run: &Evidence<'_>) -> bool {
    let trace = run.trace();
    let is_participant = |event| trace.node(event) != COORDINATOR && !run.engine.is_agent(trace.node(event));
    events(run, EventKind::Decide, COMMITS).filter(|it| is_participant(*it)).any(|decision| {
        input_of(trace, decision).and_then(|input| trace.cause_elsewhere(input)).is_some_and(is_participant)
    })
}

pub(super) fn last_decision(run: &Evidence<'_>) -> Option<EventId> {
    events(run, EventKind::Decide, COMMITS).chain(events(run, EventKind::Decide, ABORTS)).max()
}

pub(super) const TABLE: super::Table = super::Table {
    properties: &[
        ("commit-agreement", agreement),
        ("commit-validity", validity),
        ("commit-termination", termination),
    ],
    milestones: &[("commit-termination", say!("milestone.commit"), last_decision)],
    observations: &[
        ("all-in-doubt", super::Plain(are_all_in_doubt)),
        ("told-by-peer", super::Plain(is_told_by_peer)),
    ],
};
