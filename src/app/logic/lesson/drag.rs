//! Defers grading of a goal until a drag ends. A solution that the drag merely passes over is shown but not
//! recorded.

use lightcone_course::lesson::Task;

use crate::Model;
use crate::state::lesson::display::Drag;

/// Returns whether tapping a message rewinds the run to play back the consequences.
pub fn tap_rewinds(model: &Model) -> bool {
    model.is_network() && super::replay::is_on(model)
}

/// Returns whether calling [`set`] with `is_dragging` would change the drag state.
pub fn differs(model: &Model, is_dragging: bool) -> bool {
    (model.guide().drag != Drag::None) != (is_dragging && matches!(model.guide().task(), Task::Goal(_)))
}

/// Starts or ends a drag. It bypasses `Msg`, because handling a `Msg` would interrupt the animation that
/// shows the drag's effect on the run.
pub fn set(model: &mut Model, is_dragging: bool) {
    if !differs(model, is_dragging) {
        return;
    }
    let before =
        std::mem::replace(model.lesson.drag_mut(), if is_dragging { Drag::Missing } else { Drag::None });
    // A rerun that is still in progress is graded when it finishes.
    if before == Drag::Solving && !model.session.is_rerunning() {
        model.record_run();
        model.lesson.note_done(model.lesson_id());
    }
}
