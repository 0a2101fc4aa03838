//! The record of the handlers that the open protocol's run calls.
//!
//! The sentence about any event may need it, so this module must depend only on the state.

use std::sync::Arc;

use lightcone_course::protocols::rules::{Explanation, Replay};
use lightcone_engine::base::EventId;
use lightcone_engine::late;
use lightcone_engine::sim::EventKind;

use super::explanation::of_event;
use crate::Model;
use crate::state::lab::timeline::Timeline;

late! {
    /// Explains an event of the open protocol's whole run. It loads with the rules.
    pub(super) const EXPLAIN: Late<fn(&Model, EventId) -> Option<Explanation>> = explain;
    pub fn provide;
}

fn explain(model: &Model, event: EventId) -> Option<Explanation> {
    of_event(&*replay(model)?, event)
}

/// Returns the record of the open protocol's whole run, which is made once for each change of the run.
pub fn replay(model: &Model) -> Option<Arc<Replay>> {
    let open = model.protocol.as_ref()?;
    let rules = open.protocol.rulebook()?;
    let mut cached = open.replay.borrow_mut();
    cached.take_if(|(revision, _)| *revision != model.revision());
    let repeat = || {
        let trace = match &*open.timeline.borrow() {
            Some((revision, timeline)) if *revision == model.revision() => Arc::clone(&timeline.trace),
            _ => Timeline::of(&open.protocol, model.spec(), open.earliest_end).trace,
        };
        (model.revision(), Replay::of(Arc::clone(rules), model.spec(), trace).map(Arc::new))
    };
    cached.get_or_insert_with(repeat).1.clone()
}

/// Says what a node does on the command that `event` records, such as "becomes careless". The event's own label is only
/// the command's name. Returns `None` for any other event.
pub(crate) fn command(model: &Model, event: EventId) -> Option<String> {
    let trace = model.trace();
    if trace.kind(event) != EventKind::Local || trace.turn_first(trace.turn_of(event)) != event {
        return None;
    }
    let step = EXPLAIN.get().ok()?(model, event)?;
    Some(step.title.strip_prefix(trace.shown_name(step.node))?.strip_prefix(' ')?.to_owned())
}
