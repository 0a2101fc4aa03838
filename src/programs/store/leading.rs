//! The store's leader-based mode: elections, heartbeats, and a leader's reads and writes.
//!
//! A replica that times out waiting for a leader stands for the next term, and wins with a majority of votes.
//! Each vote carries the voter's copy of the record. The new leader writes the newest copy again in its own
//! term before it serves requests, so a write stored by a majority survives every change of leader. A write
//! stored by fewer replicas may or may not survive, and its client does not learn which.
//!
//! A leader cannot know that it still leads. It can only learn that it did when it last asked.
//!
//! # Sources
//! D. Ongaro and J. Ousterhout, *In Search of an Understandable Consensus Algorithm* (2014), section 5.2, for
//! randomised election timeouts. D. Ongaro, *Consensus: Bridging Theory and Practice* (2014), section 6.4,
//! for reads confirmed by a majority or covered by a lease, and section 9.6 for pre-vote. L. Lamport, *Paxos
//! Made Simple* (2001), for the value that a new leader writes again.

use std::collections::VecDeque;

use lightcone_engine::base::{Duration, MonotonicReading, NodeId};
use lightcone_engine::sim::{Context, TimerId};
use serde::Serialize;

use super::{ClientRequest, Held, LEADS, Leads, Member, Message, Op, RECORDS, Reads, UNDONE, VOTE, card};
use crate::fenced_store::{Refused, Version};
use crate::round::{Round, majority};

pub(super) const TIMEOUT_TIMER: TimerId = TimerId::new("timeout", 0);
pub(super) const BEAT: TimerId = TimerId::new("beat", 0);
/// The timer that fires when a leader's read lease expires by its own clock.
pub(super) const LEASE: TimerId = TimerId::new("lease", 0);

/// The trace label that shows which node a replica believes to be the leader. `{}` stands for that node.
const FOLLOWS: &str = "leader is {}";
const IN_TERM: &str = "leads term";

/// The trace label shown while a leader believes that it holds a read lease, so that it can answer reads
/// without consulting other replicas.
const HAS_LEASE: &str = "may answer alone";

/// The key of the only record that elections and leader reads support. Each vote carries the voter's copy of
/// this record.
const LEADER_RECORD: char = RECORDS[0];

/// The maximum number of unacknowledged heartbeat rounds. Older rounds are discarded.
const MAX_HEARTBEAT_ROUNDS: usize = 8;

/// A replica's role: follower, candidate or leader.
#[derive(Clone, Debug, Serialize)]
pub(super) enum Role {
    /// A follower, with its leader if one is known.
    Follows(Option<NodeId>),
    /// A candidate that is collecting votes, or pre-votes if `is_trial` is true.
    Runs { round: Round<Option<Held>>, is_trial: bool },
    /// The leader, with its state for the current term.
    Leads(Box<LeaderState>),
}

impl Role {
    /// Returns whether the replica is collecting replies to its vote request, write or heartbeat with the
    /// round ID `number`. Always `false` for a follower.
    pub(super) fn is_round(&self, number: u32) -> bool {
        match self {
            Self::Follows(_) => false,
            Self::Runs { round, .. } => round.number == number,
            Self::Leads(leading) => {
                leading.last.as_ref().is_some_and(|last| last.round.number == number)
                    || leading.beats.iter().any(|(round, _)| round.number == number)
            }
        }
    }
}

/// The state that a replica keeps while it is the leader.
#[derive(Clone, Debug, Serialize)]
pub(super) struct LeaderState {
    pub(super) term: u32,
    /// The number of writes started in this term.
    writes: u32,
    /// The latest committed value, which reads return even while another write is in progress.
    ///
    /// A new leader must first commit the newest value that its voters reported. Until then this is `None`.
    value: Option<u32>,
    /// The leader's most recent write, if any.
    last: Option<LatestWrite>,
    /// The requests queued behind the write in progress.
    next: VecDeque<ClientRequest>,
    /// The heartbeats that are still collecting acknowledgements, as (replies so far, send time). The time is
    /// `None` unless leases or pre-vote are enabled.
    beats: VecDeque<(Round<()>, Option<MonotonicReading>)>,
    /// The reads that cannot be answered until a majority confirms that this replica still leads, as
    /// (heartbeat round, request, value to return). A confirmation of that round or a later one releases the
    /// read.
    reads: Vec<(u32, ClientRequest, u32)>,
    /// The send time of the latest heartbeat that a majority acknowledged.
    confirmed: Option<MonotonicReading>,
    /// The number of consecutive recent writes that this leader acknowledged although no majority had stored
    /// them. They are reported as lost if it steps down.
    alone: u32,
    /// The number of heartbeats since the leader's last periodic write (order), which it makes without a
    /// client request.
    since_order: u32,
}

