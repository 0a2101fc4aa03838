//! Renders a lesson's steps for printing: unanswered for a worksheet, or answered for its answer key.
//!
//! Each step is played in a separate model, as in lecture mode, so that paper and screen show the same run.

mod goal;
mod listing;
mod puzzle;
pub mod variants;
mod wording;

use lightcone_course::lesson::{AnswerMatrix, CLAIM, Choice, FOLD, Figure, Lesson, Said, ShownRun, Step};
use lightcone_course::scenes::Evidence;
use lightcone_course::scenes::board::Board;
use lightcone_diagram::{Drawing, Theme, svg};
use lightcone_words::markup::escape;
use lightcone_words::say;

pub use self::listing::PrintedLine;
pub use self::puzzle::{healthy_picture, won_picture};
use self::wording::without_gestures;
pub use crate::logic::address::route::print::Print;
use crate::logic::lesson;
use crate::logic::lesson::kinds::problem;
use crate::presentation::picture::aids::{self, BAND};
use crate::presentation::picture::{PictureCache, PictureKind, log_figure};
use crate::presentation::screen;
use crate::state::msg::lesson::BeatMsg;
use crate::{LessonMsg, Model, Msg, Told};

/// The width of a picture, in pixels.
const WIDTH: f64 = 880.0;

/// The height of one node's timeline in a printed diagram, in pixels.
const LANE: f64 = 112.0;
/// The total vertical margin of a printed diagram, in pixels.
const MARGINS: f64 = 60.0;
/// The minimum height of a printed diagram, in pixels.
const MIN_HEIGHT: f64 = 380.0;
/// The maximum height of a printed diagram, in pixels.
const MAX_HEIGHT: f64 = 640.0;

/// The height in pixels of a picture that must fit on one page below a program listing. Used for views that
/// draw the nodes large.
const BELOW_PROGRAM: f64 = 440.0;

/// The height of a printed world view, in pixels.
const WORLD: f64 = 460.0;
/// The height of a printed chart, in pixels.
const CHART: f64 = 280.0;

/// The opening and closing HTML tags of a `summary` block, which contains the lesson's answers.
const SUMMARY_TAGS: (&str, &str) = ("<dl class=\"summary\">", "</dl>");

/// A written task on a worksheet, other than choosing an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Task {
    /// Change the run so that it reaches a goal.
    Goal,
    /// Predict what the run will do.
    Prediction,
    /// Write a summary of the lesson.
    Summary,
}

/// A printed multiple-choice option. Its texts are safe HTML.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct PrintedChoice {
    /// The text of the option.
    pub text: String,
    /// Whether the option is marked as correct. Always `false` on a worksheet.
    pub is_marked: bool,
    /// The feedback for this option. Empty on a worksheet.
    pub reply: String,
}

/// A lesson step prepared for printing.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct PrintedStep {
    /// The step's question or main statement, as safe HTML.
    pub heading: String,
    /// The body text below the heading, as safe HTML.
    pub text: String,
    /// The sentence above the picture.
    pub caption: String,
    /// The picture, as SVG; empty for a step without a run or figure of its own.
    pub picture: String,
    /// The counters shown below the picture, as (name, value) pairs.
    pub tally: Vec<(String, String)>,
    /// The step's table of settings, if any. For an answer key, the caller computes its cells.
    pub board: Option<&'static Board>,
    /// The answers to choose from, or the candidate lines of code for a fix.
    pub choices: Vec<PrintedChoice>,
    /// The written task for the reader. Always `None` in an answer key.
    pub task: Option<Task>,
    /// On a worksheet, the switches and dials available for solving a goal. In an answer key, the changes
    /// that solve it.
    pub changes: Vec<String>,
    /// The texts that explain the step's result. Empty on a worksheet.
    pub told: Told,
    /// Whether the step has an interactive part that cannot be printed: an exercise, quiz, search, game or a
    /// puzzle's fixes.
    pub needs_screen: bool,
    /// Instructions for solving a goal with a pencil. Empty for other steps and in an answer key.
    pub instruction: &'static str,
    /// The whole program, if this step introduces one.
    pub program: Vec<PrintedLine>,
    /// The program lines that the step refers to. In the answer key of a fix task, the lines of the solution.
    pub excerpt: Vec<PrintedLine>,
    /// Whether the step is a challenge, whose printed program is starter code that fails.
    pub is_challenge: bool,
    /// The step's introductory animations (beats), each as `(caption in safe HTML, last frame in SVG)`.
    pub beats: Vec<(String, String)>,
    /// Whether the step must start a new page, because it may reveal the previous step's answer.
    pub starts_page: bool,
    /// The row and column headings, if the answers are laid out as a table.
    pub matrix: Option<AnswerMatrix>,
}

