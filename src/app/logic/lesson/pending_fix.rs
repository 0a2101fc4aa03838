//! Tracks a fix while a search verifies it, so that it earns its point even if the learner has left the step.

use lightcone_course::scenes::RunSpec;

use super::credit::replaces;
use crate::Model;
use crate::logic::hand_in::evidence;

/// A learner's corrected program that has passed the lesson step's test runs, and now awaits a counterexample
/// search.
#[derive(Clone)]
pub struct PendingFix {
    /// The lesson's id.
    pub lesson: &'static str,
    /// The step's id.
    pub step: String,
    /// The run of the lesson's reference fix.
    pub solution: RunSpec,
    /// The learner's program.
    pub program: String,
    evidence: String,
}

impl PendingFix {
    /// Returns the fix that is awaiting verification in the current step, if any.
    pub fn of(model: &Model) -> Option<Self> {
        let (solution, program) = model.unjudged_mend()?;
        let evidence = evidence::of_run(model.present_run()?, model.guide().task(), &model.spec());
        Some(Self {
            lesson: model.lesson_id(),
            step: model.guide().step_id().to_owned(),
            solution,
            program,
            evidence,
        })
    }

    /// Applies the search result. `refuting` is a run in which the fix fails, or `None` if the fix passed.
    pub fn conclude(&self, model: &mut Model, refuting: Option<RunSpec>) {
        let progress = model.lesson.progress_mut();
        let index = progress.steps(self.lesson).iter().position(|step| *step == self.step);
        if let Some(index) = index.filter(|_| refuting.is_none()) {
            progress.done(self.lesson, index, None);
            if replaces(&self.evidence, progress.evidence(self.lesson, &self.step)) {
                progress.set_evidence(self.lesson, &self.step, &self.evidence);
            }
        }
        if model.lesson_id() == self.lesson && model.guide().step_id() == self.step {
            model.judge_mend(&self.program, refuting);
        }
    }
}
