//! Runs a search on the page's own thread, in slices, and shows its progress and its report.

use std::time::Duration;

use lightcone_app::lab::search::{self, Request, request};
use lightcone_app::matrix::thousands;
use lightcone_course::protocols::search::{Goal, Search};
use lightcone_engine::base::Seed;
use wasm_bindgen_futures::spawn_local;

use super::{close_button, leave_focus};
use crate::kit::el::{El, button, el};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, panic, texts};
use crate::session::page::Page;

/// The time for which a search keeps the page from handling input, in milliseconds.
const SLICE: f64 = 30.0;

/// The attribute of the `html` element by which a script sets the seed, to measure the search.
const SEED: &str = "data-search-seed";

/// Lets work in the background pause for the page, and stop with the view that started it.
pub(crate) struct Slices {
    view: StoredValue<()>,
    end: f64,
}

impl Slices {
    /// Ties the work to the view that is being built.
    pub(crate) fn new() -> Self {
        Self { view: StoredValue::new(()), end: 0.0 }
    }

    /// Returns whether the current slice is used up.
    pub(crate) fn is_due(&self) -> bool {
        dom::now_millis() >= self.end
    }

    /// Waits for the next slice. Returns `false` if the view has gone meanwhile.
    pub(crate) async fn pause(&mut self) -> bool {
        texts::sleep(Duration::ZERO).await;
        self.end = dom::now_millis() + SLICE;
        self.view.try_with_value(|()| !panic::is_dead()) == Some(true)
    }
}

/// Starts the search for `request`, and builds its progress. The search stops when that is removed.
pub(crate) fn progress(page: Page, request: Request) -> Vec<El> {
    let Some(mut question) = page.read(search::asked) else { return Vec::new() };
    if let Some(seed) = document().document_element().and_then(|it| it.get_attribute(SEED)?.parse().ok()) {
        question.seed = Seed(seed);
    }
    // A screen reader would read out every new count.
    let (count, mut slices) = (el("span").attr("aria-hidden", "true"), Slices::new());
    let (goal, is_stopped) = (RwSignal::new(Goal::Any), StoredValue::new(false));
    let says = el("span").text_by(move || search::progress(goal.get()).to_owned());
    let text = el("p").attr("data-search", "running").child(says).text(" ").child(count.clone());
    spawn_local(async move {
        let mut search = Search::new(&question);
        while !search.is_over() {
            if slices.is_due() {
                let [done, all] = [search.attempts(), search.limit()].map(thousands);
                dom::set_text(count.raw(), &say!("searching.count", done, all));
                if goal.try_get_untracked().is_some_and(|shown| shown != search.goal()) {
                    goal.set(search.goal());
                }
                if !slices.pause().await {
                    return;
                }
                if is_stopped.get_value() {
                    break;
                }
            }
            search.advance();
        }
        page.act(|model| search::finish(model, request, &search));
    });
    let has_found = move || matches!(goal.get(), Goal::Blamed | Goal::Smaller);
    let stop = move || {
        leave_focus();
        is_stopped.set_value(true);
    };
    let show = button("to-why", stop).has_by("hidden", move || !has_found()).text(say!("searching.show"));
    vec![text, show, close_button(page, say!("ask.cancel")).has_by("hidden", has_found)]
}

/// Builds the report of the last search.
pub(crate) fn report(page: Page) -> Vec<El> {
    let Some(report) = page.read(|model| request::report(model).cloned()) else { return Vec::new() };
    let text = el("div")
        .attrs(&[("data-search", if report.is_found { "found" } else { "none" }), ("tabindex", "0")])
        .attrs(&[("role", "group"), ("aria-label", say!("searching.start"))])
        .child(el("p").text(&report.summary))
        .maybe(action_list(&report.actions));
    vec![text, close_button(page, say!("dialogs.close"))]
}

/// Builds the list of a found run's actions, if it has any.
pub(crate) fn action_list(actions: &[String]) -> Option<El> {
    let items = actions.iter().map(|it| el("li").text(it));
    (!actions.is_empty()).then(|| el("ol").class("found-actions").children(items))
}
