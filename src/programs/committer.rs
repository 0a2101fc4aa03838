//! Two desks give orders through two stations, and a satellite carries them out by their stamps.
//!
//! # What it does
//! A desk hands its order to its station. The station stamps it, says `accepted` and passes it on; where it goes by intervals it
//! takes the latest time that it may be, and says `accepted` only when that has surely passed. The first desk, once it is told
//! `accepted`, calls the second, which gives its own order then. The satellite collects orders for a while and carries them out,
//! the lowest stamp first.
//!
//! # The assumption it breaks
//! That clocks which respect causes respect all of them. A clock knows of what reaches it.
//!
//! # What to look for
//! The call between the desks. No station hears it, unless the caller reads out the stamp.
//!
//! # Sources
//! L. Lamport, *Time, Clocks, and the Ordering of Events in a Distributed System* (1978), on anomalous behaviour. J. Corbett
//! and others, *Spanner* (2012), for the wait.

use lightcone_engine::base::{Duration, NodeId, Sort, WallReading};
use lightcone_engine::clocks::{Hybrid, HybridStamp, IntervalClock};
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "committer",
    title: "Station that stamps orders",
    effect: "timestamps commands, and can wait until each timestamp is in the past",
    doc: lightcone_engine::module_doc!("committer.rs"),
};

/// The order on which the first desk gives its own.
pub const BEGIN: &str = "begin";

/// The first order, the word beside it and beside its carrying out.
pub const WHEELS_OFF: &str = "wheels off";

/// The second order.
pub const TURN: &str = "turn";

/// What stands beside a station's answer.
pub const DONE: &str = "accepted";

/// What stands beside the call from desk to desk.
pub const CALL: &str = "call";

const WAITED: TimerId = TimerId::new("has passed", 0);
const COLLECTED: TimerId = TimerId::new("collected", 0);

/// How long the satellite collects orders before it carries them out.
const COLLECTS: Duration = Duration::millis(25);

/// What a station stamps orders by.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Stamps {
    /// What its wall clock shows.
    Wall,
    /// Its hybrid logical clock.
    Hybrid,
    /// The latest time that it may be, by a clock that is off by this much at most; whether it waits until that has passed.
    Interval(Duration, bool),
}

/// What is ordered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Job {
    /// Turn the wheels off.
    WheelsOff,
    /// Turn.
    Turn,
}

impl Job {
    const fn word(self) -> &'static str {
        match self {
            Self::WheelsOff => WHEELS_OFF,
            Self::Turn => TURN,
        }
    }

    /// The order in its colour, with its stamp if it has one.
    fn item(self, stamp: Option<HybridStamp>) -> Item {
        let text =
            stamp.map_or_else(|| self.word().to_owned(), |it| format!("{} {}", self.word(), shown(it)));
        Item::new(text).coloured(self as u32)
    }
}

/// A stamp without the nanosecond by which a commit wait outlasts it.
fn shown(mut stamp: HybridStamp) -> HybridStamp {
    stamp.wall.0 -= stamp.wall.0 % 1_000;
    stamp
}

/// What desks, stations and the satellite say to each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Talk {
    /// A desk orders something, and may name a stamp that it was told.
    Order(Job, Option<HybridStamp>),
    /// It is ordered, under this stamp.
    Done(HybridStamp),
    /// Go ahead; perhaps with the stamp of what was done.
    Call(Option<HybridStamp>),
    /// To be carried out.
    Stamped(HybridStamp, Job),
}

/// A desk. The first gives an order and calls the second.
#[derive(Clone, Debug, Serialize)]
pub struct Desk {
    station: NodeId,
    /// Whom it calls when it is told `accepted`.
    calls: Option<NodeId>,
    reads_out: bool,
    /// What it has ordered. Only the card reads it.
    #[serde(skip)]
    ordered: Option<Job>,
    /// The last stamp that it was told. Only the card reads it.
    #[serde(skip)]
    told: Option<HybridStamp>,
}

impl Desk {
    /// A desk next to a station that calls another desk, if it calls one, and then perhaps reads out the stamp.
    pub fn new(station: NodeId, calls: Option<NodeId>, reads_out: bool) -> Self {
        Self { station, calls, reads_out, ordered: None, told: None }
    }
}

impl Actor for Desk {
    type Message = Talk;

    fn card(&self, card: &mut Card) {
        card.maybe("sent", self.ordered.map(|job| job.item(None)));
        card.maybe("stamp heard", self.told.map(|stamp| shown(stamp).to_string()));
    }

    fn chip(&self, sent: &Talk) -> Option<Item> {
        let Talk::Order(job, told) = *sent else { return None };
        let after = |stamp| Item::new(format!("{} > {}", job.word(), shown(stamp))).coloured(job as u32);
        Some(told.map_or_else(|| job.item(None), after))
    }

