//! Routes the quiz about the run on screen, and words its status.

use lightcone_analysis::quiz::{Kind, Question};
use lightcone_engine::base::EventId;
use lightcone_words::say;

use crate::{Model, screen};

/// What is asked about any run for which a lesson names nothing.
const USUAL: [Kind; 5] = [Kind::Relation, Kind::Number, Kind::Cut, Kind::Relation, Kind::Relation];

/// What a learner does in a quiz.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Quizzing {
    /// Ask me, or ask the next question, about these events.
    Ask(Vec<EventId>),
    /// This answer, counted from 0.
    Answer(usize),
    /// Enough.
    End,
}

impl Model {
    /// What would be asked: what the lesson's step names, or the usual.
    pub fn quiz_kinds(&self) -> Vec<Kind> {
        let of_step = self.present_moment().map(|moment| moment.quiz.clone()).unwrap_or_default();
        if of_step.is_empty() && !self.guide().is_shown { USUAL.to_vec() } else { of_step }
    }

    /// The question that is on screen, and what was answered.
    pub fn quiz(&self) -> Option<(&Question, Option<usize>)> {
        self.lesson.question()
    }

    /// The question, while it is open.
    pub fn open_question(&self) -> Option<&Question> {
        self.quiz().filter(|(_, given)| given.is_none()).map(|(question, _)| question)
    }

    /// Which question it is, of how many, and how many were answered well.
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
        self.status = match self.lesson.next_question(kinds, &self.session, seen, &mut self.view) {
            Ok(()) => screen::quiz(self).map_or_else(String::new, |quiz| quiz.asks),
            Err((_, 0)) => say!("quiz.there-is-too-little").to_owned(),
            Err((right, from)) => say!("quiz.the-quiz-is-over", right, from),
        };
    }

    fn answer(&mut self, nth: usize) {
        if self.lesson.answer_question(nth, self.session.causality(), &mut self.view) {
            self.status = screen::quiz(self).map_or_else(String::new, |quiz| quiz.says);
        }
    }
}
