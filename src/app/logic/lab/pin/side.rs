//! One of the two stacked runs: what its events did, as its diagram shows them.

use std::sync::Arc;

use lightcone_analysis::dots::Dots;
use lightcone_diagram::words::{altered, carried, what_happened};
use lightcone_engine::base::{EventId, MessageId};
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_faults::fates;
use lightcone_words::say;

use super::call::{self, Call};
use crate::Model;
use crate::logic::lab::dots;
use crate::logic::lab::rules::{self, Replay};

/// One of the two runs, as far as it is displayed.
pub(super) struct Side<'a> {
    pub model: &'a Model,
    pub trace: &'a Trace,
    pub dots: Arc<Dots>,
    /// The word that refers to this run in a sentence: “above” or “below”.
    pub name: &'static str,
    replay: Option<Arc<Replay>>,
}

impl<'a> Side<'a> {
    pub(super) fn of(model: &'a Model, name: &'static str) -> Option<Self> {
        Some(Self { model, trace: model.trace(), dots: dots::of(model)?, name, replay: rules::replay(model) })
    }

    /// Returns the displayed name of the node of `event`.
    pub(super) fn node(&self, event: EventId) -> &str {
        self.trace.shown_name(self.trace.node(event))
    }

    /// Describes `event` without its node. A message has the label that the diagram gives it.
    pub(super) fn describe(&self, event: EventId) -> String {
        let trace = self.trace;
        if trace.kind(event) == EventKind::Local && self.replay.is_some() {
            return rules::command(self.model, event).unwrap_or_else(|| trace.spoken_label(event));
        }
        let Some(message) = trace.message(event) else { return what_happened(trace, event) };
        let label = carried(self.model.engine(), message);
        let [from, to] = [trace.sender(message), trace.receiver(message)].map(|it| trace.shown_name(it));
        let arrival = (fates::GARBLED, trace.received_copy(event));
        match trace.kind(event) {
            _ if label.is_empty() => what_happened(trace, event),
            EventKind::Send => say!("pin.sends", label, to),
            EventKind::Receive if trace.fate(message).iter().any(|it| (it.effect, it.copy) == arrival) => {
                say!("pin.cannot-decode", label, from)
            }
            EventKind::Receive => {
                say!("pin.receives", label = altered(self.model.engine(), event).unwrap_or(label), from)
            }
            _ => what_happened(trace, event),
        }
    }

    /// Returns the message that `event` receives, if any.
    pub(super) fn received(&self, event: EventId) -> Option<MessageId> {
        if self.trace.kind(event) == EventKind::Receive { self.trace.message(event) } else { None }
    }

    /// Returns the payload that `event` receives, if it was altered on the way.
    fn altered(&self, event: EventId) -> Option<&[u8]> {
        let sent = self.trace.payload(self.received(event)?);
        self.trace.received_payload(event).filter(|received| *received != sent)
    }

    fn call(&self, event: EventId) -> Option<Call<'_>> {
        Call::of(self.replay.as_deref()?, event, self.name)
    }
}

/// Says how two events of one node at the same time differ, or returns `None` if their steps are the same.
///
/// Messages are compared by their labels, because a payload can hold bookkeeping that no picture shows, such as a
/// channel's sequence numbers.
pub(super) fn contrast([upper, lower]: &[Side<'_>; 2], [above, below]: [EventId; 2]) -> Option<String> {
    let (node, what, other) = (upper.node(above), upper.describe(above), lower.describe(below));
    if what != other {
        return Some(say!("pin.other-event", node, above = what, below = other));
    }
    let how = if upper.altered(above) == lower.altered(below) {
        call::contrast(&[upper.call(above)?, lower.call(below)?])?
    } else {
        say!("pin.other-content").to_owned()
    };
    Some(say!("pin.in-both", node, what, how))
}
