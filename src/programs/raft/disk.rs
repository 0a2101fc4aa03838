//! Saves and loads a Raft server's persistent state.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::Context;
use serde::{Deserialize, Serialize};

use super::{Entry, Server, labels};

/// A server's persistent state, as in Figure 2 of the Raft paper.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Persistent {
    /// The latest term that the server has seen.
    pub term: u32,
    /// The candidate that the server voted for in the current term, if any.
    pub voted_for: Option<NodeId>,
    /// The log entries. The first has Raft index 1.
    pub log: Vec<Entry>,
}

/// The state that a scene puts on a server's disk under [`labels::INITIAL`], so that losing the disk erases it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Initial {
    /// The term, vote and log, until the server writes newer ones.
    pub state: Persistent,
    /// The index up to which the server applies the initial log whenever it starts.
    pub commit_index: u32,
    /// The candidate that the server is shown as having voted for in its initial term. Used only for display.
    pub shown_vote: Option<NodeId>,
}

impl Server {
    /// Reads the term, vote and log. Returns whether the disk holds an [`Initial`] state and no later term or vote.
    pub(super) fn load(&mut self, cx: &Context<'_>) -> bool {
        let (initial, term) = (cx.disk(labels::INITIAL), cx.disk(labels::TERM));
        let is_first_start = initial.is_some() && term.is_none();
        if let Some(Initial { state, commit_index, shown_vote }) = initial {
            *self = Self::new(self.me, self.config, state, commit_index);
            self.first_vote = shown_vote.map(|candidate| (self.term, candidate));
        }
        (self.term, self.voted_for) = term.unwrap_or((self.term, self.voted_for));
        if let Some(log) = cx.disk(labels::LOG) {
            self.log = log;
        }
        is_first_start
    }

    pub(super) fn persist_term(&self, cx: &mut Context<'_>) {
        let voted_for = if cx.guard("save-vote", self.voted_for.is_some()) { self.voted_for } else { None };
        cx.persist_nth(labels::TERM, self.term, &(self.term, voted_for));
    }

    pub(super) fn persist_log(&self, cx: &mut Context<'_>) {
        if cx.keeps("save-log") {
            cx.persist_nth(labels::LOG, self.last_index(), &self.log);
        } else {
            cx.local_nth(labels::LOG, self.last_index());
        }
    }
}
