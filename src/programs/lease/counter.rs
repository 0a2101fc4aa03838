//! Clients that take turns incrementing a counter under a lease, for as long as the run lasts.
//!
//! Requests are retransmitted, and replies name their lease, so lost and duplicated messages do no harm. A
//! write that outlasts its lease still does, unless the storage checks fencing tokens.

use lightcone_engine::base::{Duration, MonotonicReading, NodeId};
use lightcone_engine::rule;
use lightcone_engine::sim::{Actor, Card, Context, Item, TimerId};
use serde::{Deserialize, Serialize};

use super::lock::LENT_TO;
use super::station::WORK;
use super::{BORROW, HOLDS, LEASE_EXPIRY, LENT, RECORD, REFUSES, SEES, TOKEN, Tokens, WRITE};

/// The label of the event in which a client learns that its write was stored.
pub const WROTE: &str = "wrote";

const RETRY: TimerId = TimerId::new("retry", 0);
const WORKS: TimerId = TimerId::new("works", 0);
const NEXT: TimerId = TimerId::new("next", 0);

const LOCK_TIMEOUT: Duration = Duration::secs(2);
const STORAGE_TIMEOUT: Duration = Duration::secs(1);

/// A message of the lease protocol. Its first field is a fencing token.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub enum Message {
    /// A request for the lease, with the client's previous token and its clock reading in milliseconds.
    Acquire(u32, u64),
    /// A grant, with the clock reading of the request. The client measures its lease from then.
    Granted(u32, u64),
    /// An early release of the lease.
    Release(u32),
    /// A request for the counter's value.
    Read(u32),
    /// The counter's value.
    Value(u32, u32),
    /// A request to store a value.
    Write(u32, u32),
    /// A confirmation that the value was stored.
    Stored(u32),
    /// A rejection of an outdated token.
    Rejected(u32),
}

/// The lock service. A request is stored as `(client, clock reading)`.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Lock {
    token: u32,
    holder: Option<(NodeId, u64)>,
    waiting: Vec<(NodeId, u64)>,
    /// When the lock last started its lease timer.
    #[serde(skip)]
    started: Option<MonotonicReading>,
    /// Whether any expiry ends the current lease, even one that belongs to an earlier lease.
    #[serde(skip)]
    obeys_stale_expiry: bool,
}

impl Lock {
    /// Creates a lock that has granted no lease.
    pub fn new(obeys_stale_expiry: bool) -> Self {
        Self { obeys_stale_expiry, ..Self::default() }
    }

    /// Records the entry into the handler `id`, with the variables that the handlers test.
    fn record(&self, id: &'static str, cx: &mut Context<'_>) {
        rule!(
            cx,
            id,
            holder = self.holder.map(|it| it.0),
            currentToken = self.token,
            waiting = self.waiting.len()
        );
    }

    fn start_lease(&mut self, cx: &mut Context<'_>) {
        if let Some((holder, _)) = self.holder {
            self.started = Some(cx.monotonic());
            cx.begin(LENT_TO, u32::from(holder.0));
            if cx.keeps("expire") {
                cx.set_timer(LEASE_EXPIRY, LENT);
            }
        }
    }

    fn send_grant(&self, cx: &mut Context<'_>) {
        if let Some((holder, asked)) = self.holder {
            cx.reply().send_nth(holder, "yours", self.token, &Message::Granted(self.token, asked));
        }
    }

    /// Ends the current lease, and grants the next if a client is waiting. A grant is recorded as the branch `id`.
    fn hand_over(&mut self, id: &'static str, cx: &mut Context<'_>) {
        if let Some(&(next, _)) = self.waiting.first() {
            rule!(cx, id, next, newToken = self.token + 1);
        } else {
            rule!(cx, "free");
        }
        cx.end(LENT_TO, None);
        cx.cancel_timer(LEASE_EXPIRY);
        self.holder = (!self.waiting.is_empty()).then(|| self.waiting.remove(0));
        self.token += u32::from(self.holder.is_some());
        let saved = if cx.guard("save-holder", self.holder.is_some()) { self.holder } else { None };
        cx.persist_nth(TOKEN, self.token, &(self.token, saved));
        self.start_lease(cx);
        self.send_grant(cx);
    }
}

impl Actor for Lock {
    type Message = Message;

    fn start(&mut self, cx: &mut Context<'_>) {
        // A lease granted before a crash may still be valid, so it gets its full duration again.
        (self.token, self.holder) = cx.disk(TOKEN).unwrap_or_default();
        self.record("start", cx);
        rule!(cx, if self.holder.is_some() { "held" } else { "free" });
        self.start_lease(cx);
    }

