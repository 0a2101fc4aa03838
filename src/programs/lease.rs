//! A lock that is lent for a while, stations that borrow it, and the record that only its holder may change.
//!
//! # What it does
//! The lock lends itself to one station after the other, each time under a new number, the token. A station that is told to
//! correct the record looks whether it holds the lease, reads the record, works for a second, and writes what it read plus its
//! correction. It may look at its lease once more before it writes. The record takes whatever comes, or goes by the tokens of
//! those who write, or by the tokens of those who read as well.
//!
//! # The assumption it breaks
//! That whoever looked at its lease and found it valid still holds it when its write arrives. Between the look and the write
//! lies time, and nobody can say how much.
//!
//! # What to look for
//! The lock says who holds the lease, and each station what it believes. Where two lanes say so at once, only the record can
//! prevent harm, by a token that it has seen.
//!
//! # Sources
//! M. Burrows, *The Chubby Lock Service* (2006), for the sequencer, which is a
//! token. M. Kleppmann, *How to do distributed locking* (2016), for the paused holder.

use std::collections::VecDeque;

use lightcone_engine::base::{Duration, MonotonicReading, NodeId, WallReading};
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;
use crate::fenced_store::{Keeper, Refused, Version};

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "lease",
    title: "Lease",
    effect: "lends a lock for a while; its holder changes a record, which may go by tokens",
    doc: lightcone_engine::module_doc!("lease.rs"),
};

/// The order to borrow the lease.
pub const BORROW: &str = "borrow";

/// The order to correct the record; its number is the correction.
pub const CORRECT: &str = "correct";

/// The order to the lock to say whose power is cut; its number is the station's.
pub const SHOOT: &str = "shoot";

/// What stands beside a new token, at the lock that gives it out.
pub const TOKEN: &str = "token";

/// What stands beside a write that the record has taken; the number is its value from there on.
pub const RECORD: &str = "record";

/// What stands beside the record's promise to take nothing under a lower token.
pub const SEES: &str = "sees token";

/// What stands beside a read or a write that the record refuses; the number is its token.
pub const REFUSES: &str = "refuses token";

/// What stands beside a station's knowledge that its correction was written.
pub const KEPT: &str = "kept";

/// What stands beside a station's end of a correction that it does not write.
pub const GIVES_UP: &str = "gives up";

/// What stands beside the sending and the receiving of a write; the number is the new value.
pub const WRITE: &str = "write";

/// For how long the lease is lent.
pub const LENT: Duration = Duration::secs(10);

/// How long a station works between reading and writing, and how long it then takes to write.
const WORK: Duration = Duration::secs(1);
const WRITING: Duration = Duration::millis(100);

/// The first token.
const FIRST: u32 = 33;

/// What a station believes that has the lease.
const HOLDS: &str = "thinks it has lease";

/// What they say.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Word {
    /// Lend me the lease.
    Borrow,
    /// It is yours, under this token.
    Yours {
        /// The token.
        token: u32,
    },
    /// What does the record say?
    Read {
        /// The reader's token.
        token: u32,
    },
    /// The record says this.
    Says {
        /// The value.
        value: u32,
    },
    /// Let the record say this.
    Write {
        /// The writer's token.
        token: u32,
        /// The new value.
        value: u32,
        /// The correction that is in it.
        correction: u32,
    },
    /// The record has taken the write with this correction.
    Kept {
        /// The correction.
        correction: u32,
    },
    /// The record has seen a higher token.
    Refused,
    /// The holder needs its lease no longer.
    #[doc(hidden)]
    Release(u32),
}

/// Lends itself to one station after the other.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Lock {
    /// The last token that was given out.
    token: Option<u32>,
    is_lent: bool,
    waiting: VecDeque<NodeId>,
    /// The station that has the lease, unless the lock has crashed since. Only the card reads it.
    #[serde(skip)]
    holder: Option<NodeId>,
}

const OVER: TimerId = TimerId::new("lease over", 0);

/// What lasts at the lock while a station has the lease.
const LENT_TO: &str = "{} has the lease";

impl Lock {
    fn lend(&mut self, to: NodeId, cx: &mut Context<'_>) {
        let token = self.token.map_or(FIRST, |last| last + 1);
        self.token = Some(token);
        self.is_lent = true;
        self.holder = Some(to);
        cx.persist_nth(TOKEN, token, &token);
        cx.begin(LENT_TO, u32::from(to.0));
        cx.set_timer(OVER, LENT);
        cx.reply().send_nth(to, "yours", token, &Word::Yours { token });
    }
}

