//! The view-model of the current step. Logic reads it to notice when a question changes.

use std::sync::Arc;

use lightcone_course::lesson::{Lesson, Step, syllabus};
use lightcone_course::scenes::RunSpec;
use lightcone_course::scenes::every_order::{self, EveryOrder};
use lightcone_words as words;

use crate::Model;
use crate::logic::lesson::feedback::verdict;
use crate::logic::lesson::html::plain;
use crate::logic::queries::subject::Subject;
use crate::state::lesson::Phase;
use crate::state::stored::task::Task;
use crate::state::titles;

/// The view-model of a lesson step's text panel. Texts are safe HTML.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepView {
    /// The lesson's title, as plain text.
    pub title: String,
    /// The zero-based index of the step.
    pub step: usize,
    /// The number of steps in the lesson.
    pub steps: usize,
    /// For each step of the lesson, whether it counts as done.
    pub done: Vec<bool>,
    /// Whether the step is unanswered, playing or answered.
    pub phase: Phase,
    /// The step's question, or its result once it is answered.
    pub heading: String,
    /// The body text below the heading.
    pub text: String,
    /// The answers to choose from, in the file's order. Empty if the step has none or is already answered.
    pub choices: Vec<String>,
    /// The index of the selected answer.
    pub chosen: Option<usize>,
    /// The feedback on the learner's answer, available once the run has played.
    pub outcome: Option<Outcome>,
    /// The label of the button that runs the step. `None` for a question, which runs when it is answered.
    pub button: Option<String>,
    /// The names of the dials and switches that the learner can change, as used in `Msg`.
    pub controls: Vec<String>,
    /// The ID of the exercise that the step links to.
    pub exercise: Option<String>,
    /// The step or lesson that follows, once the learner may continue. Its label is plain text.
    pub next: Option<Next>,
    /// The step or lesson to go to if the learner skips the task. `None` unless there is an unsolved task.
    pub way_around: Option<Next>,
    /// Whether the question is answered by picking an event in the picture.
    pub is_picked: bool,
}

/// The feedback on a learner's answer. Texts are safe HTML.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// The text of the learner's answer.
    pub said: String,
    /// Whether the answer is correct.
    pub is_right: bool,
    /// The lesson's explanation for this answer. May be empty.
    pub reply: String,
    /// A short text that states whether the answer is correct.
    pub verdict: String,
}

/// Returns the entries of `controls` to show. While a question is unanswered, omits the control of any
/// timeout drawn in the diagram, because shortening that timeout would reveal the answer. Omits all of
/// them if the question is about another run, which they could produce.
fn offered(model: &Model, controls: &[String]) -> Vec<String> {
    if model.has_open_question() && model.present_run().is_some_and(|shown| shown.before.is_some()) {
        return Vec::new();
    }
    let asking = if model.has_open_question() { model.guide().picture() } else { None };
    let fuses = asking.map_or(&[][..], |picture| &picture.aids.fuses);
    controls
        .iter()
        .filter(|name| fuses.iter().all(|fuse| fuse.dial.as_ref() != Some(name)))
        .cloned()
        .collect()
}

/// Returns the feedback on the learner's failed attempt at a goal, as HTML. Empty if there is none.
pub fn miss(model: &Model) -> String {
    let guide = model.guide();
    if guide.phase == Phase::Asked { guide.told.reply.clone() } else { String::new() }
}

/// The input to a search for an interleaving that violates a claim.
#[derive(Clone, Debug)]
pub struct Searched {
    /// The claim to check in every interleaving.
    pub claim: &'static EveryOrder,
    /// The run whose interleavings are searched. It does not change while a resulting counterexample is
    /// displayed.
    pub run: RunSpec,
}

impl PartialEq for Searched {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self.claim, other.claim) && self.run.settings() == other.run.settings()
    }
}

/// Returns the search over event interleavings that the user can start, if any. A lesson step offers its
/// search once it is answered. The Lab screen offers the scene's search.
pub fn search(model: &Model) -> Option<Searched> {
    let (guide, scene) = (model.guide(), Subject::of(model).scene()?);
    let of_step = || if guide.phase == Phase::Answered { model.present_run()?.controls.search } else { None };
    let claim = if guide.is_shown { of_step() } else { every_order::of(scene) }?;
    Some(Searched { claim, run: claim.run(&model.spec()).ok()? })
}

/// The destination that follows a lesson step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Next {
    /// Another step of the lesson, with its index and heading.
    Step(usize, String),
    /// Another lesson, with its ID and topic name.
    Lesson(&'static str, &'static str),
    /// The course map, if the lesson is the last of the course or does not belong to it.
    All,
    /// A page that reviews several lessons. It follows the last lesson of a course part or module.
    Recap(syllabus::Recap),
}

