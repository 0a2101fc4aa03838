//! Reads all sensors of a satellite: sequentially, in parallel, or in one batch.
//!
//! # What it does
//! The command `read` gives the number of sensors. The reader requests them one after another, sends all the
//! requests at once, or asks for everything in one request. A request that times out is repeated unchanged.
//!
//! # The assumption it breaks
//! That a remote call costs as little as a function call. A loop of remote calls is a loop of round trips.
//!
//! # What to look for
//! When the last reading arrives. Sequential requests take one round trip per sensor. Parallel requests take
//! one round trip, but just as many messages. A batch takes one round trip and one request, but loses
//! everything if its reply is lost.
//!
//! # Sources
//! J. Dean, *Numbers Everyone Should Know* (2009), for the cost of a round trip. Batching in databases: "N +
//! 1 queries".

use std::collections::BTreeSet;

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId};
use serde::Serialize;

use crate::ProgramEntry;
use crate::sensors::{Sensed, Survey};

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "reader",
    title: "Reader",
    effect: "requests readings one by one, pipelined or in a batch",
    doc: lightcone_engine::module_doc!("reader.rs"),
};

/// The command to read the sensors. Its argument is the number of sensors.
pub const READ: &str = "read";

/// The label of the event recorded when the last sensor reading arrives.
pub const ALL_READ: &str = "has all";

const AGAIN: TimerId = TimerId::new("retry", 0);

/// The strategy for requesting many sensor readings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Manner {
    /// Request one sensor at a time, waiting for each reply.
    InTurn,
    /// Send a separate request for every sensor, without waiting for replies.
    AtOnce,
    /// Request all sensors in one message.
    Batch,
}

/// A client that reads all sensors of a satellite.
#[derive(Clone, Debug, Serialize)]
pub struct Reader {
    satellite: NodeId,
    manner: Manner,
    patience: Duration,
    /// The number of sensors to read.
    wanted: u32,
    /// Each sensor's reading, or `None` if it has not arrived.
    known: Vec<Option<Sensed>>,
}

impl Reader {
    /// Creates a client that reads the sensors of `satellite`, and retries after `timeout`.
    pub fn new(satellite: NodeId, manner: Manner, timeout: Duration) -> Self {
        Self { satellite, manner, patience: timeout, wanted: 0, known: Vec::new() }
    }

    /// Requests the missing readings. `is_again` marks the requests as retries.
    fn request_missing(&self, is_again: bool, cx: &mut Context<'_>) {
        let missing: BTreeSet<u32> =
            (0..self.wanted).filter(|&sensor| self.known[sensor as usize].is_none()).collect();
        let mut send = |first, count| Survey::Ask { first, count }.send(self.satellite, cx.again(is_again));
        match (missing.first(), self.manner) {
            (None, _) => return cx.cancel_timer(AGAIN),
            (Some(&first), Manner::InTurn) => send(first, 1),
            (Some(_), Manner::AtOnce) => missing.iter().for_each(|&sensor| send(sensor, 1)),
            (Some(_), Manner::Batch) => send(0, self.wanted),
        }
        cx.set_timer(AGAIN, self.patience);
    }
}

impl Actor for Reader {
    type Message = Survey;

    fn message(&mut self, _: NodeId, message: Survey, cx: &mut Context<'_>) {
        let Survey::Shown { readings } = message else { return };
        let before = self.known.iter().flatten().count();
        for reading in readings {
            if let Some(place) = self.known.get_mut(reading.sensor as usize) {
                *place = Some(reading);
            }
        }
        let after = self.known.iter().flatten().count();
        if after == before {
            return;
        }
        if after == self.known.len() {
            cx.decide_nth(ALL_READ, self.wanted);
        }
        if after == self.known.len() || self.manner == Manner::InTurn {
            self.request_missing(false, cx);
        }
    }

    fn timer(&mut self, _: TimerId, cx: &mut Context<'_>) {
        self.request_missing(true, cx);
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        let Ok(wanted) = u32::try_from(order.number) else { return };
        if order.what == READ {
            self.wanted = wanted;
            self.known = vec![None; wanted as usize];
            self.request_missing(false, cx);
        }
    }

    fn card(&self, card: &mut Card) {
        let known = self.known.iter().flatten().count();
        card.maybe("has", (self.wanted > 0).then(|| format!("{known} of {}", self.wanted)));
        card.slots("readings", self.known.iter().map(|it| it.map(|it| Item::from(it.sensor + 1))));
        card.timer("timeout", &AGAIN);
    }
}
