//! The properties of atomic commit.

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{EventKind, RESTART_WITHOUT_DISK};
use lightcone_programs::commit::{Matter, Participant};
use lightcone_words::{say, translated};

use super::observations::Values;
use super::{PropertyState, absence, events, mishaps, name_at, names, running, waiting};
use crate::scenes::Evidence;
use crate::scenes::received::input_of;

const COORDINATOR: NodeId = NodeId(0);
const QUERY: &str = "do you know?";
const PREPARE: &str = "can you?";
/// The label of the disk write with which the coordinator begins the transaction.
const BEGUN: &str = "asked";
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

fn is_struck(run: &Evidence<'_>, safeguard: &str) -> bool {
    run.spec.struck().iter().any(|id| id == safeguard)
}

/// Returns the last restart without a disk that precedes `event` on its node.
fn last_wipe(run: &Evidence<'_>, event: EventId) -> Option<EventId> {
    let trace = run.trace();
    events(run, EventKind::Restart, RESTART_WITHOUT_DISK)
        .rfind(|it| *it < event && trace.node(*it) == trace.node(event))
}

/// The fate of a participant's yes vote.
#[derive(Clone, Copy, PartialEq)]
enum YesVote {
    NotCast,
    Logged,
    /// The vote was lost with the participant's disk.
    Forgotten,
    /// The vote was lost in a crash, because the safeguard that logs it is struck.
    Unlogged,
}

/// Returns the state of the yes vote of the node of `event`, just before that event.
fn vote_before(run: &Evidence<'_>, event: EventId) -> YesVote {
    let trace = run.trace();
    let is_earlier = |it: &EventId| *it < event && trace.node(*it) == trace.node(event);
    let crash = trace.events().rfind(|it| is_earlier(it) && trace.kind(*it) == EventKind::Crash);
    match events(run, EventKind::Send, "yes").rfind(is_earlier) {
        None => YesVote::NotCast,
        vote if vote < crash && is_struck(run, "log-vote") => YesVote::Unlogged,
        vote if vote > last_wipe(run, event) => YesVote::Logged,
        Some(_) => YesVote::Forgotten,
    }
}

/// Returns the first abort and the first commit, if the run has both.
fn split(run: &Evidence<'_>) -> Option<(EventId, EventId)> {
    let first = |label| events(run, EventKind::Decide, label).next();
    first(ABORTS).zip(first(COMMITS))
}

pub(super) fn agreement(run: &Evidence<'_>) -> PropertyState {
    let trace = run.trace();
    let Some((abort, commit)) = split(run) else { return PropertyState::Holds };
    let [aborted, committed] = [abort, commit].map(|event| trace.shown_name(trace.node(event)));
    let detail = if trace.node(abort) != trace.node(commit) {
        say!("property.commit.split", aborted, committed)
    } else if commit < abort {
        say!("property.commit.then-aborted", node = aborted)
    } else {
        say!("property.commit.then-committed", node = aborted)
    };
    let later = abort.max(commit);
    PropertyState::Violated(Some(later), detail, vec![trace.node(later)])
}

/// Names the `cause` of a disagreement. Unless a message was altered, the first abort is its node's own decision, and the
/// first commit is the coordinator's, which had a yes vote from every participant.
fn split_cause(run: &Evidence<'_>) -> Option<Values> {
    let (trace, (abort, commit)) = (run.trace(), split(run)?);
    let (aborter, node) = (trace.node(abort), name_at(run, abort));
    let is_wiped_between = |from, to| {
        events(run, EventKind::Restart, RESTART_WITHOUT_DISK)
            .any(|it| trace.node(it) == aborter && from < it && it < to)
    };
    let cause = match vote_before(run, abort) {
        _ if aborter == trace.node(commit) && is_wiped_between(abort.min(commit), abort.max(commit)) => {
            translated!("cause.commit.forgot-decision").to_owned()
        }
        _ if aborter == trace.node(commit) && aborter == COORDINATOR && is_struck(run, "log-decision") => {
            translated!("cause.commit.unlogged-decision").to_owned()
        }
        YesVote::Logged if trace.kind(input_of(trace, abort)?) == EventKind::Timer => {
            translated!("cause.commit.alone").to_owned()
        }
        YesVote::Forgotten => say!("cause.commit.forgot-yes", node),
        YesVote::Unlogged => say!("cause.commit.unlogged-yes", node),
        YesVote::NotCast if !has_agreed(run, aborter) => return None,
        YesVote::NotCast if is_wiped_between(abort, commit) => say!("cause.commit.forgot-abort", node),
        YesVote::NotCast if is_struck(run, "no-after-abort") => say!("cause.commit.yes-after-abort", node),
        YesVote::Logged | YesVote::NotCast => return None,
    };
    Some(vec![("cause", cause)])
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
    let undecided = undecided(run);
    // A prepared run is about to begin, unless the coordinator has stopped. The participants then time out.
    let is_idle = run.spec.dials().is_empty_run() && events(run, EventKind::Write, BEGUN).next().is_none();
    if is_idle && !undecided.is_empty() {
        return PropertyState::Unknown(translated!("property.commit.not-begun").to_owned());
    }
    waiting(run, undecided)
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
    let vote = vote_before(run, decision);
    let cause = match (trace.kind(input), trace.label_word(input)) {
        _ if vote == YesVote::Forgotten => say!("cause.commit.forgot-yes", node),
        _ if vote == YesVote::Unlogged => say!("cause.commit.unlogged-yes", node),
        (EventKind::Receive, "no") => say!("cause.commit.no", node = sender()?),
        (EventKind::Receive, PREPARE) => say!("cause.commit.no", node),
        (EventKind::Receive, QUERY) => say!("cause.commit.asked", node, asker = sender()?),
        (EventKind::Restart, _) => translated!("cause.commit.restart").to_owned(),
        (EventKind::Timer, _) if trace.node(input) == COORDINATOR => {
            say!("cause.commit.overdue", why = overdue_vote(run, input)?)
        }
        (EventKind::Timer, _) => {
            let cause = if vote == YesVote::Logged {
                say!("cause.commit.gave-up", node)
            } else {
                say!("cause.commit.unasked", node)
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
    let wipe = last_wipe(run, timeout);
    let is_counted = |vote| mishaps::is_read(trace, vote, Some(timeout)) && trace.first_arrival(vote) > wipe;
    let has_voted = |node| {
        let votes = events(run, EventKind::Send, "yes").filter(|it| trace.node(*it) == node);
        votes.filter_map(|it| trace.message(it)).any(is_counted)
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

/// Returns whether the coordinator has lost its disk, and has neither begun nor decided since.
fn is_transaction_forgotten(run: &Evidence<'_>) -> bool {
    let trace = run.trace();
    let is_wipe = |event| trace.label_word(event) == RESTART_WITHOUT_DISK;
    let changes_disk = |event: &EventId| trace.kind(*event) == EventKind::Write || is_wipe(*event);
    trace.events().filter(|it| trace.node(*it) == COORDINATOR).rfind(changes_disk).is_some_and(is_wipe)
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
        ("split-cause", super::Naming(split_cause)),
        ("transaction-forgotten", super::Plain(is_transaction_forgotten)),
        ("abort-cause", super::Naming(abort_cause)),
        ("absent-coordinator", super::Naming(absent_coordinator)),
        ("stopped-participants", super::Naming(stopped_participants)),
        ("all-in-doubt", super::Plain(are_all_in_doubt)),
        ("told-by-peer", super::Plain(is_told_by_peer)),
    ],
    ..super::Table::EMPTY
};
