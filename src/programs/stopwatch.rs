//! Measures how long relays take to answer, pulls through the faster one, gives up, and dates its records.
//!
//! # What it does
//! It pings relays and notes how long each answer took; of each relay it keeps a smoothed time, an eighth of which is the
//! latest. Each pull goes to the relay with the smallest. A pull that is not answered is given up after two seconds: until
//! then it looks at its clock four times a second. For measuring, giving up and dating it reads the clock that the scene
//! says, its wall clock or its monotonic clock. Relays run the same program and answer.
//!
//! # The assumption it breaks
//! That the difference of two times of day is the time that passed between them.
//!
//! # What to look for
//! A duration below zero. It is no slip of the clock: somebody set it, and was right to.
//!
//! # Sources
//! J. Graham-Cumming, *How and why the leap second affected Cloudflare DNS* (2017). The documentation of `Instant` and
//! `SystemTime` in Rust. The smoothing is that of RFC 6298.

use std::collections::BTreeMap;

use lightcone_engine::base::{Duration, NodeId, map_of};
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "stopwatch",
    title: "Station with a stopwatch",
    effect: "measures the response times of relays, and uses the faster one",
    doc: lightcone_engine::module_doc!("stopwatch.rs"),
};

/// The order on which it pings the relay of this number, and the word beside the ping.
pub const PING: &str = "ping";

/// The order on which it pulls, and the word beside the pull.
pub const PULL: &str = "pull";

/// The order on which it writes a record and dates it.
pub const RECORD: &str = "record";

/// What stands, with the length of time, beside the noting of how long an answer took.
pub const TOOK: &str = "took";

/// What stands, with the date, beside the writing of a record.
pub const DATED: &str = "dated";

/// What stands beside the giving up on a pull.
pub const GAVE_UP: &str = "gave up";

/// How long it waits for the answer to a pull.
pub const PATIENCE: Duration = Duration::secs(2);

/// How often it looks at its clock while it waits.
pub const LOOKS_EVERY: Duration = Duration::millis(250);

const FASTER: &str = "{} is faster";

const DAY: i64 = 86_400;

/// One of a machine's two clocks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Clock {
    /// The time of day, which is set now and then.
    Wall,
    /// The time since the machine was started.
    Monotonic,
}

impl Clock {
    /// What it shows, in nanoseconds.
    fn read(self, cx: &Context<'_>) -> i64 {
        match self {
            Self::Wall => cx.wall().0,
            Self::Monotonic => i64::try_from(cx.monotonic().0).unwrap_or(i64::MAX),
        }
    }
}

/// Which clock is read for what.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Habits {
    /// For how long an answer took.
    pub measures: Clock,
    /// For when to give up.
    pub gives_up: Clock,
    /// For the date of a record.
    pub dates: Clock,
    /// At how many seconds after midnight the wall clock shows 0.
    pub epoch: i64,
}

/// What stations and relays say to each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Talk {
    /// Are you there? With the ping's number.
    Ping(u32),
    /// I am.
    Pong(u32),
    /// Telemetry, please. With the pull's number.
    Pull(u32),
    /// Here it is.
    Data(u32),
}

/// How long an answer took, as it was noted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Noted {
    /// The ping's number.
    pub ping: u32,
    /// Nanoseconds by the clock in use.
    pub took: i64,
}

/// The program and its memory.
#[derive(Clone, Debug, Serialize)]
pub struct Stopwatch {
    habits: Habits,
    /// The smoothed time of each relay, in nanoseconds; `None` before its first answer. A relay has none to ask.
    relays: BTreeMap<NodeId, Option<i64>>,
    faster: Option<NodeId>,
    pings: u32,
    /// What the clock showed when each open ping was sent.
    pinged: BTreeMap<u32, i64>,
    /// What it showed when each open pull was sent.
    pulled: BTreeMap<u32, i64>,
    noted: Vec<Noted>,
    dated: Option<i64>,
}

impl Stopwatch {
    /// A station that asks these relays; a relay asks none.
    pub fn new(habits: Habits, relays: &[NodeId]) -> Self {
        Self {
            habits,
            relays: map_of(relays.iter().map(|&relay| (relay, None))),
            faster: relays.first().copied(),
            pings: 0,
            pinged: BTreeMap::new(),
            pulled: BTreeMap::new(),
            noted: Vec::new(),
            dated: None,
        }
    }

    /// How long each answer took since the program was started, in the order in which they came.
    pub fn noted(&self) -> &[Noted] {
        &self.noted
    }

    /// The smoothed time of a relay in nanoseconds.
    pub fn smoothed(&self, relay: NodeId) -> Option<i64> {
        self.relays.get(&relay).copied().flatten()
    }

    /// The date of its latest record, in nanoseconds after the midnight at which its clock began.
    pub fn dated(&self) -> Option<i64> {
        self.dated
    }

