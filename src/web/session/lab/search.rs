//! *Find a failure*: its start, and its place above the diagram. The search itself is loaded on demand.

pub(crate) mod content;
pub(crate) mod trials;

use lightcone_app::lab::search::request;
use web_sys::KeyboardEvent;

use crate::kit::dom;
use crate::kit::double_tap::once;
use crate::kit::el::{El, button, el};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::on_demand::EXTRAS;
use crate::session::page::Page;

/// Starts a search for a failure of the property with this ID, or of any for `None`.
pub(super) fn start(page: Page, property: Option<&str>) {
    leave_focus();
    page.change(|model| request::start(model, property));
}

/// Moves the focus to *What if…*, because the properties and the search's own buttons are about to be replaced.
pub(super) fn leave_focus() {
    if let Some(opener) = dom::by_id(super::safeguards::BUTTON_ID) {
        dom::focus_in_place(&opener);
    }
}

/// Builds the notice above the diagram, which shows the search's progress and then its report.
pub(super) fn notice(page: Page) -> El {
    let state = page.part(|model| (request::pending(model), request::report(model).is_some()));
    let cancel = move || {
        if page.read(request::pending).is_some() {
            page.change(request::close);
        }
    };
    dom::listen_while_shown(&window(), "keydown", move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            cancel();
        }
    });
    // The model must not change while views are being replaced.
    on_cleanup(move || queue_microtask(cancel));
    let content = move || match state.get() {
        (Some(request), _) => match EXTRAS.get() {
            Some(extras) => untrack(|| (extras.search)(page, request)),
            None => vec![el("p").text(say!("searching.loading")), close_button(page, say!("ask.cancel"))],
        },
        (None, true) => EXTRAS.view(|extras| (extras.search_report)(page)),
        (None, false) => Vec::new(),
    };
    el("div").class("stage-search").attr("aria-live", "polite").shows(content)
}

/// Builds the button that cancels the search, or dismisses its report.
fn close_button(page: Page, name: &str) -> El {
    let close = move || {
        leave_focus();
        page.change(request::close);
    };
    once(button("to-why", close)).text(name)
}
