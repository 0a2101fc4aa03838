//! The rule behind each step of the open protocol's run.

mod choices;
pub mod defence;
mod explanation;
pub mod panel;
pub mod predict;

use std::sync::Arc;

use lightcone_course::protocols::rules::{self, Rules};
pub use lightcone_course::protocols::rules::{Outcome, ShownLine};
use lightcone_engine::base::EventId;

pub use self::choices::Choice;
pub use self::explanation::{Explanation, StateChange};
use super::protocol;
use crate::Model;
pub use crate::state::lab::replay::Replay;

/// Returns the rules of the open protocol, if it has any and they have loaded.
pub fn of(model: &Model) -> Option<&'static Rules> {
    rules::of(protocol::current(model)?.heading.id).ok()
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

/// Returns the record of the open protocol's whole run, which is made once for each change of the run.
pub fn replay(model: &Model) -> Option<Arc<Replay>> {
    let (rules, trace) = (of(model)?, protocol::whole_trace(model)?);
    let mut cached = model.protocol.as_ref()?.replay.borrow_mut();
    cached.take_if(|(revision, _)| *revision != model.revision());
    let repeat = || (model.revision(), Replay::of(rules, model.spec(), trace).map(Arc::new));
    cached.get_or_insert_with(repeat).1.clone()
}
