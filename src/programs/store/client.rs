//! A client that contacts the replicas itself, and so depends on no single replica.
//!
//! In the ABD algorithm, an operation queries a read quorum for the newest version. A write then stores a higher
//! version at a write quorum, and a read writes back what it found unless a write quorum already has it.
//!
//! Either rule can be left out. A write then takes its version from the client's clock, and a read returns the newest
//! value that it finds. Without both, each operation takes one round, as in Cassandra without read repair.

use std::collections::VecDeque;

use lightcone_engine::base::NodeId;
use lightcone_engine::rule;
use lightcone_engine::sim::{Actor, Call, Card, Context, Item, NoteKind, Order, TimerId};
use serde::Serialize;

use super::quorum::{AGAIN, TIMEOUT};
use super::{About, Held, Message, Op, RECORDS, assigned, shown_version};
use crate::customer::{HAS_READ, READ, WRITE, WROTE};
use crate::fenced_store::Version;
use crate::round::Round;

const KEY: char = RECORDS[0];
const NANOS_PER_MILLI: i64 = 1_000_000;

/// The disk key of the last round number and version number, which must not be reused after a crash.
pub const COUNTERS: &str = "round";

#[derive(Clone, Debug, Serialize)]
struct Operation {
    op: Op,
    call: Call,
    round: Round<Option<Held>>,
    /// The version and value being stored, or `None` during the query.
    storing: Option<Held>,
    /// The repeated replies that were counted. Empty unless the safeguard `count-once` is struck out.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    repeats: Vec<Option<Held>>,
}

impl Operation {
    fn reply_count(&self) -> usize {
        self.round.answers().len() + self.repeats.len()
    }

    /// Counts `reply` towards the quorum, or returns `false` if it must be ignored.
    fn hear(&mut self, reply: Reply, cx: &mut Context<'_>) -> bool {
        let is_other_round = reply.round != self.round.number;
        let is_repeat = self.round.answers().contains_key(&reply.from);
        // Both tests come first, so that a reply which one of them rejects overrules nothing.
        if is_other_round && (!cx.is_struck("same-round") || reply.is_ack != self.storing.is_some())
            || is_repeat && !cx.is_struck("count-once")
        {
            return false;
        }
        cx.guard("same-round", is_other_round);
        cx.guard("count-once", is_repeat);
        if is_repeat {
            self.repeats.push(reply.held);
        } else {
            self.round.hear(self.round.number, reply.from, reply.held);
        }
        true
    }
}

/// A replica's reply to a query, or its acknowledgement of a write.
#[derive(Clone, Copy)]
struct Reply {
    from: NodeId,
    round: u32,
    held: Option<Held>,
    is_ack: bool,
}

/// A client of a leaderless store. It performs one operation at a time, and retransmits until it has a quorum.
#[derive(Clone, Debug, Serialize)]
pub struct QuorumClient {
    replicas: Vec<NodeId>,
    read_quorum: usize,
    write_quorum: usize,
    rounds: u32,
    version: u32,
    queued: VecDeque<Op>,
    open: Option<Operation>,
    last_written: Option<u32>,
    last_read: Option<u32>,
    /// The size of the quorum that completed the last operation.
    last_quorum: Option<usize>,
    /// Whether a read writes back. Like the next field, it never changes, so it is left out of the state's hash.
    #[serde(skip)]
    writes_back: bool,
    /// Whether a write queries a read quorum for its version.
    #[serde(skip)]
    queries_first: bool,
}

impl QuorumClient {
    /// Creates a client with the given quorum sizes.
    pub fn new(replicas: Vec<NodeId>, read_quorum: usize, write_quorum: usize) -> Self {
        let queued = VecDeque::new();
        Self {
            replicas,
            read_quorum,
            write_quorum,
            rounds: 0,
            version: 0,
            queued,
            open: None,
            last_written: None,
            last_read: None,
            last_quorum: None,
            writes_back: true,
            queries_first: true,
        }
    }

    /// Sets which of the two rules of the ABD algorithm the client follows. By default, it follows both.
    #[must_use]
    pub fn with_rules(self, writes_back: bool, queries_first: bool) -> Self {
        Self { writes_back, queries_first, ..self }
    }

    /// Returns the sizes of the read quorum and the write quorum.
    pub const fn quorums(&self) -> [usize; 2] {
        [self.read_quorum, self.write_quorum]
    }

