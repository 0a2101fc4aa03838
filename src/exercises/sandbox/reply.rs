//! What the interpreter answers. Its texts hold no control characters.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use super::Bytes;
use crate::Mistake;

/// The answer to the [`Request`](super::Request) of the same name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Reply {
    /// To any request: the text cannot run.
    Refused(Failure),
    /// To any request: its bytes make no sense, or there is no such thing as it asks for.
    Nothing,
    /// The text can run.
    Read,
    /// The findings.
    Review {
        /// The functions that can reach an assertion.
        asserting: Vec<Entry>,
        /// Code that has no effect on a run.
        warnings: Vec<Mistake>,
        /// The `#[test]` functions that fail.
        failed_tests: Vec<Mistake>,
    },
    /// Names from the type `Message`.
    Kinds {
        /// The label of each variant.
        labels: Vec<String>,
        /// The variants of the first enum without data that a message begins with. They are what a traitor lies about.
        values: Vec<String>,
    },
    /// What the call did.
    Call(Outcome),
    /// The lines.
    Lines(Lines),
    /// The node.
    Culprit(u16),
    /// The labels of the rows, the latest read first.
    RowsRead(Vec<String>),
    /// A state.
    Show {
        /// As JSON.
        json: String,
        /// As the rows of a card.
        rows: Vec<Row>,
    },
    /// The state's head, then a part for each field, with structs taken apart. Joined they are the state.
    Split(Vec<Vec<u8>>),
    /// The differences.
    Compare(Vec<Change>),
    /// One for each part of `Split` after the head.
    Fields(Vec<FieldText>),
    /// A message.
    Describe {
        /// As JSON.
        json: String,
        /// As the text on its arrow.
        chip: String,
    },
    /// The text.
    Quote(String),
    /// The changed message.
    Forge(Bytes),
    /// What the text takes from `Net`.
    Inputs {
        /// Whether it names `net.now` or `net.wall`.
        reads_clock: bool,
        /// Whether it draws a random number.
        draws: bool,
    },
}

/// What a call did.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outcome {
    /// What ran, with its first and last line; `None` if the text lacks it, or the message was rejected.
    pub function: Option<(Entry, (u32, u32))>,
    /// The steps of that function, and one for each byte that it was given.
    pub steps: u64,
    /// The steps of `fn lie`.
    pub lie_steps: u64,
    /// What was printed, the write to the disk, and then the commands in order. After a failure only what was printed.
    pub effects: Vec<Effect>,
    /// The node as a handler has left it, even one that failed halfway: see [`Outcome::new_state`].
    pub state: Option<Bytes>,
    /// Whether the input was no message.
    pub is_rejected: bool,
    /// Why it did not return.
    pub failure: Option<Box<Failure>>,
}

/// A function that the simulator calls.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Entry {
    /// `Node::start`
    Start,
    /// `Node::message`
    Message,
    /// `Node::timer`
    Timer,
    /// `Node::request`
    Request,
    /// `always`
    Always,
    /// `at_end`
    AtEnd,
}

/// Why a call or the reading of a text has stopped.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Failure {
    /// Where and what.
    pub mistake: Mistake,
    /// If not, a bound was exceeded or the text cannot be read.
    pub is_panic: bool,
}

/// Something that a call did besides changing its node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Effect {
    /// The line of the command; 0 for a print or a write.
    pub line: u32,
    /// What it is.
    pub kind: EffectKind,
}

/// The kinds of [`Effect`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EffectKind {
    /// Prints a line.
    Print(String),
    /// Writes a state that holds the field `disk`.
    Disk(Bytes),
    /// Sends a message, or answers a client.
    Send {
        /// The receiver.
        to: u16,
        /// That of its event.
        label: Label,
        /// The payload.
        message: Bytes,
    },
    /// Sets or cancels a timer.
    Timer {
        /// Its name.
        name: String,
        /// `None` cancels it.
        ms: Option<u32>,
    },
    /// Makes a local event.
    Note(Label),
}

/// The label of an event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Label {
    /// Its word.
    pub word: String,
    /// The number beside that.
    pub number: Option<u32>,
}

/// A field on a card.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Row {
    /// Its name.
    pub label: String,
    /// How it is drawn.
    pub kind: RowKind,
    /// Its value, or its items.
    pub cells: Vec<String>,
}

/// The kinds of [`Row`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RowKind {
    /// One value, or none.
    Value,
    /// A list of counts.
    Vector,
    /// A set or a map.
    Keys,
    /// Any other list.
    Queue,
}

/// A difference between two states.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Change {
    /// The place of its part in [`Reply::Split`].
    pub field: usize,
    /// `log [] → [7]`
    pub text: String,
    /// The same for a label.
    pub tag: String,
}

/// A field of a node as text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FieldText {
    /// Its path: `disk.log`.
    pub name: String,
    /// In the new state.
    pub value: String,
    /// In the old state, if it differs there.
    pub old: Option<String>,
}

/// What a call ran of the learner's text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lines {
    /// In order, counted from 1. Lines with only brackets or comments are left out.
    pub ran: Vec<u32>,
    /// The parts of those lines that did not run.
    pub skipped: Vec<Skipped>,
}

/// A part of a line, such as the block of `if stale { return; }`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Skipped {
    /// The line.
    pub line: u32,
    /// In characters, counted from 1.
    pub columns: Range<u32>,
}

impl Outcome {
    /// The state with which the run goes on, if a handler has returned.
    pub fn new_state(&self) -> Option<&Bytes> {
        self.state.as_ref().filter(|_| self.failure.is_none())
    }

    /// That of its failure.
    pub fn mistake(&self) -> Option<&Mistake> {
        self.failure.as_ref().map(|failure| &failure.mistake)
    }

    /// The first line of its function, or 0.
    pub fn first_line(&self) -> u32 {
        self.function.map_or(0, |(_, (first, _))| first)
    }
}

impl Entry {
    /// Its name in the text.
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
