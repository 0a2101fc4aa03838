//! The next thing to do, from the stored progress and the path: `next.txt`, or a teacher's list of lessons.
//!
//! The front page calls this before the session is loaded, so it must not reach `Model`, the scenes or a lesson's text.

use lightcone_analysis::practice::{Kind, Size};
use lightcone_course::lesson::syllabus::{self, Recap};
use lightcone_course::scenes::shop::Dare;

use crate::route::{Form, LessonRoute, OwnLessons, PlayRoute, Route};
use crate::{Progress, practice, puzzle};

/// The setting that holds the id of the lesson that was shown last. It is empty if the session has shown no lesson yet.
pub const LAST_LESSON: &str = "last-lesson";

const PATH: &str = include_str!("next.txt");

/// An entry of the path, or its end.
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
    /// The recap of the core path.
    Ending,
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
        let mut words = line.split(' ');
        match (words.next()?, words.next()?) {
            ("dare", id) => Dare::ALL.into_iter().find(|dare| dare.id() == id).map(Self::Dare),
            ("puzzle", id) => Some(Self::Puzzle(id)),
            ("problem", id) => Kind::named(id).map(Self::Problem),
            ("lesson", id) => Some(Self::Lesson(id)),
            _ => None,
        }
    }

    /// Where it is. A lesson opens at the step where it was left, and the playground at its first open dare.
    pub fn route(self) -> Route {
        match self {
            Self::Dare(_) => Route::Play(PlayRoute::default()),
            Self::Puzzle(id) => Route::Step(puzzle::Address { puzzle: id.to_owned(), game: String::new() }),
            Self::Problem(kind) => {
                let size = if kind == Kind::Construct { Size::default() } else { Size::Small };
                Route::Practice(Some(practice::Address { kind, size, seed: 1 }))
            }
            Self::Lesson(id) => Route::Lesson(LessonRoute { id, step: None, run: None, form: Form::Guided }),
            Self::Ending => Route::Course(Some(Recap::ENDING)),
            Self::Map => Route::Course(None),
        }
    }
}

impl Learner<'_> {
    /// The path, in order.
    pub fn path(&self) -> Vec<Thing> {
        match self.listed {
            [] => PATH.lines().filter_map(Thing::parse).collect(),
            listed => listed.iter().copied().map(Thing::Lesson).collect(),
        }
    }

    /// How many things of the path are done, and how many it has.
    pub fn how_far(&self) -> (usize, usize) {
        let path = self.path();
        (path.iter().filter(|thing| self.is_done(**thing)).count(), path.len())
    }

    /// The next thing: after one that has just `ended`, or else for a learner who comes back.
    ///
    /// What is done is skipped. What the learner has passed over comes up only when nothing is left ahead.
    pub fn next(&self, ended: Option<Thing>) -> Thing {
        let (path, last) = (self.path(), self.last_lesson());
        if let Some(under_way) = last.filter(|last| ended.is_none() && !self.is_done(*last)) {
            return under_way;
        }
        let place = |thing: Option<Thing>| path.iter().position(|it| Some(*it) == thing);
        // A teacher's course may list a lesson that was done elsewhere.
        let is_passed =
            |it: &Thing| self.listed.is_empty() && matches!(it, Thing::Lesson(_)) && self.is_done(*it);
        let furthest = || path.iter().rposition(is_passed);
        let from = place(ended).or_else(|| place(last)).or_else(furthest).unwrap_or(0);
        if ended.is_some() && ended == path.last().copied() && self.listed.is_empty() {
            return Thing::Ending;
        }
        let ahead = path[from..].iter().chain(&path[..from]);
        ahead.copied().find(|it| Some(*it) != ended && !self.is_done(*it)).unwrap_or(Thing::Map)
    }

    /// Where this learner takes up a thing.
    pub fn route(&self, thing: Thing) -> Route {
        let Thing::Lesson(id) = thing else { return thing.route() };
        let progress = self.progress(id);
        let steps = progress.steps(id);
        let step = match self.place_in(id) {
            Some((n, _)) if n - 1 == progress.way(id).at => None,
            Some((n, _)) => steps.get(n - 1).map(String::as_str),
            None => self.entry(id).filter(|_| !progress.has_work(id)),
        };
        step.map_or_else(|| thing.route(), |step| Route::step(id, step, Form::Guided))
    }

    /// How many of a lesson's first steps the dares have taught this learner.
    pub fn covered(&self, lesson: &str) -> usize {
        let place = |entry| self.progress(lesson).stored_steps(lesson).iter().position(|step| step == entry);
        self.entry(lesson).and_then(place).unwrap_or(0)
    }

    /// The step at which a lesson begins once the dares are met.
    fn entry(&self, lesson: &str) -> Option<&'static str> {
        let entry = PATH
            .lines()
            .find_map(|it| it.strip_prefix("lesson ")?.strip_prefix(lesson)?.strip_prefix(' '))?;
        let mut dares = self.path().into_iter().filter(|thing| matches!(thing, Thing::Dare(_)));
        (self.listed.is_empty() && dares.all(|dare| self.is_done(dare))).then_some(entry)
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
            Thing::Ending | Thing::Map => false,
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
