//! Limits the Lab tasks that a hand-in can make the grader load. A task needs no file, so anybody can invent more.

use lightcone_course::lesson::id_of;
use lightcone_words::say;

use super::courses::{GradedCourse, Scope};
use crate::logic::address::task_link;
use crate::logic::hand_in::{Gradebook, Row};

/// The maximum number of teachers' tasks that a file may add to the grader's course.
const MAX_TASKS: usize = 50;

impl Gradebook {
    /// Refuses each file that would be graded against too many tasks outside the grader's course, `own`.
    pub(super) fn limit_tasks(&mut self, own: &GradedCourse, scope: Scope) {
        if scope == Scope::All {
            return;
        }
        let is_added = |id: &&str| {
            task_link::is_task(id) && !task_link::BUILT_IN.contains(id) && !own.lessons.contains(id)
        };
        for row in &mut self.rows {
            let Some(course) = row.named_course() else { continue };
            // The grader normalises IDs, so the file's spelling must not matter here either.
            if course.lessons.iter().map(|(id, _)| id_of(id)).filter(is_added).count() > MAX_TASKS {
                *row = Row::new(row.file.clone(), Err(say!("hand-in.too-many-tasks", most = MAX_TASKS)));
            }
        }
    }
}
