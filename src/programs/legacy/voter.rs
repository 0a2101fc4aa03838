//! A voter that accepts either the first of several sensors' readings, or the one that most of them report.
//!
//! # What it does
//! In each round, every sensor sends its reading to the voter. The voter accepts the first value that
//! arrives, or waits until a set number of sensors agree.
//!
//! # The assumption it breaks
//! *Nodes don't lie*: a node that replies knows the truth, and reports it.
//!
//! # What to look for
//! With one liar among three sensors, the two that agree are right. With two colluding liars, they are wrong.
//!
//! # Sources
//! R. Lyons and W. Vanderkulk, *The Use of Triple-Modular Redundancy to Improve Computer Reliability* (1962).

use std::collections::BTreeMap;

use lightcone_engine::base::{Draw, Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "voter",
    title: "Voter and sensors",
    effect: "accepts a value from one sensor, or a value that several agree on",
    doc: lightcone_engine::module_doc!("voter.rs"),
};

/// The label of a sensor reading. It is followed by the round number.
pub const READING: &str = "reading";

/// The label of the voter's decision. It is followed by the accepted value.
pub const BELIEVES: &str = "believes";

/// A sensor's report for one round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reading {
    /// The round number, starting at 1.
    pub round: u32,
    /// The measured value.
    pub value: u32,
}

/// Returns the true value that every sensor measures in `round`.
pub const fn truth(round: u32) -> u32 {
    round * 10
}

const ROUND: TimerId = TimerId::new("round", 0);

/// A sensor that sends its reading to the voter once per round.
#[derive(Clone, Debug, Serialize)]
pub struct Sensor {
    voter: NodeId,
    every: Duration,
    rounds: u32,
}

impl Sensor {
    /// Creates a sensor that reports to `voter` at the interval `every`.
    pub fn new(voter: NodeId, every: Duration) -> Self {
        Self { voter, every, rounds: 0 }
    }
}

impl Actor for Sensor {
    type Message = Reading;

    fn start(&mut self, cx: &mut Context<'_>) {
        cx.set_timer(ROUND, self.every);
    }

    fn message(&mut self, _: NodeId, _: Reading, _: &mut Context<'_>) {}

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        self.rounds += 1;
        let round = self.rounds;
        cx.send_nth(self.voter, READING, round, &Reading { round, value: truth(round) });
        cx.set_timer(timer, self.every);
    }

    /// Simulates a Byzantine sensor by adding a random amount to its reading.
    fn forge(&self, sent: &mut Reading, lie: &mut Draw) -> Option<()> {
        sent.value = sent.value.saturating_add(lie.between(1, 1_000) as u32);
        Some(())
    }

    fn card(&self, card: &mut Card) {
        card.maybe("reads", (self.rounds > 0).then(|| truth(self.rounds)));
    }

    fn chip(&self, sent: &Reading) -> Option<Item> {
        Some(sent.value.into())
    }
}

/// A node that accepts a reading once enough sensors agree on it.
#[derive(Clone, Debug, Serialize)]
pub struct Voter {
    /// The number of sensors that must report the same value.
    agree: usize,
    /// Each sensor's reading, for each undecided round.
    said: BTreeMap<u32, BTreeMap<NodeId, u32>>,
    /// The latest decided round. Readings for this or an earlier round are ignored.
    decided: u32,
    /// The last accepted value. Used only for display.
    #[serde(skip)]
    believed: Option<u32>,
}

impl Voter {
    /// Creates a voter that accepts a value once `agree` sensors have reported it.
    pub fn new(agree: usize) -> Self {
        Self { agree, said: BTreeMap::new(), decided: 0, believed: None }
    }
}

impl Actor for Voter {
    type Message = Reading;

    fn message(&mut self, from: NodeId, message: Reading, cx: &mut Context<'_>) {
        let Reading { round, value } = message;
        if round <= self.decided {
            return;
        }
        let said = self.said.entry(round).or_default();
        said.insert(from, value);
        if said.values().filter(|other| **other == value).count() >= self.agree {
            cx.decide_nth(BELIEVES, value);
            self.decided = round;
            self.believed = Some(value);
            self.said.retain(|later, _| *later > round);
        }
    }

    fn card(&self, card: &mut Card) {
        card.maybe(BELIEVES, self.believed);
        card.keys("heard", self.said.values().next().into_iter().flat_map(BTreeMap::values), self.agree);
    }
}
