//! The page's address in the browser. [`Route`] reads and writes fragments; `open` follows one, and `keep` writes where the
//! learner is.

use lightcone_app::route::{Form, LessonRoute, Route};
use lightcone_app::subject::Subject;
use lightcone_course::lesson::StepKind;

use crate::kit::prelude::*;
use crate::kit::{dom, entry, storage};
pub use crate::session::browser::routes::keep::keep;
pub use crate::session::browser::routes::open::{begin, follow, open, resume, watch};
use crate::session::lesson::guided;
use crate::session::page::Page;
use crate::shell::library;

/// The stored setting that names the step whose run is the session's, while that is another scene than the lesson's.
pub const BORROWED: &str = "step-of-scene";

/// What stands behind the address's `#`, with it; empty if there is nothing, or the name of a place in the page.
pub fn fragment() -> String {
    let fragment = window().location().hash().unwrap_or_default();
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
    let mut route = parse(fragment);
    if let Route::Lesson(route) = &mut route
        && route.may_have_moved()
        && let Ok(lesson) = library::load(route.id).await
    {
        route.follow_move(&lesson.ids);
    }
    match route {
        // Only the Lab can show a run that its step has no use for.
        Route::Lesson(ref route @ LessonRoute { run: Some(ref run), .. })
            if !guided::is_wanted() && !crate::shell::host_page::is_embedded() && !is_played(route).await =>
        {
            Route::Link(format!("#{run}"))
        }
        route => route,
    }
}

/// What the address names, if it has changed while the page was starting and nothing listened.
pub async fn changed_since(first: &str) -> Option<Route> {
    let (mut seen, mut route) = (first.to_owned(), None);
    while fragment() != seen {
        seen = fragment();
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

/// The address of what is shown here, for a tab of its own: the lesson's step in the guided form, or else the exact state.
pub fn elsewhere(page: Page) -> String {
    let step = page.part(|model| {
        (model.guide().is_shown && Subject::of(model).has_steps())
            .then(|| Route::of_model(model, Form::Guided))
    });
    base() + &step.get().map_or_else(|| page.read(|model| model.link().write()), |step| step.to_fragment())
}

/// The fragment of the run that is shown: see [`Route::of_run`].
pub fn played(page: Page) -> String {
    page.read(Route::of_run).to_fragment()
}

/// Goes to a fragment as a link does, but in a frame without a new entry of the history.
pub fn go(fragment: &str) {
    let location = window().location();
    let _ = if crate::shell::host_page::is_framed() {
        location.replace(&whole(fragment))
    } else {
        location.set_hash(fragment)
    };
}

/// Goes to a link in the Lab. [`go`] would show a program's run in the sandbox.
pub fn go_to_lab(page: Page, link: &str) {
    write(&Route::Link(link.to_owned()), false);
    follow(page, link);
    guided::show(page, false);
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
    let _ = match is_same_entry || crate::shell::host_page::is_framed() {
        true => history.replace_state_with_url(&state, "", Some(&address)),
        false => history.push_state_with_url(&state, "", Some(&address)),
    };
}
