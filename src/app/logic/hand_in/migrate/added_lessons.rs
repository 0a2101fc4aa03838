//! Lessons added to the built-in course after a learner started it. They must not lower the learner's
//! existing result.

use lightcone_course::lesson::{retired, syllabus};

use crate::Progress;
use crate::logic::hand_in::points::Tasks;
use crate::state::stored::editions::Edition;

/// Returns the IDs of the lessons added to the built-in course since the learner started it.
pub fn lessons(progress: &Progress) -> Vec<&'static str> {
    // Work on an unchanged lesson could be recent, so it does not show when the learner started.
    let release_of = |lesson: &str| {
        let (oldest, (_, present)) = (progress.editions(lesson).last()?, Tasks::built_in(lesson)?);
        (oldest.fingerprint() != present).then_some(oldest.release)
    };
    let Some(release) = progress.lessons().filter_map(release_of).min() else { return Vec::new() };
    syllabus::topics().map(|topic| topic.id).filter(|id| Edition::of_release(release, id).is_none()).collect()
}

/// Returns the lessons that do not count towards the learner's score yet. They were added after the learner
/// began the course, and have not been attempted. Work on a step that was moved there from another lesson is
/// not an attempt.
pub fn uncounted(progress: &Progress) -> Vec<&'static str> {
    let is_attempted = |lesson: &str, step: &str| {
        !progress.evidence(lesson, step).is_empty() && retired::moves().all(|(_, to)| to != (lesson, step))
    };
    let mut all = lessons(progress);
    all.retain(|lesson| !progress.steps(lesson).iter().any(|step| is_attempted(lesson, step)));
    all
}
