//! What a picture is about. The caller chooses it; the layout dims the rest and spends its labels on it.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_engine::base::{EventId, MessageId};

/// The messages and events that stand out.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Spotlight {
    /// The events from which the triggers were followed.
    pub subjects: Vec<EventId>,
    /// The lit messages, in the order in which they get labels.
    pub messages: Vec<MessageId>,
    /// The lit events.
    pub events: BTreeSet<EventId>,
    /// The messages that the text names. Their labels come before all others.
    pub named_messages: Vec<MessageId>,
    /// The same for events.
    pub named_events: Vec<EventId>,
    /// Labels that events get in place of their own, such as what a handler changed.
    pub tags: BTreeMap<EventId, String>,
    /// Whether what is not lit is dimmed. It is not where every message counts, as under stamps or a cut.
    pub dims: bool,
    /// Whether the labels between the lanes are limited, and marks bear no counts.
    pub is_sparse: bool,
}
