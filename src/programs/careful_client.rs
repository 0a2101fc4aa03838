//! A client designed for a real network, with a timeout and a distinct error for each step of a call.
//!
//! # What it does
//! On the `fetch` command, the client connects within two seconds. It then has five seconds in total to send
//! its request and read the reply. Each part of the reply states the number of parts, so the client knows
//! when it has them all. Every call ends with a result, or with an error that names the failed step. The
//! client does not retry.
//!
//! # The assumption it breaks
//! The client avoids the first two fallacies: it does not assume that a reply will come. It still assumes
//! that addresses never change, that the peer is who it claims to be, and that a length sent by the peer can
//! be trusted.
//!
//! # What to look for
//! The request and the reply share one deadline. With a separate timeout for each part, a relay that sends an
//! occasional part could keep the client waiting indefinitely. A timeout means only that the client has
//! stopped waiting: the relay may have done all the work. Retrying is left to the caller, who knows what a
//! second execution would do.
//!
//! # Sources
//! tokio's `timeout(CONNECT_TIMEOUT, …)` and `timeout(REQUEST_TIMEOUT, …)`, with framing by `read_exact`. On
//! why retries belong in a higher layer: J. Saltzer, D. Reed and D. Clark, *End-to-End Arguments in System
//! Design* (1984).

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId};
use serde::Serialize;

use crate::ProgramEntry;
use crate::relay::{CONNECT, Call, REQUEST};

/// This program's entry in the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "careful-client",
    title: "Careful client",
    effect: "allows 2 s to connect and 5 s for request and reply, and reports which step failed",
    doc: lightcone_engine::module_doc!("careful_client.rs"),
};

/// The command that makes the client call the relay server.
pub const FETCH: &str = "fetch";

/// The label of the event at which a call succeeds.
pub const DONE: &str = "done";

/// The label of the event at which a call fails because its connection was not accepted in time.
pub const CONNECT_TIMED_OUT: &str = "connect timed out";

/// The label of the event at which a call fails because its connection was refused.
pub const REFUSED: &str = "connection refused";

/// The label of the event at which a call fails because the server no longer knows the connection.
pub const RESET: &str = "connection reset";

/// The label of the event at which a call fails because its reply was not complete in time.
pub const REPLY_TIMED_OUT: &str = "reply timed out";

/// The timeout for establishing a connection.
pub const CONNECT_WITHIN: Duration = Duration::secs(2);

/// The combined timeout for sending the request and receiving the whole reply.
pub const BUDGET: Duration = Duration::secs(5);

/// The label of the interval on the client's timeline during which a call is in progress.
pub const OPEN: &str = "waits for call";

/// A client that applies a timeout to each step of a remote call.
#[derive(Clone, Debug, Serialize)]
pub struct CarefulClient {
    relay: NodeId,
    state: State,
    /// The number of calls started.
    calls: u32,
    /// The number of `fetch` commands waiting for the current call to end.
    waiting: u32,
    /// The number of unexpected messages, such as those for calls that had already ended.
    late: u32,
    /// The label of the last call's outcome, if a call has ended. Used only for display.
    #[serde(skip)]
    ended: Option<&'static str>,
    /// The number of successful calls. Used only for display.
    #[serde(skip)]
    done: u32,
    /// The number of parts that the current reply claims to have, once known. Used only for display.
    #[serde(skip)]
    expected: Option<u16>,
    /// Whether message labels show the corresponding line of the client's code. Used only for display.
    #[serde(skip)]
    shows_lines: bool,
}

/// The phase of the client's current call.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
enum State {
    Idle,
    Connecting,
    /// The client is reading the reply, and has received the parts with these numbers.
    Reading(Vec<u16>),
}

impl CarefulClient {
    /// Creates a client of the server `relay`.
    pub fn new(relay: NodeId) -> Self {
        Self {
            relay,
            state: State::Idle,
            calls: 0,
            waiting: 0,
            late: 0,
            ended: None,
            done: 0,
            expected: None,
            shows_lines: false,
        }
    }

