//! Resets view state left by the previous screen, so that a screen looks the same however it is reached.

use crate::state::view::view_of;
use crate::{Model, Panel};

/// Closes the panels that replace the picture.
pub(super) fn close_covering_panels(model: &mut Model) {
    for panel in [Panel::Table, Panel::Measures] {
        model.page.set(panel, false);
    }
}

/// Resets the view to the scene's defaults.
pub(crate) fn reset_view(model: &mut Model) {
    close_covering_panels(model);
    reset_stage(model);
    model.view = view_of(model.scene());
    (model.view_history, model.finder) = Default::default();
    model.is_from_now_on = false;
    model.session.set_ghost(None);
}

/// Turns off two display options that a lesson step may have enabled: the world map and the to-scale time
/// axis.
pub(crate) fn reset_stage(model: &mut Model) {
    for panel in [Panel::World, Panel::TrueScale] {
        model.page.set(panel, false);
    }
}