    fn message(&mut self, from: NodeId, message: Message, cx: &mut Context<'_>) {
        let is_holder = self.holder.is_some_and(|it| it.0 == from);
        match message {
            Message::Acquire(previous, asked) => {
                rule!(cx, "acquire", lastToken = previous, askedAt = asked);
                self.record("acquire", cx);
                if is_holder && previous < self.token {
                    rule!(cx, "repeat");
                    return self.send_grant(cx);
                }
                rule!(cx, "queue");
                match self.waiting.iter_mut().find(|it| it.0 == from) {
                    Some(request) => request.1 = asked,
                    None => self.waiting.push((from, asked)),
                }
                // If the holder asks for its next lease, its release was lost.
                if is_holder {
                    self.hand_over("renew", cx);
                } else if self.holder.is_none() {
                    self.hand_over("grant", cx);
                } else {
                    rule!(cx, "wait");
                }
            }
            Message::Release(token) => {
                rule!(cx, "release", token);
                self.record("release", cx);
                if cx.guard("own-release", !is_holder || token != self.token) {
                    rule!(cx, "stale");
                } else {
                    self.hand_over("grant", cx);
                }
            }
            _ => rule!(cx, "other"),
        }
    }

    fn timer(&mut self, _: TimerId, cx: &mut Context<'_>) {
        // An expiry that waited during a pause may follow the grant of a newer lease. The margin allows for rounding.
        let is_early = self.started.is_some_and(|at| cx.monotonic().since(at) + Duration::millis(1) < LENT);
        let is_stale = is_early && self.holder.is_some() && !self.obeys_stale_expiry;
        self.record("expiry", cx);
        rule!(cx, "expiry", isForOlderLease = is_stale);
        if is_stale {
            rule!(cx, "stale");
        } else {
            self.hand_over("grant", cx);
        }
    }

    fn card(&self, card: &mut Card) {
        card.maybe("holder", self.holder.map(|it| Item::new(card.name(it.0)).coloured(self.token)));
        card.timer("lease", &LEASE_EXPIRY);
        card.value(TOKEN, self.token);
    }

    fn chip(&self, sent: &Message) -> Option<Item> {
        let Message::Granted(token, _) = *sent else { return None };
        Some(Item::new(format!("lease {token}")).coloured(token))
    }
}

/// The storage node that holds the counter.
#[derive(Clone, Debug, Serialize)]
pub struct Storage {
    tokens: Tokens,
    value: u32,
    /// The token of the last write, which identifies its retransmissions.
    written_with: u32,
    /// The highest token checked so far.
    fence: u32,
}

impl Storage {
    /// Creates a counter with the value 0.
    pub fn new(tokens: Tokens) -> Self {
        Self { tokens, value: 0, written_with: 0, fence: 0 }
    }
}

impl Actor for Storage {
    type Message = Message;

    fn chip(&self, sent: &Message) -> Option<Item> {
        let Message::Value(_, value) = *sent else { return None };
        Some(Item::new(format!("value {value}")))
    }

    fn start(&mut self, cx: &mut Context<'_>) {
        rule!(cx, "start");
        (self.value, self.written_with) = cx.disk(RECORD).unwrap_or_default();
        self.fence = cx.disk(SEES).unwrap_or(0);
    }

    fn message(&mut self, from: NodeId, message: Message, cx: &mut Context<'_>) {
        let (token, is_checked) = match message {
            Message::Read(token) => {
                let is_checked = self.tokens == Tokens::All;
                rule!(
                    cx,
                    "read",
                    token,
                    fencesReads = is_checked,
                    highestToken = self.fence,
                    counter = self.value
                );
                (token, is_checked)
            }
            Message::Write(token, value) => {
                let is_checked = self.tokens != Tokens::None;
                rule!(
                    cx,
                    "write",
                    token,
                    value,
                    fencesWrites = is_checked,
                    highestToken = self.fence,
                    lastWriteToken = self.written_with
                );
                (token, is_checked)
            }
            _ => {
                rule!(cx, "other");
                return;
            }
        };
        if is_checked && token < self.fence {
            rule!(cx, "reject");
            cx.decide_nth(REFUSES, token);
            return cx.reply().send(from, "rejected", &Message::Rejected(token));
        }
        let is_repeat = matches!(message, Message::Write(..)) && token == self.written_with;
        rule!(cx, if is_repeat { "repeat" } else { "serve" });
        if is_checked && !is_repeat {
            rule!(cx, "fence");
        }
        if is_checked && token > self.fence {
            self.fence = token;
            if cx.keeps("save-fence") {
                cx.persist_nth(SEES, token, &token);
            }
        }
        let Message::Write(_, value) = message else {
            return cx.reply().send_nth(from, "is", self.value, &Message::Value(token, self.value));
        };
        if !is_repeat {
            self.value = value;
            self.written_with = token;
            cx.persist_nth(RECORD, value, &(value, token));
        }
        cx.reply().send(from, "ack", &Message::Stored(token));
    }

