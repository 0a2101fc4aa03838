//! Two desks submit commands through two stations, and a satellite executes them in timestamp order.
//!
//! # What it does
//! A desk sends its command to its station, which timestamps it, replies `accepted` and forwards it. With an
//! interval clock, the station uses the latest possible current time, and can delay its reply until that time
//! has certainly passed (commit wait). When the first desk receives `accepted`, it calls the second, which
//! then submits its own command. The satellite collects commands for a while and executes them, lowest
//! timestamp first.
//!
//! # The assumption it breaks
//! That a causal clock respects every causal dependency. A clock reflects only the messages that reach it.
//!
//! # What to look for
//! The call between the desks. No station learns of it unless the caller passes on the timestamp.
//!
//! # Sources
//! L. Lamport, *Time, Clocks, and the Ordering of Events in a Distributed System* (1978), on anomalous
//! behaviour. J. Corbett and others, *Spanner* (2012), for commit wait.

use lightcone_engine::base::{Duration, NodeId, Sort, WallReading};
use lightcone_engine::clocks::{Hybrid, HybridStamp, IntervalClock};
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "committer",
    title: "Station that stamps orders",
    effect: "timestamps commands, and can wait until each timestamp is in the past",
    doc: lightcone_engine::module_doc!("committer.rs"),
};

/// The command that starts the scenario: the client that receives it submits the first of two jobs for the
/// satellite.
pub const BEGIN: &str = "begin";

/// The label for `Job::WheelsOff`, shown on the messages that carry the job and on the event that executes
/// it.
pub const WHEELS_OFF: &str = "wheels off";

/// The label of the second job, which turns the satellite.
pub const TURN: &str = "turn";

/// The label of a station's acknowledgement.
pub const DONE: &str = "accepted";

/// The label of the message in which one client tells another that its own job was accepted, so that the
/// other can submit the next job.
pub const CALL: &str = "call";

const COMMIT_WAIT: TimerId = TimerId::new("has passed", 0);
const COLLECTED: TimerId = TimerId::new("collected", 0);

/// How long the satellite collects commands before executing them.
const BATCH_WINDOW: Duration = Duration::millis(25);

/// The clock that a station uses to timestamp commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Stamps {
    /// The station's wall clock.
    Wall,
    /// The station's hybrid logical clock.
    Hybrid,
    /// An interval clock, which uses the latest possible current time as the timestamp. The `Duration` is the
    /// maximum clock error. If the flag is `true`, the station delays its reply until that time has certainly
    /// passed (commit wait).
    Interval(Duration, bool),
}

/// A command for the satellite to execute.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Job {
    /// Switch off the satellite's reaction wheels. This job is submitted before `Turn`.
    WheelsOff,
    /// Turn the satellite.
    Turn,
}

impl Job {
    const fn word(self) -> &'static str {
        match self {
            Self::WheelsOff => WHEELS_OFF,
            Self::Turn => TURN,
        }
    }

    /// Returns the job's coloured display text, including `stamp` if given.
    fn item(self, stamp: Option<HybridStamp>) -> Item {
        let text = stamp.map_or_else(
            || self.word().to_owned(),
            |it| format!("{} {}", self.word(), truncate_to_micros(it)),
        );
        Item::new(text).coloured(self as u32)
    }
}

/// Truncates a timestamp to microseconds for display, which hides the extra nanosecond that a commit wait
/// adds.
fn truncate_to_micros(mut stamp: HybridStamp) -> HybridStamp {
    stamp.wall.0 -= stamp.wall.0 % 1_000;
    stamp
}

/// A message between the clients that submit jobs, the stations that timestamp them, and the satellite that
/// executes them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Talk {
    /// A job that a client submits for timestamping. The second field is the previous job's timestamp, if the
    /// client was told it.
    Order(Job, Option<HybridStamp>),
    /// A station's acknowledgement, with the timestamp that it assigned to the job.
    Done(HybridStamp),
    /// One client's notice to another that its job was accepted, so that the receiver can submit the next
    /// job. May carry the accepted job's timestamp.
    Call(Option<HybridStamp>),
    /// A timestamped job for the satellite to execute.
    Stamped(HybridStamp, Job),
}

