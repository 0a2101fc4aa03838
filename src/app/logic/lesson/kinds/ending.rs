//! A summary step with `ends on`, which shows the final picture of an earlier step.
//!
//! The earlier step is played to its answer as in lecture mode, which works alike for every kind of step. The
//! learner's progress is restored afterwards.

use lightcone_course::lesson::Task;
use lightcone_course::scenes::RunSpec;
use lightcone_engine::sim::Settings;

use super::kind::{Entry, Kind};
use crate::logic::lesson::file as lesson_file;
use crate::state::lesson::kind::Ending;
use crate::{Model, Pace, Panel, Phase};

impl Kind for Ending {
    fn enter(&self, model: &mut Model, _: Entry) {
        let own = model.lesson.begin_flashback();
        model.enter(self.0);
        model.play_to_result();
        model.pace = Pace::Still;
        let shown = model.present_run().cloned();
        if shown.as_ref().is_some_and(|shown| shown.controls.drag.is_some()) {
            // A step with a drag handle draws time to scale. Keep that scale when the handle is removed.
            model.page.set(Panel::TrueScale, true);
        }
        model.lesson.end_flashback(own, shown.map(|shown| shown.without_task(model.spec())));
        model.answered();
    }

    fn commit(&self, model: &mut Model) {
        model.enter(model.guide().step);
    }
}

impl Model {
    /// Plays the current step to its answer or solution. Reduced motion must be enabled.
    pub(crate) fn play_to_answer(&mut self) {
        let is_game = self.guide().task().game().is_some_and(|game| game.solution.is_none());
        while self.guide().phase == Phase::Asked {
            let before = self.position();
            let is_revealed = self.step_kind().reveal(self);
            self.settle();
            if !is_revealed || !is_game || self.position() == before {
                break;
            }
        }
    }

    /// Plays the current step to its answer. For a search task, also finds the counterexample on this thread
    /// and shows it.
    pub(crate) fn play_to_result(&mut self) {
        self.play_to_answer();
        if let (Some(shown), Task::Search(search)) = (self.present_run(), self.guide().task()) {
            self.solve_search(shown.spec.clone(), search.finds.clone());
        }
        self.settle();
    }

    /// Calls the hooks that [`Model::update`] calls after the position in the run has changed.
    fn settle(&mut self) {
        self.step_kind().moved(self);
        self.follow_chart();
        self.step_kind().updated(self);
    }

    /// Finds the counterexample that solves a search task, and shows its end.
    fn solve_search(&mut self, mut run: RunSpec, settings: Settings) {
        let Some((run, claim)) = run.set(settings).ok().and_then(|()| lesson_file::counterexample(&run))
        else {
            return;
        };
        self.show_counterexample(&run, claim);
        self.go_to_sentence(self.counterexample().map_or(0, |it| it.sentences.len().saturating_sub(1)));
    }
}