    /// Returns the read quorum if a write is waiting for it, to learn the newest version.
    pub fn awaited_query(&self) -> Option<usize> {
        let open = self.open.as_ref()?;
        (open.op != Op::Read && open.storing.is_none()).then_some(self.read_quorum)
    }

    fn start_next(&mut self, cx: &mut Context<'_>) {
        let Some(op) = self.queued.pop_front() else { return cx.cancel_timer(AGAIN) };
        let call = match op {
            Op::Write(value) => cx.call(NoteKind::Write, KEY.to_string(), value),
            Op::Read => cx.call(NoteKind::Read, KEY.to_string(), None),
        };
        self.record_request(op, false, cx);
        match op {
            Op::Write(value) if !self.queries_first => {
                let millis = u32::try_from(cx.wall().0 / NANOS_PER_MILLI).unwrap_or(0);
                rule!(cx, "write", clock = millis, lastVersion = self.version);
                self.store(value, millis, call, cx);
                rule!(cx, "clock", version = self.version);
            }
            _ => {
                rule!(cx, "query");
                self.start_round(op, call, None, cx);
            }
        }
    }

    fn record_request(&self, op: Op, busy: bool, cx: &mut Context<'_>) {
        let (handler, x) = if let Op::Write(value) = op { ("write", Some(value)) } else { ("read", None) };
        rule!(
            cx,
            handler,
            x,
            busy,
            queryFirst = self.queries_first,
            R = self.read_quorum,
            W = self.write_quorum
        );
    }

    /// Records a reply, before it is counted.
    #[cold]
    fn record_reply(&self, reply: Reply, cx: &mut Context<'_>) {
        let Reply { round: number, held, is_ack, .. } = reply;
        let open = self.open.as_ref();
        let is_storing =
            open.filter(|it| it.round.number == number).map_or(is_ack, |it| it.storing.is_some());
        if is_storing != is_ack {
            rule!(cx, "mixed", round = number);
        }
        let replied = Vec::from_iter(open.iter().flat_map(|it| it.round.answers().keys().copied()));
        rule!(
            cx,
            if is_storing { "ack" } else { "reply" },
            round = number,
            version = held.map(|it| shown_version(it.0)),
            x = held.map_or(0, |it| it.1),
            openRound = open.map(|it| it.round.number),
            replied = &replied[..],
            replies = open.map_or(0, Operation::reply_count) + 1,
            querying = open.is_some_and(|it| it.storing.is_none()),
            storing = open.and_then(|it| it.storing).map(|it| it.1),
            R = self.read_quorum,
            W = self.write_quorum
        );
    }

    /// Starts to store `value` with a version above both `floor` and the client's earlier versions.
    fn store(&mut self, value: u32, floor: u32, call: Call, cx: &mut Context<'_>) {
        self.version = floor.max(self.version).saturating_add(1);
        let version = Version { term: 0, nth: self.version, writer: cx.me() };
        self.start_round(Op::Write(value), call, Some((version, value)), cx);
    }

    fn start_round(&mut self, op: Op, call: Call, storing: Option<Held>, cx: &mut Context<'_>) {
        self.rounds += 1;
        cx.persist(COUNTERS, &(self.rounds, self.version));
        let quorum = if storing.is_some() { self.write_quorum } else { self.read_quorum };
        let round = Round::new(self.rounds, quorum);
        self.open = Some(Operation { op, call, round, storing, repeats: Vec::new() });
        self.send(false, cx);
    }

    /// Sends the current request to the replicas that have not replied.
    fn send(&self, is_again: bool, cx: &mut Context<'_>) {
        let Some(open) = &self.open else { return };
        let round = open.round.number;
        let about = About::default();
        for &replica in self.replicas.iter().filter(|it| !open.round.answers().contains_key(it)) {
            cx.again(is_again);
            match open.storing {
                Some(held) => cx.send_nth(replica, WRITE, held.1, &Message::Keep { round, held, about }),
                None => cx.send(replica, "ask", &Message::Ask { round, about }),
            }
        }
        cx.set_timer(AGAIN, TIMEOUT);
    }

