//! Access to the page's URL and the browser history. [`Route`] parses and formats the fragments.

use std::cell::RefCell;

use lightcone_app::route::{LessonRoute, Route};
use lightcone_app::storage_keys::BORROWED_SCENE;
use lightcone_app::task_link::{self, note};
use lightcone_course::lesson::Task;

use crate::kit::el::{El, el};
use crate::kit::loader::{self, Download};
use crate::kit::prelude::*;
use crate::kit::split::{BoxedFuture, SplitPoint, split};
use crate::kit::{dom, entry, frame, storage, texts};
use crate::shell::{form, library};

thread_local! {
    /// The URL fragment that the page last read or wrote.
    static SEEN: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Returns the URL fragment without the algorithms of tasks, which it passes to the library.
fn hash() -> String {
    let whole = window().location().hash().unwrap_or_default();
    let (fragment, packed) = task_link::texts::split(lightcone_app::link::without_punctuation(&whole));
    library::task_texts::note(packed);
    fragment.to_owned()
}

/// Returns the current [`fragment`] and marks it as read, so that [`has_changed`] returns false.
pub(crate) fn take() -> String {
    SEEN.set(hash());
    fragment()
}

/// Replaces a task's link that was cut off in its note by one that was cut off in its ID, which the page reports.
pub(crate) fn expose_cut_task_link() {
    let query = window().location().search().unwrap_or_default();
    // The page itself may remove a fragment, but then leaves a state in the history entry.
    if let Some(rest) = note::before_last_note(&query)
        && let Ok(history) = window().history()
        && hash().is_empty()
        && let Ok(state) = history.state()
        && state.is_null()
    {
        let _ = history.replace_state_with_url(&state, "", Some(&(base() + rest + "#task")));
    }
}

/// Returns the URL fragment that the page last read or wrote, even if the user has navigated since.
pub(crate) fn last_seen() -> String {
    SEEN.with_borrow(Clone::clone)
}

/// Returns whether the URL fragment has changed since the page last read or wrote it. This detects a change
/// before `hashchange` fires.
pub(crate) fn has_changed() -> bool {
    SEEN.with_borrow(|seen| *seen != hash())
}

/// Returns the URL fragment, including `#`. Returns an empty string if there is none, or if it is merely an
/// in-page anchor.
pub(crate) fn fragment() -> String {
    let fragment = hash();
    let is_anchor = || dom::by_id(&fragment[1..]).is_some() && matches!(parse(&fragment), Route::Link(_));
    if fragment.len() < 2 || is_anchor() { String::new() } else { fragment }
}

/// Parses a URL fragment into a route, recognising only the lessons that are known so far.
pub(crate) fn parse(fragment: &str) -> Route {
    Route::parse(fragment, &library::known)
}

/// Returns the URL fragment that opens `route`, even if a teacher's lesson has the name of its screen.
pub(crate) fn of(route: &Route) -> String {
    route.to_fragment_among(&library::known)
}

/// Parses a URL fragment into a route, first fetching the lesson if the result depends on it.
pub(crate) async fn resolve(fragment: &str) -> Route {
    while let Some(id) = Route::unknown_lesson(fragment, &library::known) {
        texts::take_outage();
        library::look_for(id).await;
        // A screen's own address opens even if the server cannot say whether a lesson overrides it.
        let (Route::Link(_), Some(why)) = (parse(fragment), texts::take_outage()) else { break };
        loader::offer_retry(Download::Lesson, &why).await;
    }
    match parse(fragment) {
        Route::Lesson(route) if depends_on_text(&route) => {
            SplitPoint::Lessons.load().await;
            by_text(route).await
        }
        route => route,
    }
}

/// Returns whether the lesson's file must be loaded in order to resolve `route`.
pub(crate) fn depends_on_text(route: &LessonRoute) -> bool {
    route.run.is_some() || route.may_have_moved()
}

split! { lessons:
    fn by_text(route: LessonRoute) -> BoxedFuture<Route> {
        Box::pin(async move {
            let mut route = route;
            if route.may_have_moved()
                && let Ok(lesson) = library::load(route.id).await
            {
                route.follow_move(&lesson.ids);
            }
            match &route.run {
                // Only the Lab can show a linked run that the step itself does not use.
                Some(run) if !form::wants_guided() && !frame::is_embedded() && !is_played(&route).await => {
                    Route::Link(format!("#{run}"))
                }
                _ => Route::Lesson(route),
            }
        })
    }
}

/// Detects a navigation during start-up, before any listener was installed. Returns the new route if the URL
/// fragment is no longer `first`.
pub(crate) async fn changed_since(first: &str) -> Option<Route> {
    let (mut seen, mut route) = (first.to_owned(), None);
    while fragment() != seen {
        seen = take();
        route = Some(resolve(&seen).await);
    }
    route
}

/// Returns whether the route's step is interactive, and so can resume from a run in its URL.
async fn is_played(route: &LessonRoute) -> bool {
    let Ok(lesson) = library::load(route.id).await else { return false };
    let place = route.step.as_ref().and_then(|name| lesson.ids.nearest(name));
    place.is_some_and(|place| matches!(lesson.steps[place].task, Task::Game(_) | Task::ByHand(_)))
}

/// Returns whether the page is the single-file build, opened from disk.
pub(crate) fn is_file() -> bool {
    window().location().protocol().is_ok_and(|protocol| protocol == "file:")
}

/// Returns the page's URL without query and fragment. For a local file it returns only the file name, because
/// the folder is private and differs between computers.
pub(crate) fn base() -> String {
    let location = window().location();
    let path = location.pathname().unwrap_or_default();
    match is_file() {
        true => path.rsplit('/').next().unwrap_or_default().to_owned(),
        false => location.origin().unwrap_or_default() + &path,
    }
}

/// Returns the page's full URL with the given fragment.
pub(crate) fn full_url(fragment: &str) -> String {
    base() + &window().location().search().unwrap_or_default() + fragment
}

/// Returns the URL at which an embedded page opens `fragment` in a new tab. A course with a module marker
/// keeps its query, because its learning path continues in that tab.
pub(crate) fn in_new_tab(fragment: &str) -> String {
    if library::made::of_link().is_none_or(|list| list.module.is_none()) {
        return base() + fragment;
    }
    let query = window().location().search().unwrap_or_default();
    let kept = query.split(['?', '&']).filter(|pair| !matches!(pair.split('=').next(), Some("" | "embed")));
    base() + "?" + &Vec::from_iter(kept).join("&") + fragment
}

/// Navigates to `fragment` as a link would. In an iframe, no history entry is added.
pub(crate) fn go(fragment: &str) {
    let location = window().location();
    let _ =
        if frame::is_framed() { location.replace(&full_url(fragment)) } else { location.set_hash(fragment) };
}

/// Updates the URL to `wanted`, the route of the screen being shown. `now` is the route that the URL
/// currently holds.
pub(crate) fn write_screen(now: &Route, wanted: &Route) {
    if now != wanted && (now, wanted) != (&Route::Start, &Route::Front) {
        // Editing a linked figure removes it from the URL, so that a reload shows the edit. Neither that, nor
        // a puzzle's moves, nor the choice of the first puzzle adds a history entry.
        let is_same_entry =
            matches!((now, wanted), (Route::Draw(_), Route::Draw(_)) | (Route::Step(_), Route::Step(_)));
        write(wanted, is_same_entry);
    }
}

/// Removes the fragment from the URL without navigating.
pub(crate) fn clear_fragment() {
    write(&Route::Start, true);
}

/// Returns the URL fragment of the step at which the stored session was left, and the id of that step's
/// scene. Returns `None` unless the step borrows a scene other than the lesson's main one.
pub(crate) fn borrowed() -> Option<(String, String)> {
    storage::setting(&BORROWED_SCENE)?
        .split_once(' ')
        .map(|(step, scene)| (step.to_owned(), scene.to_owned()))
}

/// Writes `route` to the current history entry, or pushes a new one. An iframe never pushes, because it
/// shares its history with the host page. Does nothing if the user has navigated and `hashchange` has not fired yet,
/// because the listener would then open `route` instead.
pub(crate) fn write(route: &Route, is_same_entry: bool) {
    if has_changed() {
        return;
    }
    let Ok(history) = window().history() else { return };
    let address = full_url(&of(route));
    let _ = match is_same_entry || frame::is_framed() {
        true => history.replace_state_with_url(&entry::all(), "", Some(&address)),
        false => {
            entry::note_pushed();
            history.push_state_with_url(&entry::all(), "", Some(&address))
        }
    };
    SEEN.set(hash());
}

/// Builds a link within the site. In an embedded page it opens a new tab.
pub(crate) fn link(is_embedded: bool, fragment: &str) -> El {
    match is_embedded {
        true => el("a").attrs(&[("href", &in_new_tab(fragment)), ("target", "_blank")]),
        false => el("a").attr("href", fragment),
    }
}
