//! A station that uses its wall clock or monotonic clock for latency measurements, timeouts and dates.
//!
//! # What it does
//! The station pings relays and keeps a smoothed round-trip time for each, in which the latest sample has a
//! weight of 1/8. It sends each telemetry request (a pull) to the fastest relay. While waiting it checks its
//! clock four times a second, and gives up after two seconds. The scene selects the clock for each purpose:
//! measuring, timing out and dating records. Relays run the same program and reply.
//!
//! # The assumption it breaks
//! That the difference between two wall-clock readings is the elapsed time.
//!
//! # What to look for
//! A negative duration. The clock is not faulty: it was adjusted, and rightly so.
//!
//! # Sources
//! J. Graham-Cumming, *How and why the leap second affected Cloudflare DNS* (2017). The documentation of
//! `Instant` and `SystemTime` in Rust. The smoothing is that of RFC 6298.

use std::collections::BTreeMap;

use lightcone_engine::base::{Duration, NodeId, map_of};
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "stopwatch",
    title: "Station with a stopwatch",
    effect: "measures the response times of relays, and uses the faster one",
    doc: lightcone_engine::module_doc!("stopwatch.rs"),
};

/// The command to ping the relay given as its argument, and the label of the ping.
pub const PING: &str = "ping";

/// The command to request telemetry, and the label of the request.
pub const PULL: &str = "pull";

/// The command that makes the node log an event stamped with the current date, as read from its configured
/// clock.
pub const RECORD: &str = "record";

/// The label of a round-trip measurement. It is followed by the measured duration.
pub const TOOK: &str = "took";

/// The label of the event that the `record` command logs. It is followed by the date that the node's clock
/// gave.
pub const DATED: &str = "dated";

/// The label of the event recorded when a telemetry request times out.
pub const GAVE_UP: &str = "gave up";

/// The timeout for a telemetry request.
pub const PATIENCE: Duration = Duration::secs(2);

/// The interval at which the station checks its clock while waiting for a reply.
pub const LOOKS_EVERY: Duration = Duration::millis(250);

const FASTER: &str = "{} is faster";

const DAY: i64 = 86_400;

/// One of a machine's two clocks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Clock {
    /// The wall clock, which may be adjusted.
    Wall,
    /// The monotonic clock, which measures the time since the machine started.
    Monotonic,
}

impl Clock {
    /// Returns the clock's current reading in nanoseconds.
    fn read(self, cx: &Context<'_>) -> i64 {
        match self {
            Self::Wall => cx.wall().0,
            Self::Monotonic => i64::try_from(cx.monotonic().0).unwrap_or(i64::MAX),
        }
    }
}

/// Settings that choose the wall clock or the monotonic clock for each of three uses: latency measurements,
/// timeouts and dates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Habits {
    /// The clock used to measure round-trip times.
    pub measures: Clock,
    /// The clock used for timeouts.
    pub gives_up: Clock,
    /// The clock that supplies the date for the `record` command.
    pub dates: Clock,
    /// The time of day at which the wall clock reads 0, in seconds after midnight.
    pub epoch: i64,
}

/// A message between a station and a relay.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Talk {
    /// A ping, with its sequence number.
    Ping(u32),
    /// The reply to the ping with this sequence number.
    Pong(u32),
    /// A telemetry request, with its number.
    Pull(u32),
    /// The reply to the telemetry request with this number.
    Data(u32),
}

/// A measured round-trip time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Noted {
    /// The sequence number of the measured ping.
    pub ping: u32,
    /// The round-trip time in nanoseconds. It can be negative if measured with the wall clock.
    pub took: i64,
}

/// A ground station that pings several relay servers and sends its requests to the fastest. The same type
/// also implements the relays, which just reply.
#[derive(Clone, Debug, Serialize)]
pub struct Stopwatch {
    habits: Habits,
    /// Each relay's smoothed round-trip time in nanoseconds, or `None` before its first reply. Empty if this
    /// node is itself a relay.
    relays: BTreeMap<NodeId, Option<i64>>,
    faster: Option<NodeId>,
    pings: u32,
    /// The clock reading at which each unanswered ping was sent.
    pinged: BTreeMap<u32, i64>,
    /// The clock reading at which each unanswered telemetry request was sent.
    pulled: BTreeMap<u32, i64>,
    noted: Vec<Noted>,
    dated: Option<i64>,
}

