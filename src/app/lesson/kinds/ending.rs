//! A step that shows the answered picture of an earlier one: a summary with `ends on`.
//!
//! That step is played to its answer as in a lecture, so the picture is the same for every kind. The progress is put back.

use lightcone_course::lesson::{Moment, StepKind};
use lightcone_course::scenes::RunSpec;
use lightcone_engine::sim::Settings;

use super::{Entry, Kind};
use crate::{Model, Pace, Panel, Phase, lesson_file};

/// The place of the earlier step.
pub(super) struct Ending(pub(super) usize);

impl Kind for Ending {
    fn enter(&self, model: &mut Model, _: Entry) {
        let own = model.lesson.begin_flashback();
        model.enter(self.0);
        model.play_to_result();
        model.pace = Pace::Still;
        let moment = model.present_moment().cloned();
        if moment.as_ref().is_some_and(|moment| moment.drag.is_some()) {
            // Time is to scale under a handle, and stays so without it.
            model.page.set(Panel::TrueScale, true);
        }
        model.lesson.end_flashback(own, moment.map(|moment| without_task(moment, model.spec())));
        model.answered();
    }

    fn commit(&self, model: &mut Model) {
        model.enter(model.guide().step);
    }
}

/// A moment with this run, and with nothing to answer or solve.
fn without_task(moment: Moment, run: RunSpec) -> Moment {
    Moment {
        run,
        solution: None,
        before: None,
        drag: None,
        beat: None,
        button: None,
        search: None,
        tried: Vec::new(),
        picks: Vec::new(),
        controls: Vec::new(),
        quiz: Vec::new(),
        ..moment
    }
}

impl Model {
    /// Plays the present step to its answer or its solution. The model must be calm.
    pub(in crate::lesson) fn play_to_answer(&mut self) {
        let is_game = self.guide().kind() == StepKind::Game { is_goal: false };
        while self.guide().phase == Phase::Asked {
            let before = self.position();
            let is_revealed = self.step_kind().reveal(self);
            self.settle();
            if !is_revealed || !is_game || self.position() == before {
                break;
            }
        }
    }

    /// The same, and in a search task on to the counterexample, which is searched on this thread.
    pub(in crate::lesson) fn play_to_result(&mut self) {
        self.play_to_answer();
        let finds = self.guide().staging().and_then(|staging| staging.finds.clone());
        if let Some((moment, settings)) = self.present_moment().zip(finds) {
            self.solve_search(moment.run.clone(), settings);
        }
        self.settle();
    }

    /// What [`Model::update`] does after a message that has moved the run.
    fn settle(&mut self) {
        self.step_kind().moved(self);
        self.follow_chart();
        self.step_kind().updated(self);
    }

    /// Shows the end of the counterexample that a search task asks for.
    fn solve_search(&mut self, mut run: RunSpec, settings: Settings) {
        let Some((run, claim)) = run.set(settings).ok().and_then(|()| lesson_file::counterexample(&run))
        else {
            return;
        };
        self.show_counterexample(&run, claim);
        self.go_to_sentence(self.counterexample().map_or(0, |it| it.sentences.len().saturating_sub(1)));
    }
}
