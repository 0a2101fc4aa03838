//! Statistics on a class's first answers, per learner and per question.

use lightcone_course::lesson::{Lesson, Step};
use lightcone_engine::base::Sort;
use lightcone_words::say;

use crate::Progress;
use crate::logic::hand_in::{Gradebook, Mark, Outcome, Row, problems};
use crate::logic::lesson::plain;
use crate::state::stored::evidence::SHOWN;

/// The classification of a learner's first answer to a question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum First {
    /// The first answer was correct.
    Right,
    /// The first answer was incorrect.
    Wrong,
    /// The answer had already been revealed in a lecture.
    Shown,
    /// The question was answered, but the hand-in does not record the first answer.
    Unknown,
}

/// Counts of a class's first answers to one question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tally {
    /// The id of the lesson.
    pub lesson: &'static str,
    /// The id of the step.
    pub id: String,
    /// The question, as plain text.
    pub heading: String,
    /// For each choice: its plain text, whether it is correct, and how many learners chose it first.
    pub choices: Vec<(String, bool, usize)>,
    counts: [usize; 4],
}

impl Tally {
    /// Returns an empty tally for each step of `lesson`.
    pub(crate) fn of_steps(lesson: &Lesson) -> Vec<Self> {
        let empty = |step: &Step| Self {
            lesson: lesson.id,
            id: step.id.clone(),
            heading: plain(&step.text.heading),
            choices: step.text.choices.iter().map(|it| (plain(&it.text), it.is_right, 0)).collect(),
            counts: [0; 4],
        };
        lesson.steps.iter().map(empty).collect()
    }

    /// Counts a learner's first answer to this step, which has the given `index` in its lesson. Returns `None` if
    /// the step is unanswered or is not a question.
    pub(crate) fn add(&mut self, work: &Progress, index: usize) -> Option<First> {
        if self.choices.is_empty() {
            return None;
        }
        let record = work.first_answer(self.lesson, &self.id);
        let evidence = work.evidence(self.lesson, &self.id);
        let chosen = record.parse::<usize>().ok().and_then(|nth| nth.checked_sub(1));
        let first = match (chosen.and_then(|nth| self.choices.get_mut(nth)), record, evidence) {
            (Some((_, is_right, count)), ..) => {
                *count += 1;
                if *is_right { First::Right } else { First::Wrong }
            }
            (_, SHOWN, _) | (_, "", SHOWN) => First::Shown,
            (_, "", "") if !work.way(self.lesson).done.contains(&index) => return None,
            _ => First::Unknown,
        };
        self.counts[first as usize] += 1;
        Some(first)
    }

    pub(crate) fn is_answered(&self) -> bool {
        self.counts != [0; 4]
    }

    /// Returns the number of learners whose first answer is in the category `first`.
    pub fn count(&self, first: First) -> usize {
        self.counts[first as usize]
    }

    /// Formats the counts of first answers, as in "3 wrong, 5 right".
    pub fn says(&self) -> String {
        describe_counts(&|first| self.count(first))
    }
}

impl Row {
    /// Returns the number of this learner's first answers that are in the category `first`.
    pub fn count_first(&self, first: First) -> usize {
        self.firsts.iter().filter(|it| it.2 == first).count()
    }

    /// Formats the counts of this learner's first answers. The result is empty if no question was answered.
    pub fn describe_first_answers(&self) -> String {
        describe_counts(&|first| self.count_first(first))
    }

    /// Returns how the learner's first answer fared, such as right or wrong, on the question that `mark`
    /// grades. Returns `None` if that task is not a question.
    pub fn first(&self, mark: &Mark) -> Option<First> {
        self.firsts.iter().find(|it| it.0 == mark.lesson && it.1 == mark.id).map(|it| it.2)
    }

    /// Describes a task's result, like [`Mark::says`]. A correct answer gets an extra note unless it is known
    /// to have been the learner's first attempt.
    pub fn says(&self, mark: &Mark) -> String {
        let is_it = |(lesson, step): (&str, String)| lesson == mark.lesson && step == mark.id;
        if mark.outcome == Outcome::Rejected && self.hand_in.iter().flat_map(problems::foreign).any(is_it) {
            return [mark.lesson, "/", &mark.id, ": ", say!("grade.foreign")].concat();
        }
        let note = match self.first(mark).filter(|_| mark.outcome == Outcome::Passed) {
            None | Some(First::Right) => return self.failed_fix(mark).unwrap_or_else(|| mark.says()),
            Some(First::Wrong) => say!("grade.after-wrong"),
            Some(First::Shown) => say!("grade.after-shown"),
            Some(First::Unknown) => say!("grade.after-unknown"),
        };
        [&mark.says(), ", ", note].concat()
    }
}

impl Gradebook {
    /// Returns the statistics of each answered question, ordered by most wrong first answers. The list is
    /// empty unless there are at least two valid hand-ins.
    pub fn tallies(&self) -> Vec<&Tally> {
        let is_class = self.rows.iter().filter(|row| row.hand_in.is_ok()).count() > 1;
        let mut all: Vec<&Tally> = self.tallies.iter().filter(|_| is_class).collect();
        // Sort by count rather than by fraction, or a question that only one learner reached and got wrong
        // would come first.
        all.order_by_key(|it| {
            let (wrong, right) = (it.count(First::Wrong), it.count(First::Right));
            (usize::MAX - wrong, wrong + right == 0, right)
        });
        all
    }

    /// Adds the first answers of more learners to the statistics of their question.
    pub(crate) fn merge_tally(&mut self, tally: Tally) {
        match self.tallies.iter_mut().find(|own| own.lesson == tally.lesson && own.id == tally.id) {
            Some(own) => {
                own.counts.iter_mut().zip(tally.counts).for_each(|(count, more)| *count += more);
                own.choices.iter_mut().zip(tally.choices).for_each(|(choice, more)| choice.2 += more.2);
            }
            None => self.tallies.push(tally),
        }
    }
}

/// Formats counts of first answers, as in "3 wrong, 5 right". Zero counts are omitted.
fn describe_counts(count: &dyn Fn(First) -> usize) -> String {
    let mut parts = Vec::new();
    for first in [First::Wrong, First::Right, First::Shown, First::Unknown] {
        let n = count(first);
        parts.push(match first {
            _ if n == 0 => continue,
            First::Wrong => say!("grade.first-wrong", n),
            First::Right => say!("grade.first-right", n),
            First::Shown => say!("grade.first-shown", n),
            First::Unknown => say!("grade.first-unknown", n),
        });
    }
    parts.join(", ")
}
