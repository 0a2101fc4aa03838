//! Opens the session's routes. A route overrides the most recently used layout (guided or Lab).

use lightcone_app as app;
use lightcone_app::route::{Form, LessonRoute, Route};
use lightcone_app::shell::{self, Screen};
use lightcone_app::{Dialog, LessonMsg, Link, Model, Msg, PageMsg, Panel};
use lightcone_course::scenes::debris;

use crate::kit::prelude::*;
use crate::kit::{frame, storage};
use crate::session::code::sandbox;
use crate::session::lab::opening;
use crate::session::lesson::guided;
use crate::session::page::browser_notice::BrowserNotice;
use crate::session::page::grading::Grading;
use crate::session::page::{Page, saving};
use crate::shell::address::{borrowed, parse};

/// Navigates to a route that needs the main simulation session, such as a lesson or a shared run. The
/// top-level router (shell) handles all other routes itself.
pub(crate) fn open(page: Page, route: Route) {
    match route {
        Route::Lab => {
            guided::show(page, page.is_embedded);
            if page.read(|model| model.position().turn == 0) {
                page.change(shell::fill_lab);
            }
        }
        Route::Switches => {
            guided::show(page, page.is_embedded);
            page.change(shell::open_switches);
        }
        Route::Debris { is_lecture } => opening::open(page, is_lecture),
        Route::Protocol(route) => super::protocol::open(page, route),
        Route::Sandbox(form) => sandbox::open(page, form != Form::Lab || page.is_embedded),
        Route::Exercise(id, text) => super::exercise::open(page, id, text),
        Route::Lesson(route) => open_lesson(page, &route),
        Route::Link(link) => follow(page, &link),
        // The shell handles all other routes itself.
        _ => {}
    }
}

/// Closes the dialogs and panels that would cover the content of `route`.
pub(crate) fn close_dialogs(page: Page, route: &Route) {
    page.is_loading_protocol.set(false);
    if page.read(|model| model.dialog.is_some()) {
        page.grading.set(Grading::Idle);
        page.send(Msg::Close);
    }
    if page.writing.with_untracked(Option::is_some) && !matches!(route, Route::Exercise(..)) {
        page.arrange(PageMsg::Exercise(None));
    }
    if page.reports.with_untracked(|reports| !reports.is_empty()) {
        page.reports.set(Vec::new());
    }
    page.arrange(PageMsg::About(None));
    for panel in [Panel::Assumptions, Panel::Matrix, Panel::Palette, Panel::Presets] {
        page.arrange(PageMsg::Close(panel));
    }
}

fn open_lesson(page: Page, route: &LessonRoute) {
    let is_task = |model: &Model| model.features().is_task;
    let is_same_task = page.read(|model| is_task(model) && model.lesson_id() == route.id);
    let is_guided = route.form != Form::Lab || page.is_embedded || is_same_task;
    let is_of_link = page.opened_from.with_untracked(|link| !link.is_empty());
    if is_guided && is_of_link {
        // Changes made since the link was opened may not be saved yet.
        saving::save(page, false);
    }
    if is_guided && page.remarks.with_untracked(|remarks| remarks.iter().any(BrowserNotice::is_of_link)) {
        page.remarks.update(|remarks| remarks.retain(|remark| !remark.is_of_link()));
    }
    let play_from = || route.run.iter().for_each(|run| page.change(|model| model.play_from(run)));
    if page.read(|model| model.guide().lesson(route.id).is_none()) {
        request_lesson(page, route);
        guided::show(page, is_guided);
        play_from();
    } else {
        // The Lab or a link may be showing a different run from the step's.
        let (at, is_other_run) = page.read(|model| {
            (model.guide().step, is_guided && (is_of_link || !model.guide().is_shown) || route.run.is_some())
        });
        let step = route.step.as_ref().and_then(|name| page.read(|model| model.guide().ids().nearest(name)));
        guided::show(page, is_guided);
        if is_other_run || step.is_some_and(|step| step != at) {
            play_from();
            // A host page that opens a step expects it to ask its question.
            let to = if is_other_run || frame::is_framed() { LessonMsg::Step } else { LessonMsg::Visit };
            page.send(Msg::Guide(to(step.unwrap_or(at))));
        }
    }
    // A task has the Lab's layout, whatever its address says.
    page.show(Screen::Session(if page.read(is_task) { Form::Lab } else { route.form }));
}

/// Navigates to a lesson that has not loaded yet, remembering the requested step.
fn request_lesson(page: Page, route: &LessonRoute) {
    page.step_wanted.set(route.step.clone());
    page.change(|model| model.open_lesson(route.id));
}

