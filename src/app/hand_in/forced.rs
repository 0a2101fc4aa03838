//! The question whose right answer the pages up to release 0.4 did not offer. Either answer that they offered earns its point.

use crate::Progress;

/// The id of its lesson.
pub const LESSON: &str = "crossed-letters";

/// The id of its step.
pub const STEP: &str = "which-first";

/// Its number, from before steps had ids.
const NUMBER: &str = "1";

/// The evidence of those answers. The oldest page kept none.
const OFFERED: [&str; 3] = ["answer 1", "answer 2", ""];
const RIGHT: &str = "answer 3";

/// The place of the step, if it has such an answer.
pub(super) fn place(progress: &Progress) -> Option<usize> {
    progress.records(LESSON).iter().position(|step| {
        [STEP, NUMBER].contains(&step.id.as_str())
            && step.is_missed
            && !step.is_retired
            && OFFERED.contains(&progress.evidence(LESSON, &step.id))
    })
}

/// Makes that answer right in work from such a page, and says whether the evidence has changed. The first answer stays.
pub fn credit(progress: &mut Progress) -> bool {
    let Some(place) = place(progress) else { return false };
    progress.done(LESSON, place, Some(true));
    let has_evidence = !progress.evidence(LESSON, STEP).is_empty();
    if has_evidence {
        progress.set_evidence(LESSON, STEP, RIGHT);
    }
    has_evidence
}
