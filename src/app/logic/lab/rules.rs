//! The rule behind each step of the open protocol's run.

pub mod defence;
mod explanation;
pub mod panel;
pub mod predict;
pub mod replay;

use std::sync::Arc;

use lightcone_course::protocols::rules::Rulebook;
pub use lightcone_course::protocols::rules::{
    Choice, Explanation, Listing, Outcome, Replay, StateChange, TracedLine,
};
use lightcone_engine::base::EventId;

pub use self::explanation::of_event;
pub(crate) use self::replay::command;
pub use self::replay::replay;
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
    let mut step = replay::EXPLAIN.get().ok()?(model, event)?;
    if let Some(landmark) =
        protocol::landmarks(model).iter().find(|it| step.events.contains(&it.event.index()))
    {
        step.sentence = format!("{} {}", step.sentence, landmark.caption);
    }
    Some(step)
}
