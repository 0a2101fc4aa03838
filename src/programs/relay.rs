//! A relay that is called: it accepts a connection, takes a request, and answers in parts.
//!
//! # What it does
//! Whoever connects is accepted, or refused while it is full. A request on an open connection is answered after a
//! moment of thought with several parts, one after the other, each of which says how many there are; then the
//! relay closes the connection. Connections are in memory: after a restart it knows none of them, and resets those on
//! which something still comes.
//!
//! # The assumption it breaks
//! That whoever has accepted will answer, and that whoever is silent has failed: the relay may be well and answer
//! others all the time.
//!
//! # What to look for
//! It never learns that a caller has gone. Nor does a caller learn that the relay has forgotten it, unless it says
//! something more.
//!
//! # Sources
//! J. Postel, *Transmission Control Protocol* (RFC 793), section 3.4, half-open connections and resets. A message here
//! stands for a segment that has been repeated as often as it is worth while: what is lost is lost for good.

use std::collections::BTreeMap;

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "relay",
    title: "Relay",
    effect: "accepts calls, and answers each in several parts after a short delay",
    doc: lightcone_engine::module_doc!("relay.rs"),
};

/// The order to refuse new connections; with the number 0, to accept them again.
pub const FULL: &str = "full";

/// The order to say that answers have so many parts: somebody else has the relay's address now.
pub const SAYS: &str = "says";

/// What stands beside a caller's connecting.
pub const CONNECT: &str = "connect";

/// What stands beside the acceptance of a connection.
pub const ACCEPTED: &str = "accepted";

/// What stands beside a request.
pub const REQUEST: &str = "request";

/// How many parts an answer has.
pub const PARTS: u16 = 3;

/// How long the relay thinks about a request.
const THINKS: Duration = Duration::millis(200);

/// How long after one part of an answer the next one follows.
const APART: Duration = Duration::millis(100);

/// What callers and relays say. A connection has its caller's number for the call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Call {
    /// May I talk to you?
    Connect {
        /// Which call.
        call: u32,
    },
    /// Yes.
    Accepted {
        /// Which call.
        call: u32,
    },
    /// No.
    Refused {
        /// Which call.
        call: u32,
    },
    /// I know of no such connection.
    Reset {
        /// Which call.
        call: u32,
    },
    /// Tell me the satellite's telemetry.
    Request {
        /// Which call.
        call: u32,
    },
    /// A part of it.
    Part {
        /// Which call.
        call: u32,
        /// Which part, counted from 0.
        part: u16,
        /// How many there are: the frame that lets a caller know when it has all.
        of: u16,
        /// What it says.
        telemetry: [u8; 16],
    },
    /// There is no more.
    Closed {
        /// Which call.
        call: u32,
    },
}

impl Call {
    /// Its chip with the line of the client's code that sends or awaits it: 1 connects, 2 writes and 3 reads.
    pub(crate) fn with_line(self) -> Item {
        let (line, what) = match self {
            Self::Connect { .. } => (1, CONNECT.to_owned()),
            Self::Accepted { .. } => (1, ACCEPTED.to_owned()),
            Self::Refused { .. } => (1, "refused".to_owned()),
            Self::Request { .. } => (2, REQUEST.to_owned()),
            Self::Part { part, of, .. } => (3, format!("part {} of {of}", u32::from(part) + 1)),
            Self::Reset { .. } => (3, "reset".to_owned()),
            Self::Closed { .. } => (3, "closed".to_owned()),
        };
        Item::new(format!("line {line}: {what}")).coloured(line)
    }
}

/// The program and its memory.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Relay {
    is_full: bool,
    /// How many parts it says that there are, if that is not so.
    says: Option<u16>,
    /// The connections that are open, by the caller's node and its number for the call.
    open: BTreeMap<u16, Vec<u32>>,
    /// The answers that are under way.
    answers: Vec<Answer>,
    /// How many answers were begun.
    begun: u32,
    /// The callers that have a row. Only the card reads it.
    #[serde(skip)]
    shown: Vec<NodeId>,
    /// Whether its chips name the line of the client's code. Only they read it.
    #[serde(skip)]
    shows_lines: bool,
}

