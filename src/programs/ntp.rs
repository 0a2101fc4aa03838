//! NTP: a client estimates how far the server's clock is ahead of its own.
//!
//! # What it does
//! The client polls the server once per second. Each exchange gives four timestamps, from which the client computes
//! a sample: the round-trip delay and the offset. It adopts the offset of its fastest recent sample.
//!
//! # The assumption it breaks
//! That a request and its reply take equally long. The offset is wrong by half the difference.
//!
//! # What to look for
//! A slow reply spoils one sample, which the client then ignores. A slow return path spoils them all.
//!
//! # Sources
//! D. Mills and others, *Network Time Protocol Version 4* (RFC 5905, 2010), sections 8 and 10.

use std::collections::BTreeSet;
use std::fmt;

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::rule;
use lightcone_engine::sim::Card;
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;
use crate::net::{self, MAX_NUMBER, Net, Node, item};

/// The program's entry in the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "ntp",
    title: "NTP client and server",
    effect: "estimates a clock's offset from four timestamps",
    doc: lightcone_engine::module_doc!("ntp.rs"),
};

const FIRST_POLL: Duration = Duration::millis(400);
const POLL_INTERVAL: Duration = Duration::secs(1);

/// The time that the server takes to reply.
const SERVICE_TIME: Duration = Duration::millis(100);

/// The number of recent samples from which the client chooses.
const SAMPLES: usize = 8;

/// Maximum number of requests in a row of the card. Earlier ones are left out.
const MAX_SHOWN: usize = 40;

/// A clock reading or a difference of two, in milliseconds.
type Millis = i64;

/// A message of NTP.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub enum Message {
    /// Holds t1, the time of sending by the client's clock.
    Request(Millis),
    /// Holds the request's t1, and the times of receiving (t2) and of replying (t3) by the server's clock.
    Reply(Millis, Millis, Millis),
}

/// The client or the server.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Ntp {
    #[serde(skip)]
    client: NodeId,
    #[serde(skip)]
    server: NodeId,

    /// The client's estimate, or `None` before its first sample.
    offset: Option<Millis>,
    /// The round-trip delay of the sample that gave the estimate.
    delay: Option<Millis>,
    /// The client's recent samples as `(delay, offset)`, newest first.
    samples: Vec<(Millis, Millis)>,
    /// The t1 of each request to which the client has had no reply.
    unanswered: BTreeSet<Millis>,

    /// The number of requests that the server has answered.
    served: usize,
    /// The requests that the server has yet to answer, as `(t1, t2)`.
    requests: Vec<(Millis, Millis)>,
}

impl Node for Ntp {
    type Message = Message;

    fn start(&mut self, cx: &mut Net<'_, '_>) {
        rule!(cx, "start");
        if cx.me() == self.client {
            cx.timer("poll", FIRST_POLL);
        }
    }

    fn timer(&mut self, name: &str, cx: &mut Net<'_, '_>) {
        if name == "poll" { self.poll(cx) } else { self.reply(cx) }
    }

    fn is_valid(&self, message: &Message) -> bool {
        let is_time = |time: Millis| time.unsigned_abs() < MAX_NUMBER;
        match *message {
            Message::Request(t1) => is_time(t1),
            Message::Reply(t1, t2, t3) => is_time(t1) && is_time(t2) && is_time(t3),
        }
    }

    fn message(&mut self, _from: NodeId, message: Message, cx: &mut Net<'_, '_>) {
        match message {
            Message::Request(t1) => self.on_request(t1, cx),
            Message::Reply(t1, t2, t3) => self.on_reply(t1, t2, t3, cx),
        }
    }

    fn card(&self, card: &mut Card) {
        let pair = |(first, second): &(Millis, Millis)| format!("({first}, {second})");
        let hidden = |count: usize| count.saturating_sub(MAX_SHOWN);
        card.maybe("offset", self.offset.map(item));
        card.maybe("delay", self.delay.map(item));
        card.queue("samples", self.samples.iter().map(pair));
        card.keys("unanswered", self.unanswered.iter().skip(hidden(self.unanswered.len())).map(item), 1);
        card.value("served", item(self.served));
        card.queue("requests", self.requests.iter().skip(hidden(self.requests.len())).map(pair));
    }
}

