//! The spotlight: the messages and events on which a diagram focuses. The caller selects them, and the layout
//! labels them and dims the rest.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_engine::base::{EventId, MessageId, NodeId};

/// The messages and events to highlight in a diagram.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Spotlight {
    /// The events that the highlighting explains. The highlighted elements were found by following their
    /// causes backwards.
    pub subjects: Vec<EventId>,
    /// The highlighted messages, in the order in which they get labels.
    pub messages: Vec<MessageId>,
    /// The highlighted events.
    pub events: BTreeSet<EventId>,
    /// The messages that the lesson text mentions. Their labels are placed first.
    pub named_messages: Vec<MessageId>,
    /// The events that the lesson text mentions. Their labels are placed first.
    pub named_events: Vec<EventId>,
    /// The routine messages that get no label once they have arrived, unless they are named or selected.
    pub unlabelled: BTreeSet<MessageId>,
    /// The events that the current lesson question asks about.
    pub asked_events: Vec<EventId>,
    /// The nodes whose next event the current lesson question asks the learner to predict.
    pub asked_nodes: Vec<NodeId>,
    /// Whether space is reserved after the time axis for the `?` markers of a lesson question. It stays
    /// reserved once the question is answered, so that the axis does not shift.
    pub has_question_room: bool,
    /// Replacement labels for events, such as a description of what a handler changed. An empty one removes the
    /// label.
    pub tags: BTreeMap<EventId, String>,
    /// The screen readers' text for local events that only name a command.
    pub commands: BTreeMap<EventId, String>,
    /// Whether elements that are not highlighted are dimmed. It is `false` where every message matters, such
    /// as when timestamps or a cut are shown.
    pub dims: bool,
    /// Whether the lesson is waiting for the learner to pick a message's arrow and drag its head. If so,
    /// labels must not cover arrows.
    pub awaits_drag: bool,
    /// Whether to use a lesson's labelling style, in which labels are never truncated and event markers show
    /// no counts.
    pub is_sparse: bool,
    /// Whether every highlighted message and every entry of `tags` gets its own label, even if it must be
    /// shortened or placed far away.
    pub labels_all: bool,
}
