//! One of the two stacked runs: what its steps did and tested, as its diagram and its rule panel show them.

use std::sync::Arc;

use lightcone_analysis::dots::Dots;
use lightcone_course::protocols::rules::Path;
use lightcone_diagram::words::{carried, what_happened};
use lightcone_engine::base::{EventId, MessageId};
use lightcone_engine::sim::{EventKind, HandlerRecord, Trace};
use lightcone_words::say;

use crate::Model;
use crate::logic::lab::dots;
use crate::logic::lab::rules::{self, Outcome, Replay, ShownLine};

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
        match trace.kind(event) {
            EventKind::Send if !label.is_empty() => say!("pin.sends", label, to),
            EventKind::Receive if !label.is_empty() => say!("pin.receives", label, from),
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

    fn call(&self, event: EventId) -> Option<&HandlerRecord> {
        let replay = self.replay.as_ref()?;
        replay.calls.get(replay.call_of(event)?)
    }

    /// Returns the pseudocode that the rule panel shows for `call`, with the outcome of each line.
    fn lines(&self, call: &HandlerRecord) -> Vec<ShownLine> {
        let Some(replay) = &self.replay else { return Vec::new() };
        let Some(role) = replay.rules.role_of(self.trace.name(call.node)) else { return Vec::new() };
        Path::all(role, call, self.trace, &replay.run).first().map_or_else(Vec::new, Path::lines)
    }
}

/// Says how two events of one node at the same time differ, or returns `None` if they did and tested the same.
///
/// Messages are compared by their labels, because a payload can hold bookkeeping that no picture shows, such as a
/// channel's sequence numbers.
pub(super) fn contrast([upper, lower]: &[Side<'_>; 2], [above, below]: [EventId; 2]) -> Option<String> {
    let (node, what, other) = (upper.node(above), upper.describe(above), lower.describe(below));
    if what != other {
        return Some(say!("pin.other-event", node, above = what, below = other));
    }
    let how = match (upper.altered(above), lower.altered(below)) {
        (Some(_), None) => say!("pin.altered", run = upper.name),
        (None, Some(_)) => say!("pin.altered", run = lower.name),
        (one, other) if one != other => say!("pin.other-content").to_owned(),
        _ => contrast_rules((upper, upper.call(above)?), (lower, lower.call(below)?))?,
    };
    Some(say!("pin.in-both", node, what, how))
}

/// Describes the first line of pseudocode at which two calls differ, if any. A handler also records values that
/// its path never tests, and these do not count.
fn contrast_rules(
    (upper, pinned): (&Side<'_>, &HandlerRecord),
    (lower, current): (&Side<'_>, &HandlerRecord),
) -> Option<String> {
    // Equal records give equal lines, and are much faster to compare.
    let [one, other] = [pinned, current].map(|call| call.rules.iter().map(|rule| (&rule.id, &rule.values)));
    if one.eq(other) {
        return None;
    }
    let (pinned, current) = (upper.lines(pinned), lower.lines(current));
    for (one, other) in pinned.iter().zip(&current) {
        let test = one.line.head().trim_prefix("el").trim_prefix("if ");
        let is_same_line = std::ptr::eq(one.line.text, other.line.text);
        match ((one.outcome, &one.test), (other.outcome, &other.test)) {
            _ if !is_same_line => {}
            (above, below) if above == below => continue,
            ((Outcome::Taken, _), (Outcome::Failed, _)) => {
                return Some(say!("pin.other-result", test, run = upper.name));
            }
            ((Outcome::Failed, _), (Outcome::Taken, _)) => {
                return Some(say!("pin.other-result", test, run = lower.name));
            }
            ((_, Some(above)), (_, Some(below))) => {
                return Some(say!("pin.other-values", above, below));
            }
            _ => {}
        }
        return Some(say!("pin.other-rule").to_owned());
    }
    if pinned.len() == current.len() { None } else { Some(say!("pin.other-rule").to_owned()) }
}
