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
    /// Grading has finished with these results. The second field is set if a hand-in names a course other
    /// than the teacher's. It holds an alternative scope to grade against, and the label of the button that
    /// selects it.
    Done(Box<Gradebook>, Option<(Scope, String)>),
}
