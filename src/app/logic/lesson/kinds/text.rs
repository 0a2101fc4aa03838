//! A step without a run. It keeps the picture of the last step that has one.

use super::kind::{Entry, Kind};
use super::problem::has_own_view;
use crate::Model;

pub(super) struct Text;

impl Kind for Text {
    fn enter(&self, model: &mut Model, entry: Entry) {
        let lesson = model.guide().lesson(model.lesson_id());
        let before = lesson.and_then(|lesson| lesson.steps.get(model.guide().step.checked_sub(1)?));
        let is_staged = entry.is_next && !before.is_some_and(has_own_view);
        if !is_staged && let Some(mut shown) = model.pictured_run().cloned() {
            // When opened by URL, the step shows the solution of the preceding goal.
            let task = model.pictured_task();
            if let Some(solution) = task.solution().filter(|_| task.protocol().is_none()) {
                shown.spec = solution.clone();
            }
            model.set_stage(&shown, false);
            if let Some(target) = model.lesson.target() {
                model.seek_to_stop(target);
            }
            model.select(&shown);
        }
        model.answered();
    }
}
