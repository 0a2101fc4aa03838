//! Saves a summary step's state while it replays an earlier step to obtain that step's picture.

use lightcone_course::lesson::ShownRun;

use super::{LessonState, Progress, Told};

/// The state to restore after a summary step has replayed an earlier step.
pub(crate) struct Flashback {
    step: usize,
    progress: Progress,
    reduces_motion: bool,
    is_shown: bool,
}

impl LessonState {
    /// Prepares to replay an earlier step so that the lesson's summary can reuse its picture, and returns the
    /// state to restore afterwards. Meanwhile, steps jump to their answers without animation, even on the Lab
    /// screen.
    pub(crate) fn begin_flashback(&mut self) -> Flashback {
        let guide = &mut self.guide;
        Flashback {
            step: guide.step,
            progress: guide.progress.clone(),
            reduces_motion: std::mem::replace(&mut guide.reduces_motion, true),
            is_shown: std::mem::replace(&mut guide.is_shown, true),
        }
    }

    /// Restores the lesson's summary step from `own`, after an earlier step was replayed for its picture.
    /// Keeps that picture's time range, layout and key event. `shown` provides the view settings.
    pub(crate) fn end_flashback(&mut self, own: Flashback, shown: Option<ShownRun>) {
        let guide = &mut self.guide;
        Flashback {
            step: guide.step,
            progress: guide.progress,
            reduces_motion: guide.reduces_motion,
            is_shown: guide.is_shown,
        } = own;
        if guide.interrupted.take().is_some() {
            // Reset the camera: it was framed for the step's run, but the counterexample is shown.
            guide.camera = super::Camera::default();
        }
        (guide.run_override, guide.told) = (shown, Told::default());
        self.reset_kind();
    }
}
