//! The interpreter's replies to the simulator. Their strings contain no control characters.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use super::Bytes;
use crate::SourceError;

/// The interpreter's reply to a [`Request`](super::Request). Most variants answer the request of the same
/// name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Reply {
    /// The program is invalid and cannot run. Any request can get this reply.
    Refused(Failure),
    /// The request could not be decoded, or the requested item does not exist. Any request can get this
    /// reply.
    Nothing,
    /// The program compiled and can run.
    Read,
    /// The results of linting the program and running its tests.
    Review {
        /// The handlers and checks that contain an assertion, directly or through the functions they call.
        asserting: Vec<Entry>,
        /// Whether the program has a `timer` handler.
        has_timer: bool,
        /// Warnings about code that has no effect on a run.
        warnings: Vec<SourceError>,
        /// The `#[test]` functions that fail.
        failed_tests: Vec<SourceError>,
    },
    /// The variant names defined by the program's `Message` type.
    Kinds {
        /// The label of each variant of `Message`.
        labels: Vec<String>,
        /// The values that a Byzantine node can lie about. They are the variant names of a fieldless enum
        /// that a message has as its first field. If there are several such enums, the first is used.
        values: Vec<String>,
    },
    /// The outcome of running a handler or check.
    Call(CallResult),
    /// The source lines that the call executed.
    Lines(Lines),
    /// Index of the node responsible for a failed `at_end` check.
    Culprit(u16),
    /// The node fields that the learner's `always` or `at_end` check read, most recently read first. Each is
    /// given by its label in the node's state panel.
    RowsRead(Vec<String>),
    /// A node's state, formatted for display.
    Show {
        /// The node's state as JSON.
        json: String,
        /// The node's state as the rows of its card (state panel).
        rows: Vec<Row>,
    },
    /// A serialised node state in pieces: the header, then one piece per field, with nested structs
    /// flattened. Concatenating them gives the state.
    Split(Vec<Vec<u8>>),
    /// The differences between two node states.
    Compare(Vec<Change>),
    /// Every field of a node's state as text, in the order in which `Reply::Split` lists the fields.
    Fields(Vec<FieldText>),
    /// A message, formatted for display.
    Describe {
        /// The message as JSON.
        json: String,
        /// The short label shown on the message's arrow.
        chip: String,
    },
    /// A message formatted with its field names.
    Quote(String),
    /// The serialised message after one of its numbers was altered.
    Forge(Bytes),
    /// Whether the program depends on clocks or randomness.
    Inputs {
        /// Whether the program uses `net.now` or `net.wall`.
        reads_clock: bool,
        /// Whether the program uses random numbers.
        draws: bool,
    },
}

/// The result of running a handler or check: the new state, side effects, cost and any failure.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CallResult {
    /// The learner's function that ran, with its first and last source lines. `None` if the program does not
    /// define that function, or the incoming message could not be decoded.
    pub function: Option<(Entry, (u32, u32))>,
    /// The index of the variant of `Message` that the handler received, or `None` for any other call.
    pub variant: Option<u16>,
    /// The cost of the call: its interpreter steps, plus one for each byte of input.
    pub steps: u64,
    /// Interpreter steps spent in `fn lie`, which falsifies a Byzantine node's messages.
    pub lie_steps: u64,
    /// The call's side effects: printed lines, then any disk write, then its commands in order. A failed call
    /// has only printed lines.
    pub effects: Vec<Effect>,
    /// The node's serialised state after a handler ran, even one that failed partway. See also
    /// [`CallResult::new_state`].
    pub state: Option<Bytes>,
    /// Whether the input was rejected because it could not be decoded as a message.
    pub is_rejected: bool,
    /// The error that stopped the call, or `None` if it succeeded.
    pub failure: Option<Box<Failure>>,
}

/// An entry point of a sandbox program: a handler or check that the simulator calls.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Entry {
    /// The `Node::start` handler, called when a node starts or restarts.
    Start,
    /// The `Node::message` handler, called when a message arrives.
    Message,
    /// The `Node::timer` handler, called when a timer fires.
    Timer,
    /// The `Node::request` handler, called when a client's request arrives.
    Request,
    /// The `always` function, which checks invariants throughout a run.
    Always,
    /// The `at_end` function, which checks the final state of a run.
    AtEnd,
}

