//! Selects the course that each hand-in is graded against: the one recorded in the file, or the grader's.

use lightcone_course::lesson::syllabus::ModuleMarker;
use lightcone_course::lesson::{id_of, syllabus};
use lightcone_words::controls::printable;
use lightcone_words::say;

use crate::logic::hand_in::{Gradebook, HandIn, Row};
use crate::state::stored::editions::{Edition, RELEASES};

/// The number of early releases whose hand-in files did not name their course. A file without a course must
/// come from one of these, even if its lesson steps also match a later release.
const UNNAMED_RELEASES: usize = 3;

/// The course recorded in a hand-in file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NamedCourse {
    /// The course's title. Empty unless the course is an assignment.
    pub title: String,
    /// The course's lessons, as `(ID, fingerprint)`. The fingerprint identifies the version of the lesson
    /// that the learner's page scored, and is empty if the lesson failed to load.
    pub lessons: Vec<(String, String)>,
}

/// The course that a hand-in is graded against.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GradedCourse {
    /// The course's title. Empty unless the course is an assignment.
    pub title: String,
    /// The IDs of the course's lessons.
    pub lessons: Vec<&'static str>,
    /// The parts of the module that the course includes, or `None` if it has only its lessons.
    pub module: Option<ModuleMarker>,
    /// Whether this is the built-in course. It includes the whole module, in the edition that the learner used.
    pub is_built_in: bool,
    /// The packed algorithms that the teacher has supplied for the course's tasks.
    pub texts: Vec<String>,
}

/// Which hand-in files are graded against the grader's course. The rest are graded against the course named
/// in the file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// The course applies to all hand-ins, because the teacher specified it.
    All,
    /// The grader's course applies only to hand-in files that do not name a course.
    Unnamed,
    /// The built-in course applies to hand-in files that do not name a course. Lessons added after the
    /// release that saved a file do not count for it.
    BuiltIn,
}

impl NamedCourse {
    /// Returns whether this is the built-in course of some release, which has no title and lists every lesson.
    pub(crate) fn is_built_in(&self) -> bool {
        let has_lessons_of = |release: usize| {
            let released =
                syllabus::topics().filter(|topic| Edition::of_release(release, topic.id).is_some());
            let mut released = released.peekable();
            released.peek().is_some()
                && released.all(|topic| self.lessons.iter().any(|(id, _)| id == topic.id))
        };
        self.title.is_empty() && (0..RELEASES.len()).any(has_lessons_of)
    }

    /// Returns whether the recorded course has different lessons from `course`. Titles are ignored, since
    /// they may be translated or corrected.
    pub fn differs_from(&self, course: &GradedCourse) -> bool {
        self.lessons.len() != course.lessons.len()
            || self.lessons.iter().any(|(id, _)| !course.lessons.contains(&id.as_str()))
    }
}

/// Describes a course by its title and the numbers of lessons and Lab tasks among its `ids`.
pub fn course_name(title: &str, ids: &[&str]) -> String {
    let tasks = ids.iter().filter(|id| crate::logic::address::task_link::is_task(id)).count();
    let (title, n) = (printable(title), ids.len() - tasks);
    let mut contents = say!("grade.task-count", n = tasks);
    if n > 0 {
        contents = format!("{}, {contents}", say!("grade.lesson-count", n));
    }
    match (title.is_empty(), tasks) {
        (true, 0) => say!("grade.untitled", n),
        (false, 0) => say!("grade.titled", title, n),
        (true, _) => say!("grade.untitled-with-tasks", contents),
        (false, _) => say!("grade.titled-with-tasks", title, contents),
    }
}

impl HandIn {
    /// Guesses which release of the app saved this hand-in, if the file does not name its course. Returns the
    /// index of the newest candidate whose built-in lessons have the same steps as the file's.
    pub(crate) fn release(&self) -> Option<usize> {
        let built_in = || self.progress.lessons().filter(|id| syllabus::find(id).is_some());
        built_in().next().filter(|_| self.course.is_none())?;
        let fits = |release, id| {
            Edition::of_release(release, id).is_some_and(|edition| self.progress.has_steps_of(id, edition))
        };
        (0..UNNAMED_RELEASES).rfind(|release| built_in().all(|id| fits(*release, id)))
    }
}

