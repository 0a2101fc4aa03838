//! A client that calls as if the relay were a function: no timeout, no frame, and every error unwrapped.
//!
//! # What it does
//! An order `fetch` makes it connect, send its request and read until the connection is closed. Meanwhile further
//! orders wait. A refusal or a reset is an error that its author did not think of: the process panics and does
//! nothing any more.
//!
//! # The assumption it breaks
//! *The network is reliable.* Sending worked, so that the answer will come; the end of the answer will come too.
//!
//! # What to look for
//! Its write succeeds: all it says is that the bytes have left. Then it reads, and there is nothing that could ever
//! wake it: no timer is set. Nobody is told. From then on every call waits behind the one that hangs.
//!
//! # Sources
//! A first port of a ground station's script: `connect().unwrap()`, `write_all().unwrap()`, `read_to_end().unwrap()`. A
//! connection that is asked for and not answered stays so for minutes on Linux (`tcp_syn_retries`), one that has gone
//! silent in the middle for ever.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Actor, Card, Context, Item, Order};
use serde::Serialize;

use crate::ProgramEntry;
use crate::careful_client::{DONE, FETCH, OPEN};
use crate::relay::{CONNECT, Call, REQUEST};

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "naive-client",
    title: "Naive client",
    effect: "connects, writes and reads without a timeout, and panics on any error",
    doc: lightcone_engine::module_doc!("naive_client.rs"),
};

/// What stands beside its last event, if it meets an error.
pub const PANIC: &str = "panic";

/// The program and its memory.
#[derive(Clone, Debug, Serialize)]
pub struct NaiveClient {
    relay: NodeId,
    state: State,
    /// How many calls were begun.
    calls: u32,
    /// How many orders wait for the call that is open.
    waiting: u32,
    /// How many calls returned. Only the card reads it.
    #[serde(skip)]
    done: u32,
    /// The line of its code that it has reached. Only the card reads it.
    #[serde(skip)]
    line: Option<u32>,
    /// Whether its card and chips name the line of the client's code. Only they read it.
    #[serde(skip)]
    shows_lines: bool,
}

/// Where it is in its code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
enum State {
    /// Between two calls.
    Idle,
    /// `connect().unwrap()`
    Connecting,
    /// `read_to_end().unwrap()`, with so many parts read.
    Reading(u32),
    /// Gone.
    Panicked,
}

impl NaiveClient {
    /// A client of this relay.
    pub fn new(relay: NodeId) -> Self {
        Self { relay, state: State::Idle, calls: 0, waiting: 0, done: 0, line: None, shows_lines: false }
    }

    /// The same with the line of the client's code on its card and chips, if `shows_lines`.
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
