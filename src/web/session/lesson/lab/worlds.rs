//! Compares the records that were observed in a scene's alternative worlds. Each world has a button that
//! reveals what really happened.
//!
//! Must not depend on what is revealed.

use lightcone_app::screen::{self, WorldRow};
use lightcone_app::{Msg, ViewAs};

use crate::kit::el::{El, button, el};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;

/// Builds a panel that compares what was observed in each of the scene's alternative courses of events
/// (worlds). It is empty if the scene has none.
pub(super) fn worlds(page: Page) -> Vec<El> {
    let all = page.slow_part(screen::worlds);
    let has_worlds = Memo::new(move || all.with(Option::is_some));
    let rows = move || all.with(|all| all.as_ref().map(|all| all.rows.clone()).unwrap_or_default());
    let says = move || all.with(|all| all.as_ref().map(|all| all.says.clone()).unwrap_or_default());
    let card = move || {
        let card = el("div")
            .class("card")
            .child(el("h2").text(say!("worlds.one-record-seven-worlds")))
            .child(el("p").attr("role", "status").text_by(says))
            .child(el("ul").class("records").each(rows, |row| row.name.clone(), move |row| world(page, row)));
        vec![card]
    };
    vec![el("div").shows_if(move || has_worlds.get(), card)]
}

/// Builds the row for one alternative course of events (world). It shows what was observed there, and has a
/// button that reveals what really happened.
fn world(page: Page, row: RwSignal<WorldRow>) -> El {
    let name = row.with_untracked(|row| row.name.clone());
    let truth = Memo::new(move || row.with(|row| row.truth.clone()));
    let lift = move || {
        // Only the outside observer can see what really happened.
        page.send(Msg::ViewAs(ViewAs::Outside));
        page.send(Msg::Lanes(row.with_untracked(|row| row.lanes.clone())));
    };
    let label = say!("worlds.lift-the-lid-of", name);
    el("li")
        .class_by("differs", move || row.with(|row| !row.is_like_first))
        .child(el("b").text(&name))
        .child(el("code").text_by(move || row.with(|row| row.record.clone())))
        .shows(move || match truth.get() {
            Some(truth) => vec![el("p").text(&truth)],
            None => vec![button("", lift).attr("aria-label", &label).text(say!("worlds.lift-the-lid"))],
        })
}
