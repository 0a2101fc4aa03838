//! The hand-in dialog. A learner saves a hand-in or a backup here, or restores either. It also shows the grades of
//! hand-ins that were dropped on the page or selected.

mod backup;
mod class;
mod gradebook;
mod module_table;
mod report;
mod roster;

use lightcone_app::Dialog;
use lightcone_app::hand_in::{EXTENSION, problems};
use wasm_bindgen_futures::spawn_local;
use web_sys::{Event, MouseEvent};

use crate::kit::dialog::{close_button, head_with};
use crate::kit::double_tap::FirstTap;
use crate::kit::el::{El, button, el};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, storage};
use crate::session::lesson::guided;
use crate::session::page::Page;
use crate::session::page::grading::Grading;
use crate::session::teach::hand_in::{self, identity, restoring};
use crate::shell::drops::file_input;

/// The maximum number of characters of the course title in a hand-in's file name.
const MAX_TITLE_IN_NAME: usize = 32;

/// The media type of hand-ins and backups.
const TEXT: &str = "text/plain;charset=utf-8";

/// Builds the content of the hand-in dialog.
pub(crate) fn sheet(page: Page) -> Vec<El> {
    let restoring = restoring::state();
    let is_idle = move || page.grading.with(|grading| matches!(grading, Grading::Idle));
    let is_restoring = move || is_idle() && restoring.with(Option::is_some);
    // The progress has a view of its own, so that *Cancel* is not rebuilt while it is being pressed.
    let is_running = move || page.grading.with(|grading| matches!(grading, Grading::Running(_)));
    let state = move || match page.grading.get() {
        Grading::Idle => match restoring.get() {
            Some(now) => untrack(|| restoring::view(page, restoring, now)),
            None => untrack(|| own_work(page)),
        },
        Grading::Running(_) => Vec::new(),
        Grading::Stopped(why) => vec![el("p").attr("role", "status").text(&why)],
        Grading::Done(report) => untrack(|| report::results(page, &report)),
    };
    let choosers = el("div")
        .class("row choosers")
        .child(chooser(page, say!("hand-in.files"), "multiple"))
        .child(folder_chooser(page));
    let body = el("div")
        .class("sheet-body")
        .shows_if(is_running, move || progress(page))
        .shows(state)
        .child(el("h3").has_by("hidden", is_restoring).text(say!("hand-in.open")))
        .child(choosers.has_by("hidden", is_restoring));
    let foot = el("div").class("sheet-foot").child(close_button("", say!("dialogs.close")));
    let title = move || match is_idle() {
        true if is_restoring() => say!("restore.title").to_owned(),
        true => say!("hand-in.title").to_owned(),
        false => say!("hand-in.report").to_owned(),
    };
    vec![head_with("hand-in", el("h2").text_by(title)), body, foot]
}

fn progress(page: Page) -> Vec<El> {
    let says = move || match page.grading.get() {
        Grading::Running(says) => says,
        _ => String::new(),
    };
    let cancel = button("", move || page.grading.set(Grading::Stopped(say!("hand-in.cancelled").to_owned())));
    let row = el("div").class("row").child(cancel.text(say!("hand-in.cancel")));
    vec![row.child(el("p").attr("role", "status").text_by(says))]
}

/// Builds a folder picker that grades the hand-ins in the selected folder. After a report has been closed, a
/// button below it opens that report again.
pub(crate) fn folder_chooser(page: Page) -> El {
    let is_closed = move || {
        page.last_report.with(Option::is_some)
            && page.grading.with(|it| matches!(it, Grading::Idle | Grading::Stopped(_)))
    };
    let reopen = move || {
        page.grading.set(page.last_report.get_untracked().unwrap_or(Grading::Idle));
        page.open(Dialog::HandIn);
    };
    el("div")
        .class("folder-chooser")
        .child(chooser(page, say!("hand-in.folder"), "webkitdirectory"))
        .shows_if(is_closed, move || vec![button("", reopen).text(say!("hand-in.reopen"))])
}

fn chooser(page: Page, label: &str, kind: &str) -> El {
    field(label, file_input(move |files| spawn_local(hand_in::grade(page, files))).attr(kind, ""))
}

fn field(label: &str, input: El) -> El {
    el("label").class("field stacked").child(el("span").text(label)).child(input)
}

