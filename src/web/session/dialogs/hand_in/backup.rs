//! The part of the hand-in dialog that saves a backup of all of the learner's work.

use lightcone_app::hand_in::backup::EXTENSION;
use wasm_bindgen_futures::spawn_local;

use super::{TEXT, is_separator};
use crate::kit::dom;
use crate::kit::double_tap::once;
use crate::kit::el::{El, button, el};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;
use crate::session::teach::hand_in;

/// The progress of a backup's download. `left_out` counts the programs and figures that did not fit in the file.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Saving {
    Idle,
    Busy,
    Done { left_out: usize },
}

/// Builds the button, with its explanation and its result.
pub(super) fn section(page: Page) -> [El; 4] {
    let saving = RwSignal::new(Saving::Idle);
    let save = once(button("", move || spawn_local(save(page, saving)))).text(say!("backup.save"));
    let status = el("div").attr("role", "status").shows(move || match saving.get() {
        Saving::Idle => Vec::new(),
        Saving::Busy => vec![el("p").text(say!("hand-in.preparing"))],
        Saving::Done { left_out: 0 } => vec![el("p").text(say!("backup.downloaded"))],
        Saving::Done { left_out: n } => vec![el("p").class("field-error").text(&say!("hand-in.left-out", n))],
    });
    [
        el("h3").text(say!("backup.title")),
        el("p").class("muted small").text(say!("backup.about")),
        el("div").class("row").child(save),
        status,
    ]
}

/// Downloads the backup, unless one is already being prepared.
async fn save(page: Page, saving: RwSignal<Saving>) {
    if saving.try_get_untracked() == Some(Saving::Busy) {
        return;
    }
    let _ = saving.try_set(Saving::Busy);
    let mut work = hand_in::build_backup(page).await;
    // The dialog may be closed by now.
    let _ = saving.try_set(Saving::Done { left_out: work.fit_backup() });
    let stem = if work.name.trim().is_empty() { "lightcone" } else { work.name.trim() };
    dom::download(&(stem.replace(is_separator, "-") + EXTENSION), TEXT, &work.write());
}