impl Stopwatch {
    /// Creates a ground station that pings the servers in `relays`. If the list is empty, creates one of
    /// those servers instead.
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

    /// Returns the round-trip times measured since the program started, oldest first.
    pub fn noted(&self) -> &[Noted] {
        &self.noted
    }

    /// Returns the smoothed round-trip time to `relay` in nanoseconds, or `None` before its first reply.
    pub fn smoothed(&self, relay: NodeId) -> Option<i64> {
        self.relays.get(&relay).copied().flatten()
    }

    /// Returns the date logged by the latest `record` command, if any, in nanoseconds since the start of the
    /// clock's day 0.
    pub fn dated(&self) -> Option<i64> {
        self.dated
    }

    fn record_round_trip(&mut self, relay: NodeId, ping: u32, cx: &mut Context<'_>) {
        let (Some(asked), Some(smoothed)) = (self.pinged.remove(&ping), self.relays.get_mut(&relay)) else {
            return;
        };
        let took = self.habits.measures.read(cx) - asked;
        *smoothed = Some(smoothed.map_or(took, |before| before + (took - before) / 8));
        self.noted.push(Noted { ping, took });
        let received = cx.received();
        cx.about(received).local(format!("{TOOK} {}", format_duration(took)));
        let times = self.relays.iter().filter_map(|(&relay, time)| time.map(|time| (time, relay)));
        let faster = times.min().map(|(_, relay)| relay);
        if faster != self.faster || self.noted.len() == 1 {
            cx.doubt(FASTER, None);
            cx.believe(FASTER, faster.map(|relay| u32::from(relay.0)));
            self.faster = faster;
        }
    }

    fn check_timeout(&mut self, pull: u32, cx: &mut Context<'_>) {
        let Some(&since) = self.pulled.get(&pull) else { return };
        if self.habits.gives_up.read(cx) - since >= PATIENCE.0 as i64 {
            self.pulled.remove(&pull);
            cx.local_nth(GAVE_UP, pull);
        } else {
            cx.set_timer(check_timer(pull), LOOKS_EVERY);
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
            let item = |nanos: i64| Item::new(format_duration(nanos)).wrong(nanos < 0);
            // Show nothing while a ping is in flight, or the previous measurement would be mistaken for its
            // result.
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
            Talk::Pong(nth) => self.record_round_trip(from, nth, cx),
            Talk::Data(nth) => {
                self.pulled.remove(&nth);
                cx.cancel_timer(check_timer(nth));
            }
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        self.check_timeout(timer.nth, cx);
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
                cx.set_timer(check_timer(number), LOOKS_EVERY);
                cx.send_nth(relay, PULL, number, &Talk::Pull(number));
            }
            (RECORD, _) => self.record(cx),
            _ => {}
        }
    }
}

const fn check_timer(pull: u32) -> TimerId {
    TimerId::new("looks", pull)
}

/// Formats a signed duration, as in `−970 ms`.
fn format_duration(nanos: i64) -> String {
    let sign = if nanos < 0 { "−" } else { "" };
    format!("{sign}{}", Duration(nanos.unsigned_abs()))
}

/// Formats a timestamp given in nanoseconds since the start of day 0. Within day 0 it shows the time, as in
/// `23:59:55`. Otherwise it shows only the day, as in `day 12`.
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
    fn durations_and_dates_are_formatted_readably() {
        assert_eq!([-970_000_000, 30_003_000, 0].map(format_duration), ["−970 ms", "30.003 ms", "0 ns"]);
        let dates = [86_395, 3_661, 12 * DAY + 68, -1].map(|second| date(second * 1_000_000_000));
        assert_eq!(dates, ["23:59:55", "01:01:01", "day 12", "day -1"]);
    }
}
