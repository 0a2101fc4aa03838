//! The buttons that open a protocol's scenarios, its task and its empty run. One menu replaces all but the last where
//! their row does not fit.

use lightcone_app::lab::protocol::empty;
use lightcone_app::lab::scenario::{self, ScenarioHeading};
use lightcone_app::lab::search::request;
use lightcone_app::task_link::built_in_id;
use lightcone_words::translate;

use crate::kit::dom;
use crate::kit::el::{El, button, el, follow};
use crate::kit::memo::Memo;
use crate::kit::menu::{Item, menu_button};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;
use crate::shell::address;

/// Returns a view of the open protocol's scenarios, which is empty in a drawing or a task.
pub(super) fn scenarios(page: Page) -> impl Fn() -> Vec<El> {
    let offered =
        page.part(|model| (scenario::offered(model), empty::is_offered(model), request::is_offered(model)));
    move || {
        let (offered, has_empty, has_rules) = offered.get();
        if has_rules { untrack(|| group(page, &offered, has_empty)) } else { Vec::new() }
    }
}

fn group(page: Page, offered: &[ScenarioHeading], has_empty: bool) -> Vec<El> {
    let title = say!("lab.scenarios");
    // A safeguard's reviewed run is a scenario too, but is not listed here.
    let active =
        page.slow_part(|model| scenario::active(model).filter(|it| scenario::offered(model).contains(it)));
    let is_active = |heading: &ScenarioHeading| {
        let heading = heading.clone();
        move || active.with(|it| it.as_ref() == Some(&heading))
    };
    let scenario_button = |heading: &ScenarioHeading| {
        button("", open(page, heading))
            .flag_by("aria-current", is_active(heading))
            .text(translate(&heading.name))
    };
    // A frame stays with the run that its host chose.
    let task = page.read(|model| built_in_id(model.run_heading()?.id)).filter(|_| !page.is_embedded);
    let open_task = |id: &'static str| move || address::go(&format!("#{id}"));
    let task_button = |id| {
        button("to-task", open_task(id))
            .attr("title", say!("protocol-task.open-hint"))
            .text(say!("protocol-task.title"))
    };
    let is_empty = page.part(empty::is_users);
    let set_empty = move |is_empty| move || page.act(|model| empty::set(model, is_empty));
    let prepared_button = || {
        button("to-prepared", set_empty(false))
            .attr("title", say!("lab.prepared-run-hint"))
            .has_by("hidden", move || !is_empty.get())
            .text(say!("lab.prepared-run-short"))
    };
    let row = el("div")
        .class("scenario-row")
        .maybe((!offered.is_empty()).then(|| el("span").attr("aria-hidden", "true").text(title)))
        .children(offered.iter().map(scenario_button))
        .maybe(has_empty.then(prepared_button))
        .maybe(task.map(task_button));

    let item = |heading: &ScenarioHeading| Item::Choose {
        name: translate(&heading.name).to_owned(),
        is_chosen: Box::new(is_active(heading)),
        then: Box::new(open(page, heading)),
    };
    let opener =
        button("opens-menu", || {}).class_by("is-active", move || active.with(Option::is_some)).child(
            el("span")
                .text_by(move || active.get().as_ref().map_or(title, |it| translate(&it.name)).to_owned()),
        );
    let mut items = Vec::from_iter(offered.iter().map(item));
    if has_empty {
        items.push(Item::new(say!("lab.prepared-run"), set_empty(false)));
    }
    if let Some(id) = task {
        items.extend([Item::Line, Item::new(say!("protocol-task.title"), open_task(id))]);
    }
    let menu = menu_button(opener.clone(), title, items);

    // The row keeps its size while it is hidden, so folding it does not change these measurements.
    let group = el("div").class("lab-scenarios").attrs(&[("role", "group"), ("aria-label", title)]);
    let (available, needed) = (dom::size_of(&group), dom::size_of(&row));
    let is_folded = Memo::new(move || needed.get().0 > available.get().0 + 1.0);
    keep_focus(is_folded, row.clone(), opener);
    let mut all = vec![group.class_by("is-folded", move || is_folded.get()).child(row).children(menu)];
    all.extend(has_empty.then(|| {
        button("to-empty", set_empty(true))
            .attr("title", say!("lab.empty-run-hint"))
            .flag_by("aria-current", move || is_empty.get())
            .text(say!("lab.empty-run"))
    }));
    all.extend(super::safeguards::what_if(page));
    all
}

/// Installs an effect that moves the focus to the menu's `opener` when it replaces a focused `row`. A scenario
/// can fold its own row, because the repairs that it needs have buttons too.
fn keep_focus(is_folded: Memo<bool>, row: El, opener: El) {
    follow(move || {
        let focused = document().active_element();
        if is_folded.get() && row.raw().contains(focused.as_ref().map(AsRef::as_ref)) {
            let opener = opener.clone();
            dom::when_settled(move || opener.focus_in_place());
        }
    });
}

/// Returns the callback that opens a scenario.
fn open(page: Page, heading: &ScenarioHeading) -> impl Fn() + use<> {
    let id = heading.id.clone();
    move || {
        page.act(|model| {
            if let Err(why) = scenario::choose(model, &id) {
                model.notice(why);
            }
        });
    }
}