impl Actor for Lock {
    type Message = Word;

    fn card(&self, card: &mut Card) {
        card.timer("lease", &OVER);
        let holder =
            self.holder.zip(self.token).map(|(node, token)| Item::new(card.name(node)).coloured(token));
        card.maybe("holder", holder);
        card.maybe(TOKEN, self.token);
        let waiting: Vec<String> = self.waiting.iter().map(|&node| card.name(node)).collect();
        card.queue("waiting", waiting);
    }

    fn chip(&self, sent: &Word) -> Option<Item> {
        let Word::Yours { token } = *sent else { return None };
        Some(Item::new(format!("lease {token}")).coloured(token))
    }

    fn start(&mut self, cx: &mut Context<'_>) {
        // Whoever had it when the lock crashed may still have it.
        self.token = cx.disk(TOKEN);
        self.is_lent = self.token.is_some();
        if self.is_lent {
            cx.set_timer(OVER, LENT);
        }
    }

    fn message(&mut self, from: NodeId, word: Word, cx: &mut Context<'_>) {
        match word {
            Word::Borrow if self.is_lent => self.waiting.push_back(from),
            Word::Borrow => self.lend(from, cx),
            Word::Release(token) if self.is_lent && self.token == Some(token) => {
                cx.cancel_timer(OVER);
                Actor::timer(self, OVER, cx);
            }
            _ => {}
        }
    }

    fn timer(&mut self, _: TimerId, cx: &mut Context<'_>) {
        self.is_lent = false;
        self.holder = None;
        cx.end(LENT_TO, None);
        if let Some(next) = self.waiting.pop_front() {
            self.lend(next, cx);
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        if order.what == SHOOT {
            cx.decide_nth("cuts the power of {}", order.number as u32);
        }
    }
}

/// By which of its clocks a station measures its lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Clock {
    /// By the one that nobody sets.
    Monotonic,
    /// By the time of day.
    Wall,
    /// By none: it goes on until it is refused, like one whose clock stands still.
    None,
}

/// When a station asked for the lease, which is when its time began.
#[derive(Clone, Copy, Debug, Serialize)]
struct Asked {
    monotonic: MonotonicReading,
    wall: WallReading,
}

/// A correction that is under way.
#[derive(Clone, Copy, Debug, Serialize)]
struct Job {
    correction: u32,
    /// What the record said.
    read: Option<u32>,
    /// Whether the write is under way, so that only the record's answer is waited for.
    is_written: bool,
}

/// Corrects the record while it thinks that it has the lease.
#[derive(Clone, Debug, Serialize)]
pub struct Station {
    lock: NodeId,
    record: NodeId,
    /// Whether it looks at its lease once more before it writes.
    looks_again: bool,
    /// Which tokens the record goes by.
    tokens: Tokens,
    clock: Clock,
    asked: Option<Asked>,
    token: Option<u32>,
    job: Option<Job>,
    /// Whether it will borrow the lease again when its write is refused. It does so once.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    retries: bool,
    /// Whether it will send a refused write again, as it was. It does so once.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    resends: bool,
    /// The correction that waits for the new lease.
    #[serde(skip_serializing_if = "Option::is_none")]
    refused: Option<u32>,
}

const WORKS: TimerId = TimerId::new("works", 0);
const WRITES: TimerId = TimerId::new("writes", 0);

impl Station {
    /// One that borrows from this lock and corrects this record.
    pub fn new(lock: NodeId, record: NodeId, looks_again: bool, tokens: Tokens, clock: Clock) -> Self {
        Self {
            lock,
            record,
            looks_again,
            tokens,
            clock,
            asked: None,
            token: None,
            job: None,
            retries: false,
            resends: false,
            refused: None,
        }
    }

    /// Says whether it starts a refused correction again, under a new lease.
    #[doc(hidden)]
    #[must_use]
    pub fn retrying(self, retries: bool) -> Self {
        Self { retries, ..self }
    }

    /// Says whether it sends a refused write again, under the old lease.
    #[doc(hidden)]
    #[must_use]
    pub fn resending(self, resends: bool) -> Self {
        Self { resends, ..self }
    }

    fn borrow(&mut self, cx: &mut Context<'_>) {
        let now = || Asked { monotonic: cx.monotonic(), wall: cx.wall() };
        self.asked = (self.clock != Clock::None).then(now);
        cx.send(self.lock, "borrow", &Word::Borrow);
    }

