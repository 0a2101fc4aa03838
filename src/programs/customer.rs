//! A client of a replicated store that records its operations in the trace.
//!
//! # What it does
//! The client writes and reads on command, one operation at a time. It sends each operation to its nearest
//! replica, or to each replica in turn. If an operation times out, the client abandons it and continues with
//! the next. The trace records each operation's invocation and response.
//!
//! # The assumption it breaks
//! That an abandoned operation did not happen. It may take effect at any later time, or never.
//!
//! # What to look for
//! Compare the value that a read returned with the writes that completed before it began.
//!
//! # Sources
//! M. Herlihy and J. Wing, *Linearizability* (1990): histories of invocations and responses.

use std::collections::VecDeque;

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Actor, Call, Card, Context, Item, NoteKind, Order, TimerId};
use serde::Serialize;

use crate::ProgramEntry;
use crate::store::{Message, Op, RECORDS, assigned, on};

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "customer",
    title: "Client of a store",
    effect: "writes and reads a record, one operation at a time",
    doc: lightcone_engine::module_doc!("customer.rs"),
};

/// The command to write a value, and the label of the write request.
pub const WRITE: &str = "write";

/// The command to read a value, and the label of the read request.
pub const READ: &str = "read";

/// The label of a completed write. It is followed by the value written.
pub const WROTE: &str = "wrote";

/// The label of a completed read. It is followed by the value read.
pub const HAS_READ: &str = "reads";

/// The label of the event recorded when an operation times out.
pub const GAVE_UP: &str = "gave up";

/// The command to group the next n operations into a transaction, where n is the command's number.
pub const TOGETHER: &str = "together";

/// The label of the trace interval that groups a client's operations into one transaction.
const TRANSACTION: &str = "transaction";

const TIMEOUT_TIMER: TimerId = TimerId::new("timeout", 0);

/// A client that reads from and writes to a replicated store, one operation at a time.
#[derive(Clone, Debug, Serialize)]
pub struct Customer {
    /// The replicas to which requests are sent, in round-robin order.
    members: Vec<NodeId>,
    patience: Duration,
    /// The queued operations, each with the key of its record.
    next: VecDeque<(char, Op)>,
    /// The number of operations remaining in the current transaction.
    together: u64,
    open: Option<PendingOperation>,
    /// The sequence number of the next operation.
    nth: u32,
    /// The values written and read so far, in the order in which the replies arrived.
    answers: Vec<u32>,
    /// The last write's key and value, and whether it was acknowledged. Used only for display.
    #[serde(skip)]
    wrote: Option<(char, u32, bool)>,
    /// The key and value of the last completed read. Used only for display.
    #[serde(skip)]
    read: Option<(char, u32)>,
}

/// An operation that is waiting for its reply.
#[derive(Clone, Debug, Serialize)]
struct PendingOperation {
    nth: u32,
    key: char,
    op: Op,
    call: Call,
}

impl Customer {
    /// Creates a client that sends requests to `members` in round-robin order, with the given `timeout`.
    pub fn new(members: Vec<NodeId>, timeout: Duration) -> Self {
        Self {
            members,
            patience: timeout,
            next: VecDeque::new(),
            together: 0,
            open: None,
            nth: 0,
            answers: Vec::new(),
            wrote: None,
            read: None,
        }
    }

    /// Returns the values written and read so far, in the order in which the replies arrived.
    pub fn answers(&self) -> &[u32] {
        &self.answers
    }

    /// Returns whether the client is waiting for a reply.
    pub fn is_waiting(&self) -> bool {
        self.open.is_some()
    }

    /// Counts an operation as finished, and ends the current transaction if that was its last operation.
    fn finish_operation(&mut self, cx: &mut Context<'_>) {
        if self.together == 1 {
            cx.end(TRANSACTION, None);
        }
        self.together = self.together.saturating_sub(1);
    }

    fn advance(&mut self, cx: &mut Context<'_>) {
        if self.open.is_some() {
            return;
        }
        let Some((key, op)) = self.next.pop_front() else { return };
        let call = match op {
            Op::Write(value) => cx.call(NoteKind::Write, key.to_string(), value),
            Op::Read => cx.call(NoteKind::Read, key.to_string(), None),
        };
        if let Op::Write(value) = op {
            self.wrote = Some((key, value, false));
        }
        let nth = self.nth;
        self.nth = nth.wrapping_add(1);
        self.open = Some(PendingOperation { nth, key, op, call });
        self.members.rotate_left(1);
        let member = self.members.last().copied().expect("a store has members");
        op.send(member, key, cx.me(), nth, cx);
        cx.set_timer(TIMEOUT_TIMER, self.patience);
    }
}

impl Actor for Customer {
    type Message = Message;

    fn card(&self, card: &mut Card) {
        let wrote = |(key, value, is_confirmed)| match is_confirmed {
            true => assigned(key, value),
            false => Item::new(format!("{key}={value}?")),
        };
        card.maybe(WROTE, self.wrote.map(wrote));
        card.maybe(READ, self.read.map(|(key, value)| assigned(key, value)));
        card.timer("timeout", &TIMEOUT_TIMER);
    }

    fn chip(&self, sent: &Message) -> Option<Item> {
        sent.request()
    }

    fn start(&mut self, cx: &mut Context<'_>) {
        // Start at a random number, so that a reply from before a crash is not matched to a new request.
        self.nth = cx.nonce("first operation") as u32;
    }

    fn message(&mut self, _: NodeId, message: Message, cx: &mut Context<'_>) {
        let Message::Done { nth, value, .. } = message else { return };
        let Some(PendingOperation { key, op, call, .. }) = self.open.take_if(|open| open.nth == nth) else {
            return;
        };
        cx.cancel_timer(TIMEOUT_TIMER);
        match op {
            Op::Write(value) => {
                self.wrote = Some((key, value, true));
                cx.decide_nth(on(WROTE, key), value);
                cx.answer(call, None);
            }
            Op::Read => {
                self.read = Some((key, value));
                cx.decide_nth(on(HAS_READ, key), value);
                cx.answer(call, value);
            }
        }
        self.answers.push(value);
        self.finish_operation(cx);
        self.advance(cx);
    }

    fn is_past(&self, message: &Message) -> bool {
        let Message::Done { nth, .. } = message else { return true };
        self.open.as_ref().is_none_or(|open| open.nth != *nth)
    }

    fn timer(&mut self, _: TimerId, cx: &mut Context<'_>) {
        if self.open.take().is_some() {
            cx.local(GAVE_UP);
            self.finish_operation(cx);
        }
        self.advance(cx);
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        if order.what == TOGETHER {
            self.together = order.number;
            return cx.begin(TRANSACTION, None);
        }
        let (what, key) = order.what.split_once(' ').unwrap_or((&order.what, ""));
        let op = if what == WRITE { Op::Write(order.number as u32) } else { Op::Read };
        self.next.push_back((key.chars().next().unwrap_or(RECORDS[0]), op));
        self.advance(cx);
    }
}
