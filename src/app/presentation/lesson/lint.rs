//! Lints lesson files. Adds the picture checks, which are not available to `lightcone-course`.
//!
//! The page calls [`lint_with`], because it parses figures in a worker to keep the notation out of its main
//! module.

use lightcone_course::explore::searcher;
use lightcone_course::lesson::practice::Origin;
use lightcone_course::lesson::{self, Lesson, Problem, ReadFigure, Report, ShownRun, Step};
use lightcone_course::protocols::task::Objective;
use lightcone_diagram::instruments;
use lightcone_engine::base::Duration;
use lightcone_engine::sim::Act;
use lightcone_formats::notation;

use crate::logic::hand_in::format::problems::Learner;
use crate::logic::hand_in::problems;
use crate::logic::lab::safeguards::struck_in;
use crate::logic::lesson::beats::BeatMsg;
use crate::logic::lesson::file::{counterexample, trace_of};
use crate::logic::lesson::protocol_task::work;
use crate::logic::screens::practice::authored;
use crate::presentation::picture::{PictureCache, aids, figure};
use crate::{LessonMsg, Model, Msg, NetworkMsg};

/// The diagram size used when linting lessons, in the diagram's own pixel units. It corresponds to a page
/// that is 1,440 pixels wide.
const PICTURE: (f64, f64) = (860.0, 590.0);

/// Runs each step of a lesson file and reports the problems found.
pub fn lint(name: &str, text: &str) -> Report {
    lint_with(name, text, &|text| trace_of(notation::read(text))).0
}

/// Lints a lesson file with a custom figure parser. Also returns the lesson if it can be shown.
pub fn lint_with(name: &str, text: &str, figures: ReadFigure<'_>) -> (Report, Option<Lesson>) {
    let (mut report, lesson, is_whole) =
        lesson::lint_readable(name, text, figures, &is_solution_visible, &counterexample);
    for (index, step) in lesson.steps.iter().enumerate().filter(|(_, step)| step.is_playable()) {
        beat_error(&lesson, index).into_iter().for_each(|problem| report.add(problem));
        let line = step.line_of("picture");
        if report.problems.iter().all(|it| it.line != line || !it.is_error)
            && let Some(why) = instrument_error(&lesson, index)
        {
            report.add(Problem::error(line, why));
        }
    }
    for step in &lesson.steps {
        cause_problem(step).into_iter().for_each(|problem| report.add(problem));
        let Some(spec) = step.task.problem() else { continue };
        let line = |below| step.line_of(if below == 0 { "problem" } else { "figure" }) + below;
        if let Err((below, why)) = problems::pose(spec, ("", ""), Learner::default()) {
            report.add(Problem::error(line(below), why));
        }
        if let Origin::Drawn { source, ask } = &spec.origin {
            for (below, why) in authored::omissions(spec.kind, source, ask) {
                report.add(Problem::warning(line(below), why.trim_end_matches('.').to_owned()));
            }
        }
    }
    let lesson = is_whole.then_some(lesson);
    // The page lints on its main thread, which a search would block.
    if let Some(lesson) = &lesson {
        lightcone_course::puzzle::lint_puzzles(lesson, !cfg!(target_arch = "wasm32"), &mut report);
    }
    if !cfg!(target_arch = "wasm32")
        && let Some(lesson) = &lesson
    {
        lesson::lint_mends(lesson, &|run| Some(searcher::mend::first_failure(run)?.label()), &mut report);
        lesson::lint_challenges(lesson, &|run| lightcone_course::challenge::submit(run, None), &mut report);
    }
    (report, lesson)
}

