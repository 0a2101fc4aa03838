//! Finds the grades that may be wrong because the grader's lessons are not the student's. Such a grade is
//! neither shown nor exported.

use lightcone_words::say;

use super::module_report::Metric;
use crate::logic::address::task_link;
use crate::logic::hand_in::weights::Weights;
use crate::logic::hand_in::{Gradebook, Row, derived_lessons};

/// The teacher's decisions on how the files of a class become grades.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Policy {
    /// The weights of the module's metrics.
    pub weights: Weights,
    /// The IDs of the [changed lessons](Gradebook::changed_lessons) that the teacher accepts for the whole class.
    pub accepted: Vec<String>,
}

/// A lesson that the teacher edited or removed after a student had received it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChangedLesson {
    /// The lesson's ID.
    pub id: String,
    /// What accepting the change means, as the label of a check box.
    pub acceptance: String,
}

impl Row {
    /// Keeps the lessons that affect the grade. If the grade is only the module's, lessons outside it do not.
    fn counted<'a>(&self, mut lessons: Vec<&'a str>) -> Vec<&'a str> {
        if self.module().is_some() && self.added_lessons().is_empty() {
            lessons.retain(|id| self.module_lessons().contains(id));
        }
        lessons
    }

    /// Returns whether the file was saved in a course that shares no lesson with the grader's, and earns nothing.
    /// It is then another assignment's file, and a grade of 0 would block the right one.
    pub(super) fn is_for_another_course(&self) -> bool {
        let Some(named) = self.named_course() else { return false };
        let tasks = self.module().map_or(0, |report| report.score(Metric::Tasks).count);
        !named.lessons.is_empty()
            && named.lessons.iter().all(|(id, _)| !self.is_assigned(id))
            && self.points() + tasks == 0
    }

    fn edited_lessons(&self) -> Vec<&str> {
        self.counted(self.mismatched.clone())
    }

    /// Returns the teacher's own lessons that the file names, but the grader's course lacks.
    fn removed_lessons(&self) -> Vec<&str> {
        let Some(named) = self.named_course() else { return Vec::new() };
        let mut lessons = Vec::from_iter(named.lessons.iter().map(|(id, _)| id.as_str()));
        lessons.retain(|id| !self.is_assigned(id) && !derived_lessons::is_built_in(id));
        if lessons.is_empty() || self.has_own_course || named.is_built_in() || self.is_for_another_course() {
            return Vec::new();
        }
        self.counted(lessons)
    }
}

impl Gradebook {
    /// Returns the lessons of the course of `row` that were not graded, because the grader lacks their files.
    pub(super) fn absent_lessons(&self, row: &Row) -> Vec<&'static str> {
        let assigned = row.course.iter().flat_map(|course| &course.lessons);
        assigned.copied().filter(|id| !self.lessons.contains(id)).collect()
    }

    /// Returns the lessons whose change withholds a grade until the teacher accepts it.
    pub fn changed_lessons(&self) -> Vec<ChangedLesson> {
        let mut all = Vec::<ChangedLesson>::new();
        let mut add = |id: &str, acceptance: String| {
            if all.iter().all(|known| known.id != id) {
                all.push(ChangedLesson { id: id.to_owned(), acceptance });
            }
        };
        for row in &self.rows {
            for id in row.edited_lessons() {
                add(id, say!("doubt.accept-edited", lesson = self.name_lessons(&[id])));
            }
            for id in row.removed_lessons() {
                add(id, say!("doubt.accept-removed", lesson = id));
            }
        }
        all
    }

    /// Returns why the grade of `row` may be wrong, with the remedy, or `None` if it can be trusted.
    pub(super) fn doubt(&self, row: &Row, policy: &Policy) -> Option<String> {
        let absent = row.counted(self.absent_lessons(row));
        let (mut edited, mut removed) = (row.edited_lessons(), row.removed_lessons());
        for lessons in [&mut edited, &mut removed] {
            lessons.retain(|id| policy.accepted.iter().all(|accepted| accepted != id));
        }
        if let Some(id) = self.disputed_task(row) {
            Some(say!("doubt.disputed-task", task = self.name_lessons(&[id])))
        } else if row.is_for_another_course() {
            Some(match row.lone_task() {
                Some(id) if row.assigned_task().is_some() => say!("doubt.not-the-task", id),
                Some(id) => say!("doubt.another-task", id),
                None => say!("doubt.another-course").to_owned(),
            })
        } else if !absent.is_empty() && absent.iter().all(|id| task_link::needs_text(id)) {
            Some(say!("grade.absent-texts", ids = self.name_lessons(&absent)))
        } else if !absent.is_empty() {
            Some(say!("doubt.absent", ids = self.name_lessons(&absent)))
        } else if !removed.is_empty() {
            Some(say!("doubt.removed", ids = self.name_lessons(&removed)))
        } else if !edited.is_empty() {
            Some(say!("doubt.edited", ids = self.name_lessons(&edited)))
        } else {
            None
        }
    }
}