/// Reopens the lesson step that a restored session was in. This is needed only if the step used a scenario
/// (scene) other than its lesson's own.
pub(crate) fn resume(page: Page) {
    let step = borrowed().filter(|(_, scene)| *scene == page.read(app::lab::opening::session_key));
    if let Some(Route::Lesson(route)) = step.map(|(fragment, _)| parse(&fragment)) {
        request_lesson(page, &route);
    }
}

/// Opens a shared link. The user can restore the session that it replaces.
pub(crate) fn follow(page: Page, fragment: &str) {
    match sandbox::program_of(fragment) {
        Some(text) => sandbox::follow_link(page, fragment.to_owned(), text, replace_session),
        None => replace_session(page, fragment),
    }
}

/// Continues a simulation run that began on another screen, such as a puzzle. `fragment` encodes the run like
/// a shared link, but was generated internally and never shown to the learner.
pub(super) fn continue_from(page: Page, fragment: &str) {
    // Offer to restore the old session only if it has changes from the Lab, which are saved nowhere else.
    let is_own = |model: &Model| {
        !model.is_guided() && model.program().is_none() && model.history().branches().len() > 1
    };
    let replace = if page.read(is_own) { take_over::<true> } else { take_over::<false> };
    match sandbox::program_of(fragment) {
        Some(text) => sandbox::follow_link(page, fragment.to_owned(), text, replace),
        None => replace(page, fragment),
    }
}

fn take_over<const OFFERS_WAY_BACK: bool>(page: Page, fragment: &str) {
    saving::save(page, false);
    let before = saving::text(page).filter(|_| OFFERS_WAY_BACK);
    page.show_session();
    page.send(Msg::Guide(LessonMsg::Show(false)));
    begin(page, fragment);
    page.opened_from.set(fragment.to_owned());
    page.change(app::lab::continued::take_over);
    page.remarks.update(|remarks| remarks.extend(before.map(BrowserNotice::Displaced)));
}

fn replace_session(page: Page, fragment: &str) {
    // Changes made since the previous link was opened may not be saved yet.
    saving::save(page, false);
    let before = saving::text(page);
    let is_opening = Link::parse(fragment).ok().map(|link| link.spec.scene.id == debris::ID);
    if page.is_embedded && is_opening == Some(false) && page.read(app::lab::opening::is_playground) {
        page.arrange(PageMsg::Embed);
    }
    if is_opening == Some(true) {
        // The tools panel would hide the debris scene's picture.
        page.arrange(PageMsg::Close(Panel::Tools));
    }
    if is_opening.is_some_and(|is_opening| is_opening || !page.is_embedded) {
        // Show a link to an exact state with all controls, not in the guided view.
        page.show_session();
        page.send(Msg::Guide(LessonMsg::Show(false)));
    }
    if page.is_embedded {
        page.host.close_draw();
    }
    if let Some(model) = modified_session(fragment) {
        page.replace(model);
        page.opened_from.set(fragment.to_owned());
        page.remarks.update(|remarks| {
            remarks.retain(|remark| !remark.is_of_link());
            remarks.push(BrowserNotice::Left(fragment.to_owned()));
        });
        return;
    }
    page.send(Msg::Open(fragment.to_owned()));
    if page.read(|model| !matches!(model.dialog, Some(Dialog::BadLink(_)))) {
        page.opened_from.set(fragment.to_owned());
        if let Some(before) = before {
            page.remarks.update(|remarks| {
                remarks.retain(|remark| !remark.is_of_link());
                remarks.push(BrowserNotice::Replaced(before));
            });
        }
    }
}

/// Returns the progress saved when the learner last opened the shared link `fragment`. Returns `None` if
/// there is none, or if the learner neither changed the simulation nor moved to another point in it.
fn modified_session(fragment: &str) -> Option<Model> {
    let (model, link) = (app::restore(&storage::of_link(fragment)?).ok()?, Link::parse(fragment).ok()?);
    let is_as_it_was = model.history().branches().len() == 1
        && model.position() == link.position
        && *model.spec().settings() == *link.spec.settings();
    (!is_as_it_was).then_some(model)
}

/// Opens a link in its original state, discarding any saved progress.
pub(crate) fn begin(page: Page, fragment: &str) {
    storage::forget_of_link(fragment);
    page.remarks.update(|remarks| remarks.retain(|remark| !remark.is_of_link()));
    page.send(Msg::Open(fragment.to_owned()));
}
