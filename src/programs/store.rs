//! A replicated store of one record, with a setting for each design choice in which such stores differ.
//!
//! # What it does
//! A client reads and writes the record at its nearest replica (a *member*). [`Rules`] specify which replica
//! accepts a write, how many must store it before it is acknowledged, how reads are served, and how a leader
//! is chosen. Without a leader, the replica that receives a request coordinates it: see `store/quorum.rs`.
//! With a leader, the other replicas forward their requests: see `store/leading.rs`.
//!
//! # The assumption it breaks
//! That a store is a single thing with a single value.
//!
//! # What to look for
//! Which replicas are consulted before a reply. If none is, the reply is fast but may be stale.
//!
//! # Sources
//! Replicas store the record's latest state rather than a log, as in D. Rystsov, *CASPaxos: Replicated State
//! Machines without Logs* (2018). The leaderless and leader-based modules list their own sources.

mod card;
mod client;
mod labels;
mod leading;
mod quorum;

pub(crate) use card::assigned;
pub use client::{COUNTERS, QuorumClient};
pub use labels::on;
pub use quorum::GivenWrite;

use lightcone_engine::base::{Duration, MonotonicReading, NodeId};
use lightcone_engine::rule;
use lightcone_engine::sim::{Actor, Card, Context, Item, LogEntry, Order, TimerId};
use serde::{Deserialize, Deserializer, Serialize};

use crate::ProgramEntry;
use crate::fenced_store::{Keeper, Refused, Version};
use leading::Role;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "store",
    title: "Member of a store",
    effect: "replicates a record, answering through quorums, through a leader or locally",
    doc: lightcone_engine::module_doc!("store.rs"),
};

/// The keys of the two records that the store can hold. `y` works only if the store has no elections and each
/// replica serves reads itself.
pub const RECORDS: [char; 2] = ['x', 'y'];

/// The command that appoints a replica as the leader of the first term.
pub const LEAD: &str = "lead";

/// The label of the event that completes one of the leader's own periodic writes (orders), which no client
/// requested. It is followed by the value written.
pub const ORDER: &str = "order";

/// The label of the event in which a replica becomes the leader of a term.
pub const LEADS: &str = "leads";

/// The label of the event in which a leader steps down and loses writes (orders). These are writes that it
/// acknowledged before a majority had stored them.
pub const UNDONE: &str = "orders undone";

/// The disk key under which a replica persists its current term and vote. Also the label of that disk write.
pub const TERM: &str = "term";

/// The disk key and event label for persisting a record's value.
pub const KEEPS: &str = "keeps";

/// The label of a vote request.
pub const VOTE: &str = "vote?";

/// An operation on the record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Op {
    /// Write this value.
    Write(u32),
    /// Read the record's value, which is 0 if it has never been written.
    Read,
}

impl Op {
    /// Sends this operation to the replica `to` on behalf of `client`.
    pub fn send(self, to: NodeId, key: char, client: NodeId, nth: u32, cx: &mut Context<'_>) {
        let message = Message::Do { client, nth, op: self, about: About::of(key) };
        match self {
            Self::Write(value) => cx.send_nth(to, on("write", key), value, &message),
            Self::Read => cx.send(to, on("read", key), &message),
        }
    }
}

/// A record's version and value.
pub type Held = (Version, u32);

/// Returns a version of a leaderless store as the Lab's rules show it: its number, and the writer that breaks ties.
const fn shown_version(version: Version) -> (u32, NodeId) {
    (version.nth, version.writer)
}

/// Message metadata: the key of the record concerned and, if causal ordering is enabled, the sender's copies
/// of all records.
///
/// It is always a message's last field, and is omitted if it has its default value. A message that concerns
/// only the record `x` is therefore encoded exactly as in a single-record store.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct About {
    key: char,
    /// The sender's copies of the records `x` and `y`, attached so that a write cannot arrive before the
    /// writes that it depends on. Both are `None` unless causal ordering is enabled.
    brings: [Option<Held>; 2],
}

impl Default for About {
    fn default() -> Self {
        Self::of(RECORDS[0])
    }
}

