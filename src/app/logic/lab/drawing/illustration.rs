//! The run that illustrates a question of the review, and its captions.
//!
//! The usual captions name every difference from the diagram. While this run is open, they give way to the one
//! difference that the question asks about.

use lightcone_course::scenes::drawing;
use lightcone_engine::base::EventId;

use crate::Model;
use crate::state::lab::drawing::Illustration;

/// Returns whether the open run has the diagram and the actions of `illustration`.
pub(super) fn has_fault(model: &Model, illustration: &Illustration) -> bool {
    *model.engine().tape() == illustration.tape
        && model.session.spec().seed == drawing::SCENE.seed
        && super::current(model).is_some_and(|plan| illustration.fits(plan))
}

/// Returns the illustration whose run is open, if any.
pub(super) fn shown(model: &Model) -> Option<&Illustration> {
    let illustration = model.illustration.as_deref()?;
    (*model.session.spec().settings() == illustration.settings && has_fault(model, illustration))
        .then_some(illustration)
}

/// Returns the event that shows the outcome of the question whose run is open, if any.
pub(crate) fn asked_event(model: &Model) -> Option<EventId> {
    shown(model).map(|it| it.event)
}
