//! Raft elections: `RequestVote` and the rules for candidates from Figure 2 of the paper, plus pre-vote.

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::rule;
use lightcone_engine::sim::Context;

use super::{
    ELECTION, HEARTBEAT, HEARTBEAT_INTERVAL, MIN_ELECTION_TIMEOUT, Message, Progress, Role, Server, Timeouts,
    labels,
};

/// The label shown along a server's timeline while it is the leader. It is followed by the term.
const LEADING: &str = "leads term";

/// A timeout longer than any run.
const NEVER: Duration = Duration::secs(3_600);

/// The term and index of a log's last entry. The greater tuple belongs to the more "up-to-date" log in Raft's
/// sense.
type LastEntry = (u32, u32);

impl Server {
    pub(super) fn election_timeout(&self, cx: &mut Context<'_>) -> Duration {
        match self.config.timeouts {
            Timeouts::Forced => NEVER,
            _ if !cx.keeps("random-timeout") => MIN_ELECTION_TIMEOUT,
            Timeouts::Random | Timeouts::First(_) => {
                let extra = cx.chance("election timeout").below(MIN_ELECTION_TIMEOUT.0 / 1_000_000);
                MIN_ELECTION_TIMEOUT + Duration::millis(extra)
            }
        }
    }

    pub(super) fn reset_election_timer(&self, cx: &mut Context<'_>) {
        let timeout = self.election_timeout(cx);
        cx.set_timer(ELECTION, timeout);
    }

    /// Makes this server a follower with no known leader.
    pub(super) fn become_follower(&mut self, cx: &mut Context<'_>) {
        if self.role == Role::Leader {
            cx.local(labels::STEPS_DOWN);
            cx.end(LEADING, None);
            cx.cancel_timer(HEARTBEAT);
            self.reset_election_timer(cx);
        }
        (self.role, self.leader, self.heard, self.ticks) = (Role::Follower, None, None, 0);
        self.votes.clear();
        self.progress.clear();
        self.reads.clear();
    }

    /// Starts an election, or the pre-vote that precedes it.
    pub(super) fn campaign(&mut self, is_pre_vote: bool, cx: &mut Context<'_>) {
        // A forged message may have raised the term to its maximum.
        let Some(term) = self.term.checked_add(1) else { return };
        rule!(cx, if is_pre_vote { "poll" } else { "election" }, next = term);
        self.become_follower(cx);
        self.role = if is_pre_vote { Role::PreCandidate } else { Role::Candidate };
        if !is_pre_vote {
            (self.term, self.voted_for) = (term, Some(self.me));
            self.persist_term(cx);
        }
        self.votes = vec![false; self.config.servers];
        self.votes[self.me.index()] = true;
        self.reset_election_timer(cx);
        let request = Message::RequestVote {
            term,
            last_index: self.last_index(),
            last_term: self.last_term(),
            is_pre_vote,
        };
        let label = if is_pre_vote { labels::PRE_VOTE } else { labels::REQUEST_VOTE };
        self.peers().for_each(|peer| cx.send_nth(peer, label, term, &request));
    }

    /// Returns whether this server refuses a candidate because its log is less up-to-date (the election
    /// restriction, §5.4.1 of the Raft paper).
    fn refuses_log(&self, candidate: LastEntry, cx: &mut Context<'_>) -> bool {
        let is_behind = candidate < (self.last_term(), self.last_index());
        let is_shorter = candidate.1 < self.last_index();
        // The way in which logs are compared is irrelevant if they are not compared at all.
        let has_terms = cx.is_struck("up-to-date") || cx.guard("last-term", is_behind != is_shorter);
        cx.guard("up-to-date", if has_terms { is_behind } else { is_shorter })
    }

