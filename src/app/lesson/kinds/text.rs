//! A step without a run. It keeps the picture of the last step that has one.

use super::{Entry, Kind};
use crate::Model;

pub(super) struct Text;

impl Kind for Text {
    fn enter(&self, model: &mut Model, entry: Entry) {
        if let Some(mut moment) = model.pictured_moment().filter(|_| !entry.is_next).cloned() {
            // Opened by its address, the step shows the solution of the goal before it.
            if let Some(solution) = moment.solution.take() {
                moment.run = solution;
            }
            model.set_stage(&moment, false);
            if let Some(target) = model.lesson.target() {
                model.stand_at(target);
            }
            model.select(&moment);
        }
        model.answered();
    }
}
