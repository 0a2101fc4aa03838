//! A Raft server that follows Figure 2 of the paper, and whose rules can be disabled one at a time.
//!
//! # What it does
//! Servers elect a leader for a term (`raft/election.rs`). The leader appends commands to its log, replicates
//! them and commits those that a majority holds (`raft/replication.rs`). Committed entries are applied to one
//! register, `x`. A retried write takes effect once, and a read is confirmed by a round of heartbeats
//! (`raft/requests.rs`). The term, vote and log are persisted before any reply. There are no snapshots or
//! membership changes.
//!
//! # The assumption it breaks
//! That an entry is safe once a majority holds it.
//!
//! # What to look for
//! The term of each entry, and which entries are committed. A rule that the user can strike out is
//! named in a call of `guard` or `keeps`.
//!
//! # Sources
//! D. Ongaro and J. Ousterhout, *In Search of an Understandable Consensus Algorithm* (extended version,
//! 2014), Figure 2. D. Ongaro, *Consensus: Bridging Theory and Practice* (2014): sections 6.2 (check-quorum),
//! 6.3 (sessions), 6.4 (ReadIndex) and 9.6 (pre-vote). J. Gjengset, *Students' Guide to Raft* (2016), for
//! five of the safeguards.

mod card;
pub mod client;
mod disk;
mod election;
mod messages;
mod replication;
mod requests;
mod rules;

pub use disk::{Initial, Persistent};
pub use messages::{Entry, Message};

use lightcone_engine::base::{Draw, Duration, MonotonicReading, NodeId};
use lightcone_engine::rule;
use lightcone_engine::sim::{Actor, Call, Card, Context, Item, Order, TimerId};
use serde::Serialize;

use crate::ProgramEntry;
use crate::round::majority;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "raft",
    title: "Raft server",
    effect: "replicates a log through an elected leader",
    doc: lightcone_engine::module_doc!("raft.rs"),
};

/// The event labels and command names of a Raft server.
pub mod labels {
    /// The command to write its argument to the register `x`. If the argument is 0, the server picks a value.
    pub const WRITE: &str = "write";
    /// The disk key of the [`Initial`](super::Initial) state.
    pub const INITIAL: &str = "initial state";
    /// The label for persisting the term and vote. It is followed by the term.
    pub const TERM: &str = "term";
    /// The label of a change to the log. It is followed by the new length.
    pub const LOG: &str = "log length";
    /// The label of a candidate's vote request. It is followed by the candidate's term.
    pub const REQUEST_VOTE: &str = "RequestVote";
    /// The label of a pre-vote request, which asks whether the sender could win an election.
    pub const PRE_VOTE: &str = "PreVote";
    /// The label of a granted vote. It is followed by the term.
    pub const GRANTED: &str = "granted";
    /// The label of a refused vote. It is followed by the voter's term.
    pub const REFUSED: &str = "refused";
    /// The label for winning an election. It is followed by the term.
    pub const LEADS: &str = "leads";
    /// The label of the event in which a leader becomes a follower.
    pub const STEPS_DOWN: &str = "steps down";
    /// The label of the event in which a leader appends a write. `{n}` stands for the value.
    pub const APPENDS: &str = "appends x={n}";
    /// The label of the event in which a leader appends a no-op entry.
    pub const NO_OP: &str = "appends no-op";
    /// The label of the event in which a follower deletes log entries. It is followed by the first deleted
    /// index.
    pub const OVERWRITES: &str = "overwrites index";
    /// The label of the event in which a leader advances its commit index.
    pub const COMMITS: &str = "commits index";
    /// The label of the event in which a follower advances its commit index.
    pub const APPLIES: &str = "applies index";
    /// The label for rejecting a request because the server is not the leader.
    pub const NOT_LEADER: &str = "not leader";
}

const ELECTION: TimerId = TimerId::new("election timeout", 0);
const HEARTBEAT: TimerId = TimerId::new("heartbeat", 0);

/// The time between a leader's heartbeats.
pub const HEARTBEAT_INTERVAL: Duration = Duration::millis(200);

