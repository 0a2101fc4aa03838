//! A quiz about a run, graded using the trace's causal order.
//!
//! While a question is open, the view hides anything that would reveal the answer. The view is restored when
//! the quiz ends.

use lightcone_analysis::Causality;
use lightcone_analysis::quiz::{Kind, Question};
use lightcone_engine::base::EventId;

use super::LessonState;
use crate::state::session::Session;
use crate::state::view::{Selection, View, ViewAs};

/// Maximum number of attempts to generate a question that has not been asked yet.
const TRIES: u64 = 30;
/// How much the random seed changes between attempts to generate a question.
const RETRY_SEED_STRIDE: u64 = 1_000_003;

/// A quiz in progress.
#[derive(Clone, Debug)]
pub struct Quiz {
    kinds: Vec<Kind>,
    /// The index of the current question in `kinds`.
    at: usize,
    /// The seed for generating questions. It increases with each quiz, so that quizzes differ.
    nth: u64,
    question: Question,
    /// The questions already asked in this quiz.
    asked: Vec<Question>,
    given: Option<usize>,
    /// The number of correct answers so far.
    right: usize,
    /// The view to restore when the quiz ends.
    before: View,
}

impl LessonState {
    /// Returns the current quiz question and the index of the learner's answer, if any.
    pub(crate) fn question(&self) -> Option<(&Question, Option<usize>)> {
        self.quiz.as_ref().map(|quiz| (&quiz.question, quiz.given))
    }

    /// Returns the index of the current question, the number of questions and the number of correct answers.
    pub(crate) fn quiz_score(&self) -> (usize, usize, usize) {
        self.quiz.as_ref().map_or((0, 0, 0), |quiz| (quiz.at, quiz.kinds.len(), quiz.right))
    }

    /// Asks the next question, starting a quiz with the given `kinds` if none is in progress. When no
    /// question is left, ends the quiz and returns `Err((correct answers, questions))`.
    pub(crate) fn next_question(
        &mut self,
        kinds: Vec<Kind>,
        session: &Session,
        seen: &[EventId],
        view: &mut View,
    ) -> Result<(), (usize, usize)> {
        let (kinds, from, nth, right, before, asked) = match self.quiz.take() {
            Some(mut quiz) => {
                quiz.asked.push(quiz.question);
                (quiz.kinds, quiz.at + 1, quiz.nth, quiz.right, quiz.before, quiz.asked)
            }
            None => {
                // Skip kinds that do not apply: a run may have no message for a cut to cross, or only one
                // visible lane.
                let asks = |kind: &Kind| {
                    Question::draw(*kind, session.trace(), session.causality(), seen, 0).is_some()
                };
                let kinds = kinds.into_iter().filter(asks).collect();
                (kinds, 0, self.quizzes * 100, 0, view.clone(), Vec::new())
            }
        };
        view.clone_from(&before);
        let found = (from..kinds.len()).find_map(|at| {
            let draw = |again: u64| {
                let nth = nth + at as u64 + again * RETRY_SEED_STRIDE;
                Question::draw(kinds[at], session.trace(), session.causality(), seen, nth)
            };
            // Avoid repeating a question if there is an alternative.
            let fresh = (0..TRIES).filter_map(draw).find(|it| !asked.iter().any(|other| it.is_same(other)));
            Some((at, fresh.or_else(|| draw(0))?))
        });
        let Some((at, question)) = found else {
            self.quizzes += 1;
            return Err((right, from));
        };
        view.view_as = ViewAs::Outside;
        view.selection = Selection::Nothing;
        view.second = None;
        view.cut = None;
        view.show_overlay("stamps", matches!(question, Question::Number(..)));
        match &question {
            Question::Number(..) => "lamport".clone_into(&mut view.clock),
            Question::Cut(cut) => view.cut = Some(cut.clone()),
            Question::Relation(..) => {}
        }
        self.quiz = Some(Quiz { kinds, at, nth, question, asked, given: None, right, before });
        Ok(())
    }

    /// Records answer `nth` and selects the events that show the correct answer. Returns whether the answer
    /// was accepted.
    pub(crate) fn answer_question(&mut self, nth: usize, causality: &Causality, view: &mut View) -> bool {
        let Some(quiz) = self.quiz.as_mut().filter(|quiz| quiz.given.is_none()) else { return false };
        if nth >= quiz.question.answers() {
            return false;
        }
        quiz.given = Some(nth);
        quiz.right += usize::from(quiz.question.right(causality) == nth);
        match quiz.question {
            Question::Relation(one, other) => {
                view.selection = Selection::Event(one.max(other));
                view.second = Some(one.min(other));
            }
            Question::Number(event, _) => view.selection = Selection::Event(event),
            Question::Cut(_) => {}
        }
        true
    }

    /// Ends the quiz, if there is one, and restores the previous view.
    pub(crate) fn end_quiz(&mut self, view: &mut View) {
        if let Some(quiz) = self.quiz.take() {
            self.quizzes += 1;
            *view = quiz.before;
        }
    }
}