    fn card(&self, card: &mut Card) {
        card.value("value", self.value.to_string());
        if self.tokens != Tokens::None {
            card.value("token seen", self.fence);
        }
    }
}

/// A client's progress through one increment, with the value that it has read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
enum Phase {
    Resting,
    Acquiring,
    Reading,
    Working(u32),
    Writing(u32),
}

impl Phase {
    /// The names of the phases in which a client believes that it holds the lease.
    const WITH_LEASE: &[&str] = &["reading", "working", "writing"];

    /// Returns the pseudocode's name for this phase.
    const fn name(self) -> &'static str {
        match self {
            Self::Resting => "resting",
            Self::Acquiring => "acquiring",
            Self::Reading => "reading",
            Self::Working(_) => "working",
            Self::Writing(_) => "writing",
        }
    }
}

/// A client that repeatedly acquires the lease, increments the counter and releases the lease.
#[derive(Clone, Debug, Serialize)]
pub struct Client {
    lock: NodeId,
    storage: NodeId,
    tokens: Tokens,
    /// The wait between starting and the first request.
    delay: Duration,
    phase: Phase,
    /// The token of the latest lease.
    token: u32,
    /// The clock reading at which the lease expires, in milliseconds.
    expires: u64,
}

const MILLISECOND: u64 = Duration::millis(1).0;

/// Reads the monotonic clock in milliseconds.
fn now(cx: &Context<'_>) -> u64 {
    cx.monotonic().0 / MILLISECOND
}

/// Returns the clock reading at which a lease expires that was requested at the reading `asked`, in milliseconds.
const fn expiry(asked: u64) -> u64 {
    asked.saturating_add(LENT.0 / MILLISECOND)
}

/// Returns the time left of a lease that expires at the clock reading `expires`.
fn time_left(expires: u64, cx: &Context<'_>) -> Duration {
    Duration(expires.saturating_mul(MILLISECOND).saturating_sub(cx.monotonic().0)).min(LENT)
}

/// Returns [`time_left`] in milliseconds, rounded up.
fn millis_left(expires: u64, cx: &Context<'_>) -> u64 {
    time_left(expires, cx).0.div_ceil(MILLISECOND)
}

impl Client {
    /// Creates a client that first requests the lease after `delay`.
    pub fn new(lock: NodeId, storage: NodeId, tokens: Tokens, delay: Duration) -> Self {
        Self { lock, storage, tokens, delay, phase: Phase::Resting, token: 0, expires: 0 }
    }

    /// Records the entry into the handler `id`, with the variables that the handlers test.
    fn record(&self, id: &'static str, cx: &mut Context<'_>) {
        rule!(
            cx,
            id,
            phase = self.phase.name(),
            myToken = self.token,
            leasePhases = Phase::WITH_LEASE,
            msLeft = millis_left(self.expires, cx)
        );
    }

    fn holds_lease(&self) -> bool {
        !matches!(self.phase, Phase::Resting | Phase::Acquiring)
    }

    /// Enters `phase` and sends its request. Entering the current phase again retransmits the request.
    fn enter(&mut self, phase: Phase, cx: &mut Context<'_>) {
        let token = self.token;
        let is_again = std::mem::replace(&mut self.phase, phase) == phase;
        cx.cancel_timer(RETRY);
        // A label names the token only if the storage checks it.
        match phase {
            Phase::Resting => return cx.set_timer(NEXT, Duration::millis(800)),
            Phase::Working(_) => return cx.set_timer(WORKS, WORK),
            Phase::Acquiring => {
                let request = Message::Acquire(token, now(cx));
                cx.again(is_again).send(self.lock, BORROW, &request);
            }
            Phase::Reading if self.tokens == Tokens::All => {
                cx.again(is_again).send_nth(self.storage, "read, token", token, &Message::Read(token));
            }
            Phase::Reading => cx.again(is_again).send(self.storage, "read", &Message::Read(token)),
            Phase::Writing(read) => {
                let value = read.saturating_add(1);
                let write = Message::Write(token, value);
                cx.again(is_again);
                match self.tokens == Tokens::None {
                    true => cx.send_nth(self.storage, WRITE, value, &write),
                    false => cx.send_nth(self.storage, format!("{WRITE} {value}, token"), token, &write),
                }
            }
        }
        cx.set_timer(RETRY, if phase == Phase::Acquiring { LOCK_TIMEOUT } else { STORAGE_TIMEOUT });
    }