/// The minimum election timeout. Each timeout is sampled between this value and twice this value.
pub const MIN_ELECTION_TIMEOUT: Duration = Duration::millis(600);

/// The policy for a Raft server's election timeouts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timeouts {
    /// Every election timeout is random.
    Random,
    /// The election timeout has this duration while the disk holds only the [`Initial`] state, and is then random.
    First(Duration),
    /// The election timer fires only when it is triggered explicitly.
    Forced,
}

/// The settings of a Raft server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Config {
    /// The number of servers. They have the lowest node IDs.
    pub servers: usize,
    /// Whether a new leader appends a no-op.
    pub no_op: bool,
    /// The maximum number of entries in one `AppendEntries`.
    pub max_entries: usize,
    /// Whether a server asks if it could win before it starts an election.
    pub pre_vote: bool,
    /// Whether a leader steps down when no majority has answered for an election timeout.
    pub check_quorum: bool,
    /// The policy for election timeouts.
    pub timeouts: Timeouts,
    /// Whether the simulation includes client nodes. If so, a scripted write that bypasses the clients is
    /// also recorded in their history of reads and writes.
    pub has_clients: bool,
    /// Whether the values that leaders pick for writes stay unique beyond the ninth write of a term.
    pub has_unique_values: bool,
    /// Whether replies to clients and duplicate log entries are labelled as such. Used only for display.
    pub has_full_labels: bool,
}

impl Config {
    /// Returns the settings for `servers` servers that follow Figure 2 of the Raft paper, without extensions.
    pub const fn new(servers: usize) -> Self {
        Self {
            servers,
            no_op: false,
            max_entries: usize::MAX,
            pre_vote: false,
            check_quorum: false,
            timeouts: Timeouts::Random,
            has_clients: false,
            has_unique_values: false,
            has_full_labels: false,
        }
    }
}

/// A Raft server's role in its current term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Role {
    /// The server responds to leaders and candidates.
    Follower,
    /// The server is asking for pre-votes, to learn whether it could win the next term.
    PreCandidate,
    /// The server is requesting votes.
    Candidate,
    /// The server has won the election for its term.
    Leader,
}

impl Role {
    const fn name(self) -> &'static str {
        match self {
            Self::Follower => "follower",
            Self::PreCandidate => "pre-vote",
            Self::Candidate => "candidate",
            Self::Leader => "leader",
        }
    }
}

/// A leader's record of one server's replication progress.
#[derive(Clone, Copy, Debug, Serialize)]
struct Progress {
    /// The index of the next entry to send.
    next_index: u32,
    /// The highest log index known to be replicated on the server.
    match_index: u32,
    /// The latest ReadIndex heartbeat round that the server has acknowledged.
    round: u32,
    /// Whether the server has replied since the leader's last quorum check.
    is_active: bool,
}

/// A Raft server.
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
    /// The highest log index known to be committed. Entries are applied immediately, so this is also Raft's
    /// `lastApplied`.
    commit_index: u32,
    /// The replicated state machine, which is a single register.
    x: u32,
    /// The sequence number of each client's last applied write, indexed by node.
    sessions: Vec<u32>,
    /// The leader of the current term, once it is known.
    leader: Option<NodeId>,
    /// When the server last heard from the current leader. Tracked only if pre-vote is enabled.
    heard: Option<MonotonicReading>,
    /// Whether each server has voted for this candidate, indexed by node.
    votes: Vec<bool>,
    /// The leader's record of each server's replication progress, indexed by node.
    progress: Vec<Progress>,
    /// The number of heartbeats since the last quorum check, if check-quorum is enabled.
    ticks: u64,
    /// The reads that are waiting for a heartbeat round to confirm leadership.
    reads: Vec<requests::PendingRead>,
    /// The unfinished writes that a script issued at this server, bypassing the clients. Each is (log index,
    /// term, handle of its entry in the history of reads and writes).
    #[serde(skip)]
    calls: Vec<(u32, u32, Call)>,
    /// The most recently deleted log entries, with their indices. Used only for display.
    #[serde(skip)]
    overwritten: Vec<(u32, Entry)>,
    /// A copy of the log entries applied to the state machine. The log itself is not enough, because a
    /// server without a safeguard may overwrite applied entries. Used only for display.
    #[serde(skip)]
    applied: Vec<Entry>,
    /// The server's initial term and its vote in that term. Used only for display.
    #[serde(skip)]
    first_vote: Option<(u32, NodeId)>,
}

