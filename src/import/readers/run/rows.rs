//! Deserialisation types for the rows of an exported run. Fields that are not needed are ignored.
//!
//! Must not depend on the relationships between rows.

use std::borrow::Cow;
use std::collections::BTreeMap;

use lightcone_engine::base::{EventId, LinkId, MessageId, NodeId, TrueTime};
use lightcone_engine::sim::{self, FateEntry, FateUnit, Note, NoteKind, Outcome, SpanKind};
use lightcone_formats::Remarks;
use serde::Deserialize;
use serde_json::value::RawValue;

use crate::text::members::string;

#[derive(Deserialize)]
pub(super) struct Node<'a> {
    pub(super) id: u32,
    #[serde(borrow)]
    pub(super) name: Cow<'a, str>,
}

#[derive(Deserialize)]
pub(super) struct Event<'a> {
    pub(super) id: u32,
    pub(super) node: u16,
    #[serde(borrow)]
    pub(super) kind: Cow<'a, str>,
    pub(super) true_ns: u64,
    pub(super) wall_ns: i64,
    pub(super) causes: Vec<u32>,
    pub(super) message: Option<u32>,
    #[serde(borrow)]
    pub(super) label: Cow<'a, str>,
    #[serde(default)]
    pub(super) line: u32,
    #[serde(default)]
    pub(super) suspect: bool,
    #[serde(default)]
    pub(super) untimed: bool,
    #[serde(default)]
    received: Vec<u32>,
    pub(super) copy: Option<u16>,
    lamport: Option<u32>,
    #[serde(borrow, default)]
    vector: Option<&'a RawValue>,
    /// The names of this event's fields (`"lamport"`, `"vector"` or both) whose values came from the original
    /// log instead of being computed.
    #[serde(borrow, default)]
    stated: Option<Vec<&'a str>>,
    #[serde(borrow)]
    pub(super) fields: Option<&'a RawValue>,
}

impl Event<'_> {
    /// Returns the clocks from the original log: the Lamport clock, and the vector clock keyed by node name.
    pub(super) fn stated_clocks(&self) -> Option<(Option<u32>, BTreeMap<String, u32>)> {
        let stated = self.stated.as_ref()?;
        let vector = self.vector.filter(|_| stated.contains(&"vector"));
        let vector = vector.and_then(|vector| serde_json::from_str(vector.get()).ok()).unwrap_or_default();
        Some((self.lamport.filter(|_| stated.contains(&"lamport")), vector))
    }

    /// Returns the IDs of the received messages. Only meaningful for a receive event.
    pub(super) fn all_received(&self) -> Vec<u32> {
        if self.received.is_empty() { self.message.into_iter().collect() } else { self.received.clone() }
    }
}

/// The `log` member of an export: metadata about the originally imported log.
#[derive(Deserialize)]
pub(super) struct LogPart<'a> {
    #[serde(borrow)]
    pub(super) name: Cow<'a, str>,
    pub(super) now_ns: u64,
    pub(super) states_wall: bool,
    #[serde(flatten)]
    pub(super) remarks: Remarks,
}

/// The fields of a message that are needed before the events can be read.
#[derive(Clone, Copy, Deserialize)]
pub(super) struct MessageHead<'a> {
    pub(super) id: u32,
    pub(super) from: u16,
    pub(super) to: u16,
    pub(super) sent: Option<u32>,
    #[serde(borrow, default)]
    pub(super) payload: &'a str,
}

#[derive(Deserialize)]
pub(super) struct Message<'a> {
    #[serde(borrow, default)]
    pub(super) fate: Vec<Fate<'a>>,
}

#[derive(Deserialize)]
pub(super) struct Fate<'a> {
    #[serde(borrow)]
    fault: Cow<'a, str>,
    #[serde(borrow)]
    effect: Cow<'a, str>,
    size: u64,
    #[serde(borrow)]
    unit: Cow<'a, str>,
    pub(super) at_ns: u64,
    copy: u16,
    hop: u16,
    link: Option<u32>,
    #[serde(borrow)]
    outcome: Cow<'a, str>,
}

#[derive(Deserialize)]
pub(super) struct Span<'a> {
    #[serde(borrow)]
    kind: Cow<'a, str>,
    from_ns: u64,
    to_ns: Option<u64>,
    pub(super) nodes: Vec<u16>,
    one_way: bool,
    #[serde(borrow, default)]
    what: Cow<'a, str>,
}

