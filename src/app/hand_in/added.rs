//! Lessons that joined the built-in course after a learner began it. They must not lower a result that the learner had.

use lightcone_course::lesson::{retired, syllabus};

use super::editions::Edition;
use super::points::Tasks;
use crate::Progress;

/// The ids of those lessons.
pub fn lessons(progress: &Progress) -> Vec<&'static str> {
    // Work on a lesson that has not changed since may be of today.
    let release_of = |lesson: &str| {
        let (oldest, (_, present)) = (progress.editions(lesson).last()?, Tasks::built_in(lesson)?);
        (oldest.fingerprint() != present).then_some(oldest.release)
    };
    let Some(release) = progress.lessons().filter_map(release_of).min() else { return Vec::new() };
    syllabus::topics().map(|topic| topic.id).filter(|id| Edition::of_release(release, id).is_none()).collect()
}

/// Those of them that do not count yet, since the learner has attempted none of their tasks. A step that moved there is none.
pub fn uncounted(progress: &Progress) -> Vec<&'static str> {
    let is_attempted = |lesson: &str, step: &str| {
        !progress.evidence(lesson, step).is_empty() && retired::moves().all(|(_, to)| to != (lesson, step))
    };
    let mut all = lessons(progress);
    all.retain(|lesson| !progress.steps(lesson).iter().any(|step| is_attempted(lesson, step)));
    all
}
