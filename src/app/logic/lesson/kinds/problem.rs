//! A step that poses a practice problem. The view holds the answer in progress, and submits it when it is
//! complete.

use lightcone_analysis::practice::{self, Answer};
use lightcone_course::lesson::practice::ProblemSpec;
use lightcone_course::lesson::{Step, Task};

use super::kind::{Entry, Kind};
use crate::logic::hand_in::format::identity::Identity;
use crate::logic::hand_in::format::problems::Learner;
use crate::logic::hand_in::problems;
use crate::logic::lesson::credit;
use crate::{Model, Pace, Told};

pub(super) struct Problem;

impl Kind for Problem {
    fn enter(&self, model: &mut Model, _: Entry) {
        model.pace = Pace::Still;
        model.lesson.set_target(None, 0);
        model.announce_heading();
    }

    fn commit(&self, _: &mut Model) {}

    fn reveal(&self, model: &mut Model) -> bool {
        // Revealing a personalised problem costs no point: a lecture shows a generic instance, never the
        // solution to the learner's own.
        if !spec(model).is_some_and(ProblemSpec::is_personal) {
            model.note_solution_shown();
        }
        finish(model);
        true
    }
}

fn finish(model: &mut Model) {
    let told = spec(model).map(feedback).unwrap_or_default();
    model.lesson.replace_texts(told);
    model.answered();
}

/// Returns the texts shown once the problem is solved.
pub(crate) fn feedback(spec: &ProblemSpec) -> Told {
    Told { result: spec.result.clone(), reply: String::new(), answer: spec.answer.clone() }
}

/// Returns the author's specification of the current step's problem, if any.
pub fn spec(model: &Model) -> Option<&ProblemSpec> {
    model.guide().task().problem()
}

/// Returns whether `step` is a problem or puzzle, which shows its own view instead of a run.
pub(crate) fn has_own_view(step: &Step) -> bool {
    matches!(step.task, Task::Problem(_) | Task::Puzzle(_))
}

/// Returns whether the current lesson step has no simulation run to show. Practice problems and puzzles have
/// none. Nor does a text step in such a lesson, unless it inherits a run or has a figure.
pub fn hides_run(model: &Model) -> bool {
    let guide = model.guide();
    let is_bare = guide.figure().is_none() && model.pictured_run().is_none();
    is_bare && guide.lesson(model.lesson_id()).is_some_and(|lesson| lesson.steps.iter().any(has_own_view))
}

/// The instance of a step's problem that one learner receives.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProblemInstance {
    /// The problem.
    pub problem: practice::Problem,
    /// The learner's recorded answer, if any.
    pub answer: Option<Answer>,
    /// The learner for whom the problem was generated, if it is personalised.
    pub dealt_to: Option<Identity>,
    learner: Learner,
}

impl ProblemInstance {
    /// Returns a key that identifies this problem by lesson, step and learner.
    pub fn name(&self, model: &Model) -> String {
        [model.lesson_id(), model.guide().step_id(), &self.learner.tag()].join("/")
    }
}

/// Like [`posed`], but generates the problem personalised for `identity`. A solved problem stays the same if
/// the learner later spells their name differently.
pub fn dealt(model: &Model, identity: &Identity) -> Option<Result<ProblemInstance, String>> {
    let evidence = model.present_evidence();
    let learners = Learner::counted(identity, evidence);
    let solver = problems::owner(evidence, &learners).and_then(|_| problems::dealt_to(evidence));
    let dealt_to = Some(solver.unwrap_or_else(|| identity.clone()));
    Some(posed(model, &learners)?.map(|posed| ProblemInstance { dealt_to, ..posed }))
}

/// Generates the current lesson step's practice problem, or returns `None` if it has none. `learners` holds
/// the hashes that identify the learner, from [`Learner::all`]. The inner error explains why the step's
/// figure is unsuitable.
pub fn posed(model: &Model, learners: &[Learner]) -> Option<Result<ProblemInstance, String>> {
    let evidence =
        Some(model.present_evidence()).filter(|own| !problems::is_foreign(own, learners)).unwrap_or("");
    let learner = problems::owner(evidence, learners).or(learners.first().copied()).unwrap_or_default();
    Some(match problems::pose(spec(model)?, (model.lesson_id(), model.guide().step_id()), learner) {
        Ok(problem) => Ok(ProblemInstance {
            answer: problems::answer(&problem, evidence),
            problem,
            dealt_to: None,
            learner,
        }),
        Err((_, why)) => Err(why),
    })
}

/// Completes the lesson step if `answer` is correct, and records the answer for grading. Nothing is recorded
/// if a personalised problem was generated for no particular learner, as in a lecture.
pub fn submit(model: &mut Model, posed: &ProblemInstance, answer: &Answer) {
    let Some(spec) = spec(model).filter(|_| posed.problem.mark(answer).is_ok()) else { return };
    let evidence = problems::evidence_of(spec, posed.learner, posed.dealt_to.as_ref(), answer);
    let is_nobodys = spec.is_personal() && posed.learner == Learner::default();
    if !is_nobodys && credit::replaces(&evidence, model.present_evidence()) {
        model.set_present_evidence(&evidence);
    }
    finish(model);
}
