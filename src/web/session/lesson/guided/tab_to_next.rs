//! Leads the keyboard from a picture in which a task has just been solved to *Next*. The focus itself stays, because
//! the learner may still be adjusting their solution with the arrow keys. It also leads there from the heading of a
//! lesson's summary, past the summary's links.

use std::cell::Cell;
use std::rc::Rc;

use lightcone_app::{Model, Phase};
use lightcone_course::lesson::Task;
use web_sys::KeyboardEvent;

use crate::kit::dom;
use crate::kit::el::follow;
use crate::kit::prelude::*;
use crate::session::page::Page;

const NEXT: &str = ":is(.step-ways, .task-ways) > .next";

/// The places in which Tab keeps its meaning: they are close to *Next*, or have a focus order of their own.
const ELSEWHERE: &str = ".say, .task-panel, .site-header, dialog, [role=menu]";

/// Makes the first Tab after a task is solved, or after a summary is opened, go to *Next*.
pub(super) fn watch(page: Page) {
    let state = page.part(|model| {
        let guide = model.guide();
        // A puzzle moves the focus itself.
        let is_task = guide.task().is_goal() && !matches!(guide.task(), Task::Puzzle(_));
        (
            (model.lesson_id(), guide.step),
            is_task.then_some(guide.phase == Phase::Answered),
            is_summary(model),
        )
    });
    let is_due = Rc::new(Cell::new(false));
    let (set_due, mut before) = (Rc::clone(&is_due), None);
    follow(move || {
        let (step, is_solved, is_at_summary) = state.get();
        let was_open = before.replace((step, is_solved)) == Some((step, Some(false)));
        set_due.set(is_at_summary || was_open && is_solved == Some(true));
    });
    dom::listen(&document(), "keydown", move |event: KeyboardEvent| {
        if event.key() != "Tab" || !is_due.replace(false) || event.shift_key() || event.default_prevented() {
            return;
        }
        let focused = document().active_element();
        let is_far = match page.read(is_summary) {
            true => focused.is_some_and(|it| it.id() == "step-heading"),
            false => focused.is_none_or(|it| matches!(it.closest(ELSEWHERE), Ok(None))),
        };
        if is_far && let Ok(Some(next)) = document().query_selector(NEXT) {
            event.prevent_default();
            dom::focus(&next);
        }
    });
}

fn is_summary(model: &Model) -> bool {
    let guide = model.guide();
    matches!(guide.task(), Task::Text) && guide.step + 1 == guide.ids().all().len()
}
