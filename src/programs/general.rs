//! A general who wants to attack together with another or not at all, and can only send messengers.
//!
//! # What it does
//! An order `war` makes the first general send a messenger. Each messenger that comes is answered by another, until
//! as many acknowledgements were sent as both have agreed on. At the order `dawn` each decides by what came: either
//! every messenger that was due to it must have come, or one of them, as the scene has it. The first general, to
//! whom none is due when there are no acknowledgements, attacks then in any case. Under a third rule nobody acknowledges:
//! the first general sends every messenger and attacks in any case, and the second attacks if one came.
//!
//! # The assumption it breaks
//! The network is reliable, and with it: enough acknowledgements make certain.
//!
//! # What to look for
//! Whoever sends the last messenger decides without knowing whether it came. One more acknowledgement makes another
//! the last, and moves the doubt to the other hill.
//!
//! # Sources
//! Akkoyunlu, Ekanadham and Huber 1975, "Some Constraints and Tradeoffs in the Design of Network Communications";
//! J. Gray, *Notes on Data Base Operating Systems* (1978), for the generals; Halpern and Moses 1990, "Knowledge and
//! Common Knowledge in a Distributed Environment", for why no number is enough.

use lightcone_engine::base::{Draw, Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;
use crate::recent::Recent;

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "general",
    title: "General",
    effect: "coordinates an attack by messenger, with a set number of acknowledgements",
    doc: lightcone_engine::module_doc!("general.rs"),
};

/// The order to begin.
pub const WAR: &str = "war";

/// The order to decide.
pub const DAWN: &str = "dawn";

/// What stands beside the sending and the receiving of a messenger; the number says which it is, counted from 1.
pub const MESSENGER: &str = "messenger";

/// What stands beside the decision to attack.
pub const ATTACK: &str = "attack";

/// What stands beside the decision not to.
pub const STAY: &str = "stay";

/// The time between two messengers that repeat the plan.
const APART: Duration = Duration::secs(2);

/// When a general attacks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Rule {
    /// If every messenger that was due came.
    All,
    /// If one of those that were due came.
    One,
    /// The first general sends all messengers and attacks in any case; the second, if one of them came.
    Repeat,
}

/// What a messenger carries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Word {
    /// Which messenger it is, counted from 1.
    pub nth: u32,
}

/// The program and its memory.
#[derive(Clone, Debug, Serialize)]
pub struct General {
    other: NodeId,
    is_first: bool,
    acknowledgements: u32,
    rule: Rule,
    /// The numbers of the messengers that came.
    came: Vec<u32>,
    /// The numbers of the messengers that it sent. Only the card reads it.
    #[serde(skip)]
    sent: Recent<u32>,
    /// What it decided at dawn. Only the card reads it.
    #[serde(skip)]
    decision: Option<&'static str>,
}

impl General {
    /// The first or the second general, who have agreed on so many acknowledgements.
    pub fn new(other: NodeId, is_first: bool, acknowledgements: u32, rule: Rule) -> Self {
        Self {
            other,
            is_first,
            acknowledgements,
            rule,
            came: Vec::new(),
            sent: Recent::default(),
            decision: None,
        }
    }

    /// How many messengers are due to it if none is captured.
    fn due(&self) -> usize {
        let all = self.acknowledgements as usize + 1;
        match (self.rule, self.is_first) {
            (Rule::Repeat, true) => 0,
            (Rule::Repeat, false) => all,
            (Rule::All | Rule::One, true) => all / 2,
            (Rule::All | Rule::One, false) => all.div_ceil(2),
        }
    }

    fn attacks(&self) -> bool {
        match self.rule {
            Rule::All => self.came.len() == self.due(),
            Rule::One | Rule::Repeat => self.came.len() >= self.due().min(1),
        }
    }

    fn send(&mut self, nth: u32, cx: &mut Context<'_>) {
        self.sent.push(nth);
        if self.rule == Rule::Repeat {
            if nth <= self.acknowledgements {
                cx.set_timer(TimerId::new("retry", nth + 1), APART);
            }
        } else if nth > 1 {
            cx.reply();
        }
        cx.send_nth(self.other, MESSENGER, nth, &Word { nth });
    }
}

impl Actor for General {
    type Message = Word;

    fn message(&mut self, _: NodeId, message: Word, cx: &mut Context<'_>) {
        let Word { nth } = message;
        // Where they acknowledge, the odd ones go to the second general and the even ones to the first.
        let is_answered = self.rule != Rule::Repeat;
        let is_for_first = is_answered && nth % 2 == 0;
        let is_due = nth > 0 && nth <= self.acknowledgements + 1 && is_for_first == self.is_first;
        if is_due && !self.came.contains(&nth) {
            self.came.push(nth);
            if is_answered && nth <= self.acknowledgements {
                self.send(nth + 1, cx);
            }
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        self.send(timer.nth, cx);
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        match order.what.as_str() {
            WAR => self.send(1, cx),
            DAWN => {
                let decision = if self.attacks() { ATTACK } else { STAY };
                self.decision = Some(decision);
                cx.decide(decision);
            }
            _ => {}
        }
    }

    /// Lies about which messenger it is.
    fn forge(&self, sent: &mut Word, lie: &mut Draw) -> Option<()> {
        sent.nth = lie.between(1, 8) as u32;
        Some(())
    }

    fn card(&self, card: &mut Card) {
        card.keys("sent", self.sent.iter(), 1);
        card.keys("received", &self.came, self.due());
        card.maybe("at dawn", self.decision.map(|it| if it == ATTACK { "attacks" } else { "holds back" }));
    }

    fn chip(&self, sent: &Word) -> Option<Item> {
        let says = match sent.nth {
            nth if nth <= 1 || self.rule == Rule::Repeat => "at dawn".to_owned(),
            2 => "agreed".to_owned(),
            nth => format!("got {}", nth - 1),
        };
        Some(Item::new(format!("{}: {says}", sent.nth)).coloured(sent.nth))
    }
}