    /// Handles a `RequestVote`. `is_term_new` means that the request raised this server's term, which has not
    /// been persisted yet.
    pub(super) fn on_request_vote(
        &mut self,
        from: NodeId,
        term: u32,
        last: LastEntry,
        is_term_new: bool,
        cx: &mut Context<'_>,
    ) {
        rule!(cx, "request-vote", term = self.term, votedFor = self.voted_for);
        let mut is_granted = false;
        if term < self.term {
            rule!(cx, "old");
        } else if cx.guard("one-vote", self.voted_for.is_some_and(|vote| vote != from)) {
            rule!(cx, "voted");
        } else if self.refuses_log(last, cx) {
            rule!(cx, "behind");
        } else {
            rule!(cx, "grant");
            is_granted = true;
            self.voted_for = Some(from);
            self.reset_election_timer(cx);
        }
        if is_granted || is_term_new {
            self.persist_term(cx);
        }
        let vote = Message::Vote { term: self.term, is_granted, is_pre_vote: false };
        cx.reply().send_nth(
            from,
            if is_granted { labels::GRANTED } else { labels::REFUSED },
            self.term,
            &vote,
        );
    }

    /// Handles a pre-vote request without changing any state. The vote is refused if this server leads or has
    /// recently heard from a leader.
    pub(super) fn on_pre_vote(&self, from: NodeId, term: u32, last: LastEntry, cx: &mut Context<'_>) {
        let silence = self.heard.map(|heard| cx.monotonic().since(heard));
        rule!(cx, "pre-vote", silence, minTimeout = MIN_ELECTION_TIMEOUT);
        let mut is_granted = false;
        if term <= self.term {
            rule!(cx, "old");
        } else if self.role == Role::Leader {
            rule!(cx, "leads");
        } else if silence.is_some_and(|silence| silence < MIN_ELECTION_TIMEOUT) {
            rule!(cx, "heard");
        } else if self.refuses_log(last, cx) {
            rule!(cx, "behind");
        } else {
            rule!(cx, "grant");
            is_granted = true;
        }
        let vote =
            Message::Vote { term: if is_granted { term } else { self.term }, is_granted, is_pre_vote: true };
        cx.reply().send_nth(from, if is_granted { "pre-granted" } else { "pre-refused" }, term, &vote);
    }

    /// Counts a granted vote, ignoring late votes from earlier terms.
    pub(super) fn on_vote(&mut self, from: NodeId, term: u32, is_pre_vote: bool, cx: &mut Context<'_>) {
        let is_stale = match is_pre_vote {
            true => self.role != Role::PreCandidate || term.wrapping_sub(1) != self.term,
            false => self.role != Role::Candidate || cx.guard("vote-term", term != self.term),
        };
        if is_stale {
            rule!(cx, "stale");
            return;
        }
        self.votes[from.index()] = true;
        rule!(cx, "count", votes = self.vote_count(), majority = self.quorum());
        match self.vote_count() >= self.quorum() {
            true if is_pre_vote => self.campaign(false, cx),
            true => self.become_leader(cx),
            false => rule!(cx, "wait"),
        }
    }

    pub(super) fn vote_count(&self) -> usize {
        self.votes.iter().filter(|&&is_granted| is_granted).count()
    }

    fn become_leader(&mut self, cx: &mut Context<'_>) {
        rule!(cx, "win");
        (self.role, self.leader) = (Role::Leader, Some(self.me));
        self.votes.clear();
        let progress =
            Progress { next_index: self.last_index() + 1, match_index: 0, round: 0, is_active: false };
        self.progress = vec![progress; self.config.servers];
        cx.decide_nth(labels::LEADS, self.term);
        cx.begin(LEADING, self.term);
        cx.cancel_timer(ELECTION);
        cx.set_timer(HEARTBEAT, HEARTBEAT_INTERVAL);
        if self.config.no_op {
            rule!(cx, "no-op", noOp = true);
            self.append(None, None, cx);
        } else {
            rule!(cx, "announce", noOp = false);
            self.replicate(cx);
        }
    }
}
