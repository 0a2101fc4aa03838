//! When the session is stored: soon after each change, and at once when the page is left.

use std::cell::Cell;
use std::time::Duration;

use lightcone_app as app;
use lightcone_app::{Model, Msg};

use crate::kit::el::follow;
use crate::kit::prelude::*;
use crate::kit::storage::{self, Record};
use crate::kit::{dom, panic};
use crate::session::page::Page;
use crate::session::page::remark::Remark;
use crate::shell::address;

/// How long after a change the session is stored: changes in a row are stored once.
const SOON: Duration = Duration::from_millis(500);

thread_local! {
    static IS_DUE: Cell<bool> = const { Cell::new(false) };
    static WAS_SHOWN: Cell<bool> = const { Cell::new(false) };
}

/// Stores the session after a moment.
pub fn keep_soon(page: Page) {
    if !IS_DUE.replace(true) {
        let then = move || {
            if !panic::is_dead() && IS_DUE.get() {
                keep(page, false);
            }
        };
        set_timeout(then, SOON);
    }
}

/// Stores the session now.
pub fn keep(page: Page, is_closed: bool) {
    IS_DUE.set(false);
    // A visitor who has seen no lesson yet has no session, and finds the front page again.
    if !untrack(|| page.screen().is_session()) && !WAS_SHOWN.get() {
        return;
    }
    WAS_SHOWN.set(true);
    let text = page.read(app::save);
    let link = page.opened_from.get_untracked();
    if !link.is_empty() {
        storage::keep_of_link(&link, &text);
    }
    storage::keep(&link, text, is_closed);
}

/// The session as text, unless nothing was done in it yet.
pub fn text(page: Page) -> Option<String> {
    page.read(|model| {
        let model = model.session();
        let is_fresh = model.history().branches().len() == 1
            && model.trace().kept_turns() == 0
            && model.spec().tape.actions().is_empty();
        (!is_fresh).then(|| app::save(model))
    })
}

/// Puts a session that a link has replaced back in its place.
pub fn bring_back(page: Page, text: &str) {
    page.remarks.update(|remarks| remarks.retain(|remark| !remark.is_of_link()));
    if let Ok(model) = app::restore(text) {
        page.opened_from.set(String::new());
        address::forget();
        page.replace(model);
    }
}

/// Stores the session when the page is left or hidden.
pub fn watch(page: Page) {
    // The learner may leave for another screen before the session is first stored.
    follow(move || WAS_SHOWN.set(page.screen().is_session() || WAS_SHOWN.get()));
    dom::listen::<web_sys::Event>(&window(), "pagehide", move |_| keep(page, true));
    dom::listen::<web_sys::Event>(&window(), "pageshow", move |_| keep_soon(page));
    dom::listen::<web_sys::Event>(&document(), "visibilitychange", move |_| {
        if document().hidden() {
            keep(page, false);
        }
    });
}

/// The session of a record, or a remark on why it has none. A record that cannot be read is set aside.
pub fn of_record(
    record: Option<&Record>,
    bug: Option<storage::BugNote>,
    is_first_release: bool,
) -> (Option<Model>, Option<Remark>) {
    let Some(record) = record else { return (None, None) };
    let restore = if is_first_release { app::restore_first_release } else { app::restore };
    match restore(&record.text) {
        Ok(mut model) => {
            // After a bug the record may be a moment older than where the session stood.
            if let Some(bug) = bug.filter(|bug| model.position().turn < bug.turn && !model.is_moving()) {
                model.update(Msg::Seek(bug.turn));
            }
            (Some(model), None)
        }
        Err(bad) => {
            storage::set_aside(&record.text);
            (None, Some(Remark::SetAside { why: bad.to_string(), text: record.text.clone() }))
        }
    }
}
