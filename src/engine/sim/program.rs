//! The traits that node programs implement, and the inputs that they receive.
//!
//! A program is a state machine. It receives inputs and its own clock readings, and requests effects through
//! its [`Context`] rather than accessing the network. Must not depend on true time, or on any fault or scene.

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

/// A command given to a node from outside the network, such as an operator's key press. "Order" here means an
/// instruction, not a sequence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Order {
    /// The command's name, which the program interprets.
    pub what: Word,
    /// The command's argument, such as a node ID or an amount.
    pub number: u64,
}

/// A program whose messages all have one type. Most programs implement this trait.
///
/// The simulator decodes incoming messages. It drops those that cannot be decoded, and records that in the
/// trace. Every actor automatically implements [`Program`], which is what a node runs.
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
    /// The type of the messages that the actor receives, and usually also sends.
    type Message: Serialize + DeserializeOwned;

    /// Handles the node's start or restart. See [`Program::start`].
    fn start(&mut self, _cx: &mut Context<'_>) {}

    /// Handles a message from the node `from`.
    fn message(&mut self, from: NodeId, message: Self::Message, cx: &mut Context<'_>);

    /// Handles an expired timer. See [`Program::timer`].
    fn timer(&mut self, _timer: TimerId, _cx: &mut Context<'_>) {}

    /// Handles a command from outside the network. See [`Program::order`].
    fn order(&mut self, _order: &Order, _cx: &mut Context<'_>) {}

    /// Declares the rows of the node's state panel. See [`Program::card`].
    fn card(&self, _card: &mut Card) {}

    /// Returns a short summary to show on a sent message's arrow. See [`Program::chip`].
    fn chip(&self, _sent: &Self::Message) -> Option<Item> {
        None
    }

    /// Returns whether a message is obsolete and would be ignored. See [`Program::is_past`].
    fn is_past(&self, _message: &Self::Message) -> bool {
        false
    }

    /// Falsifies a sent message in place, as a Byzantine node would. Returns `None` if there is nothing to
    /// falsify. See [`Program::forge`].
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

/// A state machine that runs on a node. If all its messages have one type, [`Actor`] is more convenient.
///
/// The program's fields are volatile: a crash loses them, and a restart creates a new program. Use
/// [`Context::persist`] for data that must survive a crash.
///
/// Derive `Clone`, which lets the simulator rewind, and `Serialize`, which shows the state in the inspector
/// and detects that two branches have reached the same state.
pub trait Program: ProgramObject {
    /// Handles the node's start or restart. After a restart, only the data in [`Context::disk`] remains.
    fn start(&mut self, _cx: &mut Context<'_>) {}

    /// Handles a message from the node `from`.
    fn message(&mut self, from: NodeId, incoming: &Incoming<'_>, cx: &mut Context<'_>);

    /// Handles an intercepted message between other nodes. Called only on a node that a fault has added to
    /// the run, such as an attacker.
    #[doc(hidden)]
    fn overhear(&mut self, _overheard: &Overheard<'_>, _cx: &mut Context<'_>) {}

    /// Handles an expired timer.
    fn timer(&mut self, _timer: TimerId, _cx: &mut Context<'_>) {}

    /// Handles a command from outside the network.
    fn order(&mut self, _order: &Order, _cx: &mut Context<'_>) {}

    /// Declares the rows of the node's card (its state panel). This is read-only, so it affects neither runs
    /// nor searches.
    fn card(&self, _card: &mut Card) {}

    /// Returns a short summary of a sent message, such as `x=10`, to show on its arrow in the diagram. This
    /// is for messages whose label does not reveal their content. The result must depend only on the message.
    fn chip(&self, _sent: &Incoming<'_>) -> Option<Item> {
        None
    }

    /// Returns a well-formed but false version of a sent payload, as a Byzantine node would send, or `None`
    /// if there is nothing to falsify. `_lie` is a stream of random numbers, and the same stream must give
    /// the same result.
    fn forge(&self, _sent: &Incoming<'_>, _lie: &mut Draw) -> Option<Vec<u8>> {
        None
    }

    /// Returns whether a message is obsolete: receiving it now or at any later time would change and send
    /// nothing.
    ///
    /// An exhaustive search discards such messages, which can make it vastly faster. When in doubt, return
    /// `false`.
    fn is_past(&self, _incoming: &Incoming<'_>) -> bool {
        false
    }

    /// Decodes a payload into JSON for display. Returns `None` if it is not a message that this program sends
    /// or receives.
    fn explain(&self, incoming: &Incoming<'_>) -> Option<serde_json::Value>;
}

/// Object-safe helpers, implemented automatically for every [`Program`] that is `Clone` and `Serialize`.
pub trait ProgramObject: Send + Sync {
    /// Returns a boxed clone of the program.
    fn boxed(&self) -> Box<dyn Program>;
    /// Serialises the program's state, so that two states can be compared.
    fn memory(&self) -> Vec<u8>;
    /// Returns the program's state as JSON for display.
    fn show(&self) -> serde_json::Value;
    /// Returns the program as `Any`, for downcasting.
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

/// The error of a check that cannot read a node's state, because the node runs another type of program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WrongProgram(pub NodeId);

/// A factory that creates a node's program at the start and at every restart.
pub type Spawn = Arc<dyn Fn(NodeId) -> Box<dyn Program> + Send + Sync>;

/// A received payload that has not been decoded yet.
pub struct Incoming<'a> {
    bytes: &'a [u8],
    codec: Codec,
    name: Received,
    garbled: Cell<bool>,
}

impl<'a> Incoming<'a> {
    /// Wraps `bytes` that are to be decoded with `codec`.
    #[doc(hidden)]
    pub fn new(bytes: &'a [u8], codec: Codec) -> Self {
        Self { bytes, codec, name: Received(None), garbled: Cell::new(false) }
    }

    /// Attaches the identifier of the message that carried this payload.
    pub(crate) fn named(self, name: MessageRef) -> Self {
        Self { name: Received(Some(name)), ..self }
    }

    /// Returns a handle to the message, with which later events can refer to it.
    #[doc(hidden)]
    pub fn received(&self) -> Received {
        self.name
    }

    /// Decodes the message. If the bytes are invalid, returns `None`, and the trace records the message as
    /// garbled.
    pub fn read<M: DeserializeOwned>(&self) -> Option<M> {
        let message = self.codec.decode(self.bytes);
        if message.is_none() {
            self.garbled.set(true);
        }
        message
    }

    /// Decodes the message into JSON, for implementing [`Program::explain`].
    pub fn explain<M: DeserializeOwned + Serialize>(&self) -> Option<serde_json::Value> {
        self.read::<M>().and_then(|message| serde_json::to_value(message).ok())
    }

    /// Decodes the message, applies `change` and encodes it again. Returns `None` if decoding fails or
    /// `change` returns `None`.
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

    /// Returns the raw payload as received.
    pub fn bytes(&self) -> &'a [u8] {
        self.bytes
    }

    /// Marks the message as invalid even though it could be decoded. The trace records it as garbled.
    pub fn reject(&self) {
        self.garbled.set(true);
    }

    /// Returns whether decoding failed or the program rejected the message.
    pub(crate) fn is_garbled(&self) -> bool {
        self.garbled.get()
    }
}
