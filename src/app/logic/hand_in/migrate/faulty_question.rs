//! Compensates for one question whose correct answer was not offered in releases up to 0.4. Both answers that
//! were offered earn the point.

use crate::Progress;

/// The ID of the lesson with a faulty question. Up to release 0.4, its choices did not include the correct
/// answer.
pub const LESSON: &str = "crossed-letters";

/// The step ID of a faulty question. Up to release 0.4, its choices did not include the correct answer.
pub const STEP: &str = "which-first";

/// The faulty question's step number. Old progress records use this number, because steps had no IDs then.
const NUMBER: &str = "1";

/// The stored forms of the wrong answers that old releases offered for the faulty question. The empty string
/// covers the oldest release, which did not store answers.
const OFFERED: [&str; 3] = ["answer 1", "answer 2", ""];
const RIGHT: &str = "answer 3";

/// Returns the step index of the faulty question, if the learner answered it in an old release that offered
/// only wrong answers.
pub(crate) fn step_index(progress: &Progress) -> Option<usize> {
    progress.records(LESSON).iter().position(|step| {
        [STEP, NUMBER].contains(&step.id.as_str())
            && step.is_missed
            && !step.is_retired
            && OFFERED.contains(&progress.evidence(LESSON, &step.id))
    })
}

/// Gives the learner credit for the question that offered only wrong answers in old releases. Returns whether
/// the stored answer changed. The separate record of the first attempt is left as it is.
pub fn credit(progress: &mut Progress) -> bool {
    let Some(place) = step_index(progress) else { return false };
    progress.done(LESSON, place, Some(true));
    let has_evidence = !progress.evidence(LESSON, STEP).is_empty();
    if has_evidence {
        progress.set_evidence(LESSON, STEP, RIGHT);
    }
    has_evidence
}
