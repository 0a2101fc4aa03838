//! Carries the selection over to another run of the same scene, in which event and message IDs differ.

use lightcone_engine::base::{EventId, MessageId, NodeId};
use lightcone_engine::sim::{EventKind, MessageRef, Trace};

use crate::state::view::Selection;

/// A selection that is identified independently of a run's event and message IDs.
pub(crate) enum StableSelection {
    /// A selection that needs no translation between runs: a node, or nothing.
    Same(Selection),
    /// A selected message.
    Message(MessageRef),
    /// The send event of a message.
    Send(MessageRef),
    /// A receive event, as (message, zero-based index among that message's arrivals).
    Arrival(MessageRef, usize),
    /// An event other than a send or receive. Holds its (node, kind, label) and its zero-based index among
    /// the events that share them.
    Own((NodeId, EventKind, String), usize),
}

impl StableSelection {
    pub(crate) fn of(trace: &Trace, selection: Selection) -> Self {
        let event = match selection {
            Selection::Event(event) if event.index() < trace.len() => event,
            Selection::Event(_) => return Self::Same(Selection::Nothing),
            Selection::Message(message) if message.index() < trace.messages() => {
                return Self::Message(trace.message_ref(message, 0));
            }
            Selection::Message(_) => return Self::Same(Selection::Nothing),
            Selection::Node(_) | Selection::Nothing => return Self::Same(selection),
        };
        let is_end = matches!(trace.kind(event), EventKind::Send | EventKind::Receive);
        if let Some(message) = trace.message(event).filter(|_| is_end) {
            let name = trace.message_ref(message, 0);
            if trace.sent(message) == Some(event) {
                return Self::Send(name);
            }
            let before = trace.arrivals(message).iter().take_while(|arrival| **arrival != event).count();
            return Self::Arrival(name, before);
        }
        let what = event_key(trace, event);
        let before = trace.events().take(event.index()).filter(|other| event_key(trace, *other) == what);
        Self::Own((what.0, what.1, what.2.to_owned()), before.count())
    }

    /// Finds the corresponding selection in `trace`. Selects nothing if it does not occur there.
    pub(crate) fn find(self, trace: &Trace) -> Selection {
        let message = |name: MessageRef| {
            let is_it = |message: &MessageId| trace.message_ref(*message, 0) == name;
            trace.message_ids().find(is_it)
        };
        let event = match self {
            Self::Same(selection) => return selection,
            Self::Message(name) => return message(name).map_or(Selection::Nothing, Selection::Message),
            Self::Send(name) => message(name).and_then(|message| trace.sent(message)),
            Self::Arrival(name, before) => {
                message(name).and_then(|message| trace.arrivals(message).get(before).copied())
            }
            Self::Own((node, kind, word), before) => trace
                .events()
                .filter(|event| event_key(trace, *event) == (node, kind, word.as_str()))
                .nth(before),
        };
        event.map_or(Selection::Nothing, Selection::Event)
    }
}

/// Returns an event's node, kind and label.
fn event_key(trace: &Trace, event: EventId) -> (NodeId, EventKind, &str) {
    (trace.node(event), trace.kind(event), trace.label_word(event))
}
