//! Serialisers for the tables of a trace.
//!
//! Each table implements `Serialize` and builds its rows as they are written. Must not depend on the
//! enclosing JSON object.

use lightcone_analysis::{Causality, Stamps};
use lightcone_engine::base::{EventId, LinkId, MessageId, NodeId, Sort};
use lightcone_engine::clocks::{HybridStamp, LamportStamp};
use lightcone_engine::sim::{EventKind, FateEntry, Link, Note, NoteKind, Outcome, Span, SpanKind, Trace};
use serde::ser::{Serialize, SerializeMap, SerializeSeq, Serializer};
use serde_json::value::RawValue;

/// Serialises the `nodes[]` array.
pub(super) struct Nodes<'a>(pub(super) &'a Trace);

/// Serialises the `links[]` array.
pub(super) struct Links<'a>(pub(super) &'a [Link]);

/// Serialises the `events[]` array from the given index on, with timestamps computed from the trace.
pub(super) struct Events<'a>(pub(super) &'a Trace, pub(super) usize);

/// Serialises the `messages[]` array from the given index on, including each message's hop-by-hop history.
pub(super) struct Messages<'a>(pub(super) &'a Trace, pub(super) usize);

/// Serialises the `spans[]` array.
pub(super) struct Spans<'a>(pub(super) &'a Trace);

/// Serialises the `operations[]` array.
pub(super) struct Operations<'a>(pub(super) &'a Trace);

/// Serialises the `beliefs[]` array.
pub(super) struct Beliefs<'a>(pub(super) &'a Trace);

#[derive(serde::Serialize)]
struct NodeRow<'a> {
    id: NodeId,
    name: &'a str,
}

impl Serialize for Nodes<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let ids = NodeId::first(self.0.nodes());
        serializer.collect_seq(ids.map(|id| NodeRow { id, name: self.0.name(id) }))
    }
}

#[derive(serde::Serialize)]
struct LinkRow {
    id: LinkId,
    from: NodeId,
    to: NodeId,
}

impl Serialize for Links<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let row = |(id, link): (u32, &Link)| LinkRow { id: LinkId(id), from: link.from, to: link.to };
        serializer.collect_seq((0..).zip(self.0).map(row))
    }
}

#[derive(serde::Serialize)]
struct EventRow<'a> {
    id: EventId,
    node: NodeId,
    kind: &'static str,
    true_ns: u64,
    wall_ns: i64,
    monotonic_ns: u64,
    lamport: LamportStamp,
    vector: Vector<'a>,
    hlc: HybridStamp,
    causes: Vec<EventId>,
    message: Option<MessageId>,
    label: String,
    // The remaining fields apply only to imported events.
    #[serde(skip_serializing_if = "Option::is_none")]
    line: Option<u32>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    suspect: bool,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    untimed: bool,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    received: Vec<MessageId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    copy: Option<u16>,
    #[serde(skip_serializing_if = "Option::is_none")]
    stated: Option<&'static [&'static str]>,
    #[serde(skip_serializing_if = "Fields::is_empty")]
    fields: Fields<'a>,
}

/// The extra fields of an imported event, as (name, value) pairs. A name may occur more than once.
struct Fields<'a>(Vec<(&'a str, &'a str)>);

impl Fields<'_> {
    fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl Serialize for Fields<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.0.iter().copied())
    }
}

