//! The *What if…* button, and the place of the notice about struck safeguards. Their content is loaded on demand.

pub(crate) mod content;

use lightcone_app::Model;
use lightcone_app::lab::safeguards;
use wasm_bindgen_futures::spawn_local;

use crate::kit::dom;
use crate::kit::el::{El, button, el, follow};
use crate::kit::menu::{self, menu};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::on_demand::PANELS;
use crate::session::page::Page;

/// The element ID of the *What if…* button.
pub(super) const BUTTON_ID: &str = "what-if";

/// Builds the button that lists the open protocol's safeguards, and its menu.
pub(super) fn what_if(page: Page) -> [El; 2] {
    let is_wanted = RwSignal::new(false);
    // Another text needs other trials, which must not start while the user types.
    let text = page.part(|model: &Model| lightcone_app::lab::algorithm::text(model).map(str::to_owned));
    follow(move || {
        text.with(|_| ());
        if is_wanted.get_untracked() {
            is_wanted.set(false);
        }
    });
    let list = menu(say!("what-if.title")).class("menu of-safeguards");
    let list = list.class_by("of-trials", move || text.with(Option::is_some));
    let own = list.clone();
    let items =
        move || if is_wanted.get() { PANELS.view(|panels| (panels.what_if)(page, &own)) } else { Vec::new() };
    let own = list.clone();
    let open = move || {
        if !is_wanted.get_untracked() {
            is_wanted.set(true);
        }
        let list = own.clone();
        spawn_local(async move {
            PANELS.load().await;
            dom::when_settled(move || {
                if let Some(opener) = dom::by_id(BUTTON_ID) {
                    let place = opener.get_bounding_client_rect();
                    menu::open(&list, place.left(), place.bottom() + 6.0);
                }
            });
        });
    };
    // On a phone, the menu covers its button. Elsewhere, a second click must reopen the menu that it dismisses.
    let opener = button("", open)
        .has_by("data-once", move || page.is_phone.get())
        .attrs(&[("id", BUTTON_ID), ("aria-haspopup", "menu"), ("title", say!("what-if.hint"))])
        .text(say!("what-if.open"));
    [opener, list.shows(items)]
}

/// Builds the notice above the diagram, which is empty unless a safeguard is struck.
pub(super) fn notice(page: Page) -> El {
    let is_needed = page.part(safeguards::may_be_struck);
    let content =
        move || if is_needed.get() { PANELS.view(|panels| (panels.struck)(page)) } else { Vec::new() };
    el("div").class("stage-struck").shows(content)
}
