//! A satellite with many sensors, which tells what they show: one by one or all in one answer.
//!
//! # What it does
//! A question names the first sensor and how many. The answer has what each of them shows, with its number. Asking
//! changes nothing, so that a question may come twice.
//!
//! # The assumption it breaks
//! None: it answers as it is asked.
//!
//! # What to look for
//! How long an answer is by what it is written in: the compact codec writes numbers, JSON writes each field's name as
//! well, for each sensor again.
//!
//! # Sources
//! M. Fowler, *Patterns of Enterprise Application Architecture* (2002), "Remote Facade": coarse questions for calls that
//! travel.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Actor, Card, Codec, Context, Item};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "sensors",
    title: "Sensors",
    effect: "returns sensor readings, individually or in a batch",
    doc: lightcone_engine::module_doc!("sensors.rs"),
};

/// What a reader and a satellite with sensors say to each other.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Survey {
    /// What do these show?
    Ask {
        /// The first sensor, counted from 0.
        first: u32,
        /// How many, from that one on.
        count: u32,
    },
    /// This.
    Shown {
        /// One reading a sensor, in their order.
        readings: Vec<Sensed>,
    },
}

impl Survey {
    /// Sends it, labelled with its sensor, counted from 1, or with how many sensors it is about.
    pub(crate) fn send(&self, to: NodeId, cx: &mut Context<'_>) {
        let (word, number) = match self {
            Self::Ask { first, count: 1 } => ("ask", first + 1),
            Self::Ask { count, .. } => ("ask for all", *count),
            Self::Shown { readings } => match readings[..] {
                [only] => ("reply", only.sensor + 1),
                _ => ("reply with all", readings.len() as u32),
            },
        };
        cx.send_nth(to, word, number, self);
    }
}

/// What a sensor shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sensed {
    /// Which sensor, counted from 0.
    pub sensor: u32,
    /// Thousandths of a degree.
    pub temperature_milli: i32,
    /// Thousandths of a volt.
    pub voltage_milli: u32,
    /// How often it has been read since it was built.
    pub readings_taken: u32,
}

impl Sensed {
    /// What this sensor shows. It always shows the same, so that a reader's record can be checked.
    pub const fn of(sensor: u32) -> Self {
        Self {
            sensor,
            temperature_milli: 21_500 - 730 * sensor as i32,
            voltage_milli: 28_000 + 13 * sensor,
            readings_taken: 1_000 + sensor,
        }
    }
}

/// The most sensors that an answer is about, whatever a question says.
const MAX: u32 = 1_000;

/// The program and its memory.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Sensors {
    /// How many questions it answered.
    answered: u32,
    /// The codec by which its card and chips count bytes. Only they read it.
    #[serde(skip)]
    codec: Option<Codec>,
    /// The bytes of its answers. Only the card reads it.
    #[serde(skip)]
    sent: usize,
}

impl Sensors {
    /// One whose card and chips say how long its answers are in this codec.
    #[doc(hidden)]
    pub fn counting_bytes(codec: Codec) -> Self {
        Self { codec: Some(codec), ..Self::default() }
    }

    fn size(&self, answer: &Survey) -> Option<usize> {
        let mut bytes = Vec::new();
        self.codec?.encode(answer, &mut bytes);
        Some(bytes.len())
    }
}

impl Actor for Sensors {
    type Message = Survey;

    fn message(&mut self, from: NodeId, message: Survey, cx: &mut Context<'_>) {
        let Survey::Ask { first, count } = message else { return };
        self.answered += 1;
        let readings =
            (first..first.saturating_add(count.min(MAX))).map(|sensor| Sensed::of(sensor.min(MAX)));
        let answer = Survey::Shown { readings: readings.collect() };
        self.sent += self.size(&answer).unwrap_or(0);
        answer.send(from, cx.reply());
    }

    fn card(&self, card: &mut Card) {
        card.count("replies", self.answered);
        if self.codec.is_some() {
            card.value("bytes sent", self.sent.to_string());
        }
    }

    fn chip(&self, sent: &Survey) -> Option<Item> {
        let (Survey::Shown { readings }, size) = (sent, self.size(sent)?) else { return None };
        Some(Item::new(match readings[..] {
            [only] => format!("reply {}: {size} B", only.sensor.saturating_add(1)),
            _ => format!("{} readings: {size} B", readings.len()),
        }))
    }
}