impl About {
    const fn of(key: char) -> Self {
        Self { key, brings: [None; 2] }
    }

    fn is_default(&self) -> bool {
        *self == Self::default()
    }

    /// Deserialises this optional trailing field, returning the default if the message ends before it.
    #[expect(clippy::unnecessary_wraps, reason = "serde wants a result")]
    fn read<'de, D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        Ok(Self::deserialize(from).unwrap_or_default())
    }
}

/// A message of the replicated store's protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Message {
    /// A request to perform a client's operation.
    Do {
        /// The client that issued the operation.
        client: NodeId,
        /// The client's sequence number for the operation.
        nth: u32,
        /// The read or write to perform.
        op: Op,
        /// The key of the record to operate on.
        #[serde(default, skip_serializing_if = "About::is_default", deserialize_with = "About::read")]
        about: About,
    },
    /// The reply to a completed operation.
    Done {
        /// The client that issued the operation.
        client: NodeId,
        /// The client's sequence number for the operation.
        nth: u32,
        /// The value that was written or read.
        value: u32,
        /// The key of the record that was read or written. With causal ordering, also carries the sender's
        /// copies of all records.
        #[serde(default, skip_serializing_if = "About::is_default", deserialize_with = "About::read")]
        about: About,
    },
    /// A request for a replica's copy of a record.
    Ask {
        /// The round number, which matches replies to this request.
        round: u32,
        /// The key of the requested record.
        #[serde(default, skip_serializing_if = "About::is_default", deserialize_with = "About::read")]
        about: About,
    },
    /// A candidate's request for a vote and for the voter's copy of the record.
    Vote {
        /// The round number, which matches replies to this request.
        round: u32,
        /// The term for which the candidate is standing.
        term: u32,
        /// Whether this is a pre-vote, which does not bind the voter.
        is_trial: bool,
    },
    /// A reply with the sender's copy of a record. In reply to a vote request, it also grants the vote.
    Holds {
        /// The round number of the request being answered.
        round: u32,
        /// The record's version and value, or `None` if the sender has no write of it.
        held: Option<Held>,
    },
    /// A request to store a version of a record.
    Keep {
        /// The round number, which matches replies to this request.
        round: u32,
        /// The version and value to store.
        held: Held,
        /// The key of the record to store. With causal ordering, also carries the sender's copies of all
        /// records.
        #[serde(default, skip_serializing_if = "About::is_default", deserialize_with = "About::read")]
        about: About,
    },
    /// A leader's heartbeat.
    Beat {
        /// The round number for acknowledgements, or 0 if the heartbeat needs none.
        round: u32,
        /// The leader's term.
        term: u32,
    },
    /// An acknowledgement that a write was stored, or that a leader's term is still current.
    Yes {
        /// The round number of the request being acknowledged.
        round: u32,
    },
    /// A rejection because the request's term is outdated, or has been promised to another node.
    No(Refused),
}

/// The store's leader selection policy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Leads {
    /// There is no leader. The replica that receives a request coordinates it.
    Nobody,
    /// One replica is appointed as the leader at the start, and is never replaced.
    First,
    /// A replica becomes the leader by winning `votes` votes.
    Elected {
        /// The number of votes needed to win. With fewer than a majority, there may be two leaders.
        votes: usize,
    },
    /// Any replica that times out waiting for a leader takes over without an election.
    WhoHearsNone,
}

/// The way in which a replicated store serves reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Reads {
    /// A read returns the newest value in a quorum that includes the contacted replica.
    Newest {
        /// The number of replicas whose values are compared (the read quorum).
        of: usize,
        /// The number of replicas that must store the value before the read returns it.
        told: usize,
    },
    /// The leader serves reads from its local state, without confirming that it still leads.
    Leader,
    /// The leader serves each read after a majority has confirmed that its term is still current.
    Confirmed,
    /// The leader serves reads locally for this duration after sending a heartbeat that a majority
    /// acknowledged. Once that lease expires, a read needs a new confirmation.
    Leased(Duration),
}

