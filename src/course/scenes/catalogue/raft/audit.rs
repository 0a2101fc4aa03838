//! Reconstructs every server's log from a trace, and checks the five safety properties in Figure 3 of the
//! Raft paper.
//!
//! The audit reads only events and payloads, never a server's current state, so it covers the whole run,
//! including crashed servers.

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{EventKind, RESTART_WITHOUT_DISK, Trace};
use lightcone_programs::raft::{Entry, Initial, Message, Persistent, labels};

use crate::scenes::Evidence;

/// The claim ID of Raft's Election Safety property.
pub(super) const ELECTION_SAFETY: &str = "election-safety";
/// The claim ID of Raft's Leader Append-Only property.
pub(super) const LEADER_APPEND_ONLY: &str = "leader-append-only";
/// The claim ID of Raft's Log Matching property.
pub(super) const LOG_MATCHING: &str = "log-matching";
/// The claim ID of Raft's Leader Completeness property.
pub(super) const LEADER_COMPLETENESS: &str = "leader-completeness";
/// The claim ID of Raft's State Machine Safety property.
pub(crate) const STATE_MACHINE_SAFETY: &str = "state-machine-safety";

/// A Raft server's state, as reconstructed from the trace so far.
#[derive(Clone, Default)]
pub(crate) struct Replica {
    pub term: u32,
    /// The candidate that the server has voted for in its current term.
    pub vote: Option<NodeId>,
    pub log: Vec<Entry>,
    pub commit_index: usize,
    pub is_leader: bool,
    /// The servers that have voted for this server in its current term.
    pub voters: Vec<NodeId>,
    /// The log as persisted on the server's disk.
    pub disk: Vec<Entry>,
    /// The log that would result from the input that the server is currently handling. It is adopted only if
    /// the trace then shows that the server changed its log.
    next_log: Vec<Entry>,
}

/// A log entry that some server has treated as committed.
#[derive(Clone, Copy)]
pub(crate) struct Committed {
    pub entry: Entry,
    /// The first server that committed the entry. `term` is that server's term at the time.
    pub by: NodeId,
    pub term: u32,
}

/// The first violation of one of Raft's safety properties.
#[derive(Clone, Copy)]
pub(crate) struct Violation {
    pub claim: &'static str,
    pub event: EventId,
    /// The server that violates the property. `other` is the server that it conflicts with.
    pub node: NodeId,
    pub other: NodeId,
    /// The 0-based log index at which the violation occurs.
    pub index: usize,
}

/// The state of the whole Raft cluster, reconstructed from a prefix of the trace.
pub(crate) struct Audit {
    pub replicas: Vec<Replica>,
    /// The entries committed so far, in log order.
    pub committed: Vec<Committed>,
    /// The term and winner of each successful election.
    pub leaders: Vec<(u32, NodeId)>,
    pub violations: Vec<Violation>,
}

impl Audit {
    /// Creates an audit with the cluster's initial state.
    pub(crate) fn new(run: &Evidence<'_>) -> Self {
        let mut audit =
            Self { replicas: Vec::new(), committed: Vec::new(), leaders: Vec::new(), violations: Vec::new() };
        let states = super::disks::initial_states(run.dials());
        for (server, by) in states.into_iter().zip(NodeId::first(run.trace().nodes())) {
            let Initial { state: Persistent { term, voted_for: vote, log }, commit_index, .. } = server;
            let commit_index = commit_index as usize;
            let new = log[..commit_index].iter().skip(audit.committed.len());
            audit.committed.extend(new.map(|&entry| Committed { entry, by, term: entry.term }));
            audit.replicas.push(Replica {
                term,
                vote,
                disk: log.clone(),
                log,
                commit_index,
                ..Replica::default()
            });
        }
        audit
    }

    /// Audits all events of the run so far.
    pub(super) fn of(run: &Evidence<'_>) -> Self {
        let mut audit = Self::new(run);
        run.trace().events().for_each(|event| audit.apply_event(run.trace(), event));
        audit
    }

