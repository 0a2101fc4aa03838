//! Protects the grading report, which exists only in memory: asks before the page is left, and grades its hand-ins
//! again when a missing lesson is dropped on it.

use std::cell::RefCell;

use lightcone_app::hand_in::Gradebook;
use lightcone_app::hand_in::courses::{GradedCourse, Scope};
use wasm_bindgen_futures::spawn_local;
use web_sys::Event;

use super::hand_in::{Against, grade_book};
use crate::kit::dom;
use crate::kit::prelude::*;
use crate::kit::replacing::{Replacement, permit};
use crate::session::page::Page;
use crate::session::page::grading::{Grading, Report};
use crate::shell::library::lent::{self, Lent};

thread_local! {
    /// The hand-ins of the latest request, which may have stopped without a report.
    static LATEST: RefCell<Option<Gradebook>> = const { RefCell::new(None) };
}

/// Records that `book` is about to be graded.
pub(super) fn note(page: Page, book: &Gradebook) {
    let is_first = LATEST.replace(Some(book.ungraded())).is_none();
    if is_first {
        dom::listen(&window(), "beforeunload", move |event: Event| {
            if page.last_report.with_untracked(Option::is_some) {
                permit(Replacement::LeaveReport(&event));
            }
        });
    }
}

/// Adds `files` to those of the open report, and grades its hand-ins again. Returns `false` if no report is open.
pub(super) fn add(page: Page, files: Lent) -> bool {
    if !matches!(document().query_selector("#hand-in[open]"), Ok(Some(_))) {
        return false;
    }
    let (book, earlier, against) = match page.grading.get_untracked() {
        Grading::Idle => return false,
        Grading::Done(report) => (report.book.ungraded(), report.lent.clone(), against(page, &report)),
        Grading::Running(_) | Grading::Stopped(_) => {
            let Some(book) = LATEST.with_borrow(|it| it.as_ref().map(Gradebook::ungraded)) else {
                return false;
            };
            (book, lent::get(), Against::Usual)
        }
    };
    if files.list.is_some() || !files.lessons.is_empty() {
        // A dropped course list decides what was assigned.
        let against = if files.list.is_some() { Against::Usual } else { against };
        lent::replace(files);
        lent::add_earlier(&earlier);
        spawn_local(grade_book(page, book, against));
    }
    true
}

/// Returns what `report` was graded against.
fn against(page: Page, report: &Report) -> Against {
    if report.is_for_task {
        let task = page.gradebook_settings.with_untracked(|it| GradedCourse::of_task(&it.task_link));
        return task.map_or(Against::Usual, Against::Task);
    }
    // The report offers the scope that it did not use.
    match report.other {
        Some((Scope::All, _)) => Against::Scope(Scope::Unnamed),
        Some(_) => Against::Scope(Scope::All),
        None => Against::Usual,
    }
}
