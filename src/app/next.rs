//! The next thing to do, from the stored progress and the path: `next.txt`, or a teacher's list of lessons.
//!
//! The front page calls this before the session is loaded, so it must not reach `Model`, the scenes or a lesson's text.

pub mod path;

use lightcone_analysis::practice::{Kind, Size};
use lightcone_course::lesson::syllabus::{self, Recap};
use lightcone_course::scenes::shop::Dare;

use crate::lab::debris::TICKS;
use crate::route::{Form, LessonRoute, OwnLessons, PlayRoute, Route};
use crate::{Progress, practice, puzzle};

/// The setting that holds the id of the lesson that was shown last. It is empty if the session has shown no lesson yet.
pub const LAST_LESSON: &str = "last-lesson";

/// How many ticks complete the Lab: one for each fallacy.
const RESCUES: usize = 8;

/// An entry of the path, or the end of one of its parts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Thing {
    /// A dare of the playground.
    Dare(Dare),
    /// The puzzle of this id.
    Puzzle(&'static str),
    /// One problem of this kind.
    Problem(Kind),
    /// The lesson of this id.
    Lesson(&'static str),
    /// The rescues in the Lab's first scene.
    Lab,
    /// The page on which a part of the module ends.
    Recap(Recap),
    /// The course map, when nothing is left.
    Map,
}

/// What the next thing depends on.
#[derive(Clone, Copy)]
pub struct Learner<'a> {
    /// Reads a stored setting by its name.
    pub stored: &'a dyn Fn(&str) -> Option<String>,
    /// The lessons of a teacher's course; none for the built-in one.
    pub listed: &'a [&'static str],
    /// Looks up a lesson that is not built in.
    pub own: OwnLessons<'a>,
}

impl Thing {
    fn parse(line: &'static str) -> Option<Self> {
        match line.split_once(' ').unwrap_or((line, "")) {
            ("lab", _) => Some(Self::Lab),
            ("dare", id) => Dare::ALL.into_iter().find(|dare| dare.id() == id).map(Self::Dare),
            ("puzzle", id) => Some(Self::Puzzle(id)),
            ("problem", id) => Kind::named(id).map(Self::Problem),
            ("lesson", id) => Some(Self::Lesson(id)),
            _ => None,
        }
    }

    /// Its address. A lesson opens at the step where it was left, and the playground at its first open dare.
    pub fn route(self) -> Route {
        match self {
            Self::Dare(_) => Route::Play(PlayRoute::default()),
            Self::Puzzle(id) => Route::Step(puzzle::Address { puzzle: id.to_owned(), game: String::new() }),
            Self::Problem(kind) => {
                let size = if kind == Kind::Construct { Size::default() } else { Size::Small };
                Route::Practice(Some(practice::Address { kind, size, seed: 1 }))
            }
            Self::Lesson(id) => Route::Lesson(LessonRoute { id, step: None, run: None, form: Form::Guided }),
            Self::Lab => Route::Debris { is_lecture: false },
            Self::Recap(recap) => Route::Course(Some(recap)),
            Self::Map => Route::Course(None),
        }
    }
}