    /// Updates the reconstructed state with the next event, and records any violations.
    pub(crate) fn apply_event(&mut self, trace: &Trace, event: EventId) {
        let (node, kind) = (trace.node(event), trace.kind(event));
        let Some(replica) = self.replicas.get_mut(node.index()) else { return };
        let number = trace.label_number(event);
        match (kind, trace.label_word(event)) {
            (EventKind::Receive, _) => replica.receive(trace, event),
            (EventKind::Crash, _) | (EventKind::Local, labels::STEPS_DOWN) => replica.is_leader = false,
            (EventKind::Restart, RESTART_WITHOUT_DISK) => *replica = Replica::default(),
            (EventKind::Restart, _) => (replica.log, replica.commit_index) = (replica.disk.clone(), 0),
            (EventKind::Write, labels::TERM) if number != Some(replica.term) => {
                (replica.term, replica.vote) = (number.unwrap_or(0), None);
                replica.voters.clear();
            }
            (EventKind::Send, labels::REQUEST_VOTE) => replica.vote = Some(node),
            (EventKind::Send, labels::GRANTED) => {
                replica.vote = trace.message(event).map(|it| trace.receiver(it));
            }
            (EventKind::Local, labels::APPENDS | labels::NO_OP) => {
                replica.next_log.clone_from(&replica.log);
                replica.next_log.push(Entry { term: replica.term, value: number, session: None });
            }
            (EventKind::Write | EventKind::Local, labels::LOG) => {
                let mut log = std::mem::take(&mut replica.next_log);
                log.truncate(number.unwrap_or(0) as usize);
                if kind == EventKind::Write {
                    replica.disk.clone_from(&log);
                }
                self.change_log(event, node, log);
            }
            (EventKind::Decide, labels::LEADS) => {
                replica.is_leader = true;
                let term = replica.term;
                // A server that has lost its disk can win its own term again, and is still its only leader.
                if let Some(&(_, other)) = self.leaders.iter().find(|it| it.0 == term && it.1 != node) {
                    self.violate(ELECTION_SAFETY, event, node, other, 0);
                }
                self.leaders.push((term, node));
                self.check_leaders(event);
            }
            (EventKind::Decide, labels::COMMITS | labels::APPLIES) => {
                self.commit(event, node, number.unwrap_or(0) as usize);
            }
            _ => {}
        }
    }

    fn change_log(&mut self, event: EventId, node: NodeId, log: Vec<Entry>) {
        let replica = &mut self.replicas[node.index()];
        let old = std::mem::replace(&mut replica.log, log);
        let kept = shared_prefix(&old, &replica.log);
        if replica.is_leader && kept < old.len() {
            self.violate(LEADER_APPEND_ONLY, event, node, node, kept);
        }
        for other in NodeId::first(self.replicas.len()) {
            if let Some(place) = mismatch(&self.replicas[node.index()].log, &self.replicas[other.index()].log)
            {
                self.violate(LOG_MATCHING, event, node, other, place);
            }
        }
    }

    fn commit(&mut self, event: EventId, node: NodeId, index: usize) {
        let replica = &mut self.replicas[node.index()];
        let (from, term) = (std::mem::replace(&mut replica.commit_index, index), replica.term);
        for place in from..index.min(replica.log.len()) {
            let entry = self.replicas[node.index()].log[place];
            match self.committed.get(place) {
                None => self.committed.push(Committed { entry, by: node, term }),
                Some(first) if first.entry != entry => {
                    self.violate(STATE_MACHINE_SAFETY, event, node, first.by, place);
                }
                Some(_) => {}
            }
        }
        self.check_leaders(event);
    }

    /// Checks Leader Completeness: every leader must have all entries committed in earlier terms.
    fn check_leaders(&mut self, event: EventId) {
        for node in NodeId::first(self.replicas.len()) {
            let leader = &self.replicas[node.index()];
            let lacks = |(index, it): &(usize, &Committed)| {
                it.term < leader.term && leader.log.get(*index) != Some(&it.entry)
            };
            if leader.is_leader
                && let Some((index, lacking)) = self.committed.iter().enumerate().find(lacks)
            {
                self.violate(LEADER_COMPLETENESS, event, node, lacking.by, index);
            }
        }
    }

    fn violate(&mut self, claim: &'static str, event: EventId, node: NodeId, other: NodeId, index: usize) {
        if self.violations.iter().all(|violation| violation.claim != claim) {
            self.violations.push(Violation { claim, event, node, other, index });
        }
    }
}

impl Replica {
    fn receive(&mut self, trace: &Trace, event: EventId) {
        let Some((message, payload)) = trace.message(event).zip(trace.received_payload(event)) else {
            return;
        };
        let from = trace.sender(message);
        match trace.codec(message).decode(payload) {
            Some(Message::Vote { term, is_granted: true, is_pre_vote: false })
                if term == self.term && !self.voters.contains(&from) =>
            {
                self.voters.push(from);
            }
            Some(Message::AppendEntries { prev_index, entries, .. }) => {
                self.next_log.clone_from(&self.log);
                self.next_log.truncate(prev_index as usize);
                let old = self.log.get(prev_index as usize..).unwrap_or_default();
                let kept = old.iter().zip(&entries).take_while(|(old, new)| old.term == new.term).count();
                self.next_log.extend(&old[..kept]);
                // Entries are compared without their sessions, which a leader's events do not show.
                self.next_log.extend(entries[kept..].iter().map(|entry| Entry { session: None, ..*entry }));
            }
            _ => {}
        }
    }
}

/// Returns the length of the common prefix of two logs.
pub(super) fn shared_prefix(one: &[Entry], other: &[Entry]) -> usize {
    one.iter().zip(other).take_while(|(one, other)| one == other).count()
}

/// Checks two logs against Raft's Log Matching property: if they have the same term at an index, they must be
/// identical up to and including it. On a violation, returns the first index at which they differ.
pub(crate) fn mismatch(one: &[Entry], other: &[Entry]) -> Option<usize> {
    let shared = shared_prefix(one, other);
    one[shared..].iter().zip(&other[shared..]).any(|(one, other)| one.term == other.term).then_some(shared)
}
