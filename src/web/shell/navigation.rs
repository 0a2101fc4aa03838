//! Opens the route in the URL, which takes precedence over whatever was open.

use std::cell::RefCell;

use lightcone_app::route::Route;
use lightcone_app::shell::Screen;
use wasm_bindgen::JsCast;
use web_sys::{Element, MouseEvent};

use crate::kit::el::follow;
use crate::kit::prelude::*;
use crate::kit::{dom, entry, frame, menu};
use crate::shell::address::{self, fragment, go, parse, resolve};
use crate::shell::host::{Host, Request};
use crate::shell::{form, library};

thread_local! {
    /// The route of the header's link that the user has just chosen.
    static CHOSEN: RefCell<Option<Route>> = const { RefCell::new(None) };
}

/// Makes the next navigation to the usual URL of `route` open it, even if the site turns out to have an unlisted
/// lesson with that name.
pub(crate) fn note_chosen(route: Route) {
    CHOSEN.set(Some(route));
}

/// Opens a route.
pub(crate) fn open(host: Host, route: Route) {
    menu::hide_open();
    host.stop_waiting();
    if let Some(session) = host.session() {
        session.close_dialogs(&route);
    }
    match route {
        Route::Start => host.close_draw(),
        Route::Front => host.show(Screen::Front),
        Route::Play(route) => host.show(Screen::Play(route)),
        Route::Course(recap) => host.show(recap.map_or(Screen::Course, Screen::Recap)),
        Route::Chapter(route) => host.show(Screen::Chapter(route)),
        Route::Practice(address) => host.show(Screen::Practice(address)),
        Route::Exam(path) => host.show(Screen::Exam(path)),
        Route::Step(address) => host.show(Screen::Step(address)),
        Route::Challenges => host.show(Screen::Challenges),
        Route::Teach(teaching) => host.show(Screen::Teach(teaching)),
        Route::Draw(linked) => host.open_draw(linked),
        Route::LinkInLab(link) => host.request(Request::LinkInLab(link)),
        Route::Lab
        | Route::Switches
        | Route::Debris { .. }
        | Route::Protocol(_)
        | Route::Sandbox(_)
        | Route::Exercise(..)
        | Route::Lesson(_)
        | Route::Link(_) => host.request(Request::Route(route)),
    }
}

/// Keeps the URL and the screen in sync, in both directions, while the page is open.
pub(crate) fn watch(host: Host) {
    dom::watch_focus();
    if frame::is_framed() {
        dom::listen(&window(), "click", |event: MouseEvent| follow_in_place(&event));
    }
    dom::listen::<web_sys::Event>(&window(), "hashchange", move |_| open_address(host));
    // The URL may have changed during start-up.
    if address::has_changed() {
        open_address(host);
    }
    follow(move || {
        // Once there is a session, it writes the URL instead, because its dialogs have their own routes.
        if let Some(wanted) = host.screen().route().filter(|_| host.session().is_none() && !host.is_waiting())
        {
            address::write_screen(&parse(&fragment()), &wanted);
        }
    });
}

fn open_address(host: Host) {
    let is_bare = window().location().hash().is_ok_and(|hash| hash.is_empty());
    let asked = address::take();
    if asked.is_empty() && !is_bare {
        // An anchor within the page.
        return;
    }
    entry::carry_over();
    let is_guided = || host.session().map_or_else(form::wants_guided, |session| session.is_guided());
    if is_bare && !host.is_embedded && untrack(|| !host.screen().without_draw().is_session() || is_guided()) {
        // The Back button has returned to the URL without a fragment, which showed the front page.
        return open(host, Route::Front);
    }
    let chosen = CHOSEN.take().filter(|chosen| chosen.to_fragment() == asked);
    let show = move |route: Route| match chosen {
        Some(chosen) if chosen != route => {
            address::write(&chosen, true);
            open(host, chosen);
        }
        _ => open(host, route),
    };
    let route = parse(&asked);
    let needs_text = matches!(&route, Route::Lesson(route) if address::depends_on_text(route));
    if !needs_text && Route::unknown_lesson(&asked, &library::known).is_none() {
        return show(route);
    }
    let wait = host.begin_wait();
    wasm_bindgen_futures::spawn_local(async move {
        let route = resolve(&asked).await;
        if host.end_wait(wait) {
            show(route);
        }
    });
}

/// Handles a click on an in-page link with [`go`], so that an iframe adds no history entry.
fn follow_in_place(event: &MouseEvent) {
    let is_plain = !(event.default_prevented() || event.ctrl_key() || event.meta_key() || event.shift_key());
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok()).filter(|_| is_plain);
    let link = target.and_then(|target| target.closest("a[href^='#']:not([target])").ok()?);
    if let Some(fragment) = link.and_then(|link| link.get_attribute("href")) {
        event.prevent_default();
        go(&fragment);
    }
}

/// Opens the run of `link` in the Lab. An embedded page has no Lab, so it opens a new tab.
pub(crate) fn continue_in_lab(host: Host, link: String) {
    if host.is_embedded {
        let _ = window().open_with_url(&address::in_new_tab(&Route::LinkInLab(link).to_fragment()));
    } else {
        host.request(Request::LinkInLab(link));
    }
}
