//! Records grading evidence for the current step, and merges progress from a hand-in.

use lightcone_course::challenge::Score;
use lightcone_course::lesson::{Lesson, Task};
use lightcone_course::scenes::RunSpec;
use lightcone_words::say;

use super::{Phase, Progress};
use crate::Model;
use crate::logic::hand_in::{Best, evidence};
use crate::state::lesson::display::Drag;
use crate::state::stored::evidence::{ANSWER, OTHER, RUN, SHOWN, SOLVED};

/// Returns whether a task's `new` completion record should overwrite the `recorded` one. A record that the
/// solution was revealed is never overwritten.
pub(super) fn replaces(new: &str, recorded: &str) -> bool {
    match evidence::kind(recorded) {
        SHOWN => false,
        RUN | SOLVED => new != OTHER,
        _ => true,
    }
}

impl Model {
    /// Merges `other` into the learner's progress. Step IDs in both are first migrated to those of `lessons`.
    pub fn merge_progress(&mut self, mut other: Progress, lessons: &[Lesson]) {
        let (open, ids) = (self.has_lesson().then(|| self.lesson_id()), self.guide().ids().clone());
        let own = self.lesson.progress_mut();
        for lesson in lessons {
            own.migrate(lesson.id, &lesson.ids);
            other.migrate(lesson.id, &lesson.ids);
        }
        own.merge(&other);
        if let Some(open) = open {
            own.migrate(open, &ids);
        }
    }

    /// Returns the reason if the current goal has been reached but earns no point.
    pub fn why_uncounted(&self) -> Option<&'static str> {
        match self.present_evidence() {
            _ if self.guide().phase != Phase::Answered || self.guide().asks() => None,
            SHOWN if matches!(self.guide().task(), Task::Puzzle(_)) => Some(say!("grade.puzzle-shown")),
            SHOWN => Some(say!("grade.goal-shown")),
            OTHER => Some(say!("grade.goal-other")),
            _ => None,
        }
    }

    /// Records the chosen answer as the first attempt, unless the question was answered before.
    fn record_first_answer(&mut self) {
        let (guide, lesson) = (self.guide(), self.lesson_id());
        if let (Some(choice), place) = (guide.chosen.filter(|_| guide.asks()), guide.step) {
            let is_first_try = guide.progress.awaits_first_answer(lesson, place);
            self.lesson.watch_mut().is_first_try |= is_first_try;
            self.lesson.progress_mut().offer_first_answer(lesson, place, choice);
        }
    }

    /// Records the answer to the current question. If none was chosen, as in lecture mode, records that the
    /// answer was revealed.
    pub(super) fn record_answer(&mut self) {
        self.record_first_answer();
        let (guide, lesson) = (self.guide(), self.lesson_id());
        match guide.recorded_choice() {
            _ if !guide.asks() || guide.is_wrong_review(lesson) => {}
            Some(nth) => self.set_present_evidence(&format!("{ANSWER} {}", nth + 1)),
            None if guide.progress.way(lesson).done.contains(&guide.step) => {}
            None => self.set_present_evidence(SHOWN),
        }
    }

    /// Records the run that reached the current goal, unless the solution was revealed earlier.
    pub(super) fn record_run(&mut self) {
        let guide = self.guide();
        let is_due = guide.task().is_goal() && !guide.asks() && guide.drag == Drag::None;
        let Some(goal) = self.present_run().filter(|_| is_due) else { return };
        let evidence = evidence::of_run(goal, guide.task(), &self.spec());
        if replaces(&evidence, self.present_evidence()) {
            self.set_present_evidence(&evidence);
        }
    }

    /// Records a program that passed the current challenge, unless a better one is recorded or the solution
    /// was revealed earlier.
    pub(super) fn record_submission(&mut self, text: &str, score: Score, par: Option<Score>) {
        let (own, new) = (self.present_evidence(), Best::write(text, score, par));
        if own != SHOWN && !Best::beats(own, &new) {
            self.set_present_evidence(&new);
        }
    }

    /// Returns the score and source code of the best program that has passed the current challenge.
    pub fn best_submission(&self) -> Option<(Score, String)> {
        let challenge = self.present_challenge()?;
        let Best { text, tenths, ms, bytes, .. } = Best::read(self.present_evidence())?;
        let score = Score { tenths, ms, bytes, is_per_change: challenge.workload.is_per_change() };
        challenge.run_of(&text).map(|_| (score, text))
    }

    /// Records that the solution was revealed, which forfeits the goal's point unless the learner has already
    /// solved it.
    pub(super) fn note_solution_shown(&mut self) {
        if !matches!(evidence::kind(self.present_evidence()), RUN | SOLVED | ANSWER) {
            self.set_present_evidence(SHOWN);
        }
    }

    /// Reveals the solution of the current goal. The learner keeps the point only if they had already solved
    /// it.
    pub(super) fn show_solution(&mut self, solution: &RunSpec) {
        self.note_solution_shown();
        let evidence = self.present_evidence().to_owned();
        self.stage(solution);
        self.step_kind().run_changed(self);
        self.set_present_evidence(&evidence);
    }

    pub(super) fn present_evidence(&self) -> &str {
        self.guide().progress.evidence(self.lesson_id(), self.guide().step_id())
    }

    pub(super) fn set_present_evidence(&mut self, evidence: &str) {
        let (lesson, step) = (self.lesson_id(), self.guide().step_id().to_owned());
        self.lesson.progress_mut().set_evidence(lesson, &step, evidence);
    }
}