/// A leader's most recent write, which it resends to replicas that have not acknowledged it.
#[derive(Clone, Debug, Serialize)]
struct LatestWrite {
    round: Round<()>,
    held: Held,
    key: char,
    asked: Option<ClientRequest>,
}

impl LeaderState {
    /// Returns the number of replicas known to have stored the leader's latest write.
    pub(super) fn copies(&self) -> usize {
        self.last.as_ref().map_or(0, |last| last.round.answers().len())
    }

    /// Returns whether the leader's latest write is still waiting for a quorum.
    fn is_writing(&self) -> bool {
        self.last.as_ref().is_some_and(|last| !last.round.is_enough())
    }
}

impl Member {
    pub(super) fn is_elected(&self) -> bool {
        matches!(self.rules.leads, Leads::Elected { .. })
    }

    fn majority(&self) -> usize {
        majority(self.others.len() + 1)
    }

    /// Restarts the election timer, if the store can change its leader.
    pub(super) fn reset_election_timer(&self, cx: &mut Context<'_>) {
        if self.is_elected() || self.rules.leads == Leads::WhoHearsNone {
            let spread = self.pace.spread.0;
            let more = if spread > 0 { cx.chance("patience").below(spread) } else { 0 };
            cx.set_timer(TIMEOUT_TIMER, self.pace.patience + Duration(more));
        }
    }

    /// Returns whether leases or pre-vote are enabled, both of which need the time of the last contact with a
    /// leader. Otherwise the replica must avoid reading clocks, because the state-space search does not
    /// provide any.
    fn needs_time(&self) -> bool {
        self.rules.asks_first || matches!(self.rules.reads, Reads::Leased(_))
    }

    pub(super) fn note_time(&mut self, cx: &Context<'_>) {
        self.heard = self.needs_time().then(|| cx.monotonic());
    }

    /// Returns whether this replica has heard from a leader within the shortest election timeout of any
    /// replica.
    fn has_leader(&self, cx: &Context<'_>) -> bool {
        self.heard.is_some_and(|heard| cx.monotonic().since(heard) < self.pace.shortest)
    }

    /// Handles an election timeout by standing for election or, if the store has no elections, by taking
    /// over.
    pub(super) fn on_election_timeout(&mut self, cx: &mut Context<'_>) {
        cx.doubt(FOLLOWS, None);
        let Leads::Elected { .. } = self.rules.leads else { return self.lead_next(cx) };
        self.ask_for_votes(self.rules.asks_first, cx);
    }

    /// Returns the next term to stand for. It is at least 2, because the leader of term 1 is appointed.
    fn next_term(&self) -> u32 {
        self.term().saturating_add(1).max(2)
    }

    /// Becomes the leader of the next term without an election.
    fn lead_next(&mut self, cx: &mut Context<'_>) {
        let term = self.next_term();
        if self.promise(term, cx.me(), cx).is_ok() {
            self.lead(term, self.held(LEADER_RECORD), cx);
        }
    }

    fn ask_for_votes(&mut self, is_trial: bool, cx: &mut Context<'_>) {
        let Leads::Elected { votes } = self.rules.leads else { return };
        let (me, term) = (cx.me(), self.next_term());
        // An unpersisted vote can be given again after a crash, so the round number need only identify the
        // term.
        let number = term << 16 | if is_trial { 0xffff } else { 0 };
        if !is_trial && self.promise(term, me, cx).is_err() {
            return;
        }
        let mut round = Round::new(number, votes);
        let is_enough = round.hear(number, me, self.held(LEADER_RECORD));
        self.role = Role::Runs { round, is_trial };
        self.reset_election_timer(cx);
        if is_enough {
            return self.win(cx);
        }
        for &other in &self.others {
            let words = if is_trial { "would you vote?" } else { VOTE };
            cx.send_nth(other, words, term, &Message::Vote { round: number, term, is_trial });
        }
    }