impl Serialize for Events<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self(trace, first) = *self;
        let (causality, stamps) = (Causality::of(trace), Stamps::of(trace));
        let mut rows = serializer.serialize_seq(Some(trace.len().saturating_sub(first)))?;
        for id in trace.events_from(first) {
            let stamp = stamps.at(trace, &causality, id);
            rows.serialize_element(&EventRow {
                id,
                node: trace.node(id),
                kind: trace.kind(id).name(),
                true_ns: trace.at(id).0,
                wall_ns: stamp.wall.0,
                monotonic_ns: stamp.monotonic.0,
                lamport: stamp.lamport,
                vector: Vector { names: trace.names(), counts: &stamp.vector.0 },
                hlc: stamp.hybrid,
                causes: trace.causes(id).collect(),
                message: trace.message(id),
                label: trace.label(id),
                line: trace.line(id),
                suspect: trace.is_suspect(id),
                untimed: trace.is_untimed(id),
                received: several_received(trace, id),
                copy: Some(trace.received_copy(id)).filter(|&copy| copy > 0 && trace.is_of_log()),
                stated: trace.stated_clocks(id).map(|stated| match (stated.lamport, stated.vector) {
                    (None, []) => &[][..],
                    (None, _) => &["vector"],
                    (Some(_), []) => &["lamport"],
                    (Some(_), _) => &["lamport", "vector"],
                }),
                fields: Fields(trace.fields(id).collect()),
            })?;
        }
        rows.end()
    }
}

/// Returns all messages that an event received, or an empty vector if it received fewer than two.
fn several_received(trace: &Trace, event: EventId) -> Vec<MessageId> {
    let mut more = trace.more_received(event).peekable();
    let first = more.peek().and_then(|_| trace.message(event));
    first.into_iter().chain(more).collect()
}

/// A vector timestamp, serialised as a map from node name to count without the zero entries.
struct Vector<'a> {
    names: &'a [String],
    counts: &'a [u32],
}

impl Serialize for Vector<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(None)?;
        for (name, count) in self.names.iter().zip(self.counts).filter(|(_, count)| **count > 0) {
            map.serialize_entry(name, count)?;
        }
        map.end()
    }
}

#[derive(serde::Serialize)]
struct MessageRow<'a> {
    id: MessageId,
    from: NodeId,
    to: NodeId,
    bytes: usize,
    payload: String,
    sent: Option<EventId>,
    arrived: &'a [EventId],
    state: &'static str,
    fate: Vec<FateRow<'a>>,
}

#[derive(serde::Serialize)]
struct FateRow<'a> {
    fault: &'a str,
    effect: &'a str,
    size: u64,
    unit: &'static str,
    at_ns: u64,
    copy: u16,
    hop: u16,
    link: Option<LinkId>,
    outcome: &'static str,
}

impl<'a> From<FateEntry<'a>> for FateRow<'a> {
    fn from(entry: FateEntry<'a>) -> Self {
        Self {
            fault: entry.fault,
            effect: entry.effect,
            size: entry.size,
            unit: entry.unit.name(),
            at_ns: entry.at.0,
            copy: entry.copy,
            hop: entry.hop,
            link: entry.link,
            outcome: match entry.outcome {
                Outcome::Onward => "onward",
                Outcome::Lost => "lost",
                Outcome::Copied => "copied",
                Outcome::Joined => "joined",
            },
        }
    }
}

impl Serialize for Messages<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self(trace, first) = *self;
        let receives = receives_by_message(trace);
        let mut rest = receives.as_slice();
        let mut arrived = Vec::new();
        let mut rows = serializer.serialize_seq(Some(trace.messages().saturating_sub(first)))?;
        for id in trace.message_ids().filter(|id| id.index() >= first) {
            rest = &rest[rest.partition_point(|(message, _)| *message < id)..];
            let (own, later) = rest.split_at(rest.partition_point(|(message, _)| *message <= id));
            rest = later;
            arrived.clear();
            arrived.extend(own.iter().map(|(_, event)| *event));
            let payload = trace.payload(id);
            rows.serialize_element(&MessageRow {
                id,
                from: trace.sender(id),
                to: trace.receiver(id),
                bytes: payload.len(),
                payload: hexadecimal(payload),
                sent: trace.sent(id),
                arrived: &arrived,
                state: trace.state(id).name(),
                fate: trace.fate(id).into_iter().map(FateRow::from).collect(),
            })?;
        }
        rows.end()
    }
}

/// Encodes bytes as lower-case hexadecimal.
fn hexadecimal(bytes: &[u8]) -> String {
    let digit = |half: u8| char::from(b"0123456789abcdef"[usize::from(half)]);
    bytes.iter().flat_map(|byte| [digit(byte >> 4), digit(byte & 15)]).collect()
}

