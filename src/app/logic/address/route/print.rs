//! The kinds of printout, which routes name too.

/// The kind of printout to make of a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Print {
    /// The questions, without answers.
    Worksheet,
    /// The questions with their answers.
    Key,
}