/// Prepares the step with the given index for printing. Returns `None` if the index is out of range.
pub fn step(lesson: &Lesson, index: usize, print: Print) -> Option<PrintedStep> {
    Some(in_display_order(step_in_file_order(lesson, index, print)?, lesson, index))
}

fn in_display_order(mut printed: PrintedStep, lesson: &Lesson, index: usize) -> PrintedStep {
    if let Some(step) = lesson.steps.get(index) {
        printed.choices = step.text.in_display_order(printed.choices);
    }
    printed
}

/// Prepares a step like [`step`], but ignores its `order` key.
pub(crate) fn step_in_file_order(lesson: &Lesson, index: usize, print: Print) -> Option<PrintedStep> {
    if let Some(printed) = variants::problem(lesson, index, print, 0) {
        return Some(printed);
    }
    worded_for_paper(lesson, index, print, None)
}

/// Prepares an answered step for a lesson's notes. Its single picture is vertical, roughly `size` pixels, and
/// in the web page's colours.
pub fn note(lesson: &Lesson, index: usize, size: (f64, f64)) -> Option<PrintedStep> {
    variants::posed(lesson, index, Print::Key, 0, (size.0, Theme::Page))
        .or_else(|| worded_for_paper(lesson, index, Print::Key, Some(size)))
        .map(|printed| in_display_order(printed, lesson, index))
}

/// The size in pixels of the vertical picture in a lesson's notes, or `None` for a printed sheet.
type NotesPictureSize = Option<(f64, f64)>;

fn worded_for_paper(
    lesson: &Lesson,
    index: usize,
    print: Print,
    vertical: NotesPictureSize,
) -> Option<PrintedStep> {
    let mut printed = as_on_screen(lesson, index, print, vertical)?;
    let replies = printed.choices.iter_mut().map(|choice| &mut choice.reply);
    let (told, caption) = (&mut printed.told, &mut printed.caption);
    for text in replies.chain([&mut printed.text, &mut told.result, &mut told.answer]) {
        *text = without_gestures(text);
    }
    if print == Print::Key {
        told.answer.extend(lesson.steps.get(index).and_then(|step| step.text.repair.as_deref()));
    }
    // A caption is plain text, which may hold a `<`.
    *caption = without_gestures(&caption.replace('<', "\0")).replace('\0', "<");
    let is_blank =
        printed.task == Some(Task::Summary) && printed.text.is_empty() && printed.picture.is_empty();
    if is_blank {
        // A summary's own heading would give away its conclusion.
        say!("paper.summary-heading").clone_into(&mut printed.heading);
    }
    printed.starts_page = print == Print::Worksheet && index > 0 && !is_blank;
    Some(printed)
}

