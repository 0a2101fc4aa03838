//! Chooses the learner's next activity from the stored progress and the learning path, which is the syllabus's or
//! a teacher's list of lessons.
//!
//! The front page calls this before the session code is loaded, so it must not refer to `Model`, the scenes
//! or lesson texts.

pub mod course_link;
pub mod path;

use lightcone_analysis::practice::{Kind, Property, Size};
use lightcone_course::lesson::FIRST_STEP;
use lightcone_course::lesson::syllabus::{self, ModuleMarker, Recap};
use lightcone_course::scenes::shop::Dare;
use lightcone_words::say;

use crate::Progress;
use crate::logic::address::route::{Form, LessonRoute, OwnLessons, PlayRoute, Route};
use crate::logic::address::task_link;
use crate::logic::screens::play::Dares;
use crate::logic::screens::practice::entry_points::PUZZLES;
use crate::logic::screens::{practice, puzzle};
use crate::logic::storage::keys as storage_keys;
use crate::logic::storage::keys::Key;
use crate::state::stored::evidence::SHOWN;
use crate::state::stored::recorded_task::RecordedTask;
use crate::state::titles;

/// The number of tasks to solve in the Lab screen's opening scene. There is one for each fallacy of
/// distributed computing.
const RESCUES: usize = 8;

/// An activity on the learning path, or the page that ends one of its parts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PathItem {
    /// A dare, which is a short task in the playground.
    Dare(Dare),
    /// The puzzle with this ID.
    Puzzle(&'static str),
    /// One practice problem of this kind.
    Problem(Kind),
    /// The lesson with this ID.
    Lesson(&'static str),
    /// The tasks in the Lab screen's opening scene, where the learner saves a satellite from debris despite
    /// network faults.
    Lab,
    /// The coding exercise with this ID.
    Exercise(&'static str),
    /// The recap page that ends a part of the teaching module.
    Recap(Recap),
    /// The course map, suggested when everything is done.
    Map,
}

/// The stored progress and course from which a learner's next activity is chosen.
#[derive(Clone, Copy)]
pub struct Learner<'a> {
    /// Reads a stored setting by its name.
    pub stored: &'a dyn Fn(&Key) -> Option<String>,
    /// The lesson IDs of a teacher's course. Empty for the built-in course.
    pub listed: &'a [&'static str],
    /// The module marker of a teacher's course. `None` for a list without one, and for the built-in course.
    pub module: Option<ModuleMarker>,
    /// Looks up a lesson that is not built in.
    pub own: OwnLessons<'a>,
}

impl PathItem {
    fn parse(line: &'static str) -> Option<Self> {
        match line.split_once(' ').unwrap_or((line, "")) {
            ("lab", _) => Some(Self::Lab),
            ("dare", id) => Dare::ALL.into_iter().find(|dare| dare.id() == id).map(Self::Dare),
            ("puzzle", id) => Some(Self::Puzzle(id)),
            ("problem", id) => Kind::named(id).map(Self::Problem),
            ("lesson", id) => Some(Self::Lesson(id)),
            ("exercise", id) => Some(Self::Exercise(id)),
            _ => None,
        }
    }

    /// Returns the name under which the course map lists this activity. A dare is named by its task, and a
    /// teacher's lesson file by its ID.
    pub fn title(self) -> String {
        match self {
            Self::Dare(dare) => dare.text(),
            Self::Puzzle(id) => {
                let title = PUZZLES.iter().find(|drill| drill.id == id).map_or(id, |drill| drill.says());
                say!("next.puzzle", title)
            }
            Self::Problem(kind) => say!("next.problem", title = kind.title()),
            Self::Lesson(id) => {
                syllabus::find(id).map(titles::term).or_else(|| task_link::name(id)).unwrap_or(id).to_owned()
            }
            Self::Lab => say!("next.lab").to_owned(),
            Self::Exercise(id) => {
                let known = lightcone_exercises::TITLES.iter().find(|(known, _)| *known == id);
                say!("next.exercise", title = known.map_or(id, |(_, english)| titles::exercise(id, english)))
            }
            Self::Recap(recap) => match recap.part() {
                Some(part) => say!("recap.of", part = titles::part(part)),
                None => say!("recap.ending").to_owned(),
            },
            Self::Map => say!("map.title").to_owned(),
        }
    }

