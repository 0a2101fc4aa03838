//! Checks the work in hand-ins against a course.

pub(super) mod challenges;
pub mod courses;
pub mod derived_lessons;
pub mod driver;
pub mod file_discovery;
pub(super) mod gradebook;
mod lesson_grading;
mod lone_task;
mod module_grading;
pub mod problem_set_copies;
mod record_replay;
mod task_limit;
