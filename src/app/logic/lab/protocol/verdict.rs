//! The moments at which the Lab gives its verdict on a protocol's run.
//!
//! A run may go on for long after a violation, and recover from it. Playback and stepping therefore stop at the
//! violation first. The verdict is repeated at the end of the run.

use lightcone_course::protocols::Property;
use lightcone_engine::base::{EventId, TrueTime};
use lightcone_engine::sim::Act;
use lightcone_words::say;

use super::{SCENARIO_MARGIN, hold, is_at_end, properties, timeline};
use crate::Model;
use crate::logic::lab::scenario;
use crate::state::lab::protocol::current;
use crate::state::lab::timeline::violating_event;

/// Returns the time at which playback stops for the verdict, unless that is the end of the run. It lies just after
/// the climax and the last key event, so that *Step* shows their captions first.
pub(super) fn stop(model: &Model) -> Option<TrueTime> {
    let timeline = timeline(model)?;
    let turn = scenario::key_turns(model).into_iter().fold(timeline.climax?.turn, u64::max);
    Some(timeline.trace.turn_at(turn) + SCENARIO_MARGIN).filter(|stop| timeline.continues_after(*stop))
}

/// Returns whether a protocol has stopped for a verdict from which its run can continue.
pub fn is_at_stop(model: &Model) -> bool {
    !model.is_moving() && stop(model) == Some(model.shown_now()) && !hold::is_held(model)
}

/// Returns whether a protocol has stopped for a verdict, at a violation or at the end of its run.
pub fn is_at_verdict(model: &Model) -> bool {
    is_at_end(model) || is_at_stop(model)
}

/// Returns whether the headline gives the verdict. It stays while the rest of the run plays. A held run gets one
/// only for a violation, since the user is delaying its progress.
pub(crate) fn shows_verdict(model: &Model) -> bool {
    if hold::is_held(model) {
        return properties(model).iter().any(Property::is_harmful);
    }
    is_at_verdict(model) || model.is_moving() && stop(model).is_some_and(|stop| stop <= model.shown_now())
}

/// Returns the property that a verdict reports, if any has failed.
pub(crate) fn failure(all: &[Property]) -> Option<&Property> {
    let kinds: [fn(&Property) -> bool; 3] = [Property::is_harmful, |it| it.is_blocked, Property::is_harmless];
    kinds.into_iter().find_map(|is_kind| all.iter().find(|it| is_kind(it)))
}

/// Returns the event that the verdict's sentence is about, if it names one.
pub(crate) fn reported_event(model: &Model) -> Option<EventId> {
    let all = properties(model);
    Some(current(model)?.report(failure(&all), &model.spec(), model.engine())?.0)
}

/// Returns the event that best shows the violation that a verdict on screen reports, unless the user has acted and played
/// on since the climax. If the violation did its harm later, that is the send of the harmful message. If it did none, that
/// is the event in which a defence prevented the harm.
pub(crate) fn reported_violation(model: &Model) -> Option<EventId> {
    let climax = timeline(model)?.climax?;
    let mut later = model.engine().tape().actions().iter().filter(|it| it.after_turn >= climax.turn);
    let has_acted = later.any(|it| !matches!(it.act, Act::Idle(_)));
    if !is_at_stop(model) && (has_acted || !is_at_end(model)) {
        return None;
    }
    let (open, trace, all) = (current(model)?, model.trace(), properties(model));
    let reported = failure(&all)?;
    if reported.is_harmless() {
        return reported_event(model);
    }
    let event = violating_event(reported)?;
    let harm = all.iter().filter(|it| open.is_harm_of(&reported.id, &it.id)).find_map(violating_event);
    // By the time that the message arrives, its sender may have learned of its mistake.
    let cause = harm.and_then(|harm| trace.cause_elsewhere(trace.turn_first(trace.turn_of(harm))));
    Some(cause.map_or(event, |cause| cause.max(event)))
}

/// Words the verdict on a harmless violation, beginning with what the defence has saved.
pub(super) fn harmless(model: &Model, property: &Property) -> Option<String> {
    let verdict = say!("protocol.harmless", name = property.name);
    let (open, run) = (current(model)?, model.spec());
    let sentences = match open.report(Some(property), &run, model.engine()) {
        Some((_, saved)) => [saved, say!("caption.sentence", what = verdict)],
        None => {
            let detail =
                open.explanation(property, &run, model.engine()).unwrap_or_else(|| property.detail.clone());
            [
                say!("protocol.preserved", name = property.preserved.clone()?),
                say!("protocol.with-detail", verdict, detail),
            ]
        }
    };
    Some(sentences.join(" "))
}
