//! Deprecated methods of [`Model`].

use crate::Model;
use crate::lesson::ByHand;
use crate::subject::Subject;

impl Model {
    /// Returns whether an imported log is shown instead of a simulated run.
    ///
    /// Superseded by [`Model::log_format`], which is `Some` for a log.
    #[deprecated]
    pub fn is_log(&self) -> bool {
        matches!(Subject::of(self), Subject::Log { .. })
    }

    /// Toggles the sandbox's manual controls. Showing them rewinds the run, and hiding them shows the whole
    /// run.
    ///
    /// Deprecated: the page offers free play instead.
    #[deprecated]
    pub fn toggle_sandbox_hand(&mut self) {
        ByHand::toggle_in_sandbox(self);
    }

    /// Returns whether the run belongs to the sandbox instead of a lesson.
    ///
    /// Superseded by [`Model::lesson_id`], which returns the sandbox's scene ID in that case.
    #[deprecated]
    pub fn is_sandbox(&self) -> bool {
        matches!(Subject::of(self), Subject::Sandbox { .. })
    }
}