    fn correct(&mut self, correction: u32, cx: &mut Context<'_>) {
        match self.token.filter(|_| self.left(cx).is_some()) {
            Some(token) => {
                self.job = Some(Job { correction, read: None, is_written: false });
                let read = Word::Read { token };
                // A token at which the record does not look is not spoken of.
                match self.tokens == Tokens::All {
                    true => cx.send_nth(self.record, "read, token", token, &read),
                    false => cx.send(self.record, "read", &read),
                }
                cx.set_timer(WORKS, WORK);
            }
            None => cx.decide_nth(GIVES_UP, correction),
        }
    }

    /// How much of its time is left, by its own clock.
    fn left(&self, cx: &Context<'_>) -> Option<Duration> {
        self.token?;
        let passed = match (self.clock, self.asked) {
            (Clock::None, _) => 0,
            (Clock::Monotonic, Some(asked)) => cx.monotonic().since(asked.monotonic).0 as i64,
            (Clock::Wall, Some(asked)) => cx.wall().0.saturating_sub(asked.wall.0),
            (Clock::Monotonic | Clock::Wall, None) => return None,
        };
        let left = u64::try_from((LENT.0 as i64).saturating_sub(passed)).unwrap_or(0);
        (left > 0).then_some(Duration(left))
    }

    /// It knows that its time is over.
    fn is_over(&mut self, cx: &mut Context<'_>) {
        self.token = None;
        cx.doubt(HOLDS, None);
    }

    /// The same, and it gives up what it was doing.
    fn lets_go(&mut self, cx: &mut Context<'_>) {
        self.is_over(cx);
        if let Some(job) = self.job.take() {
            cx.cancel_timer(WORKS);
            cx.cancel_timer(WRITES);
            cx.decide_nth(GIVES_UP, job.correction);
        }
    }
}

impl Actor for Station {
    type Message = Word;

    fn card(&self, card: &mut Card) {
        card.timer("lease", &OVER);
        card.maybe(TOKEN, self.token);
        card.maybe("read", self.job.and_then(|job| job.read).map(|value| value.to_string()));
    }

    fn chip(&self, sent: &Word) -> Option<Item> {
        let (text, token) = match (*sent, self.tokens) {
            (Word::Read { token }, Tokens::All) => (format!("read, token {token}"), token),
            (Word::Read { token }, _) => ("read".to_owned(), token),
            (Word::Write { token, value, .. }, Tokens::None) => (format!("write {value}"), token),
            (Word::Write { token, value, .. }, _) => (format!("write {value}, token {token}"), token),
            _ => return None,
        };
        Some(Item::new(text).coloured(token))
    }

    fn message(&mut self, _: NodeId, word: Word, cx: &mut Context<'_>) {
        match word {
            Word::Yours { token } => {
                self.token = Some(token);
                match self.left(cx) {
                    Some(left) => {
                        cx.believe(HOLDS, token);
                        if self.clock != Clock::None {
                            cx.set_timer(OVER, left);
                        }
                    }
                    None => self.token = None,
                }
                if let Some(correction) = self.refused.take() {
                    self.correct(correction, cx);
                }
            }
            Word::Says { value } => {
                if let Some(job) = &mut self.job {
                    job.read.get_or_insert(value);
                }
            }
            Word::Kept { correction } => {
                cx.decide_nth(KEPT, correction);
                self.job = None;
                // A refused station may be waiting for the lease.
                if let Some(token) = self.token.filter(|_| self.retries) {
                    cx.send(self.lock, "release", &Word::Release(token));
                    cx.cancel_timer(OVER);
                    self.lets_go(cx);
                }
                if self.token.is_some() && self.left(cx).is_none() {
                    self.lets_go(cx);
                }
            }
            Word::Refused if self.retries && self.job.is_some() => {
                (self.retries, self.refused) = (false, self.job.map(|job| job.correction));
                self.lets_go(cx);
                self.borrow(cx);
            }
            Word::Refused if self.resends && self.job.is_some_and(|job| job.is_written) => {
                self.resends = false;
                cx.set_timer(WRITES, WRITING);
            }
            Word::Refused => self.lets_go(cx),
            _ => {}
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        if order.what == BORROW {
            self.borrow(cx);
        } else if order.what == CORRECT {
            self.correct(order.number as u32, cx);
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        if timer == OVER {
            match self.left(cx) {
                // The time of day was set back meanwhile.
                Some(left) => cx.set_timer(OVER, left),
                // Whoever is at work does not look up. A write that is under way can't be taken back.
                None if self.job.is_none_or(|job| job.is_written) => self.is_over(cx),
                None => {}
            }
        } else if timer == WORKS {
            if self.looks_again && self.left(cx).is_none() {
                return self.lets_go(cx);
            }
            cx.set_timer(WRITES, WRITING);
        } else if let (Some(Job { correction, read: Some(read), .. }), Some(token)) = (self.job, self.token) {
            self.job = Some(Job { correction, read: Some(read), is_written: true });
            let value = read + correction;
            let write = Word::Write { token, value, correction };
            match self.tokens == Tokens::None {
                true => cx.send_nth(self.record, WRITE, value, &write),
                false => cx.send_nth(self.record, format!("{WRITE} {value}, token"), token, &write),
            }
        }
    }
}

/// Which tokens the record goes by.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Tokens {
    /// By none.
    None,
    /// By those of writes.
    Writes,
    /// By those of reads and writes.
    All,
}

/// What only the holder of the lease may change.
#[derive(Clone, Debug, Serialize)]
pub struct Record {
    tokens: Tokens,
    keeper: Keeper<u32>,
}

/// The name under which the keeper has the record.
const NAME: char = 'a';

impl Record {
    /// One that goes by these tokens.
    pub fn new(tokens: Tokens) -> Self {
        Self { tokens, keeper: Keeper::default() }
    }

