//! A commander and a thruster that communicate over a channel whose protection the scene selects.
//!
//! # What it does
//! The commander sends `burns` numbered commands, one per period, each with a burn duration in milliseconds.
//! The thruster executes every command that its channel accepts, persists the total duration, and
//! acknowledges over the same channel. The protection is none, an authentication tag, a tag with a replay
//! window, or encryption with a replay window. Counters are persisted before a message is sent, and before a
//! received one is processed.
//!
//! # The assumption it breaks
//! The network is secure: a message comes from its stated sender, arrives once, and is unaltered.
//!
//! # What to look for
//! Compare the thruster's total burn time with the commanded time. With only a tag, a replayed command is
//! executed again. With any protection, a message that the attacker has altered is rejected.
//!
//! # Sources
//! RFC 4303 for the protections, in this order. NASA, *Space Security: Best Practices Guide* (2023), for
//! commands that are authenticated and accepted once.

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Card, Codec, Context, Incoming, Program, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;
use crate::seal::{Channel, Counters, Frame, Guard, Refused};

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "channel",
    title: "Commander and thruster",
    effect: "sends and executes commands over a secured or unsecured channel",
    doc: lightcone_engine::module_doc!("channel.rs"),
};

/// The label of a burn command and of its execution.
pub const BURN: &str = "burn";

/// The label of the acknowledgement of a burn command.
pub const BURNT: &str = "burnt";

/// The label for rejecting a message that has no valid authentication tag.
pub const FORGED: &str = "refused as forged";

/// The label for rejecting a replayed message.
pub const REPLAYED: &str = "refused as replayed";

const NEXT: TimerId = TimerId::new("next", 0);

/// A plaintext message between the commander and the thruster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Order {
    /// A command to fire the thruster.
    Burn {
        /// The command's sequence number, starting at 1.
        nth: u32,
        /// The burn duration in milliseconds.
        millis: u32,
    },
    /// An acknowledgement that a burn command was executed.
    Burnt {
        /// The sequence number of the acknowledged command.
        nth: u32,
    },
}

/// A schedule of burn commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Plan {
    /// The number of burn commands to send.
    pub burns: u32,
    /// The interval between commands.
    pub period: Duration,
    /// The duration of each burn in milliseconds.
    pub millis: u32,
}

/// One endpoint of the channel between the commander and the thruster.
#[derive(Clone, Debug, Serialize)]
struct Endpoint {
    other: NodeId,
    channel: Channel,
    /// The numbers of forged and of replayed messages rejected since the node last started.
    refused: (u32, u32),
}

impl Endpoint {
    fn new(guard: Guard, secret: &[u8; 32], own: NodeId, other: NodeId) -> Self {
        Self { other, channel: Channel::new(guard, secret, own, other), refused: (0, 0) }
    }

    fn start(&mut self, cx: &Context<'_>) {
        self.channel.state = cx.disk::<Counters>("counters").unwrap_or_default();
    }

    fn send(&mut self, label: &'static str, nth: u32, order: &Order, cx: &mut Context<'_>) {
        let frame = self.channel.wrap(&encode_order(order));
        cx.persist("counters", &self.channel.state);
        cx.send_nth(self.other, label, nth, &frame);
    }

    fn card(&self, card: &mut Card) {
        card.count("forged", self.refused.0);
        card.count("replayed", self.refused.1);
    }

    /// Verifies and decodes a message. Returns `None` if it is rejected or malformed.
    fn receive(&mut self, incoming: &Incoming<'_>, cx: &mut Context<'_>) -> Option<Order> {
        let before = self.channel.state;
        let opened = self.channel.open(&incoming.read::<Frame>()?);
        if self.channel.state != before {
            cx.persist("counters", &self.channel.state);
        }
        match opened {
            Ok(bytes) => Codec::Compact.decode(&bytes),
            Err(Refused::Forged) => {
                self.refused.0 += 1;
                cx.local(FORGED);
                None
            }
            Err(Refused::Replayed) => {
                self.refused.1 += 1;
                cx.local(REPLAYED);
                None
            }
        }
    }
}

/// A node that sends burn commands to a thruster.
#[derive(Clone, Debug, Serialize)]
pub struct Commander {
    plan: Plan,
    end: Endpoint,
    /// The number of commands sent, which is also persisted.
    given: u32,
    /// The number of acknowledgements received.
    confirmed: u32,
}