    fn note(&mut self, relay: NodeId, ping: u32, cx: &mut Context<'_>) {
        let (Some(asked), Some(smoothed)) = (self.pinged.remove(&ping), self.relays.get_mut(&relay)) else {
            return;
        };
        let took = self.habits.measures.read(cx) - asked;
        *smoothed = Some(smoothed.map_or(took, |before| before + (took - before) / 8));
        self.noted.push(Noted { ping, took });
        let received = cx.received();
        cx.about(received).local(format!("{TOOK} {}", length(took)));
        let times = self.relays.iter().filter_map(|(&relay, time)| time.map(|time| (time, relay)));
        let faster = times.min().map(|(_, relay)| relay);
        if faster != self.faster || self.noted.len() == 1 {
            cx.doubt(FASTER, None);
            cx.believe(FASTER, faster.map(|relay| u32::from(relay.0)));
            self.faster = faster;
        }
    }

    fn look(&mut self, pull: u32, cx: &mut Context<'_>) {
        let Some(&since) = self.pulled.get(&pull) else { return };
        if self.habits.gives_up.read(cx) - since >= PATIENCE.0 as i64 {
            self.pulled.remove(&pull);
            cx.local_nth(GAVE_UP, pull);
        } else {
            cx.set_timer(looks(pull), LOOKS_EVERY);
        }
    }

    fn record(&mut self, cx: &mut Context<'_>) {
        let epoch = if self.habits.dates == Clock::Wall { self.habits.epoch * 1_000_000_000 } else { 0 };
        let now = self.habits.dates.read(cx).saturating_add(epoch);
        self.dated = Some(now);
        cx.local(format!("{DATED} {}", date(now)));
    }
}

impl Actor for Stopwatch {
    type Message = Talk;

    fn card(&self, card: &mut Card) {
        card.clock("clock");
        if !self.relays.is_empty() {
            let item = |nanos: i64| Item::new(length(nanos)).wrong(nanos < 0);
            // While a ping is under way, the time of the one before would pass for its own.
            let latest = self.noted.last().filter(|_| !self.pinged.contains_key(&self.pings));
            card.maybe("ping took", latest.map(|noted| item(noted.took)));
            let in_millis = |nanos: i64| item(nanos - nanos % 1_000_000);
            card.slots("averages", self.relays.values().map(|smoothed| smoothed.map(in_millis)));
            card.keys("open pulls", self.pulled.keys(), 1);
        }
        card.maybe(DATED, self.dated.map(date));
    }

    fn message(&mut self, from: NodeId, talk: Talk, cx: &mut Context<'_>) {
        match talk {
            Talk::Ping(nth) => cx.reply().send_nth(from, "pong", nth, &Talk::Pong(nth)),
            Talk::Pull(nth) => cx.reply().send_nth(from, "data", nth, &Talk::Data(nth)),
            Talk::Pong(nth) => self.note(from, nth, cx),
            Talk::Data(nth) => {
                self.pulled.remove(&nth);
                cx.cancel_timer(looks(nth));
            }
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        self.look(timer.nth, cx);
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        let number = order.number as u32;
        match (order.what.as_str(), self.faster) {
            (PING, _) => {
                self.pings += 1;
                self.pinged.insert(self.pings, self.habits.measures.read(cx));
                cx.send_nth(NodeId(number as u16), PING, self.pings, &Talk::Ping(self.pings));
            }
            (PULL, Some(relay)) => {
                self.pulled.insert(number, self.habits.gives_up.read(cx));
                cx.set_timer(looks(number), LOOKS_EVERY);
                cx.send_nth(relay, PULL, number, &Talk::Pull(number));
            }
            (RECORD, _) => self.record(cx),
            _ => {}
        }
    }
}

const fn looks(pull: u32) -> TimerId {
    TimerId::new("looks", pull)
}

/// A length of time that may be below zero: `−970 ms`.
fn length(nanos: i64) -> String {
    let sign = if nanos < 0 { "−" } else { "" };
    format!("{sign}{}", Duration(nanos.unsigned_abs()))
}

/// Nanoseconds after a midnight as a time of that day, or as another day: `23:59:55`, `day 12`.
fn date(nanos: i64) -> String {
    let seconds = nanos.div_euclid(1_000_000_000);
    match (seconds.div_euclid(DAY), seconds.rem_euclid(DAY)) {
        (0, second) => format!("{:02}:{:02}:{:02}", second / 3_600, second / 60 % 60, second % 60),
        (day, _) => format!("day {day}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lengths_and_dates_read_as_people_write_them() {
        assert_eq!([-970_000_000, 30_003_000, 0].map(length), ["−970 ms", "30.003 ms", "0 ns"]);
        let dates = [86_395, 3_661, 12 * DAY + 68, -1].map(|second| date(second * 1_000_000_000));
        assert_eq!(dates, ["23:59:55", "01:01:01", "day 12", "day -1"]);
    }
}