    /// Whether a write took away a correction that was confirmed. Each adds one, as a bit of its own.
    pub fn has_lost(&self) -> bool {
        self.keeper.held().get(&NAME).is_some_and(|(version, value)| version.nth > value.count_ones())
    }

    fn refuse(to: NodeId, token: u32, cx: &mut Context<'_>) {
        cx.decide_nth(REFUSES, token);
        cx.reply().send(to, "refused", &Word::Refused);
    }

    fn read(&mut self, from: NodeId, token: u32, cx: &mut Context<'_>) -> Result<(), Refused> {
        if self.tokens == Tokens::All {
            let seen = self.keeper.term();
            self.keeper.ask(token, from)?;
            if token > seen {
                cx.persist_nth(SEES, token, &self.keeper);
            }
        }
        let value = self.keeper.held().get(&NAME).map_or(0, |(_, value)| *value);
        cx.reply().send_nth(from, "says", value, &Word::Says { value });
        Ok(())
    }
}

impl Actor for Record {
    type Message = Word;

    fn card(&self, card: &mut Card) {
        let held = self.keeper.held().get(&NAME);
        card.value("value", held.map_or(0, |(_, value)| *value).to_string());
        card.maybe("written by", held.map(|(version, _)| card.name(version.writer)));
        if self.tokens != Tokens::None {
            card.maybe("token seen", Some(self.keeper.term()).filter(|&token| token > 0));
        }
    }

    fn chip(&self, sent: &Word) -> Option<Item> {
        match sent {
            Word::Says { value } => Some(Item::new(format!("value {value}"))),
            Word::Kept { .. } => Some("ack".into()),
            _ => None,
        }
    }

    fn start(&mut self, cx: &mut Context<'_>) {
        // A promise is written down when it is new, and with each write; the later of the two has the higher term, or is
        // the write.
        let kept = [SEES, RECORD].into_iter().filter_map(|key| cx.disk::<Keeper<u32>>(key));
        self.keeper = kept.max_by_key(Keeper::term).unwrap_or_default();
    }

    fn message(&mut self, from: NodeId, word: Word, cx: &mut Context<'_>) {
        match word {
            Word::Read { token } if self.read(from, token, cx).is_err() => Self::refuse(from, token, cx),
            Word::Read { .. } => {}
            Word::Write { token, value, correction } => {
                let nth = self.keeper.held().get(&NAME).map_or(0, |(version, _)| version.nth) + 1;
                let term = if self.tokens == Tokens::None { 0 } else { token };
                if self.keeper.keep(NAME, Version { term, nth, writer: from }, value).is_err() {
                    return Self::refuse(from, token, cx);
                }
                cx.persist_nth(RECORD, value, &self.keeper);
                cx.reply().send_nth(from, KEPT, correction, &Word::Kept { correction });
            }
            _ => {}
        }
    }
}
