//! Keeps this tab's progress up to date with what the learner does in other tabs.

use lightcone_app::{Model, Phase, restore_solution, save_attempt};

use crate::kit::el::follow;
use crate::kit::prelude::*;
use crate::kit::storage;
use crate::session::page::{Page, solved};

/// Installs an effect that takes over the results that other tabs store.
pub(super) fn watch(page: Page) {
    let mut is_first = true;
    follow(move || {
        storage::track_other_tabs();
        if !std::mem::take(&mut is_first) {
            untrack(|| adopt(page));
        }
    });
}

fn adopt(page: Page) {
    let exercises = solved::stored();
    if page.solved.with_untracked(|known| exercises.iter().any(|id| !known.contains(id))) {
        page.solved.set(exercises);
    }
    let mut progress = page.read(|model| model.guide().progress.clone());
    progress.adopt(&super::stored_progress());
    // Any change saves the session, which would run the effect in the other tab, and so on without end.
    if page.read(|model| model.guide().progress == progress) {
        return;
    }
    // A lecture or an embedding page must keep the unsolved task.
    let is_own_work = !page.is_embedded && !page.is_lecture();
    page.change(|model| {
        let had_point = has_point(model);
        model.remember(progress);
        if is_own_work && !had_point && has_point(model) && is_untried_goal(model) {
            restore_solution(model);
        }
    });
}

fn has_point(model: &Model) -> bool {
    model.guide().progress.has_point(model.lesson_id(), model.guide().step_id())
}

fn is_untried_goal(model: &Model) -> bool {
    model.guide().phase == Phase::Asked && save_attempt(model).is_some_and(|changes| changes.is_empty())
}
