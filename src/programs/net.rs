//! Runs a compiled [`Node`] with the conventions of the sandbox, so that it gives the same trace as its source would.
//!
//! NTP, gossip, the CRDT and Paxos were first released as sandbox programs, and stored runs depend on these conventions:
//!
//! - A payload is a list of bytes, which holds the message in the compact codec.
//! - The whole disk is one value, which is written only when it has changed.
//! - A program that needs random numbers takes one stream for each input.
//! - A command is recorded as an event, and then handled like the timer of that name.
//!
//! A node can crash between two effects of a handler, so stored runs also depend on the order of those effects.

use std::fmt::Display;
use std::ops::{Deref, DerefMut};

use lightcone_engine::base::{Draw, Duration, NodeId};
use lightcone_engine::sim::{Card, Class, Codec, Context, Incoming, Item, Order, Program, TimerId, Word};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// A bound on the numbers in a valid message, below which a handler's arithmetic cannot overflow.
pub(crate) const MAX_NUMBER: u64 = 1 << 60;

/// The key of the one value on a node's disk.
pub(crate) const DISK: &str = "disk";

/// A protocol's message. It is displayed on its arrow.
pub trait Message: Display + Serialize + DeserializeOwned {
    /// Returns the label of the message's events: its name, and its first field if that is a number.
    fn label(&self) -> (&'static str, Option<i128>);

    /// Adds 1 to one of the message's numbers, as a lying node would. `choice` is the number's index, and wraps around.
    fn forge(&mut self, choice: usize);
}

/// The state and the handlers of one node.
pub trait Node: Clone + Serialize + Send + Sync + 'static {
    /// The type of the messages that the nodes exchange.
    type Message: Message;

    /// Whether any handler calls [`Net::random`].
    const IS_RANDOM: bool = false;

    /// Handles the node's start or restart.
    fn start(&mut self, cx: &mut Net<'_, '_>);

    /// Handles the timer or the command `name`.
    fn timer(&mut self, name: &str, cx: &mut Net<'_, '_>);

    /// Returns whether a decoded message is well formed. Any other is recorded as garbled.
    fn is_valid(&self, message: &Self::Message) -> bool;

    /// Handles a message from the node `from`.
    fn message(&mut self, from: NodeId, message: Self::Message, cx: &mut Net<'_, '_>);

    /// Declares the rows of the node's card.
    fn card(&self, card: &mut Card);
}

/// The [`Context`] of a [`Node`], with methods that keep to the sandbox's conventions.
pub struct Net<'a, 'b> {
    cx: &'a mut Context<'b>,
    /// The state of the random number generator.
    seed: u64,
}

impl<'a, 'b> Net<'a, 'b> {
    fn new(cx: &'a mut Context<'b>, is_random: bool) -> Self {
        let seed = if is_random { cx.chance("random").bits() } else { 0 };
        Self { cx, seed }
    }

    /// Sends a message.
    pub fn send(&mut self, to: NodeId, message: &impl Message) {
        let (name, number) = message.label();
        let (word, number) = label(name, number);
        self.cx.send_as(Class::Ordinary, to, word, number, &encode(message));
    }

    /// Sets or restarts the timer `name`.
    pub fn timer(&mut self, name: &'static str, after: Duration) {
        self.cx.set_timer(TimerId::new(name, 0), after);
    }

    /// Cancels the timer `name`, if it is set.
    pub fn cancel(&mut self, name: &'static str) {
        self.cx.cancel_timer(TimerId::new(name, 0));
    }

    /// Records a local event with a number.
    pub fn note(&mut self, name: &'static str, number: u64) {
        match label(name, Some(number.into())) {
            (word, Some(number)) => self.cx.local_nth(word, number),
            (word, None) => self.cx.local(word),
        }
    }

    /// Returns what was last saved, or the default if the disk is empty.
    pub fn load<D: Default + DeserializeOwned>(&self) -> D {
        self.cx.disk(DISK).unwrap_or_default()
    }

