//! The states with which the servers start: the preset logs, and the disks that the user has edited.

use lightcone_engine::base::NodeId;
use lightcone_programs::raft::{Entry, Initial, Persistent};

use super::{LOGS, server_count};
use crate::scenes::Dials;

const MAX_TERM: u64 = 99;

/// Returns the initial state of each server.
pub(super) fn initial_states(dials: Dials<'_>) -> Vec<Initial> {
    let count = server_count(dials);
    let mut states = presets(dials);
    states.resize(count, Initial::default());
    if !dials.has_given_disks() {
        return states;
    }
    for (initial, nth) in states.iter_mut().zip(1..) {
        // A preset's commits and votes need not apply to the edited disks.
        (initial.commit_index, initial.shown_vote) = (0, None);
        let given = |field| dials.given(&format!("S{nth}"), field);
        if let Some(term) = given("term") {
            initial.state.term = term.min(MAX_TERM) as u32;
        }
        if let Some(vote) = given("vote")
            && (1..=count as u64).contains(&vote)
        {
            initial.state.voted_for = Some(NodeId(vote as u16 - 1));
        }
        if let Some(digits) = given("log") {
            initial.state.log = log(&digits.to_string());
        }
    }
    states
}

/// Creates a log from the digits of its entries' terms, and skips zeros. Each entry writes its term, so entries of
/// the same term have the same command.
fn log(digits: &str) -> Vec<Entry> {
    let terms = digits.bytes().map(|digit| u32::from(digit - b'0')).filter(|term| *term > 0);
    terms.map(|term| Entry::write(term, term)).collect()
}

fn presets(dials: Dials<'_>) -> Vec<Initial> {
    let presets = dials.get(LOGS);
    let terms = |digits| log(digits).into_iter().map(|entry| entry.term);
    let term = presets.iter().flat_map(|it| terms(it.0)).max().unwrap_or(0);
    // Infer the latest term's leader from its entries. Each server whose earlier log was not ahead of the
    // leader's is shown as having voted for it.
    let leader = presets.iter().position(|it| terms(it.0).any(|own| own == term));
    let end_before = |digits| {
        let earlier = || terms(digits).filter(|own| *own < term);
        (earlier().max(), earlier().count())
    };
    let initial = |&(digits, commit_index): &(&'static str, u32)| {
        let vote = leader.filter(|leader| end_before(digits) <= end_before(presets[*leader].0));
        Initial {
            state: Persistent { term, voted_for: None, log: log(digits) },
            commit_index,
            shown_vote: vote.map(|leader| NodeId(leader as u16)),
        }
    };
    presets.iter().map(initial).collect()
}
