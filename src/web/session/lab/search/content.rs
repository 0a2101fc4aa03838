//! Runs a search on the page's own thread, in slices, and shows its progress and its report.

use std::time::Duration;

use lightcone_app::lab::search::{self, Request, request};
use lightcone_app::matrix::thousands;
use lightcone_course::protocols::search::Search;
use lightcone_engine::base::Seed;
use wasm_bindgen_futures::spawn_local;

use super::close_button;
use crate::kit::el::{El, el};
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
    let text =
        el("p").attr("data-search", "running").text(say!("searching.running")).text(" ").child(count.clone());
    spawn_local(async move {
        let mut search = Search::new(&question);
        while !search.is_over() {
            if slices.is_due() {
                let [done, all] = [search.attempts(), search.limit()].map(thousands);
                dom::set_text(count.raw(), &say!("searching.count", done, all));
                if !slices.pause().await {
                    return;
                }
            }
            search.advance();
        }
        page.act(|model| search::finish(model, request, &search));
    });
    vec![text, close_button(page, say!("ask.cancel"))]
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