impl Row {
    /// Returns the course recorded in the hand-in file, if any.
    pub fn named_course(&self) -> Option<&NamedCourse> {
        self.hand_in.as_ref().ok()?.course.as_ref()
    }

    /// Returns the title of the course that this hand-in is graded against, as a single printable line. May
    /// be empty.
    pub fn course_title(&self) -> String {
        self.course.as_ref().map(|course| printable(&course.title).into_owned()).unwrap_or_default()
    }

    /// Returns whether the file records other lessons or other parts of the module than `course` has.
    pub fn names_other_course(&self, course: &GradedCourse) -> bool {
        self.named_course().is_some_and(|named| named.differs_from(course)) || self.names_other_module(course)
    }

    pub(crate) fn names_other_module(&self, course: &GradedCourse) -> bool {
        let differs = |work: &HandIn| work.course.is_some() && work.module != course.module;
        !course.is_built_in && self.hand_in.as_ref().is_ok_and(differs)
    }

    pub(crate) fn is_assigned(&self, lesson: &str) -> bool {
        self.course.as_ref().is_none_or(|course| course.lessons.contains(&lesson))
    }
}

impl Gradebook {
    /// Chooses the course that each hand-in is graded against, and returns the IDs of all lessons to grade.
    /// `own` is the grader's course. Any other lesson is included only if `at_hand` reports it as available.
    pub(super) fn assign(
        &mut self,
        own: &GradedCourse,
        scope: Scope,
        at_hand: &dyn Fn(&str) -> bool,
    ) -> Vec<&'static str> {
        let mut all = Vec::new();
        self.is_assignment = true;
        self.has_teachers_course = scope != Scope::BuiltIn;
        for row in &mut self.rows {
            let Ok(work) = &row.hand_in else { continue };
            let mut course = own.clone();
            if let Some(named) = work.course.as_ref().filter(|_| scope != Scope::All) {
                row.has_own_course = scope == Scope::BuiltIn || row.names_other_course(own);
                course.title.clone_from(&named.title);
                course.lessons = named.lessons.iter().map(|(id, _)| id_of(id)).collect();
                (course.module, course.is_built_in) = (work.module, named.is_built_in());
            }
            if course.is_built_in {
                // Files without a marker were saved before the second edition.
                course.module = Some(ModuleMarker::whole(work.module.map_or(1, ModuleMarker::edition)));
            }
            for id in course.lessons.iter().filter(|id| own.lessons.contains(id) || at_hand(id)) {
                if !all.contains(id) {
                    all.push(*id);
                }
            }
            if let Some(release) = row.release.filter(|_| scope == Scope::BuiltIn) {
                course
                    .lessons
                    .retain(|id| syllabus::find(id).is_none() || Edition::of_release(release, id).is_some());
            }
            self.is_assignment &= !course.title.is_empty();
            row.course = Some(course);
        }
        if self.rows.iter().all(|row| row.hand_in.is_err()) {
            self.is_assignment = !own.title.is_empty();
            all.clone_from(&own.lessons);
        }
        all
    }

    /// Returns a copy of the gradebook with the same files but no results.
    pub fn ungraded(&self) -> Self {
        let rows = self.rows.iter().map(|row| Row::new(row.file.clone(), row.hand_in.clone())).collect();
        Self { rows, skipped: self.skipped.clone(), ..Self::default() }
    }

    /// Returns the files of this gradebook followed by those of `other`, without results. Work that both have is
    /// included once.
    pub fn joined_with(&self, other: &Self) -> Self {
        let (mut book, mut more) = (self.ungraded(), other.ungraded());
        more.rows.retain(|row| !self.has_file(row));
        more.skipped.retain(|file| !self.skipped.contains(file));
        book.rows.append(&mut more.rows);
        book.skipped.append(&mut more.skipped);
        book
    }

    /// Returns whether a file with the name and contents of `row` has been added.
    pub fn has_file(&self, row: &Row) -> bool {
        self.position_of(row).is_some()
    }

    /// Returns the index of the file with the name and contents of `row`.
    pub(crate) fn position_of(&self, row: &Row) -> Option<usize> {
        self.rows.iter().position(|own| own.file == row.file && own.hand_in == row.hand_in)
    }
}
