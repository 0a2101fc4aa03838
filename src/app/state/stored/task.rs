//! A graded task, and the program that a hand-in holds for one.

use lightcone_course::lesson::Step;

/// The kind of a graded task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Task {
    /// A multiple-choice question.
    Question,
    /// A step with a goal to reach, declared by `solved by`, `protocol`, `mend`, `challenge`, `problem` or `puzzle`.
    Goal,
    /// A programming exercise.
    Program,
}

impl Task {
    /// Returns the kind of task in `step`, or `None` if the step is not graded.
    pub fn of(step: &Step) -> Option<Self> {
        if step.text.choices.is_empty() {
            step.task.is_goal().then_some(Self::Goal)
        } else {
            Some(Self::Question)
        }
    }
}

/// A learner's work on one programming exercise.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Program {
    /// The exercise's id.
    pub exercise: String,
    /// The last source code that passed before the solution was revealed. Empty if there is none.
    pub passed: String,
    /// The source code currently in the editor. Left empty if it is the same as the passing version in
    /// `passed`.
    pub draft: String,
    /// Whether the page marked the exercise as solved.
    pub is_solved: bool,
    /// Whether the page revealed the exercise's solution.
    pub is_shown: bool,
}
