//! Records the first answer to each question. It does not affect points, and later answers do not change it.
//!
//! If a question was answered without such a record, its first answer stays unknown.

use super::{Progress, Record};
use crate::state::stored::evidence::{SHOWN, kind};

impl Progress {
    /// Returns the one-based number of the first answer given to a question, or `shown` if the learner saw
    /// the result first. Returns an empty string if nothing is recorded.
    pub fn first_answer(&self, lesson: &str, step: &str) -> &str {
        self.first_answers.get(&[lesson, "/", step].concat()).map_or("", String::as_str)
    }

    /// Sets the recorded first answer to a question. An empty or malformed value removes the record.
    pub fn set_first_answer(&mut self, lesson: &str, step: &str, first: &str) {
        let key = [lesson, "/", step].concat();
        match first == SHOWN || first.parse::<usize>().is_ok_and(|nth| nth > 0) {
            true => self.first_answers.insert(key, first.to_owned()),
            false => self.first_answers.remove(&key),
        };
    }

    /// Records the zero-based `choice` as a question's first answer, unless the question was answered before.
    pub(crate) fn offer_first_answer(&mut self, lesson: &str, index: usize, choice: usize) {
        let Some(step) = self.records(lesson).into_iter().nth(index) else { return };
        if self.first_if_answered(lesson, &step).is_none() {
            let is_shown = self.evidence(lesson, &step.id) == SHOWN;
            let first = if is_shown { SHOWN.to_owned() } else { (choice + 1).to_string() };
            self.set_first_answer(lesson, &step.id, &first);
        }
    }

    /// Returns whether the step with this index has been neither answered nor revealed.
    pub(crate) fn awaits_first_answer(&self, lesson: &str, index: usize) -> bool {
        self.records(lesson).get(index).is_some_and(|step| {
            self.first_if_answered(lesson, step).is_none() && self.evidence(lesson, &step.id) != SHOWN
        })
    }

    /// Takes a step's first answer from `other`, unless the question has been answered or revealed here. Restoring
    /// another attempt can therefore neither improve nor spoil a first answer.
    pub(super) fn merge_first_answer(&mut self, lesson: &str, own: &Record, other: &Self, theirs: &Record) {
        if let (None, Some(first)) =
            (self.first_if_answered(lesson, own), other.first_if_answered(lesson, theirs))
        {
            let is_shown = self.evidence(lesson, &own.id) == SHOWN;
            self.set_first_answer(lesson, &own.id, if is_shown { SHOWN } else { first });
        }
    }

    /// Clears all recorded first answers. Returns `None` if there were none.
    pub(crate) fn forget_first_answers(&mut self) -> Option<()> {
        (!std::mem::take(&mut self.first_answers).is_empty()).then_some(())
    }

    /// Returns a step's first answer, an empty string if it is unknown, or `None` if the step is unanswered.
    fn first_if_answered(&self, lesson: &str, step: &Record) -> Option<&str> {
        let (first, evidence) = (self.first_answer(lesson, &step.id), kind(self.evidence(lesson, &step.id)));
        (!first.is_empty() || evidence != SHOWN && (step.is_done || !evidence.is_empty())).then_some(first)
    }
}
