//! Raft log replication: `AppendEntries` and the rules for leaders from Figure 2 of the paper, plus
//! check-quorum.

use lightcone_engine::base::NodeId;
use lightcone_engine::rule;
use lightcone_engine::sim::Context;

use super::{
    Entry, HEARTBEAT, HEARTBEAT_INTERVAL, MIN_ELECTION_TIMEOUT, Message, Progress, Role, Server, labels,
};

const APPEND_ENTRIES: &str = "AppendEntries";

impl Server {
    /// Appends an entry in the current term to the leader's log, and sends it to the followers.
    pub(super) fn append(
        &mut self,
        value: Option<u32>,
        session: Option<(NodeId, u32)>,
        cx: &mut Context<'_>,
    ) {
        match value {
            Some(value) => cx.local_nth(labels::APPENDS, value),
            None => cx.local(labels::NO_OP),
        }
        self.log.push(Entry { term: self.term, value, session });
        self.overwritten.clear();
        self.persist_log(cx);
        self.replicate(cx);
    }

    pub(super) fn replicate(&self, cx: &mut Context<'_>) {
        self.peers().for_each(|peer| self.send_entries(peer, APPEND_ENTRIES, cx));
        // Postpone the heartbeat, which is needed only when idle. Check-quorum uses heartbeats as its clock,
        // so it needs them at a fixed interval.
        if !self.config.check_quorum {
            cx.set_timer(HEARTBEAT, HEARTBEAT_INTERVAL);
        }
    }

    /// Sends the leader's periodic `AppendEntries`, which also retransmits any lost entries.
    pub(super) fn on_heartbeat_timer(&mut self, cx: &mut Context<'_>) {
        if self.config.check_quorum {
            self.ticks = (self.ticks + 1) % (MIN_ELECTION_TIMEOUT.0 / HEARTBEAT_INTERVAL.0);
            if self.ticks == 0 {
                if !self.is_quorum(|peer| peer.is_active) {
                    rule!(cx, "cut-off", cutOff = true);
                    return self.become_follower(cx);
                }
                self.progress.iter_mut().for_each(|peer| peer.is_active = false);
            }
        }
        rule!(cx, "beat", cutOff = false);
        self.peers().for_each(|peer| self.send_entries(peer, "heartbeat", cx));
        cx.set_timer(HEARTBEAT, HEARTBEAT_INTERVAL);
    }

    fn send_entries(&self, to: NodeId, label: &'static str, cx: &mut Context<'_>) {
        let prev_index = self.progress[to.index()].next_index - 1;
        let message = Message::AppendEntries {
            term: self.term,
            prev_index,
            prev_term: self.term_at(prev_index).unwrap_or(0),
            entries: self.log[prev_index as usize..].iter().take(self.config.max_entries).copied().collect(),
            commit_index: self.commit_index,
            round: self.progress[self.me.index()].round,
        };
        cx.send(to, label, &message);
    }

    /// Handles `AppendEntries` in the five steps of the Raft paper's Figure 2. Returns the index of the last
    /// new entry, or `None` if the request is rejected.
    pub(super) fn on_append_entries(
        &mut self,
        from: NodeId,
        term: u32,
        (prev_index, prev_term): (u32, u32),
        entries: &[Entry],
        leader_commit: u32,
        cx: &mut Context<'_>,
    ) -> Option<u32> {
        // 1. Reject a leader of an earlier term.
        if cx.guard("old-leader", term < self.term) {
            rule!(cx, "old");
            return None;
        }
        self.become_follower(cx);
        self.leader = Some(from);
        self.heard = self.config.pre_vote.then(|| cx.monotonic());
        self.reset_election_timer(cx);

        // 2. The consistency check: the log must hold the entry before the new ones.
        rule!(cx, "follow", ownPrevTerm = self.term_at(prev_index));
        if cx.guard("consistency", self.term_at(prev_index) != Some(prev_term))
            && (!entries.is_empty() || cx.keeps("check-heartbeats"))
        {
            rule!(cx, "mismatch");
            return None;
        }

        // 3. Delete an entry that conflicts with a new one, and all that follow it.
        let last_new = prev_index + entries.len() as u32;
        let old = self.log.get(prev_index as usize..).unwrap_or_default();
        let same = old.iter().zip(entries).take_while(|(old, new)| old.term == new.term).count();
        let (has_new, has_extra) = (same < entries.len(), same < old.len());
        let deletes = has_extra && (has_new || !cx.keeps("only-conflicts"));
        let kept = prev_index + same as u32;
        rule!(
            cx,
            "entries",
            firstConflict = (has_extra && has_new).then_some(kept + 1),
            firstExtra = has_extra.then_some(kept + 1),
            firstNew = has_new.then_some(kept + 1)
        );
        if deletes {
            rule!(cx, "conflict");
            self.overwritten = (kept + 1..).zip(self.log.split_off(kept as usize)).collect();
            cx.local_nth(labels::OVERWRITES, self.last_index() + 1);
        } else if has_new {
            rule!(cx, "append");
            self.overwritten.clear();
        } else {
            rule!(cx, "keep");
        }

        // 4. Append the entries that are not in the log yet.
        self.log.extend(&entries[same..]);
        if deletes || has_new {
            self.persist_log(cx);
        }

        // 5. Adopt the leader's commit index, but only up to the last entry that this request has verified.
        let verified = leader_commit.min(last_new).min(self.last_index());
        rule!(cx, "entries", newCommit = verified, commitIndex = self.commit_index);
        self.commit(verified, cx);
        Some(last_new)
    }

