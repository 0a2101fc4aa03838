//! The visual aids that the current lesson step asks for.

use lightcone_course::lesson::aids::{Aids, Twins};

use crate::logic::queries::subject::Subject;
use crate::{Model, Panel, ViewAs};

/// Returns the annotations, such as timeout indicators, that the current lesson step adds to its diagram.
/// Returns `None` unless that diagram is on screen.
pub(crate) fn of(model: &Model) -> Option<&Aids> {
    let is_own = model.guide().is_shown && Subject::of(model).can_run() && !model.shows_search_result();
    model.pictured_run().filter(|shown| is_own && shown.spec.scene.id == model.scene().id)?;
    Some(&model.guide().picture()?.aids)
}

/// Returns the alternative runs (twins) that the lesson step shows side by side, if they are visible. They
/// are hidden while the user views the run as one node, since a node cannot know which run it is in.
pub fn twins(model: &Model) -> Option<&Twins> {
    let is_covered = [Panel::World, Panel::Table].iter().any(|panel| model.page().is_open(*panel));
    if model.view.view_as == ViewAs::Outside && !is_covered { of(model)?.twins.as_deref() } else { None }
}

/// Returns whether the lesson step's whole time range must be drawn to scale. Timeout indicators,
/// transmission intervals and side-by-side runs all require this. A protocol may ask for it too.
pub fn fixes_scale(model: &Model) -> bool {
    of(model).is_some_and(|aids| !aids.fuses.is_empty() || aids.has_ribbons || aids.twins.is_some())
        || model.run_kind().picture().is_some_and(|picture| picture.is_true_scale)
}