/// A client that submits a job for the satellite through a timestamping station. Once the job is accepted,
/// the client can tell another client to submit the next one.
#[derive(Clone, Debug, Serialize)]
pub struct Desk {
    station: NodeId,
    /// The client to notify once this client's job is accepted, if any.
    calls: Option<NodeId>,
    reads_out: bool,
    /// The job that this client submitted, if any. Used only for display.
    #[serde(skip)]
    ordered: Option<Job>,
    /// The last timestamp received, if any. Used only for display.
    #[serde(skip)]
    told: Option<HybridStamp>,
}

impl Desk {
    /// Creates a client that submits its job to `station`.
    ///
    /// `calls` is another client to notify once the job is accepted, if any. If `reads_out` is true, the
    /// notification includes the job's timestamp.
    pub fn new(station: NodeId, calls: Option<NodeId>, reads_out: bool) -> Self {
        Self { station, calls, reads_out, ordered: None, told: None }
    }
}

impl Actor for Desk {
    type Message = Talk;

    fn card(&self, card: &mut Card) {
        card.maybe("sent", self.ordered.map(|job| job.item(None)));
        card.maybe("stamp heard", self.told.map(|stamp| truncate_to_micros(stamp).to_string()));
    }

    fn chip(&self, sent: &Talk) -> Option<Item> {
        let Talk::Order(job, told) = *sent else { return None };
        let after =
            |stamp| Item::new(format!("{} > {}", job.word(), truncate_to_micros(stamp))).coloured(job as u32);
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

/// A station that timestamps jobs and forwards them to the satellite.
#[derive(Clone, Debug, Serialize)]
pub struct Committer {
    stamps: Stamps,
    satellite: NodeId,
    hybrid: Hybrid,
    /// The job that is being delayed until its timestamp has certainly passed (commit wait), as (client,
    /// timestamp, job). `None` if no job is waiting.
    waiting: Option<(NodeId, HybridStamp, Job)>,
    /// The last timestamp assigned, if any. Used only for display.
    #[serde(skip)]
    stamped: Option<HybridStamp>,
}

impl Committer {
    /// Creates a station that timestamps jobs and forwards them to `satellite`.
    pub fn new(stamps: Stamps, satellite: NodeId) -> Self {
        Self { stamps, satellite, hybrid: Hybrid::default(), waiting: None, stamped: None }
    }

    fn commit(&mut self, (desk, stamp, job): (NodeId, HybridStamp, Job), cx: &mut Context<'_>) {
        cx.reply().send(desk, DONE, &Talk::Done(stamp));
        cx.send(
            self.satellite,
            format!("{} {}", job.word(), truncate_to_micros(stamp)),
            &Talk::Stamped(stamp, job),
        );
    }

    /// Commits the waiting job if its timestamp has certainly passed. Otherwise sets a timer to check again,
    /// because the clock may be adjusted in the meantime.
    fn wait(&mut self, cx: &mut Context<'_>) {
        let (Stamps::Interval(admits, _), Some(order)) = (self.stamps, self.waiting) else { return };
        let clock = IntervalClock::new(admits, 0);
        let left = clock.commit_wait(cx.wall(), cx.monotonic(), order.1.wall);
        if left == Duration::ZERO {
            self.waiting = None;
            cx.end("waits", None);
            self.commit(order, cx);
        } else {
            cx.set_timer(COMMIT_WAIT, left);
        }
    }
}

impl Actor for Committer {
    type Message = Talk;

    fn card(&self, card: &mut Card) {
        card.clock("clock");
        card.maybe("stamp", self.stamped.map(|stamp| truncate_to_micros(stamp).to_string()));
        if matches!(self.stamps, Stamps::Interval(_, true)) {
            card.timer("commit wait", &COMMIT_WAIT);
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
            // In this scene a station handles one job at a time, so a repeated request replaces the first.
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

/// A satellite that collects jobs and executes them in timestamp order.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Collector {
    /// The pending jobs, each with its timestamp and the station that assigned the timestamp.
    orders: Vec<(HybridStamp, NodeId, Job)>,
    /// The last batch of executed jobs, in execution order. Used only for display.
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
            cx.set_timer(COLLECTED, BATCH_WINDOW);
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
