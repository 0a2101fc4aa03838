//! Tests the servers' initial disks against invariants of Raft. A state that passes them all may still be unreachable.

use std::cmp::Ordering;

use lightcone_engine::base::NodeId;
use lightcone_programs::round::majority;

use crate::protocols::checks::names;
use crate::protocols::checks::observations::Values;
use crate::scenes::Evidence;
use crate::scenes::raft_audit::{Audit, Replica, mismatch};

/// An entry of an initial log.
struct Place<'a> {
    /// All the servers.
    all: &'a [Replica],
    server: &'a Replica,
    /// The entry's position in the log, from 0.
    index: usize,
    term: u32,
}

/// Finds the first entry for which `test` names values, and adds its `server`, `index` and `term` to them.
fn find_entry(run: &Evidence<'_>, test: &dyn Fn(&Place<'_>) -> Option<Values>) -> Option<Values> {
    let all = &Audit::new(run).replicas;
    for (node, server) in NodeId::first(all.len()).zip(all) {
        for (index, entry) in server.log.iter().enumerate() {
            if let Some(mut values) = test(&Place { all, server, index, term: entry.term }) {
                values.push(("server", names(run, &[node])));
                values.push(("index", (index + 1).to_string()));
                values.push(("term", entry.term.to_string()));
                return Some(values);
            }
        }
    }
    None
}

/// Finds an entry that follows one of the higher term `before`.
pub(super) fn falling_term(run: &Evidence<'_>) -> Option<Values> {
    find_entry(run, &|it| {
        let before = it.server.log[..it.index].last()?.term;
        (before > it.term).then(|| vec![("before", before.to_string())])
    })
}

/// Finds an entry whose term exceeds the server's `own`.
pub(super) fn entry_ahead(run: &Evidence<'_>) -> Option<Values> {
    find_entry(run, &|it| (it.term > it.server.term).then(|| vec![("own", it.server.term.to_string())]))
}

/// Finds an entry that an `other` server has too, although their logs differ at an `earlier` index.
pub(super) fn mismatched_logs(run: &Evidence<'_>) -> Option<Values> {
    find_entry(run, &|it| {
        NodeId::first(it.all.len()).zip(it.all).find_map(|(node, other)| {
            let earlier = mismatch(&it.server.log[..=it.index], &other.log)?;
            Some(vec![("other", names(run, &[node])), ("earlier", (earlier + 1).to_string())])
        })
    })
}

/// Finds the first entry of a term that begins at a `later` index in the log of an `other` server.
pub(super) fn two_beginnings(run: &Evidence<'_>) -> Option<Values> {
    find_entry(run, &|it| {
        NodeId::first(it.all.len()).zip(it.all).find_map(|(node, other)| {
            let later = other.log.iter().position(|entry| entry.term == it.term)?;
            (later > it.index)
                .then(|| vec![("other", names(run, &[node])), ("later", (later + 1).to_string())])
        })
    })
}

/// Finds an entry whose term only the servers `reached` have reached, which are fewer than `needed`.
pub(super) fn term_without_majority(run: &Evidence<'_>) -> Option<Values> {
    find_entry(run, &|it| {
        let reached =
            Vec::from_iter(NodeId::first(it.all.len()).filter(|node| it.all[node.index()].term >= it.term));
        let needed = majority(it.all.len());
        (reached.len() < needed)
            .then(|| vec![("reached", names(run, &reached)), ("needed", needed.to_string())])
    })
}

/// Finds the first entry of a term whose leader had only this many possible `voters`, fewer than `needed`.
pub(super) fn unelectable_leader(run: &Evidence<'_>) -> Option<Values> {
    find_entry(run, &|it| {
        let (needed, before) = (majority(it.all.len()), &it.server.log[..it.index]);
        // The leader's log at its election, in the order in which a voter compares logs.
        let elected_with = (before.last().map_or(0, |entry| entry.term), before.len());
        if elected_with.0 >= it.term {
            return None;
        }
        let may_have_later_leader = it.all.iter().filter(|other| other.term > it.term).count() >= needed;
        let may_have_led = |other: &Replica| {
            other.term > it.term || other.log.last().is_some_and(|entry| entry.term == it.term)
        };
        let may_have_voted = |voter: &Replica| {
            let end = (voter.log.last().map_or(0, |entry| entry.term), voter.log.len());
            let is_ahead = end > elected_with && end.0 < it.term;
            match voter.term.cmp(&it.term) {
                Ordering::Less => false,
                Ordering::Equal => !is_ahead && voter.vote.is_none_or(|to| may_have_led(&it.all[to.index()])),
                // A later leader may have sent it that log after its vote, as in Figure 8 of the Raft paper.
                Ordering::Greater => !is_ahead || may_have_later_leader,
            }
        };
        let voters =
            Vec::from_iter(NodeId::first(it.all.len()).filter(|node| may_have_voted(&it.all[node.index()])));
        (voters.len() < needed)
            .then(|| vec![("voters", voters.len().to_string()), ("needed", needed.to_string())])
    })
}

/// Finds a `server` that has voted in a `term` for an `other`, whose `own` term is lower.
pub(super) fn vote_ahead(run: &Evidence<'_>) -> Option<Values> {
    let all = &Audit::new(run).replicas;
    NodeId::first(all.len()).zip(all).find_map(|(node, server)| {
        let other = server.vote?;
        let own = all[other.index()].term;
        (own < server.term).then(|| {
            vec![
                ("server", names(run, &[node])),
                ("term", server.term.to_string()),
                ("other", names(run, &[other])),
                ("own", own.to_string()),
            ]
        })
    })
}

/// Returns whether the initial logs break one of the invariants on which Raft's safety rests.
pub(super) fn has_broken_logs(run: &Evidence<'_>) -> bool {
    [falling_term, entry_ahead, mismatched_logs, term_without_majority, unelectable_leader]
        .iter()
        .any(|test| test(run).is_some())
}
