//! Handles quiz messages for the current run, and sets the status text.

use lightcone_analysis::quiz::{Kind, Question};
use lightcone_engine::base::EventId;
use lightcone_words::say;

use crate::Model;
use crate::logic::queries::quiz;
use crate::state::msg::lesson::Quizzing;

/// The kinds of question asked when the lesson specifies none.
const DEFAULT_KINDS: [Kind; 5] = [Kind::Relation, Kind::Number, Kind::Cut, Kind::Relation, Kind::Relation];

impl Model {
    /// Returns the kinds of question to ask: those that the current step lists, or else the defaults when in
    /// the Lab.
    pub fn quiz_kinds(&self) -> Vec<Kind> {
        let of_step = self.present_run().map(|shown| shown.controls.quiz.clone()).unwrap_or_default();
        if of_step.is_empty() && !self.guide().is_shown { DEFAULT_KINDS.to_vec() } else { of_step }
    }

    /// Returns the current quiz question and the index of the learner's answer, if any.
    pub fn quiz(&self) -> Option<(&Question, Option<usize>)> {
        self.lesson.question()
    }

    /// Returns the current quiz question if it is unanswered.
    pub fn open_question(&self) -> Option<&Question> {
        self.quiz().filter(|(_, given)| given.is_none()).map(|(question, _)| question)
    }

    /// Returns the index of the current question, the number of questions and the number of correct answers.
    pub fn quiz_score(&self) -> (usize, usize, usize) {
        self.lesson.quiz_score()
    }

    pub(crate) fn quizzing(&mut self, what: Quizzing) {
        match what {
            Quizzing::Ask(seen) => self.ask(&seen),
            Quizzing::Answer(nth) => self.answer(nth),
            Quizzing::End => self.lesson.end_quiz(&mut self.view),
        }
    }

    fn ask(&mut self, seen: &[EventId]) {
        let kinds = self.quiz_kinds();
        let status = match self.lesson.next_question(kinds, &self.session, seen, &mut self.view) {
            Ok(()) => quiz::quiz(self).map_or_else(String::new, |quiz| quiz.asks),
            Err((_, 0)) => say!("quiz.there-is-too-little").to_owned(),
            Err((right, from)) => say!("quiz.the-quiz-is-over", right, from),
        };
        self.announce(status);
    }

    fn answer(&mut self, nth: usize) {
        if self.lesson.answer_question(nth, self.session.causality(), &mut self.view) {
            self.announce(quiz::quiz(self).map_or_else(String::new, |quiz| quiz.says));
        }
    }
}