/// The protocol settings of a replicated store.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Rules {
    /// The leader selection policy.
    pub leads: Leads,
    /// The number of replicas that must store a write before it is acknowledged.
    pub holds: usize,
    /// The way in which reads are served.
    pub reads: Reads,
    /// Whether votes are persisted, so that they survive a crash.
    pub keeps_votes: bool,
    /// Whether a candidate runs a pre-vote first, so that a replica returning from a partition does not
    /// disrupt the others.
    pub asks_first: bool,
    /// Whether replication preserves causal order by sending all of the sender's records with each update.
    pub in_order: bool,
}

/// The heartbeat and election timing of a store with a leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Pace {
    /// The interval between a leader's heartbeats.
    pub beat: Duration,
    /// The shortest election timeout of any replica.
    pub shortest: Duration,
    /// This replica's base election timeout.
    pub patience: Duration,
    /// The upper bound on the random delay added to each election timeout.
    pub spread: Duration,
    /// The interval, in heartbeats, at which the leader increments the stored value without a client request.
    /// 0 disables these writes.
    pub orders: u32,
}

/// A requested operation with the node to reply to: either the client or a replica that forwarded the
/// request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
struct ClientRequest {
    from: NodeId,
    client: NodeId,
    nth: u32,
    op: Op,
    key: char,
}

/// One replica of a replicated store.
#[derive(Clone, Debug, Serialize)]
pub struct Member {
    rules: Rules,
    pace: Pace,
    others: Vec<NodeId>,
    keeper: Keeper<u32>,
    /// The number of times this replica has started. In a leaderless store, it keeps round numbers unique
    /// across crashes.
    starts: u32,
    /// The number of quorum rounds that this replica has begun since it last started.
    rounds: u32,
    role: Role,
    /// When this replica started or last heard from a leader. `None` unless pre-vote or leases are enabled.
    heard: Option<MonotonicReading>,
    /// The requests that are queued until a leader is known.
    waiting: Vec<ClientRequest>,
    /// The unanswered requests that were forwarded to a leader.
    passed: Vec<ClientRequest>,
    tasks: Vec<quorum::Task>,
    #[serde(skip)]
    names_records: bool,
    /// Whether a write queries a quorum for the newest version.
    #[serde(skip)]
    queries: bool,
    /// The write that this replica adds to the run's history when it first starts.
    #[serde(skip)]
    given_write: Option<GivenWrite>,
    /// The number of votes with which this replica won its term. Used only for display.
    #[serde(skip)]
    votes: usize,
    /// The most recently stored writes. Used only for display.
    #[serde(skip)]
    log: Vec<LogEntry>,
    /// The term in which the newest entry of `log` was last written. It can exceed that entry's original
    /// term, because a new leader writes the latest value again.
    #[serde(skip)]
    log_term: u32,
}

impl Member {
    /// Creates the replica `me`. `members` lists all replicas, including `me`.
    pub fn new(me: NodeId, members: &[NodeId], rules: Rules, pace: Pace) -> Self {
        Self {
            rules,
            pace,
            others: members.iter().copied().filter(|other| *other != me).collect(),
            keeper: Keeper::default(),
            starts: 0,
            rounds: 0,
            role: Role::Follows(None),
            heard: None,
            waiting: Vec::new(),
            passed: Vec::new(),
            tasks: Vec::new(),
            names_records: false,
            queries: true,
            given_write: None,
            votes: 0,
            log: Vec::new(),
            log_term: 0,
        }
    }

    /// Returns the highest term that this replica has seen.
    pub fn term(&self) -> u32 {
        self.keeper.term()
    }

    /// Returns the term in which this replica believes that it is the leader, or `None` if it is not leading.
    pub fn leads(&self) -> Option<u32> {
        match &self.role {
            Role::Leads(leading) => Some(leading.term),
            Role::Follows(_) | Role::Runs { .. } => None,
        }
    }

    /// Returns this replica's version and value of the record `key`, if any.
    fn held(&self, key: char) -> Option<Held> {
        self.keeper.held().get(&key).copied()
    }

