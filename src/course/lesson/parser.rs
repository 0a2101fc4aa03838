//! Parses a lesson's Markdown into steps.

mod answers;
mod challenge;
mod practice;
mod program;
pub(super) mod protocol;
mod puzzle;
mod step;

use std::cell::RefCell;
use std::sync::Arc;

use pulldown_cmark::{Event, HeadingLevel, Tag};

use super::file::{front_matter_end, with_plain_indents};
use super::sanitize::{Piece, inline, marked};
use super::source::StepSource;
use super::syntax::block::{self, BlockError};
use super::syntax::expressions::Reader;
use super::syntax::markdown::{is_fenced, take_block, take_section, text_of};
use super::syntax::settings;
use super::{
    Ending, Figure, KeyOverrides, Lesson, MAX_LENGTH, Problem, ReadFigure, Said, ShownRun, Step, StepIds,
    Task, id_of, ids, setups,
};
use crate::protocols::Protocol;
use crate::scenes::{self, RunSpec, Scene, sandbox};

/// Parses as much of a lesson as possible, and returns it with its errors sorted by line. Invalid lines or
/// whole steps may be omitted. If `scene` is given, the lesson takes that scene and its ID, regardless of the
/// file's `name`.
pub(super) fn lesson(
    name: &str,
    text: &str,
    scene: Option<&'static Scene>,
    figures: ReadFigure<'_>,
    overrides: Option<KeyOverrides<'_>>,
) -> (Lesson, Vec<Problem>) {
    let mut lesson = Lesson {
        id: scene.map_or_else(|| id_of(name), |scene| scene.id),
        scene: scenes::OPENING,
        title: String::new(),
        steps: Vec::new(),
        ids: StepIds::default(),
    };
    let text = &with_plain_indents(text);
    // The name `sandbox` is reserved, so `sandbox.md` gets a different ID, but it still runs the sandbox
    // scene.
    let own =
        || scenes::find(lesson.id).or((lesson.id == id_of(sandbox::SCENE.id)).then_some(&sandbox::SCENE));
    let mut source =
        LessonParser { text, scene: scene.or_else(own), figures, overrides, mistakes: RefCell::default() };
    let read = source.lesson(&mut lesson);
    source.ok_or_record(read);
    (lesson, source.mistakes.into_inner())
}

struct LessonParser<'t> {
    text: &'t str,
    /// The lesson's default scene, or `None` for a lesson that has only figures.
    scene: Option<&'static Scene>,
    figures: ReadFigure<'t>,
    overrides: Option<KeyOverrides<'t>>,
    mistakes: RefCell<Vec<Problem>>,
}

/// The state that a step passes on to later steps that have no run or figure of their own.
struct InheritedState {
    reader: Reader,
    ending: Option<Ending>,
    figure: Option<Arc<Figure>>,
    /// The lesson's program with all earlier steps' changes applied, as a run with default settings. `None`
    /// until a step defines a program.
    program: Option<RunSpec>,
    /// The algorithm of the latest `algo` block in a task.
    algorithm: Option<Arc<Protocol>>,
}

impl InheritedState {
    /// Returns the task of a step that has no run.
    fn task(&self) -> Task {
        self.figure.clone().map_or(Task::Text, Task::Figure)
    }
}

/// The `flip` switches so far. Later steps inherit each, and keep its text until one overrides it.
struct Flips {
    scene: &'static str,
    all: Vec<(&'static str, Said)>,
}

impl Flips {
    /// Adds the switches that `shown` defines, and gives it all of them.
    fn pass_on(&mut self, shown: &mut ShownRun) {
        let (scene, own) = (shown.spec.scene.id, &mut shown.controls.flips);
        // The switches' texts refer to one scene's nodes and values, so discard them when the scene changes.
        // A step that lists every inherited switch also determines their order.
        if std::mem::replace(&mut self.scene, scene) != scene
            || self.all.iter().all(|(id, _)| own.iter().any(|(listed, _)| listed == id))
        {
            self.all.clear();
        }
        for flip in std::mem::take(own) {
            match self.all.iter_mut().find(|(id, _)| *id == flip.0) {
                Some(known) => *known = flip,
                None => self.all.push(flip),
            }
        }
        own.clone_from(&self.all);
    }
}

/// Resolves the `ends on` and `board` keys of a step without a run. An unknown ID is ignored, so that the lesson
/// still opens. The linter reports it.
fn ending_of(step: &Step, earlier: &[Step]) -> Option<Ending> {
    if !step.text.choices.is_empty() {
        return None;
    }
    let (_, id) = step.source.ends_on.as_ref()?;
    let index = earlier.iter().position(|it| it.id == *id && it.has_picture())?;
    let named = earlier[index].run.as_ref().zip(step.source.board.as_ref());
    let board = named.and_then(|(shown, (_, id))| scenes::board::find(shown.spec.scene.id, id));
    Some(Ending { step: index, board: board.map(|board| board.id) })
}

impl LessonParser<'_> {
    fn error_at(&self, at: usize, what: &str) -> Problem {
        Problem::error(self.line(at), what.to_owned())
    }

