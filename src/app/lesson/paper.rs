//! A lesson's steps for print: as they ask, for a worksheet, or as they are answered, for its key.
//!
//! Each step is played in a model of its own, as in lecture mode, so that paper and screen show the same run.

use lightcone_course::lesson::{Choice, FOLD, Figure, Moment, Said, StagedLesson, Step};
use lightcone_course::scenes::Evidence;
use lightcone_course::scenes::board::Board;
use lightcone_diagram::{Theme, svg};
use lightcone_engine::sim::Unit;
use lightcone_words::say;

use crate::picture::PictureCache;
use crate::{LessonMsg, Model, Msg, Panel, Told, figure, log_figure, screen, titles};

/// The width of a picture, in pixels.
const WIDTH: f64 = 880.0;

/// The height of a lane, of what stands above and below the lanes, and of all that at most, in pixels.
const LANE: f64 = 112.0;
const MARGINS: f64 = 60.0;
const MAX_HEIGHT: f64 = 640.0;

/// The heights of the world view and of a chart, in pixels.
const WORLD: f64 = 460.0;
const CHART: f64 = 280.0;

/// How a `summary` block begins and ends in a step's HTML. Such a card holds the lesson's answers.
const CARD: (&str, &str) = ("<dl class=\"summary\">", "</dl>");

/// Which of a lesson's two prints is made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Print {
    /// The questions, without answers.
    Worksheet,
    /// The questions with their answers.
    Key,
}

/// What a step leaves to the reader of a worksheet, apart from choosing an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Task {
    /// To change the run so that it reaches a goal.
    Goal,
    /// To say what the run will do.
    Prediction,
    /// To write the summary.
    Summary,
}

/// An answer that can be chosen. Texts are safe HTML.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct PrintedChoice {
    /// The answer.
    pub text: String,
    /// Whether it is marked as right; never on a worksheet.
    pub is_marked: bool,
    /// The reply to it; empty on a worksheet.
    pub reply: String,
}

/// A step on paper.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct PrintedStep {
    /// The question or the point, as safe HTML.
    pub heading: String,
    /// What stands below it, as safe HTML.
    pub text: String,
    /// The sentence above the picture.
    pub caption: String,
    /// The picture, as SVG; empty for a step without a run or figure of its own.
    pub picture: String,
    /// What is counted below it: names and values.
    pub tally: Vec<(String, String)>,
    /// The table of settings, which the caller measures for a key.
    pub board: Option<&'static Board>,
    /// The answers to choose from.
    pub choices: Vec<PrintedChoice>,
    /// What the reader writes; `None` in a key.
    pub task: Option<Task>,
    /// On a worksheet, the switches and dials with which a goal may be solved; in a key, the changes that solve it.
    pub changes: Vec<String>,
    /// What the run has shown; empty on a worksheet.
    pub told: Told,
    /// Whether the step has a part that paper lacks: an exercise, a quiz, a search or a game.
    pub needs_screen: bool,
}

/// The step at this place of a lesson; `None` behind the last one.
pub fn step(lesson: &StagedLesson, place: usize, print: Print) -> Option<PrintedStep> {
    let step = lesson.lesson.steps.get(place)?;
    let mut printed = PrintedStep {
        heading: step.heading.clone(),
        text: step.text.clone(),
        needs_screen: step.exercise.is_some(),
        ..PrintedStep::default()
    };
    if let Some(fold) = step.text.find(FOLD) {
        match print {
            // The sentence above a folded card is an answer too.
            Print::Worksheet => (printed.text, printed.task) = (String::new(), Some(Task::Summary)),
            Print::Key => printed.text.insert_str(fold + FOLD.len(), " open"),
        }
        // Its picture stands with the earlier step.
        if step.moment.is_none() && step.choices.is_empty() {
            return Some(printed);
        }
    }
    if print == Print::Worksheet {
        while let Some((before, card)) = printed.text.split_once(CARD.0) {
            printed.text = [before, card.split_once(CARD.1).map_or("", |(_, after)| after)].concat();
            printed.task = Some(Task::Summary);
        }
    }
    if let Some(Some(figure)) = lesson.figures.get(place) {
        return Some(of_figure(printed, step, figure, print));
    }
    let Some(moment) = &step.moment else { return Some(printed) };
    let mut model = Model::new(lesson.scene);
    model.update(Msg::Guide(LessonMsg::Show(true)));
    model.update(Msg::Guide(LessonMsg::Calm(true)));
    model.begin_lesson(lesson.clone(), Some(place));
    match print {
        Print::Worksheet if lesson.kind(place).is_goal() => {
            printed.task = Some(Task::Goal);
            printed.changes = controls(moment);
            if let Some(text) = model.text_to_mend() {
                let marked = &lesson.staging[place].lines;
                printed
                    .changes
                    .extend(lines(text, &|nth| marked.iter().any(|it| (it.0..=it.1).contains(&nth))));
            }
        }
        Print::Worksheet if step.choices.is_empty() && model.is_asking() => {
            printed.task = Some(Task::Prediction);
        }
        Print::Worksheet => {}
        Print::Key => {
            model.play_to_result();
            printed.told = model.guide().told.clone();
            printed.changes = solution(&model, moment);
        }
    }
    printed.choices = choices(step, print, &|nth, said| reply(&model, moment, nth, said));
    printed.board = moment.board;
    printed.needs_screen |= !moment.quiz.is_empty() || lesson.kind(place).is_game();
    printed.needs_screen |= model.guide().staging().is_some_and(|it| it.has_search || it.searches.is_some());
    printed.caption = screen::caption(&model).text;
    printed.picture = picture(&model);
    printed.tally = screen::tally(&model);
    Some(printed)
}

