//! A wrong prediction: its run plays, the right answer is marked, and Next records that one.

use super::{Guide, LessonState, Phase};

impl Guide {
    /// The place of the right answer.
    pub(crate) fn right_choice(&self) -> Option<usize> {
        self.present()?.choices.iter().position(|choice| choice.is_right)
    }

    /// The wrong answer that was given, even if the right one has replaced it.
    pub(crate) fn wrong_choice(&self) -> Option<usize> {
        let is_wrong =
            |nth: &usize| self.present().and_then(|it| it.choices.get(*nth)).is_some_and(|it| !it.is_right);
        self.corrected.or(self.chosen.filter(is_wrong))
    }

    /// The answer that counts.
    pub(crate) fn recorded_choice(&self) -> Option<usize> {
        if self.is_credited { self.right_choice() } else { self.chosen }
    }

    /// Whether the run has refuted the chosen answer, and the right one has yet to replace it.
    #[doc(hidden)]
    pub fn is_refuted(&self) -> bool {
        self.phase == Phase::Answered && self.corrected.is_none() && self.wrong_choice().is_some()
    }

    /// Whether the wrong answer's run is another than the right one's.
    fn has_two_runs(&self) -> bool {
        let moment = self.present().and_then(|step| step.moment.as_ref());
        let (Some(wrong), Some(moment)) = (self.wrong_choice(), moment) else { return false };
        moment.tried.iter().any(|(place, _)| *place == wrong || Some(*place) == self.right_choice())
    }

    /// Whether the run on screen is a wrong answer's, and the right one's has yet to play.
    #[doc(hidden)]
    pub fn is_right_run_due(&self) -> bool {
        self.corrected.is_none() && self.has_two_runs()
    }

    /// The learner's own answer, while the run on screen is the one that it led to.
    pub(crate) fn prediction(&self) -> Option<usize> {
        self.corrected.map_or(self.chosen, |wrong| (!self.has_two_runs()).then_some(wrong))
    }
}

impl LessonState {
    /// Has the right answer count, and leaves the wrong one on screen.
    pub(in crate::lesson) fn credit_right_answer(&mut self) {
        self.guide.is_credited = true;
    }

    /// Has the right answer replace this wrong one.
    pub(in crate::lesson) fn correct(&mut self, wrong: usize) {
        (self.guide.chosen, self.guide.corrected) = (self.guide.right_choice(), Some(wrong));
    }
}