    /// Continues `operation`, whose quorum was completed by a reply with the copy `last`.
    fn on_quorum(&mut self, operation: &Operation, last: Option<Held>, cx: &mut Context<'_>) {
        let &Operation { op, call, storing, .. } = operation;
        let copies = || operation.round.answers().values().chain(&operation.repeats).copied();
        let newest = copies().flatten().max();
        let holders = copies().filter(|held| *held == newest).count();
        rule!(
            cx,
            if storing.is_some() { "ack" } else { "reply" },
            writing = op != Op::Read,
            writeBack = self.writes_back,
            newest = newest.map(|it| shown_version(it.0)),
            holders,
            value = storing.or(newest).map_or(0, |it| it.1)
        );
        match (op, storing) {
            (Op::Write(value), None) => {
                self.store(value, newest.map_or(0, |it| it.0.nth), call, cx);
                rule!(cx, "store", value, higher = self.version);
            }
            (Op::Read, None) if self.writes_back && newest.is_some() && holders < self.write_quorum => {
                rule!(cx, "write-back");
                self.start_round(op, call, newest, cx);
            }
            _ => {
                rule!(cx, if op == Op::Read { "return" } else { "done" });
                let found =
                    if cx.guard("newest", storing.is_none() && newest != last) { newest } else { last };
                let value = storing.or(found).map_or(0, |it| it.1);
                cx.decide_nth(if op == Op::Read { HAS_READ } else { WROTE }, value);
                cx.answer(call, (op == Op::Read).then_some(value));
                match op {
                    Op::Read => self.last_read = Some(value),
                    Op::Write(_) => self.last_written = Some(value),
                }
                self.last_quorum = Some(operation.round.quorum());
                self.start_next(cx);
            }
        }
    }
}

impl Actor for QuorumClient {
    type Message = Message;

    fn start(&mut self, cx: &mut Context<'_>) {
        (self.rounds, self.version) = cx.disk(COUNTERS).unwrap_or_default();
        rule!(cx, "start");
    }

    fn message(&mut self, from: NodeId, message: Message, cx: &mut Context<'_>) {
        let (round, held) = match message {
            Message::Holds { round, held } => (round, held),
            Message::Yes { round } => (round, None),
            _ => {
                rule!(cx, "other");
                return;
            }
        };
        let reply = Reply { from, round, held, is_ack: matches!(message, Message::Yes { .. }) };
        if cx.is_explaining() {
            self.record_reply(reply, cx);
        }
        if !self.open.as_mut().is_some_and(|open| open.hear(reply, cx)) {
            rule!(cx, "stale");
        } else if let Some(operation) = self.open.take_if(|open| open.reply_count() == open.round.quorum()) {
            self.on_quorum(&operation, held, cx);
        } else {
            rule!(cx, "wait");
        }
    }

    fn timer(&mut self, _: TimerId, cx: &mut Context<'_>) {
        let is_storing = self.open.as_ref().is_some_and(|it| it.storing.is_some());
        let quorum = if is_storing { self.write_quorum } else { self.read_quorum };
        rule!(cx, "retry", openRound = self.open.as_ref().map(|it| it.round.number), quorum);
        rule!(cx, if self.open.is_some() { "resend" } else { "idle" });
        if cx.guard("resend", self.open.is_some()) {
            self.send(true, cx);
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        let op = if order.what == WRITE { Op::Write(order.number as u32) } else { Op::Read };
        self.queued.push_back(op);
        if self.open.is_none() {
            self.start_next(cx);
        } else {
            self.record_request(op, true, cx);
            rule!(cx, "queue");
        }
    }

    fn card(&self, card: &mut Card) {
        card.maybe(WROTE, self.last_written.map(|value| assigned(KEY, value)));
        card.maybe(READ, self.last_read.map(|value| assigned(KEY, value)));
        let round = self.open.as_ref().map(|open| &open.round);
        let replies = self.open.as_ref().map(Operation::reply_count).or(self.last_quorum).unwrap_or(0);
        let quorum = round.map(Round::quorum).or(self.last_quorum).unwrap_or(self.read_quorum);
        card.tally("quorum", replies, self.replicas.len(), quorum);
    }

    fn chip(&self, sent: &Message) -> Option<Item> {
        Some(match *sent {
            Message::Keep { held: (_, value), .. } => Op::Write(value).item(KEY),
            _ => Item::new(format!("query {KEY}")),
        })
    }
}
