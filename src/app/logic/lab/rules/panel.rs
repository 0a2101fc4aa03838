//! The rule panel: when it takes the place of the cards, and which dot it explains.

use lightcone_engine::base::EventId;

use super::{defence, predict};
use crate::logic::lab::moment::Moment;
use crate::logic::lab::{dots, protocol};
use crate::logic::queries;
use crate::state::page::rule_panel::Visibility;
use crate::{Model, Msg, Panel, Selection};

/// Returns whether the picture on screen has dots that rules can explain.
pub fn is_offered(model: &Model) -> bool {
    model.features().has_rules && dots::are_shown(model) && !model.is_guided()
}

/// Returns whether the panel is on screen. At the end of the run it gives way to the cards, unless a dot is selected.
pub fn is_shown(model: &Model) -> bool {
    if !is_offered(model) {
        return false;
    }
    match model.page.rule.visibility {
        _ if model.page.is_open(Panel::Predict) || is_editing(model) => true,
        Visibility::Unused | Visibility::Dismissed => false,
        Visibility::OpenAtEnd(revision) if revision == model.revision() => true,
        Visibility::Automatic if model.page.rule.is_presented => false,
        Visibility::Automatic | Visibility::Open | Visibility::OpenAtEnd(_) => {
            !protocol::is_at_end(model) || tapped(model).is_some() || tapped_message(model).is_some()
        }
    }
}

/// Shows the panel, even at the end of the run.
pub fn open(model: &mut Model) {
    note_selection(model);
    let is_needed_at_end = protocol::is_at_end(model) && tapped(model).is_none();
    model.page.rule.visibility =
        if is_needed_at_end { Visibility::OpenAtEnd(model.revision()) } else { Visibility::Open };
}

/// Closes the panel, which then stays closed until the user opens it.
pub fn close(model: &mut Model) {
    predict::set(model, false);
    model.page.rule.visibility = Visibility::Dismissed;
    model.page.rule.lists_all = false;
    model.page.rule.is_editing = false;
}

/// Turns *Predict* on or off. The panel stays on screen either way.
pub fn flip_predict(model: &mut Model) {
    model.page.rule.lists_all = false;
    predict::set(model, !model.page.is_open(Panel::Predict));
    open(model);
}

/// Returns whether the user has closed the panel, and not opened it since.
pub fn is_dismissed(model: &Model) -> bool {
    model.page.rule.visibility == Visibility::Dismissed
}

/// Keeps the panel from opening by itself, because the user closed it before the page was reloaded.
pub fn keep_closed(model: &mut Model) {
    if model.page.rule.visibility == Visibility::Unused {
        model.page.rule.visibility = Visibility::Dismissed;
    }
}

/// Shows or hides the panel as an address says, once the address's run and selection are on screen.
pub(crate) fn restore(model: &mut Model, is_open: bool) {
    note_selection(model);
    model.page.rule.lists_all = false;
    if is_open {
        open(model);
    } else if !is_dismissed(model) {
        model.page.rule.visibility = Visibility::Unused;
    }
}

/// Sets whether the window has space for the panel beside the diagram. Only then does it open by itself.
pub fn set_wide(model: &mut Model, is_wide: bool) {
    model.page.rule.is_wide = is_wide;
}

/// Sets whether the run is being presented. The panel then appears only if the user opens it, since it shrinks the picture.
pub fn set_presented(model: &mut Model, is_presented: bool) {
    model.page.rule.is_presented = is_presented;
}

/// Returns whether the panel lists the whole protocol instead of explaining a step.
pub fn lists_all(model: &Model) -> bool {
    model.page.rule.lists_all
}

/// Lists the whole protocol until the next step or tap, or returns to the step's rule.
pub fn list_all(model: &mut Model, is_wanted: bool) {
    model.page.rule.lists_all = is_wanted;
}

