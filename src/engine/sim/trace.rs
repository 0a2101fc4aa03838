//! The trace: a columnar, append-only record of a run, from which everything on screen is derived.
//!
//! A trace has a cursor, its *mark*, which can be rewound. The data after the mark is kept, and a replay that
//! records the same data only moves the mark forward, so seeking costs no memory. Recording anything else
//! starts a new branch, which first discards the data after the mark. Accessors see only the data up to the
//! mark, unless their name says otherwise.
//!
//! Must not depend on the code that reads it.

mod foreign;
mod hash;
mod labels;
mod notes;
mod packed;
mod read;
mod readings;
mod string_table;
mod table;
mod write;

use std::ops::Range;

use foreign::LogData;
pub use foreign::{ForeignEvent, ForeignMessage, StatedClocks};
pub use hash::TraceHash;
use notes::Notes;
use readings::Readings;
use string_table::StringTable;
use table::{EventTable, FateTable, MessageTable, TurnTable};

use serde::{Deserialize, Serialize};

use super::column::ByteArena;
use super::word::{Label, Word};
use crate::base::{EventId, LinkId, MessageId, NodeId, SpanId, TrueTime};

/// The kind of an event at a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[repr(u8)]
pub enum EventKind {
    /// An internal event of the node.
    #[default]
    Local,
    /// A message was sent to one receiver.
    Send,
    /// A message was received.
    Receive,
    /// A timer expired.
    Timer,
    /// The node made an irrevocable decision.
    Decide,
    /// The node wrote to its disk.
    Write,
    /// The node crashed and lost its volatile state.
    Crash,
    /// The node restarted after a crash.
    Restart,
    /// The node was paused, without its program being notified.
    Pause,
    /// The node resumed after a pause, without its program being notified.
    Resume,
    /// The node's wall clock was set or stepped.
    ClockStep,
}

impl EventKind {
    /// All event kinds, in the order of their numeric codes.
    pub const ALL: [Self; 11] = [
        Self::Local,
        Self::Send,
        Self::Receive,
        Self::Timer,
        Self::Decide,
        Self::Write,
        Self::Crash,
        Self::Restart,
        Self::Pause,
        Self::Resume,
        Self::ClockStep,
    ];

    /// Returns the kind's name, as used in exported traces, the UI and commands.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Local => "local",
            Self::Send => "send",
            Self::Receive => "receive",
            Self::Timer => "timer",
            Self::Decide => "decide",
            Self::Write => "write",
            Self::Crash => "crash",
            Self::Restart => "restart",
            Self::Pause => "pause",
            Self::Resume => "resume",
            Self::ClockStep => "clock-step",
        }
    }

    /// Returns whether a node's program is aware of events of this kind.
    ///
    /// A program is not notified of a crash, a pause, a resume or a clock step: it can only read its clock.
    /// It is notified of a restart.
    pub const fn is_noticed(self) -> bool {
        !matches!(self, Self::Crash | Self::Pause | Self::Resume | Self::ClockStep)
    }

    /// Returns the event kind with the given name, if any.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.name() == name)
    }
}

/// The delivery status of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MessageState {
    /// No copy of the message has arrived, but one still may.
    InFlight,
    /// The message was received at least once.
    Arrived,
    /// Every copy of the message was lost.
    Lost,
}

impl MessageState {
    /// Returns the state's name in exported traces.
    pub const fn name(self) -> &'static str {
        match self {
            Self::InFlight => "in-flight",
            Self::Arrived => "arrived",
            Self::Lost => "lost",
        }
    }
}

/// The kind of disruption that a `Span` records.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum SpanKind {
    /// A node was paused.
    Pause,
    /// A node was down.
    Outage,
    /// A group of nodes was partitioned from the others.
    Partition,
    /// A link was cut.
    Cut,
}

impl SpanKind {
    /// All span kinds.
    pub const ALL: [Self; 4] = [Self::Pause, Self::Outage, Self::Partition, Self::Cut];

    /// Returns the kind's name in exported traces.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Pause => "pause",
            Self::Outage => "outage",
            Self::Partition => "partition",
            Self::Cut => "cut",
        }
    }
}

/// A time interval during which a pause, outage, partition or link cut lasted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Span {
    /// The kind of disruption.
    pub kind: SpanKind,
    /// The start time of the span.
    pub from: TrueTime,
    /// The end time of the span, or `None` if it is still open.
    pub to: Option<TrueTime>,
    /// The affected nodes: a single node, the partitioned group, or the two ends of the cut link.
    pub nodes: Vec<NodeId>,
    /// Whether only one direction was affected.
    pub one_way: bool,
}

