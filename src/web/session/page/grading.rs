//! The state of grading. `teach::hand_in` sets it, and `dialogs::hand_in` shows it.

use lightcone_app::hand_in::Gradebook;
use lightcone_app::hand_in::courses::Scope;

/// How far the hand-ins are graded.
#[derive(Clone)]
pub enum Grading {
    /// There are none.
    Idle,
    /// What is being checked, or why grading has stopped.
    Status(String),
    /// The results. If a file names another course than the teacher's: the other way to grade, with its label.
    Done(Box<Gradebook>, Option<(Scope, String)>),
}
