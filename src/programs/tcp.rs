//! The two ends of a TCP connection that carries one call, and a stateful firewall between them.
//!
//! # What it does
//! The command `open` establishes the connection, which is kept only in memory. The command `fetch` makes the
//! client send its request, and the server's application replies a second later. Each end acknowledges data
//! and keepalives. It resends unacknowledged data after 1 s and again 2 s later, and closes the connection 4
//! s after that. An end that does not know the connection replies with a reset. The firewall forwards
//! segments while it knows the connection, and otherwise drops them silently.
//!
//! # The assumption it breaks
//! That TCP reports a broken connection. Only an end that sends something can find out.
//!
//! # What to look for
//! The client's timer stops when its request is acknowledged. Keepalives restart it, but TCP acknowledges
//! them even while the server's application is stuck.
//!
//! # Sources
//! RFC 9293 (2022), section 3.5.1 on half-open connections and 3.8.4 on keepalives. The times are shortened:
//! real TCP resends for minutes, and by default sends its first keepalive after two hours at the earliest.

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;
use crate::careful_client::{DONE, FETCH, RESET};
use crate::watched::WEDGE;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "tcp",
    title: "TCP connection",
    effect: "acknowledges, resends and probes with keepalives, through a firewall that can forget the connection",
    doc: lightcone_engine::module_doc!("tcp.rs"),
};

/// The command that establishes the connection.
pub const OPEN: &str = "open";

const TIMED_OUT: &str = "timed out";
const TIMER: TimerId = TimerId::new("timeout", 0);
const WORK: TimerId = TimerId::new("work", 0);

/// The maximum number of times a segment is sent.
const ATTEMPTS: u32 = 3;
/// The first retransmission timeout, and the interval between keepalives.
const RTO: Duration = Duration::secs(1);
/// How long the connection is idle before the first keepalive.
const IDLE: Duration = Duration::secs(2);
const SERVICE_TIME: Duration = Duration::secs(1);

/// The kind of a TCP segment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum Kind {
    Request,
    Reply,
    Keepalive,
    Ack,
    Reset,
}

/// A TCP segment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Segment {
    kind: Kind,
    /// The number of earlier transmissions of this segment.
    attempt: u32,
}

impl Segment {
    const fn new(kind: Kind) -> Self {
        Self { kind, attempt: 0 }
    }

    fn send(self, to: NodeId, cx: &mut Context<'_>) {
        let is_retry = self.attempt > 0 && self.kind != Kind::Keepalive;
        let word = match self.kind {
            _ if is_retry => "retry",
            Kind::Request => "data",
            Kind::Reply => "reply",
            Kind::Keepalive => "keepalive",
            Kind::Ack => "ack",
            Kind::Reset => "reset",
        };
        if !matches!(self.kind, Kind::Request | Kind::Keepalive) {
            cx.reply();
        }
        cx.again(is_retry).send(to, word, &self);
    }

    fn chip(self) -> Item {
        match self.kind {
            Kind::Request => Item::new("request").coloured(1),
            Kind::Reply => Item::new("reply").coloured(1),
            Kind::Keepalive => Item::new("keepalive").coloured(3),
            Kind::Ack => Item::new("ACK").coloured(2),
            Kind::Reset => Item::new("reset").coloured(3),
        }
    }
}

/// The state of the client or server application during its one request-reply exchange over TCP.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
enum State {
    Idle,
    Waiting,
    Working,
    Stuck,
    Ended(&'static str),
}

/// A node at one end of a TCP connection. It simulates both the TCP stack and the client or server
/// application.
#[derive(Clone, Debug, Serialize)]
pub struct Endpoint {
    next_hop: NodeId,
    has_keepalive: bool,
    is_open: bool,
    state: State,
    unacknowledged: Option<Segment>,
}

impl Endpoint {
    /// Creates an endpoint that sends through `next_hop`. If `has_keepalive` is true, it probes an idle
    /// connection while waiting for a reply.
    pub fn new(next_hop: NodeId, has_keepalive: bool) -> Self {
        Self { next_hop, has_keepalive, is_open: false, state: State::Idle, unacknowledged: None }
    }

    fn transmit(&mut self, segment: Segment, cx: &mut Context<'_>) {
        self.unacknowledged = Some(segment);
        segment.send(self.next_hop, cx);
        let doublings = if segment.kind == Kind::Keepalive { 0 } else { segment.attempt };
        cx.set_timer(TIMER, Duration(RTO.0 << doublings));
    }

