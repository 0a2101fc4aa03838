//! Hand-ins for a [task](task_link) that was opened outside any course that lists it. Such a file names the task as
//! its whole course. It keeps the learner's other graded work, so it still earns its grade in any course that a teacher gives.

use lightcone_course::lesson::{Lesson, id_of};
use lightcone_words::say;

use super::courses::{GradedCourse, NamedCourse};
use crate::logic::address::{link, task_link};
use crate::logic::hand_in::points::Tasks;
use crate::logic::hand_in::{Gradebook, HandIn, Row};

impl GradedCourse {
    /// Returns the course that consists of one task, given its link or its ID.
    ///
    /// # Errors
    /// Fails if `link` does not lead to a task.
    pub fn of_task(link: &str) -> Result<Self, String> {
        let link = link::without_punctuation(link.trim());
        let address = link.split_once('#').map_or(link, |(_, fragment)| fragment).trim();
        let (address, texts) = task_link::texts::split(address);
        let id = address.split_once('/').map_or(address, |(id, _step)| id);
        if !task_link::is_task(id) {
            return Err(say!("assignment.no-task").to_owned());
        }
        Ok(Self { lessons: vec![id_of(id)], texts, ..Self::default() })
    }

    /// Returns the ID of the task, if the course is nothing else.
    pub(crate) fn task(&self) -> Option<&str> {
        match self.lessons[..] {
            [id] if self.module.is_none() && task_link::is_task(id) => Some(id),
            _ => None,
        }
    }
}

impl HandIn {
    /// Names `task` as the whole course of this hand-in.
    pub fn set_lone_task(&mut self, task: &Lesson) {
        let fingerprint = Tasks::new(task).counted_fingerprint(&self.progress);
        let lessons = vec![(task.id.to_owned(), fingerprint)];
        self.course = Some(NamedCourse { title: task.title.clone(), lessons });
        self.module = None;
    }
}

impl Row {
    /// Returns the ID of the task that the file names as its whole course, if any.
    pub fn lone_task(&self) -> Option<&str> {
        let work = self.hand_in.as_ref().ok()?;
        match &work.course.as_ref()?.lessons[..] {
            [(id, _)] if work.module.is_none() && task_link::is_task(id) => Some(id),
            _ => None,
        }
    }

    /// Returns the [lone task](Self::lone_task) if the file is graded against it, and not against a teacher's course.
    pub(crate) fn own_task(&self) -> Option<&str> {
        self.lone_task().filter(|_| self.has_own_course)
    }

    /// Returns the task that the file is graded against, if its course is nothing else.
    pub(crate) fn assigned_task(&self) -> Option<&str> {
        self.course.as_ref()?.task()
    }

    /// Returns whether the file was handed in for a task that counts towards the grade in its course.
    pub(crate) fn is_for_assigned_task(&self) -> bool {
        self.course.as_ref().zip(self.lone_task()).is_some_and(|(course, id)| course.lessons.contains(&id))
    }
}

impl Gradebook {
    /// Returns whether a file is graded against a task that it chose for itself.
    pub fn has_own_tasks(&self) -> bool {
        self.rows.iter().any(|row| row.own_task().is_some())
    }

    /// Returns the task that every readable file is graded against by its own choice, if there is one.
    fn common_task(&self) -> Option<&str> {
        let mut tasks = self.rows.iter().filter(|row| row.hand_in.is_ok()).map(Row::own_task);
        let first = tasks.next()??;
        tasks.all(|task| task == Some(first)).then_some(first)
    }

    /// Returns the task that `row` chose for itself, unless all files agree on it. A learner can set an easier task.
    pub(crate) fn disputed_task<'r>(&self, row: &'r Row) -> Option<&'r str> {
        row.own_task().filter(|_| self.common_task().is_none())
    }
}