/// Returns the view-model of the current step, or `None` until the lesson has loaded.
pub fn step(model: &Model) -> Option<StepView> {
    let (guide, id) = (model.guide(), model.lesson_id());
    let lesson = Arc::clone(guide.lesson(id)?);
    let step = lesson.steps.get(guide.step)?;
    let is_answered = guide.phase == Phase::Answered;
    let has_run = is_answered && (!guide.told.result.is_empty() || !guide.told.answer.is_empty());
    let is_picked = guide.is_picked();
    let outcome = guide.prediction().and_then(|nth| step.text.choices.get(nth));
    let outcome = outcome.filter(|choice| is_answered && !(is_picked && choice.is_right));
    let reply = if outcome.is_none() { guide.told.reply.as_str() } else { "" };
    let is_corrected = guide.corrected.is_some() && guide.phase != Phase::Asked;
    // Withhold the conclusion until the correct answer's run has played, unless there is no other feedback.
    let is_withheld = match is_answered {
        true => guide.is_right_run_due() && !guide.told.reply.is_empty(),
        false => is_corrected,
    };
    let text = match (is_withheld, has_run) {
        (true, _) => String::new(),
        (_, true) => [reply, &guide.told.answer].concat(),
        // The question's text is not repeated below the feedback on a wrong answer.
        _ if outcome.is_some_and(|choice| !choice.is_right) && !guide.told.reply.is_empty() => String::new(),
        _ => step.text.body.clone(),
    };
    let has_heading = has_run && !is_withheld && !guide.told.result.is_empty();
    let way = guide.progress.way(id);
    let asks = guide.phase == Phase::Asked;
    let button = step.run.as_ref().and_then(|shown| shown.controls.button.clone());
    let next = next(model);
    // Any answer completes a question, but a task may be too hard and must be skippable.
    let is_task = guide.task().is_goal();
    // A learner who has solved the task may continue, whatever they have tried since.
    let is_solved = is_task && way.done.contains(&guide.step) && guide.replay.end().is_none();
    Some(StepView {
        title: lesson.title.clone(),
        step: guide.step,
        steps: lesson.steps.len(),
        done: counted_steps(model, &lesson),
        phase: guide.phase,
        heading: if has_heading { guide.told.result.clone() } else { step.text.heading.clone() },
        text,
        choices: if is_answered || is_corrected || is_picked {
            Vec::new()
        } else {
            step.text.choices.iter().map(|choice| choice.text.clone()).collect()
        },
        chosen: guide.chosen,
        outcome: outcome.map(|choice| Outcome {
            said: choice.text.clone(),
            is_right: choice.is_right,
            reply: guide.told.reply.clone(),
            verdict: verdict(choice),
        }),
        button: match (asks, button, step.text.choices.is_empty()) {
            // In a network game the button stays until the game is over, and then offers a restart.
            (_, Some(_), _) if model.is_played_out() => Some(words::say!("lesson.again").to_owned()),
            (_, Some(button), _) if model.beat().is_some() => Some(button),
            (true, Some(button), true) => Some(button),
            _ => None,
        },
        controls: step.run.as_ref().map(|shown| offered(model, &shown.controls.settings)).unwrap_or_default(),
        exercise: step.exercise.clone(),
        way_around: (asks && is_task && !is_solved).then(|| next.clone()),
        next: (is_answered || asks && is_solved).then_some(next),
        is_picked,
    })
}

/// Returns whether each step of the current `lesson` counts as done.
fn counted_steps(model: &Model, lesson: &Lesson) -> Vec<bool> {
    let (guide, id) = (model.guide(), model.lesson_id());
    let (counted, worked_on) = (guide.progress.counted_way(id).done, guide.progress.way(id).done);
    let is_counted = |(index, step): (usize, &Step)| {
        let is_unverified = Task::of(step).is_some()
            && worked_on.contains(&index)
            && guide.progress.evidence(id, &step.id).is_empty();
        // The mark would give away the verdict before the run does.
        let is_undecided = index == guide.step && guide.phase == Phase::Playing && guide.watch.is_first_try;
        counted.contains(&index) && !is_unverified && !is_undecided
    };
    lesson.steps.iter().enumerate().map(is_counted).collect()
}

/// Returns the destination that follows the current step, whether or not the step is completed.
pub fn next(model: &Model) -> Next {
    let (guide, id) = (model.guide(), model.lesson_id());
    if let Some(after) = guide.lesson(id).and_then(|lesson| lesson.steps.get(guide.step + 1)) {
        return Next::Step(guide.step + 1, plain(&after.text.heading));
    }
    if let Some(recap) = model.course().recap(id) {
        return Next::Recap(recap);
    }
    model.course().following(id).map_or(Next::All, |topic| Next::Lesson(topic.id, titles::term(topic)))
}
