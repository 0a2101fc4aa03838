//! Printed classroom exams: storing them in this browser, listing them, and saving and opening their files.
//!
//! A URL contains only an exam's local number, because browsers print the URL in the page margin.

mod form;
mod pages;
pub(crate) mod sheets;

use std::rc::Rc;

use lightcone_app::paper::Print;
use lightcone_app::practice::room::RoomExam;
use lightcone_app::route::{Route, TeachRoute};
use lightcone_app::storage_keys::{ROOM_DRAFT, ROOM_EXAM, ROOM_SAVED};
use web_sys::File;

use super::{file_input, paper};
use crate::kit::el::{El, button, el};
use crate::kit::prelude::*;
use crate::kit::replacing::{Replacement, permit};
use crate::kit::versions::SavedText;
use crate::kit::words::say;
use crate::kit::{dom, storage};
use crate::session::browser::drops;
use crate::session::page::Page;
use crate::shell::address;

/// The maximum size of an exam file, in bytes.
const MAX_FILE: f64 = 8_192.0;

thread_local! {
    /// The reason why the last file or exam was rejected.
    static REFUSAL: ArcRwSignal<String> = ArcRwSignal::new(String::new());
}

fn link(to: TeachRoute) -> El {
    el("a").attr("href", &Route::Teach(to).to_fragment())
}

/// Builds the link from the teacher page to the exams.
pub(crate) fn invitation() -> El {
    link(TeachRoute::Exams)
        .class("to-exam")
        .children([el("b").text(say!("room.title")), el("span").text(say!("room.pitch"))])
}

fn stored(number: u32) -> Option<RoomExam> {
    RoomExam::read(&storage::setting(&ROOM_EXAM.of(&number.to_string()))?).ok()
}

/// Returns the exam numbers in use. A removed exam's number is not reused, so that an old URL never opens
/// another exam's answer key.
fn numbers() -> impl DoubleEndedIterator<Item = u32> {
    1..=storage::names(&ROOM_EXAM).len() as u32
}

/// Stores an exam unless it is stored already, and shows its sheets. Returns its number.
fn open(exam: &RoomExam) -> Option<u32> {
    let known = numbers().find(|&number| stored(number).as_ref() == Some(exam));
    let is_free = |number: &u32| storage::setting(&ROOM_EXAM.of(&number.to_string())).is_none();
    let number = known.or_else(|| (1..u32::MAX).find(is_free))?;
    storage::set_setting(&ROOM_EXAM.of(&number.to_string()), &exam.write());
    address::go(&Route::Teach(TeachRoute::Exam(number, Print::Worksheet)).to_fragment());
    Some(number)
}

fn refuse(why: String) {
    REFUSAL.with(|refusal| refusal.set(why));
    address::go(&Route::Teach(TeachRoute::Exams).to_fragment());
}

/// Opens those `files` that are exams, and returns the rest.
pub(crate) async fn take(files: Vec<File>) -> Vec<File> {
    let mut others = Vec::new();
    for file in files {
        let decoded = if file.size() <= MAX_FILE { drops::decoded(&file).await } else { None };
        let exam = decoded.filter(|it| RoomExam::recognises(&lightcone_formats::text::normalised(&it.text)));
        match exam.map(|it| RoomExam::read(&it.checked().map_err(|why| why.to_string())?)) {
            Some(Ok(exam)) => open(&exam).into_iter().for_each(note_file),
            Some(Err(why)) => refuse(why),
            None => others.push(file),
        }
    }
    others
}

fn note_file(number: u32) {
    storage::set_setting(&ROOM_SAVED.of(&number.to_string()), "yes");
}

fn has_file(number: u32) -> bool {
    storage::setting(&ROOM_SAVED.of(&number.to_string())).is_some()
}

fn download(number: u32, exam: &RoomExam) {
    let words = exam.title.split(|sign: char| !sign.is_alphanumeric()).filter(|word| !word.is_empty());
    dom::download(&Vec::from_iter(words.chain(["exam.txt"])).join("-"), "text/plain", &exam.write());
    note_file(number);
}

fn save(number: u32, exam: &RoomExam) -> El {
    let exam = exam.clone();
    button("link", move || download(number, &exam)).text(say!("room.save"))
}

/// Returns the display name of an exam printout: the sheets or the answer key.
pub(crate) fn name(print: Print) -> &'static str {
    if print == Print::Key { paper::name(print) } else { say!("room.sheets") }
}

fn summary(exam: &RoomExam) -> String {
    say!("room.summary", problems = exam.tasks(), points = exam.points(), variants = exam.seeds.len())
}

/// Builds the exams page: the form for a new exam, and the stored exams, newest first.
pub(crate) fn view(page: Page, title: El) -> El {
    let removed = RwSignal::new(());
    let (saved, replaced) = (SavedText::new(ROOM_DRAFT.clone()), RwSignal::new(()));
    on_cleanup(|| REFUSAL.with(|refusal| refusal.update_untracked(String::clear)));
    let list = el("ul").class("room-list").shows(move || {
        storage::track_other_tabs();
        removed.track();
        numbers().rev().filter_map(|number| Some(row(number, &stored(number)?, removed))).collect()
    });
    let refusal = el("p").class("field-error").attr("role", "alert").text_by(|| REFUSAL.with(Get::get));
    let kept = el("section").children([
        el("h2").text(say!("room.kept")),
        el("p").text(say!("room.kept-says")),
        list,
        file_input(page).attr("aria-label", say!("room.open")),
    ]);
    el("main")
        .class("course-main teach room")
        .children([
            el("div")
                .class("course-head")
                .child(title.text(say!("room.title")))
                .child(el("p").text(say!("room.about"))),
            refusal,
        ])
        .shows(saved.view(Rc::new(move |_| replaced.set(()))))
        .shows(move || {
            replaced.track();
            vec![untrack(|| form::view(saved, removed))]
        })
        .child(kept)
}

fn row(number: u32, exam: &RoomExam, removed: RwSignal<()>) -> El {
    let title = exam.title.clone();
    let remove = move || {
        if permit(Replacement::RemoveExam(&title)) {
            storage::set_setting(&ROOM_EXAM.of(&number.to_string()), "-");
            removed.set(());
        }
    };
    el("li")
        .child(el("b").text(&format!("{number}. {}", exam.title)))
        .child(el("small").text(&summary(exam)))
        .children(
            [Print::Worksheet, Print::Key]
                .map(|print| link(TeachRoute::Exam(number, print)).text(name(print))),
        )
        .children([save(number, exam), button("link", remove).text(say!("own.remove"))])
}
