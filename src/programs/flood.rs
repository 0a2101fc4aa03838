//! Agrees by telling all that it knows, in as many rounds as it takes, each of which ends by the clock.
//!
//! # What it does
//! When it is told to begin, each node tells all others the values that it knows: at first its own. When the time for the round
//! is up, it tells what it knows by then, once more. When that round is over as well, it decides the smallest value that it has
//! heard of. A word that comes after its round is over does not count.
//!
//! # The assumption it breaks
//! *Latency is zero*: a word that has not come by the deadline was never sent.
//!
//! # What to look for
//! With a bound on time two rounds bear one crash: whoever was told half of it tells it on. Without one, three late words are as
//! bad as a lie.
//!
//! # Sources
//! N. Lynch, *Distributed Algorithms* (1996), section 6.2: FloodSet, which takes one round more than nodes may crash.

use lightcone_engine::base::{Draw, Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "flood",
    title: "Rounds and deadlines",
    effect: "broadcasts all known values in two rounds, then picks the smallest",
    doc: lightcone_engine::module_doc!("flood.rs"),
};

/// The order to begin.
pub const BEGIN: &str = "begin";

/// What stands beside a decision; the number is the value.
pub const DECIDES: &str = "decides";

/// One more than nodes may crash.
const ROUNDS: u32 = 2;

const DEADLINE: TimerId = TimerId::new("time is up", 0);

/// What one tells in a round: which of the values 0 and 1 it knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Known {
    round: u32,
    values: [bool; 2],
}

impl Known {
    fn smallest(self) -> u32 {
        u32::from(!self.values[0])
    }
}

/// The program and its memory.
#[derive(Clone, Debug, Serialize)]
pub struct Flood {
    others: Vec<NodeId>,
    length: Duration,
    known: Known,
}

impl Flood {
    /// A node with a value, 0 or 1, whose rounds last so long.
    pub fn new(others: Vec<NodeId>, value: u8, length: Duration) -> Self {
        Self { others, length, known: Known { round: 0, values: [value == 0, value == 1] } }
    }

    fn next_round(&mut self, cx: &mut Context<'_>) {
        self.known.round += 1;

        if self.known.round > ROUNDS {
            return cx.decide_nth(DECIDES, self.known.smallest());
        }
        let word = match self.known.values {
            [true, true] => "knows both",
            [true, false] => "knows 0",
            _ => "knows 1",
        };
        self.others.iter().for_each(|to| cx.send(*to, word, &self.known));
        cx.set_timer(DEADLINE, self.length);
    }
}

impl Actor for Flood {
    type Message = Known;

    fn card(&self, card: &mut Card) {
        let known = self.known;
        card.slots(
            "knows",
            (0_u32..).zip(known.values).map(|(value, is_known)| is_known.then(|| value.into())),
        );
        card.timer("deadline", &DEADLINE);
        card.maybe("decision", (known.round > ROUNDS).then(|| known.smallest()));
    }

    fn chip(&self, sent: &Known) -> Option<Item> {
        let values =
            if sent.values == [true, true] { "0, 1".to_owned() } else { sent.smallest().to_string() };
        Some(Item::new(format!("knows {values}")).coloured(sent.smallest()))
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        if order.what.as_str() == BEGIN && self.known.round == 0 {
            self.next_round(cx);
        }
    }

    fn message(&mut self, _: NodeId, message: Known, _: &mut Context<'_>) {
        if message.round == self.known.round {
            self.known.values = [0, 1].map(|value| self.known.values[value] || message.values[value]);
        }
    }

    fn timer(&mut self, _: TimerId, cx: &mut Context<'_>) {
        self.next_round(cx);
    }

    /// Knows of no 0 until the last round, and then tells it to some alone, who can't pass it on any more.
    fn forge(&self, sent: &mut Known, lie: &mut Draw) -> Option<()> {
        sent.values = if sent.round == ROUNDS && lie.below(2) == 0 { [true, false] } else { [false, true] };
        Some(())
    }
}
