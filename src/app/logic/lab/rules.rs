//! The rule behind each step of the open protocol's run.

pub mod defence;
mod explanation;
pub mod panel;
pub mod predict;

use std::sync::Arc;

use lightcone_course::protocols::rules::Rulebook;
pub use lightcone_course::protocols::rules::{
    Choice, Explanation, Listing, Outcome, Replay, StateChange, TracedLine,
};
use lightcone_engine::base::EventId;
use lightcone_engine::sim::EventKind;

pub use self::explanation::of_event;
use super::protocol;
use crate::Model;

/// Returns the rules of the open protocol, if it has any and they have loaded.
pub fn of(model: &Model) -> Option<&Arc<dyn Rulebook>> {
    protocol::current(model)?.rulebook()
}

/// Returns what *All rules* lists.
pub fn listed(model: &Model) -> Vec<Listing> {
    of(model).map(|rules| rules.listing(model.engine().tape())).unwrap_or_default()
}

/// Explains an event of the open protocol's whole run, which may lie beyond the current position.
pub fn explain(model: &Model, event: EventId) -> Option<Explanation> {
    let mut step = (super::loaded::EXPLAINER.get().ok()?.explain)(model, event)?;
    if let Some(landmark) =
        protocol::landmarks(model).iter().find(|it| step.events.contains(&it.event.index()))
    {
        step.sentence = format!("{} {}", step.sentence, landmark.caption);
    }
    Some(step)
}

/// Says what a node does on the command that `event` records, such as "becomes careless". The event's own label is only
/// the command's name. Returns `None` for any other event.
pub(crate) fn command(model: &Model, event: EventId) -> Option<String> {
    let trace = model.trace();
    if trace.kind(event) != EventKind::Local || trace.turn_first(trace.turn_of(event)) != event {
        return None;
    }
    let step = (super::loaded::EXPLAINER.get().ok()?.explain)(model, event)?;
    Some(step.title.strip_prefix(trace.shown_name(step.node))?.strip_prefix(' ')?.to_owned())
}

/// Returns the record of the open protocol's whole run, which is made once for each change of the run.
pub fn replay(model: &Model) -> Option<Arc<Replay>> {
    let (rules, trace) = (of(model)?, protocol::whole_trace(model)?);
    let mut cached = model.protocol.as_ref()?.replay.borrow_mut();
    cached.take_if(|(revision, _)| *revision != model.revision());
    let repeat = || (model.revision(), Replay::of(Arc::clone(rules), model.spec(), trace).map(Arc::new));
    cached.get_or_insert_with(repeat).1.clone()
}
