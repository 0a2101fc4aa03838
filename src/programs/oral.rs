//! Passes an order on by word of mouth, and does what most say that it was.
//!
//! # What it does
//! A commander tells every lieutenant its order: burn, or stay. Each lieutenant tells the others what it was told. When the
//! time for that is over, each does what most have said, the commander's own word included; a tie means *stay*, and so does
//! silence. Where orders are signed, a lieutenant believes only what the commander has signed, and does it if there is exactly
//! one such order. A liar says to each what it wants.
//!
//! # The assumption it breaks
//! *Nodes don't lie*: what one says that it was told, it was told.
//!
//! # What to look for
//! A lieutenant hears two words that differ. Who has lied, the commander or the other lieutenant?
//!
//! # Sources
//! L. Lamport, R. Shostak and M. Pease, *The Byzantine Generals Problem* (1982): its algorithms OM(1) and SM(1). The signature is
//! that of L. Lamport, *Constructing Digital Signatures from a One-Way Function* (1979): who signs one of two orders shows one
//! of two secrets whose hashes all others know.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_engine::base::{Draw, Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::ProgramEntry;

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "oral",
    title: "Generals by word of mouth",
    effect: "follows the commander's order as reported by the majority",
    doc: lightcone_engine::module_doc!("oral.rs"),
};

/// The order to the commander to speak.
pub const SPEAK: &str = "speak";

/// What is done, and what stands beside it, beside the commander's word and beside the decision.
pub const DOES: [&str; 2] = ["stay", "burn"];

/// What stands beside a word that is passed on.
pub const HEARD: [&str; 2] = ["C: stay", "C: burn"];

/// The same where the commander's signature is shown with it.
const SIGNED: [&str; 2] = ["stay, signed", "burn, signed"];
const HEARD_SIGNED: [&str; 2] = ["C signed stay", "C signed burn"];

const DAWN: TimerId = TimerId::new("time is up", 0);

/// A secret that proves an order, or its hash.
type Secret = [u8; 32];

/// What one tells another: the order, and what proves it where orders are signed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Told {
    /// Whether to burn.
    pub burns: bool,
    proof: Option<Secret>,
}

impl Told {
    fn is_proven(&self) -> bool {
        self.proof.as_ref().is_some_and(|proof| hash(proof) == hash(&secret(self.burns)))
    }
}

/// What the generals have agreed on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Pact {
    /// The commander. Its lieutenants are the nodes after it.
    pub commander: NodeId,
    /// How many lieutenants there are.
    pub lieutenants: u16,
    /// Whether the commander signs its orders.
    pub is_signed: bool,
    /// Whether lieutenants do what the commander has told them, whatever the others say.
    pub trusts: bool,
    /// After how long each lieutenant decides.
    pub until: Duration,
}

/// The program and its memory.
#[derive(Clone, Debug, Serialize)]
pub struct Oral {
    me: NodeId,
    pact: Pact,
    /// The commander's order.
    burns: bool,
    /// What a liar says to each other, in their order: an order, or nothing. `None` for who is honest.
    lie: Option<Vec<Option<bool>>>,
    /// What each has told it first.
    heard: BTreeMap<NodeId, bool>,
    /// Which orders were proven.
    proven: [bool; 2],
    /// What it did when the time was up. Only the card reads it.
    #[serde(skip)]
    did: Option<bool>,
    /// Whose word came after that, and did not count. Only the card reads it.
    #[serde(skip)]
    late: BTreeSet<NodeId>,
}

/// An order in its colour.
fn item(burns: bool) -> Item {
    Item::from(DOES[usize::from(burns)]).coloured(burns.into())
}

/// The commander's secret for an order.
fn secret(burns: bool) -> Secret {
    Sha256::digest(if burns { "the order to burn" } else { "the order to stay" }).into()
}

/// What all know of it.
fn hash(secret: &Secret) -> Secret {
    Sha256::digest(secret).into()
}

impl Oral {
    /// The node `me` of a pact, whose commander orders to burn or to stay. A liar says `lie` instead of the truth.
    pub fn new(me: NodeId, pact: Pact, burns: bool, lie: Option<Vec<Option<bool>>>) -> Self {
        Self {
            me,
            pact,
            burns,
            lie,
            heard: BTreeMap::new(),
            proven: [false; 2],
            did: None,
            late: BTreeSet::new(),
        }
    }

    fn commands(&self) -> bool {
        self.me == self.pact.commander
    }

