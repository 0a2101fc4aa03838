//! The Lab's row of buttons below the picture: the scenarios, and the way to the nodes' menus.

use lightcone_app::lab::node_menu;

use crate::kit::el::{El, button, el};
use crate::kit::words::say;
use crate::session::page::Page;
use crate::session::pictures::menus::{Menus, Target};

/// Builds the row of action buttons.
pub(super) fn actions(page: Page, menus: Menus) -> El {
    let can_run = page.can_run();
    let is_drawing = page.part(|model| model.features().follows_drawing);
    let has_menus = page.part(node_menu::is_offered);
    el("div")
        .class("lab-commands")
        .attrs(&[("role", "group"), ("aria-label", say!("actions.title"))])
        .has_by("hidden", move || !can_run.get())
        .shows(super::scenarios::scenarios(page))
        .shows(super::pin::opener(page))
        .shows_if(move || is_drawing.get(), move || super::drawing::buttons(page))
        .shows_if(move || has_menus.get(), move || vec![nodes_button(menus)])
}

/// Builds the button that lists the nodes, each of which leads to its menu.
fn nodes_button(menus: Menus) -> El {
    let opener = button("opens-menu", || {})
        .attrs(&[("id", "node-actions"), ("aria-haspopup", "menu"), ("title", say!("actions.nodes-hint"))])
        .text(say!("actions.nodes"));
    let own = opener.clone();
    opener.on("click", move |_: web_sys::Event| {
        let place = own.raw().get_bounding_client_rect();
        menus.open(Target::Nodes, place.left(), place.bottom() + 6.0);
    })
}
