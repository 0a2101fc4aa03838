//! The shop's messages, and how they are signed, compressed and written in either format.

use lightcone_engine::sim::{Codec, Context, Incoming, Item};
use serde::ser::SerializeTuple;
use serde::{Deserialize, Serialize, Serializer};

use super::{BANK, SHOP, label};
use crate::seal::{Channel, Frame, Guard};

/// What shop and bank share, and the attacker lacks.
const SECRET: &[u8; 32] = b"known to the shop and its bank..";

/// The download is a picture of so many stripes, each of so many equal bytes.
const STRIPES: u8 = 150;
const STRIPE: usize = 16;

/// One try at an order. All messages that follow from it carry it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Attempt {
    /// The order's number.
    pub order: u32,
    /// How many tries came before.
    pub retry: u8,
}

/// What a message says.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Body {
    /// The buyer orders.
    Buy(Attempt),
    /// The shop asks whether the card is good.
    Check(Attempt),
    /// It is.
    Ok(Attempt),
    /// The shop asks for the money.
    Charge {
        /// The try.
        attempt: Attempt,
        /// Whether the card is to be checked in the same call.
        batched: bool,
        /// Whether the invoice is an idempotency key.
        keyed: bool,
        /// The invoice's number. It comes last, where a forger changes a digit.
        invoice: String,
    },
    /// The bank has the money.
    Paid(Attempt),
    /// The download.
    Goods {
        /// The try.
        attempt: Attempt,
        /// Whether the picture is pairs of a count and a byte.
        compressed: bool,
        /// What was bought.
        picture: Vec<u8>,
    },
    /// The bank returns bytes that it cannot read. It reads the format that this is written in.
    Format(Vec<u8>),
}

impl Body {
    pub(super) fn goods(attempt: Attempt, compressed: bool) -> Self {
        let mut picture: Vec<u8> = (0..STRIPES).flat_map(|shade| [shade; STRIPE]).collect();
        if compressed {
            picture = picture.chunk_by(u8::eq).flat_map(|run| [run.len() as u8, run[0]]).collect();
        }
        Self::Goods { attempt, compressed, picture }
    }

    /// The try that it belongs to.
    pub fn attempt(&self) -> Option<Attempt> {
        match self {
            Self::Buy(attempt)
            | Self::Check(attempt)
            | Self::Ok(attempt)
            | Self::Charge { attempt, .. }
            | Self::Paid(attempt)
            | Self::Goods { attempt, .. } => Some(*attempt),
            Self::Format(returned) => Message::decode(returned)?.0.body.attempt(),
        }
    }

    pub(super) fn signature(&self) -> Option<String> {
        let mut bytes = Vec::new();
        Codec::Compact.encode(self, &mut bytes);
        match Channel::new(Guard::Tag, SECRET, SHOP, BANK).wrap(&bytes) {
            Frame::Tagged { tag, .. } => Some(format!("{:032x}", u128::from_be_bytes(tag))),
            Frame::Plain(_) | Frame::Sealed { .. } => None,
        }
    }
}

/// What travels.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Message {
    /// The shop's signature of the body.
    pub signature: Option<String>,
    /// What it says.
    pub body: Body,
}

impl Message {
    pub(super) fn unsigned(body: Body) -> Self {
        Self { signature: None, body }
    }

    /// The message in these bytes, and the format that it is written in.
    pub fn decode(bytes: &[u8]) -> Option<(Self, Codec)> {
        [Codec::Compact, Codec::Json].into_iter().find_map(|codec| Some((codec.decode(bytes)?, codec)))
    }
}

/// Bytes that the compact codec passes on unchanged: it writes a tuple without a length.
pub(super) struct Verbatim(pub(super) Vec<u8>);

impl Serialize for Verbatim {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut tuple = serializer.serialize_tuple(self.0.len())?;
        self.0.iter().try_for_each(|byte| tuple.serialize_element(byte))?;
        tuple.end()
    }
}

/// Reads a message in the node's own format, and records a failure.
pub(super) fn read(incoming: &Incoming<'_>, cx: &mut Context<'_>) -> Option<Message> {
    let message = incoming.read();
    if message.is_none() {
        cx.about(incoming.received()).local(label::UNREADABLE);
    }
    message
}

/// What a defence has made of a message.
pub(super) fn chip(sent: &Incoming<'_>) -> Option<Item> {
    let (Message { signature, body }, _) = Message::decode(sent.bytes())?;
    let order = body.attempt()?.order;
    let text = match (body, signature.is_some()) {
        (Body::Goods { compressed: true, .. }, _) => format!("goods {order}, zipped"),
        (Body::Charge { batched: true, .. }, _) => format!("check + charge {order}"),
        (Body::Charge { .. }, true) => format!("charge {order}, signed"),
        (Body::Charge { keyed: true, .. }, false) => format!("charge, key {order}"),
        (Body::Check(_), true) => format!("check {order}, signed"),
        _ => return None,
    };
    Some(Item::new(text).coloured(order))
}

/// A message for the inspector, with a picture's size in place of its bytes.
pub(super) fn explain(incoming: &Incoming<'_>) -> Option<serde_json::Value> {
    let (message, _) = Message::decode(incoming.bytes())?;
    let mut shown = serde_json::to_value(message).ok()?;
    if let Some(picture) = shown.pointer_mut("/body/Goods/picture") {
        *picture = format!("{} bytes", picture.as_array()?.len()).into();
    }
    Some(shown)
}
