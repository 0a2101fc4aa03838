//! The learner's position on the learning path: where the next visit resumes, their progress, and a reminder
//! of the nodes' roles in a resumed step.

use lightcone_app::Model;
use lightcone_app::next::{PathItem, path};
use lightcone_app::route::Form;
use lightcone_app::screen;
use lightcone_app::shell::Screen;
use lightcone_app::subject::Subject;
use lightcone_course::lesson::syllabus;
use lightcone_course::scenes::shop::Dare;

use super::points::share_bar;
use crate::kit::el::{El, el, follow};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::storage;
use crate::kit::words::say;
use crate::session::page::Page;
use crate::session::teach::hand_in::module::states;
use crate::shell::next::{self, Next};

/// Installs an effect that saves what the session is showing, so that a reload or the next visit can resume
/// there.
pub(super) fn watch(page: Page) {
    let lesson = page.part(|model| {
        let is_lesson = Subject::of(model).has_steps() && model.has_lesson() && !model.guide().is_cluster();
        (is_lesson && (model.guide().is_shown || model.features().is_task)).then(|| model.lesson_id())
    });
    follow(move || {
        let screen = page.screen();
        next::note_lab(screen == Screen::Session(Form::Lab) && lesson.get().is_none());
        if screen.is_session() && !page.is_embedded {
            next::note_session(lesson.get());
        }
    });
}

/// Returns whether the current lesson is on the built-in learning path, the recommended sequence of lessons.
/// In such a lesson, links that leave the path must not be styled as the primary button.
pub(super) fn is_on_path(page: Page) -> bool {
    page.read(|model| syllabus::find(model.lesson_id()).is_some_and(syllabus::Topic::is_on_path))
}

/// Returns the item after the current lesson, if the lesson is on the learning path and the page is not
/// embedded.
pub(super) fn after_lesson(page: Page) -> Option<Next> {
    let lesson = PathItem::Lesson(page.read(Model::lesson_id));
    (!page.is_embedded && next::is_on_path(page.host, lesson)).then(|| next::after(page.host, Some(lesson)))
}

/// Returns a view of the course map's banner, which follows the learner's work in other tabs.
pub(super) fn heading(page: Page) -> impl Fn() -> Vec<El> {
    let next = Memo::new(move || {
        storage::track_other_tabs();
        Some(next::after(page.host, None)).filter(|next| next.item != PathItem::Map)
    });
    move || Vec::from_iter(next.get().map(|next| untrack(|| banner(page, &next))))
}

/// Builds the banner with the next item of the learning path and the *Continue* button.
fn banner(page: Page, next: &Next) -> El {
    let says = el("p").child(el("b").text(&say!("lesson.next-is", what = next.title)));
    let says =
        says.children(if super::points::has_teacher(page) { Vec::new() } else { module_progress(page) });
    let has_warmed_up = Dare::ALL.into_iter().any(|dare| next::is_done(page.host, PathItem::Dare(dare)));
    let says = says.maybe(has_warmed_up.then(|| el("span").text(say!("next.warm-ups"))));
    el("div").class("up-next").child(says).child(next.continue_button(page.host))
}

/// Builds a sentence and a bar that show how many of the module's tasks are completed. They appear once the
/// learner has begun the course.
pub(super) fn module_progress(page: Page) -> Vec<El> {
    if !next::has_begun(page.host) {
        return Vec::new();
    }
    let states = untrack(|| states(page));
    let progress = move || match states.with(|states| Some(states.as_ref()?.as_ref().ok()?.total())) {
        Some((n, all @ 1..)) => vec![el("span").text(&say!("next.how-far", n, all)), share_bar(n, all)],
        _ => Vec::new(),
    };
    vec![el("span").class("module-progress").shows(progress)]
}

/// Builds the progress shown at the end of the lesson `id`. A lesson beyond the module adds nothing to the
/// module's tasks, so it shows its own completed steps instead.
pub(super) fn progress_after(page: Page, id: &'static str) -> Vec<El> {
    if path::module().iter().any(|part| part.items.contains(&PathItem::Lesson(id))) {
        return module_progress(page);
    }
    let way = page.read(|model| model.guide().progress.counted_way(id));
    let (n, all) = (way.done.len(), way.steps.max(1));
    let says = el("span").text(&say!("points.lesson-steps", n, all));
    vec![el("span").class("module-progress").child(says).child(share_bar(n, all))]
}

/// Builds a reminder of each node's role, for a learner who is returning to a lesson. Returns `None` unless
/// the *Continue* button resumed the lesson at the current step.
pub(super) fn cast(page: Page) -> Option<El> {
    let is_resumed = |model: &Model| next::has_resumed(model.lesson_id(), model.guide().step);
    let names = page.read(|model| is_resumed(model).then(|| screen::cast(model)))?;
    (!names.is_empty()).then(|| el("p").class("muted cast").text(&say!("next.cast", names)))
}