    fn release(&mut self, cx: &mut Context<'_>) {
        cx.doubt(HOLDS, None);
        cx.cancel_timer(LEASE_EXPIRY);
        cx.cancel_timer(WORKS);
        cx.send(self.lock, "release", &Message::Release(self.token));
        self.enter(Phase::Resting, cx);
    }

    /// Enters `phase` if the lease is still valid, and otherwise abandons the increment.
    fn continue_with(&mut self, phase: Phase, cx: &mut Context<'_>) {
        let left = millis_left(self.expires, cx);
        if left == 0 {
            rule!(cx, "expired", msLeft = left);
            return self.release(cx);
        }
        rule!(cx, "valid", msLeft = left);
        cx.believe(HOLDS, self.token);
        self.enter(phase, cx);
    }
}

impl Actor for Client {
    type Message = Message;

    fn start(&mut self, cx: &mut Context<'_>) {
        rule!(cx, "start");
        self.token = cx.disk(TOKEN).unwrap_or(0);
        cx.set_timer(NEXT, self.delay);
    }

    fn message(&mut self, _: NodeId, message: Message, cx: &mut Context<'_>) {
        let (id, token) = match message {
            Message::Granted(token, asked) => {
                let start = if cx.is_struck("from-request") { now(cx) } else { asked };
                rule!(cx, "grant", token, askedAt = asked, msLeft = millis_left(expiry(start), cx));
                ("grant", token)
            }
            Message::Value(token, value) => {
                rule!(cx, "value", token, value);
                ("value", token)
            }
            Message::Stored(token) => ("stored", token),
            Message::Rejected(token) => ("rejected", token),
            _ => {
                rule!(cx, "other");
                return;
            }
        };
        rule!(cx, id, token);
        self.record(id, cx);
        match (message, self.phase) {
            (Message::Granted(_, asked), Phase::Acquiring) if token > self.token => {
                rule!(cx, "accept");
                self.token = token;
                self.expires = expiry(if cx.keeps("from-request") { asked } else { now(cx) });
                cx.persist_nth(TOKEN, token, &token);
                cx.set_timer(LEASE_EXPIRY, time_left(self.expires, cx));
                self.continue_with(Phase::Reading, cx);
            }
            (Message::Value(_, value), Phase::Reading) if token == self.token => {
                rule!(cx, "accept");
                self.continue_with(Phase::Working(value), cx);
            }
            (Message::Stored(_), Phase::Writing(read)) if token == self.token => {
                rule!(cx, "done");
                cx.decide_nth(WROTE, read.saturating_add(1));
                self.release(cx);
            }
            (Message::Rejected(_), _) if token == self.token && self.holds_lease() => {
                rule!(cx, "give-up");
                self.release(cx);
            }
            _ => rule!(cx, "stale"),
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        let id = match timer.name.as_str() {
            "next" => "next",
            "retry" => "retry",
            "works" => "work",
            _ => "expiry",
        };
        self.record(id, cx);
        match self.phase {
            Phase::Resting if timer == NEXT => self.enter(Phase::Acquiring, cx),
            Phase::Acquiring if timer == RETRY => {
                rule!(cx, "acquire");
                self.enter(Phase::Acquiring, cx);
            }
            // The work stands for the unavoidable gap between the last check of the lease and the write.
            Phase::Working(read) if timer == WORKS => {
                rule!(cx, "write", value = read.saturating_add(1));
                self.enter(Phase::Writing(read), cx);
            }
            Phase::Reading | Phase::Writing(_) if timer == RETRY => {
                rule!(cx, "storage");
                self.continue_with(self.phase, cx);
            }
            _ if timer == LEASE_EXPIRY && self.holds_lease() => {
                rule!(cx, "give-up");
                self.release(cx);
            }
            _ => rule!(cx, "stale"),
        }
    }

    fn card(&self, card: &mut Card) {
        let read =
            if let Phase::Working(read) | Phase::Writing(read) = self.phase { Some(read) } else { None };
        card.timer("lease", &LEASE_EXPIRY);
        card.maybe(TOKEN, self.holds_lease().then_some(self.token));
        card.maybe("read", read.map(|value| value.to_string()));
    }
}
