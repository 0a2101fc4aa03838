//! A client that finds a service through a static list or a directory, and may try another address after a
//! failure.
//!
//! # What it does
//! The client calls the service periodically, with a timeout. It takes the address from a static list or from
//! the directory. It can query the directory once at the start, whenever the record's time to live (TTL) has
//! expired, or additionally after each failed call. In the last mode it keeps using its old record while the
//! directory is silent, and also refreshes the network addresses of the nodes that did not reply.
//!
//! # The assumption it breaks
//! *Topology doesn't change*: a service is still at the address where it was last found.
//!
//! # What to look for
//! The number of consecutive failed calls before a new record arrives. With a static list they never end,
//! with a TTL they last until it expires, and with a lookup after each failure there is just one.
//!
//! # Sources
//! P. Mockapetris, RFC 1035 (1987). Clients that cache forever: J. Jung and others, *DNS Performance and the
//! Effectiveness of Caching* (2002).

use lightcone_engine::base::{Duration, MonotonicReading, NodeId, Sort};
use lightcone_engine::sim::{Actor, Card, Context, TimerId};
use serde::Serialize;

use crate::ProgramEntry;
use crate::directory::{CALL, LOOK_UP, Word, address};

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "seeker",
    title: "Seeker",
    effect: "calls a service at an address taken from a fixed list or a directory",
    doc: lightcone_engine::module_doc!("seeker.rs"),
};

/// The label of the event recorded when a call is answered.
pub const ANSWERED: &str = "answered";

/// The label of the event recorded when a call times out.
pub const FAILED: &str = "failed call";

/// The way in which a client finds a service's address.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Source {
    /// A static list of addresses. After a failure, the client tries the next one.
    List(Vec<NodeId>),
    /// The client queries the directory once, and caches the result forever.
    Once,
    /// The client queries the directory whenever its cached record is older than this duration.
    Ttl(Duration),
    /// The client queries the directory after each failed call, and whenever its cached record is older than
    /// this duration.
    Rediscovery(Duration),
}

/// The interval and timeout of a client's periodic calls.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Rhythm {
    /// The interval between calls.
    pub every: Duration,
    /// The timeout for a call, which must be shorter than the interval between calls.
    pub patience: Duration,
}

const NEXT: TimerId = TimerId::new("next", 0);
const TIMEOUT: TimerId = TimerId::new("timeout", 0);

/// A client that discovers a service's address and calls it periodically.
#[derive(Clone, Debug, Serialize)]
pub struct Seeker {
    directory: NodeId,
    source: Source,
    rhythm: Rhythm,
    /// The cached addresses of the service, in order of preference.
    record: Vec<NodeId>,
    since: Option<MonotonicReading>,
    calls: u32,
    /// The pending call's number and destination. The destination is `None` until the call is sent.
    open: Option<(u32, Option<NodeId>)>,
    /// The address at which the last call failed, which is tried last.
    avoids: Option<NodeId>,
    /// The address that answered the last call, which is preferred until it fails.
    trusts: Option<NodeId>,
    /// Whether a directory lookup is still unanswered.
    is_lookup_open: bool,
    /// The number of failed calls. Used only for display.
    #[serde(skip)]
    failures: u32,
    /// The number of directory lookups sent. Used only for display.
    #[serde(skip)]
    lookups: u32,
}

impl Seeker {
    /// Creates a client that obtains the service's address from `source`.
    pub fn new(directory: NodeId, source: Source, rhythm: Rhythm) -> Self {
        let record = if let Source::List(list) = &source { list.clone() } else { Vec::new() };
        Self {
            directory,
            source,
            rhythm,
            record,
            since: None,
            calls: 0,
            open: None,
            avoids: None,
            trusts: None,
            is_lookup_open: false,
            failures: 0,
            lookups: 0,
        }
    }

