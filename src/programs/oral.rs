//! Byzantine agreement with oral or signed messages.
//!
//! # What it does
//! A commander sends every lieutenant an order: *burn* or *stay*. Each lieutenant relays the order to the
//! others. At the deadline, each follows the majority of the messages, including the commander's. A tie means
//! *stay*, and so does silence. With signatures, a lieutenant accepts only orders that the commander has
//! signed, and obeys if there is exactly one such order. A traitor can send each node whatever it likes.
//!
//! # The assumption it breaks
//! *Nodes don't lie*: a node relays exactly what it received.
//!
//! # What to look for
//! A lieutenant receives two conflicting orders. Who lied, the commander or the other lieutenant?
//!
//! # Sources
//! L. Lamport, R. Shostak and M. Pease, *The Byzantine Generals Problem* (1982), algorithms OM(1) and SM(1).
//! The signature follows L. Lamport, *Constructing Digital Signatures from a One-Way Function* (1979): to
//! sign one of two orders, the commander reveals one of two secrets whose hashes are public.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_engine::base::{Draw, Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::ProgramEntry;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "oral",
    title: "Generals by word of mouth",
    effect: "follows the commander's order as reported by the majority",
    doc: lightcone_engine::module_doc!("oral.rs"),
};

/// The scripted command that starts Byzantine agreement: the commander sends its chosen action to all other
/// nodes (lieutenants).
pub const SPEAK: &str = "speak";

/// The names of the two actions that the Byzantine generals choose between: stay put, or fire the thruster.
/// They label the commander's messages and the lieutenants' decisions.
pub const DOES: [&str; 2] = ["stay", "burn"];

/// The labels of a message in which a lieutenant passes on the action that the commander (C) told it to take,
/// one for each action.
pub const HEARD: [&str; 2] = ["C: stay", "C: burn"];

/// The labels of a signed message from the commander, one for each action that it can demand.
const SIGNED: [&str; 2] = ["stay, signed", "burn, signed"];
const HEARD_SIGNED: [&str; 2] = ["C signed stay", "C signed burn"];

const DEADLINE: TimerId = TimerId::new("time is up", 0);

/// A 256-bit secret, or its hash. The commander has one secret per possible action, and signs a message by
/// revealing that action's secret.
type Secret = [u8; 32];

/// A message of the Byzantine agreement protocol: an order, optionally with the commander's signature.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Told {
    /// The action that this message demands: `true` to fire the thruster, `false` to stay put.
    pub burns: bool,
    proof: Option<Secret>,
}

impl Told {
    fn is_proven(&self) -> bool {
        self.proof.as_ref().is_some_and(|proof| hash(proof) == hash(&secret(self.burns)))
    }
}

/// The protocol settings shared by all Byzantine generals.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Pact {
    /// The commander's ID. The lieutenants have the IDs that follow it.
    pub commander: NodeId,
    /// The number of lieutenants.
    pub lieutenants: u16,
    /// Whether the commander signs its orders.
    pub is_signed: bool,
    /// Whether each lieutenant simply obeys the commander's direct message, instead of taking a majority with
    /// the relayed ones. Applies only if messages are unsigned.
    pub trusts: bool,
    /// The time from a lieutenant's start to its decision.
    pub until: Duration,
}

/// A commander or lieutenant in the Byzantine generals problem.
#[derive(Clone, Debug, Serialize)]
pub struct Oral {
    me: NodeId,
    pact: Pact,
    /// The action that this node demands if it is an honest commander: `true` to fire the thruster, `false`
    /// to stay put.
    burns: bool,
    /// The scripted messages of a Byzantine node, or `None` for an honest node.
    ///
    /// There is one entry per recipient, sorted by node ID. `Some(true)` says to fire the thruster,
    /// `Some(false)` says to stay put, and `None` sends nothing.
    lie: Option<Vec<Option<bool>>>,
    /// The action in the first message accepted from each node: `true` to fire the thruster, `false` to stay
    /// put.
    heard: BTreeMap<NodeId, bool>,
    /// For each possible action, whether this node has seen the commander's valid signature for it. Index 0
    /// is staying put, and index 1 is firing the thruster.
    proven: [bool; 2],
    /// Whether this node decided to fire the thruster, or `None` before the decision deadline. Used only for
    /// display.
    #[serde(skip)]
    did: Option<bool>,
    /// The nodes whose message arrived too late to count. Used only for display.
    #[serde(skip)]
    late: BTreeSet<NodeId>,
}

/// Returns the coloured label of an action: "burn" (fire the thruster) if `burns` is true, and otherwise
/// "stay".
fn item(burns: bool) -> Item {
    Item::from(DOES[usize::from(burns)]).coloured(burns.into())
}

