//! Handles a wrong answer. Its run is played, the correct answer is marked, and *Next* records the correct
//! one.

use super::{Guide, LessonState, Phase};

impl Guide {
    /// Returns the index of the correct answer.
    pub(crate) fn right_choice(&self) -> Option<usize> {
        self.present()?.text.choices.iter().position(|choice| choice.is_right)
    }

    /// Returns the index of the learner's wrong answer, even if it has since been corrected.
    pub(crate) fn wrong_choice(&self) -> Option<usize> {
        let is_wrong = |nth: &usize| {
            self.present().and_then(|it| it.text.choices.get(*nth)).is_some_and(|it| !it.is_right)
        };
        self.corrected.or(self.chosen.filter(is_wrong))
    }

    /// Returns the index of the answer that is recorded for grading.
    pub(crate) fn recorded_choice(&self) -> Option<usize> {
        if self.is_credited { self.right_choice() } else { self.chosen }
    }

    /// Returns whether the chosen answer is wrong although the learner has already completed this question in the
    /// lesson `id`. Such an answer is shown, but not recorded.
    pub(crate) fn is_wrong_review(&self, id: &str) -> bool {
        let way = self.progress.way(id);
        self.recorded_choice().is_some_and(|nth| Some(nth) == self.wrong_choice())
            && way.done.contains(&self.step)
            && !way.missed.contains(&self.step)
    }

    /// Returns whether the run has shown the chosen answer to be wrong, and it has not been corrected yet.
    pub fn is_refuted(&self) -> bool {
        self.phase == Phase::Answered && self.corrected.is_none() && self.wrong_choice().is_some()
    }

    /// Returns whether the learner chose a wrong answer that plays a different simulation run than the
    /// correct answer does.
    fn has_two_runs(&self) -> bool {
        let Some(wrong) = self.wrong_choice() else { return false };
        self.task().tried().iter().any(|(place, _)| *place == wrong || Some(*place) == self.right_choice())
    }

    /// Returns whether the simulation for the correct answer still has to be played. This happens after a
    /// wrong answer, if the two answers have different runs.
    pub fn is_right_run_due(&self) -> bool {
        self.corrected.is_none() && self.has_two_runs()
    }

    /// Returns the index of the answer that the learner originally chose. Returns `None` once the correct
    /// answer's run has replaced that answer's run on screen.
    pub(crate) fn prediction(&self) -> Option<usize> {
        self.corrected.map_or(self.chosen, |wrong| (!self.has_two_runs()).then_some(wrong))
    }
}

impl LessonState {
    /// Credits the learner with the correct answer, but leaves their wrong answer on screen.
    pub(crate) fn credit_right_answer(&mut self) {
        self.guide.is_credited = true;
    }

    /// Replaces the answer `wrong` with the correct one.
    pub(crate) fn correct(&mut self, wrong: usize) {
        (self.guide.chosen, self.guide.corrected) = (self.guide.right_choice(), Some(wrong));
    }
}
