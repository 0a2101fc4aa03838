//! Agrees with others on yes or no, in rounds, and never waits for the last of them: that one may have crashed.
//!
//! # What it does
//! Each node begins with a value, 0 or 1. In the first half of a round it tells all others the value that it is for, and
//! listens until all others but one were heard. If more than half of all, itself included, are for one value, it backs that
//! value. In the second half it tells what it backs, and listens again. Two who back a value: it decides. One: it is for that
//! value in the next round. None: it takes 0, or tosses a coin. Who has decided takes part in one more round.
//!
//! # The assumption it breaks
//! *Latency is zero*, and with it: what is on its way for long is not coming.
//!
//! # What to look for
//! No two ever decide differently, whatever comes late. Whether they decide at all is up to who is heard first.
//!
//! # Sources
//! M. Ben-Or, *Another Advantage of Free Choice: Completely Asynchronous Agreement Protocols* (1983), its protocol for
//! crashes with one crash borne; there a coin is tossed where nobody backs a value.

use lightcone_engine::base::{Draw, Duration, NodeId, Sort};
use lightcone_engine::sim::{Actor, Card, Context, Item, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "vote",
    title: "Vote in rounds",
    effect: "agrees on yes or no using the first votes to arrive, without waiting for the rest",
    doc: lightcone_engine::module_doc!("vote.rs"),
};

/// What stands beside the word of the first half; the number is the value.
pub const FOR: &str = "for";

/// What stands beside the word of the second half; the number is the value that is backed, and there is none where none is.
pub const BACKS: &str = "backs";

/// The same where no value is backed.
pub const BACKS_NONE: &str = "backs none";

/// What stands beside a decision; the number is the value.
pub const DECIDES: &str = "decides";

/// What stands on the lane of a node whose value comes from a toss; the number is the value.
const TOSSED: &str = "coin toss:";

/// How long each half takes at least, so that those who hear each other in time stay together.
pub const HALF: Duration = Duration::millis(15);

const TALK: TimerId = TimerId::new("talk", 0);

/// What one tells the others.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Told {
    /// The round, counted from 1.
    pub round: u32,
    /// What is told.
    pub says: Says,
}

/// What is told in each half of a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Says {
    /// In the first half: the value that the node is for.
    For(u8),
    /// In the second half: the value that it backs, if it backs one.
    Backs(Option<u8>),
}

impl Told {
    /// The half of a round that it belongs to; they are ordered as they come.
    pub const fn half(self) -> (u32, bool) {
        (self.round, matches!(self.says, Says::Backs(_)))
    }
}

/// The program and its memory.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Vote {
    others: Vec<NodeId>,
    has_coin: bool,
    /// The value that it is for.
    value: u8,
    /// What it told last.
    told: Told,
    /// What it has heard and can still use: of each half the first words, one of each node.
    heard: Vec<(NodeId, Told)>,
    /// What it decided, and in which round.
    decided: Option<(u8, u32)>,
    /// Whether the present half has lasted long enough.
    is_due: bool,
}

impl Vote {
    /// A node that is for a value, 0 or 1, and votes with these others.
    pub fn new(others: Vec<NodeId>, value: u8, has_coin: bool) -> Self {
        let told = Told { round: 1, says: Says::For(value) };
        Self { others, has_coin, value, told, heard: Vec::new(), decided: None, is_due: false }
    }

    /// The round that it is in, counted from 1.
    pub const fn round(&self) -> u32 {
        self.told.round
    }

    /// The value that it is for.
    pub const fn value(&self) -> u8 {
        self.value
    }

    /// What it told last.
    pub const fn told(&self) -> Told {
        self.told
    }

    /// What it has decided.
    pub fn decided(&self) -> Option<u8> {
        self.decided.map(|(value, _)| value)
    }

    /// The others with whom it votes.
    pub fn others(&self) -> &[NodeId] {
        &self.others
    }

    /// The same node so many rounds earlier. What a vote does does not depend on how its rounds are counted.
    #[must_use]
    pub fn earlier(mut self, rounds: u32) -> Self {
        let heard = self.heard.iter_mut().map(|(_, told)| &mut told.round);
        let decided = self.decided.iter_mut().map(|(_, round)| round);
        for round in heard.chain(decided).chain([&mut self.told.round]) {
            *round = round.saturating_sub(rounds);
        }
        self
    }

    /// Whether it takes part no more: a round after it has decided.
    pub fn is_silent(&self) -> bool {
        self.decided.is_some_and(|(_, round)| self.told.round > round + 1)
    }

    /// Whether a word comes too late to be of use, or after as many others of its half as are needed.
    pub fn is_late(&self, told: Told) -> bool {
        self.is_silent()
            || told.half() < self.told.half()
            || self.heard_in(told.half()).count() >= self.enough()
    }

    /// How many others are heard in each half: all but one.
    fn enough(&self) -> usize {
        self.others.len() - 1
    }

    fn heard_in(&self, half: (u32, bool)) -> impl Iterator<Item = Says> {
        self.heard.iter().filter(move |(_, told)| told.half() == half).map(|(_, told)| told.says)
    }

