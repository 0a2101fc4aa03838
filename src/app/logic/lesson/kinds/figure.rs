//! A step that shows a static figure written in the figure notation. Answers are judged immediately, without
//! playback.

use super::kind::{Entry, Kind};
use crate::state::lesson::kind::Figure;
use crate::{Model, Pace};

impl Figure {
    fn answer(&self, model: &mut Model) {
        self.0.with_evidence(|evidence| model.lesson.fill_texts(evidence));
        model.answered();
    }
}

impl Kind for Figure {
    fn enter(&self, model: &mut Model, _: Entry) {
        model.pace = Pace::Still;
        model.lesson.set_target(None, 0);
        if model.guide().asks() { model.announce_heading() } else { self.answer(model) }
    }

    fn commit(&self, model: &mut Model) {
        if model.is_chosen() {
            self.answer(model);
        }
    }

    fn reveal(&self, model: &mut Model) -> bool {
        self.answer(model);
        true
    }
}
