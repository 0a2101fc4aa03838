//! Saves unfinished answers in browser storage.
//!
//! Each tab prefers its own copy, so that two tabs on the same problem do not pick up each other's work.

use lightcone_analysis::practice::Problem;
use lightcone_app::practice::Attempt;

use crate::kit::el::follow;
use crate::kit::prelude::*;
use crate::kit::storage;

/// Restores the unfinished answer saved under `name`, if any, and saves every later change.
pub(super) fn resume(problem: Problem, name: &str) -> RwSignal<Attempt> {
    let (mut attempt, setting) = (Attempt::new(problem), format!("unfinished-{name}"));
    let stored = storage::of_tab(&setting).or_else(|| storage::setting(&setting));
    if let Some(answer) = stored.and_then(|text| attempt.problem.read_answer(&text)) {
        attempt.set_answer(answer);
    }
    let mut known = attempt.answer.to_text();
    let attempt = RwSignal::new(attempt);
    follow(move || {
        let (text, is_right) = attempt.with(|it| (it.answer.to_text(), it.verdict() == Some(true)));
        if text != known {
            storage::set_of_tab(&setting, &text);
            storage::set_setting(&setting, &text);
            known = text;
        }
        if is_right {
            storage::forget_setting(&setting);
        }
    });
    attempt
}
