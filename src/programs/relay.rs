//! A server that accepts a connection, receives a request, and replies in several parts.
//!
//! # What it does
//! The relay accepts connections unless it is full. After a short processing time, it answers a request with
//! a series of parts, each of which states the total number. It then closes the connection. Connections are
//! kept only in memory, so after a restart the relay answers a request on an old one with a reset.
//!
//! # The assumption it breaks
//! That a server which accepts a connection will reply, and that a silent server has failed. The relay may be
//! healthy and serving others the whole time.
//!
//! # What to look for
//! The relay never learns that a caller has gone. A caller learns that the relay has forgotten it only by
//! sending again.
//!
//! # Sources
//! J. Postel, *Transmission Control Protocol* (RFC 793), section 3.4, on half-open connections and resets.
//! One message here represents a segment with all its retransmissions, so a loss is permanent.

use std::collections::BTreeMap;

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "relay",
    title: "Relay",
    effect: "accepts calls, and answers each in several parts after a short delay",
    doc: lightcone_engine::module_doc!("relay.rs"),
};

/// The command that marks this server as full, so that it refuses new connections. An argument of 0 makes it
/// accept them again.
pub const FULL: &str = "full";

/// The command that makes this server misstate how many parts its replies have. The argument is the number to
/// claim. This simulates a different server taking over the address.
pub const SAYS: &str = "says";

/// The label of a connection request.
pub const CONNECT: &str = "connect";

/// The label of the reply that accepts a connection.
pub const ACCEPTED: &str = "accepted";

/// The label of a request on an open connection.
pub const REQUEST: &str = "request";

/// The number of parts in a reply.
pub const PARTS: u16 = 3;

/// The time that the relay takes to process a request.
const PROCESSING_TIME: Duration = Duration::millis(200);

/// The interval between consecutive parts of a reply.
const PART_INTERVAL: Duration = Duration::millis(100);

/// A message between a caller and the relay. The caller's call number identifies the connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Call {
    /// A request to open a connection.
    Connect {
        /// The call number, which identifies the connection.
        call: u32,
    },
    /// A reply that accepts a connection.
    Accepted {
        /// The call number of the accepted connection.
        call: u32,
    },
    /// A reply that refuses a connection.
    Refused {
        /// The call number of the refused connection.
        call: u32,
    },
    /// A reply to a request on a connection that the relay does not know.
    Reset {
        /// The call number of the unknown connection.
        call: u32,
    },
    /// A request for the satellite's telemetry.
    Request {
        /// The call number, which identifies the connection.
        call: u32,
    },
    /// One part of the reply to a telemetry request.
    Part {
        /// The call number, which identifies the connection.
        call: u32,
        /// The zero-based index of this part within the reply.
        part: u16,
        /// The total number of parts, which lets the caller detect that the reply is complete.
        of: u16,
        /// The telemetry data in this part of the reply.
        telemetry: [u8; 16],
    },
    /// A notification that the relay has closed the connection.
    Closed {
        /// The call number of the closed connection.
        call: u32,
    },
}

impl Call {
    /// Returns a label such as `line 1: connect`. The number refers to the client code shown to the learner,
    /// and identifies the line that sends or awaits this message. Line 1 connects, line 2 writes and line 3
    /// reads.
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

/// A server that accepts connections, and answers each request in several parts.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Relay {
    is_full: bool,
    /// The number of parts that this server falsely claims each reply has, or `None` to state the true
    /// number.
    says: Option<u16>,
    /// The call numbers of the open connections, by the caller's node ID.
    open: BTreeMap<u16, Vec<u32>>,
    /// The replies that are still being sent.
    answers: Vec<Answer>,
    /// The number of replies started.
    begun: u32,
    /// The callers whose connection state is shown. Used only for display.
    #[serde(skip)]
    shown: Vec<NodeId>,
    /// Whether each message label names the matching line of the client code shown to the learner, as in
    /// `line 1: connect`. Used only for display.
    #[serde(skip)]
    shows_lines: bool,
}

/// A multi-part reply in progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
struct Answer {
    nth: u32,
    to: NodeId,
    call: u32,
    /// The index of the next part to send. Once it reaches `PARTS`, the next step closes the connection.
    next: u16,
}

impl Relay {
    /// Sets the callers whose connection state is shown in the relay's state panel.
    #[must_use]
    pub fn showing(self, callers: &[NodeId]) -> Self {
        Self { shown: callers.to_vec(), ..self }
    }

    /// Sets whether each message label names the matching line of the client code shown to the learner, as in
    /// `line 1: connect`.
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
        cx.set_timer(TimerId::new("answer", self.begun), PROCESSING_TIME);
    }

    /// Sends the next part of a reply, or closes the connection after the last part.
    fn send_next_part(&mut self, nth: u32, cx: &mut Context<'_>) {
        let Some(index) = self.answers.iter().position(|answer| answer.nth == nth) else { return };
        let Answer { to, call, next: part, .. } = self.answers[index];
        if part < PARTS {
            let telemetry = [part as u8; 16];
            let message = Call::Part { call, part, of: self.says.unwrap_or(PARTS), telemetry };
            match self.says {
                Some(says) => {
                    cx.reply().send_nth(to, format!("part {} of", part + 1), u32::from(says), &message);
                }
                None => cx.reply().send_nth(to, "part", u32::from(part) + 1, &message),
            }
            cx.set_timer(TimerId::new("answer", nth), PART_INTERVAL);
            self.answers[index].next += 1;
        } else {
            cx.reply().send_nth(to, "closed", call, &Call::Closed { call });
            self.answers.remove(index);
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
        self.send_next_part(timer.nth, cx);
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

    /// Returns a message's label. A reply part has the same colour as the other messages of its call.
    fn chip(&self, sent: &Call) -> Option<Item> {
        if self.shows_lines {
            return Some(sent.with_line());
        }
        let Call::Part { call, part, of, .. } = *sent else { return None };
        Some(Item::new(format!("part {} of {of}", u32::from(part) + 1)).coloured(call))
    }
}