    /// Replies to an `AppendEntries` request. `result` is `Ok` with the index of the last new entry if the
    /// request was accepted, or `Err` with its `prev_index` if it was rejected.
    pub(super) fn answer_append_entries(
        &self,
        to: NodeId,
        result: Result<u32, u32>,
        is_empty: bool,
        round: u32,
        cx: &mut Context<'_>,
    ) {
        let (Ok(index) | Err(index)) = result;
        let message = Message::Appended { term: self.term, is_success: result.is_ok(), index, round };
        match result {
            Ok(_) if is_empty => cx.reply().send(to, "alive", &message),
            Ok(_) => cx.reply().send_nth(to, "ack", index, &message),
            Err(_) => cx.reply().send(to, "rejected", &message),
        }
    }

    /// Handles a follower's reply to an `AppendEntries` of the leader's current term.
    pub(super) fn on_appended(
        &mut self,
        from: NodeId,
        is_success: bool,
        index: u32,
        round: u32,
        cx: &mut Context<'_>,
    ) {
        let last_index = self.last_index();
        let matched =
            if cx.guard("reply-index", is_success && index < last_index) { index } else { last_index };
        let peer = &mut self.progress[from.index()];
        let next_index = peer.next_index;
        peer.is_active = self.config.check_quorum;
        if is_success {
            peer.round = peer.round.max(round);
            peer.match_index = peer.match_index.max(matched);
            peer.next_index = next_index.max(matched + 1);
            rule!(cx, "success", matched = peer.match_index);
        } else if index > 0 && index == next_index - 1 {
            // Step back by one. A rejection of any other request is late or a duplicate.
            peer.next_index = index;
            rule!(cx, "back", sentAfter = next_index - 1);
        } else {
            rule!(cx, "late", sentAfter = next_index - 1, next = next_index);
        }
        let is_behind = peer.next_index != next_index && peer.next_index <= last_index;
        rule!(cx, "appended", lagging = is_behind);
        if is_success && is_behind {
            rule!(cx, "more");
        }
        self.advance_commit_index(is_success, cx);
        self.answer_reads(cx);
        if is_behind {
            self.send_entries(from, APPEND_ENTRIES, cx);
        }
    }

    /// Commits up to the highest entry of the current term that a majority has stored (§5.4.2 of the Raft
    /// paper). `is_success` says whether the reply that caused this call was an acknowledgement.
    fn advance_commit_index(&mut self, is_success: bool, cx: &mut Context<'_>) {
        let is_committed = |&index: &u32| {
            self.is_quorum(|peer| peer.match_index >= index)
                && !cx.guard("own-term", self.term_at(index) != Some(self.term))
        };
        if let Some(index) = (self.commit_index + 1..=self.last_index()).rfind(is_committed) {
            rule!(
                cx,
                "commit",
                majorityIndex = index,
                itsTerm = self.term_at(index),
                commitIndex = self.commit_index
            );
            self.commit(index, cx);
        } else if cx.is_explaining() && is_success {
            let held =
                (0..=self.last_index()).rfind(|&index| self.is_quorum(|peer| peer.match_index >= index));
            rule!(
                cx,
                "wait",
                majorityIndex = held,
                itsTerm = held.and_then(|it| self.term_at(it)),
                commitIndex = self.commit_index
            );
        }
    }

    /// Raises the commit index to `index`, and applies the newly committed entries.
    fn commit(&mut self, index: u32, cx: &mut Context<'_>) {
        if index > self.commit_index {
            cx.decide_nth(if self.role == Role::Leader { labels::COMMITS } else { labels::APPLIES }, index);
        }
        while self.commit_index < index {
            let entry = self.apply_next();
            self.answer_write(entry, cx);
        }
    }

    /// Counts the followers whose progress satisfies `holds`, plus the leader itself.
    pub(super) fn count(&self, holds: impl Fn(&Progress) -> bool) -> usize {
        1 + self.peers().filter(|peer| holds(&self.progress[peer.index()])).count()
    }

    pub(super) fn is_quorum(&self, holds: impl Fn(&Progress) -> bool) -> bool {
        self.count(holds) >= self.quorum()
    }
}