/// Returns the secret that acts as the commander's signature for an action: firing the thruster if `burns` is
/// true, and otherwise staying put.
fn secret(burns: bool) -> Secret {
    Sha256::digest(if burns { "the order to burn" } else { "the order to stay" }).into()
}

/// Returns the public hash of a signing secret.
fn hash(secret: &Secret) -> Secret {
    Sha256::digest(secret).into()
}

impl Oral {
    /// Creates the general `me`. `burns` says whether the commander wants the thruster fired.
    ///
    /// If `lie` is `Some`, the node is Byzantine. The list gives the action that it sends to each recipient
    /// instead of the true one, with `None` for no message.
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

    fn is_commander(&self) -> bool {
        self.me == self.pact.commander
    }

    /// Returns the messages that this node should send, as (recipient, message). An honest commander sends
    /// its chosen action, and an honest lieutenant relays the action that it got from the commander.
    pub fn tells(&self) -> Vec<(NodeId, Told)> {
        let commander = self.pact.commander;
        let honest = if self.is_commander() { Some(self.burns) } else { self.heard.get(&commander).copied() };
        let others = (1..=self.pact.lieutenants).map(|nth| NodeId(commander.0 + nth));
        let others = others.filter(|other| *other != self.me);
        let says = |nth: usize| self.lie.as_ref().map_or(honest, |lie| lie.get(nth).copied().flatten());
        // Only the commander can sign both orders. A lieutenant can only forward signatures that it has seen.
        let can_prove = |burns: bool| self.is_commander() || self.proven[usize::from(burns)];
        let told = |burns: bool| Told {
            burns,
            proof: (self.pact.is_signed && can_prove(burns)).then(|| secret(burns)),
        };
        others.enumerate().filter_map(|(nth, to)| Some((to, told(says(nth)?)))).collect()
    }

    /// Records the action that `message` demands. Returns `true` if it came from the commander and must now
    /// be relayed.
    ///
    /// The message is ignored if it lacks a required signature, or if one from the same sender was already
    /// accepted.
    pub fn hear(&mut self, from: NodeId, message: &Told) -> bool {
        let is_proven = message.is_proven();
        if self.pact.is_signed && !is_proven || self.heard.contains_key(&from) {
            return false;
        }
        self.proven[usize::from(message.burns)] |= is_proven;
        self.heard.insert(from, message.burns);
        from == self.pact.commander
    }

    /// Returns the action that this lieutenant would choose from the messages received so far: `true` to fire
    /// the thruster, `false` to stay put.
    pub fn does(&self) -> bool {
        let for_it = self.heard.values().filter(|burns| **burns).count();
        match (self.pact.is_signed, self.pact.trusts) {
            (true, _) => self.proven == [false, true],
            (false, true) => self.heard.get(&self.pact.commander) == Some(&true),
            (false, false) => for_it * 2 > usize::from(self.pact.lieutenants),
        }
    }

    fn announce(&self, cx: &mut Context<'_>) {
        for (to, told) in self.tells() {
            let words = match (self.is_commander(), told.proof.is_some()) {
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
        if self.is_commander() {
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
        card.timer("deadline", &DEADLINE);
    }

    fn chip(&self, sent: &Told) -> Option<Item> {
        let heard = if self.is_commander() { "" } else { "heard " };
        let signed = if sent.is_proven() { ", signed" } else { "" };
        Some(Item::new(format!("{heard}{}{signed}", item(sent.burns).text)).coloured(sent.burns.into()))
    }

    fn start(&mut self, cx: &mut Context<'_>) {
        if self.lie.is_some() {
            cx.begin("lies", None);
        } else if !self.is_commander() {
            cx.set_timer(DEADLINE, self.pact.until);
        }
    }

    fn message(&mut self, from: NodeId, message: Told, cx: &mut Context<'_>) {
        if self.did.is_some() && !self.heard.contains_key(&from) {
            self.late.insert(from);
        }
        if self.hear(from, &message) && !self.is_commander() {
            self.announce(cx);
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        if order.what.as_str() == SPEAK && self.is_commander() {
            self.announce(cx);
        }
    }

    fn timer(&mut self, _: TimerId, cx: &mut Context<'_>) {
        self.did = Some(self.does());
        cx.decide(DOES[usize::from(self.does())]);
    }

    /// Simulates a traitor by inverting the order, which invalidates any signature.
    fn forge(&self, sent: &mut Told, _: &mut Draw) -> Option<()> {
        sent.burns = !sent.burns;
        Some(())
    }
}
