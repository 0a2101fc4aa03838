//! Selecting and comparing the dots of a protocol or a drawing.

use std::sync::Arc;

use lightcone_analysis::dots::{Dot, Dots};
use lightcone_analysis::{Cone, Relation, partial};
use lightcone_diagram::is_left_out;
use lightcone_engine::base::EventId;
use lightcone_words::say;

use super::drawing;
use crate::logic::queries;
use crate::state::lab::protocol::Projection;
use crate::{Model, Msg, Selection};

/// Returns the dots on which cones and timestamps are based, or `None` if they count every event. Runs that
/// are compared side by side show every event.
pub(crate) fn of(model: &Model) -> Option<Arc<Dots>> {
    if !are_shown(model) {
        return None;
    }
    Projection::of(model).map(|projection| projection.dots)
}

/// Returns the labels of the events that the lesson on screen hides. Names, counts and causal paths leave those out.
pub(crate) fn hidden_by_lesson(model: &Model) -> &[String] {
    if model.is_guided() && !model.features().is_standalone { model.hidden_labels() } else { &[] }
}

/// Returns the causal past and future of `event`, as the diagram shows them unless it groups events into dots.
pub(crate) fn cones(model: &Model, event: EventId) -> (Cone, Cone) {
    match hidden_by_lesson(model) {
        [] => (model.causality().past(event), model.causality().future(event)),
        hidden => partial::shown_cones(model.trace(), event, &|it| !is_left_out(model.trace(), hidden, it)),
    }
}

/// Returns whether the diagram groups events into dots.
pub fn are_shown(model: &Model) -> bool {
    model.features().has_dots && model.others().is_empty()
}

/// Returns whether anything is selected in a diagram of dots.
pub fn has_selection(model: &Model) -> bool {
    are_shown(model) && model.view.selection != Selection::Nothing
}

/// Returns a predicate that rejects the events that have no dot, if the diagram groups events into dots.
pub fn drawn_events(model: &Model) -> impl Fn(EventId) -> bool + use<> {
    let dots = of(model);
    move |event| dots.as_ref().is_none_or(|dots| dots.index(event).is_some())
}

/// Returns the causal relation of `first` to `second`, among `dots` if given. An event without a dot then has
/// no relation.
pub(crate) fn relation(
    model: &Model,
    dots: Option<&Dots>,
    first: EventId,
    second: EventId,
) -> Option<Relation> {
    match dots {
        Some(dots) => dots.relation(first, second),
        None => Some(match model.causality().relation(first, second) {
            Relation::Before | Relation::After if !has_shown_path(model, first, second) => {
                Relation::Concurrent
            }
            relation => relation,
        }),
    }
}

/// Returns whether two events that are causally ordered remain so without the messages that a lesson hides.
fn has_shown_path(model: &Model, one: EventId, other: EventId) -> bool {
    hidden_by_lesson(model).is_empty()
        || cones(model, one.max(other)).0.contains(model.trace(), one.min(other))
}

/// Selects the dot of `event`, and compares it with the dot that was selected before, if any.
pub fn tap(model: &mut Model, event: EventId) {
    let Some(dots) = of(model) else { return };
    let tapped = dots.get(event).map_or(event, |dot| dot.first);
    model.view.second = match model.view.selection {
        Selection::Event(earlier) => dots.get(earlier).map(|dot| dot.first).filter(|it| *it != tapped),
        Selection::Nothing | Selection::Message(_) | Selection::Node(_) => None,
    };
    model.dispatch(Msg::Select(Selection::Event(tapped)));
    if let Some(says) = comparison(model, &dots) {
        model.announce(says);
    }
}

/// Says how the two selected dots are related. Returns `None` unless the observer sees two different ones.
pub(crate) fn comparison(model: &Model, dots: &Dots) -> Option<String> {
    let Selection::Event(selected) = model.view.selection else { return None };
    let second = model.view.second.filter(|event| queries::is_visible(model, *event))?;
    let (first_tapped, last_tapped) = (dots.get(second)?, dots.get(selected)?);
    let (one, other) = (name(model, first_tapped), name(model, last_tapped));
    match first_tapped.relation(last_tapped) {
        Relation::Same => None,
        Relation::Before => Some(say!("dots.before", one, other)),
        Relation::After => Some(say!("dots.before", one = other, other = one)),
        Relation::Concurrent => Some(say!("dots.concurrent", one, other)),
    }
}

/// Returns the name that a drawing gives to `dot`, or else the dot's node and its number on that lane.
fn name(model: &Model, dot: &Dot) -> String {
    if let Some(run) = drawing::comparison(model)
        && let Some(step) = run.occurrences.iter().position(|events| events[..] == [dot.first])
        && !run.plan.steps[step].name.is_empty()
    {
        return say!("dots.named", name = run.plan.steps[step].name);
    }
    say!("dots.numbered", node = model.shown_name(dot.node), number = dot.number())
}