    /// Handles a request for a vote or pre-vote.
    pub(super) fn vote(&mut self, from: NodeId, round: u32, term: u32, is_trial: bool, cx: &mut Context<'_>) {
        // Ignore the request, so that a partitioned replica cannot depose a live leader, and so that a lease
        // stays valid until an election timeout may have expired.
        if self.has_leader(cx) {
            return;
        }
        let answer = if is_trial {
            if term > self.term() { Ok(()) } else { return }
        } else {
            let before = self.term();
            let answer = self.promise(term, from, cx);
            if answer.is_ok() {
                if term > before {
                    self.follow(None, cx);
                }
                self.reset_election_timer(cx);
            }
            answer
        };
        match answer {
            Ok(()) => {
                cx.reply().send_nth(
                    from,
                    "yes",
                    term,
                    &Message::Holds { round, held: self.held(LEADER_RECORD) },
                );
            }
            Err(refused) => cx.reply().send_nth(from, "no", refused.term, &Message::No(refused)),
        }
    }

    pub(super) fn on_vote(&mut self, from: NodeId, number: u32, held: Option<Held>, cx: &mut Context<'_>) {
        if let Role::Runs { round, .. } = &mut self.role
            && round.hear(number, from, held)
        {
            self.win(cx);
        }
    }

    /// Handles reaching a quorum of votes: becomes the leader or, after a pre-vote, starts the real election.
    fn win(&mut self, cx: &mut Context<'_>) {
        let Role::Runs { round, is_trial } = &self.role else { return };
        if *is_trial {
            return self.ask_for_votes(false, cx);
        }
        let newest = round.answers().values().copied().flatten().max();
        self.votes = round.answers().len();
        self.lead(self.term(), newest, cx);
    }

    /// Becomes the appointed leader of term 1, unless a term has already begun.
    pub(super) fn lead_first(&mut self, cx: &mut Context<'_>) {
        if self.term() == 0 && self.promise(1, cx.me(), cx).is_ok() {
            self.lead(1, None, cx);
        }
    }

    /// Becomes the leader of `term`. `newest` is the latest stored value known to this replica, if any. The
    /// leader first writes that value again in its own term.
    fn lead(&mut self, term: u32, newest: Option<Held>, cx: &mut Context<'_>) {
        cx.cancel_timer(TIMEOUT_TIMER);
        cx.decide_nth(LEADS, term);
        cx.doubt(FOLLOWS, None);
        cx.begin(IN_TERM, term);
        self.role = Role::Leads(Box::new(LeaderState {
            term,
            writes: 0,
            value: if newest.is_none() { Some(0) } else { None },
            last: None,
            next: self.waiting.drain(..).collect(),
            beats: VecDeque::new(),
            reads: Vec::new(),
            confirmed: None,
            alone: 0,
            since_order: 0,
        }));
        match newest {
            Some((_, value)) => self.write(value, None, cx),
            None => self.beat(cx),
        }
        cx.set_timer(BEAT, self.pace.beat);
        self.process_pending(cx);
    }

    /// Becomes a follower of `leader`, or of no known leader if it is `None`.
    ///
    /// If this replica was leading, its pending reads and queued requests pass to the next leader. A write in
    /// progress does not, because repeating it is unsafe.
    fn follow(&mut self, leader: Option<NodeId>, cx: &mut Context<'_>) {
        if matches!(self.role, Role::Follows(old) if old == leader) {
            return;
        }
        let before = std::mem::replace(&mut self.role, Role::Follows(leader));
        if let Role::Leads(leading) = before {
            cx.end(IN_TERM, leading.term);
            cx.cancel_timer(BEAT);
            self.end_lease(cx);
            if leading.alone > 0 {
                cx.local_nth(UNDONE, leading.alone);
            }
            // A write in progress is not handed over, because some replica may already have stored it.
            let open = leading.reads.into_iter().map(|(_, asked, _)| asked).chain(leading.next);
            self.waiting.extend(open.filter(|asked| asked.from != cx.me()));
            self.reset_election_timer(cx);
        }
        cx.doubt(FOLLOWS, None);
        let Some(leader) = leader else { return };
        cx.believe(FOLLOWS, u32::from(leader.0));
        if self.rules.leads == Leads::WhoHearsNone {
            // Resend the requests that the previous leader left unanswered. This mode prefers availability to
            // at-most-once execution.
            self.waiting.append(&mut self.passed);
        }
        for asked in std::mem::take(&mut self.waiting) {
            self.serve(asked, cx);
        }
    }

