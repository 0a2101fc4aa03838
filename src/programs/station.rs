//! A ground station that polls its satellites for telemetry, with a timeout.
//!
//! # What it does
//! The station sends each satellite in its plan one request (a pull) per period, at staggered times. Two
//! consecutive timeouts raise an alarm. The command `open session` makes the station request a command
//! session repeatedly until the satellite is ready. A reply that arrives after its timeout is counted, but
//! otherwise ignored.
//!
//! # The assumption it breaks
//! That a missing reply means a failed satellite. A timeout shows only that the station has stopped waiting.
//!
//! # What to look for
//! The station's state holds all the evidence that it has: its requests, the replies and the timeouts.
//!
//! # Sources
//! Kleppmann, *Designing Data-Intensive Applications* (2017), chapter 8, "Timeouts and unbounded delays".

use std::collections::BTreeMap;

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId};
use serde::Serialize;

use crate::ProgramEntry;
use crate::satellite::Telemetry;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "station",
    title: "Ground station",
    effect: "polls satellites for telemetry, and raises an alarm after two unanswered requests",
    doc: lightcone_engine::module_doc!("station.rs"),
};

/// The command that makes the station request a session with a satellite. Its argument is the satellite's
/// node ID.
pub const OPEN_SESSION: &str = "open session";

/// The label of a telemetry request, and the name of the timer that triggers it.
pub const PULL: &str = "pull";

/// The label of a telemetry request's timeout. It is followed by the satellite's 1-based number.
pub const NO_ANSWER: &str = "no answer";

/// The label of an alarm about a silent satellite. It is followed by the satellite's 1-based number.
pub const ALARM: &str = "alarm";

/// The label shown in the trace while a ground station considers a satellite unresponsive. It lasts from the
/// alarm until the satellite replies again.
const SILENT: &str = "no answer from satellite";
const ALARM_AFTER: u32 = 2;

/// A ground station's polling schedule.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Plan {
    /// The satellites to poll, in the order of their first requests.
    pub satellites: Vec<NodeId>,
    /// The delay from the station's start to its first request.
    pub first: Duration,
    /// The offset between the requests to consecutive satellites.
    pub apart: Duration,
    /// The interval between requests to the same satellite.
    pub period: Duration,
    /// The timeout for each request.
    pub patience: Duration,
}

/// A ground station that polls satellites for telemetry.
#[derive(Clone, Debug, Serialize)]
pub struct Station {
    plan: Plan,
    /// The polling state of each satellite, keyed by its 1-based number.
    contacts: BTreeMap<u32, Contact>,
    /// The satellite with which a session is being opened and the number of attempts so far, or `None` if no
    /// request is pending.
    session: Option<(NodeId, u32)>,
    /// The number of replies that arrived after the station had stopped waiting for them.
    late: u32,
    /// The satellite whose status is shown. Used only for display.
    #[serde(skip)]
    shown: Option<NodeId>,
}

/// A ground station's polling state for one satellite.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Contact {
    /// The number of telemetry requests sent to the satellite.
    asked: u32,
    /// Whether the latest request is still pending.
    waits: bool,
    /// The number of consecutive requests that timed out.
    missed: u32,
    /// The latest telemetry received, if any.
    heard: Option<Heard>,
}

/// The content of a received telemetry frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Heard {
    /// The sequence number of the request that the frame answered.
    pub nth: u32,
    /// The battery's voltage in millivolts.
    battery_mv: u16,
    /// The time of the measurement by the satellite's wall clock, in nanoseconds.
    pub taken: i64,
}

impl Station {
    /// Returns the latest telemetry from each satellite that has replied.
    pub fn last_heard(&self) -> impl Iterator<Item = (NodeId, Heard)> {
        let heard = |(number, contact): (&u32, &Contact)| Some((NodeId((number - 1) as u16), contact.heard?));
        self.contacts.iter().filter_map(heard)
    }

    /// Creates a station that polls according to `plan`.
    pub fn new(plan: Plan) -> Self {
        let shown = plan.satellites.first().copied();
        Self { plan, contacts: BTreeMap::new(), session: None, late: 0, shown }
    }

    /// Sets the satellite whose status is shown in the station's state panel. The default is the first one
    /// polled.
    #[must_use]
    pub fn showing(self, satellite: NodeId) -> Self {
        Self { shown: Some(satellite), ..self }
    }

    fn contact(&mut self, satellite: NodeId) -> &mut Contact {
        self.contacts.entry(number(satellite)).or_default()
    }

