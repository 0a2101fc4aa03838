//! What runs on a node: programs and the inputs that reach them.
//!
//! A program is a state machine. It gets its own clock readings and what reached it, and asks for things through its
//! [`Context`]; it never touches the network. Must not know the true time, any fault or any scene.

use std::any::Any;
use std::cell::Cell;
use std::sync::Arc;

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::Codec;
use super::agent::Overheard;
use super::card::{Card, Item};
use super::context::{Context, Received, TimerId};
use super::tape::MessageRef;
use super::word::Word;
use crate::base::{Draw, NodeId};

/// Something asked of a node from outside the network, by a scene's script: an operator's key press.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Order {
    /// What is asked, as a word that the program knows.
    pub what: Word,
    /// A number that goes with it, such as a node or an amount.
    pub number: u64,
}

/// A program whose messages are all of one type: how most programs are written.
///
/// The simulator decodes what reaches it, and drops what makes no sense; the packet's fate then says so. Every actor is a
/// [`Program`], which is what a node runs.
///
/// # Example
/// ```
/// # use lightcone_engine as lightcone;
/// use lightcone::base::NodeId;
/// use lightcone::sim::{Actor, Context};
/// use serde::{Deserialize, Serialize};
///
/// #[derive(Serialize, Deserialize)]
/// enum Word {
///     Ping { nth: u32 },
///     Pong { nth: u32 },
/// }
///
/// /// Answers, and counts how often.
/// #[derive(Clone, Serialize)]
/// struct Echo {
///     answered: u32,
/// }
///
/// impl Actor for Echo {
///     type Message = Word;
///
///     fn message(&mut self, from: NodeId, message: Word, cx: &mut Context<'_>) {
///         if let Word::Ping { nth } = message {
///             self.answered += 1;
///             cx.send_nth(from, "pong", nth, &Word::Pong { nth });
///         }
///     }
/// }
/// ```
pub trait Actor: Clone + Serialize + Send + Sync + 'static {
    /// What it receives, and as a rule sends as well.
    type Message: Serialize + DeserializeOwned;

    /// See [`Program::start`].
    fn start(&mut self, _cx: &mut Context<'_>) {}

    /// A message from `from` reached the node. [`Context::received`] names it.
    fn message(&mut self, from: NodeId, message: Self::Message, cx: &mut Context<'_>);

    /// See [`Program::timer`].
    fn timer(&mut self, _timer: TimerId, _cx: &mut Context<'_>) {}

    /// See [`Program::order`].
    fn order(&mut self, _order: &Order, _cx: &mut Context<'_>) {}

    /// See [`Program::card`].
    fn card(&self, _card: &mut Card) {}

    /// See [`Program::chip`].
    fn chip(&self, _sent: &Self::Message) -> Option<Item> {
        None
    }

    /// Whether a message means nothing to it any more: see [`Program::is_past`].
    fn is_past(&self, _message: &Self::Message) -> bool {
        false
    }

    /// Changes a message that it sent into what it would have written as a liar: see [`Program::forge`]. `None` where it
    /// has nothing to lie about.
    fn forge(&self, _sent: &mut Self::Message, _lie: &mut Draw) -> Option<()> {
        None
    }
}

impl<A: Actor> Program for A {
    fn start(&mut self, cx: &mut Context<'_>) {
        Actor::start(self, cx);
    }

    fn message(&mut self, from: NodeId, incoming: &Incoming<'_>, cx: &mut Context<'_>) {
        if let Some(message) = incoming.read() {
            cx.outbox.received = incoming.received();
            Actor::message(self, from, message, cx);
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        Actor::timer(self, timer, cx);
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        Actor::order(self, order, cx);
    }

    fn card(&self, card: &mut Card) {
        Actor::card(self, card);
    }

    fn chip(&self, sent: &Incoming<'_>) -> Option<Item> {
        Actor::chip(self, &sent.read()?)
    }

    fn forge(&self, sent: &Incoming<'_>, lie: &mut Draw) -> Option<Vec<u8>> {
        sent.altered(|message| Actor::forge(self, message, lie))
    }

    fn is_past(&self, incoming: &Incoming<'_>) -> bool {
        incoming.read().is_some_and(|message| Actor::is_past(self, &message))
    }

    fn explain(&self, incoming: &Incoming<'_>) -> Option<serde_json::Value> {
        incoming.explain::<A::Message>()
    }
}

/// A state machine on a node. Where all messages are of one type, [`Actor`] is less to write.
///
/// Its fields are the node's memory: a crash loses them, and a restart makes the program anew. What must
/// outlive a crash goes to the disk with [`Context::persist`]. Derive `Clone` and `Serialize`: the one
/// lets the simulator go back in time, the other shows the memory in the inspector and tells whether
/// two branches have reached the same state.
pub trait Program: ProgramObject {
    /// The node starts or restarts. What it finds in [`Context::disk`] is all it has left.
    fn start(&mut self, _cx: &mut Context<'_>) {}

    /// A message from `from` reached the node.
    fn message(&mut self, from: NodeId, incoming: &Incoming<'_>, cx: &mut Context<'_>);

    /// Someone else's message was overheard. That happens to agents alone.
    fn overhear(&mut self, _overheard: &Overheard<'_>, _cx: &mut Context<'_>) {}

    /// A timer that was set has run out.
    fn timer(&mut self, _timer: TimerId, _cx: &mut Context<'_>) {}

    /// Someone outside the network asks something of the node.
    fn order(&mut self, _order: &Order, _cx: &mut Context<'_>) {}

    /// Declares what the node's card shows. It only reads, so runs and searches stay the same.
    fn card(&self, _card: &mut Card) {}

    /// What a message of this program says on its arrow, where its label does not tell what it carries: `x=10`. It must
    /// follow from the message alone.
    fn chip(&self, _sent: &Incoming<'_>) -> Option<Item> {
        None
    }

    /// What it would have written instead of a payload that it sent, if it were a liar: well formed, and not
    /// true. `None` where it has nothing to lie about. Equal draws make equal lies.
    fn forge(&self, _sent: &Incoming<'_>, _lie: &mut Draw) -> Option<Vec<u8>> {
        None
    }

    /// Whether receiving this, now or at any later time, changes nothing and sends nothing. A search through all orders
    /// forgets such messages, which makes the difference between hopeless and instant. When in doubt it is not so.
    fn is_past(&self, _incoming: &Incoming<'_>) -> bool {
        false
    }

    /// A payload that this program sent or may receive, for a person to read; `None` if it is not one.
    fn explain(&self, incoming: &Incoming<'_>) -> Option<serde_json::Value>;
}

/// What every [`Program`] can do because it is `Clone` and `Serialize`.
pub trait ProgramObject: Send + Sync {
    /// A copy with the same memory.
    fn boxed(&self) -> Box<dyn Program>;
    /// The memory as bytes, to compare two states.
    fn memory(&self) -> Vec<u8>;
    /// The memory as a person reads it.
    fn show(&self) -> serde_json::Value;
    /// The program itself, for whoever knows its type.
    fn as_any(&self) -> &dyn Any;
}

impl<P: Program + Clone + Serialize + Send + Sync + 'static> ProgramObject for P {
    fn boxed(&self) -> Box<dyn Program> {
        Box::new(self.clone())
    }

    fn memory(&self) -> Vec<u8> {
        let mut bytes = Vec::new();
        Codec::Compact.encode(self, &mut bytes);
        bytes
    }

    fn show(&self) -> serde_json::Value {
        serde_json::to_value(self).unwrap_or(serde_json::Value::Null)
    }

    fn as_any(&self) -> &dyn Any {
        self
    }
}

impl Clone for Box<dyn Program> {
    fn clone(&self) -> Self {
        self.as_ref().boxed()
    }
}

/// Makes the program of a node, at the start and at every restart.
pub type Spawn = Arc<dyn Fn(NodeId) -> Box<dyn Program> + Send + Sync>;

/// A payload that arrived, still as bytes.
pub struct Incoming<'a> {
    bytes: &'a [u8],
    codec: Codec,
    name: Received,
    garbled: Cell<bool>,
}

impl<'a> Incoming<'a> {
    /// A payload of these bytes, written in this codec.
    pub fn new(bytes: &'a [u8], codec: Codec) -> Self {
        Self { bytes, codec, name: Received(None), garbled: Cell::new(false) }
    }

    /// The same with the name of the message that brought it.
    pub(crate) fn named(self, name: MessageRef) -> Self {
        Self { name: Received(Some(name)), ..self }
    }

    /// The message that brought it, for what the node does about it later.
    pub fn received(&self) -> Received {
        self.name
    }

    /// The message, or `None` when the bytes make no sense; the packet's fate then says so.
    pub fn read<M: DeserializeOwned>(&self) -> Option<M> {
        let message = self.codec.decode(self.bytes);
        if message.is_none() {
            self.garbled.set(true);
        }
        message
    }

    /// The message as a person reads it, for [`Program::explain`].
    pub fn explain<M: DeserializeOwned + Serialize>(&self) -> Option<serde_json::Value> {
        self.read::<M>().and_then(|message| serde_json::to_value(message).ok())
    }

    /// The message with something changed, written down again; `None` when `change` finds nothing to change.
    pub fn altered<M: DeserializeOwned + Serialize>(
        &self,
        change: impl FnOnce(&mut M) -> Option<()>,
    ) -> Option<Vec<u8>> {
        let mut message = self.codec.decode(self.bytes)?;
        change(&mut message)?;
        let mut bytes = Vec::new();
        self.codec.encode(&message, &mut bytes);
        Some(bytes)
    }

    /// The bytes as they arrived.
    pub fn bytes(&self) -> &'a [u8] {
        self.bytes
    }

    /// Marks a message that was read as one that makes no sense; the packet's fate then says so.
    pub fn reject(&self) {
        self.garbled.set(true);
    }

    /// Whether reading it failed.
    pub(crate) fn is_garbled(&self) -> bool {
        self.garbled.get()
    }
}