/// Completes a step whose picture is a figure from text.
fn of_figure(mut printed: PrintedStep, step: &Step, figure: &Figure, print: Print) -> PrintedStep {
    let size = (WIDTH, height(figure.trace.nodes()));
    printed.picture = log_figure::of_step(figure, size, false, print == Print::Key);
    printed.choices = choices(step, print, &|_, reply| figure.html(reply));
    if print == Print::Key {
        (printed.told.result, printed.told.answer) = (figure.html(&step.result), figure.html(&step.answer));
    }
    printed
}

/// A step's answers. `reply` fills in the numbers of the reply to the answer at a place.
fn choices(step: &Step, print: Print, reply: &dyn Fn(usize, &Said) -> String) -> Vec<PrintedChoice> {
    let is_key = print == Print::Key;
    let one = |(nth, choice): (usize, &Choice)| PrintedChoice {
        text: choice.text.clone(),
        is_marked: is_key && choice.is_right,
        reply: if is_key { reply(nth, &choice.reply) } else { String::new() },
    };
    step.choices.iter().enumerate().map(one).collect()
}

/// A reply with the numbers of its answer's own run, or else of the run that the model shows.
fn reply(model: &Model, moment: &Moment, nth: usize, reply: &Said) -> String {
    let own = moment.tried.iter().find(|(of, _)| *of == nth);
    match own.and_then(|(_, run)| Some((run, moment.until.reach(run)?))) {
        Some((run, reached)) => reply.html(&Evidence::new(&reached.engine, run, reached.is_over)),
        None => reply.html(&Evidence::new(model.engine(), &model.spec(), model.session.is_over())),
    }
}

/// The switches and dials beside a step, each with its present value and those that it can take.
fn controls(moment: &Moment) -> Vec<String> {
    let settings = moment.run.all_settings();
    let one = |name: &str| {
        if let Some(fault) = lightcone_faults::find(name) {
            return Some(switch(fault.id, *settings.assume.get(name)?));
        }
        let (owner, dial) = moment.run.find_dial(name).ok()?;
        let value = |value| titles::dial_value(owner, dial, value);
        let range = match dial.unit {
            Unit::Choice => (dial.least..=dial.most).map(value).collect::<Vec<_>>().join(" / "),
            _ => say!("paper.range", least = value(dial.least), most = value(dial.most)),
        };
        let (dial, now) = (titles::dial(owner, dial), value(settings.dial(owner, dial)));
        Some(say!("paper.dial", dial, now, range))
    };
    let flips = moment.flips.iter().map(|(id, _)| *id);
    moment.controls.iter().map(String::as_str).chain(flips).filter_map(one).collect()
}

fn switch(id: &str, is_held: bool) -> String {
    let name = lightcone_faults::find(id).map_or(id, |fault| titles::fault(fault));
    if is_held { say!("paper.on", name) } else { say!("paper.off", name) }
}

/// How a goal's solution, which the model shows, differs from the step's own run.
fn solution(model: &Model, moment: &Moment) -> Vec<String> {
    let Some(solved) = &moment.solution else { return Vec::new() };
    let (from, to) = (moment.run.all_settings(), solved.all_settings());
    let mut changes = Vec::new();
    if solved.seed != moment.run.seed {
        changes.push(say!("paper.seed", seed = solved.seed.0));
    }
    for (id, is_held) in to.assume.iter().filter(|(id, is_held)| from.assume.get(*id) != Some(is_held)) {
        changes.push(switch(id, *is_held));
    }
    for (name, value) in to.dials.iter().filter(|(name, value)| from.dials.get(*name) != Some(value)) {
        if let Ok((owner, dial)) = solved.find_dial(name) {
            changes.push(format!(
                "{}: {}",
                titles::dial(owner, dial),
                titles::dial_value(owner, dial, *value)
            ));
        }
    }
    if let Some((given, mended)) =
        moment.run.program().zip(solved.program()).filter(|(given, mended)| given != mended)
    {
        // From the first line that differs to the last, or the line that now stands where some were deleted.
        let same = |(one, other): &(&str, &str)| one == other;
        let first = given.lines().zip(mended.lines()).take_while(same).count() + 1;
        let last =
            mended.lines().count() - given.lines().rev().zip(mended.lines().rev()).take_while(same).count();
        return lines(mended, &|nth| (first..=last.max(first)).contains(&(nth as usize)));
    }
    let given = moment.run.tape.actions();
    for action in solved.tape.actions().iter().filter(|it| given.iter().all(|own| own.act != it.act)) {
        changes.push(screen::done(model, &action.act));
    }
    changes
}

/// Some lines of a program, each with its number.
fn lines(text: &str, is_printed: &dyn Fn(u32) -> bool) -> Vec<String> {
    let printed = text.lines().zip(1..).filter(|(_, nth)| is_printed(*nth));
    printed.map(|(line, nth)| say!("paper.line", nth, line = line.trim())).collect()
}

/// The instrument, the chart, the world view or the lanes, whichever the step opens on, without stars and Earth.
fn picture(model: &Model) -> String {
    let drawing =
        if let Some(drawing) = PictureCache::default().instrument_with_strip(model, (WIDTH, MAX_HEIGHT)) {
            drawing
        } else if let Some(charted) = screen::charted(model) {
            charted.chart(WIDTH, CHART).draw()
        } else if model.page().is_open(Panel::World) {
            model.world(&model.world_view((WIDTH, WORLD))).draw()
        } else {
            let lanes = match model.view.drawn_lanes().len() {
                0 => model.trace().nodes(),
                count => count,
            };
            figure::lesson_stage(model, (WIDTH, height(lanes)), false).draw()
        };
    svg::write(&drawing, Theme::Light)
}

fn height(lanes: usize) -> f64 {
    (MARGINS + LANE * lanes as f64).min(MAX_HEIGHT)
}
