//! The state of grading. `teach::hand_in` sets it, and `dialogs::hand_in` shows it.

use lightcone_app::hand_in::Gradebook;
use lightcone_app::hand_in::courses::Scope;

/// The progress of grading a batch of hand-in files.
#[derive(Clone)]
pub enum Grading {
    /// No hand-ins are being graded or shown.
    Idle,
    /// A status message about what is being checked, or why grading has stopped.
    Status(String),
    /// The finished grades. If a file names a course other than the teacher's, the second field holds the
    /// alternative grading scope and its button label.
    Done(Box<Gradebook>, Option<(Scope, String)>),
}
