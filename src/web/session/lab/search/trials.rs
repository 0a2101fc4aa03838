//! The *What if…* menu of an algorithm, which fills as the strikes are tried on the page's own thread.

use lightcone_app::lab::search::what_if::{self, Entry, WhatIf};
use lightcone_course::protocols::search::Finding;
use wasm_bindgen_futures::spawn_local;

use super::content::Slices;
use crate::kit::el::{El, button, el};
use crate::kit::menu::{self, Item};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;

/// Starts the trials, and builds the items of `menu`. The trials stop when those are removed.
pub(crate) fn items(page: Page, menu: &El) -> Vec<El> {
    let Some(mut trials) = page.read(WhatIf::of) else { return Vec::new() };
    let group = || el("div").attr("role", "group");
    let (violations, others, shows_others) = (group(), group(), RwSignal::new(false));
    let (all, left, stalls) = (trials.count, RwSignal::new(trials.left()), RwSignal::new(0));
    let (is_stopped, fails_intact) = (RwSignal::new(false), RwSignal::new(false));
    let is_running = move || left.get() > 0 && !is_stopped.get();
    let (lists, own, mut slices) = ([violations.clone(), others.clone()], menu.clone(), Slices::new());
    let owner = Owner::current();
    spawn_local(async move {
        while trials.left() > 0 {
            if slices.is_due() && (!slices.pause().await || is_stopped.get_untracked()) {
                return;
            }
            let Some(entry) = trials.advance() else { continue };
            let is_violation = matches!(entry.finding, Finding::Violates(_)) || entry.rule.is_none();
            fails_intact.set(entry.rule.is_none());
            left.set(trials.left());
            // Earlier items keep their place, because the user may be about to tap one.
            if let Some(item) = owner.as_ref().and_then(|owner| owner.with(|| item(page, &own, &entry))) {
                let _ = lists[usize::from(!is_violation)].raw().append_child(item.raw());
                stalls.update(|count| *count += usize::from(!is_violation));
            }
        }
    });
    let progress = move || match (fails_intact.get(), is_running(), all - left.get()) {
        (true, ..) => say!("what-if.fails-intact").to_owned(),
        (_, true, n) => say!("what-if.trying", n, all),
        (_, false, n) => say!("what-if.tried", n, all),
    };
    let in_place = |then: Box<dyn Fn()>| button("", then).attrs(&[("role", "menuitem"), ("tabindex", "-1")]);
    vec![
        el("div")
            .class("menu-role")
            .attr("role", "presentation")
            .attr_by("data-trials", move || Some(left.get().to_string()))
            .text_by(progress),
        in_place(Box::new(move || is_stopped.set(true)))
            .has_by("hidden", move || !is_running())
            .text(say!("what-if.stop")),
        violations,
        in_place(Box::new(move || shows_others.update(|it| *it = !*it)))
            .has_by("hidden", move || stalls.get() == 0)
            .flag_by("aria-expanded", move || shows_others.get())
            .text_by(move || say!("what-if.others", n = stalls.get())),
        others.has_by("hidden", move || !shows_others.get()),
    ]
}

/// Builds the item that opens the run of `entry`, if it has one.
fn item(page: Page, menu: &El, entry: &Entry) -> Option<El> {
    let failure = entry.finding.failure()?.clone();
    let name = match &entry.rule {
        Some(rule) => say!("what-if.finding", rule = rule.title, role = rule.role, what = entry.says),
        None => say!("what-if.intact-finding", what = entry.says),
    };
    Some(menu::item(menu, Item::new(name, move || page.act(|model| what_if::show(model, &failure)))))
}
