//! The simulator's requests to the interpreter about a sandbox program.

use serde::{Deserialize, Serialize};

use super::Bytes;

/// A request to the interpreter about a sandbox program, answered by the [`Reply`](super::Reply) variant of
/// the same name.
///
/// A serialised state holds either a whole node or only what the node last wrote to disk. An empty state
/// stands for the default node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Request {
    /// Compiles the program without running any handler.
    Read {
        /// Whether the program's header comments declare Byzantine nodes. If not, errors in `fn lie`, which
        /// falsifies those nodes' messages, are not reported.
        has_traitors: bool,
    },
    /// Lints the program for unused functions and missing assertions, and runs its tests.
    Review {
        /// Whether the program's header declares Byzantine nodes.
        has_traitors: bool,
    },
    /// Lists the variants of the program's `Message` type.
    Kinds,
    /// Runs a handler or a check.
    Call(Call),
    /// Finds the source lines that a call executes.
    Lines(Call),
    /// Finds the node responsible for a failed `at_end` check.
    Culprit(Vec<NodeView>),
    /// Finds the node fields that an `always` or `at_end` check reads. The reply gives their labels in the
    /// node's state panel.
    RowsRead(Call),
    /// Formats a node's serialised state for display.
    Show(Bytes),
    /// Splits a node's serialised state into one piece per field.
    Split(Bytes),
    /// Briefly describes the differences between an old and a new node state.
    Compare(Bytes, Bytes),
    /// Formats every field of a node, given its old and its new state.
    Fields(Bytes, Bytes),
    /// Formats a message as JSON and as the label of its arrow in the diagram.
    Describe(Bytes),
    /// Formats a message with its field names.
    Quote {
        /// The serialised message, which may also be a client's request or a response to one.
        message: Bytes,
        /// Whether to abbreviate the message for use in a sentence.
        is_short: bool,
    },
    /// Tampers with a message by changing one of its numbers.
    Forge {
        /// The original serialised message.
        message: Bytes,
        /// A random value that selects which number in the message to change.
        random: u16,
    },
    /// Asks whether the program depends on clocks or randomness.
    Inputs,
}

/// A call to one of the learner's functions: an event handler or a correctness check. It includes all the
/// inputs that determine the outcome.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Call {
    /// A call to one of a node's handlers.
    Handler(HandlerCall),
    /// A call to the `always` check, with the state of every node.
    Always(Vec<NodeView>),
    /// A call to the `at_end` check, with the state of every node.
    AtEnd(Vec<NodeView>),
}

/// The inputs to one call of a node's handler.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HandlerCall {
    /// Index of the node that runs the handler.
    pub me: u16,
    /// Number of nodes, excluding a workload's clients.
    pub nodes: u16,
    /// The node's serialised state before the call.
    pub state: Bytes,
    /// The triggering event, which determines the handler to run.
    pub input: Input,
    /// The node's monotonic clock, in milliseconds.
    pub now: i64,
    /// The node's wall clock, in milliseconds.
    pub wall: i64,
    /// The seed for `Net::random`.
    pub seed: u64,
    /// The node's Byzantine behaviour, or `None` if it is honest.
    pub traitor: Option<Traitor>,
}

/// The event that triggers a handler.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Input {
    /// The node starts or restarts.
    Start,
    /// The timer with the given name fires.
    Timer(String),
    /// A message from a node, or a request from a client, arrives.
    Message {
        /// Index of the sender. Clients are numbered after the nodes.
        from: u16,
        /// The message's bytes as received, possibly corrupted.
        message: Bytes,
    },
}

/// Settings for a handler call on a Byzantine node. Such a node runs two instances of the program, of which
/// the second lies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Traitor {
    /// Whether the call runs on the lying instance. A Byzantine node runs two instances of its program, and
    /// only the second lies.
    pub is_second: bool,
    /// Bitmask of the nodes to which this program instance sends nothing.
    pub muted: u64,
    /// Number of inputs that the node has received since it started. Used to match calls to events during
    /// replay.
    pub inputs: u32,
}

/// The information about one node that is passed to the `always` and `at_end` checks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeView {
    /// The node's serialised state. If the node is down, this holds only its disk.
    pub state: Bytes,
    /// The skew of the node's wall clock, in milliseconds.
    pub skew: i64,
    /// Whether the node is running.
    pub is_up: bool,
    /// Whether the node is honest rather than Byzantine.
    pub is_honest: bool,
}

impl Call {
    /// Returns the inputs of an event handler call, or `None` for a call to `always` or `at_end`.
    pub fn handler(&self) -> Option<&HandlerCall> {
        if let Self::Handler(call) = self { Some(call) } else { None }
    }

    /// Returns the node states passed to `always` or `at_end`, or an empty slice for an event handler call.
    pub fn views(&self) -> &[NodeView] {
        match self {
            Self::Handler(_) => &[],
            Self::Always(views) | Self::AtEnd(views) => views,
        }
    }

    /// Replaces the node states in the call. A handler takes one state from `states`, and a check takes one
    /// per node.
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
