//! A Raft server, after Figure 2 of the paper, whose rules can be switched off one at a time.
//!
//! # What it does
//! Servers elect a leader for a term (`raft/election.rs`). The leader appends commands to its log, replicates them and commits
//! those that a majority holds (`raft/replication.rs`). Committed entries are applied to one register, `x`; a client's retry takes
//! effect once, and a read is confirmed by a round of heartbeats (`raft/requests.rs`). Term, vote and log are written to disk
//! before any answer. There are no snapshots and no changes of membership.
//!
//! # The assumption it breaks
//! That an entry is safe once a majority holds it.
//!
//! # What to look for
//! The term of each entry, and which entries are committed. Each [`Bug`] removes one rule, at the line that names it.
//!
//! # Sources
//! D. Ongaro and J. Ousterhout, *In Search of an Understandable Consensus Algorithm* (extended version, 2014), Figure 2.
//! D. Ongaro, *Consensus: Bridging Theory and Practice* (2014): sections 6.2 (check-quorum), 6.3 (sessions), 6.4 (ReadIndex) and
//! 9.6 (pre-vote). J. Gjengset, *Students' Guide to Raft* (2016), for five of the bugs.

mod card;
pub mod client;
mod election;
mod messages;
mod replication;
mod requests;

pub use messages::{Entry, Message};

use lightcone_engine::base::{Draw, Duration, MonotonicReading, NodeId};
use lightcone_engine::sim::{Actor, Call, Card, Context, Item, Order, TimerId};
use serde::Serialize;

use crate::ProgramEntry;
use crate::round::majority;

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "raft",
    title: "Raft server",
    effect: "replicates a log through an elected leader",
    doc: lightcone_engine::module_doc!("raft.rs"),
};

/// The words of a server's events and orders.
pub mod labels {
    /// The order to write its number to `x`. With 0 the server picks a value.
    pub const WRITE: &str = "write";
    /// The write of term and vote, with the term.
    pub const TERM: &str = "term";
    /// The change of the log, with its new length.
    pub const LOG: &str = "log length";
    /// A candidate asks for a vote, with its term.
    pub const REQUEST_VOTE: &str = "RequestVote";
    /// A server asks whether it could win a term.
    pub const PRE_VOTE: &str = "PreVote";
    /// A vote is granted, with the term.
    pub const GRANTED: &str = "granted";
    /// A vote is refused, with the voter's term.
    pub const REFUSED: &str = "refused";
    /// A candidate has won, with its term.
    pub const LEADS: &str = "leads";
    /// A leader becomes a follower.
    pub const STEPS_DOWN: &str = "steps down";
    /// A leader appends a write, with the value.
    pub const APPENDS: &str = "appends x={n}";
    /// A leader appends an entry that changes nothing.
    pub const NO_OP: &str = "appends no-op";
    /// A follower deletes entries, with the first index.
    pub const OVERWRITES: &str = "overwrites index";
    /// A leader raises its commit index.
    pub const COMMITS: &str = "commits index";
    /// A follower raises its commit index.
    pub const APPLIES: &str = "applies index";
    /// A server that does not lead refuses a request.
    pub const NOT_LEADER: &str = "not leader";
}

const ELECTION: TimerId = TimerId::new("election timeout", 0);
const HEARTBEAT: TimerId = TimerId::new("heartbeat", 0);

/// The time between a leader's heartbeats.
pub const HEARTBEAT_INTERVAL: Duration = Duration::millis(200);

/// The shortest election timeout. Each is drawn between this and twice as much.
pub const MIN_ELECTION_TIMEOUT: Duration = Duration::millis(600);

/// A rule of Raft that is switched off.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Bug {
    /// A leader commits an entry of an earlier term by counting its replicas.
    OldTermCommit,
    /// A server votes without comparing logs.
    NoLogCheck,
    /// A voter compares only the lengths of the logs, not their last terms.
    LongestLog,
    /// An `AppendEntries` without entries skips the consistency check.
    UncheckedHeartbeat,
    /// A follower deletes all entries after `prev_index`, even those that do not conflict.
    AlwaysTruncate,
    /// On success a leader sets `match_index` to the length of its own log.
    WrongMatchIndex,
    /// The vote is not written to disk.
    VolatileVote,
    /// The log is not written to disk.
    VolatileLog,
}

/// When a server's election timer runs out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timeouts {
    /// After a random time.
    Random,
    /// The same, but the very first one after this time.
    First(Duration),
    /// Only when it is forced.
    Forced,
}

