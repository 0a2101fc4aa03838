//! The requests and responses between the page and the judge. Must not depend on how they are transported.

use serde::{Deserialize, Serialize};

use crate::Report;

/// A request from the web page to the exercise checker (judge). It either fetches an exercise or submits a
/// solution for checking.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ask {
    /// The exercise's id.
    pub exercise: String,
    /// The source code to check, or `None` to fetch the exercise's description.
    pub text: Option<String>,
}

/// The exercise checker's response to an `Ask` request from the web page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Answer {
    /// The description of the requested exercise.
    Task(Task),
    /// The result of checking the submitted code.
    Judged(Report),
    /// No exercise has the requested ID.
    Unknown,
}

/// The description of an exercise as shown to the learner, with starter code, hints and a solution.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Task {
    /// The exercise's display title.
    pub title: String,
    /// A description of what the learner must implement and what must be guaranteed.
    pub task: String,
    /// The guarantee that a correct solution satisfies, shown when all runs pass.
    pub promised: String,
    /// The starter code.
    pub given: String,
    /// Hints, the less revealing one first.
    pub hints: Vec<String>,
    /// A description of what happens in the exercise's example run.
    pub story: String,
    /// The source code of a model solution.
    pub solution: String,
}