    /// Records an error from which parsing can recover.
    fn record_error(&self, mistake: Problem) {
        let mut all = self.mistakes.borrow_mut();
        let index = all.partition_point(|it| it.line <= mistake.line);
        all.insert(index, mistake);
    }

    fn ok_or_record<T>(&self, read: Result<T, Problem>) -> Option<T> {
        read.map_err(|mistake| self.record_error(mistake)).ok()
    }

    fn line(&self, at: usize) -> usize {
        self.text[..at.min(self.text.len())].matches('\n').count() + 1
    }

    fn lesson(&mut self, lesson: &mut Lesson) -> Result<(), Problem> {
        if self.text.len() > MAX_LENGTH {
            let why = format!(
                "the lesson has {} bytes, but the limit is {MAX_LENGTH}; split it into two lessons",
                self.text.len()
            );
            return Err(Problem::error(0, why));
        }
        if self.text.contains('\0') {
            return Err(Problem::error(0, "the file is not a text file; save it as plain text".to_owned()));
        }
        if let Some(last) = front_matter_end(self.text) {
            let way_out =
                "delete it, begin with a title such as `# Silence`, and write `scene: ID` below that";
            return Err(self.error_at(
                0,
                &format!("a lesson cannot have front matter (here up to line {last}); {way_out}"),
            ));
        }
        let pieces = marked(self.text);
        let mut rest = &pieces[..];
        lesson.title = match rest.first() {
            Some((Event::Start(Tag::Heading { level: HeadingLevel::H1, .. }), _)) => {
                text_of(take_block(&mut rest))
            }
            Some((first, at)) => {
                let mistake = self.error_at(*at, "put a title such as `# Silence` first");
                let is_step = matches!(first, Event::Start(Tag::Heading { level: HeadingLevel::H2, .. }));
                if !is_step && !self.text[*at..].starts_with("scene:") {
                    return Err(mistake);
                }
                self.record_error(mistake);
                String::new()
            }
            None => {
                return Err(self.error_at(0, "the lesson is empty; put a title such as `# Silence` first"));
            }
        };
        self.find_scene(&mut rest)?;
        lesson.scene = self.scene.unwrap_or(scenes::OPENING);
        self.steps(rest, lesson);
        let is_whole = self.mistakes.borrow().is_empty();
        if lesson.steps.is_empty() && is_whole {
            return Err(
                self.error_at(0, "the lesson has no steps; add a heading such as `## Did it arrive?`")
            );
        }
        let needs_no_scene = |step: &Step| matches!(step.task, Task::Problem(_) | Task::Protocol(_));
        if self.scene.is_none() && is_whole && !lesson.steps.iter().any(needs_no_scene) {
            // There is no run to show, so the steps before the first figure show that figure.
            let first =
                lesson.steps.iter().find_map(|step| step.task.figure()).ok_or_else(|| self.no_scene(0))?;
            let bare = Arc::new(Figure { clock: None, select: None, ..Figure::clone(first) });
            for step in lesson.steps.iter_mut().take_while(|step| matches!(step.task, Task::Text)) {
                step.task = Task::Figure(Arc::clone(&bare));
            }
        }
        Ok(())
    }

