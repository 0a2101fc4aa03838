//! Notes: annotations that a program adds to the trace alongside its events.
//!
//! A program can record a span (such as holding a lease), a belief or a client operation with
//! [`Context::begin`](super::Context::begin), [`believe`](super::Context::believe) and
//! [`call`](super::Context::call). A note is not an event: it advances no clock, sends nothing and is not
//! part of the trace hash.

use serde::{Deserialize, Serialize};

use super::word::{Label, Word};
use crate::base::{EventId, NodeId, TrueTime};

/// What a trace annotation (note) records: an activity such as holding a lease, a node's belief, or a client
/// operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum NoteKind {
    /// An activity or role that lasts for some time, such as being the leader or holding a lease.
    Stretch,
    /// A belief of the node, which may be false.
    Belief,
    /// A client writes a value under a key.
    Write,
    /// A client reads the value under a key.
    Read,
    /// A client replaces the value under a key if it equals an expected value (*compare and swap*).
    Cas,
    /// A client appends text to the value under a key. Occurs only in imported logs.
    Append,
}

impl NoteKind {
    /// All note kinds, in the order of their numeric codes.
    pub const ALL: [Self; 6] =
        [Self::Stretch, Self::Belief, Self::Write, Self::Read, Self::Cas, Self::Append];

    /// Returns whether this kind is a client operation: a read, write, compare-and-swap or append.
    pub const fn is_operation(self) -> bool {
        matches!(self, Self::Write | Self::Read | Self::Cas | Self::Append)
    }
}

/// An annotation that a node's program added to the trace. It covers a time interval, and records an activity
/// (such as holding a lease), a belief or a client operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Note<'a> {
    /// What this annotation records: an activity, a belief or a particular kind of client operation.
    pub kind: NoteKind,
    /// The node that recorded the note. For an operation, this is the client.
    pub node: NodeId,
    /// The note's label or, for an operation, its key.
    pub words: &'a str,
    /// The number in the label or, for an operation, the value written or read. A read has `None` until it
    /// completes.
    pub number: Option<u32>,
    /// An operation's value as JSON, if it does not fit in `number`: a string, or `[expected, new]` for a
    /// compare-and-swap. Empty otherwise.
    pub value: &'a str,
    /// Whether the operation is known to have failed without taking effect.
    pub is_refused: bool,
    /// The simulated time at which the recorded activity, belief or operation began.
    pub from: TrueTime,
    /// The time at which the note ended, or `None` if it is still open, like an unanswered operation.
    pub to: Option<TrueTime>,
    /// The event that marks the start of this annotation (note). It is the last event before the note in the
    /// same handler call, or else the first one after it. `None` if that call recorded no event.
    pub began: Option<EventId>,
    /// The event at which the note ended, if any, chosen in the same way as `began`.
    pub ended: Option<EventId>,
}

impl Note<'_> {
    /// Creates a trace annotation (note) for the given time interval, with no label, value or associated
    /// events.
    pub const fn new(kind: NoteKind, node: NodeId, from: TrueTime, to: Option<TrueTime>) -> Self {
        Self {
            kind,
            node,
            words: "",
            number: None,
            value: "",
            is_refused: false,
            from,
            to,
            began: None,
            ended: None,
        }
    }
}

/// A handle to a pending client operation, which the program keeps until the reply arrives.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Call {
    /// The zero-based number of the operation among those of its node.
    pub(crate) nth: u32,
}

impl Call {
    /// Returns the handle of the operation with this [number](Self::number).
    #[doc(hidden)]
    pub const fn numbered(nth: u32) -> Self {
        Self { nth }
    }

    /// Returns the zero-based number of the operation among those of its node.
    #[doc(hidden)]
    pub const fn number(self) -> u32 {
        self.nth
    }
}

/// A program's request to start or end a trace annotation (note), which records an activity, a belief or a
/// client operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum NoteCommand {
    /// Records the start of an activity, such as holding a lease, or of a belief.
    Begin(NoteKind, Label),
    /// Records the end of an activity or a belief. If the label has no number, this ends all of them that
    /// have the label's text.
    End(NoteKind, Label),
    /// Starts a client operation.
    Call(Call, NoteKind, Label),
    /// Completes a client operation, optionally with a result.
    Answer(Call, Option<u32>),
    /// Starts a compare-and-swap on a key, with its `[expected, new]` values.
    Swap(Call, Word, Box<[u64; 2]>),
    /// Completes a client operation as failed without effect.
    Refuse(Call),
}