    /// Follows the node `from` as the leader of `term`, or replies with a rejection. Returns whether the
    /// leader was accepted.
    pub(super) fn accept_leader(&mut self, from: NodeId, term: u32, cx: &mut Context<'_>) -> bool {
        // Without elections, a term may have two leaders. The one with the lower node ID wins.
        let is_rival = self.leads() == Some(term) && cx.me() < from;
        let refused = match self.promise(term, from, cx) {
            Err(refused) if refused.term > term || is_rival => refused,
            _ => {
                self.note_time(cx);
                self.follow(Some(from), cx);
                self.reset_election_timer(cx);
                return true;
            }
        };
        cx.reply().send_nth(from, "no", refused.term, &Message::No(refused));
        false
    }

    /// Handles another replica's rejection of a request. Becomes a follower if the rejection names a higher
    /// term. In a store without elections, a leader also yields to a leader of the same term with a lower
    /// node ID.
    pub(super) fn on_rejection(&mut self, refused: Refused, cx: &mut Context<'_>) {
        let Refused { term, holder } = refused;
        let is_rival =
            self.rules.leads == Leads::WhoHearsNone && self.leads() == Some(term) && holder < cx.me();
        if term > self.term() && self.promise(term, holder, cx).is_ok() {
            self.follow(None, cx);
        } else if is_rival {
            self.follow(Some(holder), cx);
        }
    }

    /// Executes an operation if this replica is the leader. Otherwise forwards it to the leader, or queues
    /// it.
    pub(super) fn serve_by_leader(&mut self, asked: ClientRequest, cx: &mut Context<'_>) {
        match &mut self.role {
            Role::Leads(leading) if asked.op == Op::Read && leading.value.is_some() => self.read(asked, cx),
            Role::Leads(leading) => {
                leading.next.push_back(asked);
                self.process_pending(cx);
            }
            Role::Follows(Some(leader)) if *leader != asked.from => {
                asked.op.send(*leader, asked.key, asked.client, asked.nth, cx);
                self.passed.push(asked);
            }
            Role::Follows(_) | Role::Runs { .. } => self.waiting.push(asked),
        }
    }

    /// Executes queued requests until a write has to wait for its quorum.
    fn process_pending(&mut self, cx: &mut Context<'_>) {
        while let Role::Leads(leading) = &mut self.role
            && !leading.is_writing()
            && let Some(asked) = leading.next.pop_front()
        {
            match asked.op {
                Op::Read => self.read(asked, cx),
                Op::Write(value) => self.write(value, Some(asked), cx),
            }
        }
    }

    fn write(&mut self, value: u32, asked: Option<ClientRequest>, cx: &mut Context<'_>) {
        let (me, number) = (cx.me(), self.next_round());
        let Role::Leads(leading) = &mut self.role else { return };
        leading.writes += 1;
        let held = (Version { term: leading.term, nth: leading.writes, writer: me }, value);
        let round = Round::new(number, self.rules.holds);
        let key = asked.map_or(LEADER_RECORD, |asked| asked.key);
        leading.last = Some(LatestWrite { round, held, key, asked });
        if self.keep(key, held, cx).is_err() {
            return;
        }
        let message = Message::Keep { round: number, held, about: self.about(key) };
        for &other in &self.others {
            cx.send_nth(other, self.on("keep", key), value, &message);
        }
        self.on_ack(me, number, cx);
    }

    /// Handles an acknowledgement of the leader's latest write or of a heartbeat.
    pub(super) fn on_ack(&mut self, from: NodeId, number: u32, cx: &mut Context<'_>) {
        let majority = self.majority();
        let Role::Leads(leading) = &mut self.role else { return };
        if let Some(last) = leading.last.as_mut().filter(|last| last.round.number == number) {
            let is_enough = last.round.hear(number, from, ());
            let is_held = last.round.answers().len() >= majority;
            let (value, asked) = (last.held.1, last.asked);
            if is_enough {
                leading.value = Some(value);
                card::commit_last(&mut self.log);
                leading.alone += u32::from(asked.is_some());
            }
            if is_held {
                leading.alone = 0;
            }
            if is_enough {
                asked.into_iter().for_each(|asked| self.answer(asked, value, cx));
                self.process_pending(cx);
            }
        } else if let Some(index) = leading.beats.iter().position(|(round, _)| round.number == number)
            && leading.beats[index].0.hear(number, from, ())
        {
            leading.confirmed = leading.beats[index].1;
            leading.beats.drain(..=index);
            if let (Reads::Leased(lasts), Some(since)) = (self.rules.reads, leading.confirmed) {
                cx.set_timer(LEASE, Duration(lasts.0.saturating_sub(cx.monotonic().since(since).0)));
                cx.believe(HAS_LEASE, None);
            }
            let reads = std::mem::take(&mut leading.reads);
            let (done, open) = reads.into_iter().partition(|(since, _, _)| *since <= number);
            leading.reads = open;
            let done: Vec<(u32, ClientRequest, u32)> = done;
            done.into_iter().for_each(|(_, asked, value)| self.answer(asked, value, cx));
        }
    }

