//! Compensates for one question whose correct answer was not offered in releases up to 0.4. Both answers that
//! were offered earn the point.

use crate::Progress;

/// The ID of the lesson with the question whose correct answer old releases did not offer.
pub const LESSON: &str = "crossed-letters";

/// The step ID of the question whose correct answer old releases did not offer.
pub const STEP: &str = "which-first";

/// The affected step's number, which identified it before steps had IDs.
const NUMBER: &str = "1";

/// The evidence strings of the answers that old releases offered. The oldest release stored no evidence.
const OFFERED: [&str; 3] = ["answer 1", "answer 2", ""];
const RIGHT: &str = "answer 3";

/// Returns the index of the affected step, if the learner gave one of the wrong answers that old releases
/// offered.
pub(super) fn step_index(progress: &Progress) -> Option<usize> {
    progress.records(LESSON).iter().position(|step| {
        [STEP, NUMBER].contains(&step.id.as_str())
            && step.is_missed
            && !step.is_retired
            && OFFERED.contains(&progress.evidence(LESSON, &step.id))
    })
}

/// Marks the forced wrong answer as correct in work from an old release. Returns whether the evidence
/// changed. The recorded first answer is left as it is.
pub fn credit(progress: &mut Progress) -> bool {
    let Some(place) = step_index(progress) else { return false };
    progress.done(LESSON, place, Some(true));
    let has_evidence = !progress.evidence(LESSON, STEP).is_empty();
    if has_evidence {
        progress.set_evidence(LESSON, STEP, RIGHT);
    }
    has_evidence
}
