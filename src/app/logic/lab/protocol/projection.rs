//! The part of the open protocol's run that its diagram shows. The picture, the inspector and the captions
//! share it, so that they agree on every cone and timestamp.

use std::sync::Arc;

use lightcone_analysis::dots::Dots;
use lightcone_diagram::EventFilter;
use lightcone_engine::base::{Duration, EventId, MessageId};
use lightcone_engine::sim::Trace;

use super::{hold, routine, run_point, timeline};
use crate::logic::lab::rules::predict;
use crate::logic::lab::{loaded, scenario};
use crate::state::lab::protocol::{FilterKey, Projection, Situation, current};
use crate::{Model, Panel};

impl Projection {
    /// Returns the projection of the open protocol's run, if any.
    pub(crate) fn of(model: &Model) -> Option<Self> {
        (loaded::PROTOCOLS.get().ok()?.projection)(model)
    }

    /// The body of [`Self::of`], which loads with the Lab.
    pub(in crate::logic::lab) fn compute(model: &Model) -> Option<Self> {
        let (open, trace) = (model.protocol.as_ref()?, model.trace());
        let effects = loaded::EFFECTS.get().ok();
        let change = model.effect.as_ref().filter(|it| model.session.is_run_of(&it.run));
        let situation = Situation {
            point: run_point(model),
            view_as: model.view.view_as,
            change: change.map(|it| (it.fault, it.actions)),
            is_loaded: effects.is_some(),
        };
        // Every event's name and timestamp asks for the projection, and finding the message reads the whole trace.
        let known = match &*open.projection.borrow() {
            Some(it) if it.situation == situation => Some(it.key.named),
            _ => None,
        };
        let named = known.unwrap_or_else(|| {
            open.count_pass();
            (effects?.named_message)(model)
        });
        let timeline = timeline(model)?;
        let (mut question, mut hold) = (predict::next(model), None);
        if let Some(held) = timeline.hold
            && hold::is_held(model)
            && !predict::is_asking(model)
            && question.is_none_or(|it| it.turn > held.position.turn)
        {
            (question, hold) = (None, Some(held));
        }
        let key = FilterKey {
            revision: model.revision(),
            shows_routine: model.page.is_open(Panel::Heartbeats),
            named,
            question,
            hold,
        };
        // The extra instant tells an open question from the end of the run.
        let end = question.map(|it| it.at + Duration(1)).or(hold.map(|it| it.at)).unwrap_or(timeline.end);
        let extent = (trace.len(), trace.nodes());
        let known = open.projection.borrow().clone().filter(|it| it.key == key);
        let (whole, filter, keys) = match known {
            Some(known) if (known.extent, known.situation) == (extent, situation) => return Some(known),
            Some(known) => (known.whole, known.filter, known.keys),
            None => {
                let mut keys = scenario::key_events(model);
                // A routine message is shown for its effect, which the run before the question lacks.
                let asked = key.question.and_then(|question| question.sent);
                let mut events = Vec::from_iter(keys.iter().map(|key| key.event).chain(asked));
                events.extend(&timeline.chosen);
                let whole = match question.map(|it| it.before).or(hold.map(|it| it.position)) {
                    Some(position) => Arc::new(timeline.trace_until(position)),
                    None => Arc::clone(&timeline.trace),
                };
                keys.retain(|key| key.event.index() < whole.len());
                let filter = filter(model, &whole, key.named, &events);
                (whole, filter, keys.into())
            }
        };
        let dots = dots(trace, &filter);
        Some(
            open.projection
                .borrow_mut()
                .insert(Self { key, whole, end, filter, keys, dots, extent, situation })
                .clone(),
        )
    }
}

/// Returns the events to hide in `trace`, a run of the open protocol. The message `named`, the events `keys`
/// and those in the protocol's `spotlight` stay visible.
pub(crate) fn filter(
    model: &Model,
    trace: &Trace,
    named: Option<MessageId>,
    keys: &[EventId],
) -> EventFilter {
    if model.page.is_open(Panel::Heartbeats) {
        return EventFilter::default();
    }
    let picks = current(model).map_or(&[][..], |protocol| &protocol.run.picture.spotlight);
    let is_kept = |event| keys.contains(&event) || picks.iter().any(|pick| pick.is_like(trace, event));
    routine::filter(trace, model.hidden_labels(), model.engine().setup().nodes.len(), named, &is_kept)
}

/// Groups the events that `filter` shows into dots.
pub(crate) fn dots(trace: &Trace, filter: &EventFilter) -> Arc<Dots> {
    Arc::new(Dots::of(trace, &|event| !filter.hides(event)))
}
