//! Grades hand-ins that were dropped on the page or selected.

use std::cell::Cell;
use std::sync::Arc;

use js_sys::Uint8Array;
use lightcone_app::Dialog;
use lightcone_app::hand_in::courses::{GradedCourse, Scope, course_name};
use lightcone_app::hand_in::driver::{self, Stop};
use lightcone_app::hand_in::file_discovery::is_named;
use lightcone_app::hand_in::roster::{self, Roster};
use lightcone_app::hand_in::{Gradebook, Row};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

use super::files::{self, is_zip};
use super::host::Browser;
use crate::kit::prelude::*;
use crate::kit::replacing::{Replacement, permit};
use crate::kit::words::say;
use crate::session::page::Page;
use crate::session::page::grading::{Grading, Report, RosterFile};
use crate::session::teach::{open_report, own_lessons};
use crate::shell::library::lent::{self, Lent};
use crate::shell::library::{made, task_texts};

/// The size in bytes up to which a dropped table is examined for a roster while no report is open.
const MAX_EXAMINED: f64 = 1e6;

thread_local! {
    /// A counter of grading requests, so that a new request cancels the previous one.
    static DROPS: Cell<u32> = const { Cell::new(0) };
}

/// The assignment that hand-ins are graded against.
pub(crate) enum Against {
    /// The site's course, or else the one that each file names.
    Usual,
    /// The teacher's course, for the files that the teacher has chosen.
    Scope(Scope),
    /// The task whose link the teacher has pasted.
    Task(GradedCourse),
}

/// Grades the dropped files and folders if they include a hand-in, and returns whether they do. An unreadable
/// zip archive counts as a hand-in.
pub(crate) async fn grade_if_any(page: Page, files: &[File], folders: &[JsValue]) -> bool {
    let is_among = files::contains_hand_in(files).await;
    if !is_among && folders.is_empty() && !files.iter().any(|file| is_zip(&file.name())) {
        return false;
    }
    let (files, roster) = split_off_roster(files).await;
    let book = files::gather(&files, folders).await;
    let is_one = |row: &Row| row.hand_in.is_ok() || is_named(&row.file) || is_zip(&row.file);
    let is_any = is_among || book.rows().iter().any(is_one);
    if is_any && start_batch(page, roster) {
        grade_book(page, book, Against::Usual).await;
    }
    is_any
}

/// Reads the file that was chosen as the roster.
pub(crate) async fn read_roster(file: &File) -> RosterFile {
    let is_small = file.size() <= roster::MAX_BYTES as f64;
    let buffer = if is_small { JsFuture::from(file.array_buffer()).await.ok() } else { None };
    RosterFile { name: file.name(), bytes: buffer.map(|buffer| Uint8Array::new(&buffer).to_vec()) }
}

fn is_table(file: &File) -> bool {
    let name = file.name().to_ascii_lowercase();
    name.ends_with(".csv") || name.ends_with(".tsv")
}

/// Separates a roster from the hand-ins that it came with.
async fn split_off_roster(files: &[File]) -> (Vec<File>, Option<RosterFile>) {
    let (tables, others): (Vec<File>, Vec<File>) = files.iter().cloned().partition(is_table);
    match &tables[..] {
        [table] => (others, Some(read_roster(table).await)),
        _ => (files.to_vec(), None),
    }
}

/// Uses a single dropped file as the roster, and returns whether it did. An open report takes any file
/// without hand-ins, and a closed one is opened again for a file that is a roster.
pub(crate) async fn take_roster(page: Page, files: &[File]) -> bool {
    let [file] = files else { return false };
    let is_open = page.grading.with_untracked(|it| matches!(it, Grading::Running(_) | Grading::Done(_)));
    let closed = if is_open { None } else { page.last_report.get_untracked() };
    let may_reopen = closed.is_some() && is_table(file) && file.size() <= MAX_EXAMINED;
    if !is_open && !may_reopen || is_zip(&file.name()) || files::contains_hand_in(files).await {
        return false;
    }
    let roster = read_roster(file).await;
    if let Some(report) = closed {
        if Roster::read(&String::from_utf8_lossy(roster.bytes.as_deref().unwrap_or_default())).is_err() {
            return false;
        }
        page.grading.set(report);
        page.open(Dialog::HandIn);
    }
    page.gradebook_settings.update(|settings| settings.set_roster(Some(roster)));
    true
}

