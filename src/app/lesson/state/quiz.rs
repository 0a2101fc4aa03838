//! A quiz about a run, judged by the trace's causal order.
//!
//! While a question is open, the view hides what would answer it. The view is restored when the quiz ends.

use lightcone_analysis::Causality;
use lightcone_analysis::quiz::{Kind, Question};
use lightcone_engine::base::EventId;

use super::LessonState;
use crate::session::Session;
use crate::view::{Selection, View, ViewAs};

/// How often another question is drawn in place of one that was asked already, and how far apart their numbers are.
const TRIES: u64 = 30;
const AGAIN: u64 = 1_000_003;

/// A quiz that is under way.
#[derive(Clone, Debug)]
pub struct Quiz {
    kinds: Vec<Kind>,
    /// Which of them is asked.
    at: usize,
    /// Grows with each quiz, so that the next one asks something else.
    nth: u64,
    question: Question,
    /// What was asked before it.
    asked: Vec<Question>,
    given: Option<usize>,
    /// How many answers were right.
    right: usize,
    /// How the run was looked at before.
    before: View,
}

impl LessonState {
    /// The question on screen, and the answer that was given.
    pub(crate) fn question(&self) -> Option<(&Question, Option<usize>)> {
        self.quiz.as_ref().map(|quiz| (&quiz.question, quiz.given))
    }

    /// The number of the question, how many there are, and how many answers were right.
    pub(crate) fn quiz_score(&self) -> (usize, usize, usize) {
        self.quiz.as_ref().map_or((0, 0, 0), |quiz| (quiz.at, quiz.kinds.len(), quiz.right))
    }

    /// Asks the next question, or begins a quiz of these kinds. With no question left, the quiz ends, and the error has the
    /// numbers of right answers and of questions.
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
                // A run may have no message that a cut could cross, or a single lane in sight.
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
                let nth = nth + at as u64 + again * AGAIN;
                Question::draw(kinds[at], session.trace(), session.causality(), seen, nth)
            };
            // Nothing is asked twice, as long as there is something else.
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

    /// Gives an answer and selects its proof. Returns whether the answer was taken.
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

    /// Ends the quiz, if there is one: the run is looked at as before.
    pub(crate) fn end_quiz(&mut self, view: &mut View) {
        if let Some(quiz) = self.quiz.take() {
            self.quizzes += 1;
            *view = quiz.before;
        }
    }
}
