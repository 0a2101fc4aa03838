//! Raft's log entries and messages.

use lightcone_engine::base::NodeId;
use serde::{Deserialize, Serialize};

/// An entry in a Raft log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// The term of the leader that appended the entry.
    pub term: u32,
    /// The value to write to the register `x`, or `None` for a no-op.
    pub value: Option<u32>,
    /// The requesting client and its request's sequence number, or `None` if no client requested the entry.
    pub session: Option<(NodeId, u32)>,
}

impl Entry {
    /// Creates a write entry that belongs to no client session.
    pub const fn write(term: u32, value: u32) -> Self {
        Self { term, value: Some(value), session: None }
    }

    /// Returns the entry's command as text, such as `x=3` or `no-op`.
    pub fn command(&self) -> String {
        self.value.map_or_else(|| "no-op".to_owned(), |value| format!("x={value}"))
    }
}

/// A Raft message: one of the two RPCs, a client request, or a reply to either.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Message {
    /// A candidate asks for a vote.
    RequestVote {
        /// The term for which the candidate is standing.
        term: u32,
        /// The index of the candidate's last log entry.
        last_index: u32,
        /// The term of the candidate's last log entry.
        last_term: u32,
        /// Whether this is a pre-vote, which only asks if the vote would be granted.
        is_pre_vote: bool,
    },
    /// The reply to `RequestVote`.
    Vote {
        /// The voter's term or, in a granted pre-vote, the requested term.
        term: u32,
        /// Whether the candidate gets the vote.
        is_granted: bool,
        /// Whether this is the reply to a pre-vote.
        is_pre_vote: bool,
    },
    /// A leader's request to replicate log entries. With no entries, it serves as a heartbeat.
    AppendEntries {
        /// The leader's term.
        term: u32,
        /// The index of the entry before the new ones.
        prev_index: u32,
        /// The term of the entry at `prev_index`.
        prev_term: u32,
        /// The entries to store.
        entries: Vec<Entry>,
        /// The leader's commit index.
        commit_index: u32,
        /// The number of the leader's latest heartbeat round for confirming reads (ReadIndex).
        round: u32,
    },
    /// The reply to `AppendEntries`. It identifies its request, because there is no RPC layer to match the
    /// two.
    Appended {
        /// The follower's term.
        term: u32,
        /// Whether the follower held the entry at `prev_index`.
        is_success: bool,
        /// The index of the request's last entry on success, or the request's `prev_index` on failure.
        index: u32,
        /// The ReadIndex round number, copied from the request.
        round: u32,
    },
    /// A client's read or write request.
    Request {
        /// The client's sequence number for the request, which retries reuse.
        sequence: u32,
        /// The value to write; `None` for a read.
        write: Option<u32>,
    },
    /// The reply to a client request that has completed.
    Done {
        /// The sequence number of the completed request.
        sequence: u32,
        /// The value that was written or read.
        value: u32,
    },
    /// A rejection of a client request by a server that is not the leader.
    NotLeader {
        /// The sequence number of the rejected request.
        sequence: u32,
        /// The current leader, if the server knows it.
        leader: Option<NodeId>,
    },
}

impl Message {
    /// Returns the sender's current term. Returns `None` for client messages, which have no term, and for a
    /// pre-vote request or grant, whose term has not begun yet.
    pub(super) fn sender_term(&self) -> Option<u32> {
        match *self {
            Self::RequestVote { is_pre_vote: true, .. }
            | Self::Vote { is_pre_vote: true, is_granted: true, .. }
            | Self::Request { .. }
            | Self::Done { .. }
            | Self::NotLeader { .. } => None,
            Self::RequestVote { term, .. }
            | Self::Vote { term, .. }
            | Self::AppendEntries { term, .. }
            | Self::Appended { term, .. } => Some(term),
        }
    }
}