    /// Writes `disk`, unless it equals what is already saved.
    pub fn save<D: Default + PartialEq + Serialize + DeserializeOwned>(&mut self, disk: &D) {
        if *disk != self.load() {
            self.cx.persist(DISK, disk);
        }
    }

    /// Reads the node's time-of-day clock, in whole milliseconds.
    pub fn wall_ms(&self) -> i64 {
        self.cx.wall().0.div_euclid(1_000_000)
    }

    /// Returns a random number that is less than `end`, from Knuth's linear congruential generator.
    pub fn random(&mut self, end: usize) -> usize {
        self.seed = self.seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.seed >> 32) as usize % end
    }
}

impl<'b> Deref for Net<'_, 'b> {
    type Target = Context<'b>;

    fn deref(&self) -> &Self::Target {
        self.cx
    }
}

impl DerefMut for Net<'_, '_> {
    fn deref_mut(&mut self) -> &mut Self::Target {
        self.cx
    }
}

/// The [`Program`] that runs a [`Node`].
#[derive(Clone, Debug, Serialize)]
#[serde(transparent)]
pub struct Hosted<N> {
    node: N,
    /// The number of the protocol's nodes. Any further node is an attacker, whose own messages are rejected.
    #[serde(skip)]
    nodes: usize,
}

impl<N: Node> Hosted<N> {
    /// Creates the program for one of `nodes` nodes.
    pub const fn new(node: N, nodes: usize) -> Self {
        Self { node, nodes }
    }

    /// Returns the node that the program runs.
    pub const fn node(&self) -> &N {
        &self.node
    }

    fn decode(&self, incoming: &Incoming<'_>) -> Option<N::Message> {
        Codec::Compact.decode(&incoming.read::<Vec<u8>>()?).filter(|message| self.node.is_valid(message))
    }
}

impl<N: Node> Program for Hosted<N> {
    fn start(&mut self, cx: &mut Context<'_>) {
        self.node.start(&mut Net::new(cx, N::IS_RANDOM));
    }

    fn message(&mut self, from: NodeId, incoming: &Incoming<'_>, cx: &mut Context<'_>) {
        let mut net = Net::new(cx, N::IS_RANDOM);
        match self.decode(incoming) {
            Some(message) if from.index() < self.nodes => self.node.message(from, message, &mut net),
            _ => incoming.reject(),
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        self.node.timer(&timer.name, &mut Net::new(cx, N::IS_RANDOM));
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        cx.local(order.what.clone());
        self.node.timer(&order.what, &mut Net::new(cx, N::IS_RANDOM));
    }

    fn card(&self, card: &mut Card) {
        self.node.card(card);
    }

    fn chip(&self, sent: &Incoming<'_>) -> Option<Item> {
        Some(Item::new(self.decode(sent)?.to_string()))
    }

    fn forge(&self, sent: &Incoming<'_>, lie: &mut Draw) -> Option<Vec<u8>> {
        let choice = usize::from(lie.bits() as u16);
        let mut message = self.decode(sent)?;
        message.forge(choice);
        sent.altered(|bytes: &mut Vec<u8>| {
            *bytes = encode(&message);
            Some(())
        })
    }

    fn explain(&self, incoming: &Incoming<'_>) -> Option<serde_json::Value> {
        serde_json::to_value(self.decode(incoming)?).ok()
    }
}

/// Returns a card's item that shows `value`, without a colour.
pub(crate) fn item(value: impl Display) -> Item {
    Item::new(value.to_string())
}

/// Converts a name and a number to an event's label. A number that a label cannot hold becomes part of the word.
fn label(name: &'static str, number: Option<i128>) -> (Word, Option<u32>) {
    let Some(number) = number else { return (name.into(), None) };
    match u32::try_from(number) {
        Ok(small) if small < u32::MAX => (name.into(), Some(small)),
        _ => (format!("{name} {number}").into(), None),
    }
}

fn encode(message: &impl Serialize) -> Vec<u8> {
    let mut bytes = Vec::new();
    Codec::Compact.encode(message, &mut bytes);
    bytes
}
