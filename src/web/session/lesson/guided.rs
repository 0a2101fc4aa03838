//! The guided form of the page, which shows one lesson step at a time: a question, a picture and a way to
//! continue.
//!
//! It shares its session and picture with the Lab. Must not depend on the content of any lesson.

mod assume;
mod ballot;
mod bar;
mod beats;
pub(crate) mod board;
mod challenge;
mod cluster;
pub(crate) mod course;
mod explanation;
mod figure;
pub(crate) mod hand;
mod hints;
mod ladder;
pub(crate) mod matrix;
mod onward;
mod orders;
mod other_tabs;
mod path;
mod points;
mod problem;
mod puzzle;
mod recap;
mod search_board;
mod step;
mod tab_to_next;
pub(crate) mod task;
pub(super) mod terms;

pub(crate) use challenge::best;
pub(crate) use course::{course, title as map_title};
pub(crate) use hand::tap_node;
pub(crate) use ladder::ladder;
pub(crate) use onward::start_again;
pub(crate) use orders::search;
pub(crate) use points::{in_hand_in as points_in_hand_in, of_task as points_of_task};
pub(crate) use puzzle::step as puzzle_step_view;
pub(crate) use recap::recap;
pub(crate) use step::score;

use lightcone_app::beats::BeatMsg;
use lightcone_app::storage_keys::{Key, PROGRESS, TAB_UNFINISHED};
use lightcone_app::subject::Subject;
use lightcone_app::{LessonMsg, Model, Msg, Progress, open_question, puzzle_step, titles};
use lightcone_course::lesson::syllabus;
use lightcone_course::scenes;
use wasm_bindgen_futures::spawn_local;

use crate::kit::el::{El, el, follow};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::split::SplitPoint;
use crate::kit::{dom, storage};
use crate::session::browser::routes;
use crate::session::code::sandbox;
use crate::session::lab::opening;
use crate::session::on_demand;
use crate::session::page::Page;
use crate::session::pictures::menus::Menus;
use crate::shell::{form, library, old_progress};

/// The media query for phones, where the time axis is vertical and the drawer opens from the bottom.
const PHONE: &str = "(max-width: 700px)";

/// The media query for windows in which the text and the stage share one column.
const ONE_COLUMN: &str = "(max-width: 900px)";

/// The media query for an iframe that is wide enough for two columns, but too short for the picture below the
/// text.
const SHORT_FRAME: &str = "(height < 560px) and (width >= 640px)";

/// Returns whether browser storage shows no sign of a visit since the step-by-step lesson view was
/// introduced. In that case, any stored session was saved by the app's first release.
pub(crate) fn is_unvisited() -> bool {
    let has_steps = scenes::HEADINGS.iter().any(|scene| old_progress::has_later_progress(scene.id));
    !form::is_stored() && !has_steps && !storage::has_record_in_history()
}

/// Switches to the guided form or the Lab, and saves that preference unless the page is embedded.
pub(crate) fn show(page: Page, is_guided: bool) {
    // Leaving a protocol for its lesson needs that lesson's scene.
    if is_guided && !SplitPoint::Lessons.is_loaded() {
        return page.host.after(&[SplitPoint::Lessons], Box::new(move || show(page, true)));
    }
    if !page.is_embedded {
        form::store(is_guided);
    }
    if is_guided {
        page.opened_from.set(String::new());
        // A log has no lesson.
        if page.read(|model| !Subject::of(model).can_run()) {
            page.send(Msg::CloseLog);
        }
    }
    page.send(Msg::Guide(LessonMsg::Show(is_guided)));
    page.show_session();
}

/// Stores a lesson's progress, keeping the steps that another tab has completed.
pub(crate) fn store_progress(lesson: &str, line: &str) {
    let key = PROGRESS.of(lesson);
    let stored = storage::setting(&key).unwrap_or_default();
    let line = Progress::keep_completed(line, &stored);
    if line != stored {
        storage::set_setting(&key, &line);
    }
}

/// Loads the progress of all lessons from browser storage.
pub(crate) fn stored_progress() -> Progress {
    let mut progress = Progress::default();
    for id in &storage::names(&PROGRESS) {
        progress.restore(id, &storage::setting(&PROGRESS.of(id)).unwrap_or_default());
    }
    crate::session::teach::hand_in::load_evidence(&mut progress);
    progress
}

