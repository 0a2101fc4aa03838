//! A table with one counterexample search per choice of a dial. Each row names the violated claim and opens
//! its counterexample.

use std::rc::Rc;

use lightcone_app::{Model, screen, titles};
use lightcone_course::explore::searcher::Searched;

use super::orders;
use crate::kit::el::{El, button, el};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::lab::matrix::pool;
use crate::session::lab::matrix::search::{Search, State};
use crate::session::page::Page;

/// The maximum number of concurrent searches. Each may use several hundred megabytes.
const MAX_AT_ONCE: usize = 4;

/// The title, run link and search handle of each table row.
type Rows = Rc<Vec<(&'static str, String, Search)>>;

/// Builds a table with one counterexample search per value of a setting, if the lesson step has such a table.
/// It replaces the picture until the learner opens a row.
pub(super) fn board(page: Page) -> El {
    let rows = page.slow_part(screen::search_board);
    let opened = RwSignal::new("");
    let is_shown = page.part(Model::shows_search_result);
    el("div").class("board-place search-board").class_by("is-open", move || is_shown.get()).shows(move || {
        let rows = rows.get();
        if rows.is_empty() { Vec::new() } else { vec![table(page, rows, opened)] }
    })
}

fn table(page: Page, rows: Vec<(&'static str, String)>, opened: RwSignal<&'static str>) -> El {
    let rows: Rows = Rc::new(rows.into_iter().map(|(title, link)| (title, link, Search::idle())).collect());
    let all = StoredValue::new(rows.iter().map(|row| row.2).collect::<Vec<_>>());
    let is_busy = move || all.get_value().iter().any(|search| search.is_running());
    let queue = Rc::clone(&rows);
    let toggle = move || match untrack(is_busy) {
        true => all.get_value().into_iter().filter(|it| untrack(|| it.is_running())).for_each(Search::reset),
        false => start_next(&queue),
    };
    let toggle = button("primary", toggle)
        .has_by("hidden", move || !is_busy() && !all.get_value().iter().any(|search| search.is_idle()))
        .text_by(move || if is_busy() { say!("orders.stop") } else { say!("searches.all") }.to_owned());
    let line = |(title, link, search): &(&'static str, String, Search)| {
        let cell = cell(page, title, link.clone(), *search, opened);
        el("tr").child(el("th").attr("scope", "row").text(title)).child(cell)
    };
    let table = el("table")
        .child(el("caption").text(say!("searches.title")))
        .child(el("tbody").children(rows.iter().map(line)));
    let legend = el("span").class("muted small").text(say!("searches.legend"));
    let name = move || match opened.get() {
        "" => say!("board.back").to_owned(),
        row => say!("searches.back", row),
    };
    let back = button("board-back", move || page.change(Model::leave_counterexample)).text_by(name);
    el("section")
        .class("board")
        .child(table)
        .child(el("div").class("row board-foot").child(toggle).child(legend))
        .child(back)
}

/// Starts idle searches up to the concurrency limit, and does so again whenever one ends.
fn start_next(rows: &Rows) {
    let running = rows.iter().filter(|row| untrack(|| row.2.is_running())).count();
    // The first choice is usually the correct protocol, whose search takes longest.
    let idle =
        rows.iter().rev().filter(|row| row.2.state.with_untracked(|state| matches!(state, State::Idle)));
    for (_, link, search) in idle.take(pool::size().min(MAX_AT_ONCE).saturating_sub(running)) {
        let rows = Rc::clone(rows);
        search.start(link, move || start_next(&rows));
    }
}

fn cell(page: Page, title: &'static str, link: String, search: Search, opened: RwSignal<&'static str>) -> El {
    let press = move || match search.state.get_untracked() {
        State::Idle | State::Failed(_) => search.start(&link, || {}),
        State::Running => search.reset(),
        State::Done(..) => {
            opened.set(title);
            search.show(page);
        }
    };
    let content = move || match search.state.get() {
        State::Idle => vec![el("span").text(say!("searches.one"))],
        State::Running => orders::progress(search),
        State::Done(_, Searched::Counterexample { run, claim, turns, .. }) => {
            let claim = el("b").text(&say!("searches.broken", claim = titles::claim(run.scene.id, claim)));
            let show =
                if turns == 1 { say!("orders.show").to_owned() } else { say!("searches.turns", turns) };
            vec![el("span").class("is-bad").child(claim).child(el("small").text(&show))]
        }
        State::Done(..) | State::Failed(_) => vec![el("small").text(&orders::result(search, false))],
    };
    let is_empty = move || search.state.with(|it| matches!(it, State::Done(..))) && !search.has_found();
    let level = move || Some(if search.has_found() { "none" } else { "unknown" }.to_owned());
    el("td").attr_by("data-level", level).child(button("", press).has_by("disabled", is_empty).shows(content))
}
