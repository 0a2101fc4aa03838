//! Binary consensus in rounds. A node never waits for the last of its peers, which may have crashed.
//!
//! # What it does
//! Each node starts with the value 0 or 1. In the first phase of a round, it sends its value to all peers and
//! waits for all but one of theirs. If more than half of all nodes, counting itself, voted for one value, it
//! *backs* that value. In the second phase, it announces what it backs and waits again. If two nodes back a
//! value, it decides on that value. If one does, it adopts the value for the next round. If none does, it
//! takes 0 or tosses a coin. A node that has decided takes part in one more round.
//!
//! # The assumption it breaks
//! *Latency is zero*, and so a message that takes long will never arrive.
//!
//! # What to look for
//! No two nodes ever decide differently, however late messages are. Whether they decide at all depends on the
//! order of arrival.
//!
//! # Sources
//! M. Ben-Or, *Another Advantage of Free Choice: Completely Asynchronous Agreement Protocols* (1983): the
//! protocol for crash faults, tolerating one crash. The original always tosses a coin when no value is
//! backed.

use lightcone_engine::base::{Draw, Duration, NodeId, Sort};
use lightcone_engine::sim::{Actor, Card, Context, Item, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "vote",
    title: "Vote in rounds",
    effect: "agrees on yes or no using the first votes to arrive, without waiting for the rest",
    doc: lightcone_engine::module_doc!("vote.rs"),
};

/// The label of a vote in the first phase of a round. It is followed by the value.
pub const FOR: &str = "for";

/// The label of a message saying that its sender saw a majority vote for a value in this round's first phase.
/// It is followed by that value.
pub const BACKS: &str = "backs";

/// The label of a message saying that its sender saw no majority for either value in this round's first
/// phase.
pub const BACKS_NONE: &str = "backs none";

/// The label of a decision. It is followed by the decided value.
pub const DECIDES: &str = "decides";

/// The label shown along a node's timeline while it votes for a randomly chosen value. It is followed by that
/// value.
const TOSSED: &str = "coin toss:";

/// The minimum duration of each of a round's two phases, which keeps nodes in step when messages arrive on
/// time.
pub const HALF: Duration = Duration::millis(15);

const PHASE_TIMER: TimerId = TimerId::new("talk", 0);

/// A message of Ben-Or's consensus protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Told {
    /// The round number, starting at 1.
    pub round: u32,
    /// The message's content: a vote in the round's first phase, or in the second phase the majority value
    /// that the sender saw.
    pub says: Says,
}

/// The content of a consensus message in either phase of a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Says {
    /// A first-phase vote for the sender's current value.
    For(u8),
    /// A second-phase message with the value for which the sender saw a majority, if any.
    Backs(Option<u8>),
}

impl Told {
    /// Returns the message's round number and whether it belongs to the second phase. These tuples sort
    /// chronologically.
    pub const fn half(self) -> (u32, bool) {
        (self.round, matches!(self.says, Says::Backs(_)))
    }
}

/// A node that runs Ben-Or's binary consensus protocol.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Vote {
    others: Vec<NodeId>,
    has_coin: bool,
    /// The value that this node currently votes for.
    value: u8,
    /// The last message that this node broadcast.
    told: Told,
    /// The messages received for the current phase or a later one, as (sender, message). A phase keeps at
    /// most one message per sender, and ignores further messages once it has enough.
    heard: Vec<(NodeId, Told)>,
    /// The decided value and the round of the decision, or `None` if undecided.
    decided: Option<(u8, u32)>,
    /// Whether the current phase has lasted for its minimum duration.
    is_due: bool,
}

impl Vote {
    /// Creates a node with the given initial `value` (0 or 1) and the peers `others`.
    pub fn new(others: Vec<NodeId>, value: u8, has_coin: bool) -> Self {
        let told = Told { round: 1, says: Says::For(value) };
        Self { others, has_coin, value, told, heard: Vec::new(), decided: None, is_due: false }
    }

    /// Returns the current round number, starting at 1.
    pub const fn round(&self) -> u32 {
        self.told.round
    }