/// Prepares a step for printing with its on-screen wording unchanged.
fn as_on_screen(
    lesson: &Lesson,
    index: usize,
    print: Print,
    vertical: NotesPictureSize,
) -> Option<PrintedStep> {
    let step = lesson.steps.get(index)?;
    let mut printed = PrintedStep {
        heading: step.text.heading.clone(),
        text: step.text.body.clone(),
        needs_screen: step.exercise.is_some() || problem::has_own_view(step),
        ..PrintedStep::default()
    };
    if let Some(spec) = step.task.puzzle() {
        return Some(match vertical {
            Some(size) => puzzle::complete_for_notes(printed, spec, size),
            None => puzzle::complete(printed, spec, print),
        });
    }
    if step.text.body.contains(CLAIM) {
        match print {
            // The sentence above the claim also gives away an answer.
            Print::Worksheet => (printed.text, printed.task) = (String::new(), Some(Task::Summary)),
            Print::Key => printed.text = step.text.body.replace(FOLD, &[FOLD, " open"].concat()),
        }
        // The summary's picture is already printed with the earlier step.
        if step.run.is_none() && step.text.choices.is_empty() {
            return Some(printed);
        }
    }
    if print == Print::Worksheet {
        while let Some((before, card)) = printed.text.split_once(SUMMARY_TAGS.0) {
            printed.text = [before, card.split_once(SUMMARY_TAGS.1).map_or("", |(_, after)| after)].concat();
            printed.task = Some(Task::Summary);
        }
    }
    if let Some(figure) = step.task.figure() {
        return Some(of_figure(printed, step, figure, print, vertical));
    }
    let Some(shown) = &step.run else { return Some(printed) };
    let mut model = Model::new(lesson.scene);
    model.update(Msg::Guide(LessonMsg::Show(true)));
    model.update(Msg::Guide(LessonMsg::Calm(true)));
    model.begin_lesson(lesson.clone(), Some(index));
    for beat in 0..model.guide().beats().len() {
        let written = &model.guide().beats()[beat].step.text.heading;
        // Notes omit the pictures of beats, so a beat is played only to fill in its placeholders.
        if vertical.is_some() && !written.contains('{') {
            printed.beats.push((written.clone(), String::new()));
            continue;
        }
        model.update(Msg::Guide(LessonMsg::Beat(BeatMsg::Go(beat))));
        let own = if vertical.is_some() { String::new() } else { picture(&model, MAX_HEIGHT) };
        printed.beats.push((model.guide().told.result.clone(), own));
    }
    model.update(Msg::Guide(LessonMsg::Beat(BeatMsg::Skip)));
    (printed.program, printed.excerpt) = listing::of_step(lesson, index, print);
    let offers = step.task.mend().map_or(&[][..], |mend| &mend.offers);
    match print {
        Print::Worksheet if step.task.is_goal() => {
            printed.task = Some(Task::Goal);
            printed.instruction = if offers.is_empty() {
                goal::instruction(&step.task, shown)
            } else {
                say!("paper.task.choose-line")
            };
            printed.changes = goal::controls(shown, step.task.hand_actions());
        }
        Print::Worksheet if step.text.choices.is_empty() && model.is_asking() => {
            printed.task = Some(Task::Prediction);
        }
        Print::Worksheet => {}
        Print::Key => {
            model.play_to_result();
            printed.told = model.guide().told.clone();
            printed.changes = goal::solution(&model, &step.task, shown);
            let mended = step.task.solution().and_then(|it| it.program());
            if let Some((given, mended)) =
                shown.spec.program().zip(mended).filter(|(one, other)| one != other)
            {
                printed.excerpt = listing::of_mend(given, mended);
            }
        }
    }
    if step.task.is_goal()
        && let Some(task) = goal::challenge(shown)
    {
        printed.text += &task;
        (printed.is_challenge, printed.needs_screen) = (true, true);
        if print == Print::Key && step.task.solution().is_none() {
            // Without a solution, the hints outline one.
            printed.changes = step.task.hints().iter().map(|hint| lesson::plain(hint)).collect();
        }
        // A challenge's run has no faults, so a picture would not show the problem.
        return Some(printed);
    }
    printed.choices = choices(step, print, &|nth, said| reply(&model, shown, nth, said));
    printed.choices.extend(offers.iter().map(|offer| PrintedChoice {
        text: format!("<code>{}</code>", escape(&offer.code)),
        is_marked: print == Print::Key && offer.is_right,
        reply: String::new(),
    }));
    printed.board = shown.controls.board;
    printed.matrix.clone_from(&step.text.matrix);
    printed.needs_screen |= !shown.controls.quiz.is_empty() || step.task.game().is_some();
    printed.needs_screen |= shown.controls.offers_search();
    printed.caption = screen::caption(&model).text;
    let instrument = shown.picture.instrument.as_ref();
    // A worksheet's picture has the size that it has below the answer key's listing.
    let is_low = instrument.is_some_and(|it| it.option("seats").is_some())
        && !listing::of_step(lesson, index, Print::Key).0.is_empty();
    printed.picture = match vertical {
        Some(size) => svg::write(&drawing(&model, size, true), Theme::Page),
        None => picture(&model, if is_low { BELOW_PROGRAM } else { MAX_HEIGHT }),
    };
    printed.tally = screen::tally(&model);
    Some(printed)
}