/// Forgets the choices that were made for the previous hand-ins, but keeps those files within reach. Returns `false`
/// if the teacher prefers to keep the choices.
fn start_batch(page: Page, roster: Option<RosterFile>) -> bool {
    let has_choices = page
        .gradebook_settings
        .with_untracked(|it| !it.accepted.is_empty() || !it.import.decisions.is_empty());
    if has_choices && !permit(Replacement::ReplaceReport) {
        return false;
    }
    let earlier = match page.last_report.get_untracked() {
        Some(Grading::Done(report)) => Some(report),
        _ => None,
    };
    page.gradebook_settings.update(|settings| settings.start_batch(earlier, roster));
    true
}

/// Grades the files that were selected in a file picker.
pub(crate) async fn grade(page: Page, files: Vec<File>) {
    if !start_batch(page, None) {
        return;
    }
    let show = begin(page);
    lent::replace(Lent::default());
    let book = files::gather(&files, &[]).await;
    open_report::note(page, &book);
    check(book, Against::Usual, &show).await;
}

/// Grades the hand-ins in `book` and shows the results.
pub(crate) async fn grade_book(page: Page, book: Gradebook, against: Against) {
    open_report::note(page, &book);
    check(book, against, &begin(page)).await;
}

/// Opens the dialog for a new request, and returns a function that shows the request's state there. That function
/// returns `None` once the request has been cancelled, or the dialog has been closed or given other files.
fn begin(page: Page) -> impl Fn(Grading) -> Option<()> {
    let mine = DROPS.get().wrapping_add(1);
    DROPS.set(mine);
    page.grading.set(Grading::Running(say!("hand-in.reading").to_owned()));
    page.open(Dialog::HandIn);
    move |state| {
        let Grading::Running(shown) = page.grading.get_untracked() else { return None };
        (DROPS.get() == mine).then_some(())?;
        match &state {
            Grading::Running(says) if *says == shown => return Some(()),
            Grading::Done(_) => page.last_report.set(Some(state.clone())),
            _ => {}
        }
        page.grading.set(state);
        Some(())
    }
}

async fn check(mut book: Gradebook, against: Against, show: &dyn Fn(Grading) -> Option<()>) -> Option<()> {
    book.is_in_page = true;
    if book.rows().is_empty() {
        return show(Grading::Stopped(say!("hand-in.none").to_owned()));
    }
    let (course, usual) = own_lessons::graded().await;
    let title = if course.is_assignment() { course.title } else { "" };
    let mut lessons = Vec::from_iter(course.topics().map(|topic| topic.id));
    if course.module.is_some() {
        // A lesson that was merely dropped on the page must not count as an addition to the module.
        let listed = super::module::assigned(course).concat();
        lessons.retain(|id| listed.contains(&lightcone_app::next::PathItem::Lesson(id)));
    }
    let course = GradedCourse {
        title: title.to_owned(),
        lessons,
        module: course.module,
        is_built_in: !course.is_listed,
        texts: Vec::new(),
    };
    let is_for_task = matches!(against, Against::Task(_));
    let (own, scope) = match against {
        Against::Usual => (course, usual),
        Against::Scope(scope) => (course, scope),
        Against::Task(task) => (task, Scope::All),
    };
    task_texts::note(own.texts.clone());
    let report = |says| show(Grading::Running(says));
    match driver::grade(&mut book, &own, scope, &mut Browser::new(&report)).await {
        Ok(()) => {}
        Err(Stop::Cancelled) => return None,
        Err(Stop::NoLesson(why)) => return show(Grading::Stopped(say!("hand-in.no-lesson", why))),
    }
    let differs = book.rows().iter().any(|row| row.names_other_course(&own));
    let other = match scope {
        Scope::All => Some((Scope::Unnamed, say!("hand-in.against-named").to_owned())),
        Scope::Unnamed => Some((Scope::All, offer_of_course(title, &own.lessons, usual == Scope::Unnamed))),
        Scope::BuiltIn => None,
    };
    let other = if differs && !is_for_task { other } else { None };
    show(Grading::Done(Arc::new(Report { book: Arc::new(book), other, is_for_task, lent: lent::get() })))
}

/// Returns the label of the button that grades all hand-ins against `lessons`. If those are the teacher's draft, they
/// include the files that were dropped for this report.
fn offer_of_course(title: &str, lessons: &[&str], is_draft: bool) -> String {
    let (draft, mut listed) = (made::draft(), lessons.to_vec());
    listed.retain(|id| !is_draft || draft.entries.iter().any(|entry| entry.id == *id));
    let (course, n) = (course_name(title, &listed), lessons.len() - listed.len());
    match (listed.is_empty(), n) {
        (_, 0) => say!("hand-in.against-own", course),
        (true, _) => say!("hand-in.against-dropped", n),
        (false, _) => say!("hand-in.against-own-and-dropped", course, n),
    }
}