/// Returns whether the panel is the editor of the open algorithm.
pub fn is_editing(model: &Model) -> bool {
    model.page.rule.is_editing && model.session.spec().algorithm_text().is_some() && !model.features().is_task
}

/// Turns the panel into the editor, or returns to the step's rule.
pub fn edit(model: &mut Model, is_wanted: bool) {
    if model.page.is_open(Panel::Predict) {
        predict::set(model, false);
    }
    (model.page.rule.is_editing, model.page.rule.lists_all) = (is_wanted, false);
    open(model);
}

/// Reacts to a step or a tap, before the protocol handles `msg`.
pub(crate) fn observe(model: &mut Model, msg: &Msg) {
    let is_step = matches!(msg, Msg::Step | Msg::StepBack);
    let is_tap = match msg {
        Msg::Select(Selection::Message(message)) => defence::of_message(model, *message).is_some(),
        _ => matches!(msg, Msg::Select(Selection::Event(_))),
    };
    let is_move = is_step || matches!(msg, Msg::Run | Msg::Seek(_) | Msg::ToEnd | Msg::Until(_));
    let state = &mut model.page.rule;
    state.visibility = match state.visibility {
        Visibility::Unused if state.is_wide && (is_step || is_tap) => Visibility::Automatic,
        Visibility::OpenAtEnd(_) if is_move => Visibility::Open,
        unchanged => unchanged,
    };
    state.lists_all &= !is_step && !is_tap;
    if is_tap {
        note_selection(model);
    } else if is_move {
        // The panel follows the run, so a dot that stayed selected would seem to be the one that it explains.
        if is_shown(model) && matches!(model.view.selection, Selection::Event(_)) {
            model.view.selection = Selection::Nothing;
            model.view.second = None;
        }
        model.page.rule.selected_at = None;
    }
}

fn note_selection(model: &mut Model) {
    model.page.rule.selected_at = Some((model.revision(), model.position()));
}

/// Returns the selected event, unless the run has moved or changed since it was selected.
pub(crate) fn tapped(model: &Model) -> Option<EventId> {
    let Selection::Event(event) = model.view.selection else { return None };
    let is_fresh = model.page.rule.selected_at == Some((model.revision(), model.position()));
    (is_fresh && event.index() < model.trace().len() && queries::is_visible(model, event)).then_some(event)
}

/// Explains the selected message, if a defence has rejected or resent it, and the run has not moved or changed since.
pub fn tapped_message(model: &Model) -> Option<defence::Note> {
    let Selection::Message(message) = model.view.selection else { return None };
    let is_fresh = model.page.rule.selected_at == Some((model.revision(), model.position()));
    defence::of_message(model, message).filter(|_| is_fresh)
}

/// Returns an event of the step to explain, which is that of the [`Moment`] on screen. An open question takes its place.
pub fn explained(model: &Model) -> Option<EventId> {
    match Moment::of(model) {
        Moment::Question => None,
        Moment::Selected(event) | Moment::Predicted(event) | Moment::Violation(event) => Some(event),
        Moment::Key(key) => Some(key.event),
        Moment::Now => latest(model),
    }
}

/// Returns the latest dot. A handler is preferred to an action, such as a crash, that follows it in the same step.
fn latest(model: &Model) -> Option<EventId> {
    let (dots, trace, lanes) = (dots::of(model)?, model.trace(), model.view.drawn_lanes());
    let is_drawn = |event: &EventId| {
        (lanes.is_empty() || lanes.contains(&trace.node(*event))) && queries::is_visible(model, *event)
    };
    let mut drawn = dots.all().iter().rev().map(|dot| dot.first).filter(is_drawn).peekable();
    let last = *drawn.peek()?;
    let step = |event: EventId| (trace.turn_of(event), trace.at(event));
    let mut of_step = drawn.take_while(|event| step(*event) == step(last));
    of_step.find(|event| trace.kind(*event).is_noticed()).or(Some(last))
}