    fn read(&mut self, asked: ClientRequest, cx: &mut Context<'_>) {
        let Role::Leads(leading) = &self.role else { return };
        let value = leading.value.unwrap_or_default();
        let is_sure = match self.rules.reads {
            Reads::Newest { .. } | Reads::Leader => true,
            Reads::Confirmed => false,
            Reads::Leased(lasts) => {
                leading.confirmed.is_some_and(|since| cx.monotonic().since(since) < lasts)
            }
        };
        if is_sure {
            return self.answer(asked, value, cx);
        }
        let round = self.begin_beats(cx);
        let Role::Leads(leading) = &mut self.role else { return };
        leading.reads.push((round, asked, value));
        let term = leading.term;
        for &other in &self.others {
            cx.send_nth(other, "beat", term, &Message::Beat { round, term });
        }
    }

    /// Starts a heartbeat round in which a majority must confirm the leader's term, and returns the round
    /// number.
    fn begin_beats(&mut self, cx: &Context<'_>) -> u32 {
        let number = self.next_round();
        let mut round = Round::new(number, self.majority());
        round.hear(number, cx.me(), ());
        let now = self.needs_time().then(|| cx.monotonic());
        if let Role::Leads(leading) = &mut self.role {
            leading.beats.push_back((round, now));
            if leading.beats.len() > MAX_HEARTBEAT_ROUNDS {
                leading.beats.pop_front();
            }
        }
        number
    }

    /// Sends a heartbeat to every other replica. Those that have not acknowledged the latest write are sent
    /// that write instead.
    fn beat(&mut self, cx: &mut Context<'_>) {
        let Role::Leads(leading) = &self.role else { return };
        let is_asked = matches!(self.rules.reads, Reads::Leased(_)) || !leading.reads.is_empty();
        let beats = if is_asked { self.begin_beats(cx) } else { 0 };
        let Role::Leads(leading) = &self.role else { return };
        let term = leading.term;
        for &other in &self.others {
            match &leading.last {
                Some(LatestWrite { round, held, key, .. }) if !round.answers().contains_key(&other) => {
                    let (round, held, about) = (round.number, *held, self.about(*key));
                    let message = Message::Keep { round, held, about };
                    cx.again(true).send_nth(other, self.on("keep", *key), held.1, &message);
                }
                _ => cx.send_nth(other, "beat", term, &Message::Beat { round: beats, term }),
            }
        }
    }

    /// Ends the leader's read lease, after which reads need confirmation by a majority.
    pub(super) fn end_lease(&self, cx: &mut Context<'_>) {
        if let Reads::Leased(_) = self.rules.reads {
            cx.cancel_timer(LEASE);
            cx.doubt(HAS_LEASE, None);
        }
    }

    /// Sends the leader's heartbeats when the timer fires. If one of the leader's own periodic writes is due
    /// (see `Pace::orders`), starts that write instead.
    pub(super) fn on_heartbeat_timer(&mut self, cx: &mut Context<'_>) {
        cx.set_timer(BEAT, self.pace.beat);
        let (me, every) = (cx.me(), self.pace.orders);
        let Role::Leads(leading) = &mut self.role else { return };
        leading.since_order += u32::from(every > 0);
        match leading.value.filter(|_| every > 0 && leading.since_order >= every && !leading.is_writing()) {
            Some(last) => {
                leading.since_order = 0;
                let op = Op::Write(last.saturating_add(1));
                self.serve_by_leader(
                    ClientRequest { from: me, client: me, nth: 0, op, key: LEADER_RECORD },
                    cx,
                );
            }
            None => self.beat(cx),
        }
    }
}
