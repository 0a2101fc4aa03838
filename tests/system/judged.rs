//! Submissions that are judged once, however many tests make them.

use lightcone::app::{Model, screen};
use lightcone::scenes::RunSpec;
use lightcone_course::challenge::{self, Outcome};

use crate::memo::Memo;

/// The outcome on one thread.
pub fn outcome(first: &RunSpec) -> Outcome {
    static OUTCOMES: Memo<Outcome> = Memo::new();
    OUTCOMES.get(screen::run_link(first.clone()), || challenge::submit(first, Some(1)))
}

/// Submits the text on screen, and hands the outcome back as the page's workers do.
pub fn submit(model: &mut Model) {
    model.submit();
    if let Some(first) = model.submitted().cloned() {
        model.judge_submission(first.program().expect("a text"), outcome(&first));
    }
}
