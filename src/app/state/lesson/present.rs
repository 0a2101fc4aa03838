//! Accessors of [`Guide`] for the current step.

use std::sync::Arc;

use lightcone_course::lesson::{FIRST_STEP, Figure, Lesson, PictureSpec, ShownRun, Step, StepIds, Task};

use super::Guide;
use super::kind::KindState;

impl Guide {
    /// Returns the steps of the lesson. Empty until it has loaded.
    pub fn steps(&self) -> &[Step] {
        self.lesson.as_ref().map_or(&[], |lesson| &lesson.steps)
    }

    /// Returns the step on screen: the current one, or one of the animations (beats) that introduce it.
    pub fn present(&self) -> Option<&Step> {
        let beat = self.beat.index.and_then(|place| self.beats().get(place));
        beat.map(|beat| &beat.step).or_else(|| self.steps().get(self.step))
    }

    pub(super) fn behaviour(&self) -> Arc<KindState> {
        Arc::new(if self.is_in_beats() {
            KindState::Beats
        } else {
            self.present().map_or(KindState::Text, KindState::of)
        })
    }

    /// Returns the task of the current step.
    pub fn task(&self) -> &Task {
        self.present().map_or(&Task::Text, |step| &step.task)
    }

    /// Returns the current step's own run, or the one that replaces it.
    pub(crate) fn present_run(&self) -> Option<&ShownRun> {
        self.run_override.as_ref().or_else(|| self.present()?.run.as_ref()).filter(|_| !self.is_protocol())
    }

    /// Returns the step whose run is displayed. Only a step that is just text shows an earlier one's.
    fn pictured_step(&self) -> Option<&Step> {
        match self.task() {
            Task::Text => self.step_shown_by(self.step),
            _ => self.present(),
        }
    }

    /// Returns the run that the current step displays, which may be an earlier step's.
    pub(crate) fn pictured_run(&self) -> Option<&ShownRun> {
        self.run_override
            .as_ref()
            .or_else(|| self.pictured_step()?.run.as_ref())
            .filter(|_| !self.is_protocol())
    }

    /// Returns whether the current step runs a protocol, which the Lab pictures in its own way.
    pub(crate) fn is_protocol(&self) -> bool {
        self.task().protocol().is_some()
    }

    /// Returns the task that belongs to the displayed run. A summary shows its run without one.
    pub(crate) fn pictured_task(&self) -> &Task {
        if self.is_ending() && self.run_override.is_some() {
            return &Task::Text;
        }
        self.pictured_step().map_or(&Task::Text, |step| &step.task)
    }

    /// Returns how the run that the current step displays is drawn.
    pub fn picture(&self) -> Option<&PictureSpec> {
        Some(&self.pictured_run()?.picture)
    }

    /// Returns whether the current step is a summary that reuses an earlier step's picture.
    pub fn is_ending(&self) -> bool {
        self.present().is_some_and(|step| step.ending.is_some())
    }

    fn step_shown_by(&self, step: usize) -> Option<&Step> {
        let lesson = self.lesson.as_ref()?;
        lesson.steps.get(lesson.pictured_index(step)?)
    }

    /// Returns the run of the step with the index `step`, or else the earlier run that it keeps.
    pub(crate) fn run_of_step(&self, step: usize) -> Option<&ShownRun> {
        self.step_shown_by(step)?.run.as_ref()
    }

    /// Returns the IDs of the lesson's steps. Empty until the lesson has loaded.
    pub fn ids(&self) -> &StepIds {
        self.lesson.as_ref().map_or(StepIds::NONE, |lesson| &lesson.ids)
    }

    /// Returns the ID of the current step.
    pub fn step_id(&self) -> &str {
        self.steps().get(self.step).map_or(FIRST_STEP, |step| &step.id)
    }

    /// Returns whether the current lesson is really the cluster playground, which is implemented as a lesson
    /// without tasks.
    pub fn is_cluster(&self) -> bool {
        self.is_cluster
    }

    /// Returns whether the current step is a multiple-choice question.
    pub fn asks(&self) -> bool {
        self.present().is_some_and(|step| !step.text.choices.is_empty())
    }

    /// Returns whether the learner answers the question by tapping an event in the diagram. `false` if the
    /// correct answer is not an event, in which case a tap only selects.
    pub(crate) fn is_picked(&self) -> bool {
        self.right_choice().unwrap_or(0) < self.task().picks().len()
    }

    /// Returns the lesson `id` if it is the current lesson and has loaded.
    pub fn lesson(&self, id: &str) -> Option<&Arc<Lesson>> {
        self.lesson.as_ref().filter(|lesson| lesson.id == id)
    }

    /// Returns the current step's static figure, if it has one.
    pub fn figure(&self) -> Option<&Arc<Figure>> {
        self.task().figure()
    }
}
