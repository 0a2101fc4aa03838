//! The moment of a protocol's run that the Lab describes. The headline, the cards, the menus and the rule panel all take
//! it from here, so that they agree.

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::Engine;
use lightcone_words::say;

use super::rules::{panel, predict};
use super::scenario::{self, KeyEvent};
use super::{loaded, protocol};
use crate::logic::queries;
use crate::state::lab::edit::When;
use crate::{Model, ViewAs};

/// A moment of the open protocol's run. Of those that apply, the first in this order is on screen. Dragging or zooming
/// the diagram never changes it.
#[derive(Clone, Debug)]
pub enum Moment {
    /// Just before the step that an open question of *Predict* asks about.
    Question,
    /// The step of a dot that the user has selected since the run last moved.
    Selected(EventId),
    /// The step that has just been predicted.
    Predicted(EventId),
    /// The step of the violation that the verdict reports, or of the defence that made it harmless.
    Violation(EventId),
    /// A key event of the active scenario.
    Key(KeyEvent),
    /// The displayed time.
    Now,
}

impl Moment {
    /// Returns the moment on screen.
    pub fn of(model: &Model) -> Self {
        if predict::is_asking(model) {
            Self::Question
        } else if let Some(event) = panel::tapped(model)
            && !model.is_advancing()
        {
            Self::Selected(event)
        } else if let Some(outcome) = loaded::PROTOCOLS.get().ok().and_then(|it| (it.answer)(model)) {
            Self::Predicted(outcome.event)
        } else if model.view.view_as == ViewAs::Outside
            && let Some(event) = protocol::reported_violation(model)
        {
            Self::Violation(event)
        } else if let Some(key) = scenario::shown_key(model)
            && queries::is_visible(model, key.event)
        {
            Self::Key(key)
        } else {
            Self::Now
        }
    }

    /// Returns the moment that a menu describes if its actions apply at `when`.
    pub const fn of_menu(when: When) -> Self {
        if let When::Event(event) = when { Self::Selected(event) } else { Self::Now }
    }

    /// Returns a function that gives a node's name in a menu, which says whether the node leads at this moment.
    pub fn menu_names(self, model: &Model) -> impl Fn(NodeId) -> String {
        let leader = match self {
            Self::Selected(event) | Self::Violation(event) => {
                protocol::current(model).and_then(|open| open.leader(&engine_after(model, event)))
            }
            Self::Question | Self::Predicted(_) | Self::Key(_) | Self::Now => scenario::leader(model),
        };
        move |node| {
            let name = model.shown_name(node);
            if leader == Some(node) { say!("edits.leader", name) } else { name.to_owned() }
        }
    }
}

/// Replays the run up to the end of the step that contains `event`.
pub(crate) fn engine_after(model: &Model, event: EventId) -> Engine {
    let mut engine = model.spec().start();
    while engine.trace().len() <= event.index() && advance(&mut engine) {}
    engine
}

/// Applies the next action if one is due, and otherwise executes a turn. Returns `false` at the end of the run.
pub(crate) fn advance(engine: &mut Engine) -> bool {
    engine.follow_tape().is_ok_and(|is_applied| is_applied || engine.step().is_ok())
}
