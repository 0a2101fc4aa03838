//! Writes the learner's current location to the URL, adding a browser history entry for each step, page and
//! dialog.
//!
//! In the Lab, a shared link or a URL without a fragment is left unchanged, because a reload restores the
//! session anyway. A protocol is the exception: its URL always describes its run.

use lightcone_app::Model;
use lightcone_app::lab::opening;
use lightcone_app::route::{Form, ProtocolRoute, Route};
use lightcone_app::shell::Screen;
use lightcone_app::storage_keys::BORROWED_SCENE;
use lightcone_app::subject::Subject;
use lightcone_course::scenes::{algorithm, drawing};

use super::situation;
use crate::kit::el::follow;
use crate::kit::prelude::*;
use crate::kit::storage;
use crate::session::lab::opening::stands_alone;
use crate::session::page::Page;
use crate::shell::address::{fragment, parse, write, write_screen};

/// Keeps the URL in sync with the session for the lifetime of the page.
pub(crate) fn keep(page: Page) {
    // Track `can_run` too: a log may open before the scene's lesson has loaded, and neither state has a
    // route.
    let moved = page.part(move |model| (current_route(page, model), Subject::of(model).can_run()));
    follow(move || super::exercise::remember(page));
    situation::watch(page);
    // The route to restore when a dialog that has its own URL closes.
    let mut behind_dialog = None;
    follow(move || {
        let mut now = parse(&fragment());
        if let Some((id, source)) = page.writing.get() {
            let dialog = Route::Exercise(id, source);
            if now != dialog && !page.is_embedded {
                write(&dialog, now.is_dialog());
            }
            if now.is_dialog() {
                behind_dialog.get_or_insert_with(|| untrack(|| super::exercise::route_behind(page)));
            } else {
                behind_dialog = Some(now);
            }
            return;
        }
        if let Some(behind) = behind_dialog.take().filter(|_| now.is_dialog()) {
            write(&behind, true);
            now = behind;
        }
        let is_leaving = page.host.is_waiting();
        match page.screen().route() {
            Some(_) if is_leaving => return,
            Some(wanted) => return write_screen(&now, &wanted),
            None => moved.with(|_| ()),
        }
        if is_leaving {
            return;
        }
        let has_address = page.read(|model| model.features().has_address);
        if has_address && !page.is_embedded && page.opened_from.with_untracked(|link| !link.is_empty()) {
            // A plain link has opened a drawing, whose own address replaces it.
            page.opened_from.set(String::new());
        }
        let link = page.opened_from.get_untracked();
        let is_elsewhere = now.is_away() || matches!(now, Route::Debris { .. } | Route::Protocol(_));
        if is_elsewhere && !(link.is_empty() && page.read(|model| Subject::of(model).can_run())) {
            // Restore a shared run's link. A log has no URL of its own.
            now = parse(&link);
            write(&now, false);
        }
        // Read the model directly, because the memo may lag the screen by one round of effects.
        let Some((wanted, borrowed)) = page.read(|model| current_route(page, model)) else { return };
        if storage::setting(&BORROWED_SCENE).unwrap_or_default() != borrowed {
            storage::set_setting(&BORROWED_SCENE, &borrowed);
        }
        let is_left_alone = wanted.form() == Some(Form::Lab)
            && matches!(now, Route::Start | Route::Link(_))
            && (page.is_embedded || !has_address);
        if now == wanted || is_left_alone || is_same_protocol(&now, &wanted) {
            return;
        }
        let is_same_entry = page.read(|model| is_same_location(model, &now, &wanted));
        if has_address {
            untrack(|| situation::write_address(page, &now, is_same_entry));
        } else {
            write(&wanted, is_same_entry);
        }
    });
}

/// Returns the route that the address bar should show, or `None` if the URL should stay unchanged.
///
/// The string is for saving under [`BORROWED_SCENE`]. It is empty unless the lesson step simulates a scenario other
/// than the lesson's own.
fn current_route(page: Page, model: &Model) -> Option<(Route, String)> {
    let Screen::Session(form) = page.screen() else { return None };
    if model.features().is_task {
        return Some((Route::of_model(model, Form::Guided), String::new()));
    }
    if let Some(heading) = model.run_heading() {
        // The rest of the address is too costly to compute for every frame, so `situation` adds it.
        return Some((Route::Protocol(ProtocolRoute::bare(heading.id)), String::new()));
    }
    // An embedded page shows a link in the guided layout without entering a lesson step.
    let form = if model.guide().is_shown { form } else { Form::Lab };
    let has_place = match Subject::of(model) {
        Subject::Scene { .. } => model.has_lesson() && !(model.guide().is_cluster() && model.is_moving()),
        // An embedded page keeps the URL of the link that it shows.
        Subject::Sandbox { .. } => !page.is_embedded,
        Subject::Log { .. } => false,
    };
    if untrack(|| stands_alone(page, model)) || has_place && form == Form::Lab && is_without_step(model) {
        let is_lecture = page.is_projected.get();
        let route = if opening::is_shown(model) { Route::Debris { is_lecture } } else { Route::Lab };
        return Some((route, String::new()));
    }
    has_place.then(|| (Route::of_model(model, form), borrowed(model)))
}

/// Returns whether the running scenario (scene) appears in no step of the current lesson. The playground's
/// shop is an example. The URL must then not name a lesson step, because that would open a different
/// scenario.
fn is_without_step(model: &Model) -> bool {
    let (scene, lesson) = (model.scene().id, model.guide().lesson(model.lesson_id()));
    let mut runs = lesson.into_iter().flat_map(|it| &it.steps).filter_map(|step| step.run.as_ref());
    Subject::of(model).own_program().is_none()
        && scene != model.lesson_scene().id
        && runs.all(|shown| shown.spec.scene.id != scene)
}

/// Returns whether changing the URL from `now` to `wanted` leaves the user in the same place.
///
/// That is so if `wanted` merely spells out `now` more fully, or shows the same lesson step in another
/// layout. `now` may name the step by its number or a former ID.
fn is_same_location(model: &Model, now: &Route, wanted: &Route) -> bool {
    let is_id = |name: &str| model.guide().ids().all().iter().any(|id| id == name);
    let is_other_step = now.step_name().is_some_and(is_id) && now.step_name() != wanted.step_name();
    matches!(now, Route::Start | Route::Lab | Route::Switches)
        || matches!((now, wanted), (Route::Debris { .. }, Route::Debris { .. }))
        || matches!((now, wanted), (Route::Link(_), Route::Protocol(route)) if [drawing::ID, algorithm::ID].contains(&route.id.as_str()))
        || now.lesson_id().is_some_and(|id| Some(id) == wanted.lesson_id()) && !is_other_step
}

fn is_same_protocol(one: &Route, other: &Route) -> bool {
    matches!((one, other), (Route::Protocol(one), Route::Protocol(other)) if one.id == other.id)
}

/// Describes a lesson step that borrows a scenario (scene) other than its lesson's own, for saving under
/// [`BORROWED_SCENE`]. Returns the step's URL fragment and the scene's ID, separated by a space. Returns an empty
/// string if the scene has the same ID as the lesson.
fn borrowed(model: &Model) -> String {
    let (id, scene) = (model.lesson_id(), model.scene().id);
    if id == scene {
        return String::new();
    }
    format!("{} {scene}", Route::step(id, model.guide().step_id(), Form::Guided).to_fragment())
}