    /// Returns the route that opens this activity. A lesson opens at the step last visited.
    pub fn route(self) -> Route {
        match self {
            Self::Dare(dare) => Route::Play(PlayRoute { run: Some(Dares::address(dare)), is_lecture: false }),
            Self::Puzzle(id) => Route::Step(puzzle::Address { puzzle: id.to_owned(), game: String::new() }),
            Self::Problem(kind) => {
                let size = if kind == Kind::Construct { Size::default() } else { Size::Small };
                Route::Practice(Some(practice::Address { kind, size, seed: 1 }))
            }
            Self::Lesson(id) => Route::Lesson(LessonRoute { id, step: None, run: None, form: Form::Guided }),
            Self::Lab => Route::Debris { is_lecture: false },
            Self::Exercise(id) => Route::Exercise(id.to_owned(), None),
            Self::Recap(recap) => Route::Course(Some(recap)),
            Self::Map => Route::Course(None),
        }
    }
}

impl Learner<'_> {
    /// Returns the activities of the learning path, in order.
    pub fn path(&self) -> Vec<PathItem> {
        self.items_of(if self.listed.is_empty() { path::parts() } else { self.module_parts() })
    }

    /// Returns the parts of the module that the learner's course includes.
    fn module_parts(&self) -> Vec<path::PathPart> {
        match self.module {
            _ if self.listed.is_empty() => path::module(),
            Some(marker) => path::assigned(marker, &|id| self.listed.contains(&id)),
            None => Vec::new(),
        }
    }

    /// Returns the activities of `parts`, followed by the other listed lessons.
    fn items_of(&self, parts: Vec<path::PathPart>) -> Vec<PathItem> {
        let mut items: Vec<PathItem> = parts.into_iter().flat_map(|part| part.items).collect();
        for lesson in self.listed.iter().copied().map(PathItem::Lesson) {
            if !items.contains(&lesson) {
                items.push(lesson);
            }
        }
        items
    }

    /// Returns the activity that follows `ended`, or the one to suggest to a returning learner if `ended` is
    /// `None`.
    ///
    /// A returning learner first finishes the lessons that they have begun. Activities that they passed over are
    /// suggested when none of the course's own remain ahead, and the optional ones of *Going further* come last.
    pub fn next(&self, ended: Option<PathItem>) -> PathItem {
        let (path, last) = (self.path(), self.last_lesson());
        if ended.is_none()
            && let Some(under_way) = last.and_then(|last| self.under_way(last))
        {
            return under_way;
        }
        // The dares are an introduction, which a learner who has worked on a lesson no longer needs.
        let wants_dares = || {
            matches!(ended, Some(PathItem::Dare(_)))
                || !syllabus::topics().any(|topic| self.has_work(PathItem::Lesson(topic.id)))
        };
        let excused = self.excused(ended);
        let is_wanted = |it: &PathItem| Some(*it) != ended && !excused.contains(it);
        let is_open = |it: &PathItem| {
            is_wanted(it) && self.is_due(*it) && (!matches!(it, PathItem::Dare(_)) || wants_dares())
        };
        let mut from = path.iter().position(|it| Some(*it) == ended);
        let mut passed = 0;
        for part in self.module_parts() {
            let (recap, rest) = (part.recap().map(PathItem::Recap), part.items.iter());
            let mut rest = rest.skip_while(|it| Some(**it) != ended).peekable();
            if let Some(recap) =
                recap.filter(|_| part.has_recap() && rest.peek().is_some() && !rest.any(is_open))
            {
                return recap;
            }
            passed += part.items.len();
            from = from.or((recap == ended).then_some(passed));
        }
        // The path starts with the course's own activities, and the rest are optional.
        let required = self.items_of(self.module_parts()).len();
        let has_chosen_optional = path[required..].iter().any(|it| Some(*it) == ended);
        let from = from.or_else(|| self.resume_index(&path, last)).unwrap_or(0);
        let (behind, ahead) = path[..required].split_at(from.min(required));
        let (optional_behind, optional_ahead) = path[required..].split_at(from.saturating_sub(required));
        let find = |items: &[PathItem], is_it: &dyn Fn(&PathItem) -> bool| items.iter().copied().find(is_it);
        let is_left_open = |it: &PathItem| ended.is_none() && self.has_work(*it) && is_open(it);
        // Straight after an activity, these would send a learner who skips two of them back and forth.
        let offers_retry = matches!(ended, None | Some(PathItem::Recap(_)));
        find(behind, &is_left_open)
            .or_else(|| find(if has_chosen_optional { optional_ahead } else { ahead }, &is_open))
            .or_else(|| find(behind, &is_open))
            .or_else(|| find(&path[..required], &|it| offers_retry && is_wanted(it) && self.needs_retry(*it)))
            .or_else(|| find(optional_ahead, &is_open))
            .or_else(|| find(optional_behind, &is_open))
            .unwrap_or(PathItem::Map)
    }

    /// Returns the lesson to resume for a learner who saw `last` most recently. An optional lesson gives way to an
    /// unfinished one of the module, and an optional challenge is never resumed.
    fn under_way(&self, last: PathItem) -> Option<PathItem> {
        let required = self.items_of(self.module_parts());
        if let PathItem::Lesson(id) = last
            && let Some(topic) = syllabus::find(id)
            && !required.contains(&last)
        {
            let begun = required.into_iter().find(|it| self.has_work(*it) && self.is_due(*it));
            if begun.is_some() || topic.is_challenge() {
                return begun;
            }
        }
        self.is_due(last).then_some(last)
    }

    /// Returns whether the learner has yet to reach the end of an activity, or has left a lesson's task open.
    fn is_due(&self, item: PathItem) -> bool {
        !self.is_done(item)
            || matches!(item, PathItem::Lesson(id) if self.progress(id).open_task(id).is_some())
    }

    /// Returns whether the learner moved past an activity without the credit, and can still earn it.
    fn needs_retry(&self, item: PathItem) -> bool {
        let stored = |key: Key| (self.stored)(&key).unwrap_or_default();
        let is_shown = |task: RecordedTask| stored(storage_keys::RECORD.of(&task.key())) == SHOWN;
        match item {
            PathItem::Puzzle(id) => is_shown(RecordedTask::Puzzle(id)),
            PathItem::Problem(kind) => {
                is_shown(RecordedTask::Problem(kind)) && self.unrevealed_problem(kind).is_some()
            }
            PathItem::Exercise(id) => [&storage_keys::IS_SOLVED, &storage_keys::IS_SOLUTION_SHOWN]
                .iter()
                .all(|flag| stored(flag.of(id)).is_empty()),
            _ => false,
        }
    }

    /// Returns the first problem of `kind` that can still count, because its answer has not been revealed.
    fn unrevealed_problem(&self, kind: Kind) -> Option<practice::Address> {
        let Route::Practice(Some(first)) = PathItem::Problem(kind).route() else { return None };
        let seeds = 1..=Property::ALL.len() as u64;
        seeds.map(|seed| practice::Address { seed, ..first }).find(|it| !it.is_revealed(self.stored))
    }

    /// Returns whether `item` is a lesson in which the learner has answered or read a step.
    fn has_work(&self, item: PathItem) -> bool {
        matches!(item, PathItem::Lesson(id) if self.progress(id).has_work(id))
    }

    /// Returns the activities that were added to the module after the learner finished its first edition.
    /// They are not suggested, unless a teacher assigned them or the learner has just `ended` one of them.
    fn excused(&self, ended: Option<PathItem>) -> Vec<PathItem> {
        let first = self.items_of(path::assigned(ModuleMarker::whole(1), &|_| true));
        let has_finished = self.listed.is_empty()
            && first.iter().all(|it| matches!(it, PathItem::Dare(_)) || self.is_done(*it));
        let mut added = self.items_of(path::module());
        added.retain(|it| has_finished && !first.contains(it));
        if ended.is_some_and(|it| added.contains(&it)) { Vec::new() } else { added }
    }

    /// Returns the index in `path` at which the learner resumes: that of the `last` lesson shown, or else of
    /// the furthest completed lesson.
    ///
    /// The optional *Going further* lessons are ignored until the core course's final lesson is done.
    /// Otherwise, trying one early would skip the rest of the core course.
    fn resume_index(&self, path: &[PathItem], last: Option<PathItem>) -> Option<usize> {
        let ending = PathItem::Lesson(syllabus::ENDING.id);
        let module =
            path.iter().position(|it| *it == ending && self.listed.is_empty() && !self.is_done(ending));
        let path = &path[..module.unwrap_or(path.len())];
        // A teacher's course may list a lesson that was done elsewhere.
        let is_passed =
            |it: &PathItem| self.listed.is_empty() && matches!(it, PathItem::Lesson(_)) && self.is_done(*it);
        path.iter().position(|it| Some(*it) == last).or_else(|| path.iter().rposition(is_passed))
    }

    /// Returns the route to an activity's open task. A lesson without one opens at the first step that does not
    /// count, or else at its start.
    pub fn route(&self, item: PathItem) -> Route {
        match item {
            PathItem::Lesson(id) => {
                let progress = self.progress(id);
                let (steps, index) = (progress.steps(id), progress.step_to_open(id));
                if steps.is_empty() || index == Some(progress.way(id).at) {
                    return item.route();
                }
                let step = index.and_then(|index| steps.get(index));
                Route::step(id, step.map_or(FIRST_STEP, String::as_str), Form::Guided)
            }
            PathItem::Problem(kind) if let Some(problem) = self.unrevealed_problem(kind) => {
                Route::Practice(Some(problem))
            }
            _ => item.route(),
        }
    }

    /// Returns whether the learner has opened a lesson or worked on any activity of the course.
    pub fn has_begun(&self) -> bool {
        self.last_lesson().is_some()
            || self.items_of(self.module_parts()).into_iter().any(|it| self.is_done(it) || self.has_work(it))
    }

    /// Returns the one-based number of the step to which [`Learner::route`] leads, and the step count. Returns `None`
    /// at the start of a lesson in which nothing is done yet, and for a lesson in which everything is.
    pub fn progress_in(&self, lesson: &str) -> Option<(usize, usize)> {
        let progress = self.progress(lesson);
        let at = progress.step_to_open(lesson)?;
        (at > 0 || progress.has_work(lesson)).then(|| (at + 1, progress.way(lesson).steps))
    }

    /// Returns whether the learner has reached the end of an activity. This includes a skipped exercise and a lesson
    /// with open tasks, so use `hand_in::module` to tell what they have completed.
    pub fn is_done(&self, item: PathItem) -> bool {
        let stored = |key: &Key| (self.stored)(key).unwrap_or_default();
        // A SCORM attempt that is resumed in another browser has only the records.
        let is_recorded = |task: RecordedTask| !stored(&storage_keys::RECORD.of(&task.key())).is_empty();
        match item {
            PathItem::Dare(dare) => stored(&storage_keys::DARES).split_whitespace().any(|id| id == dare.id()),
            PathItem::Puzzle(id) => {
                !stored(&storage_keys::PUZZLE_WIN.of(id)).is_empty() || is_recorded(RecordedTask::Puzzle(id))
            }
            PathItem::Problem(kind) => {
                !stored(&storage_keys::PRACTISED.of(kind.id())).is_empty()
                    || is_recorded(RecordedTask::Problem(kind))
            }
            PathItem::Lesson(id) => self.progress(id).has_ended(id),
            PathItem::Lab => stored(&storage_keys::RESCUES).split_whitespace().count() >= RESCUES,
            PathItem::Exercise(id) => {
                [&storage_keys::IS_SOLVED, &storage_keys::IS_SOLUTION_SHOWN, &storage_keys::IS_SKIPPED]
                    .iter()
                    .any(|flag| !stored(&flag.of(id)).is_empty())
            }
            PathItem::Recap(_) | PathItem::Map => false,
        }
    }

    /// Returns the most recently shown lesson. In a teacher's course, only listed lessons count.
    fn last_lesson(&self) -> Option<PathItem> {
        let id = (self.stored)(&storage_keys::LAST_LESSON)?;
        let known = match self.listed {
            [] => syllabus::find(&id).map(|topic| topic.id).or_else(|| (self.own)(&id)),
            listed => listed.iter().copied().find(|it| *it == id),
        };
        known.map(PathItem::Lesson)
    }

    fn progress(&self, lesson: &str) -> Progress {
        let mut progress = Progress::default();
        if let Some(line) = (self.stored)(&storage_keys::PROGRESS.of(lesson)) {
            progress.restore(lesson, &line);
        }
        for step in progress.steps(lesson) {
            let evidence = (self.stored)(&storage_keys::EVIDENCE.of(&[lesson, "/", &step].concat()));
            progress.set_evidence(lesson, &step, &evidence.unwrap_or_default());
        }
        progress
    }
}