#[derive(Deserialize)]
pub(super) struct Operation<'a> {
    pub(super) client: u16,
    #[serde(borrow)]
    key: Cow<'a, str>,
    does: NoteKind,
    #[serde(borrow, default)]
    value: Option<&'a RawValue>,
    #[serde(default)]
    refused: bool,
    pub(super) call: Option<u32>,
    pub(super) answer: Option<u32>,
    from_ns: u64,
    to_ns: Option<u64>,
}

#[derive(Deserialize)]
pub(super) struct Belief<'a> {
    pub(super) node: u16,
    #[serde(borrow)]
    says: Cow<'a, str>,
    from_ns: u64,
    to_ns: Option<u64>,
}

/// Creates a labelled time interval (note) on `node`. Times are in nanoseconds, and `to` is `None` if the
/// interval has not ended.
fn note(kind: NoteKind, node: u16, words: &str, from: u64, to: Option<u64>) -> Note<'_> {
    let (node, from, to) = (NodeId(node), TrueTime(from), to.map(TrueTime));
    Note { words, ..Note::new(kind, node, from, to) }
}

impl Operation<'_> {
    pub(super) fn note(&self) -> Note<'_> {
        let value = self.value.map_or("", RawValue::get);
        let number = value.parse().ok();
        Note {
            number,
            value: if number.is_some() || value == "null" { "" } else { value },
            is_refused: self.refused,
            began: self.call.map(EventId),
            ended: self.answer.map(EventId),
            ..note(self.does, self.client, &self.key, self.from_ns, self.to_ns)
        }
    }
}

impl Belief<'_> {
    pub(super) fn note(&self) -> Note<'_> {
        note(NoteKind::Belief, self.node, &self.says, self.from_ns, self.to_ns)
    }
}

/// Deserialises one JSON row, removing the row-relative position from any error message.
pub(super) fn read<'a, T: Deserialize<'a>>(row: &'a str) -> Result<T, String> {
    serde_json::from_str(row).map_err(|error| {
        let text = error.to_string();
        text.split(" at line ").next().unwrap_or_default().to_owned()
    })
}

/// Decodes a JSON string, or returns `None` for any other value.
pub(super) fn name_of(text: &str) -> Option<String> {
    string(text).map(Cow::into_owned)
}

/// Decodes hexadecimal bytes, stopping at the first invalid digit.
pub(super) fn bytes(digits: &str) -> Vec<u8> {
    let digit = |byte: u8| char::from(byte).to_digit(16).map(|digit| digit as u8);
    digits
        .as_bytes()
        .as_chunks()
        .0
        .iter()
        .map_while(|&[high, low]| Some(digit(high)? << 4 | digit(low)?))
        .collect()
}

impl Fate<'_> {
    pub(super) fn entry(&self, message: MessageId) -> FateEntry<'_> {
        FateEntry {
            message,
            fault: &self.fault,
            effect: &self.effect,
            size: self.size,
            unit: FateUnit::ALL.into_iter().find(|unit| unit.name() == self.unit).unwrap_or(FateUnit::None),
            at: TrueTime(self.at_ns),
            copy: self.copy,
            hop: self.hop,
            link: self.link.map(LinkId),
            outcome: match &*self.outcome {
                "lost" => Outcome::Lost,
                "copied" => Outcome::Copied,
                "joined" => Outcome::Joined,
                _ => Outcome::Onward,
            },
        }
    }
}

impl Span<'_> {
    /// Converts the row to a pause, outage, partition or link cut. Returns `None` for any other kind of row.
    pub(super) fn span(&self) -> Option<sim::Span> {
        Some(sim::Span {
            kind: SpanKind::ALL.into_iter().find(|kind| kind.name() == self.kind)?,
            from: TrueTime(self.from_ns),
            to: self.to_ns.map(TrueTime),
            nodes: self.nodes.iter().map(|&node| NodeId(node)).collect(),
            one_way: self.one_way,
        })
    }

    /// Converts a row of kind `stretch` to a labelled time interval on its node, such as being the leader.
    /// Returns `None` for other rows.
    pub(super) fn interval(&self) -> Option<Note<'_>> {
        let node = self.nodes.first().filter(|_| self.kind == "stretch")?;
        Some(note(NoteKind::Stretch, *node, &self.what, self.from_ns, self.to_ns))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hex_decoding_stops_at_the_first_invalid_digit() {
        assert_eq!((bytes("00ff1"), bytes("0g"), bytes("é00")), (vec![0, 255], vec![], vec![]));
    }
}
