//! Narrates a Raft run from its trace: who won each term with whose votes, what was committed, and where a
//! property was violated.

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{EventKind, RESTART_WITHOUT_DISK, Trace};
use lightcone_programs::raft::{Entry, labels};
use lightcone_programs::round::majority;
use lightcone_words::{say, translated};

use super::audit::{self, Audit, Replica, Violation, shared_prefix};
use crate::scenes::Evidence;
use crate::scenes::extras::Line;

/// The maximum number of log entries that a sentence lists individually.
const MAX_LISTED: usize = 3;

/// Narrates a Raft run, with one line for each turn that contains a significant event.
pub(super) fn describe(run: &Evidence<'_>) -> Vec<Line> {
    let (trace, mut audit, mut lines) = (run.trace(), Audit::new(run), Vec::<Line>::new());
    for event in trace.events() {
        let is_told = !matches!(trace.kind(event), EventKind::Receive | EventKind::Timer);
        let before = audit.replicas.get(trace.node(event).index()).filter(|_| is_told).cloned();
        let known = audit.violations.len();
        audit.apply_event(trace, event);
        let Some(before) = before else { continue };
        let breach = audit.violations.get(known).map(|violation| breach(trace, &audit, violation));
        for text in sentence(trace, event, &before, &audit).into_iter().chain(breach) {
            let is_same_turn = |last: &&mut Line| {
                trace.turn_of(last.event) == trace.turn_of(event)
                    && trace.node(last.event) == trace.node(event)
            };
            match lines.last_mut().filter(is_same_turn) {
                Some(last) => *last = Line { event, text: format!("{} {text}", last.text) },
                None => lines.push(Line { event, text }),
            }
        }
    }
    lines
}

/// Describes the effect of `event` on its server, whose previous state was `before`.
fn sentence(trace: &Trace, event: EventId, before: &Replica, audit: &Audit) -> Option<String> {
    let node = trace.node(event);
    let (name, after) = (trace.shown_name(node), &audit.replicas[node.index()]);
    let term = after.term;
    let kept = shared_prefix(&before.log, &after.log);
    let (lost, new) = (commands(&before.log[kept..]), commands(&after.log[kept..]));
    let committed = after.log.get(before.commit_index..after.commit_index).unwrap_or_default();
    Some(match (trace.kind(event), trace.label_word(event)) {
        (EventKind::Send, word) => return election(trace, event, word, audit),
        (EventKind::Decide, labels::LEADS) => {
            let mut voters = vec![translated!("raft.itself").to_owned()];
            voters.extend(after.voters.iter().map(|&voter| trace.shown_name(voter).to_owned()));
            say!("raft.wins", name, term, voters = list(voters))
        }
        (EventKind::Local, labels::STEPS_DOWN) => {
            let is_term =
                |next: &EventId| trace.node(*next) == node && trace.label_word(*next) == labels::TERM;
            let next = trace.events_from(event.index() + 1).next().filter(is_term);
            match next.and_then(|next| trace.label_number(next)) {
                Some(term) => say!("raft.deposed", name, term),
                None => say!("raft.steps-down", name),
            }
        }
        (EventKind::Write | EventKind::Local, labels::LOG) => match (lost.is_empty(), new.is_empty()) {
            _ if after.is_leader => say!("raft.appends", name, new, index = after.log.len()),
            (true, _) => say!("raft.stores", name, new),
            (false, false) => say!("raft.overwrites", name, lost, new),
            (false, true) => say!("raft.deletes", name, lost),
        },
        (EventKind::Decide, labels::COMMITS) => {
            let last = committed.last()?;
            let holds =
                |other: &NodeId| audit.replicas[other.index()].log.get(after.commit_index - 1) == Some(last);
            let holders = || NodeId::first(audit.replicas.len()).filter(holds);
            let is_majority = holders().count() >= majority(audit.replicas.len());
            let holders = list(holders().map(|holder| trace.shown_name(holder).to_owned()).collect());
            let entries = commands(committed);
            match last.term == term {
                _ if !is_majority => say!("raft.commits-alone", name, entries, holders),
                true => say!("raft.commits", name, entries, holders),
                false => say!("raft.commits-old", name, entries, holders, old = last.term, term),
            }
        }
        (EventKind::Decide, labels::APPLIES) => say!("raft.applies", name, entries = commands(committed)),
        (EventKind::Local, labels::NOT_LEADER) => say!("raft.not-leader", name),
        (EventKind::Crash, _) => say!("raft.crashes", name),
        (EventKind::Restart, RESTART_WITHOUT_DISK) => say!("raft.restarts-empty", name),
        (EventKind::Restart, _) if lost.is_empty() => say!("raft.restarts", name),
        (EventKind::Restart, _) => say!("raft.restarts-without", name, lost),
        _ => return None,
    })
}

/// Describes a send event that starts an election, or that grants or refuses a vote.
fn election(trace: &Trace, event: EventId, word: &str, audit: &Audit) -> Option<String> {
    let (name, term) = (trace.shown_name(trace.node(event)), trace.label_number(event)?);
    let receiver = trace.receiver(trace.message(event)?);
    let candidate = trace.shown_name(receiver);
    let is_first = trace.previous(event).is_some_and(|previous| trace.kind(previous) != EventKind::Send);
    match word {
        labels::REQUEST_VOTE if is_first => Some(say!("raft.runs", name, term)),
        labels::PRE_VOTE if is_first => Some(say!("raft.pre-votes", name, term)),
        labels::GRANTED => {
            let [own, theirs] = [trace.node(event), receiver].map(|node| &audit.replicas[node.index()].log);
            let last = |log: &[Entry]| (log.last().map_or(0, |entry| entry.term), log.len());
            Some(if last(own) > last(theirs) {
                say!("raft.votes-behind", name, candidate, term)
            } else if last(own).0 < last(theirs).0 && shared_prefix(own, theirs) < own.len() {
                say!("raft.votes-later-term", name, candidate, term)
            } else {
                say!("raft.votes", name, candidate, term)
            })
        }
        labels::REFUSED => Some(say!("raft.refuses", name, candidate)),
        _ => None,
    }
}

fn breach(trace: &Trace, audit: &Audit, violation: &Violation) -> String {
    let (name, other) = (trace.shown_name(violation.node), trace.shown_name(violation.other));
    let (term, index) = (audit.replicas[violation.node.index()].term, violation.index + 1);
    let entry = audit.committed.get(violation.index).map(|it| it.entry.command()).unwrap_or_default();
    match violation.claim {
        audit::ELECTION_SAFETY => say!("raft.two-leaders", other, term),
        audit::LEADER_COMPLETENESS => say!("raft.lost", name, entry, other),
        audit::STATE_MACHINE_SAFETY => say!("raft.diverged", other, entry, index),
        audit::LOG_MATCHING => say!("raft.mismatch", name, other, index),
        _ => say!("raft.not-append-only", name, index),
    }
}

/// Formats log entries as `x=1 and x=2`, or as `5 entries` if there are too many to list.
fn commands(entries: &[Entry]) -> String {
    match entries.len() {
        ..=MAX_LISTED => list(entries.iter().map(Entry::command).collect()),
        count => say!("raft.entries", count),
    }
}

/// Joins `parts` in the form `a, b and c`.
fn list(mut parts: Vec<String>) -> String {
    let last = parts.pop().unwrap_or_default();
    if parts.is_empty() { last } else { format!("{} {} {last}", parts.join(", "), translated!("raft.and")) }
}
