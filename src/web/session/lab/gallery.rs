//! The simulation's title, and the gallery from which the user chooses another simulation.

use lightcone_app::lab::menu::{self, Card};
use lightcone_app::{PageMsg, Panel, Tab, lab};
use wasm_bindgen_futures::spawn_local;

use crate::kit::dialog::{head, sheet};
use crate::kit::double_tap::once;
use crate::kit::el::{El, button, el, follow, svg};
use crate::kit::prelude::*;
use crate::kit::split::SplitPoint;
use crate::kit::words::say;
use crate::kit::{dom, interpreter};
use crate::session::code::sandbox;
use crate::session::page::Page;

/// A card's id and SVG markup on each line. Drawing them here would mean running every protocol, and
/// downloading the interpreter.
const THUMBNAILS: &str = include_str!("gallery/thumbnails.txt");

/// Builds the simulation's title, with the button that opens the gallery.
pub(super) fn title(page: Page, is_open: RwSignal<bool>) -> El {
    let title = page.part(menu::title);
    let chosen = page.part(menu::chosen);
    let is_loading = page.part(menu::is_loading);
    follow(move || {
        // The lesson tab explains why the lesson failed to load.
        if is_loading.get() && page.lesson_failed.with(Option::is_some) {
            page.arrange(PageMsg::Open(Panel::Tools));
            page.arrange(PageMsg::Tab(Tab::Lesson));
        }
    });
    let opener = once(button("to-gallery", move || is_open.set(true)))
        .attrs(&[("aria-haspopup", "dialog"), ("title", say!("header.scene"))])
        .text(say!("gallery.open"));
    el("div")
        .class("scene")
        .attr_by("data-id", move || Some(chosen.get().to_owned()))
        .flag_by("aria-busy", move || is_loading.get())
        .child(el("h1").attr_by("title", move || Some(title.get())).text_by(move || title.get()))
        .child(opener)
}

/// Builds the gallery's dialog.
pub(super) fn dialog(page: Page, is_open: RwSignal<bool>) -> El {
    let content = move || {
        let cards = page.read(menu::cards);
        let list = el("ul").class("gallery-cards").children(cards.iter().map(|it| card(it, is_open)));
        let body = el("div").class("sheet-body").child(list).child(others(page, is_open));
        vec![head("lab-gallery", say!("header.scene")), body]
    };
    sheet("lab-gallery", move || is_open.get(), move || is_open.set(false), content).class("widest")
}

fn card(card: &Card, is_open: RwSignal<bool>) -> El {
    let markup = THUMBNAILS.lines().find_map(|line| line.strip_prefix(card.id)?.strip_prefix(' '));
    let thumbnail =
        svg("svg").attrs(&[("viewBox", "0 0 240 96"), ("aria-hidden", "true")]).html(markup.unwrap_or(""));
    let link = el("a")
        .attr("href", &menu::address(card.id))
        .attr("aria-current", &card.is_current.to_string())
        .on("click", move |_: web_sys::Event| {
            // Closing removes the link, so let the browser follow it first.
            set_timeout(move || _ = is_open.try_set(false), std::time::Duration::ZERO);
        })
        .children([thumbnail, el("b").text(card.title), el("span").text(card.summary)]);
    el("li").child(link)
}

/// Builds the collapsed list of all scenes and lessons.
fn others(page: Page, is_open: RwSignal<bool>) -> El {
    let chosen = page.read(menu::chosen);
    let entry = move |(id, name): (String, String)| {
        let target = id.clone();
        let open = move || {
            is_open.set(false);
            choose(page, &target);
        };
        let entry = button("link", open).attr("value", &id).attr("aria-current", &(id == chosen).to_string());
        el("li").child(entry.text(&name))
    };
    let group = move |(title, entries): menu::Group| {
        el("section").child(el("h3").text(title)).child(el("ul").children(entries.into_iter().map(entry)))
    };
    let is_unfolded = RwSignal::new(false);
    // Only the lessons' code has every scene.
    let groups = move || {
        let has_scenes =
            SplitPoint::Lessons.is_loaded() || is_unfolded.get() && SplitPoint::Lessons.request();
        if !has_scenes {
            return Vec::new();
        }
        page.read(menu::groups).into_iter().map(group).collect()
    };
    let details = el("details");
    details
        .clone()
        .class("gallery-others")
        .on("toggle", move |_: web_sys::Event| {
            is_unfolded.set(true);
            let details = details.clone();
            spawn_local(async move {
                SplitPoint::Lessons.load().await;
                // The list unfolds below the edge of the dialog.
                dom::when_settled(move || dom::scroll_to_top(details.raw()));
            });
        })
        .child(el("summary").text(say!("lab.more-scenes")))
        .child(el("div").shows(groups))
}

fn choose(page: Page, id: &str) {
    if id != sandbox::ID {
        return page.change(|model| lab::choose(model, id));
    }
    let shown = move || page.read(menu::title);
    let before = shown();
    spawn_local(async move {
        // The sandbox needs the interpreter. If that fails to load, the editor shows why.
        let _ = interpreter::admit(lightcone_course::scenes::sandbox::DEFAULT).await;
        // The user may have gone elsewhere during the download.
        if shown() == before && untrack(|| page.screen().is_session() && !page.is_guided.get()) {
            sandbox::open(page, false);
            page.change(lightcone_app::shell::fill_lab);
            // The editor is in that tab.
            page.arrange(PageMsg::Open(Panel::Tools));
            page.arrange(PageMsg::Tab(Tab::Lesson));
        }
    });
}
