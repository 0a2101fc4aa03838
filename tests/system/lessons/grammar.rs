//! The rules of play that are the same in every lesson.

use lightcone::scenes::lesson::StepKind;

use super::walk::{At, Walked};

/// The most beats that a learner watches in a row.
const MAX_BEATS: usize = 4;

/// The linter checks their marks.
pub fn a_fix_offers_three_or_four_lines(at: At<'_>) -> Option<String> {
    let own = at.moment().own_mend()?.program();
    at.lesson.count();
    let offers = &at.staging.offers;
    let has_own = offers.iter().any(|offer| offer.is_right && Some(offer.program.as_str()) == own);
    (!(3..=4).contains(&offers.len()) || !has_own)
        .then(|| "offer three or four lines in `mend choices`, with that of the `mend` block".to_owned())
}

/// A step in which the learner only watches is one more beat, unless it ends the lesson.
pub fn the_learner_acts_after_four_beats_at_most(Walked { staged, .. }: &Walked) -> Vec<String> {
    let (mut failed, mut watched) = (Vec::new(), 0);
    for (place, (step, staging)) in staged.lesson.steps.iter().zip(&staged.staging).enumerate() {
        let has_control = step.moment.as_ref().is_some_and(|moment| {
            !moment.controls.is_empty() || !moment.flips.is_empty() || !moment.quiz.is_empty()
        });
        let acts = !matches!(staged.kind(place), StepKind::Text | StepKind::Question | StepKind::Figure)
            || !step.choices.is_empty()
            || step.exercise.is_some()
            || has_control;
        watched += staging.beats.len() + usize::from(!acts && staging.ends_on.is_none());
        if watched > MAX_BEATS {
            failed.push(format!("{watched} beats in a row, up to {}", staged.ids.all()[place]));
        }
        if acts {
            watched = 0;
        }
    }
    failed
}