impl Commander {
    /// Creates the node `own`, which sends the commands in `plan` to the thruster node `other`. `guard`
    /// selects the cryptographic protection, and `secret` is shared by both nodes.
    pub fn new(plan: Plan, guard: Guard, secret: &[u8; 32], own: NodeId, other: NodeId) -> Self {
        Self { plan, end: Endpoint::new(guard, secret, own, other), given: 0, confirmed: 0 }
    }
}

impl Program for Commander {
    fn start(&mut self, cx: &mut Context<'_>) {
        self.end.start(cx);
        self.given = cx.disk("given").unwrap_or(0);
        if self.given < self.plan.burns {
            cx.set_timer(NEXT, self.plan.period);
        }
    }

    fn message(&mut self, _: NodeId, incoming: &Incoming<'_>, cx: &mut Context<'_>) {
        if let Some(Order::Burnt { .. }) = self.end.receive(incoming, cx) {
            self.confirmed += 1;
        }
    }

    fn timer(&mut self, _: TimerId, cx: &mut Context<'_>) {
        self.given += 1;
        cx.persist("given", &self.given);
        let order = Order::Burn { nth: self.given, millis: self.plan.millis };
        self.end.send(BURN, self.given, &order, cx);
        if self.given < self.plan.burns {
            cx.set_timer(NEXT, self.plan.period);
        }
    }

    fn explain(&self, incoming: &Incoming<'_>) -> Option<serde_json::Value> {
        explain(incoming)
    }

    fn card(&self, card: &mut Card) {
        card.count("sent", self.given);
        card.count("confirmed", self.confirmed);
        self.end.card(card);
    }
}

/// A node that executes and acknowledges burn commands.
#[derive(Clone, Debug, Serialize)]
pub struct Thruster {
    end: Endpoint,
    /// The total burn time in milliseconds, which is also persisted.
    burnt_millis: u64,
}

impl Thruster {
    /// Creates the thruster node `own`, which takes commands from the node `other`. `guard` selects the
    /// cryptographic protection, and `secret` is shared by both nodes.
    pub fn new(guard: Guard, secret: &[u8; 32], own: NodeId, other: NodeId) -> Self {
        Self { end: Endpoint::new(guard, secret, own, other), burnt_millis: 0 }
    }
}

impl Program for Thruster {
    fn start(&mut self, cx: &mut Context<'_>) {
        self.end.start(cx);
        self.burnt_millis = cx.disk("burnt").unwrap_or(0);
    }

    fn message(&mut self, _: NodeId, incoming: &Incoming<'_>, cx: &mut Context<'_>) {
        if let Some(Order::Burn { nth, millis }) = self.end.receive(incoming, cx) {
            self.burnt_millis = self.burnt_millis.saturating_add(millis.into());
            cx.persist("burnt", &self.burnt_millis);
            cx.local_nth(BURN, nth);
            self.end.send(BURNT, nth, &Order::Burnt { nth }, cx);
        }
    }

    fn explain(&self, incoming: &Incoming<'_>) -> Option<serde_json::Value> {
        explain(incoming)
    }

    fn card(&self, card: &mut Card) {
        card.value("burned", format!("{} ms", self.burnt_millis));
        self.end.card(card);
    }
}

fn encode_order(order: &Order) -> Vec<u8> {
    let mut bytes = Vec::new();
    Codec::Compact.encode(order, &mut bytes);
    bytes
}

/// Returns what an eavesdropper can read in a message, as JSON. That includes the body unless it is
/// encrypted.
fn explain(incoming: &Incoming<'_>) -> Option<serde_json::Value> {
    let read = |body: &[u8]| Codec::Compact.decode::<Order>(body);
    Some(match incoming.read::<Frame>()? {
        Frame::Plain(body) => serde_json::json!({ "plain": read(&body) }),
        Frame::Tagged { counter, body, .. } => {
            serde_json::json!({ "counter": counter, "tagged": read(&body) })
        }
        Frame::Sealed { counter, body } => {
            serde_json::json!({ "counter": counter, "sealed": format!("{} bytes", body.len()) })
        }
    })
}