    /// Sets whether message labels show the corresponding line of the client's code.
    #[must_use]
    pub fn showing_lines(self, shows_lines: bool) -> Self {
        Self { shows_lines, ..self }
    }

    fn call(&mut self, cx: &mut Context<'_>) {
        self.calls += 1;
        self.state = State::Connecting;
        self.expected = None;
        cx.begin(OPEN, self.calls);
        cx.send_nth(self.relay, CONNECT, self.calls, &Call::Connect { call: self.calls });
        cx.set_timer(TimerId::new(CONNECT, self.calls), CONNECT_WITHIN);
    }

    fn accepted(&mut self, cx: &mut Context<'_>) {
        cx.cancel_timer(TimerId::new(CONNECT, self.calls));
        self.state = State::Reading(Vec::new());
        cx.send_nth(self.relay, REQUEST, self.calls, &Call::Request { call: self.calls });
        cx.set_timer(TimerId::new("budget", self.calls), BUDGET);
    }

    /// Ends the current call with the outcome label `how`, and starts the next queued call, if any.
    fn end(&mut self, how: &'static str, cx: &mut Context<'_>) {
        cx.cancel_timer(TimerId::new(CONNECT, self.calls));
        cx.cancel_timer(TimerId::new("budget", self.calls));
        cx.end(OPEN, self.calls);
        cx.decide_nth(how, self.calls);
        self.ended = Some(how);
        self.done += u32::from(how == DONE);
        self.state = State::Idle;
        if self.waiting > 0 {
            self.waiting -= 1;
            self.call(cx);
        }
    }
}

impl Actor for CarefulClient {
    type Message = Call;

    fn message(&mut self, _: NodeId, message: Call, cx: &mut Context<'_>) {
        let own = self.calls;
        match (message, &mut self.state) {
            (Call::Accepted { call }, State::Connecting) if call == own => self.accepted(cx),
            (Call::Refused { call }, State::Connecting) if call == own => self.end(REFUSED, cx),
            (Call::Reset { call }, State::Reading(_)) if call == own => self.end(RESET, cx),
            (Call::Part { call, part, of, .. }, State::Reading(parts)) if call == own => {
                self.expected = Some(of);
                if !parts.contains(&part) {
                    parts.push(part);
                }
                if parts.len() == usize::from(of) {
                    self.end(DONE, cx);
                }
            }
            // The part count delimits the reply, so the client does not need the close.
            (Call::Closed { .. }, _) => {}
            _ => self.late += 1,
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        // A timer that expired during a pause may be handled after the message that would have cancelled it.
        match &self.state {
            _ if timer.nth != self.calls => {}
            State::Connecting if timer.name == CONNECT => self.end(CONNECT_TIMED_OUT, cx),
            State::Reading(_) if timer.name != CONNECT => self.end(REPLY_TIMED_OUT, cx),
            State::Idle | State::Connecting | State::Reading(_) => {}
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        match self.state {
            _ if order.what != FETCH => {}
            State::Idle => self.call(cx),
            State::Connecting | State::Reading(_) => self.waiting += 1,
        }
    }

    fn card(&self, card: &mut Card) {
        let state = match (&self.state, self.ended) {
            (State::Connecting, _) => Some("connecting"),
            (State::Reading(_), _) => Some("reading"),
            (State::Idle, Some(CONNECT_TIMED_OUT | REPLY_TIMED_OUT)) => Some("timed out"),
            (State::Idle, Some(REFUSED)) => Some("refused"),
            (State::Idle, Some(RESET)) => Some("reset"),
            (State::Idle, ended) => ended,
        };
        card.maybe("call", state);
        card.timers("timeout", if self.state == State::Connecting { CONNECT } else { "budget" });
        card.count("answers", self.done);
        card.maybe("room for", self.expected.map(|parts| format!("{parts} parts")));
    }

    fn chip(&self, sent: &Call) -> Option<Item> {
        self.shows_lines.then(|| sent.with_line())
    }
}
