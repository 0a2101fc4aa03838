//! Holds a run that the user orders by hand, so that the Lab neither plays nor shows what would follow.
//!
//! Being held is not stored. It follows from the tape and the moment on screen, so links and *Undo* preserve it.

use lightcone_engine::sim::Act;

use super::{empty, show_outcome, timeline, update_ghost};
use crate::{Model, Pace};

/// Returns whether the open run can be ordered by hand. A task's or a drawing's cannot.
pub(super) fn is_possible(model: &Model) -> bool {
    model.features().is_composable
}

/// Returns whether the run is paused at or before the last step that the user has ordered by hand.
pub fn is_held(model: &Model) -> bool {
    let Some(hold) = timeline(model).and_then(|timeline| timeline.hold) else { return false };
    model.pace == Pace::Still
        && model.position() <= hold.position
        && (hold.is_idle || model.shown_now() <= hold.at)
}

/// Returns whether `act`, applied now, is a step of a run that is ordered by hand.
pub(super) fn is_by_hand(model: &Model, act: &Act) -> bool {
    is_possible(model)
        && (matches!(act, Act::Deliver(_) | Act::Timeout(_)) || empty::is_users(model) || is_held(model))
}

/// Shows the last step that the user has ordered by hand. Returns `false` if there is none.
pub(crate) fn go_to_hold(model: &mut Model) -> bool {
    let Some(hold) = timeline(model).and_then(|timeline| timeline.hold) else { return false };
    model.pace = Pace::Still;
    model.seek(hold.position);
    model.session.rest_at(hold.at);
    true
}

/// Shows a changed run up to its last step by hand if it `was_held`, and otherwise whole.
pub(crate) fn show_changed(model: &mut Model, was_held: bool) {
    if was_held && go_to_hold(model) {
        update_ghost(model);
    } else {
        show_outcome(model);
    }
}