    /// What it tells whom: the commander its order, a lieutenant what the commander has told it.
    pub fn tells(&self) -> Vec<(NodeId, Told)> {
        let commander = self.pact.commander;
        let honest = if self.commands() { Some(self.burns) } else { self.heard.get(&commander).copied() };
        let others = (1..=self.pact.lieutenants).map(|nth| NodeId(commander.0 + nth));
        let others = others.filter(|other| *other != self.me);
        let says = |nth: usize| self.lie.as_ref().map_or(honest, |lie| lie.get(nth).copied().flatten());
        // Only the commander can sign both orders. A lieutenant has what it was shown.
        let can_prove = |burns: bool| self.commands() || self.proven[usize::from(burns)];
        let told = |burns: bool| Told {
            burns,
            proof: Some(secret(burns)).filter(|_| self.pact.is_signed && can_prove(burns)),
        };
        others.enumerate().filter_map(|(nth, to)| Some((to, told(says(nth)?)))).collect()
    }

    /// Notes what it is told, and says whether that is the commander's word, which is to be passed on.
    pub fn hear(&mut self, from: NodeId, told: &Told) -> bool {
        let is_proven = told.is_proven();
        if self.pact.is_signed && !is_proven || self.heard.contains_key(&from) {
            return false;
        }
        self.proven[usize::from(told.burns)] |= is_proven;
        self.heard.insert(from, told.burns);
        from == self.pact.commander
    }

    /// What it does when the time is up: whether it burns.
    pub fn does(&self) -> bool {
        let for_it = self.heard.values().filter(|burns| **burns).count();
        match (self.pact.is_signed, self.pact.trusts) {
            (true, _) => self.proven == [false, true],
            (false, true) => self.heard.get(&self.pact.commander) == Some(&true),
            (false, false) => for_it * 2 > usize::from(self.pact.lieutenants),
        }
    }

    fn tell(&self, cx: &mut Context<'_>) {
        for (to, told) in self.tells() {
            let words = match (self.commands(), told.proof.is_some()) {
                (true, false) => DOES,
                (true, true) => SIGNED,
                (false, false) => HEARD,
                (false, true) => HEARD_SIGNED,
            };
            cx.send(to, words[usize::from(told.burns)], &told);
        }
    }
}

impl Actor for Oral {
    type Message = Told;

    fn card(&self, card: &mut Card) {
        let commander = self.pact.commander;
        if self.commands() {
            let orders = self.tells().into_iter().map(|(_, told)| item(told.burns));
            return card.keys("orders", orders, self.pact.lieutenants.into());
        }
        let vote = |(from, burns): (&NodeId, &bool)| match self.late.contains(from) {
            true => Item::from("late").wrong(true),
            false => item(*burns),
        };
        card.maybe("order", self.heard.get_key_value(&commander).map(vote));
        let relayed = self.heard.iter().filter(|(from, _)| **from != commander).map(vote);
        card.keys("others heard", relayed, usize::from(self.pact.lieutenants).saturating_sub(1));
        card.maybe("decision", self.did.map(item));
        card.timer("deadline", &DAWN);
    }

    fn chip(&self, sent: &Told) -> Option<Item> {
        let heard = if self.commands() { "" } else { "heard " };
        let signed = if sent.is_proven() { ", signed" } else { "" };
        Some(Item::new(format!("{heard}{}{signed}", item(sent.burns).text)).coloured(sent.burns.into()))
    }

    fn start(&mut self, cx: &mut Context<'_>) {
        if self.lie.is_some() {
            cx.begin("lies", None);
        } else if !self.commands() {
            cx.set_timer(DAWN, self.pact.until);
        }
    }

    fn message(&mut self, from: NodeId, message: Told, cx: &mut Context<'_>) {
        if self.did.is_some() && !self.heard.contains_key(&from) {
            self.late.insert(from);
        }
        if self.hear(from, &message) && !self.commands() {
            self.tell(cx);
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        if order.what.as_str() == SPEAK && self.commands() {
            self.tell(cx);
        }
    }

    fn timer(&mut self, _: TimerId, cx: &mut Context<'_>) {
        self.did = Some(self.does());
        cx.decide(DOES[usize::from(self.does())]);
    }

    /// Says the contrary, which it can't prove.
    fn forge(&self, sent: &mut Told, _: &mut Draw) -> Option<()> {
        sent.burns = !sent.burns;
        Some(())
    }
}
