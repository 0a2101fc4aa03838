//! The page's address in the browser. [`Route`] reads and writes fragments.

use std::cell::RefCell;

use lightcone_app::route::{LessonRoute, Route};
use lightcone_course::lesson::StepKind;

use crate::kit::el::{El, el};
use crate::kit::prelude::*;
use crate::kit::split::{Later, SplitPoint, split};
use crate::kit::{dom, entry, frame, storage};
use crate::shell::{form, library};

/// The stored setting that names the step whose run is the session's, while that is another scene than the lesson's.
pub const BORROWED: &str = "step-of-scene";

thread_local! {
    /// The fragment that the page read or wrote last.
    static SEEN: RefCell<String> = const { RefCell::new(String::new()) };
}

fn hash() -> String {
    window().location().hash().unwrap_or_default()
}

/// The [`fragment`]. Marks it as read, so that [`has_changed`] is false.
pub fn take() -> String {
    SEEN.set(hash());
    fragment()
}

/// Whether the address has a fragment that has yet to be taken. `hashchange` comes only some time after the change.
pub fn has_changed() -> bool {
    SEEN.with_borrow(|seen| *seen != hash())
}

/// What stands behind the address's `#`, with it; empty if there is nothing, or the name of a place in the page.
pub fn fragment() -> String {
    let fragment = hash();
    let is_anchor = || dom::by_id(&fragment[1..]).is_some() && matches!(parse(&fragment), Route::Link(_));
    if fragment.len() < 2 || is_anchor() { String::new() } else { fragment }
}

/// What a fragment names, among the lessons that are known so far.
pub fn parse(fragment: &str) -> Route {
    Route::parse(fragment, &library::known)
}

/// The same, after fetching the lesson where that is needed to tell.
pub async fn resolve(fragment: &str) -> Route {
    if let Some(id) = Route::unknown_lesson(fragment, &library::known) {
        library::look_for(id).await;
    }
    match parse(fragment) {
        Route::Lesson(route) if depends_on_text(&route) => {
            SplitPoint::Session.load().await;
            by_text(route).await
        }
        route => route,
    }
}

/// Whether only the lesson's text tells where this leads.
pub fn depends_on_text(route: &LessonRoute) -> bool {
    route.run.is_some() || route.may_have_moved()
}

split! { session:
    fn by_text(route: LessonRoute) -> Later<Route> {
        Box::pin(async move {
            let mut route = route;
            if route.may_have_moved()
                && let Ok(lesson) = library::load(route.id).await
            {
                route.follow_move(&lesson.ids);
            }
            match &route.run {
                // Only the Lab can show a run that its step has no use for.
                Some(run) if !form::wants_guided() && !frame::is_embedded() && !is_played(&route).await => {
                    Route::Link(format!("#{run}"))
                }
                _ => Route::Lesson(route),
            }
        })
    }
}

/// What the address names, if it has changed while the page was starting and nothing listened.
pub async fn changed_since(first: &str) -> Option<Route> {
    let (mut seen, mut route) = (first.to_owned(), None);
    while fragment() != seen {
        seen = take();
        route = Some(resolve(&seen).await);
    }
    route
}

/// Whether the step goes on from a run that its address gives.
async fn is_played(route: &LessonRoute) -> bool {
    let Ok(lesson) = library::load(route.id).await else { return false };
    let place = route.step.as_ref().and_then(|name| lesson.ids.nearest(name));
    place.is_some_and(|place| matches!(lesson.kind(place), StepKind::Game { .. } | StepKind::ByHand { .. }))
}

/// Whether the page is the single HTML file, opened from a disk.
pub fn is_file() -> bool {
    window().location().protocol().is_ok_and(|protocol| protocol == "file:")
}

/// The page's address without query and fragment. Of a file it is the name alone: its folder is private, and is
/// another on every computer.
pub fn base() -> String {
    let location = window().location();
    let path = location.pathname().unwrap_or_default();
    match is_file() {
        true => path.rsplit('/').next().unwrap_or_default().to_owned(),
        false => location.origin().unwrap_or_default() + &path,
    }
}

/// A whole address with this fragment.
pub fn whole(fragment: &str) -> String {
    base() + &window().location().search().unwrap_or_default() + fragment
}

/// Goes to a fragment as a link does, but in a frame without a new entry of the history.
pub fn go(fragment: &str) {
    let location = window().location();
    let _ = if frame::is_framed() { location.replace(&whole(fragment)) } else { location.set_hash(fragment) };
}

/// Writes the address of a screen that has its own, in place of `now`. An address that has yet to be opened stays.
pub fn write_screen(now: &Route, wanted: &Route) {
    if !has_changed() && now != wanted && (now, wanted) != (&Route::Start, &Route::Front) {
        // An edit takes a linked figure out of the address, so that a reload shows the edit.
        // A puzzle's moves and the choice of the first puzzle get no entry of their own either.
        let is_same_entry =
            matches!((now, wanted), (Route::Draw(_), Route::Draw(_)) | (Route::Step(_), Route::Step(_)));
        write(wanted, is_same_entry);
    }
}

/// Takes the fragment out of the address without going anywhere.
pub fn forget() {
    write(&Route::Start, true);
}

/// The step in which the stored session was left and its scene, if that is another than the one of its lesson's id.
pub fn borrowed() -> Option<(String, String)> {
    storage::setting(BORROWED)?.split_once(' ').map(|(step, scene)| (step.to_owned(), scene.to_owned()))
}

/// Writes a route into the present entry of the browser's history, or into a new one. A frame shares its history with the
/// host page, and adds no entry to it.
pub fn write(route: &Route, is_same_entry: bool) {
    let Ok(history) = window().history() else { return };
    let (state, address) = (entry::all(), whole(&route.to_fragment()));
    let _ = match is_same_entry || frame::is_framed() {
        true => history.replace_state_with_url(&state, "", Some(&address)),
        false => history.push_state_with_url(&state, "", Some(&address)),
    };
    SEEN.set(hash());
}

/// A link within the site. From an embedded page it opens a tab.
pub fn link(is_embedded: bool, fragment: &str) -> El {
    match is_embedded {
        true => el("a").attrs(&[("href", &(base() + fragment)), ("target", "_blank")]),
        false => el("a").attr("href", fragment),
    }
}