    /// Returns the wall-clock deadline, in nanoseconds, for a request sent now.
    fn deadline(&self, cx: &Context<'_>) -> i64 {
        cx.wall().0.saturating_add_unsigned(self.plan.patience.0)
    }

    fn pull(&mut self, satellite: NodeId, cx: &mut Context<'_>) {
        let until = self.deadline(cx);
        let contact = self.contact(satellite);
        contact.asked += 1;
        contact.waits = true;
        let nth = contact.asked;
        cx.send_nth(satellite, PULL, nth, &Telemetry::Pull { nth, until });
        cx.set_timer(TimerId::new("timeout", number(satellite)), self.plan.patience);
        cx.set_timer(TimerId::new(PULL, number(satellite)), self.plan.period);
    }

    fn give_up(&mut self, satellite: NodeId, cx: &mut Context<'_>) {
        let contact = self.contact(satellite);
        contact.waits = false;
        contact.missed += 1;
        let (missed, asked) = (contact.missed, contact.asked);
        cx.local_nth(NO_ANSWER, number(satellite));
        if missed == ALARM_AFTER {
            cx.decide_nth(ALARM, number(satellite));
            cx.believe(SILENT, number(satellite));
            let satellite = number(satellite);
            cx.log(&format!("satellite {satellite} answered neither pull {} nor {asked}", asked - 1));
        }
    }

    fn handle_frame(&mut self, from: NodeId, heard: Heard, cx: &mut Context<'_>) {
        let contact = self.contact(from);
        if !contact.waits || contact.asked != heard.nth {
            self.late += 1;
            return;
        }
        contact.waits = false;
        contact.heard = Some(heard);
        let missed = std::mem::take(&mut contact.missed);
        cx.cancel_timer(TimerId::new("timeout", number(from)));
        if missed >= ALARM_AFTER {
            cx.decide_nth("all clear", number(from));
            cx.doubt(SILENT, number(from));
            cx.log(&format!("satellite {} answers again after {missed} pulls without answer", number(from)));
        }
    }

    fn ask_for_session(&mut self, cx: &mut Context<'_>) {
        let until = self.deadline(cx);
        let Some((satellite, asked)) = &mut self.session else { return };
        *asked += 1;
        cx.again(*asked > 1).send_nth(*satellite, "open", *asked, &Telemetry::Open { nth: *asked, until });
        cx.set_timer(TimerId::new("session", number(*satellite)), self.plan.period);
    }
}

impl Actor for Station {
    type Message = Telemetry;

    fn start(&mut self, cx: &mut Context<'_>) {
        let mut after = self.plan.first;
        for satellite in &self.plan.satellites {
            cx.set_timer(TimerId::new(PULL, number(*satellite)), after);
            after = after + self.plan.apart;
        }
    }

    fn message(&mut self, from: NodeId, message: Telemetry, cx: &mut Context<'_>) {
        match message {
            Telemetry::Frame { nth, battery_mv, taken } => {
                self.handle_frame(from, Heard { nth, battery_mv, taken }, cx);
            }
            Telemetry::Opened { .. } if self.session.is_some_and(|(satellite, _)| satellite == from) => {
                self.session = None;
                cx.cancel_timer(TimerId::new("session", number(from)));
                cx.decide_nth("session open", number(from));
            }
            Telemetry::Opened { .. } => self.late += 1,
            Telemetry::Pull { .. } | Telemetry::Open { .. } => {}
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        let satellite = NodeId(timer.nth.saturating_sub(1) as u16);
        match timer.name.as_str() {
            PULL => self.pull(satellite, cx),
            "timeout" => self.give_up(satellite, cx),
            _ => self.ask_for_session(cx),
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        let Ok(satellite) = u16::try_from(order.number) else { return };
        if order.what == OPEN_SESSION {
            self.session = Some((NodeId(satellite), 0));
            self.ask_for_session(cx);
        }
    }

    fn card(&self, card: &mut Card) {
        if let Some(satellite) = self.shown {
            let contact = self.contacts.get(&number(satellite)).copied().unwrap_or_default();
            let belief = match contact.missed {
                0 => contact.heard.map(|_| Item::from("answers")),
                missed => Some(Item::from("silent").wrong(missed >= ALARM_AFTER)),
            };
            card.maybe(card.name(satellite), belief);
            card.timer("timeout", &TimerId::new("timeout", number(satellite)));
            card.count("unanswered", contact.missed);
        }
        card.count("tries by hand", self.session.map_or(0, |(_, asked)| asked));
    }
}

/// Returns a satellite's 1-based display number. Satellites have the lowest node IDs.
fn number(satellite: NodeId) -> u32 {
    u32::from(satellite.0) + 1
}
