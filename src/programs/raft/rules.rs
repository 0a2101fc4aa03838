//! Records a Raft server's input under the names of the Lab's pseudocode, `course/protocols/catalogue/raft/rules.txt`.

use lightcone_engine::rule;
use lightcone_engine::sim::{Context, RuleValue};

use super::{Message, Server};

impl Server {
    /// Records the handler of a message from another server, before the message's term takes effect.
    #[cold]
    pub(super) fn record_input(&self, message: &Message, cx: &mut Context<'_>) {
        let (term, role) = (self.term, self.role.name());
        match *message {
            Message::RequestVote { term: t, last_index, last_term, is_pre_vote } => {
                let handler = if is_pre_vote { "pre-vote" } else { "request-vote" };
                let (last, own) = ((last_term, last_index), (self.last_term(), self.last_index()));
                rule!(
                    cx,
                    handler,
                    msgTerm = t,
                    lastTerm = last_term,
                    lastIndex = last_index,
                    candidateLast = last,
                    ownLast = own,
                    ownLastIndex = own.1,
                    term,
                    role
                );
            }
            Message::Vote { term: t, is_granted: granted, is_pre_vote } => {
                rule!(
                    cx,
                    if is_pre_vote { "pre-vote-reply" } else { "vote" },
                    msgTerm = t,
                    granted,
                    term,
                    role,
                    majority = self.quorum()
                );
            }
            Message::AppendEntries {
                term: t,
                prev_index: prev,
                prev_term,
                ref entries,
                commit_index,
                ..
            } => {
                let entries: RuleValue = entries.iter().map(|entry| (entry.term, entry.command())).collect();
                rule!(
                    cx,
                    "entries",
                    msgTerm = t,
                    prevIndex = prev,
                    prevTerm = prev_term,
                    entries,
                    leaderCommit = commit_index,
                    term
                );
            }
            Message::Appended { term: t, is_success: success, index, .. } => {
                rule!(cx, "appended", msgTerm = t, success, index, term, role);
            }
            Message::Request { .. } | Message::Done { .. } | Message::NotLeader { .. } => rule!(cx, "other"),
        }
    }
}