/// An answer that is under way.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
struct Answer {
    nth: u32,
    to: NodeId,
    call: u32,
    /// The part that comes next; as many as there are when the connection is to be closed.
    next: u16,
}

impl Relay {
    /// The same with a row on its card for the connection of each of these callers.
    #[must_use]
    pub fn showing(self, callers: &[NodeId]) -> Self {
        Self { shown: callers.to_vec(), ..self }
    }

    /// The same with the line of the client's code on its chips, if `shows_lines`.
    #[must_use]
    pub fn showing_lines(self, shows_lines: bool) -> Self {
        Self { shows_lines, ..self }
    }

    fn is_open(&self, from: NodeId, call: u32) -> bool {
        self.open.get(&from.0).is_some_and(|calls| calls.contains(&call))
    }

    fn begin(&mut self, to: NodeId, call: u32, cx: &mut Context<'_>) {
        if self.answers.iter().any(|answer| (answer.to, answer.call) == (to, call)) {
            return;
        }
        self.begun += 1;
        self.answers.push(Answer { nth: self.begun, to, call, next: 0 });
        cx.set_timer(TimerId::new("answer", self.begun), THINKS);
    }

    /// Sends the next part, or closes the connection behind the last.
    fn go_on(&mut self, nth: u32, cx: &mut Context<'_>) {
        let Some(place) = self.answers.iter().position(|answer| answer.nth == nth) else { return };
        let Answer { to, call, next: part, .. } = self.answers[place];
        if part < PARTS {
            let telemetry = [part as u8; 16];
            let message = Call::Part { call, part, of: self.says.unwrap_or(PARTS), telemetry };
            match self.says {
                Some(says) => {
                    cx.reply().send_nth(to, format!("part {} of", part + 1), u32::from(says), &message);
                }
                None => cx.reply().send_nth(to, "part", u32::from(part) + 1, &message),
            }
            cx.set_timer(TimerId::new("answer", nth), APART);
            self.answers[place].next += 1;
        } else {
            cx.reply().send_nth(to, "closed", call, &Call::Closed { call });
            self.answers.remove(place);
            if let Some(calls) = self.open.get_mut(&to.0) {
                calls.retain(|other| *other != call);
            }
        }
    }
}

impl Actor for Relay {
    type Message = Call;

    fn message(&mut self, from: NodeId, message: Call, cx: &mut Context<'_>) {
        match message {
            Call::Connect { call } if self.is_full => {
                cx.reply().send_nth(from, "refused", call, &Call::Refused { call });
            }
            Call::Connect { call } => {
                let calls = self.open.entry(from.0).or_default();
                if !calls.contains(&call) {
                    calls.push(call);
                }
                cx.reply().send_nth(from, ACCEPTED, call, &Call::Accepted { call });
            }
            Call::Request { call } if self.is_open(from, call) => self.begin(from, call, cx),
            Call::Request { call } => cx.reply().send_nth(from, "reset", call, &Call::Reset { call }),

            Call::Accepted { .. }
            | Call::Refused { .. }
            | Call::Reset { .. }
            | Call::Part { .. }
            | Call::Closed { .. } => {}
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        self.go_on(timer.nth, cx);
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        if order.what == FULL {
            self.is_full = order.number > 0;
        } else if order.what == SAYS {
            self.says = u16::try_from(order.number).ok();
            cx.begin("a stranger", None);
        }
    }

    fn card(&self, card: &mut Card) {
        for &caller in &self.shown {
            let state = match self.open.get(&caller.0) {
                _ if self.answers.iter().any(|answer| answer.to == caller) => Some("answering"),
                Some(calls) if calls.is_empty() => Some("closed"),
                Some(_) => Some("connected"),
                None => None,
            };
            card.maybe(card.name(caller), state);
        }
        card.count("requests", self.begun);
    }

    /// A part has the colour of its call, like the call's other messages.
    fn chip(&self, sent: &Call) -> Option<Item> {
        if self.shows_lines {
            return Some(sent.with_line());
        }
        let Call::Part { call, part, of, .. } = *sent else { return None };
        Some(Item::new(format!("part {} of {of}", u32::from(part) + 1)).coloured(call))
    }
}