    /// Keeps a word for the half that it belongs to.
    pub fn hear(&mut self, from: NodeId, told: Told) {
        let is_again = self.heard.iter().any(|(by, other)| *by == from && other.half() == told.half());
        if !is_again && !self.is_late(told) {
            self.heard.push((from, told));
            self.heard.order();
        }
    }

    /// Goes on to the next half if enough was heard in the present one, and says what to tell. `toss` gives 0 or 1, and is asked
    /// only where a coin decides.
    pub fn go_on(&mut self, toss: impl FnOnce() -> u8) -> Option<Told> {
        let half = self.told.half();
        if self.is_silent() || self.heard_in(half).count() < self.enough() {
            return None;
        }
        let all =
            |says: Says| self.heard_in(half).chain([self.told.says]).filter(|other| *other == says).count();
        let round = self.told.round;
        self.told = match self.told.says {
            Says::For(_) => {
                let is_backed = |value: &u8| all(Says::For(*value)) * 2 > self.others.len() + 1;
                Told { round, says: Says::Backs([0, 1].into_iter().find(is_backed)) }
            }
            Says::Backs(_) => {
                let backers = [0, 1].map(|value| all(Says::Backs(Some(value))));
                self.value = match backers {
                    [0, 0] if self.has_coin => toss(),
                    [_, 0] => 0,
                    _ => 1,
                };
                if backers.iter().any(|backers| *backers > 1) && self.decided.is_none() {
                    self.decided = Some((self.value, round));
                }
                Told { round: round + 1, says: Says::For(self.value) }
            }
        };
        let next = self.told.half();
        self.heard.retain(|(_, told)| told.half() >= next);
        Some(self.told).filter(|_| !self.is_silent())
    }

    fn tell(&self, cx: &mut Context<'_>) {
        let (word, number) = match self.told.says {
            Says::For(value) => (FOR, Some(value)),
            Says::Backs(Some(value)) => (BACKS, Some(value)),
            Says::Backs(None) => (BACKS_NONE, None),
        };
        for &other in &self.others {
            match number {
                Some(number) => cx.send_nth(other, word, number.into(), &self.told),
                None => cx.send(other, word, &self.told),
            }
        }
        cx.set_timer(TALK, HALF);
    }

    /// Goes on when the half has lasted long enough and enough was heard.
    fn talk(&mut self, cx: &mut Context<'_>) {
        let before = self.clone();
        let mut is_tossed = false;
        let toss = || {
            is_tossed = true;
            cx.chance("coin").below(2) as u8
        };
        let next = if self.is_due { self.go_on(toss) } else { None };
        if let Some(value) = self.decided().filter(|_| before.decided.is_none()) {
            cx.decide_nth(DECIDES, value.into());
        }
        if is_tossed || self.value != before.value {
            cx.end(FOR, u32::from(before.value));
            cx.end(TOSSED, u32::from(before.value));
            cx.begin(if is_tossed { TOSSED } else { FOR }, u32::from(self.value));
        }
        if next.is_some() {
            self.is_due = false;
            self.tell(cx);
        }
    }
}

impl Actor for Vote {
    type Message = Told;

    fn card(&self, card: &mut Card) {
        card.value("vote", u32::from(self.value));
        let backs = match self.told.says {
            Says::For(_) => None,
            Says::Backs(value) => Some(value.map_or_else(|| Item::new("none"), |it| u32::from(it).into())),
        };
        card.maybe(BACKS, backs);
        card.maybe("decision", self.decided().map(u32::from));
        card.value("round", self.round().to_string());
        // Its own message counts too.
        let heard = 1 + self.heard_in(self.told.half()).count();
        card.tally("heard", heard, self.others.len() + 1, self.enough() + 1);
    }

    fn chip(&self, sent: &Told) -> Option<Item> {
        Some(match sent.says {
            Says::For(value) => Item::new(format!("vote {value}")).coloured(value.into()),
            Says::Backs(Some(value)) => Item::new(format!("{BACKS} {value}")).coloured(value.into()),
            Says::Backs(None) => Item::new(BACKS_NONE).coloured(2),
        })
    }

    fn start(&mut self, cx: &mut Context<'_>) {
        cx.begin(FOR, u32::from(self.value));
        self.tell(cx);
    }

    fn message(&mut self, from: NodeId, message: Told, cx: &mut Context<'_>) {
        self.hear(from, message);
        self.talk(cx);
    }

    fn timer(&mut self, _: TimerId, cx: &mut Context<'_>) {
        self.is_due = true;
        self.talk(cx);
    }

    fn is_past(&self, message: &Told) -> bool {
        self.is_late(*message)
    }

    /// Lies about the value.
    fn forge(&self, sent: &mut Told, _: &mut Draw) -> Option<()> {
        match &mut sent.says {
            Says::For(value) | Says::Backs(Some(value)) => *value = u8::from(*value == 0),
            Says::Backs(none) => *none = Some(self.value),
        }
        Some(())
    }
}