/// Installs the effects that load the current lesson's file and save the learner's progress. They serve both
/// the step-by-step lesson view and the Lab.
pub(crate) fn watch(page: Page) {
    page.change(|model| model.remember(stored_progress()));
    crate::session::teach::hand_in::watch(page);
    crate::session::teach::assigned_puzzles::watch(page);
    page.send(Msg::Guide(LessonMsg::Beat(BeatMsg::Enable)));
    dom::follow_media(dom::REDUCED_MOTION, move |is_calm| page.send(Msg::Guide(LessonMsg::Calm(is_calm))));
    dom::follow_media(PHONE, move |is_phone| page.is_phone.set(is_phone));
    dom::follow_media(ONE_COLUMN, move |is_one_column| page.is_one_column.set(is_one_column));
    let is_framed = crate::kit::frame::is_framed();
    dom::follow_media(SHORT_FRAME, move |is_low| {
        page.is_compact.set(page.is_embedded || is_framed && is_low);
    });
    crate::session::page::gesture::watch(page);
    let was_lecture = page.part(open_question::is_lecture);
    follow(move || {
        was_lecture.with(|_| ());
        let is_lecture = page.is_lecture();
        if page.read(open_question::is_lecture) != is_lecture {
            untrack(|| page.change(|model| open_question::set_lecture(model, is_lecture)));
        }
    });
    let way = page.part(|model| {
        let id = model.lesson_id();
        model.guide().progress.store(id).map(|line| (id, line))
    });
    follow(move || {
        if let Some((scene, line)) = way.get() {
            store_progress(scene, &line);
        }
    });
    // The id of the lesson whose file has yet to be loaded. A log and the sandbox have no lesson.
    let missing = move |model: &Model| {
        let is_missing = Subject::of(model).has_steps() && !model.has_lesson();
        (is_missing && !opening::defers_lesson(page, model)).then(|| model.lesson_id())
    };
    let lacking = page.part(missing);
    let is_needed = Memo::new(move || {
        let screen = page.screen();
        // Draw may be about to run a drawing, so the lesson behind it is not worth downloading the lessons' code.
        // A host page, however, may send commands to that lesson.
        let loads_behind_draw = || is_framed || SplitPoint::Lessons.has_arrived();
        screen.is_session() || screen.without_draw().is_session() && loads_behind_draw()
    });
    follow(move || {
        // The memo may be one round of effects behind the model.
        if let Some(scene) = lacking.get().filter(|_| is_needed.get())
            && untrack(|| page.read(missing)) == Some(scene)
        {
            fetch(page, scene);
        }
    });
    // Retry a failed download when the browser is back online.
    dom::listen::<web_sys::Event>(&window(), "online", move |_| {
        if let Some(scene) =
            lacking.get_untracked().filter(|_| page.lesson_failed.with_untracked(Option::is_some))
        {
            fetch(page, scene);
        }
    });
    store_attempts(page);
    other_tabs::watch(page);
    tab_to_next::watch(page);
    path::watch(page);
    routes::keep(page);
}

fn attempt_key(model: &Model) -> Key {
    TAB_UNFINISHED.of(&[model.lesson_id(), model.guide().step_id()].join("/"))
}

/// Installs an effect that stores the learner's changes to a goal, so that a reload of this tab keeps them.
fn store_attempts(page: Page) {
    let run = page
        .part(|model| (model.revision(), model.guide().step, std::mem::discriminant(model.guide().task())));
    follow(move || {
        run.with(|_| ());
        if let Some(attempt) = page.read(lightcone_app::save_attempt) {
            storage::set_setting(&page.read(attempt_key), &attempt);
        }
    });
}

/// Loads the lessons' code and a lesson's file asynchronously, and then starts the lesson.
fn fetch(page: Page, id: &'static str) {
    page.lesson_failed.set(None);
    spawn_local(async move { (on_demand::LESSONS.load().await.fetch)(page, id) });
}

/// Implements [`fetch`] once the lessons' code has loaded.
pub(crate) fn fetch_and_begin(page: Page, id: &'static str) {
    spawn_local(async move {
        let lesson = library::load(id).await;
        if lesson.as_ref().is_ok_and(on_demand::is_used_by_lesson) {
            on_demand::EXTRAS.load().await;
            routes::admit_saved_program(page).await;
        }
        // Another lesson may have been opened in the meantime.
        if page.read(|model| model.lesson_id() != id || model.has_lesson() || !Subject::of(model).can_run()) {
            return;
        }
        match lesson {
            Ok(lesson) => {
                let step = page.step_wanted.get_untracked().and_then(|name| lesson.ids.nearest(&name));
                page.step_wanted.set(None);
                // A lecture or an embedding page must open on the unsolved task.
                let is_own_work = !page.is_embedded && !untrack(|| page.is_lecture());
                page.change(|model| {
                    let resumes = is_own_work && !model.is_to_play_from();
                    model.begin_lesson(lesson, step);
                    if resumes {
                        let saved = storage::setting(&attempt_key(model)).unwrap_or_default();
                        lightcone_app::restore_attempt(model, &saved);
                    }
                });
                terms::load(page).await;
            }
            Err(why) => page.lesson_failed.set(Some(why)),
        }
    });
}

/// Reloads the current lesson after its file has changed.
pub(crate) fn reload(page: Page) {
    page.change(Model::reload_lesson);
    if page.lesson_failed.with_untracked(Option::is_some) {
        fetch(page, page.read(Model::lesson_id));
    }
}

