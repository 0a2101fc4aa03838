//! A satellite that records each telemetry request on disk and then replies.
//!
//! # What it does
//! The satellite serves a pull request by writing to its recorder, and replies with a frame that holds the
//! battery voltage and the time of measurement. `Open` starts a command session. Both requests carry a
//! deadline by the sender's wall clock. Expired requests are silently dropped, so that a command cannot take
//! effect after its sender has given up. A crash erases the satellite's memory, but not the recorder with its
//! count of served requests.
//!
//! # The assumption it breaks
//! That silence has only one meaning. From outside, a lost request, a lost reply and a crashed satellite look
//! the same.
//!
//! # What to look for
//! The satellite receives a pull, writes to disk and sends the frame, and can crash between any two of these
//! steps. After a pause it processes its whole backlog at once, and drops the expired requests.
//!
//! # Sources
//! Sending a deadline with a request is common practice in remote calls. See "Propagating deadlines" in the
//! chapter on addressing cascading failures in *Site Reliability Engineering* (Beyer and others 2016).

use lightcone_engine::base::{Draw, NodeId, WallReading};
use lightcone_engine::sim::{Actor, Card, Context, Item};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "satellite",
    title: "Satellite",
    effect: "records and answers telemetry requests that have not expired",
    doc: lightcone_engine::module_doc!("satellite.rs"),
};

/// The label of a message that carries a telemetry frame.
pub const FRAME: &str = "frame";

/// The label of the reply that confirms a command session.
pub const OPENED: &str = "opened";

/// The key under which the satellite persists its count of served requests. Also the label of that disk write
/// in the trace.
pub const RECORDER: &str = "done";

/// The diagram label that reports how many requests were dropped for arriving after their deadline. It is
/// followed by that count.
const DROPPED_EXPIRED: &str = "too old, left undone:";

/// A message between a ground station and a satellite.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Telemetry {
    /// A station's request for a telemetry frame.
    Pull {
        /// The request's sequence number, starting at 1. A ground station counts separately for each
        /// satellite.
        nth: u32,
        /// The request's deadline by the station's wall clock, in nanoseconds.
        until: i64,
    },
    /// A satellite's reply to a telemetry request.
    Frame {
        /// The sequence number of the request being answered.
        nth: u32,
        /// The battery's voltage in millivolts.
        battery_mv: u16,
        /// The time of the measurement by the satellite's wall clock, in nanoseconds.
        taken: i64,
    },
    /// A station's request to open a command session.
    Open {
        /// The attempt number, starting at 1.
        nth: u32,
        /// The request's deadline by the station's wall clock, in nanoseconds.
        until: i64,
    },
    /// A satellite's confirmation that it is ready for commands.
    Opened {
        /// The number of the attempt being answered.
        nth: u32,
    },
}

/// A satellite that serves telemetry requests and opens command sessions.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Satellite {
    /// The number of telemetry requests served, which is also persisted.
    served: u32,
    /// The number of expired requests received since the node last started.
    outdated: u32,
    /// Whether the satellite serves requests even after their deadline.
    answers_late: bool,
    /// The station whose requests are shown, or `None` for all stations. Used only for display.
    #[serde(skip)]
    shown: Option<NodeId>,
    /// The sequence number of the last request served, if any. If `shown` is set, only that ground station's
    /// requests count. Used only for display.
    #[serde(skip)]
    last_done: Option<u32>,
}

impl Satellite {
    /// Creates a satellite that silently drops expired requests, unless `answers_late` is true.
    pub fn new(answers_late: bool) -> Self {
        Self { answers_late, ..Self::default() }
    }

    /// Makes the satellite's state panel track the requests of `station` only.
    #[must_use]
    pub fn showing(self, station: NodeId) -> Self {
        Self { shown: Some(station), ..self }
    }

    /// Returns whether to drop a request because its deadline `until` has passed. If so, updates the count of
    /// dropped requests in the trace.
    fn drops_expired(&mut self, until: i64, cx: &mut Context<'_>) -> bool {
        if cx.wall().0 <= until {
            return false;
        }
        self.outdated += 1;
        if !self.answers_late {
            cx.doubt(DROPPED_EXPIRED, None);
            cx.believe(DROPPED_EXPIRED, self.outdated);
        }
        !self.answers_late
    }
}

impl Actor for Satellite {
    type Message = Telemetry;

    fn start(&mut self, cx: &mut Context<'_>) {
        self.served = cx.disk(RECORDER).unwrap_or(0);
    }

    fn message(&mut self, from: NodeId, message: Telemetry, cx: &mut Context<'_>) {
        match message {
            Telemetry::Pull { nth, until } if !self.drops_expired(until, cx) => {
                self.served += 1;
                if self.shown.is_none_or(|station| station == from) {
                    self.last_done = Some(nth);
                }
                cx.persist(RECORDER, &self.served);
                let now = cx.wall();
                let frame = Telemetry::Frame { nth, battery_mv: battery_mv(now), taken: now.0 };
                cx.reply().send_nth(from, FRAME, nth, &frame);
            }
            Telemetry::Open { nth, until } if !self.drops_expired(until, cx) => {
                cx.reply().send_nth(from, OPENED, nth, &Telemetry::Opened { nth });
            }

            Telemetry::Pull { .. }
            | Telemetry::Open { .. }
            | Telemetry::Frame { .. }
            | Telemetry::Opened { .. } => {}
        }
    }

    /// Simulates a Byzantine satellite by reporting a random battery voltage.
    fn forge(&self, sent: &mut Telemetry, lie: &mut Draw) -> Option<()> {
        match sent {
            Telemetry::Frame { battery_mv, .. } => {
                *battery_mv = lie.between(20_000, 36_000) as u16;
                Some(())
            }
            Telemetry::Pull { .. } | Telemetry::Open { .. } | Telemetry::Opened { .. } => None,
        }
    }

    fn card(&self, card: &mut Card) {
        card.maybe("last done", self.last_done.map(|nth| Item::new(format!("pull {nth}")).coloured(nth)));
        card.inbox("queue");
        card.count("expired", self.outdated);
        card.count("served", self.served);
    }
}

/// Returns the battery voltage in millivolts, which rises in sunlight and falls in shadow with a period of 30
/// minutes.
///
/// The voltage depends only on the time, so that it reveals nothing about the satellite's history.
fn battery_mv(now: WallReading) -> u16 {
    const HALF: i64 = 900;
    let second = now.0.div_euclid(1_000_000_000).rem_euclid(2 * HALF);
    let risen = if second < HALF { second } else { 2 * HALF - second };
    27_000 + (risen * 2) as u16
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn battery_voltage_rises_and_falls_continuously() {
        let at = |second: i64| battery_mv(WallReading(second * 1_000_000_000));
        assert_eq!([at(0), at(900), at(1_800), at(-1)], [27_000, 28_800, 27_000, 27_002]);
        assert!((0..4_000).all(|second| at(second).abs_diff(at(second + 1)) <= 2));
    }
}
