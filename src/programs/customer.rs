//! A client of a store, whose operations can be read from the trace.
//!
//! # What it does
//! Writes and reads when it is told to, one operation after the other. Each goes to the member next to it, or to each member
//! in turn. What is not answered within its patience it gives up, and goes on. Operations stand in the trace with their call
//! and their answer.
//!
//! # The assumption it breaks
//! That what was given up has not happened. It may take effect at any later time, or never.
//!
//! # What to look for
//! What a read returned, and what had been written before it began.
//!
//! # Sources
//! M. Herlihy and J. Wing, *Linearizability* (1990): histories of calls and answers.

use std::collections::VecDeque;

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Actor, Call, Card, Context, Item, NoteKind, Order, TimerId};
use serde::Serialize;

use crate::ProgramEntry;
use crate::store::{Message, Op, RECORDS, assigned, on};

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "customer",
    title: "Client of a store",
    effect: "writes and reads a record, one operation at a time",
    doc: lightcone_engine::module_doc!("customer.rs"),
};

/// The order to write a value, and what stands beside the question for it.
pub const WRITE: &str = "write";

/// The order to read, and what stands beside the question for it.
pub const READ: &str = "read";

/// What stands beside the answer to a write; the number is the value.
pub const WROTE: &str = "wrote";

/// What stands beside the answer to a read; the number is the value.
pub const HAS_READ: &str = "reads";

/// What stands beside the end of its patience.
pub const GAVE_UP: &str = "gave up";

/// The order to make one transaction of the next operations, as many as the number says.
pub const TOGETHER: &str = "together";

/// What a history knows a transaction by.
const TRANSACTION: &str = "transaction";

const PATIENCE: TimerId = TimerId::new("timeout", 0);

/// A client and its memory.
#[derive(Clone, Debug, Serialize)]
pub struct Customer {
    /// Whom it asks, one after the other.
    members: Vec<NodeId>,
    patience: Duration,
    /// What is to be done, each with its record.
    next: VecDeque<(char, Op)>,
    /// How many operations belong to the transaction under way.
    together: u64,
    open: Option<Open>,
    /// The number of its next operation.
    nth: u32,
    /// The values that it has written and read, in the order of the answers.
    answers: Vec<u32>,
    /// Its last write: the record, the value, and whether it was confirmed. Only the card reads it.
    #[serde(skip)]
    wrote: Option<(char, u32, bool)>,
    /// Its last read that was answered: the record and the value. Only the card reads it.
    #[serde(skip)]
    read: Option<(char, u32)>,
}

/// An operation without an answer so far.
#[derive(Clone, Debug, Serialize)]
struct Open {
    nth: u32,
    key: char,
    op: Op,
    call: Call,
}

impl Customer {
    /// A client that asks these members in turn, and waits so long for an answer.
    pub fn new(members: Vec<NodeId>, patience: Duration) -> Self {
        Self {
            members,
            patience,
            next: VecDeque::new(),
            together: 0,
            open: None,
            nth: 0,
            answers: Vec::new(),
            wrote: None,
            read: None,
        }
    }

    /// The values that it has written and read, in the order of the answers.
    pub fn answers(&self) -> &[u32] {
        &self.answers
    }

    /// Whether it waits for an answer.
    pub fn is_waiting(&self) -> bool {
        self.open.is_some()
    }

    /// An operation is over, and with the last one its transaction.
    fn end_one(&mut self, cx: &mut Context<'_>) {
        if self.together == 1 {
            cx.end(TRANSACTION, None);
        }
        self.together = self.together.saturating_sub(1);
    }

    fn go_on(&mut self, cx: &mut Context<'_>) {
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
        self.open = Some(Open { nth, key, op, call });
        self.members.rotate_left(1);
        let member = self.members.last().copied().expect("a store has members");
        op.send(member, key, cx.me(), nth, cx);
        cx.set_timer(PATIENCE, self.patience);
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
        card.timer("timeout", &PATIENCE);
    }

    fn chip(&self, sent: &Message) -> Option<Item> {
        sent.request()
    }

    fn start(&mut self, cx: &mut Context<'_>) {
        // After a crash no answer to an earlier question is taken for one to a later.
        self.nth = cx.nonce("first operation") as u32;
    }

    fn message(&mut self, _: NodeId, message: Message, cx: &mut Context<'_>) {
        let Message::Done { nth, value, .. } = message else { return };
        let Some(Open { key, op, call, .. }) = self.open.take_if(|open| open.nth == nth) else { return };
        cx.cancel_timer(PATIENCE);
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
        self.end_one(cx);
        self.go_on(cx);
    }

    fn is_past(&self, message: &Message) -> bool {
        let Message::Done { nth, .. } = message else { return true };
        self.open.as_ref().is_none_or(|open| open.nth != *nth)
    }

    fn timer(&mut self, _: TimerId, cx: &mut Context<'_>) {
        if self.open.take().is_some() {
            cx.local(GAVE_UP);
            self.end_one(cx);
        }
        self.go_on(cx);
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        if order.what == TOGETHER {
            self.together = order.number;
            return cx.begin(TRANSACTION, None);
        }
        let (what, key) = order.what.split_once(' ').unwrap_or((&order.what, ""));
        let op = if what == WRITE { Op::Write(order.number as u32) } else { Op::Read };
        self.next.push_back((key.chars().next().unwrap_or(RECORDS[0]), op));
        self.go_on(cx);
    }
}