/// A server's settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Config {
    /// The number of servers. They are the first nodes of the run.
    pub servers: usize,
    /// The rule that is switched off.
    pub bug: Option<Bug>,
    /// Whether a new leader appends a no-op.
    pub no_op: bool,
    /// The most entries in one `AppendEntries`.
    pub max_entries: usize,
    /// Whether a server asks if it could win before it starts an election.
    pub pre_vote: bool,
    /// Whether a leader steps down when no majority has answered for an election timeout.
    pub check_quorum: bool,
    /// When the election timer runs out.
    pub timeouts: Timeouts,
    /// Whether the run has clients, whose history then has to contain the writes that are ordered at a server.
    pub has_clients: bool,
}

impl Config {
    /// Figure 2 as it stands, for this many servers.
    pub const fn new(servers: usize) -> Self {
        Self {
            servers,
            bug: None,
            no_op: false,
            max_entries: usize::MAX,
            pre_vote: false,
            check_quorum: false,
            timeouts: Timeouts::Random,
            has_clients: false,
        }
    }
}

/// What a server is in its current term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Role {
    /// It answers leaders and candidates.
    Follower,
    /// It asks whether it could win the next term.
    PreCandidate,
    /// It asks for votes.
    Candidate,
    /// It has won the term.
    Leader,
}

/// Figure 2's persistent state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Persistent {
    /// The latest term that the server has seen.
    pub term: u32,
    /// The candidate that got its vote in that term.
    pub voted_for: Option<NodeId>,
    /// The entries; the first has index 1.
    pub log: Vec<Entry>,
}

/// What a leader knows of one server.
#[derive(Clone, Copy, Debug, Serialize)]
struct Progress {
    /// The index of the next entry to send.
    next_index: u32,
    /// The highest index that is known to be replicated there.
    match_index: u32,
    /// The latest round of ReadIndex that it has answered.
    round: u32,
    /// Whether it has answered since the last check of the quorum.
    is_active: bool,
}

/// A server and its memory.
#[derive(Clone, Debug, Serialize)]
pub struct Server {
    #[serde(skip)]
    me: NodeId,
    #[serde(skip)]
    config: Config,
    role: Role,
    term: u32,
    voted_for: Option<NodeId>,
    log: Vec<Entry>,
    /// Entries are applied as soon as they are committed, so this is Figure 2's `lastApplied` too.
    commit_index: u32,
    /// The state machine.
    x: u32,
    /// For each client, by node, the sequence number of its last write that was applied.
    sessions: Vec<u32>,
    /// The leader of the current term, once it is known.
    leader: Option<NodeId>,
    /// With pre-vote, when it last heard that leader.
    heard: Option<MonotonicReading>,
    /// A candidate's votes, by node.
    votes: Vec<bool>,
    /// A leader's view of each server, by node.
    progress: Vec<Progress>,
    /// With check-quorum, the heartbeats since the last check.
    ticks: u64,
    /// The reads that wait for their round to be confirmed.
    reads: Vec<requests::Read>,
    /// The writes that were ordered here and are open in the clients' history, by their entry's index and term.
    #[serde(skip)]
    calls: Vec<(u32, u32, Call)>,
    /// The entries that were deleted last, with their indices. Only the card reads them.
    #[serde(skip)]
    overwritten: Vec<(u32, Entry)>,
    /// The entries that it has applied. Only the card reads them: a bug may replace them in the log.
    #[serde(skip)]
    applied: Vec<Entry>,
    /// The term in which it starts, and its vote in that term. Only the card reads it.
    #[serde(skip)]
    first_vote: Option<(u32, NodeId)>,
}

impl Server {
    /// A follower that starts with this state, and knows that the entries up to `commit_index` are committed.
    pub fn new(me: NodeId, config: Config, state: Persistent, commit_index: u32) -> Self {
        let Persistent { term, voted_for, log } = state;
        let mut server = Self {
            me,
            config,
            role: Role::Follower,
            term,
            voted_for,
            log,
            commit_index: 0,
            x: 0,
            sessions: Vec::new(),
            leader: None,
            heard: None,
            votes: Vec::new(),
            progress: Vec::new(),
            ticks: 0,
            reads: Vec::new(),
            calls: Vec::new(),
            overwritten: Vec::new(),
            applied: Vec::new(),
            first_vote: None,
        };
        while server.commit_index < commit_index.min(server.last_index()) {
            server.apply_next();
        }
        server
    }

    /// The same server, whose card shows this vote for the term in which it starts. Its runs do not change.
    #[doc(hidden)]
    #[must_use]
    pub fn showing_vote(self, vote: Option<NodeId>) -> Self {
        Self { first_vote: vote.map(|candidate| (self.term, candidate)), ..self }
    }

    /// Its role.
    pub fn role(&self) -> Role {
        self.role
    }

    /// Its current term.
    pub fn term(&self) -> u32 {
        self.term
    }

    /// Its log; the first entry has index 1.
    pub fn log(&self) -> &[Entry] {
        &self.log
    }

