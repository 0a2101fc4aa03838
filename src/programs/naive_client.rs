//! A client that treats a remote call like a local one: it has no timeout or framing, and unwraps every
//! error.
//!
//! # What it does
//! The command `fetch` makes the client connect, send its request and read until the connection closes.
//! Further commands queue meanwhile. If the connection is refused or reset, the process panics and stops
//! permanently.
//!
//! # The assumption it breaks
//! *The network is reliable.* The send succeeded, so the whole reply will arrive.
//!
//! # What to look for
//! The write succeeds, which means only that the bytes have left. The read that follows has no timer, so it
//! can block forever without reporting anything. Every later call then queues behind it.
//!
//! # Sources
//! A first port of a ground station's script: `connect().unwrap()`, `write_all().unwrap()`,
//! `read_to_end().unwrap()`. On Linux, an unanswered connection attempt blocks for minutes
//! (`tcp_syn_retries`), and an established connection that falls silent blocks forever.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Actor, Card, Context, Item, Order};
use serde::Serialize;

use crate::ProgramEntry;
use crate::careful_client::{DONE, FETCH, OPEN};
use crate::relay::{CONNECT, Call, REQUEST};

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "naive-client",
    title: "Naive client",
    effect: "connects, writes and reads without a timeout, and panics on any error",
    doc: lightcone_engine::module_doc!("naive_client.rs"),
};

/// The label of the event in which the client panics on an error.
pub const PANIC: &str = "panic";

/// A client that has no timeout and panics on connection errors.
#[derive(Clone, Debug, Serialize)]
pub struct NaiveClient {
    relay: NodeId,
    state: State,
    /// The number of calls started.
    calls: u32,
    /// The number of calls queued behind the one in progress.
    waiting: u32,
    /// The number of completed calls. Used only for display.
    #[serde(skip)]
    done: u32,
    /// The line that the client has reached in the code listing shown to the learner, or `None` between
    /// calls. Used only for display.
    #[serde(skip)]
    line: Option<u32>,
    /// Whether the client's state panel and message labels show line numbers of its example code. Used only
    /// for display.
    #[serde(skip)]
    shows_lines: bool,
}

/// The client's progress through a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
enum State {
    /// No call is in progress.
    Idle,
    /// The client is blocked in `connect().unwrap()`.
    Connecting,
    /// The client is blocked in `read_to_end().unwrap()`, and has read this number of reply parts.
    Reading(u32),
    /// The client has panicked, and ignores all further input.
    Panicked,
}

impl NaiveClient {
    /// Creates a client that calls `relay`.
    pub fn new(relay: NodeId) -> Self {
        Self { relay, state: State::Idle, calls: 0, waiting: 0, done: 0, line: None, shows_lines: false }
    }

    /// Sets whether the client's state panel and message labels show line numbers of its example code.
    #[must_use]
    pub fn showing_lines(self, shows_lines: bool) -> Self {
        Self { shows_lines, ..self }
    }

    fn call(&mut self, cx: &mut Context<'_>) {
        self.calls += 1;
        self.state = State::Connecting;
        self.line = Some(1);
        cx.begin(OPEN, self.calls);
        cx.send_nth(self.relay, CONNECT, self.calls, &Call::Connect { call: self.calls });
    }

    fn panic(&mut self, why: &str, cx: &mut Context<'_>) {
        self.state = State::Panicked;
        cx.end(OPEN, self.calls);
        cx.local_nth(PANIC, self.calls);
        cx.log(&format!("called `Result::unwrap()` on an `Err` value: {why}"));
    }
}

impl Actor for NaiveClient {
    type Message = Call;

    fn message(&mut self, _: NodeId, message: Call, cx: &mut Context<'_>) {
        let own = self.calls;
        match (message, self.state) {
            (Call::Accepted { call }, State::Connecting) if call == own => {
                self.state = State::Reading(0);
                self.line = Some(3);
                cx.send_nth(self.relay, REQUEST, call, &Call::Request { call });
            }
            (Call::Refused { call }, State::Connecting) if call == own => {
                self.panic("connection refused", cx);
            }
            (Call::Reset { call }, State::Reading(_)) if call == own => self.panic("connection reset", cx),
            (Call::Part { call, .. }, State::Reading(parts)) if call == own => {
                self.state = State::Reading(parts + 1);
            }
            (Call::Closed { call }, State::Reading(_)) if call == own => {
                self.state = State::Idle;
                cx.end(OPEN, call);
                self.done += 1;
                self.line = None;
                cx.decide_nth(DONE, call);
                if self.waiting > 0 {
                    self.waiting -= 1;
                    self.call(cx);
                }
            }
            _ => {}
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        match self.state {
            _ if order.what != FETCH => {}
            State::Idle => self.call(cx),
            State::Connecting | State::Reading(_) => self.waiting += 1,
            State::Panicked => {}
        }
    }

    fn card(&self, card: &mut Card) {
        let state = match self.state {
            State::Idle => (self.calls > 0).then(|| DONE.into()),
            State::Connecting => Some("connecting".into()),
            State::Reading(_) => Some("reading".into()),
            State::Panicked => Some(Item::from("panicked").wrong(true)),
        };
        card.maybe("call", state);
        card.value("timeout", "none");
        card.count("answers", self.done);
        card.count("calls queued", self.waiting);
        if self.shows_lines {
            card.maybe("at line", self.line);
            card.count("parts", if let State::Reading(parts) = self.state { parts } else { 0 });
        }
    }

    fn chip(&self, sent: &Call) -> Option<Item> {
        self.shows_lines.then(|| sent.with_line())
    }
}
