//! Which course each hand-in is graded against: the one that it names, or the grader's.

use lightcone_course::lesson::{id_of, syllabus};
use lightcone_words::controls::printable;
use lightcone_words::say;

use super::editions::Edition;
use super::{Gradebook, HandIn, Row};

/// How many releases saved files that name no course. A later one with the same steps cannot be their origin.
const UNNAMED_RELEASES: usize = 3;

/// The course that a hand-in names.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NamedCourse {
    /// Its title; empty unless it is an assignment.
    pub title: String,
    /// The id of each lesson, and the fingerprint of the edition that the page counted; empty if the lesson did not load.
    pub lessons: Vec<(String, String)>,
}

/// A course to grade against.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GradedCourse {
    /// Its title; empty unless it is an assignment.
    pub title: String,
    /// The ids of its lessons.
    pub lessons: Vec<&'static str>,
}

/// Which hand-ins the grader's course applies to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// All: the teacher has given it.
    All,
    /// Those that name no course.
    Unnamed,
    /// The same, without the lessons that came after a hand-in's release: it is the built-in course.
    BuiltIn,
}

impl NamedCourse {
    /// Whether it has other lessons than a course. A title may be translated or corrected.
    pub fn differs_from(&self, course: &GradedCourse) -> bool {
        self.lessons.len() != course.lessons.len()
            || self.lessons.iter().any(|(id, _)| !course.lessons.contains(&id.as_str()))
    }
}

/// A course's title and length, in words.
pub fn course_name(title: &str, n: usize) -> String {
    if title.is_empty() {
        say!("grade.untitled", n)
    } else {
        say!("grade.titled", title = printable(title), n)
    }
}

impl HandIn {
    /// For a file that names no course: the newest release whose steps all its built-in lessons have.
    pub(super) fn release(&self) -> Option<usize> {
        let built_in = || self.progress.lessons().filter(|id| syllabus::find(id).is_some());
        built_in().next().filter(|_| self.course.is_none())?;
        let fits = |release, id| {
            Edition::of_release(release, id).is_some_and(|edition| self.progress.has_steps_of(id, edition))
        };
        (0..UNNAMED_RELEASES).rfind(|release| built_in().all(|id| fits(*release, id)))
    }
}

impl Row {
    /// The course that its file names.
    #[doc(hidden)]
    pub fn named_course(&self) -> Option<&NamedCourse> {
        self.hand_in.as_ref().ok()?.course.as_ref()
    }

    /// The title of the course that it is graded against, for one line; may be empty.
    #[doc(hidden)]
    pub fn course_title(&self) -> String {
        self.course.as_ref().map(|course| printable(&course.title).into_owned()).unwrap_or_default()
    }

    pub(super) fn is_set(&self, lesson: &str) -> bool {
        self.course.as_ref().is_none_or(|course| course.lessons.contains(&lesson))
    }
}

impl Gradebook {
    /// Gives each file its course. Returns the lessons to grade: of those that only files name, the ones that are `at_hand`.
    #[doc(hidden)]
    pub fn assign(
        &mut self,
        own: &GradedCourse,
        scope: Scope,
        at_hand: &dyn Fn(&str) -> bool,
    ) -> Vec<&'static str> {
        let mut all = Vec::new();
        self.is_assignment = true;
        for row in &mut self.rows {
            let Ok(work) = &row.hand_in else { continue };
            let mut course = own.clone();
            if let Some(named) = work.course.as_ref().filter(|_| scope != Scope::All) {
                course.title.clone_from(&named.title);
                course.lessons = named.lessons.iter().map(|(id, _)| id_of(id)).collect();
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

    /// The same files without their results.
    #[doc(hidden)]
    pub fn ungraded(&self) -> Self {
        let rows = self.rows.iter().map(|row| Row::new(row.file.clone(), row.hand_in.clone())).collect();
        Self { rows, skipped: self.skipped.clone(), ..Self::default() }
    }
}
