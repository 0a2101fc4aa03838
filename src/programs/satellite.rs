//! A satellite that is asked for telemetry: it records what it served on its disk, then answers.
//!
//! # What it does
//! A pull is carried out by writing to the recorder and answered with a frame: the battery's voltage and when
//! it was measured. An `Open` begins a command session. Either bears an instant up to which it is
//! valid, by the asker's wall clock; what comes later is left without a word, so that a command can't act after
//! its sender has given up on it. A crash loses the memory; the recorder and so the count of what
//! was served stay.
//!
//! # The assumption it breaks
//! That silence has one meaning. From outside, a satellite that never got the pull, one that served it and
//! whose frame was lost, and one that is down look the same.
//!
//! # What to look for
//! A pull's receive, the write behind it, the frame: a crash can fall between any two of them. After a pause
//! what has piled up is looked at at once, and what is too old is dropped.
//!
//! # Sources
//! The deadline that travels with a request is common practice in remote calls; see the chapter on addressing
//! cascading failures in *Site Reliability Engineering* (Beyer and others 2016), "Propagating deadlines".

use lightcone_engine::base::{Draw, NodeId, WallReading};
use lightcone_engine::sim::{Actor, Card, Context, Item};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "satellite",
    title: "Satellite",
    effect: "records and answers telemetry requests that have not expired",
    doc: lightcone_engine::module_doc!("satellite.rs"),
};

/// What stands beside the sending and the receiving of a frame.
pub const FRAME: &str = "frame";

/// What stands beside the sending and the receiving of the word that a session is open.
pub const OPENED: &str = "opened";

/// The key of the recorder on the disk, and so what stands beside a write to it.
pub const RECORDER: &str = "done";

/// What is shown on the lane, with how many they were.
const LEFT: &str = "too old, left undone:";

/// What stations and satellites say to each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Telemetry {
    /// A station asks for a frame.
    Pull {
        /// Which pull of this station from this satellite it is, counted from 1.
        nth: u32,
        /// Up to when it is valid, by the station's wall clock, in nanoseconds.
        until: i64,
    },
    /// A satellite answers a pull.
    Frame {
        /// The pull's number.
        nth: u32,
        /// The battery's voltage in millivolts.
        battery_mv: u16,
        /// When it was measured, by the satellite's wall clock, in nanoseconds.
        taken: i64,
    },
    /// A station asks for a command session.
    Open {
        /// Which attempt it is, counted from 1.
        nth: u32,
        /// Up to when it is valid, by the station's wall clock, in nanoseconds.
        until: i64,
    },
    /// A satellite is ready for commands.
    Opened {
        /// The attempt's number.
        nth: u32,
    },
}

/// The program and its memory.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Satellite {
    /// How many pulls were carried out; also on the disk.
    served: u32,
    /// How many requests came too late since the last start.
    outdated: u32,
    /// Whether it answers what comes too late all the same.
    answers_late: bool,
    /// The station whose pulls are listed, if not all. Only the card reads it.
    #[serde(skip)]
    shown: Option<NodeId>,
    /// The last of those pulls that it carried out. Only the card reads it.
    #[serde(skip)]
    last_done: Option<u32>,
}

impl Satellite {
    /// A satellite that leaves what comes too late without a word, or answers it if `answers_late`.
    pub fn new(answers_late: bool) -> Self {
        Self { answers_late, ..Self::default() }
    }

    /// The same with a card that follows the pulls of one station.
    #[must_use]
    pub fn showing(self, station: NodeId) -> Self {
        Self { shown: Some(station), ..self }
    }

    /// Whether a request is to be left since it came too late; then the lane says how many were.
    fn leaves(&mut self, until: i64, cx: &mut Context<'_>) -> bool {
        if cx.wall().0 <= until {
            return false;
        }
        self.outdated += 1;
        if !self.answers_late {
            cx.doubt(LEFT, None);
            cx.believe(LEFT, self.outdated);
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
            Telemetry::Pull { nth, until } if !self.leaves(until, cx) => {
                self.served += 1;
                if self.shown.is_none_or(|station| station == from) {
                    self.last_done = Some(nth);
                }
                cx.persist(RECORDER, &self.served);
                let now = cx.wall();
                let frame = Telemetry::Frame { nth, battery_mv: battery_mv(now), taken: now.0 };
                cx.reply().send_nth(from, FRAME, nth, &frame);
            }
            Telemetry::Open { nth, until } if !self.leaves(until, cx) => {
                cx.reply().send_nth(from, OPENED, nth, &Telemetry::Opened { nth });
            }

            Telemetry::Pull { .. }
            | Telemetry::Open { .. }
            | Telemetry::Frame { .. }
            | Telemetry::Opened { .. } => {}
        }
    }

    /// Lies about the battery.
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

/// The battery's voltage: up in the sun and down in the shadow, twice an hour or so.
///
/// It depends on the time alone, so that a frame tells nothing of what the satellite went through.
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
    fn the_battery_rises_and_falls_and_knows_no_jumps() {
        let at = |second: i64| battery_mv(WallReading(second * 1_000_000_000));
        assert_eq!([at(0), at(900), at(1_800), at(-1)], [27_000, 28_800, 27_000, 27_002]);
        assert!((0..4_000).all(|second| at(second).abs_diff(at(second + 1)) <= 2));
    }
}
