//! Saves a summary step's state while it replays an earlier step to obtain that step's picture.

use lightcone_course::lesson::Moment;

use super::{LessonState, Progress, Told};

/// The state to restore after a summary step has replayed an earlier step.
pub(crate) struct Flashback {
    step: usize,
    progress: Progress,
    reduces_motion: bool,
    is_shown: bool,
}

impl LessonState {
    /// Saves the current state, and makes steps run to their answers without animation, even in the Lab.
    pub(in crate::lesson) fn begin_flashback(&mut self) -> Flashback {
        let guide = &mut self.guide;
        Flashback {
            step: guide.step,
            progress: guide.progress.clone(),
            reduces_motion: std::mem::replace(&mut guide.reduces_motion, true),
            is_shown: std::mem::replace(&mut guide.is_shown, true),
        }
    }

    /// Returns to the summary step, keeping the replayed step's time window, camera and deciding event.
    /// `moment` provides the view settings.
    pub(in crate::lesson) fn end_flashback(&mut self, own: Flashback, moment: Option<Moment>) {
        let guide = &mut self.guide;
        Flashback {
            step: guide.step,
            progress: guide.progress,
            reduces_motion: guide.reduces_motion,
            is_shown: guide.is_shown,
        } = own;
        if guide.interrupted.take().is_some() {
            // Reset the camera: it was framed for the step's run, but the counterexample is shown.
            guide.camera = crate::lesson::frame::Camera::default();
        }
        (guide.moment_override, guide.told) = (moment, Told::default());
        self.reset_kind();
    }
}