    /// The highest index that it knows to be committed.
    pub fn commit_index(&self) -> u32 {
        self.commit_index
    }

    fn has(&self, bug: Bug) -> bool {
        self.config.bug == Some(bug)
    }

    fn quorum(&self) -> usize {
        majority(self.config.servers)
    }

    fn peers(&self) -> impl Iterator<Item = NodeId> + use<> {
        let me = self.me;
        NodeId::first(self.config.servers).filter(move |node| *node != me)
    }

    fn last_index(&self) -> u32 {
        self.log.len() as u32
    }

    /// The term of the entry at an index; 0 for index 0, and `None` beyond the log.
    fn term_at(&self, index: u32) -> Option<u32> {
        match index.checked_sub(1) {
            None => Some(0),
            Some(place) => self.log.get(place as usize).map(|entry| entry.term),
        }
    }

    fn last_term(&self) -> u32 {
        self.log.last().map_or(0, |entry| entry.term)
    }

    fn persist_term(&self, cx: &mut Context<'_>) {
        let voted_for = self.voted_for.filter(|_| !self.has(Bug::VolatileVote));
        cx.persist_nth(labels::TERM, self.term, &(self.term, voted_for));
    }

    fn persist_log(&self, cx: &mut Context<'_>) {
        if self.has(Bug::VolatileLog) {
            cx.local_nth(labels::LOG, self.last_index());
        } else {
            cx.persist_nth(labels::LOG, self.last_index(), &self.log);
        }
    }
}

impl Actor for Server {
    type Message = Message;

    fn start(&mut self, cx: &mut Context<'_>) {
        let term = cx.disk(labels::TERM);
        let timeout = match self.config.timeouts {
            Timeouts::First(timeout) if term.is_none() => timeout,
            _ => self.election_timeout(cx),
        };
        (self.term, self.voted_for) = term.unwrap_or((self.term, self.voted_for));
        if let Some(log) = cx.disk(labels::LOG) {
            self.log = log;
        }
        cx.set_timer(ELECTION, timeout);
    }

    fn message(&mut self, from: NodeId, message: Message, cx: &mut Context<'_>) {
        if let Message::Request { sequence, write } = message {
            return self.on_request(from, sequence, write, cx);
        }
        if from.index() >= self.config.servers || from == self.me {
            return;
        }
        // Figure 2, all servers: a message of a later term makes its receiver a follower in that term.
        let later = message.sender_term().filter(|term| *term > self.term);
        if let Some(term) = later {
            self.become_follower(cx);
            (self.term, self.voted_for) = (term, None);
            // A request for a vote writes term and vote together.
            if !matches!(message, Message::RequestVote { .. }) {
                self.persist_term(cx);
            }
        }
        match message {
            Message::RequestVote { term, last_index, last_term, is_pre_vote: false } => {
                self.on_request_vote(from, term, (last_term, last_index), later.is_some(), cx);
            }
            Message::RequestVote { term, last_index, last_term, is_pre_vote: true } => {
                self.on_pre_vote(from, term, (last_term, last_index), cx);
            }
            Message::Vote { term, is_granted: true, is_pre_vote } => {
                self.on_vote(from, term, is_pre_vote, cx);
            }
            Message::AppendEntries { term, prev_index, prev_term, entries, commit_index, round } => {
                let prev = (prev_index, prev_term);
                let index = self.on_append_entries(from, term, prev, &entries, commit_index, cx);
                self.answer_append_entries(from, index.ok_or(prev_index), entries.is_empty(), round, cx);
            }
            Message::Appended { term, is_success, index, round } => {
                if term == self.term && self.role == Role::Leader {
                    self.on_appended(from, is_success, index, round, cx);
                }
            }
            Message::Vote { .. }
            | Message::Request { .. }
            | Message::Done { .. }
            | Message::NotLeader { .. } => {}
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        // A timer that ran out during a pause arrives even if the role has changed since.
        match (self.role, timer == HEARTBEAT) {
            (Role::Leader, true) => self.on_heartbeat_timer(cx),
            (Role::Leader, false) | (_, true) => {}
            (_, false) => self.campaign(self.config.pre_vote, cx),
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        if order.what == labels::WRITE {
            self.on_write_order(u32::try_from(order.number).unwrap_or(u32::MAX), cx);
        }
    }

    fn card(&self, card: &mut Card) {
        self.fill(card);
    }

    fn chip(&self, sent: &Message) -> Option<Item> {
        card::chip(sent)
    }

    fn forge(&self, sent: &mut Message, _: &mut Draw) -> Option<()> {
        let (Message::Vote { is_granted: answer, .. } | Message::Appended { is_success: answer, .. }) = sent
        else {
            return None;
        };
        *answer = !*answer;
        Some(())
    }
}
