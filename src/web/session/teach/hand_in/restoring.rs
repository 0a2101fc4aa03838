//! The learner's way to restore a backup or a hand-in: they choose or drop their file, answer one question, and continue.

use std::cell::RefCell;
use std::sync::Arc;

use lightcone_app::hand_in::identity::Identity;
use lightcone_app::hand_in::{Gradebook, HandIn, Row};
use lightcone_app::shell::Screen;
use lightcone_app::{Dialog, Msg, PageMsg, titles};
use wasm_bindgen_futures::spawn_local;
use web_sys::File;

use super::{Against, files, grade_book, identity, note_restored, restore};
use crate::kit::dom;
use crate::kit::double_tap::once;
use crate::kit::el::{El, button, el, follow};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;
use crate::session::page::grading::Grading;
use crate::shell::next;

/// The progress of restoring one file.
#[derive(Clone)]
pub(crate) enum Restoring {
    /// The file has been read, and the learner is asked whether to restore it.
    Asking(Arc<Gradebook>),
    /// The work is being merged with that in the browser.
    Merging,
    /// The work is restored.
    Done {
        /// The ID and the file's code of each exercise in which the browser's own code was kept.
        conflicts: Vec<(String, String)>,
        /// Whether a part of the file's backup was unreadable.
        is_partial: bool,
    },
}

/// The state of restoring in the open dialog. `None` until a file is offered.
pub(crate) type State = RwSignal<Option<Restoring>>;

thread_local! {
    /// A file that has been read, until the dialog takes it.
    static OFFERED: RefCell<Option<Gradebook>> = const { RefCell::new(None) };
    /// Notifies a dialog that is already open of [`OFFERED`].
    static HAS_OFFER: ArcRwSignal<()> = ArcRwSignal::new(());
}

/// Creates the state for the hand-in dialog, which is discarded when the dialog closes.
pub(crate) fn state() -> State {
    let state = RwSignal::new(None);
    follow(move || {
        HAS_OFFER.with(Track::track);
        if let Some(book) = OFFERED.take() {
            state.set(Some(Restoring::Asking(Arc::new(book))));
        }
    });
    state
}

/// Reads the learner's file, and asks in the hand-in dialog whether to restore it.
pub(crate) async fn offer(page: Page, files: &[File]) {
    OFFERED.set(Some(files::gather(files, &[]).await));
    HAS_OFFER.with(|has_offer| has_offer.set(()));
    page.open(Dialog::HandIn);
}

/// Offers to restore dropped `files` if they are a single hand-in, and returns whether it did. The file is left to the
/// grader on the teachers' pages, and in a tab that has already graded.
pub(crate) async fn offer_if_own(page: Page, files: &[File]) -> bool {
    let is_teacher = matches!(untrack(|| page.screen()), Screen::Teach(_))
        || page.last_report.with_untracked(Option::is_some)
        || page.grading.with_untracked(|grading| !matches!(grading, Grading::Idle));
    let is_own = !is_teacher && files.len() == 1 && files::contains_hand_in(files).await;
    if is_own {
        offer(page, files).await;
    }
    is_own
}

/// Builds the question, or the result once it is answered.
pub(crate) fn view(page: Page, state: State, restoring: Restoring) -> Vec<El> {
    match restoring {
        Restoring::Asking(book) => match book.rows() {
            [Row { hand_in: Ok(work), .. }] => question(page, state, work, Arc::clone(&book)),
            [Row { hand_in: Err(why), .. }] => refusal(state, &say!("restore.unread", why)),
            _ => refusal(state, say!("restore.not-one")),
        },
        Restoring::Merging => vec![el("p").attr("role", "status").text(say!("restore.busy"))],
        Restoring::Done { conflicts, is_partial } => result(page, conflicts, is_partial),
    }
}

/// Focuses `control` once it is shown, because the control that had the focus is gone.
fn with_focus(control: El) -> El {
    let own = control.clone();
    dom::when_settled(move || own.focus());
    control
}

fn question(page: Page, state: State, work: &HandIn, book: Arc<Gradebook>) -> Vec<El> {
    let asks = match work.name.is_empty() {
        true => say!("restore.question-unnamed").to_owned(),
        false => say!("restore.question", name = work.name),
    };
    let theirs = Identity::of(work);
    let kept = identity::stored().completed_from(&theirs).says();
    let mut about = el("p").text(say!("restore.about"));
    if kept != theirs.says() {
        about = about.text(" ").text(&say!("restore.keeps-identity", name = kept));
    }
    let work = work.clone();
    let accept = move || {
        state.set(Some(Restoring::Merging));
        note_restored(&work);
        let (work, is_partial) = (work.clone(), work.backup.is_partial);
        spawn_local(async move {
            let conflicts = restore(page, work).await;
            // The dialog may be closed by now.
            let _ = state.try_set(Some(Restoring::Done { conflicts, is_partial }));
        });
    };
    let grade = move || {
        spawn_local(grade_book(page, book.ungraded(), Against::Usual));
        state.set(None);
    };
    let answers = [
        with_focus(once(button("primary", accept))).attr("aria-describedby", "restore-question"),
        once(button("", move || state.set(None))),
        once(button("link", grade)),
    ];
    let labels = [say!("restore.accept"), say!("hand-in.cancel"), say!("restore.grade")];
    vec![
        el("p").attr("id", "restore-question").child(el("b").text(&asks)),
        about,
        el("div").class("row").children(answers.into_iter().zip(labels).map(|(it, label)| it.text(label))),
    ]
}

fn refusal(state: State, why: &str) -> Vec<El> {
    let back = with_focus(button("", move || state.set(None))).text(say!("restore.back"));
    vec![el("p").class("field-error").attr("role", "alert").text(why), el("div").class("row").child(back)]
}

fn result(page: Page, conflicts: Vec<(String, String)>, is_partial: bool) -> Vec<El> {
    let conflict = |(id, text): (String, String)| {
        let known = lightcone_exercises::TITLES.into_iter().find(|(known, _)| *known == id);
        let title = known.map_or(id.as_str(), |(id, english)| titles::exercise(id, english));
        let says = el("span").text(&say!("restore.kept", title));
        let compare = move || {
            page.send(Msg::Close);
            page.arrange(PageMsg::Exercise(Some((id.clone(), Some(text.clone())))));
        };
        el("div").class("row").child(says).child(button("link", compare).text(say!("restore.compare")))
    };
    let mut view = vec![el("p").attr("role", "status").child(el("b").text(say!("restore.done")))];
    view.extend(is_partial.then(|| el("p").class("field-error").text(say!("restore.partial"))));
    view.extend(conflicts.into_iter().map(conflict));
    if !page.is_embedded {
        let next = next::after(page.host, None);
        let ahead = el("p").text(&say!("lesson.next-is", what = next.title));
        let go = move || {
            // The activity may be on screen already, and then no navigation closes the dialog.
            page.send(Msg::Close);
            next.go(page.host);
        };
        let go = with_focus(once(button("primary", go))).text(say!("next.continue"));
        view.extend([ahead, el("div").class("row").child(go)]);
    }
    view
}