impl Ntp {
    /// Creates either of the two nodes.
    pub fn new(client: NodeId, server: NodeId) -> Self {
        Self { client, server, ..Self::default() }
    }

    /// Asks the server for the time. A request is never resent, because the next one carries a fresh timestamp.
    fn poll(&mut self, cx: &mut Net<'_, '_>) {
        let t1 = cx.wall_ms();
        rule!(cx, "poll", t1);
        self.unanswered.insert(t1);
        cx.send(self.server, &Message::Request(t1));
        cx.timer("poll", POLL_INTERVAL);
    }

    fn on_request(&mut self, t1: Millis, cx: &mut Net<'_, '_>) {
        let t2 = cx.wall_ms();
        rule!(cx, "request", t1, t2, waiting = self.requests.len());
        if self.requests.is_empty() {
            rule!(cx, "first");
            cx.timer("reply", SERVICE_TIME);
        } else {
            rule!(cx, "further");
        }
        self.requests.push((t1, t2));
    }

    fn reply(&mut self, cx: &mut Net<'_, '_>) {
        let t3 = cx.wall_ms();
        rule!(cx, "reply", t3);
        self.served += self.requests.len();
        for (t1, t2) in self.requests.drain(..) {
            let departure = if cx.keeps("server-time") { t3 } else { t2 };
            cx.send(self.client, &Message::Reply(t1, t2, departure));
        }
    }

    fn on_reply(&mut self, t1: Millis, t2: Millis, t3: Millis, cx: &mut Net<'_, '_>) {
        let t4 = cx.wall_ms();
        let kept = self.samples.iter().take(SAMPLES - 1);
        rule!(
            cx,
            "answer",
            t1,
            t2,
            t3,
            t4,
            unanswered = &self.unanswered,
            leastDelay = kept.map(|it| it.0).min()
        );
        // A duplicate or replayed reply matches no unanswered request.
        if !self.unanswered.remove(&t1) {
            rule!(cx, "bogus");
            return cx.local("discards reply");
        }
        let delay = ((t4 - t1) - (t3 - t2)).max(0);
        let offset = ((t2 - t1) + (t3 - t4)) / 2;
        cx.local(format!("offset {offset} ± {}", delay / 2));
        self.filter(delay, offset, cx);
    }

    /// Adds a sample, and adopts the recent one with the shortest round trip, which has the least room for error.
    fn filter(&mut self, delay: Millis, offset: Millis, cx: &mut Net<'_, '_>) {
        let sample = (delay, offset);
        self.samples.insert(0, sample);
        self.samples.truncate(SAMPLES);
        let fastest = self.samples.iter().copied().min_by_key(|it| it.0).unwrap_or(sample);
        let (round_trip, estimate) = if cx.guard("fastest", fastest != sample) { fastest } else { sample };
        rule!(cx, "answer", delay, offset, estimate);
        rule!(cx, if fastest == sample { "best" } else { "worse" });
        (self.delay, self.offset) = (Some(round_trip), Some(estimate));
    }
}

impl net::Message for Message {
    fn label(&self) -> (&'static str, Option<i128>) {
        match *self {
            Self::Request(t1) => ("Request", Some(t1.into())),
            Self::Reply(t1, ..) => ("Reply", Some(t1.into())),
        }
    }

    fn forge(&mut self, choice: usize) {
        match self {
            Self::Request(t1) => *t1 += 1,
            Self::Reply(t1, t2, t3) => *[t1, t2, t3][choice % 3] += 1,
        }
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Request(t1) => write!(f, "Request {t1}"),
            Self::Reply(t1, t2, t3) => write!(f, "Reply {t1} {t2} {t3}"),
        }
    }
}
