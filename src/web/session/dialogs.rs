//! The session's dialogs, such as Share, Help, the invalid link dialog and the description of an assumption.
//!
//! Must not depend on the code that opens them.

mod about;
mod broken;
pub(crate) mod disks;
pub(crate) mod hand_in;
mod help;
pub(crate) mod lint;
mod log;
pub(crate) mod notices;
pub(crate) mod palette;
mod presets;
pub(crate) mod set_task;
mod share;

use lightcone_app::{Dialog, Msg, PageMsg, Panel};

use crate::kit::dialog::sheet;
use crate::kit::el::{El, follow};
use crate::kit::prelude::*;
use crate::session::lab::matrix::MatrixDialog as Matrix;
use crate::session::on_demand;
use crate::session::page::Page;
use crate::session::page::grading::Grading;

/// Builds all of the session's dialogs, initially closed.
pub(crate) fn dialogs(page: Page) -> Vec<El> {
    let open = page.part(|model| model.dialog.clone());
    let is_share = move || open.with(|open| open.as_ref() == Some(&Dialog::Share));
    let is_help = move || open.with(|open| open.as_ref() == Some(&Dialog::Help));
    let is_refused = move || open.with(|open| matches!(open, Some(Dialog::BadLink(_))));
    let refused = move || match open.get_untracked() {
        Some(Dialog::BadLink(why)) => why,
        _ => String::new(),
    };
    let is_log = move || open.with(|open| open.as_ref() == Some(&Dialog::Log));
    let is_hand_in =
        move || open.with(|open| open.as_ref() == Some(&Dialog::HandIn)) && on_demand::EXTRAS.get().is_some();
    let close = move || page.send(Msg::Close);
    let close_hand_in = move || {
        page.grading.set(Grading::Idle);
        close();
    };
    let matrix = Matrix::new(page);
    // Navigating to another address can also close the matrix.
    follow(move || {
        if !page.is_matrix.get() {
            untrack(|| matrix.stop());
        }
    });
    vec![
        sheet("log", is_log, close, move || log::sheet(page)),
        sheet(
            "lint",
            move || !page.reports.with(Vec::is_empty) && on_demand::EXTRAS.get().is_some(),
            move || page.reports.set(Vec::new()),
            move || on_demand::EXTRAS.view(|extras| (extras.lint)(page)),
        ),
        sheet("share", is_share, close, move || share::sheet(page)),
        sheet(
            "set-task",
            move || {
                open.with(|open| open.as_ref() == Some(&Dialog::SetTask)) && on_demand::EXTRAS.get().is_some()
            },
            close,
            move || on_demand::EXTRAS.view(|extras| (extras.set_task)(page)),
        ),
        // A stray tap beside the form must not discard what the user has typed.
        sheet(
            "disks",
            move || {
                open.with(|open| matches!(open, Some(Dialog::Disks(_)))) && on_demand::EXTRAS.get().is_some()
            },
            close,
            move || on_demand::EXTRAS.view(|extras| (extras.disks)(page)),
        )
        .attr("closedby", "closerequest"),
        sheet("hand-in", is_hand_in, close_hand_in, move || {
            on_demand::EXTRAS.view(|extras| (extras.hand_in)(page))
        }),
        sheet("help", is_help, close, move || help::sheet(page)),
        sheet("broken-link", is_refused, close, move || broken::sheet(page, &refused())),
        sheet(
            "about",
            move || page.about.get().is_some(),
            move || page.arrange(PageMsg::About(None)),
            move || about::sheet(page),
        ),
        sheet(
            "presets",
            move || page.is_presets.get(),
            move || page.arrange(PageMsg::Close(Panel::Presets)),
            move || presets::sheet(page),
        ),
        sheet(
            "write",
            move || page.writing.with(Option::is_some) && on_demand::EXTRAS.get().is_some(),
            move || page.arrange(PageMsg::Exercise(None)),
            move || on_demand::EXTRAS.view(|extras| (extras.exercise)(page)),
        ),
        sheet(
            "palette",
            move || page.is_palette.get() && on_demand::LESSONS.get().is_some(),
            move || page.arrange(PageMsg::Close(Panel::Palette)),
            move || on_demand::LESSONS.view(|lessons| (lessons.palette)(page)),
        ),
        sheet(
            "matrix",
            move || page.is_matrix.get() && on_demand::EXTRAS.get().is_some(),
            move || matrix.close(),
            move || on_demand::EXTRAS.view(|extras| (extras.matrix)(matrix)),
        ),
    ]
}