/// A line that a node wrote to its log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogLine {
    /// The node that wrote the line.
    pub node: NodeId,
    /// The simulated time at which the line was written.
    pub at: TrueTime,
    /// The text of the line.
    pub text: String,
}

/// A position in a trace. A trace consists of append-only tables, so a position is the number of rows that
/// each table had at that point.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mark {
    /// The number of events recorded.
    pub events: u32,
    /// The number of messages recorded.
    pub messages: u32,
    /// The number of entries recorded in the messages' hop-by-hop histories.
    pub fates: u32,
    /// The number of engine steps (turns) recorded.
    pub turns: u32,
    /// The number of spans that have begun.
    pub spans: u32,
    /// The number of spans that have ended.
    span_ends: u32,
    logs: u32,
    clocks: u32,
    copies: u32,
    notes: u32,
    note_ends: u32,
    /// The simulated time at this cursor.
    pub now: TrueTime,
}

/// A saved position to which a trace can seek.
#[derive(Clone, Debug)]
pub(crate) struct TracePosition {
    mark: Mark,
    last_of: Vec<LastEvent>,
    open_notes: Vec<u32>,
}

/// A node's latest event: its ID in the trace, and its one-based number among the node's own events.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
struct LastEvent {
    id: u32,
    own: u32,
}

impl LastEvent {
    /// The value for a node that has no events yet.
    const NONE: Self = Self { id: NONE, own: 0 };
}

/// The sentinel that represents `None` in a `u32` column.
const NONE: u32 = u32::MAX;

/// The record of a run, or of a log that was imported.
#[derive(Clone, Debug)]
pub struct Trace {
    names: Vec<String>,
    cast: &'static [super::cast::Member],
    is_verbatim: bool,
    words: StringTable,
    mark: Mark,
    events: EventTable,
    messages: MessageTable,
    bytes: ByteArena,
    fates: FateTable,
    // Tables with few rows.
    copies: Vec<ReceivedCopy>,
    spans: Vec<Span>,
    span_ends: Vec<SpanId>,
    // For each span, its index in `span_ends`, or `NONE` while it is open.
    ended_as: Vec<u32>,
    logs: Vec<(EventId, LogLine)>,
    notes: Notes,
    // The indices of the notes that are open at the mark.
    open_notes: Vec<u32>,
    readings: Readings,
    turns: TurnTable,
    // The events of each turn that a user's command has caused, with that command's tape index, in order.
    commanded: Vec<(Range<u32>, u32)>,
    // Each node's latest event, as of the mark.
    last_of: Vec<LastEvent>,
    // For each branch taken, the number of events that remained after truncation.
    branches: Vec<u32>,
    // Extra data of an imported log. `None` for a simulated run.
    foreign: Option<Box<LogData>>,
    pub(crate) end_failure: Option<EndFailure>,
}

/// The event that records that a run's last state failed an invariant check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct EndFailure {
    pub(crate) event: EventId,
    /// The node that is used for this event when hashing the trace, so that the hash does not depend on which
    /// node is blamed. It is the node that just ran, or else the first node that is up.
    pub(crate) hashed_at: NodeId,
    /// Whether the failure concerns all nodes rather than a single one.
    pub(crate) is_of_all: bool,
}

/// Records exactly what arrived at a receive event. Stored only if a duplicate arrived or the payload was
/// altered in transit.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct ReceivedCopy {
    event: EventId,
    message: MessageId,
    copy: u16,
    payload: Option<Box<[u8]>>,
}

/// The fields of an event to be appended to the trace.
#[derive(Clone, Copy, Debug)]
pub(crate) struct NewEvent<'a> {
    pub(crate) kind: EventKind,
    pub(crate) node: NodeId,
    pub(crate) at: TrueTime,
    pub(crate) message: Option<MessageId>,
    pub(crate) word: &'a Word,
    pub(crate) number: Option<u32>,
}

impl<'a> NewEvent<'a> {
    /// Creates an event whose text and optional number are taken from `label`.
    pub(crate) fn of(
        kind: EventKind,
        node: NodeId,
        at: TrueTime,
        label: &'a Label,
        message: Option<MessageId>,
    ) -> Self {
        Self { kind, node, at, message, word: &label.word, number: label.number }
    }
}

/// Encodes an optional link ID as a `u32`, with `NONE` for no link.
pub(crate) fn link_number(link: Option<LinkId>) -> u32 {
    link.map_or(NONE, |link| link.0)
}

const fn some(word: u32) -> Option<u32> {
    if word == NONE { None } else { Some(word) }
}