/// Builds the view that shows a lesson one step at a time (the guided form). It goes inside `frame`, the
/// element that holds the page header.
pub(crate) fn guided(page: Page, menus: Menus, frame: El) -> Vec<El> {
    // Until a lesson's file has loaded, the session may still belong to the previous lesson.
    let is_stale = page.part(|model| {
        Subject::of(model).has_steps()
            && !model.has_lesson()
            && model.scene().lesson_id() != model.lesson_id()
    });
    let is_in_beats = page.part(|model| model.guide().is_in_beats());
    let picture = super::picture::of_lesson(page, menus);
    let stage = el("div")
        .class("guided-stage")
        .class_by("is-stale", move || is_stale.get())
        .shows_if(move || is_in_beats.get(), move || vec![beats::sentence(page)])
        .child(problem::stage(page))
        .child(figure::figure(page))
        .child(board::board(page))
        .child(search_board::board(page))
        .child(picture.shows_if(move || is_in_beats.get(), move || vec![beats::cover(page)]))
        .child(hand::controls(page))
        .child(bar::bar(page))
        .shows(sandbox::debugger::panel_or_invitation(page))
        .shows_if(move || is_in_beats.get(), move || vec![beats::navigation(page)]);
    let is_cluster = page.part(|model| model.guide().is_cluster());
    // An iframe that shows a shared link has no step until its host page opens a lesson.
    let is_link = Memo::new(move || page.is_embedded && page.opened_from.with(|link| !link.is_empty()));
    let (is_sandbox, has_program) =
        (page.subject(|subject| subject.own_program().is_some()), page.part(Model::has_step_program));
    let has_puzzle = page.part(|model| Subject::of(model).has_steps() && puzzle_step::spec(model).is_some());
    let is_puzzle = Memo::new(move || has_puzzle.get() && !is_link.get());
    let is_split = Memo::new(move || {
        let has_own_layout =
            page.is_compact.get() || page.is_lecture() || is_in_beats.get() || is_puzzle.get();
        page.is_one_column.get() && !has_own_layout && !is_sandbox.get() && !is_cluster.get()
    });
    let step = move || {
        is_link.with(|_| ());
        let beside = match (is_sandbox.get(), is_cluster.get()) {
            _ if is_in_beats.get() => return Vec::new(),
            _ if is_puzzle.get() => return on_demand::EXTRAS.view(|extras| vec![(extras.puzzle)(page)]),
            (true, _) => return on_demand::EXTRAS.view(|extras| vec![(extras.sandbox)(page)]),
            (_, true) => cluster::beside,
            _ if is_split.get() => step::above_stage,
            _ => step::step,
        };
        vec![untrack(|| beside(page))]
    };
    let main = el("main").class("guided-main").class_by("has-puzzle", move || is_puzzle.get());
    let resized = frame.clone();
    let has_divider =
        move || !page.is_compact.get() && !is_in_beats.get() && (is_sandbox.get() || has_program.get());
    let main = main.shows(step).shows_if(has_divider, move || vec![sandbox::divider(&resized)]).child(stage);
    let app = frame
        .class("guided")
        .class_by("is-embedded", move || page.is_compact.get())
        .class_by("has-program", move || is_sandbox.get() || has_program.get())
        .class_by("is-in-beats", move || is_in_beats.get())
        .class_by("is-lecture", move || page.is_lecture())
        .class_by("is-split", move || is_split.get())
        .child(main.shows_if(move || is_split.get(), move || vec![step::below_stage(page)]));
    vec![app, assume::drawer(page)]
}

/// Builds the current lesson step for display in the Lab's side panel.
pub(crate) fn beside_scene(page: Page) -> El {
    el("div").child(step::step(page)).child(figure::figure(page)).child(problem::way_back(page))
}

/// Returns the technical term for the current lesson's topic, or the lesson's title if a teacher supplied it.
pub(crate) fn term(model: &Model) -> &str {
    if let Subject::Sandbox { .. } = Subject::of(model) {
        return crate::kit::words::say!("sandbox.title");
    }
    let id = model.lesson_id();
    let title = model.guide().lesson(id).map(|lesson| lesson.title.as_str());
    // A file may replace a built-in lesson.
    let is_own = |_: &&str| syllabus::find(id).is_none() || library::known(id).is_some();
    let topic = model.course().find(id).or_else(|| syllabus::find(id));
    // If the catalogue has no translation of the term, use the translated file's title instead.
    let is_translated = |title: &&str| {
        crate::kit::language::folder().is_some()
            && syllabus::find(id).is_some_and(|it| it.title() != Some(title) && titles::term(it) == it.term)
    };
    title.filter(|it| is_own(it) || is_translated(it)).unwrap_or_else(|| topic.map_or(id, titles::term))
}

/// Goes back to the previous narrated sentence (beat) or, if there is none, to the previous lesson step. That
/// step asks its question again.
pub(crate) fn go_back(page: Page) {
    let (beat, step) = page.read(|model| (lightcone_app::beats::previous(model), model.guide().step));
    let to_step = LessonMsg::Step(step.saturating_sub(1));
    page.send(Msg::Guide(beat.map_or(to_step, |place| LessonMsg::Beat(BeatMsg::Go(place)))));
}
