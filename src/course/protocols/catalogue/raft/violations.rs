//! Finds the causes of Raft's safety violations: a lost disk, an edited one, or a struck safeguard.

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{EventKind, RESTART_WITHOUT_DISK};
use lightcone_programs::raft::{Entry, labels};
use lightcone_words::{say, translated};

use crate::protocols::checks::observations::Values;
use crate::protocols::checks::{events, name_at, names};
use crate::scenes::Evidence;
use crate::scenes::raft_audit::{Audit, STATE_MACHINE_SAFETY};

/// Returns the two wins of the first term that has two leaders.
fn rival_wins(run: &Evidence<'_>) -> Option<(EventId, EventId)> {
    let trace = run.trace();
    let wins = || events(run, EventKind::Decide, labels::LEADS);
    wins().find_map(|second| {
        let is_rival = |it: &EventId| {
            *it < second
                && trace.label_number(*it) == trace.label_number(second)
                && trace.node(*it) != trace.node(second)
        };
        Some((wins().find(is_rival)?, second))
    })
}

/// Names the `first` winner of the first term that has two.
pub(super) fn two_leaders(run: &Evidence<'_>) -> Option<Values> {
    Some(vec![("first", name_at(run, rival_wins(run)?.0))])
}

/// Names the two leaders of a term, and a `voter` that lost its disk between its votes for them.
pub(super) fn wiped_vote(run: &Evidence<'_>) -> Option<Values> {
    double_vote(run, RESTART_WITHOUT_DISK)
}

/// Names the two leaders of a term, and a `voter` that crashed between its votes for them.
pub(super) fn unsaved_vote(run: &Evidence<'_>) -> Option<Values> {
    double_vote(run, "crash")
}

/// Names the `first` winner of the first term that has two, a `voter` that voted for both with an event labelled
/// `between` in between, and the candidate for which it had `voted` before that event.
fn double_vote(run: &Evidence<'_>, between: &str) -> Option<Values> {
    let trace = run.trace();
    let (first, second) = rival_wins(run)?;
    // The win that the vote in `event` contributed to, if any.
    let won_by = |event: EventId| {
        let message = trace.message(event)?;
        let (candidate, counted) = match (trace.kind(event), trace.label_word(event)) {
            (EventKind::Send, labels::REQUEST_VOTE) => (trace.node(event), event),
            (EventKind::Send, labels::GRANTED) => (trace.receiver(message), trace.first_arrival(message)?),
            _ => return None,
        };
        let is_won = |win: &EventId| {
            trace.node(*win) == candidate
                && counted < *win
                && trace.label_number(*win) == trace.label_number(event)
        };
        [first, second].into_iter().find(is_won)
    };
    trace.events().filter(|it| trace.label_word(*it) == between).find_map(|loss| {
        let own = || trace.events().filter(|it| trace.node(*it) == trace.node(loss));
        let earlier = own().filter(|it| *it < loss).rev().find_map(won_by)?;
        own().filter(|it| *it > loss).filter_map(won_by).find(|later| *later != earlier)?;
        let voted = match trace.node(earlier) == trace.node(loss) {
            true => translated!("election.itself").to_owned(),
            false => name_at(run, earlier),
        };
        Some(vec![("first", name_at(run, first)), ("voter", name_at(run, loss)), ("voted", voted)])
    })
}

fn describe(entry: Entry) -> String {
    say!("raft.entry-of-term", command = entry.command(), term = entry.term)
}

/// Names the `index` at which State Machine Safety first fails, and the `first` and `second` entries applied there.
/// Also names the `holders` that lost the first with their disks, and the servers `wiped` so far, if there are any.
pub(super) fn conflict(run: &Evidence<'_>) -> Option<Values> {
    let (trace, mut audit, mut lost_logs) = (run.trace(), Audit::new(run), Vec::new());
    let violation = trace.events().find_map(|event| {
        if trace.label_word(event) == RESTART_WITHOUT_DISK
            && let Some(server) = audit.replicas.get(trace.node(event).index())
            && server.term > 0
        {
            lost_logs.push((trace.node(event), server.disk.clone()));
        }
        audit.apply_event(trace, event);
        audit.violations.iter().find(|it| it.claim == STATE_MACHINE_SAFETY).copied()
    })?;
    let (index, first) = (violation.index, audit.committed[violation.index].entry);
    let second = audit.replicas[violation.node.index()].log[index];
    let mut values =
        vec![("index", (index + 1).to_string()), ("first", describe(first)), ("second", describe(second))];
    let has_first = |log: &[Entry]| log.get(index) == Some(&first);
    let mut servers = Vec::from_iter(NodeId::first(audit.replicas.len()));
    servers.retain(|node| lost_logs.iter().any(|it| it.0 == *node));
    if !servers.is_empty() {
        values.push(("wiped", names(run, &servers)));
    }
    servers.retain(|node| {
        lost_logs.iter().any(|it| it.0 == *node && has_first(&it.1))
            && !has_first(&audit.replicas[node.index()].disk)
    });
    if !servers.is_empty() {
        values.push(("holders", names(run, &servers)));
    }
    Some(values)
}

/// Names the servers that have been `wiped`.
pub(super) fn wiped_servers(run: &Evidence<'_>) -> Option<Values> {
    let trace = run.trace();
    let is_wiped = |node: &NodeId| {
        events(run, EventKind::Restart, RESTART_WITHOUT_DISK).any(|it| trace.node(it) == *node)
    };
    let wiped = Vec::from_iter(NodeId::first(trace.nodes()).filter(is_wiped));
    (!wiped.is_empty()).then(|| vec![("wiped", names(run, &wiped))])
}

/// Names a `winner` of a `term` that already has entries in the initial logs, and so has had a leader before.
pub(super) fn reused_term(run: &Evidence<'_>) -> Option<Values> {
    let servers = Audit::new(run).replicas;
    events(run, EventKind::Decide, labels::LEADS).find_map(|win| {
        let term = run.trace().label_number(win)?;
        let is_used = servers.iter().any(|it| it.log.iter().any(|entry| entry.term == term));
        is_used.then(|| vec![("winner", name_at(run, win)), ("term", term.to_string())])
    })
}

/// Returns whether a struck safeguard has changed the run. `save-log` alone does not count, as it has its own headlines.
pub(super) fn is_overruled(run: &Evidence<'_>) -> bool {
    run.engine.overruled() > 0 && run.spec.struck().iter().any(|id| id != "save-log")
}
