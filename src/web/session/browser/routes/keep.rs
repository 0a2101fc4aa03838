//! Writes where the learner is into the address, with an entry of the browser's history for each step, page and dialog.
//!
//! The Lab leaves a link or a bare address alone, since a reload brings back its session.

use lightcone_app::Model;
use lightcone_app::lab::opening;
use lightcone_app::route::{Form, Route};
use lightcone_app::shell::Screen;
use lightcone_app::subject::Subject;

use crate::kit::el::follow;
use crate::kit::prelude::*;
use crate::kit::storage;
use crate::session::page::Page;
use crate::shell::address::{BORROWED, fragment, parse, write, write_screen};

/// Keeps the address up to date for as long as the page is there.
pub fn keep(page: Page) {
    // A log may open before the scene's lesson has loaded, and neither has a place.
    let moved = page.part(move |model| (place(page, model), Subject::of(model).can_run()));
    // The address to return to, while a dialog has its own.
    let mut behind_dialog = None;
    follow(move || {
        let mut now = parse(&fragment());
        if let Some((id, source)) = page.writing.get() {
            let dialog = Route::Exercise(id, source);
            if now != dialog && !page.is_embedded {
                write(&dialog, now.is_dialog());
            }
            if now.is_dialog() {
                behind_dialog.get_or_insert(Route::Start);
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
        let link = page.opened_from.get_untracked();
        let is_elsewhere = now.is_away() || matches!(now, Route::Debris { .. });
        if is_elsewhere && !(link.is_empty() && page.read(|model| Subject::of(model).can_run())) {
            // A shared run gets its link back, and a log has no address.
            now = parse(&link);
            write(&now, false);
        }
        // The memo may be one round of effects behind the screen.
        let Some((wanted, borrowed)) = page.read(|model| place(page, model)) else { return };
        if storage::setting(BORROWED).unwrap_or_default() != borrowed {
            storage::set_setting(BORROWED, &borrowed);
        }
        let is_left_alone = wanted.form() == Some(Form::Lab) && matches!(now, Route::Start | Route::Link(_));
        if now != wanted && !is_left_alone {
            write(&wanted, page.read(|model| is_same_place(model, &now, &wanted)));
        }
    });
}

/// The session's address and the value of [`BORROWED`], unless the address is to stay as it is.
fn place(page: Page, model: &Model) -> Option<(Route, String)> {
    let Screen::Session(form) = page.screen() else { return None };
    // A frame shows a link in the guided layout without entering a step.
    let form = if model.guide().is_shown { form } else { Form::Lab };
    let has_place = match Subject::of(model) {
        Subject::Scene { .. } => model.has_lesson() && !(model.guide().is_cluster() && model.is_moving()),
        // A frame keeps the link that it shows.
        Subject::Sandbox { .. } => !page.is_embedded,
        Subject::Log { .. } => false,
    };
    if has_place && form == Form::Lab && is_without_step(model) {
        let is_lecture = page.is_projected.get();
        let route = if opening::is_shown(model) { Route::Debris { is_lecture } } else { Route::Lab };
        return Some((route, String::new()));
    }
    has_place.then(|| (Route::of_model(model, form), borrowed(model)))
}

/// Whether no step of its lesson runs the scene, as with the playground's shop. A step's address would open another scene.
fn is_without_step(model: &Model) -> bool {
    let (scene, lesson) = (model.scene().id, model.guide().lesson(model.lesson_id()));
    let mut moments = lesson.into_iter().flat_map(|it| &it.steps).filter_map(|step| step.moment.as_ref());
    Subject::of(model).own_program().is_none()
        && scene != model.lesson_scene().id
        && moments.all(|moment| moment.run.scene.id != scene)
}

/// Whether `wanted` only spells out `now`, or shows its step in another form. A step's number or former id is such an alias.
fn is_same_place(model: &Model, now: &Route, wanted: &Route) -> bool {
    let is_id = |name: &str| model.guide().ids().all().iter().any(|id| id == name);
    let is_other_step = now.step_name().is_some_and(is_id) && now.step_name() != wanted.step_name();
    matches!(now, Route::Start | Route::Lab | Route::Switches)
        || matches!((now, wanted), (Route::Debris { .. }, Route::Debris { .. }))
        || now.lesson_id().is_some_and(|id| Some(id) == wanted.lesson_id()) && !is_other_step
}

/// The value of [`BORROWED`].
fn borrowed(model: &Model) -> String {
    let (id, scene) = (model.lesson_id(), model.scene().id);
    if id == scene {
        return String::new();
    }
    format!("{} {scene}", Route::step(id, model.guide().step_id(), Form::Guided).to_fragment())
}