/// An error from compiling a sandbox program or from running one of its functions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Failure {
    /// The error's source position and message.
    pub mistake: SourceError,
    /// The kind of error.
    pub kind: FailureKind,
}

/// The kind of a [`Failure`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FailureKind {
    /// The function panicked.
    Panic,
    /// The function does not return, as far as the interpreter can tell.
    Stuck,
    /// The function is too slow, a value is too large, or the program did not compile.
    Limit,
}

/// A side effect of a call, such as sending a message or setting a timer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Effect {
    /// The source line of the call that caused this side effect, such as a send. It is 0 for printing and
    /// disk writes.
    pub line: u32,
    /// The kind of side effect, with its data.
    pub kind: EffectKind,
}

/// The kinds of [`Effect`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EffectKind {
    /// Prints a line.
    Print(String),
    /// Persists the node's `disk` field, given as a serialised state.
    Disk(Bytes),
    /// Sends a message, or answers a client.
    Send {
        /// Index of the receiving node or client.
        to: u16,
        /// The label of the send event.
        label: Label,
        /// The serialised message.
        message: Bytes,
    },
    /// Sets or cancels a timer.
    Timer {
        /// The timer's name.
        name: String,
        /// The delay in milliseconds, or `None` to cancel the timer.
        ms: Option<u32>,
    },
    /// Records a local event with the given label.
    Note(Label),
}

/// The label of an event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Label {
    /// The text of the label.
    pub word: String,
    /// An optional number shown after the label's text.
    pub number: Option<u32>,
}

/// One field of a node, as displayed on its card (state panel).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Row {
    /// The field's name.
    pub label: String,
    /// The display style of the row.
    pub kind: RowKind,
    /// The field's formatted value, or one string per item if it is a collection.
    pub cells: Vec<String>,
}

/// The display style of a [`Row`], chosen by the field's type.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RowKind {
    /// A single value, or an empty `Option`.
    Value,
    /// A list of unsigned integers, such as a vector clock.
    Vector,
    /// A set or a map.
    Keys,
    /// A list whose elements are not unsigned integers. Lists of unsigned integers use `Vector`.
    Queue,
}

/// A change to one field between two states of a node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Change {
    /// Identifies the changed field by its index in [`Reply::Split`], which divides a serialised node state
    /// into its fields.
    pub field: usize,
    /// A description of the change, such as `log [] → [7]`.
    pub text: String,
    /// A shortened description of the change, for use as a label.
    pub tag: String,
}

/// A field of a node as text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FieldText {
    /// The field's dotted path, such as `disk.log`.
    pub name: String,
    /// The field's value in the new state.
    pub value: String,
    /// The field's previous value, or `None` if it is unchanged.
    pub old: Option<String>,
}

/// The line coverage of one call in the learner's source code.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lines {
    /// The executed lines, 1-based and in ascending order. Lines with only brackets or comments are omitted.
    pub ran: Vec<u32>,
    /// The parts of executed lines that did not run.
    pub skipped: Vec<Skipped>,
}

/// A part of a source line that did not run, such as the block in `if stale { return; }`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Skipped {
    /// The 1-based line number.
    pub line: u32,
    /// The skipped columns, 1-based and counted in characters.
    pub columns: Range<u32>,
}

impl CallResult {
    /// Returns the node's new state if a handler returned successfully.
    pub fn new_state(&self) -> Option<&Bytes> {
        self.state.as_ref().filter(|_| self.failure.is_none())
    }

    /// Returns the position and message of the error, if the call failed.
    pub fn mistake(&self) -> Option<&SourceError> {
        self.failure.as_ref().map(|failure| &failure.mistake)
    }

    /// Returns the first source line of the function that ran, or 0 if none did.
    pub fn first_line(&self) -> u32 {
        self.function.map_or(0, |(_, (first, _))| first)
    }
}

impl Entry {
    /// Returns the function's name in the learner's source code.
    pub fn name(self) -> &'static str {
        match self {
            Self::Start => "start",
            Self::Message => "message",
            Self::Timer => "timer",
            Self::Request => "request",
            Self::Always => "always",
            Self::AtEnd => "at_end",
        }
    }
}