    /// Builds the metadata for a message about the record `key`. If causal ordering is enabled, attaches this
    /// replica's copies of all records.
    fn about(&self, key: char) -> About {
        let brings = if self.rules.in_order { RECORDS.map(|key| self.held(key)) } else { [None; 2] };
        About { key, brings }
    }

    /// Stores the record copies that a sender attached to its message to preserve causal order.
    fn ingest(&mut self, about: About, cx: &mut Context<'_>) {
        for (key, held) in RECORDS.into_iter().zip(about.brings) {
            // A rejection is harmless: a write from an older term has already been superseded.
            let _ = held.map(|held| self.keep(key, held, cx));
        }
    }

    /// Returns a new round number that no reply to an earlier request can carry, even one from before a
    /// crash.
    fn next_round(&mut self) -> u32 {
        self.rounds += 1;
        self.leads().unwrap_or(self.starts) << 16 | self.rounds
    }

    /// Gives this replica's vote in `term` to the candidate `to`. A vote in a new term is written to disk if
    /// `Rules::keeps_votes` is set.
    fn promise(&mut self, term: u32, to: NodeId, cx: &mut Context<'_>) -> Result<(), Refused> {
        let before = self.keeper.term();
        self.keeper.ask(term, to)?;
        if term > before && self.rules.keeps_votes {
            cx.persist_nth(TERM, term, &(term, to));
        }
        Ok(())
    }

    /// Stores and persists `held`, a (version, value) pair, under `key` if it is newer than the local copy.
    /// Also advances this replica's term to the version's term.
    fn keep(&mut self, key: char, held: Held, cx: &mut Context<'_>) -> Result<(), Refused> {
        let before = self.held(key);
        let is_older = self.term() == 0 && before.is_some_and(|own| held.0 < own.0);
        if is_older && !cx.keeps("newer") {
            self.keeper.remove(key);
        }
        self.keeper.keep(key, held.0, held.1)?;
        if self.held(key) != before {
            if cx.keeps("save-value") {
                cx.persist_nth(self.on(KEEPS, key), held.1, &held);
            } else {
                // Pictures follow the events with this label.
                cx.local_nth(self.on(KEEPS, key), held.1);
            }
            self.append(key, held, cx.me());
        }
        Ok(())
    }

    /// Records what became of a request to store `held`. `own` is the copy that this replica had before.
    #[cold]
    fn record_write(&self, round: u32, held: Held, own: Option<Held>, is_stored: bool, cx: &mut Context<'_>) {
        // A leaderless store uses no terms, unless a message was corrupted.
        if self.term() > 0 || own.is_some_and(|it| it.0.term > 0) {
            rule!(cx, "corrupted");
        } else {
            let own = own.map(|it| shown_version(it.0));
            rule!(cx, "write", round, version = shown_version(held.0), value = held.1, ownVersion = own);
            rule!(cx, if is_stored { "newer" } else { "older" });
        }
    }

    fn serve(&mut self, asked: ClientRequest, cx: &mut Context<'_>) {
        let is_for_leader = match asked.op {
            Op::Write(_) => self.rules.leads != Leads::Nobody,
            Op::Read => !matches!(self.rules.reads, Reads::Newest { .. }),
        };
        if is_for_leader { self.serve_by_leader(asked, cx) } else { self.start_query(asked, cx) }
    }

    fn answer(&self, asked: ClientRequest, value: u32, cx: &mut Context<'_>) {
        if asked.from == cx.me() {
            return cx.decide_nth(ORDER, value);
        }
        let words = if asked.op == Op::Read { "is" } else { "done" };
        let ClientRequest { from, client, nth, key, .. } = asked;
        cx.reply().send_nth(
            from,
            self.on(words, key),
            value,
            &Message::Done { client, nth, value, about: self.about(key) },
        );
    }
}

impl Actor for Member {
    type Message = Message;

    fn card(&self, card: &mut Card) {
        self.fill_card(card);
    }

    fn chip(&self, sent: &Message) -> Option<Item> {
        self.chip_of(sent)
    }