    /// Determines the lesson's scene. In order of priority, that is the scene named below the title, the one
    /// matching the lesson's ID, the sandbox if there is a program, or the first that a step names.
    fn find_scene(&mut self, rest: &mut &[Piece<'_>]) -> Result<(), Problem> {
        let named = |text: &str| {
            let lines = block::lines(text).ok()?;
            Some(settings::named_scene(lines.iter().find(|(_, key, _)| key.eq_ignore_ascii_case("scene"))?.2))
        };
        let mut after = *rest;
        if let Some(&(Event::Start(Tag::Paragraph), at)) = rest.first()
            && let Some(scene) = named(&text_of(take_block(&mut after)))
        {
            (self.scene, *rest) = (Some(scene.map_err(|why| self.error_at(at, &why))?), after);
        }
        self.scene = self.scene.or(rest.iter().any(program::is_whole_text).then_some(&sandbox::SCENE));
        let mut runs = (0..rest.len()).filter(|index| is_fenced("run", &rest[*index]));
        self.scene =
            self.scene.or_else(|| runs.find_map(|it| named(&text_of(take_block(&mut &rest[it..])))?.ok()));
        Ok(())
    }

    fn no_scene(&self, at: usize) -> Problem {
        let ids = settings::scene_ids();
        self.error_at(
            at,
            &format!("the lesson names no simulation; write `scene: ID` below its title, with one of {ids}"),
        )
    }

    fn steps(&self, mut rest: &[Piece<'_>], lesson: &mut Lesson) {
        let reader = Reader::new(&RunSpec::of(lesson.scene));
        let mut inherited =
            InheritedState { reader, ending: None, figure: None, program: None, algorithm: None };
        let mut own_ids = Vec::new();
        let mut flips = Flips { scene: lesson.scene.id, all: Vec::new() };
        while let Some(&(ref event, at)) = rest.first() {
            let (heading, section) = (take_block(&mut rest), take_section(&mut rest));
            if !matches!(event, Event::Start(Tag::Heading { level: HeadingLevel::H2, .. })) {
                self.record_error(
                    self.error_at(at, "a step must begin with its own heading, such as `## Did it arrive?`"),
                );
                continue;
            }
            let heading = inline(&heading[1..heading.len() - 1]);
            let mut source = StepSource { heading: self.line(at), ..StepSource::default() };
            let split =
                self.ok_or_record(ids::split(&heading, &own_ids).map_err(|why| self.error_at(at, &why)));
            // A plain number as the fallback would also trigger the linter's warning about a missing ID.
            let (heading, id) = split.unwrap_or_else(|| (&heading, format!("step-{}", own_ids.len() + 1)));
            let (heading, has) =
                (heading.to_owned(), |name| section.iter().any(|piece| is_fenced(name, piece)));
            let read = if has("problem") {
                self.problem_step(heading, section, &mut source)
            } else if has("puzzle") {
                self.puzzle_step(heading, section, lesson.steps.last_mut(), &mut inherited, &mut source)
            } else if protocol::block_of(section).is_some() {
                self.protocol_step(heading, section, &mut inherited, &mut source)
            } else {
                self.step((&id, heading), section, &mut inherited, &mut source)
            };
            let Some(step) = self.ok_or_record(read) else { continue };
            own_ids.push(id.clone());
            let mut step = Step { id, source, ..step };
            if let Some(shown) = &mut step.run {
                if step.task.protocol().is_none() {
                    flips.pass_on(shown);
                }
                if let Task::Mend(mend) = &mut step.task {
                    let stated: Vec<&str> = step.source.facts.iter().map(|it| it.text.as_str()).collect();
                    setups::add(&format!("{}/{}", lesson.id, step.id), &stated, shown, mend);
                }
            } else if let Some(ending) = ending_of(&step, &lesson.steps) {
                (inherited.ending, step.ending) = (Some(ending), Some(ending));
                inherited.figure = lesson.steps[ending.step].task.figure().cloned();
                step.task = inherited.task();
            }
            lesson.steps.push(step);
        }
        lesson.ids = StepIds::new(lesson.id, own_ids);
    }

    /// Converts an error in the code block at the byte offset `at` into a diagnostic with a file line number.
    fn in_block(&self, at: usize, (below, why): BlockError) -> Problem {
        Problem::error(self.line(at) + 1 + below, why)
    }
}
