//! The state of a step while a counterexample is shown in place of its run.

use lightcone_course::lesson::ShownRun;
use lightcone_course::scenes::{Evidence, RunSpec};
use lightcone_engine::base::{EventId, TrueTime};
use lightcone_engine::sim::Position;

use super::{LessonState, Stop, Told};
use crate::View;

/// A step's state, saved while a counterexample is shown in its place.
pub(crate) struct Interrupted {
    pub run: RunSpec,
    pub at: Position,
    pub view: View,
    /// The run of the counterexample.
    pub by: RunSpec,
    /// Whether the counterexample solves the step's search task.
    pub solves_task: bool,
    feedback: Told,
    frame: Option<(TrueTime, TrueTime)>,
    decides: Option<EventId>,
    tried: Option<ShownRun>,
    target: Option<Stop>,
}

impl LessonState {
    pub(crate) fn interrupted(&self) -> Option<&Interrupted> {
        self.guide.interrupted.as_deref()
    }

    /// Saves the step's state, run, position and view before the counterexample `by` is shown.
    pub(crate) fn interrupt(&mut self, run: RunSpec, at: Position, view: View, by: RunSpec) {
        let guide = &mut self.guide;
        let (feedback, tried) = (guide.told.clone(), guide.run_override.clone());
        let (frame, decides, target) = (guide.frame, guide.decides, guide.target);
        let kept =
            Interrupted { run, at, view, by, solves_task: false, feedback, frame, decides, tried, target };
        guide.interrupted = Some(Box::new(kept));
    }

    /// Marks the search task as solved, and fills in the step's result texts from the counterexample.
    pub(crate) fn solve_search(&mut self, evidence: &Evidence<'_>) {
        if let Some(interrupted) = &mut self.guide.interrupted {
            interrupted.solves_task = true;
        }
        self.fill_texts(evidence);
    }

    /// Restores the step's state. The caller restores the run and the view.
    pub(crate) fn resume(&mut self) -> Option<Box<Interrupted>> {
        let guide = &mut self.guide;
        let mut kept = guide.interrupted.take()?;
        (guide.told, guide.run_override) = (std::mem::take(&mut kept.feedback), kept.tried.take());
        (guide.frame, guide.decides, guide.target) = (kept.frame, kept.decides, kept.target);
        Some(kept)
    }
}
