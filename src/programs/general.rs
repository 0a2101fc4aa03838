//! One of the Two Generals, who must attack together or not at all, and can communicate only by messenger.
//!
//! # What it does
//! The command `war` makes the first general send a messenger. Each messenger that arrives is answered by
//! another, until the agreed number of acknowledgements has been sent. On the command `dawn`, each general
//! attacks if all expected messengers arrived or, depending on the scene, if at least one did. With zero
//! acknowledgements the first general expects none, and always attacks. Under a third rule nothing is
//! acknowledged: the first general sends all the messengers and always attacks, and the second attacks if any
//! arrived.
//!
//! # The assumption it breaks
//! That the network is reliable, and that enough acknowledgements give certainty.
//!
//! # What to look for
//! The general who sends the last messenger decides without knowing whether it arrived. One more
//! acknowledgement only moves the uncertainty to the other general.
//!
//! # Sources
//! Akkoyunlu, Ekanadham and Huber 1975, "Some Constraints and Tradeoffs in the Design of Network
//! Communications"; J. Gray, *Notes on Data Base Operating Systems* (1978), for the generals; Halpern and
//! Moses 1990, "Knowledge and Common Knowledge in a Distributed Environment", for why no number of
//! acknowledgements is enough.

use lightcone_engine::base::{Draw, Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;
use crate::recent::Recent;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "general",
    title: "General",
    effect: "coordinates an attack by messenger, with a set number of acknowledgements",
    doc: lightcone_engine::module_doc!("general.rs"),
};

/// The command that starts the Two Generals protocol. The general who receives it sends the first message.
pub const WAR: &str = "war";

/// The command that makes a general decide whether to attack.
pub const DAWN: &str = "dawn";

/// The label of a message between the generals. It is followed by the sequence number, starting at 1.
pub const MESSENGER: &str = "messenger";

/// The label of the decision to attack.
pub const ATTACK: &str = "attack";

/// The label of the decision not to attack.
pub const STAY: &str = "stay";

/// The interval between messengers when the first general sends the plan repeatedly.
const REPEAT_INTERVAL: Duration = Duration::secs(2);

/// The condition under which a general attacks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Rule {
    /// Attack if all expected messengers arrived.
    All,
    /// Attack if at least one message from the other general arrived, or if the protocol sends this general
    /// none.
    One,
    /// The first general sends the plan repeatedly, expects no replies and always attacks. The second attacks
    /// if any copy arrived.
    Repeat,
}

/// A message between the two generals.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Word {
    /// The messenger's sequence number, starting at 1.
    pub nth: u32,
}

/// A general in the Two Generals problem.
#[derive(Clone, Debug, Serialize)]
pub struct General {
    other: NodeId,
    is_first: bool,
    acknowledgements: u32,
    rule: Rule,
    /// The sequence numbers of the messages received from the other general.
    came: Vec<u32>,
    /// The sequence numbers of the messengers sent recently. Used only for display.
    #[serde(skip)]
    sent: Recent<u32>,
    /// The label of the decision to attack or stay, once it is made. Used only for display.
    #[serde(skip)]
    decision: Option<&'static str>,
}

impl General {
    /// Creates one of the Two Generals. `is_first` is true for the one who sends the opening message.
    /// `acknowledgements` is the agreed number of further messages after that one.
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

    /// Returns how many messengers this general receives if none is captured.
    fn expected_messengers(&self) -> usize {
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
            Rule::All => self.came.len() == self.expected_messengers(),
            Rule::One | Rule::Repeat => self.came.len() >= self.expected_messengers().min(1),
        }
    }

    fn send(&mut self, nth: u32, cx: &mut Context<'_>) {
        self.sent.push(nth);
        if self.rule == Rule::Repeat {
            if nth <= self.acknowledgements {
                cx.set_timer(TimerId::new("retry", nth + 1), REPEAT_INTERVAL);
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
        // With acknowledgements, odd-numbered messengers go to the second general and even-numbered ones to
        // the first.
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

    /// Simulates a Byzantine general by replacing the messenger's sequence number with a random one.
    fn forge(&self, sent: &mut Word, lie: &mut Draw) -> Option<()> {
        sent.nth = lie.between(1, 8) as u32;
        Some(())
    }

    fn card(&self, card: &mut Card) {
        card.keys("sent", self.sent.iter(), 1);
        card.keys("received", &self.came, self.expected_messengers());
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