/// Checks that the struck rules of a task on a protocol cause the failure in its solution.
fn cause_problem(step: &Step) -> Option<Problem> {
    let task = step.task.protocol()?;
    let has_strike =
        task.objective != Objective::Restore && !struck_in(&task.protocol, &task.start).is_empty();
    if task.needs_strike && !has_strike {
        let why = "this needs a struck rule, and a property that breaks or is blocked; add them, or remove the line";
        return Some(Problem::error(step.line_of("cause"), why.to_owned()));
    }
    let solution = task.solution.as_ref().filter(|it| has_strike && task.is_solved_by(it))?;
    if work::is_due_to_strike(task, solution) {
        return None;
    }
    let why = format!(
        "{} fails even with nothing struck out; find a failure that the strike causes",
        task.property_name()
    );
    Some(match task.needs_strike {
        true => Problem::error(step.line_of("solved by"), why),
        false => Problem::warning(step.line_of("solved by"), why + ", and require it with `cause: strike`"),
    })
}

fn at_step(lesson: &Lesson, index: usize, shown: &ShownRun) -> Model {
    let mut model = Model::new(shown.spec.scene);
    model.update(Msg::Guide(LessonMsg::Show(true)));
    model.update(Msg::Guide(LessonMsg::Calm(true)));
    model.begin_lesson(lesson.clone(), Some(index));
    model
}

/// Returns an error message if the specialised view (instrument) of lesson step `index` cannot be drawn.
/// Checks both before and after the step is answered.
fn instrument_error(lesson: &Lesson, index: usize) -> Option<String> {
    let shown = lesson.steps[index].run.as_ref().filter(|it| it.picture.instrument.is_some())?;
    let mut model = at_step(lesson, index, shown);
    let refusal = |model: &Model| PictureCache::default().instrument(model, PICTURE)?.err();
    refusal(&model).or_else(|| {
        model.play_to_answer();
        refusal(&model)
    })
}

/// Checks that each introductory animation (beat) of lesson step `index` can draw its specialised view.
/// Returns a lint error for the first that cannot.
fn beat_error(lesson: &Lesson, index: usize) -> Option<Problem> {
    let beats = &lesson.steps[index].beats;
    let mut model = at_step(lesson, index, beats.first()?.run()?);
    beats.iter().enumerate().find_map(|(nth, beat)| {
        beat.run()?.picture.instrument.as_ref()?;
        model.update(Msg::Guide(LessonMsg::Beat(BeatMsg::Go(nth))));
        Some(Problem::error(beat.line, PictureCache::default().instrument(&model, PICTURE)?.err()?))
    })
}

/// Solves a goal as a learner would, and returns whether every message to drop or delay was visible when it
/// was needed.
fn is_solution_visible(lesson: &Lesson, index: usize) -> bool {
    let step = &lesson.steps[index];
    let (Some(shown), Some(solution)) = (&step.run, step.task.solution()) else { return true };
    let mut model = at_step(lesson, index, shown);
    let (own, wanted) = (shown.spec.all_settings(), solution.all_settings());
    for (dial, value) in wanted.dials.into_iter().filter(|(dial, value)| own.dials.get(dial) != Some(value)) {
        model.update(Msg::Dial(dial, value));
    }
    for (fault, held) in wanted.assume.into_iter().filter(|(fault, held)| own.assume.get(fault) != Some(held))
    {
        model.update(Msg::Assume(fault, held));
    }
    step.solving_actions().into_iter().all(|action| {
        let (name, act) = match action.act {
            Act::Drop(name) => (name, NetworkMsg::Toggle(name)),
            Act::Delay(name, by) => (name, NetworkMsg::Delay(name, by)),
            _ => return true,
        };
        while model.is_moving() {
            model.update(Msg::Tick { passed: Duration::secs(20), turns_most: 10_000 });
        }
        let arrows = figure::lesson_stage(&model, PICTURE, false).picture.arrows;
        let instrument = PictureCache::default().instrument(&model, PICTURE).and_then(Result::ok);
        let is_drawn = aids::twins(&model).is_none()
            && arrows.iter().any(|arrow| model.trace().message_ref(arrow.message, 0) == name)
            || instrument.is_some_and(|shown| {
                shown.handles.iter().any(|handle| handle.effect == instruments::Effect::Delay(name))
                    || shown.targets.iter().any(|target| target.action == instruments::Action::Lose(name))
            });
        model.update(Msg::Network(act));
        is_drawn
    })
}