    /// Returns the value that this node currently votes for.
    pub const fn value(&self) -> u8 {
        self.value
    }

    /// Returns the last message that this node broadcast.
    pub const fn told(&self) -> Told {
        self.told
    }

    /// Returns the decided value, or `None` if the node is undecided.
    pub fn decided(&self) -> Option<u8> {
        self.decided.map(|(value, _)| value)
    }

    /// Returns the other nodes that take part in the vote.
    pub fn others(&self) -> &[NodeId] {
        &self.others
    }

    /// Subtracts `rounds` from all round numbers in the node's state. The protocol's behaviour does not
    /// depend on where the numbering starts.
    #[must_use]
    pub fn earlier(mut self, rounds: u32) -> Self {
        let heard = self.heard.iter_mut().map(|(_, told)| &mut told.round);
        let decided = self.decided.iter_mut().map(|(_, round)| round);
        for round in heard.chain(decided).chain([&mut self.told.round]) {
            *round = round.saturating_sub(rounds);
        }
        self
    }

    /// Returns whether the node has stopped participating, which it does one round after deciding.
    pub fn is_silent(&self) -> bool {
        self.decided.is_some_and(|(_, round)| self.told.round > round + 1)
    }

    /// Returns whether `message` comes too late to count. That is so if its protocol phase is over, if that
    /// phase already has enough messages, or if this node has stopped.
    pub fn is_late(&self, message: Told) -> bool {
        self.is_silent()
            || message.half() < self.told.half()
            || self.heard_in(message.half()).count() >= self.peers_needed()
    }

    /// Returns how many peers must be heard from before a protocol phase can end. This is all but one,
    /// because one may have crashed.
    fn peers_needed(&self) -> usize {
        self.others.len() - 1
    }

    fn heard_in(&self, half: (u32, bool)) -> impl Iterator<Item = Says> {
        self.heard.iter().filter(move |(_, told)| told.half() == half).map(|(_, told)| told.says)
    }

    /// Stores a received message for its phase, unless it is a duplicate or no longer needed.
    pub fn hear(&mut self, from: NodeId, message: Told) {
        let is_again = self.heard.iter().any(|(by, other)| *by == from && other.half() == message.half());
        if !is_again && !self.is_late(message) {
            self.heard.push((from, message));
            self.heard.order();
        }
    }

    /// Advances to the next phase if enough messages have arrived, and returns the message to broadcast.
    /// `toss` must return 0 or 1, and is called only if a coin toss is needed.
    pub fn go_on(&mut self, toss: impl FnOnce() -> u8) -> Option<Told> {
        let half = self.told.half();
        if self.is_silent() || self.heard_in(half).count() < self.peers_needed() {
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
        (!self.is_silent()).then_some(self.told)
    }

    fn announce(&self, cx: &mut Context<'_>) {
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
        cx.set_timer(PHASE_TIMER, HALF);
    }

    /// Ends the current phase once its minimum duration has passed and enough messages have arrived.
    fn try_advance(&mut self, cx: &mut Context<'_>) {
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
            self.announce(cx);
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
        // The node's own message counts too.
        let heard = 1 + self.heard_in(self.told.half()).count();
        card.tally("heard", heard, self.others.len() + 1, self.peers_needed() + 1);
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
        self.announce(cx);
    }

    fn message(&mut self, from: NodeId, message: Told, cx: &mut Context<'_>) {
        self.hear(from, message);
        self.try_advance(cx);
    }

    fn timer(&mut self, _: TimerId, cx: &mut Context<'_>) {
        self.is_due = true;
        self.try_advance(cx);
    }

    fn is_past(&self, message: &Told) -> bool {
        self.is_late(*message)
    }

    /// Simulates a Byzantine node by flipping the value (0 or 1) in an outgoing message. A message that
    /// reports no majority is changed to claim one for this node's value.
    fn forge(&self, sent: &mut Told, _: &mut Draw) -> Option<()> {
        match &mut sent.says {
            Says::For(value) | Says::Backs(Some(value)) => *value = u8::from(*value == 0),
            Says::Backs(none) => *none = Some(self.value),
        }
        Some(())
    }
}
