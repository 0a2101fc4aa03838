//! The properties of atomic commit.

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::EventKind;
use lightcone_programs::commit::{Matter, Participant};
use lightcone_words::{say, translated};

use super::observations::Values;
use super::{PropertyState, absence, events, mishaps, name_at, names, running, waiting};
use crate::scenes::Evidence;
use crate::scenes::received::input_of;

const COORDINATOR: NodeId = NodeId(0);
const QUERY: &str = "do you know?";
const PREPARE: &str = "can you?";
/// The label of the message that carries the decision to abort.
const ABORT: &str = Matter::Go.values()[0][0];
const ABORTS: &str = Matter::Go.values()[0][1];
const COMMITS: &str = Matter::Go.values()[1][1];

fn participants(run: &Evidence<'_>) -> impl Iterator<Item = NodeId> + use<> {
    NodeId::first(run.engine.setup().nodes.len()).skip(1)
}

fn has_agreed(run: &Evidence<'_>, node: NodeId) -> bool {
    events(run, EventKind::Send, "yes").any(|it| run.trace().node(it) == node)
}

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
    let missing = Vec::from_iter(participants(run).filter(|node| !has_agreed(*node)));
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
    undecided(run).into_iter().all(|node| has_agreed(run, node))
}

/// Returns whether a participant has decided because another participant told it the decision.
pub(super) fn is_told_by_peer(run: &Evidence<'_>) -> bool {
    let trace = run.trace();
    let is_participant = |event| trace.node(event) != COORDINATOR && !run.engine.is_agent(trace.node(event));
    trace.events().filter(|it| trace.kind(*it) == EventKind::Decide && is_participant(*it)).any(|decision| {
        let sent = input_of(trace, decision).and_then(|input| trace.cause_elsewhere(input));
        sent.is_some_and(|it| is_participant(it) && trace.label_word(it) != QUERY)
    })
}

pub(super) fn last_decision(run: &Evidence<'_>) -> Option<EventId> {
    events(run, EventKind::Decide, COMMITS).chain(events(run, EventKind::Decide, ABORTS)).max()
}

/// Follows the abort of `node` back through the nodes that passed it on, to the one that decided by itself.
fn origin(run: &Evidence<'_>, mut node: NodeId) -> Option<EventId> {
    let trace = run.trace();
    // The bound ends a cycle, which only altered messages can form.
    for _ in 0..trace.nodes() {
        let decision = events(run, EventKind::Decide, ABORTS).find(|it| trace.node(*it) == node)?;
        let input = input_of(trace, decision)?;
        if trace.label_word(input) != ABORT {
            return Some(decision);
        }
        node = trace.node(trace.cause_elsewhere(input)?);
    }
    None
}

/// Names the `cause` of the abort.
fn abort_cause(run: &Evidence<'_>) -> Option<Values> {
    let trace = run.trace();
    // A node that aborted earlier than both of these did not make the others abort.
    let last = events(run, EventKind::Decide, ABORTS).map(|it| trace.node(it)).rfind(|it| *it != COORDINATOR);
    let decision = [last, Some(COORDINATOR)].into_iter().filter_map(|node| origin(run, node?)).min()?;
    let (input, node) = (input_of(trace, decision)?, name_at(run, decision));
    let sender = || Some(name_at(run, trace.cause_elsewhere(input)?));
    let cause = match (trace.kind(input), trace.label_word(input)) {
        (EventKind::Receive, "no") => say!("cause.commit.no", node = sender()?),
        (EventKind::Receive, PREPARE) => say!("cause.commit.no", node),
        (EventKind::Receive, QUERY) => say!("cause.commit.asked", node, asker = sender()?),
        (EventKind::Restart, _) => translated!("cause.commit.restart").to_owned(),
        (EventKind::Timer, _) if trace.node(input) == COORDINATOR => {
            say!("cause.commit.overdue", why = overdue_vote(run, input)?)
        }
        (EventKind::Timer, _) => {
            let cause = match has_agreed(run, trace.node(input)) {
                true => say!("cause.commit.gave-up", node),
                false => say!("cause.commit.unasked", node),
            };
            let is_relevant = |sent| trace.node(sent) == COORDINATOR;
            match mishaps::silence(run, input, [trace.node(input), COORDINATOR], &is_relevant) {
                Some(why) => format!("{cause}: {why}"),
                None => cause,
            }
        }
        _ => return None,
    };
    Some(vec![("cause", cause)])
}

/// Explains why the coordinator lacked a vote at its `timeout`.
fn overdue_vote(run: &Evidence<'_>, timeout: EventId) -> Option<String> {
    let trace = run.trace();
    let has_voted = |node| {
        let votes = events(run, EventKind::Send, "yes").filter(|it| trace.node(*it) == node);
        votes.filter_map(|it| trace.message(it)).any(|it| mishaps::is_read(trace, it, Some(timeout)))
    };
    let node = participants(run).find(|node| !has_voted(*node))?;
    let is_relevant = |sent| [PREPARE, "yes", "no"].contains(&trace.label_word(sent));
    mishaps::silence(run, timeout, [COORDINATOR, node], &is_relevant)
}

/// Names the reason for which the undecided participants do not hear from the coordinator, as `absent`.
fn absent_coordinator(run: &Evidence<'_>) -> Option<Values> {
    match absence::stopped(run, &[COORDINATOR]) {
        Some(absent) => Some(vec![("absent", absent)]),
        None => absence::shortfall(run, COORDINATOR, &undecided(run), 1),
    }
}

/// Describes the participants that are `absent`, and have not decided.
fn stopped_participants(run: &Evidence<'_>) -> Option<Values> {
    let trace = run.trace();
    let has_decided =
        |node| trace.events().any(|it| trace.kind(it) == EventKind::Decide && trace.node(it) == node);
    let undecided = Vec::from_iter(participants(run).filter(|node| !has_decided(*node)));
    Some(vec![("absent", absence::stopped(run, &undecided)?)])
}

pub(super) const TABLE: super::Table = super::Table {
    properties: &[
        ("commit-agreement", agreement),
        ("commit-validity", validity),
        ("commit-termination", termination),
    ],
    milestones: &[("commit-termination", say!("milestone.commit"), last_decision)],
    observations: &[
        ("abort-cause", super::Naming(abort_cause)),
        ("absent-coordinator", super::Naming(absent_coordinator)),
        ("stopped-participants", super::Naming(stopped_participants)),
        ("all-in-doubt", super::Plain(are_all_in_doubt)),
        ("told-by-peer", super::Plain(is_told_by_peer)),
    ],
};