impl Server {
    /// Creates a follower with the given persistent state, and applies the entries up to `commit_index`.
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

    /// Returns the server's current role.
    pub fn role(&self) -> Role {
        self.role
    }

    /// Returns the server's current term.
    pub fn term(&self) -> u32 {
        self.term
    }

    /// Returns the server's log. The first entry has Raft index 1.
    pub fn log(&self) -> &[Entry] {
        &self.log
    }

    /// Returns the highest log index that the server knows to be committed.
    pub fn commit_index(&self) -> u32 {
        self.commit_index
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

    /// Returns the term of the log entry at `index`: 0 for index 0, and `None` past the end of the log.
    fn term_at(&self, index: u32) -> Option<u32> {
        match index.checked_sub(1) {
            None => Some(0),
            Some(place) => self.log.get(place as usize).map(|entry| entry.term),
        }
    }

    fn last_term(&self) -> u32 {
        self.log.last().map_or(0, |entry| entry.term)
    }
}

impl Actor for Server {
    type Message = Message;

    fn start(&mut self, cx: &mut Context<'_>) {
        let is_first_start = self.load(cx);
        let timeout = match self.config.timeouts {
            Timeouts::First(timeout) if is_first_start => timeout,
            _ => self.election_timeout(cx),
        };
        rule!(
            cx,
            "start",
            term = self.term,
            length = self.last_index(),
            commitIndex = self.commit_index,
            logInMemory = cx.is_struck("save-log")
        );
        cx.set_timer(ELECTION, timeout);
    }

    fn message(&mut self, from: NodeId, message: Message, cx: &mut Context<'_>) {
        if let Message::Request { sequence, write } = message {
            return self.on_request(from, sequence, write, cx);
        }
        if from.index() >= self.config.servers || from == self.me {
            rule!(cx, "other");
            return;
        }
        if cx.is_explaining() {
            self.record_input(&message, cx);
        }
        // Figure 2, all servers: a message of a later term makes its receiver a follower in that term.
        let later = message.sender_term().filter(|term| *term > self.term);
        if let Some(term) = later {
            self.become_follower(cx);
            (self.term, self.voted_for) = (term, None);
            match message {
                // The handler for `RequestVote` persists the term together with the vote.
                Message::RequestVote { .. } => rule!(cx, "newer"),
                Message::AppendEntries { .. } => {
                    rule!(cx, "newer");
                    self.persist_term(cx);
                }
                // A follower has no use for a reply.
                _ => {
                    rule!(cx, "newer");
                    return self.persist_term(cx);
                }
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
                } else {
                    rule!(cx, "stale");
                }
            }
            Message::Vote { .. } => rule!(cx, "refused"),
            Message::Request { .. } | Message::Done { .. } | Message::NotLeader { .. } => {}
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        let is_heartbeat = timer == HEARTBEAT;
        let handler = if is_heartbeat { "heartbeat" } else { "timeout" };
        rule!(cx, handler, role = self.role.name(), term = self.term, preVote = self.config.pre_vote);
        // A timer that expired during a process pause fires even if the role has changed since.
        match (self.role, is_heartbeat) {
            (Role::Leader, true) => self.on_heartbeat_timer(cx),
            (Role::Leader, false) | (_, true) => rule!(cx, "stale"),
            (_, false) => self.campaign(self.config.pre_vote, cx),
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        if order.what == labels::WRITE {
            self.on_write_command(u32::try_from(order.number).unwrap_or(u32::MAX), cx);
        }
    }

    fn card(&self, card: &mut Card) {
        self.fill_card(card);
    }

    fn chip(&self, sent: &Message) -> Option<Item> {
        let mut chip = card::chip(sent)?;
        if self.config.has_full_labels && matches!(sent, Message::Done { .. }) {
            "done".clone_into(&mut chip.text);
        }
        Some(chip)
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
