//! The labels of the open drawing as their author wrote them, for when the picture shortens them.

use lightcone_engine::base::EventId;

use crate::Model;
use crate::logic::lab::drawing;

/// Returns the whole label of `event`, or of its message. Returns `None` unless the event belongs to a step of the
/// open drawing.
pub fn label(model: &Model, event: EventId) -> Option<String> {
    let run = drawing::comparison(model).filter(|run| event.index() < run.trace.len())?;
    let step = match run.trace.message(event) {
        Some(message) => run.plan.arrows[run.transmissions.iter().position(|it| it.contains(&message))?].send,
        None => run.occurrences.iter().position(|events| events.contains(&event))?,
    };
    Some(run.plan.full_label(step).to_owned())
}
