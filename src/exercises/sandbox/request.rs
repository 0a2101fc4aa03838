//! What the simulator asks the interpreter about a text.

use serde::{Deserialize, Serialize};

use super::Bytes;

/// A question about a text. Its answer is the [`Reply`](super::Reply) of the same name.
///
/// A state is a whole node, what a node last wrote to its disk, or empty for the default node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Request {
    /// Only reads the text.
    Read {
        /// Whether the header has traitors, so that `fn lie` counts.
        has_traitors: bool,
    },
    /// What the text leaves unchecked.
    Review {
        /// As for `Read`.
        has_traitors: bool,
    },
    /// The variants of `Message`.
    Kinds,
    /// Runs a handler or a check.
    Call(Call),
    /// The lines that a call runs.
    Lines(Call),
    /// The node that a failure of `at_end` is about.
    Culprit(Vec<NodeView>),
    /// Which rows of a card a check reads.
    RowsRead(Call),
    /// A state for a card.
    Show(Bytes),
    /// A state in parts.
    Split(Bytes),
    /// How an old and a new state differ, in few characters.
    Compare(Bytes, Bytes),
    /// All fields of an old and a new state.
    Fields(Bytes, Bytes),
    /// A message for its arrow.
    Describe(Bytes),
    /// A message with the names of its fields.
    Quote {
        /// It may also be a workload's request or answer.
        message: Bytes,
        /// Whether it is shortened for a sentence.
        is_short: bool,
    },
    /// A message with one number changed.
    Forge {
        /// The original.
        message: Bytes,
        /// Picks the number.
        random: u16,
    },
    /// What the handlers depend on besides their state and their input.
    Inputs,
}

/// A call of a learner's function, with all that its outcome depends on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Call {
    /// Of a node's handler.
    Handler(HandlerCall),
    /// Of `always`.
    Always(Vec<NodeView>),
    /// Of `at_end`.
    AtEnd(Vec<NodeView>),
}

/// A node takes an input.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HandlerCall {
    /// The node.
    pub me: u16,
    /// How many there are, without a workload's clients.
    pub nodes: u16,
    /// The node before the call.
    pub state: Bytes,
    /// It decides which handler runs.
    pub input: Input,
    /// The monotonic clock in ms.
    pub now: i64,
    /// The wall clock in ms.
    pub wall: i64,
    /// For `Net::random`.
    pub seed: u64,
    /// `None` for an honest node.
    pub traitor: Option<Traitor>,
}

/// What a handler runs for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Input {
    /// A start or a restart.
    Start,
    /// The timer of this name.
    Timer(String),
    /// A node's message, or a client's request.
    Message {
        /// The sender. Clients follow the nodes.
        from: u16,
        /// As it has arrived.
        message: Bytes,
    },
}

/// The face as which a traitor's handler runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Traitor {
    /// Whether it is the face that lies.
    pub is_second: bool,
    /// A bit for each node that it does not send to.
    pub muted: u64,
    /// How many inputs the node has had since it started. A replay matches calls and events by it.
    pub inputs: u32,
}

/// What a check sees of a node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeView {
    /// Only its disk, if it is down.
    pub state: Bytes,
    /// That of its wall clock, in ms.
    pub skew: i64,
    /// Whether it runs.
    pub is_up: bool,
    /// Whether it is no traitor.
    pub is_honest: bool,
}

impl Call {
    /// `None` for a check.
    pub fn handler(&self) -> Option<&HandlerCall> {
        if let Self::Handler(call) = self { Some(call) } else { None }
    }

    /// The nodes that a check sees; none for a handler.
    pub fn views(&self) -> &[NodeView] {
        match self {
            Self::Handler(_) => &[],
            Self::Always(views) | Self::AtEnd(views) => views,
        }
    }

    /// The same call with other states: one for a handler, and one a node for a check.
    #[must_use]
    pub fn with_states(mut self, mut states: impl Iterator<Item = Bytes>) -> Self {
        match &mut self {
            Self::Handler(call) => call.state = states.next().unwrap_or_default(),
            Self::Always(views) | Self::AtEnd(views) => {
                views.iter_mut().zip(states).for_each(|(view, state)| view.state = state);
            }
        }
        self
    }
}
