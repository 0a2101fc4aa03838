//! The button that searches for a counterexample, the search's progress, and its result.

use lightcone_app::matrix::thousands;
use lightcone_app::screen::{self, SearchOffer};
use lightcone_course::explore::every_order::DRAWN;
use lightcone_course::explore::searcher::Searched;

use crate::kit::el::{El, button, el};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::lab::matrix::search::{Search, State};
use crate::session::page::Page;
use crate::session::pictures::diagram::narration;

/// Builds the controls for the counterexample search. They are empty unless the step or scene offers a
/// search.
pub(crate) fn search(page: Page) -> El {
    // Different settings mean a different search, so the controls are rebuilt.
    let offer = page.slow_part(screen::search_offer);
    let is_refused = page.slow_part(screen::is_search_refused);
    let is_narrated = page.part(|model| !screen::sentences(model).is_empty());
    let is_stale = Memo::new(move || page.is_program_stale.get());
    el("div")
        .class("orders")
        .shows(move || match offer.get() {
            Some(_) if is_stale.get() => {
                let disabled = button("", || {}).attr("disabled", "").text(say!("sandbox.break"));
                vec![el("div").class("orders-row").child(disabled)]
            }
            Some(offer) => offered(page, offer),
            None if is_refused.get() => vec![el("p").class("claim").text(say!("orders.refused"))],
            None => Vec::new(),
        })
        .shows_if(move || is_narrated.get(), move || vec![narration::list(page, false)])
}

fn offered(page: Page, offer: SearchOffer) -> Vec<El> {
    let name = say!("sandbox.break");
    let (search, is_exhaustive) = (Search::idle(), offer.invariant.is_some());
    let claim = offer.invariant.map(|(claim, within)| {
        el("p").class("claim").text(&say!("orders.claim", claim, within = spaced(within)))
    });
    let says = el("p").attrs(&[("role", "status"), ("tabindex", "-1")]);
    let status = says.cast::<web_sys::HtmlElement>();
    let show = move || {
        // The button is about to be hidden.
        let has_focus = document().query_selector(".orders-row > :focus").is_ok_and(|found| found.is_some());
        if let Some(status) = status.as_ref().filter(|_| has_focus && untrack(|| search.has_found())) {
            crate::kit::dom::focus(status);
        }
        search.show(page);
    };
    let is_shown = page.part(move |model| {
        search.state.with(|state| {
            matches!(state, State::Done(_, Searched::Counterexample { run, .. })
                if model.shows_search_result() && run.tape == *model.engine().tape())
        })
    });
    let sentences = page.part(|model| screen::sentences(model).len());
    let is_own = page.subject(|subject| subject.own_program().is_some());
    let says = says.text_by(move || {
        let (result, n) = (result(search, is_exhaustive), sentences.get());
        let has_other_length = search.state.with(
            |state| matches!(state, State::Done(_, Searched::Counterexample { turns, .. }) if *turns != n),
        );
        match n {
            2.. if has_other_length && is_shown.get() => format!("{result} {}", say!("orders.summarised", n)),
            // A lesson's program may have handlers for its other steps.
            _ => match search.untested().filter(|_| is_own.get()) {
                Some(untested) => format!("{result} {untested}"),
                None => result,
            },
        }
    });
    let press = move || match search.state.get_untracked() {
        // A lesson about exhaustive search states the result before showing the run.
        State::Idle | State::Failed(_) if is_exhaustive => search.start(&offer.link, || {}),
        State::Idle | State::Failed(_) => search.start(&offer.link, show.clone()),
        State::Running => search.reset(),
        State::Done(..) if search.can_resume() => search.resume(show.clone()),
        State::Done(..) => show(),
    };
    let is_idle = move || search.state.with(|state| matches!(state, State::Idle | State::Failed(_)));
    let name = move || match (is_idle(), search.is_running()) {
        (true, _) if is_exhaustive => say!("orders.ask"),
        (true, _) => name,
        (_, true) => say!("orders.stop"),
        _ if search.can_resume() => say!("orders.longer"),
        _ => say!("orders.show"),
    };
    // All states share one button, so that it keeps the focus.
    let button = button("", press)
        .class_by("primary", move || is_idle() && page.is_guided.get())
        .has_by("hidden", move || {
            is_shown.get()
                || !is_idle() && !search.is_running() && !search.has_found() && !search.can_resume()
        })
        .text_by(move || name().to_owned());
    let row = el("div")
        .class("orders-row")
        .child(button)
        .shows_if(move || search.is_running(), move || progress(search));
    claim.into_iter().chain([says, row]).collect()
}

/// Builds the search's progress bar and its count of visited states.
pub(super) fn progress(search: Search) -> Vec<El> {
    let bar = el("progress")
        .attr("aria-label", say!("orders.states"))
        .attr_by("max", move || Some(search.progress.get().1.max(1).to_string()))
        .attr_by("value", move || Some(search.progress.get().0.to_string()));
    vec![
        el("span")
            .class("orders-progress")
            .child(el("small").text_by(move || search.progress_text()))
            .child(bar),
    ]
}

/// Describes the result of a counterexample search, or returns an empty string if there is none yet. Set
/// `are_bounds_known` if the search's limits are already on screen, so that they are not repeated.
pub(super) fn result(search: Search, are_bounds_known: bool) -> String {
    let (bounds, searched) = match search.state.get() {
        State::Idle | State::Running => return String::new(),
        State::Failed(why) => return why,
        State::Done(bounds, searched) => (bounds, searched),
    };
    let within = spaced(if are_bounds_known { "" } else { &bounds });
    let n = thousands(search.progress.get_untracked().0 as u64);
    match searched {
        Searched::Counterexample { turns: 1, drawn: Some(drawn), .. } => {
            say!("orders.broken-in-one", n = drawn, all = DRAWN)
        }
        Searched::Counterexample { turns: 1, .. } => say!("orders.found-in-one").to_owned(),
        Searched::Counterexample { turns, drawn: Some(drawn), .. } => {
            say!("orders.broken", steps = turns, n = drawn, all = DRAWN)
        }
        Searched::Counterexample { turns, .. } => say!("orders.found", steps = turns, n),
        Searched::Proven => say!("orders.none", n, within),
        Searched::NoneFound(why) if why.is_empty() => say!("orders.limit", n, within),
        Searched::NoneFound(why) => say!("orders.gap", n, within, why),
    }
}

fn spaced(words: &str) -> String {
    if words.is_empty() { String::new() } else { format!(" {words}") }
}
