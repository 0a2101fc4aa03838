//! Work that the browser holds and the platform's record lacks. It is kept and offered, and reported only once restored.

use std::rc::Rc;

use lightcone_app::hand_in::HandIn;
use wasm_bindgen::closure::Closure;
use wasm_bindgen_futures::spawn_local;

use super::lesson_ids;
use crate::kit::scorm::{attempt_scope, call, text};
use crate::kit::storage;
use crate::session::page::Page;
use crate::session::teach::hand_in;

/// How the settings begin that hold this attempt's work from before a launch replaced it by the record.
const UNSENT: &str = "unsent-";

/// How the settings begin that name the package of each attempt with work.
const PACKAGE: &str = "package-";

/// Notes the package of this attempt once it has work, so that a later attempt finds it.
pub(super) fn register(work: &HandIn) {
    if work.beyond(&HandIn::default(), &|_| true).is_some() {
        storage::set_setting(&format!("{PACKAGE}{}", attempt_scope()), &text("path").unwrap_or_default());
    }
}

/// Keeps what the record has displaced of the attempt's `own` work, and returns all work that may be worth offering.
pub(super) fn collect(own: &HandIn, record: &HandIn) -> Vec<HandIn> {
    let displaced = own.beyond(record, &|_| true);
    let mut all = Vec::from_iter(displaced.clone());
    all.extend(set_aside());
    if let Some(work) = displaced {
        storage::set_setting(&format!("{UNSENT}{}", js_sys::Date::now()), &work.write());
    }
    let is_of_package = |scope: &String| {
        *scope != attempt_scope() && storage::setting(&format!("{PACKAGE}{scope}")) == text("path")
    };
    // Earlier packages stored all work of a learner without an attempt.
    for scope in storage::names(PACKAGE).into_iter().filter(is_of_package).chain([String::new()]) {
        storage::in_attempt(&scope, || all.extend([hand_in::stored()].into_iter().chain(set_aside())));
    }
    all
}

fn set_aside() -> Vec<HandIn> {
    let read = |name: &String| HandIn::read(&storage::setting(&format!("{UNSENT}{name}"))?).ok();
    storage::names(UNSENT).iter().filter_map(read).collect()
}

/// Has the launch page offer what these add to the present work. `report` is called after restoring.
pub(super) async fn offer(page: Page, all: Vec<HandIn>, report: Rc<dyn Fn()>) {
    let (ids, present) = (lesson_ids().await, hand_in::collect(page));
    let mut more: Vec<HandIn> =
        all.iter().filter_map(|work| work.beyond(&present, &|id| ids.contains(&id))).collect();
    // Another text of an exercise is worth an offer only in the attempt that it was typed in, or in one without a text.
    let own = set_aside();
    for work in &mut more {
        work.programs.retain(|program| {
            let known = present.programs.iter().find(|known| known.exercise == program.exercise);
            known.is_none_or(|known| {
                known.draft.is_empty() && known.passed.is_empty() || program.is_solved && !known.is_solved
            }) || own.iter().any(|own| own.programs.contains(program))
        });
    }
    more.retain(|work| *work != HandIn::default());
    if more.is_empty() {
        return;
    }
    let restore = move || {
        spawn_local(async move {
            for work in more.into_iter().rev() {
                let kept = hand_in::restore(page, work).await;
                kept.iter().for_each(|(exercise, text)| hand_in::set_draft(exercise, text));
            }
            forget_set_aside();
            report();
        });
    };
    call("offer", &[Closure::once_into_js(restore)]);
}

fn forget_set_aside() {
    storage::names(UNSENT).iter().for_each(|name| storage::forget_setting(&format!("{UNSENT}{name}")));
}
