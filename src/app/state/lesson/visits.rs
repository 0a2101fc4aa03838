//! The saved state of the steps that the learner has left.

use lightcone_course::scenes::RunSpec;
use lightcone_engine::sim::Position;

/// The saved state of previously visited steps, and how the current step was reached.
#[derive(Default)]
pub(crate) struct Visits {
    pub(crate) left: Vec<SavedStep>,
    /// Whether the current step was restored from an earlier visit.
    pub(crate) is_resumed: bool,
    /// The run's position when the current step was answered.
    pub(crate) answered_at: Option<Position>,
}

/// The saved state of a step in which the learner answered or changed the run.
pub(crate) struct SavedStep {
    pub(crate) lesson: &'static str,
    pub(crate) step: usize,
    pub(crate) chosen: Option<usize>,
    pub(crate) corrected: Option<usize>,
    pub(crate) is_credited: bool,
    pub(crate) is_committed: bool,
    pub(crate) run: RunSpec,
    pub(crate) at: Position,
    pub(crate) is_over: bool,
}