    /// Returns whether the directory must be queried before the next call.
    fn is_stale(&self, now: MonotonicReading) -> bool {
        let is_older = |ttl| self.since.is_none_or(|since| now.since(since) > ttl);
        match self.source {
            Source::List(_) => false,
            Source::Once => self.since.is_none(),
            Source::Ttl(ttl) | Source::Rediscovery(ttl) => is_older(ttl),
        }
    }

    /// Sends the pending call to the preferred address, unless it has already been sent.
    fn send(&mut self, cx: &mut Context<'_>) {
        let Some((call, to @ None)) = &mut self.open else { return };
        if let Some(&address) = self.record.first() {
            *to = Some(address);
            cx.send_nth(address, CALL, *call, &Word::Call { call: *call });
        }
    }

    /// Moves the address that last answered to the front, and the one that last failed to the back. The
    /// client trusts its own observations more than the directory's order.
    fn rank_addresses(&mut self) {
        let (trusts, avoids) = (self.trusts, self.avoids);
        let rank = |address: &NodeId| i8::from(Some(*address) == avoids) - i8::from(Some(*address) == trusts);
        self.record.order_by_key(rank);
    }

    fn fail_pending_call(&mut self, cx: &mut Context<'_>) {
        let Some((call, to)) = self.open.take() else { return };
        self.failures += 1;
        cx.decide_nth(FAILED, call);
        match self.source {
            Source::List(_) if !self.record.is_empty() => self.record.rotate_left(1),
            Source::Rediscovery(_) => {
                self.since = None;
                // The service's network address may be stale, and so may that of the directory itself.
                to.into_iter().chain([self.directory]).for_each(|address| cx.look_up(address));
                self.avoids = to;
                self.trusts = None;
                self.rank_addresses();
            }
            _ => {}
        }
    }
}

impl Actor for Seeker {
    type Message = Word;

    fn start(&mut self, cx: &mut Context<'_>) {
        cx.set_timer(NEXT, self.rhythm.every);
    }

    fn message(&mut self, from: NodeId, message: Word, cx: &mut Context<'_>) {
        match (message, self.open) {
            (Word::Record { at }, _) if !at.is_empty() => {
                self.record = at;
                self.rank_addresses();
                self.since = Some(cx.monotonic());
                self.is_lookup_open = false;
                self.send(cx);
            }
            (Word::Answer { call }, Some((open, Some(to)))) if call == open && from == to => {
                self.open = None;
                self.avoids = None;
                self.trusts = matches!(self.source, Source::Rediscovery(_)).then_some(from);
                cx.cancel_timer(TIMEOUT);
                cx.decide_nth(ANSWERED, call);
            }
            _ => {}
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        if timer == TIMEOUT {
            return self.fail_pending_call(cx);
        }
        // After a process pause both timers fire together, so the previous call may still be pending.
        self.fail_pending_call(cx);
        self.calls += 1;
        self.open = Some((self.calls, None));
        cx.set_timer(TIMEOUT, self.rhythm.patience);
        cx.set_timer(NEXT, self.rhythm.every);
        if !self.is_stale(cx.monotonic()) {
            return self.send(cx);
        }
        let is_deaf = std::mem::replace(&mut self.is_lookup_open, true);
        self.lookups += 1;
        cx.again(is_deaf).send(self.directory, LOOK_UP, &Word::LookUp);
        // The directory may be unreachable, so fall back on the cached record.
        if is_deaf && matches!(self.source, Source::Rediscovery(_)) {
            self.send(cx);
        }
    }

    fn card(&self, card: &mut Card) {
        card.maybe("address", self.record.first().map(|&host| address(host, card)));
        match self.source {
            Source::List(_) => card.value("TTL", "none"),
            Source::Once => card.value("TTL", "forever"),
            Source::Ttl(ttl) | Source::Rediscovery(ttl) => {
                card.countdown("TTL", self.since.map(|since| (since, ttl)));
            }
        }
        card.count("failed calls", self.failures);
        card.count("lookups", self.lookups);
    }
}
