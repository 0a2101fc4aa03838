//! Flooding consensus in synchronous rounds.
//!
//! # What it does
//! On command, each node sends all others the values that it knows, initially just its own. At the round's
//! deadline, it sends what it knows by then. After this second round, it decides on the smallest value that
//! it has seen. A message that arrives after its round has ended is ignored.
//!
//! # The assumption it breaks
//! *Latency is zero*: a message that has not arrived by the deadline was never sent.
//!
//! # What to look for
//! With bounded delays, two rounds tolerate one crash, because any node that received part of an interrupted
//! broadcast passes it on. Without a bound, three late messages do as much harm as a lie.
//!
//! # Sources
//! N. Lynch, *Distributed Algorithms* (1996), section 6.2: FloodSet, which needs f + 1 rounds to tolerate f
//! crashes.

use lightcone_engine::base::{Draw, Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "flood",
    title: "Rounds and deadlines",
    effect: "broadcasts all known values in two rounds, then picks the smallest",
    doc: lightcone_engine::module_doc!("flood.rs"),
};

/// The command that starts the first round.
pub const BEGIN: &str = "begin";

/// The label of a decision. It is followed by the decided value.
pub const DECIDES: &str = "decides";

/// The number of rounds, which is one more than the number of tolerated crashes.
const ROUNDS: u32 = 2;

const DEADLINE: TimerId = TimerId::new("time is up", 0);

/// A node's message for one round, which says which of the values 0 and 1 the node has seen.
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

/// A node that runs the FloodSet consensus algorithm.
#[derive(Clone, Debug, Serialize)]
pub struct Flood {
    others: Vec<NodeId>,
    length: Duration,
    known: Known,
}

impl Flood {
    /// Creates a node that proposes `value` (0 or 1). Each round lasts for `length`.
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

    /// Simulates a Byzantine node that tries to split the decision. It hides the value 0 until the last round
    /// and then sends it to only some nodes, too late for them to tell the others.
    fn forge(&self, sent: &mut Known, lie: &mut Draw) -> Option<()> {
        sent.values = if sent.round == ROUNDS && lie.below(2) == 0 { [true, false] } else { [false, true] };
        Some(())
    }
}
