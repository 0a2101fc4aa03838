//! The list of a protocol's safeguards, and the notice that names those that are struck.

use lightcone_app::lab::algorithm;
use lightcone_app::lab::safeguards::{self, Notice};
use lightcone_course::protocols::rules::Safeguard;
use lightcone_words::translate;

use crate::kit::dom;
use crate::kit::double_tap::once;
use crate::kit::el::{El, button, el};
use crate::kit::menu::{self, Item};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::lab::search;
use crate::session::on_demand::EXTRAS;
use crate::session::page::Page;

/// Builds the items of the *What if…* `menu`: each role's safeguards, which open their reviewed runs, and the search.
pub(crate) fn what_if(page: Page, menu: &El) -> Vec<El> {
    let heading = |class: &str, text: &str| el("div").class(class).attr("role", "presentation").text(text);
    let mut items = vec![heading("menu-title", say!("what-if.title"))];
    let find = Item::new(say!("searching.start"), move || search::start(page, None));
    if page.read(|model| algorithm::text(model).is_some()) {
        let own = menu.clone();
        let trials = move || EXTRAS.view(|extras| (extras.trials)(page, &own));
        // The list below it grows.
        items.splice(..0, [find, Item::Line].map(|item| menu::item(menu, item)));
        items.push(el("div").attr("role", "group").shows(trials));
        return items;
    }
    let all = page.read(|model| safeguards::all(model).to_vec());
    for (index, safeguard) in all.iter().enumerate() {
        if index == 0 || all[index - 1].role != safeguard.role {
            items.push(heading("menu-role", translate(&safeguard.role)));
        }
        let id = safeguard.id.clone();
        let show = move || page.act(|model| safeguards::show_why(model, &id));
        items.push(menu::item(menu, Item::new(translate(&safeguard.title), show)));
    }
    items.extend([Item::Line, find].map(|item| menu::item(menu, item)));
    items
}

/// Builds the content of the notice above the diagram.
pub(crate) fn struck(page: Page) -> Vec<El> {
    // The model must not change while the views that read it are being built.
    queue_microtask(move || page.change(safeguards::refresh));
    let notice = page.part(safeguards::notice);
    let content = move || {
        let notice = notice.get();
        untrack(|| parts(page, &notice))
    };
    vec![el("p").shows(content)]
}

fn parts(page: Page, notice: &Notice) -> Vec<El> {
    let mut parts = Vec::new();
    for safeguard in &notice.struck {
        parts.push(if notice.is_locked { label(safeguard) } else { chip(page, safeguard) });
        if notice.has_reviewed_runs && notice.why.is_none() && !notice.offers_comparison {
            let id = safeguard.id.clone();
            let show = action(page, "to-why", move |model| safeguards::show_why(model, &id));
            parts.push(show.attr("title", say!("safeguard.why-hint")).text(say!("safeguard.why")));
        }
    }
    if let Some((safeguard, _)) = &notice.why
        && !notice.struck.contains(safeguard)
    {
        parts.push(label(safeguard));
    }
    if notice.offers_comparison {
        let compare = action(page, "to-why", safeguards::compare);
        parts.push(compare.attr("title", say!("safeguard.compare-hint")).text(say!("safeguard.compare")));
    }
    parts.extend(
        notice.companions.iter().map(|text| el("small").text(&say!("safeguard.companion", setting = text))),
    );
    parts.extend(notice.why.as_ref().map(|(_, why)| el("span").class("struck-why").text(why)));
    parts
}

/// Appends the title of `safeguard` to `chip`, crossed out.
fn with_title(chip: El, safeguard: &Safeguard) -> El {
    let spoken = el("span").class("visually-hidden").text(say!("safeguard.is-struck")).text(" ");
    chip.child(spoken).child(el("s").text(translate(&safeguard.title)))
}

fn label(safeguard: &Safeguard) -> El {
    with_title(el("span").class("struck-rule"), safeguard)
}

fn chip(page: Page, safeguard: &Safeguard) -> El {
    let own = safeguard.clone();
    let restore = action(page, "struck-rule", move |model| safeguards::set(model, &own, false));
    with_title(restore, safeguard).text(" ").child(el("b").text(say!("safeguard.restore")))
}

/// Builds a button that disappears when it is used, and then leaves the focus on *What if…*.
fn action(page: Page, class: &str, change: impl Fn(&mut lightcone_app::Model) + 'static) -> El {
    once(button(class, move || {
        if let Some(opener) = dom::by_id(super::BUTTON_ID) {
            dom::focus_in_place(&opener);
        }
        page.act(&change);
    }))
}
