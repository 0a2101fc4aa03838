//! The *Rule* button, and the rule panel's place in the stage. The panel's content is loaded on demand.

pub(super) mod code;
pub(crate) mod content;
pub(crate) mod editor;
pub(super) mod state;
mod strike;

use lightcone_app::Model;
use lightcone_app::lab::rules::panel;
use lightcone_app::lab::{dots, protocol};
use lightcone_app::storage_keys::RULE_CLOSED;

use crate::kit::el::{El, button, el, follow};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::split::SplitPoint;
use crate::kit::words::say;
use crate::kit::{dom, storage};
use crate::session::on_demand;
use crate::session::page::Page;

/// The windows in which `rule.css` puts the panel beside the diagram.
const WIDE: &str = "(width > 900px)";
/// The element ID of the *Rule* button.
const BUTTON_ID: &str = "to-rule";

/// Returns a view of the *Rule* button, which only protocols have.
pub(super) fn toggle(page: Page) -> impl Fn() -> Vec<El> {
    let (is_offered, is_shown) = (page.part(panel::is_offered), page.part(panel::is_shown));
    let flip =
        |model: &mut Model| if panel::is_shown(model) { panel::close(model) } else { panel::open(model) };
    let toggle = move || {
        button("to-rule", move || page.change(flip))
            .attrs(&[("id", BUTTON_ID), ("title", say!("rule.hint"))])
            .flag_by("aria-pressed", move || is_shown.get())
            .text(say!("rule.title"))
    };
    move || Vec::from_iter(is_offered.get().then(|| untrack(toggle)))
}

/// Adds the panel to `sky`, the element that holds the Lab's headline and picture.
pub(crate) fn extend(page: Page, sky: El) -> El {
    // The model must not change while the views that read it are being built.
    dom::follow_media(WIDE, move |is_wide| {
        queue_microtask(move || page.change(|model| panel::set_wide(model, is_wide)));
    });
    let is_presented = super::present::is_on(page);
    follow(move || {
        let is_presented = is_presented.get();
        queue_microtask(move || page.change(|model| panel::set_presented(model, is_presented)));
    });
    load_rules_for_headline(page);
    let is_shown = page.part(panel::is_shown);
    remember_closing(page, is_shown);
    let frame = move || {
        let content = move || on_demand::PANELS.view(|panels| (panels.rule)(page));
        let panel = el("section").class("rule-panel").attr("aria-label", say!("rule.title")).shows(content);
        // The panel's buttons may appear where the user is double-clicking a dot.
        super::predict::settle(panel.raw().clone());
        vec![panel]
    };
    sky.class_by("has-rule", move || is_shown.get()).shows_if(move || is_shown.get(), frame)
}

/// Keeps a panel that the user has closed from opening by itself after a reload.
fn remember_closing(page: Page, is_shown: Memo<bool>) {
    if storage::setting(&RULE_CLOSED).is_some() {
        queue_microtask(move || page.change(panel::keep_closed));
    }
    let is_dismissed = page.part(panel::is_dismissed);
    follow(move || match (is_dismissed.get(), is_shown.get()) {
        (true, _) => storage::set_setting(&RULE_CLOSED, "yes"),
        (false, true) => storage::forget_setting(&RULE_CLOSED),
        (false, false) => {}
    });
}

/// Loads the rules once the headline is about a step, even if the panel is closed.
fn load_rules_for_headline(page: Page) {
    let is_needed = page.part(|model| {
        panel::is_offered(model) && (!protocol::is_at_end(model) || dots::has_selection(model))
    });
    follow(move || {
        if is_needed.get() {
            SplitPoint::Panels.request();
        }
    });
}

/// Closes the panel from its own button, and keeps the keyboard's focus in the stage.
fn close(page: Page) {
    if let Some(toggle) = dom::by_id(BUTTON_ID) {
        dom::focus_in_place(&toggle);
    }
    page.change(panel::close);
}
