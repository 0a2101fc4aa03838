//! A step that is solved by submitting a program that passes all test runs. The best program is stored with
//! its score.
//!
//! `crate::sandbox::submission` executes the runs and judges the program.

use lightcone_course::challenge::Score;
use lightcone_course::lesson;
use lightcone_course::scenes::RunSpec;

use super::kind::{Entry, Kind};
use crate::Model;
use crate::state::lesson::kind::Challenge;

impl Challenge {
    fn is_solution(&self, text: Option<&str>) -> bool {
        self.task.solution.as_ref().is_some_and(|solution| solution.program() == text)
    }
}

impl Kind for Challenge {
    fn enter(&self, model: &mut Model, _: Entry) {
        model.stage_own_run();
        model.show_challenge();
    }

    fn reveal(&self, model: &mut Model) -> bool {
        let Some(solution) = self.task.solution.as_ref().filter(|_| !self.is_solution(model.program()))
        else {
            return false;
        };
        model.note_solution_shown();
        model.run_program(solution.program().unwrap_or_default(), false);
        model.describe_result();
        model.answered();
        true
    }

    fn run_to_mend(&self) -> Option<&RunSpec> {
        Some(&self.task.given)
    }

    fn accepts(&self, text: &str) -> bool {
        lesson::keeps_header(self.task.starter_code(), text)
    }

    fn par(&self) -> Option<Score> {
        self.task.par
    }

    fn passed(&self, model: &mut Model, text: &str, score: Score) {
        if !self.accepts(text) {
            return;
        }
        // A revealed solution must not replace the learner's own best program.
        if !self.is_solution(Some(text)) || model.best_submission().is_none() {
            model.record_submission(text, score, self.task.par);
        }
        model.describe_result();
        model.answered();
    }
}

impl Model {
    /// Returns the current step's challenge, if it has one.
    pub fn present_challenge(&self) -> Option<&lesson::Challenge> {
        self.guide().task().challenge()
    }
}