/// Adds the picture, answers and result to a printed step that shows a static figure.
fn of_figure(
    mut printed: PrintedStep,
    step: &Step,
    figure: &Figure,
    print: Print,
    vertical: NotesPictureSize,
) -> PrintedStep {
    let size = vertical.unwrap_or_else(|| (WIDTH, height(figure.trace.nodes())));
    printed.picture = log_figure::of_step(figure, size, vertical.is_some(), print == Print::Key);
    printed.choices = choices(step, print, &|_, reply| figure.html(reply));
    if print == Print::Key {
        (printed.told.result, printed.told.answer) =
            (figure.html(&step.text.result), figure.html(&step.text.answer));
    }
    printed
}

/// Returns a step's printed answer options. `reply` fills in the feedback template of the option with a given
/// index.
fn choices(step: &Step, print: Print, reply: &dyn Fn(usize, &Said) -> String) -> Vec<PrintedChoice> {
    let is_key = print == Print::Key;
    let one = |(nth, choice): (usize, &Choice)| PrintedChoice {
        text: choice.text.clone(),
        is_marked: is_key && choice.is_right,
        reply: if is_key { reply(nth, &choice.reply) } else { String::new() },
    };
    step.text.choices.iter().enumerate().map(one).collect()
}

/// Fills in a feedback template from the run of answer `nth`, or from the model's run if that answer has
/// none.
fn reply(model: &Model, shown: &ShownRun, nth: usize, reply: &Said) -> String {
    let own = model.guide().task().question().and_then(|it| it.run_of_answer(shown, nth));
    match own.as_ref().and_then(|own| Some((own, own.reach()?))) {
        Some((own, reached)) => reply.html(&reached.evidence(own)),
        None => reply.html(&Evidence::new(model.engine(), &model.spec(), model.session.is_over())),
    }
}

/// Renders the lesson step's initial view as SVG for printing. The backdrop of stars and the Earth is
/// omitted. `instrument_height` applies only to specialised views, not to charts, maps or space-time
/// diagrams.
fn picture(model: &Model, instrument_height: f64) -> String {
    let height = match (PictureKind::of(model), model.view.drawn_lanes().len()) {
        (PictureKind::Instrument, _) => instrument_height,
        (PictureKind::Chart, _) => CHART,
        (PictureKind::World, _) => WORLD,
        (PictureKind::Lanes, 0) => height(model.trace().nodes()),
        (PictureKind::Lanes, lanes) => height(lanes),
    };
    svg::write(&drawing(model, (WIDTH, height), false), Theme::Light)
}

fn drawing(model: &Model, size: (f64, f64), is_vertical: bool) -> Drawing {
    aids::below_outcomes(model, PictureCache::still().lesson_drawing(model, size, is_vertical), BAND)
}

fn height(lanes: usize) -> f64 {
    (MARGINS + LANE * lanes as f64).clamp(MIN_HEIGHT, MAX_HEIGHT)
}