    fn start(&mut self, cx: &mut Context<'_>) {
        rule!(cx, "start");
        // Restore the records first, because the promised term may be higher and would reject them.
        for key in RECORDS {
            if let Some((version, value)) = cx.disk::<Held>(&self.on(KEEPS, key)) {
                let _ = self.keeper.keep(key, version, value);
            }
        }
        if let Some((term, to)) = cx.disk::<(u32, NodeId)>(TERM) {
            let _ = self.keeper.ask(term, to);
        }
        if !self.rules.keeps_votes {
            self.keeper.forget_promise();
        }
        if self.rules.leads == Leads::Nobody {
            self.starts = cx.disk("start").unwrap_or(0) + 1;
            cx.persist_nth("start", self.starts, &self.starts);
            self.record_given_copy(cx);
            if self.starts > 1 && cx.is_struck("save-value") {
                let saved = cx.disk::<Held>(KEEPS).map_or(0, |it| it.1);
                cx.local_nth(KEEPS, saved);
            }
        }
        self.note_time(cx);
        self.reset_election_timer(cx);
    }

    fn message(&mut self, from: NodeId, message: Message, cx: &mut Context<'_>) {
        if !matches!(message, Message::Ask { .. } | Message::Keep { .. }) {
            rule!(cx, "other");
        }
        match message {
            Message::Do { client, nth, op, about } => {
                self.serve(ClientRequest { from, client, nth, op, key: about.key }, cx);
            }
            Message::Done { client, nth, value, about } => {
                self.ingest(about, cx);
                if let Some(index) = self.passed.iter().position(|it| (it.client, it.nth) == (client, nth)) {
                    let asked = self.passed.remove(index);
                    self.answer(asked, value, cx);
                }
            }
            Message::Ask { round, about } => self.send_held(from, round, about.key, cx),
            Message::Vote { round, term, is_trial } => self.vote(from, round, term, is_trial, cx),
            Message::Holds { round, held } => {
                self.on_vote(from, round, held, cx);
                self.on_query_reply(from, round, held, cx);
            }
            Message::Keep { round, held, about } => {
                self.ingest(about, cx);
                let own = self.held(about.key);
                let result = self.keep(about.key, held, cx);
                if cx.is_explaining() {
                    self.record_write(round, held, own, self.held(about.key) != own, cx);
                }
                match result {
                    Ok(()) if held.0.term > 0 && !self.accept_leader(from, held.0.term, cx) => {}
                    Ok(()) => {
                        cx.reply().send_nth(
                            from,
                            self.on("kept", about.key),
                            held.1,
                            &Message::Yes { round },
                        );
                    }
                    Err(refused) => cx.reply().send_nth(from, "no", refused.term, &Message::No(refused)),
                }
            }
            Message::Beat { round, term } => {
                if self.accept_leader(from, term, cx) && round > 0 {
                    cx.reply().send_nth(from, "yes", term, &Message::Yes { round });
                }
            }
            Message::Yes { round } => {
                self.on_ack(from, round, cx);
                self.on_write_ack(from, round, cx);
            }
            Message::No(refused) => self.on_rejection(refused, cx),
        }
    }

    fn is_past(&self, message: &Message) -> bool {
        let is_open = |number: u32| self.tasks.iter().any(|task| task.is_round(number));
        match message {
            Message::Done { client, nth, .. } => {
                self.passed.iter().all(|it| (it.client, it.nth) != (*client, *nth))
            }
            Message::Holds { round, .. } => !is_open(*round) && !self.role.is_round(*round),
            Message::Yes { round } => !is_open(*round) && !self.role.is_round(*round),
            Message::No(refused) => {
                refused.term < self.term()
                    || (refused.term == self.term() && self.rules.leads != Leads::WhoHearsNone)
            }
            Message::Do { .. }
            | Message::Ask { .. }
            | Message::Vote { .. }
            | Message::Keep { .. }
            | Message::Beat { .. } => false,
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        if timer == quorum::AGAIN {
            self.send_again(cx);
        } else if timer == leading::BEAT {
            self.on_heartbeat_timer(cx);
        } else if timer == leading::LEASE {
            self.end_lease(cx);
        } else {
            self.on_election_timeout(cx);
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        if order.what == LEAD {
            self.lead_first(cx);
        }
    }
}
