//! The learner's place on the path: what the next visit goes on with, how far they are, and the cast of a resumed step.

use lightcone_app::Model;
use lightcone_app::next::Thing;
use lightcone_app::route::Form;
use lightcone_app::screen;
use lightcone_app::shell::Screen;
use lightcone_app::subject::Subject;
use lightcone_course::lesson::syllabus;

use super::points::share_bar;
use crate::kit::el::{El, el, follow};
use crate::kit::words::say;
use crate::session::page::Page;
use crate::shell::next::{self, Next};

/// Notes what the session shows, for a reload and for the next visit.
pub fn watch(page: Page) {
    let lesson = page.part(|model| {
        let is_lesson = Subject::of(model).has_steps() && model.has_lesson() && !model.guide().is_cluster();
        (is_lesson && model.guide().is_shown).then(|| model.lesson_id())
    });
    follow(move || {
        let screen = page.screen();
        next::note_lab(screen == Screen::Session(Form::Lab));
        if screen.is_session() && !page.is_embedded {
            next::note_session(lesson.get());
        }
    });
}

/// Whether the present lesson is on the built-in path, whose button must not lead off it.
pub fn is_on_path(page: Page) -> bool {
    page.read(|model| syllabus::find(model.lesson_id()).is_some_and(syllabus::Topic::is_on_path))
}

/// What follows the present lesson, if it is on the path.
pub fn after_lesson(page: Page) -> Option<Next> {
    let lesson = Thing::Lesson(page.read(Model::lesson_id));
    (!page.is_embedded && next::is_on_path(page.host, lesson)).then(|| next::after(page.host, Some(lesson)))
}

/// The head of the map: the next thing, and *Continue*.
pub fn heading(page: Page) -> Option<El> {
    let next = Some(next::after(page.host, None)).filter(|next| next.thing != Thing::Map)?;
    let says = el("p").child(el("b").text(&say!("lesson.next-is", what = next.title)));
    let says = says.children(if super::points::has_teacher(page) { Vec::new() } else { how_far(page) });
    Some(el("div").class("up-next").child(says).child(next.continue_button(page.host)))
}

/// How much of the module is done, as a sentence and a bar; nothing before the first thing.
pub fn how_far(page: Page) -> Vec<El> {
    let (n, all) = next::how_far(page.host);
    if n == 0 { Vec::new() } else { vec![el("span").text(&say!("next.how-far", n, all)), share_bar(n, all)] }
}

/// Who is who, in the step at which *Continue* has resumed a lesson.
pub fn cast(page: Page) -> Option<El> {
    let is_resumed = |model: &Model| next::has_resumed(model.lesson_id(), model.guide().step);
    let names = page.read(|model| is_resumed(model).then(|| screen::cast(model)))?;
    (!names.is_empty()).then(|| el("p").class("muted cast").text(&say!("next.cast", names)))
}
