//! A step without a run. It keeps the picture of the last step that has one.

use super::problem::has_own_view;
use super::{Entry, Kind};
use crate::Model;

pub(super) struct Text;

impl Kind for Text {
    fn enter(&self, model: &mut Model, entry: Entry) {
        let lesson = model.guide().lesson(model.lesson_id());
        let before = lesson.and_then(|lesson| lesson.steps.get(model.guide().step.checked_sub(1)?));
        let is_staged = entry.is_next && !before.is_some_and(has_own_view);
        if let Some(mut moment) = model.pictured_moment().filter(|_| !is_staged).cloned() {
            // When opened by URL, the step shows the solution of the preceding goal.
            if let Some(solution) = moment.solution.take() {
                moment.run = solution;
            }
            model.set_stage(&moment, false);
            if let Some(target) = model.lesson.target() {
                model.seek_to_stop(target);
            }
            model.select(&moment);
        }
        model.answered();
    }
}
