//! The session's *Share* dialog: links to the run, the step and the lesson, and the trace hash for comparing
//! two runs.

use lightcone_app::lab::address as situation;
use lightcone_app::route::{Form, MAX_TITLE, ProtocolRoute, Route};
use lightcone_app::screen::{self, Share};
use lightcone_app::{Dialog, Model, open_question};
use lightcone_engine::sim::Settings;

use crate::kit::el::{El, button, el};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::browser::routes;
use crate::session::code::sandbox;
use crate::session::lab::opening;
use crate::session::lesson::guided;
use crate::session::page::Page;
use crate::session::pictures::export;
use crate::shell::address;
use crate::shell::share::{self, Sharing};

/// The link length, in characters, above which some chat apps truncate a link.
const MAX_SAFE_LINK_LENGTH: usize = 2_000;

/// Builds the content of the *Share* dialog.
pub(super) fn sheet(page: Page) -> Vec<El> {
    if let Some(sheet) = sandbox::share_unrun_text(page) {
        return sheet;
    }
    let (run, is_guided) = page.read(|model| (screen::share(model), model.guide().is_shown));
    let own_title = page.part(|model| situation::title(model).to_owned());
    let sharing = Memo::new(move || {
        own_title.with(|_| ());
        untrack(|| links(page))
    });
    let characters = move || sharing.with(|it| it.links.first().map_or(0, |(_, url)| url.len()));
    let mut own = if page.read(open_question::withholds_run) {
        vec![el("p").text(say!("share.unanswered"))]
    } else {
        vec![el("p").text(say!("share.whoever-opens-this-link")), facts(&run, characters, is_guided)]
    };
    let set_task = page
        .read(|model| model.features().is_composable)
        .then(|| button("", move || page.open(Dialog::SetTask)).text(say!("share.set-task")));
    own.push(
        el("div")
            .class("row")
            .maybe(set_task)
            .child(button("", move || export::download_svg(page)).text(say!("figure.download")))
            .child(button("", move || export::download_png(page)).text(say!("figure.download-png"))),
    );
    let above = page.read(|model| model.features().has_address).then(|| title_field(page));
    share::live_sheet("share", sharing, above, own)
}

/// Builds the field for the title or question that a protocol's address carries.
fn title_field(page: Page) -> El {
    let set = move |event: web_sys::Event| {
        page.change(|model| situation::set_title(model, &event_target_value(&event)));
    };
    let input = el("input")
        .attrs(&[("type", "text"), ("maxlength", &MAX_TITLE.to_string()), ("autocomplete", "off")])
        .attr("value", &page.read(|model| situation::title(model).to_owned()))
        .on("input", set);
    el("label").class("field stacked").child(el("span").text(say!("share.own-title"))).child(input)
}

/// Returns the links that the dialog offers.
fn links(page: Page) -> Sharing {
    if page.read(open_question::withholds_run) {
        let framed = page.read(|model| Route::of_model(model, Form::Guided)).to_fragment();
        let title = page.read(|model| guided::term(model).to_owned());
        return Sharing { title, links: vec![(say!("share.step"), address::full_url(&framed))], framed };
    }
    let there = routes::new_tab_url(page);
    let (is_guided, is_cluster, id) =
        page.read(|model| (model.guide().is_shown, model.guide().is_cluster(), model.lesson_id()));
    let is_game =
        page.read(|model| is_cluster && model.is_by_hand() || is_guided && screen::score(model).is_some());
    let fragment = if is_game { routes::run_fragment(page) } else { page.read(Route::of_link).to_fragment() };
    let link = address::full_url(&fragment);
    let mut framed = there.find('#').map_or("", |at| &there[at..]).to_owned();
    let mut links = vec![(say!("share.link"), link)];
    if is_guided && !is_cluster {
        links.push((say!("share.step"), there));
        links.extend(
            share::notes(page.read(Model::course), id).map(|address| (say!("share.lesson"), address)),
        );
    }
    if page.read(lightcone_app::lab::opening::is_shown) {
        links.push((say!("share.lecture"), address::full_url(&opening::fragment(true))));
        links.extend(share::preview("lab-debris", id).map(|address| (say!("share.lab"), address)));
        let spec = page.read(Model::spec);
        let is_unchanged = spec.seed == spec.scene.seed
            && *spec.settings() == Settings::default()
            && spec.tape.actions().is_empty();
        if is_unchanged {
            framed = opening::fragment(false);
        }
    }
    let is_named = page.read(|model| model.features().has_named_address);
    if let Some(route) = page.read(situation::shortest).filter(|_| is_named) {
        links
            .push((say!("share.protocol"), address::full_url(&ProtocolRoute::bare(&route.id).to_fragment())));
        framed = route.to_fragment();
    }
    let title = page.read(|model| if is_guided { guided::term(model) } else { model.title() }.to_owned());
    Sharing { title, links, framed }
}

/// Builds the list of details about a shared run: the link's length, the trace hash and the scene. The scene
/// is omitted in a lesson (`is_guided`), because any lesson that runs a program would be listed as the
/// sandbox.
fn facts(run: &Share, characters: impl Fn() -> usize + 'static, is_guided: bool) -> El {
    let fact = |name: &str, value: El| [el("dt").text(name), value];
    let hash = el("dd").class("mono").attrs(&[("id", "trace-hash"), ("title", &run.hash)]);
    let facts = el("dl")
        .class("facts")
        .children(fact(say!("share.length"), el("dd").text_by(move || length(characters()))))
        .children(fact(say!("share.trace-hash"), hash.text(&grouped(&run.hash))));
    if is_guided { facts } else { facts.children(fact(say!("share.scene"), el("dd").text(&run.what))) }
}

fn length(characters: usize) -> String {
    let number = if characters < 1_000 {
        characters.to_string()
    } else {
        format!("{},{:03}", characters / 1_000, characters % 1_000)
    };
    let says = if characters > MAX_SAFE_LINK_LENGTH {
        say!("share.some-chats-cut-links")
    } else {
        say!("share.short-enough-for-any")
    };
    say!("share.characters", number, says)
}

/// Formats the first sixteen digits of `hash` in groups of four, which is enough to compare hashes aloud.
fn grouped(hash: &str) -> String {
    let digits: Vec<char> = hash.chars().take(16).collect();
    let groups: Vec<String> = digits.chunks(4).map(|group| group.iter().collect()).collect();
    groups.join(" ")
}