fn own_work(page: Page) -> Vec<El> {
    // Finds how many problems earn no point under the typed name, and the identities they were generated for.
    let find = move || {
        let mut work = hand_in::collect(page);
        work.keep_only(page.read(lightcone_app::Model::course));
        let n = problems::foreign(&work).len();
        (n, if n > 0 { problems::others(&work) } else { Vec::new() })
    };
    let (foreign, returned) = (RwSignal::new(find()), RwSignal::new(false));
    let update = move || {
        let now = find();
        if now != foreign.get_untracked() {
            foreign.set(now);
        }
    };
    let saving = RwSignal::new(Saving::Idle);
    let task = hand_in::task_on_screen(page);
    let is_task = task.is_some();
    let is_assignment = is_task || page.read(|model| model.course().is_assignment());
    let number_label = if is_assignment { say!("hand-in.assignment-number") } else { say!("hand-in.number") };
    let submit = move || {
        // Only the number can match a hand-in to a class list.
        if is_assignment && !identity::get().1.contains(char::is_alphanumeric) {
            saving.set(Saving::NeedsNumber);
            identity::focus_number();
        } else {
            spawn_local(save(page, saving));
        }
    };
    let first_tap = FirstTap::new();
    let form = el("div").shows(move || {
        let form = identity::form_with(number_label, say!("hand-in.save"), submit)
            .on("click", move |click: MouseEvent| first_tap.note(&click));
        // The button that restored the earlier identity has been removed, which lost the focus.
        if returned.get()
            && let Ok(Some(save)) = form.raw().query_selector("button")
        {
            dom::when_settled(move || dom::focus(&save));
        }
        vec![form.on("input", move |_: Event| {
            update();
            if saving.get_untracked() == Saving::NeedsNumber {
                saving.set(Saving::Idle);
            }
        })]
    });
    let back = move || {
        returned.set(true);
        update();
    };
    let points = el("div").shows(move || {
        let (n, others) = foreign.get();
        let warning = || el("p").class("field-error").attr("role", "alert").text(&say!("hand-in.foreign", n));
        let ways = others.into_iter().map(|other| el("p").child(identity::restore_button(other, back)));
        let points = (!is_task).then(|| untrack(|| guided::points_in_hand_in(page)));
        (n > 0).then(warning).into_iter().chain(ways).chain(points).collect()
    });
    let mut contents = el("p").class("muted small").text(say!("hand-in.contents"));
    if is_assignment && !is_task {
        contents = contents.text(" ").text(say!("hand-in.only-course"));
    }
    let status = el("div").attr("role", "status").shows(move || match saving.get() {
        Saving::Idle => Vec::new(),
        Saving::NeedsNumber => ask_for_number(page, saving, first_tap),
        Saving::Busy => vec![el("p").text(say!("hand-in.preparing"))],
        Saving::Done => vec![el("p").text(say!("hand-in.downloaded"))],
    });
    let restore = file_input(move |files| spawn_local(async move { restoring::offer(page, &files).await }));
    let restore = [el("h3").text(say!("restore.title")), field(say!("restore.choose"), restore)];
    let subject = task.map(|task| task_summary(page, &task.title));
    let about = el("p").text(say!("hand-in.about"));
    let mut view = Vec::from_iter(subject.into_iter().chain([about, contents, form, status, points]));
    // The warning about unstored work leads here for a backup.
    let place = if storage::is_full() || storage::is_blocked() { 0 } else { view.len() };
    view.splice(place..place, backup::section(page));
    view.extend(restore);
    view
}

/// Builds the name and the points of the task that is being handed in.
fn task_summary(page: Page, title: &str) -> El {
    el("div")
        .child(el("p").child(el("b").text(&say!("hand-in.task", title))))
        .maybe(guided::points_of_task(page))
        .child(el("p").class("muted small").text(say!("hand-in.course-instead")))
}

/// Builds the request for a student number. Learners who have none can still save.
fn ask_for_number(page: Page, saving: RwSignal<Saving>, first_tap: FirstTap) -> Vec<El> {
    let skip = el("button").class("link").attr("type", "button").on("click", move |click: MouseEvent| {
        if !first_tap.is_repeated_by(&click) {
            spawn_local(save(page, saving));
        }
    });
    vec![
        el("p").class("field-error").text(say!("hand-in.number-needed")),
        skip.text(say!("hand-in.save-unnumbered")),
    ]
}

/// The progress of a hand-in's download.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Saving {
    Idle,
    NeedsNumber,
    Busy,
    Done,
}

/// Downloads the learner's hand-in file, unless a download is already being prepared.
async fn save(page: Page, saving: RwSignal<Saving>) {
    if saving.try_get_untracked() == Some(Saving::Busy) {
        return;
    }
    let _ = saving.try_set(Saving::Busy);
    let task = hand_in::task_on_screen(page);
    let title = match &task {
        Some(task) => task.title.clone(),
        None => page.read(lightcone_app::Model::course).title.to_owned(),
    };
    let work = hand_in::build(page, task).await;
    // The dialog may be closed by now.
    let _ = saving.try_set(Saving::Done);
    let mut stem = work.name.trim().replace(is_separator, "-");
    let words = title.split(is_separator).filter(|word| !word.is_empty());
    stem.extend(words.flat_map(|word| "-".chars().chain(word.chars())).take(MAX_TITLE_IN_NAME));
    dom::download(&(stem + EXTENSION), TEXT, &work.write());
}

/// Returns whether `sign` becomes a hyphen in a file's name.
fn is_separator(sign: char) -> bool {
    !sign.is_alphanumeric()
}