    fn message(&mut self, _from: NodeId, talk: Talk, cx: &mut Context<'_>) {
        if let Talk::Done(stamp) | Talk::Call(Some(stamp)) = talk {
            self.told = Some(stamp);
        }
        match (talk, self.calls) {
            (Talk::Done(stamp), Some(other)) => match self.reads_out {
                true => cx.send(other, format!("{CALL}: {stamp}"), &Talk::Call(Some(stamp))),
                false => cx.send(other, CALL, &Talk::Call(None)),
            },
            (Talk::Call(stamp), _) => {
                self.ordered = Some(Job::Turn);
                cx.send(self.station, TURN, &Talk::Order(Job::Turn, stamp));
            }
            _ => {}
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        if order.what == BEGIN {
            self.ordered = Some(Job::WheelsOff);
            cx.send(self.station, WHEELS_OFF, &Talk::Order(Job::WheelsOff, None));
        }
    }
}

/// A station.
#[derive(Clone, Debug, Serialize)]
pub struct Committer {
    stamps: Stamps,
    satellite: NodeId,
    hybrid: Hybrid,
    /// What waits until its stamp has passed.
    waiting: Option<(NodeId, HybridStamp, Job)>,
    /// The stamp that it gave last. Only the card reads it.
    #[serde(skip)]
    stamped: Option<HybridStamp>,
}

impl Committer {
    /// A station that passes orders on to this satellite.
    pub fn new(stamps: Stamps, satellite: NodeId) -> Self {
        Self { stamps, satellite, hybrid: Hybrid::default(), waiting: None, stamped: None }
    }

    fn commit(&mut self, (desk, stamp, job): (NodeId, HybridStamp, Job), cx: &mut Context<'_>) {
        cx.reply().send(desk, DONE, &Talk::Done(stamp));
        cx.send(self.satellite, format!("{} {}", job.word(), shown(stamp)), &Talk::Stamped(stamp, job));
    }

    /// Commits what waits if its stamp has surely passed, and goes on waiting otherwise: the clock may have been set.
    fn wait(&mut self, cx: &mut Context<'_>) {
        let (Stamps::Interval(admits, _), Some(order)) = (self.stamps, self.waiting) else { return };
        let clock = IntervalClock::new(admits, 0);
        let left = clock.commit_wait(cx.wall(), cx.monotonic(), order.1.wall);
        if left == Duration::ZERO {
            self.waiting = None;
            cx.end("waits", None);
            self.commit(order, cx);
        } else {
            cx.set_timer(WAITED, left);
        }
    }
}

impl Actor for Committer {
    type Message = Talk;

    fn card(&self, card: &mut Card) {
        card.clock("clock");
        card.maybe("stamp", self.stamped.map(|stamp| shown(stamp).to_string()));
        if matches!(self.stamps, Stamps::Interval(_, true)) {
            card.timer("commit wait", &WAITED);
        }
    }

    fn chip(&self, sent: &Talk) -> Option<Item> {
        let Talk::Stamped(stamp, job) = *sent else { return None };
        Some(job.item(Some(stamp)))
    }

    fn message(&mut self, from: NodeId, talk: Talk, cx: &mut Context<'_>) {
        let Talk::Order(job, told) = talk else { return };
        let plain = |wall: WallReading| HybridStamp { wall, logical: 0 };
        let stamp = match self.stamps {
            Stamps::Wall => plain(cx.wall()),
            Stamps::Hybrid => match told {
                Some(told) => self.hybrid.merge(cx.wall(), told),
                None => self.hybrid.tick(cx.wall()),
            },
            Stamps::Interval(admits, _) => {
                plain(IntervalClock::new(admits, 0).now(cx.wall(), cx.monotonic()).latest)
            }
        };
        self.stamped = Some(stamp);
        if matches!(self.stamps, Stamps::Interval(_, true)) {
            // A station of this scene has one order at a time; a repeated one takes the place of the first.
            self.waiting = Some((from, stamp, job));
            cx.begin("waits", None);
            self.wait(cx);
        } else {
            self.commit((from, stamp, job), cx);
        }
    }

    fn timer(&mut self, _timer: TimerId, cx: &mut Context<'_>) {
        self.wait(cx);
    }
}

/// The satellite.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Collector {
    /// What is to be carried out: its stamp, the station that gave it, and the order.
    orders: Vec<(HybridStamp, NodeId, Job)>,
    /// The orders that it carried out last, in that order. Only the card reads it.
    #[serde(skip)]
    ran: Vec<Job>,
}

impl Actor for Collector {
    type Message = Talk;

    fn card(&self, card: &mut Card) {
        let mut orders = self.orders.clone();
        orders.order();
        card.queue("by stamp", orders.iter().map(|(_, _, job)| job.item(None)));
        card.queue("ran", self.ran.iter().map(|job| job.item(None)));
        card.timer("collects", &COLLECTED);
    }

    fn message(&mut self, from: NodeId, talk: Talk, cx: &mut Context<'_>) {
        let Talk::Stamped(stamp, job) = talk else { return };
        if self.orders.is_empty() {
            cx.begin("collects", None);
            cx.set_timer(COLLECTED, COLLECTS);
        }
        self.orders.push((stamp, from, job));
    }

    fn timer(&mut self, _timer: TimerId, cx: &mut Context<'_>) {
        cx.end("collects", None);
        let mut orders = std::mem::take(&mut self.orders);
        orders.order();
        self.ran = orders.iter().map(|&(_, _, job)| job).collect();
        for (_, _, job) in orders {
            cx.decide(job.word());
        }
    }
}