    fn is_probing(&self) -> bool {
        self.has_keepalive && self.state == State::Waiting
    }

    fn acknowledged(&mut self, cx: &mut Context<'_>) {
        self.unacknowledged = None;
        if self.is_probing() { cx.set_timer(TIMER, IDLE) } else { cx.cancel_timer(TIMER) }
    }

    fn end_call(&mut self, how: &'static str, cx: &mut Context<'_>) {
        self.state = State::Ended(how);
        self.acknowledged(cx);
        cx.decide(how);
    }

    fn close(&mut self, why: &'static str, cx: &mut Context<'_>) {
        self.is_open = false;
        if self.state == State::Waiting {
            self.end_call(why, cx);
        } else {
            self.acknowledged(cx);
            cx.local("gives up");
        }
    }
}

impl Actor for Endpoint {
    type Message = Segment;

    fn message(&mut self, _: NodeId, message: Segment, cx: &mut Context<'_>) {
        match message.kind {
            Kind::Reset if self.is_open => self.close(RESET, cx),
            Kind::Reset => {}
            _ if !self.is_open => Segment::new(Kind::Reset).send(self.next_hop, cx),
            Kind::Ack => self.acknowledged(cx),
            Kind::Request | Kind::Reply | Kind::Keepalive => Segment::new(Kind::Ack).send(self.next_hop, cx),
        }
        match (message.kind, self.state) {
            (Kind::Request, State::Idle) if self.is_open => {
                self.state = State::Working;
                cx.set_timer(WORK, SERVICE_TIME);
            }
            (Kind::Reply, State::Waiting) => self.end_call(DONE, cx),
            _ => {}
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        if !self.is_open {
            return;
        }
        if timer == WORK {
            if self.state == State::Working {
                self.state = State::Ended(DONE);
                self.transmit(Segment::new(Kind::Reply), cx);
            }
            return;
        }
        match self.unacknowledged {
            Some(Segment { kind, attempt }) if attempt + 1 < ATTEMPTS => {
                self.transmit(Segment { kind, attempt: attempt + 1 }, cx);
            }
            Some(_) => self.close(TIMED_OUT, cx),
            None if self.is_probing() => self.transmit(Segment::new(Kind::Keepalive), cx),
            None => {}
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        match order.what.as_str() {
            OPEN => self.is_open = true,
            FETCH if self.is_open && self.state == State::Idle => {
                self.state = State::Waiting;
                self.transmit(Segment::new(Kind::Request), cx);
            }
            WEDGE => {
                self.state = State::Stuck;
                cx.cancel_timer(WORK);
                cx.local(WEDGE);
            }
            _ => {}
        }
    }

    fn card(&self, card: &mut Card) {
        let state = match self.state {
            State::Idle => Item::new("idle"),
            State::Waiting => Item::new("waiting"),
            State::Working => Item::new("working"),
            State::Stuck => Item::new("stuck").wrong(true),
            State::Ended(DONE) => Item::new(DONE),
            State::Ended(_) => Item::new("error"),
        };
        card.value("program", state);
        card.value("TCP", if self.is_open { "open" } else { "closed" });
        card.timer("timer", &TIMER);
    }

    fn chip(&self, sent: &Segment) -> Option<Item> {
        Some(sent.chip())
    }
}

/// A stateful firewall, which forwards only the segments of a known connection.
#[derive(Clone, Debug, Serialize)]
pub struct Firewall {
    ends: [NodeId; 2],
    is_known: bool,
    dropped: u32,
}

impl Firewall {
    /// Creates a firewall between the two nodes in `ends`, with an empty connection table.
    pub fn new(ends: [NodeId; 2]) -> Self {
        Self { ends, is_known: false, dropped: 0 }
    }
}

impl Actor for Firewall {
    type Message = Segment;

    fn message(&mut self, from: NodeId, message: Segment, cx: &mut Context<'_>) {
        if self.is_known {
            message.send(self.ends[usize::from(from == self.ends[0])], cx);
        } else {
            self.dropped += 1;
            cx.local("dropped");
        }
    }

    fn order(&mut self, order: &Order, _: &mut Context<'_>) {
        self.is_known |= order.what == OPEN;
    }

    fn card(&self, card: &mut Card) {
        let entry = self.is_known.then(|| Item::new(card.name(self.ends[0])).coloured(1));
        card.slots("allows", [entry]);
        card.count("dropped", self.dropped);
    }

    fn chip(&self, sent: &Segment) -> Option<Item> {
        Some(sent.chip())
    }
}