impl Learner<'_> {
    /// The path, in order.
    pub fn path(&self) -> Vec<Thing> {
        self.things_of(path::parts())
    }

    fn things_of(&self, parts: Vec<path::PathPart>) -> Vec<Thing> {
        match self.listed {
            [] => parts.into_iter().flat_map(|part| part.things).collect(),
            listed => listed.iter().copied().map(Thing::Lesson).collect(),
        }
    }

    /// How many things of the module or of a teacher's course are done, and how many it has.
    pub fn how_far(&self) -> (usize, usize) {
        let things = self.things_of(path::module());
        (things.iter().filter(|thing| self.is_done(**thing)).count(), things.len())
    }

    /// The next thing: after one that has just `ended`, or else for a learner who comes back.
    ///
    /// What is done is skipped. What the learner has passed over comes up only when nothing is left ahead.
    pub fn next(&self, ended: Option<Thing>) -> Thing {
        let (path, last) = (self.path(), self.last_lesson());
        if let Some(under_way) = last.filter(|last| ended.is_none() && !self.is_done(*last)) {
            return under_way;
        }
        // The dares are a way in, which a learner with a finished lesson no longer needs.
        let wants_dares = || {
            matches!(ended, Some(Thing::Dare(_)))
                || !syllabus::topics().any(|topic| self.is_done(Thing::Lesson(topic.id)))
        };
        let is_open = |it: &Thing| {
            Some(*it) != ended && !self.is_done(*it) && (!matches!(it, Thing::Dare(_)) || wants_dares())
        };
        let mut from = path.iter().position(|it| Some(*it) == ended);
        let mut passed = 0;
        for part in if self.listed.is_empty() { path::module() } else { Vec::new() } {
            let (recap, rest) = (part.recap().map(Thing::Recap), part.things.iter());
            let mut rest = rest.skip_while(|it| Some(**it) != ended).peekable();
            if let Some(recap) = recap.filter(|_| rest.peek().is_some() && !rest.any(is_open)) {
                return recap;
            }
            passed += part.things.len();
            from = from.or((recap == ended).then_some(passed));
        }
        let from = from.or_else(|| self.place_of_return(&path, last)).unwrap_or(0);
        path[from..].iter().chain(&path[..from]).copied().find(is_open).unwrap_or(Thing::Map)
    }

    /// The index in the path of the `last` lesson, or else of the furthest that is done.
    ///
    /// *Going further* counts only after the ending, so that one of its lessons does not skip the module.
    fn place_of_return(&self, path: &[Thing], last: Option<Thing>) -> Option<usize> {
        let ending = Thing::Lesson(syllabus::ENDING.id);
        let module =
            path.iter().position(|it| *it == ending && self.listed.is_empty() && !self.is_done(ending));
        let path = &path[..module.unwrap_or(path.len())];
        // A teacher's course may list a lesson that was done elsewhere.
        let is_passed =
            |it: &Thing| self.listed.is_empty() && matches!(it, Thing::Lesson(_)) && self.is_done(*it);
        path.iter().position(|it| Some(*it) == last).or_else(|| path.iter().rposition(is_passed))
    }

    /// The address of a thing. That of a begun lesson names the step at which this learner resumes it.
    pub fn route(&self, thing: Thing) -> Route {
        let Thing::Lesson(id) = thing else { return thing.route() };
        let progress = self.progress(id);
        let steps = progress.steps(id);
        let moved = self.place_in(id).filter(|(n, _)| n - 1 != progress.way(id).at);
        let step = moved.and_then(|(n, _)| steps.get(n - 1));
        step.map_or_else(|| thing.route(), |step| Route::step(id, step, Form::Guided))
    }

    /// Whether anything on the path is done, or a lesson was opened.
    pub fn has_begun(&self) -> bool {
        self.last_lesson().is_some() || self.how_far().0 > 0
    }

    /// The first open step from where a lesson was left, counted from 1, and its number of steps; `None` at its start.
    pub fn place_in(&self, lesson: &str) -> Option<(usize, usize)> {
        let way = self.progress(lesson).way(lesson);
        let at = (way.at..way.steps).find(|step| !way.done.contains(step)).unwrap_or(way.at);
        (at > 0).then_some((at + 1, way.steps))
    }

    /// Whether it is done. A lesson also is once its summary was reached, whatever was skipped on the way.
    pub fn is_done(&self, thing: Thing) -> bool {
        let stored = |parts: [&str; 2]| (self.stored)(&parts.concat()).unwrap_or_default();
        match thing {
            Thing::Dare(dare) => stored(["dares", ""]).split_whitespace().any(|id| id == dare.id()),
            Thing::Puzzle(id) => !stored(["puzzle-", id]).is_empty(),
            Thing::Problem(kind) => !stored(["practised-", kind.id()]).is_empty(),
            Thing::Lesson(id) => {
                let progress = self.progress(id);
                let last = progress.records(id).into_iter().rfind(|step| !step.is_retired);
                progress.way(id).is_done()
                    || last.is_some_and(|step| step.is_done && (step.is_current || step.id == "summary"))
            }
            Thing::Lab => stored([TICKS, ""]).split_whitespace().count() >= RESCUES,
            Thing::Recap(_) | Thing::Map => false,
        }
    }

    /// In a teacher's course only a listed lesson counts.
    fn last_lesson(&self) -> Option<Thing> {
        let id = (self.stored)(LAST_LESSON)?;
        let known = match self.listed {
            [] => syllabus::find(&id).map(|topic| topic.id).or_else(|| (self.own)(&id)),
            listed => listed.iter().copied().find(|it| *it == id),
        };
        known.map(Thing::Lesson)
    }

    fn progress(&self, lesson: &str) -> Progress {
        let mut progress = Progress::default();
        if let Some(line) = (self.stored)(&format!("progress-{lesson}")) {
            progress.restore(lesson, &line);
        } else if let Some(line) = (self.stored)(&format!("steps-{lesson}")) {
            progress.read(lesson, &line);
        }
        progress
    }
}