/// Returns all (message, receive event) pairs, sorted. Uses a single pass, because querying the trace for
/// each message's arrivals would scan all duplicates every time.
fn receives_by_message(trace: &Trace) -> Vec<(MessageId, EventId)> {
    let receives = trace.events().filter(|&event| trace.kind(event) == EventKind::Receive);
    let of = |event| trace.message(event).into_iter().chain(trace.more_received(event));
    let mut all: Vec<_> = receives.flat_map(|event| of(event).map(move |message| (message, event))).collect();
    all.order();
    all
}

#[derive(serde::Serialize)]
struct SpanRow {
    kind: &'static str,
    from_ns: u64,
    to_ns: Option<u64>,
    what: String,
    nodes: Vec<NodeId>,
    one_way: bool,
}

impl Serialize for Spans<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let row = |span: Span| SpanRow {
            kind: span.kind.name(),
            from_ns: span.from.0,
            to_ns: span.to.map(|to| to.0),
            what: describe_span(self.0, &span),
            one_way: span.one_way,
            nodes: span.nodes,
        };
        let stretch = |note: Note| SpanRow {
            kind: "stretch",
            from_ns: note.from.0,
            to_ns: note.to.map(|to| to.0),
            what: note.says(self.0),
            one_way: false,
            nodes: vec![note.node],
        };
        let stretches = self.0.notes().filter(|note| note.kind == NoteKind::Stretch).map(stretch);
        serializer.collect_seq(self.0.spans().map(row).chain(stretches))
    }
}

#[derive(serde::Serialize)]
struct OperationRow<'a> {
    client: NodeId,
    key: &'a str,
    does: NoteKind,
    value: ValueField<'a>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    refused: bool,
    call: Option<EventId>,
    answer: Option<EventId>,
    from_ns: u64,
    to_ns: Option<u64>,
}

/// The value of an operation: a number, or raw JSON from an imported log.
#[derive(serde::Serialize)]
#[serde(untagged)]
enum ValueField<'a> {
    Number(Option<u32>),
    Json(&'a RawValue),
}

impl<'a> ValueField<'a> {
    fn of(note: &Note<'a>) -> Self {
        serde_json::from_str(note.value).map_or(Self::Number(note.number), Self::Json)
    }
}

impl Serialize for Operations<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        fn row(note: Note<'_>) -> OperationRow<'_> {
            OperationRow {
                client: note.node,
                key: note.words,
                does: note.kind,
                value: ValueField::of(&note),
                refused: note.is_refused,
                call: note.began,
                answer: note.ended,
                from_ns: note.from.0,
                to_ns: note.to.map(|to| to.0),
            }
        }
        serializer.collect_seq(self.0.notes().filter(|note| note.kind.is_operation()).map(row))
    }
}

#[derive(serde::Serialize)]
struct BeliefRow {
    node: NodeId,
    says: String,
    from_ns: u64,
    to_ns: Option<u64>,
}

impl Serialize for Beliefs<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let row = |note: Note| BeliefRow {
            node: note.node,
            says: note.says(self.0),
            from_ns: note.from.0,
            to_ns: note.to.map(|to| to.0),
        };
        serializer.collect_seq(self.0.notes().filter(|note| note.kind == NoteKind::Belief).map(row))
    }
}

/// Returns a phrase that names the nodes affected by a pause, outage, partition or link cut, such as
/// `a, b and all others`.
fn describe_span(trace: &Trace, span: &Span) -> String {
    let names: Vec<&str> = span.nodes.iter().map(|node| trace.name(*node)).collect();
    match (span.kind, span.one_way) {
        (SpanKind::Pause | SpanKind::Outage, _) => names.join(", "),
        (SpanKind::Partition, false) => format!("{} and all others", names.join(", ")),
        (SpanKind::Partition, true) => format!("{} to all others", names.join(", ")),
        (SpanKind::Cut, false) => names.join(" and "),
        (SpanKind::Cut, true) => names.join(" to "),
    }
}
