//! What lies over the page: sharing, help, a link that was refused, the text of an assumption.
//!
//! Each is a `dialog` of the browser, which keeps the focus inside, closes by Escape and gives the focus back.
//! Must not know what opens them.

mod about;
mod broken;
pub mod hand_in;
mod help;
mod lint;
mod log;
pub mod notices;
mod palette;
mod presets;
pub mod whole_lesson;

use lightcone_app::{Dialog, Msg, PageMsg, Panel};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlDialogElement};

use crate::kit::dom;
use crate::kit::el::{El, button, el, follow};
use crate::kit::icons::{CLOSE, icon_button};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::code::exercise;
use crate::session::lab::matrix::Sheet as Matrix;
use crate::session::page::Page;
use crate::session::teach::hand_in::Grading;
use crate::shell::{embed, share};

/// All dialogs, closed until they are asked for.
pub fn dialogs(page: Page) -> Vec<El> {
    let open = page.part(|model| model.dialog.clone());
    let is_share = move || open.with(|open| open.as_ref() == Some(&Dialog::Share));
    let is_help = move || open.with(|open| open.as_ref() == Some(&Dialog::Help));
    let is_refused = move || open.with(|open| matches!(open, Some(Dialog::BadLink(_))));
    let refused = move || match open.get_untracked() {
        Some(Dialog::BadLink(why)) => why,
        _ => String::new(),
    };
    let is_log = move || open.with(|open| open.as_ref() == Some(&Dialog::Log));
    let is_hand_in = move || open.with(|open| open.as_ref() == Some(&Dialog::HandIn));
    let close = move || page.send(Msg::Close);
    let close_hand_in = move || {
        page.grading.set(Grading::Idle);
        close();
    };
    let matrix = Matrix::new(page);
    // An address closes the matrix too.
    follow(move || {
        if !page.is_matrix.get() {
            untrack(|| matrix.stop());
        }
    });
    vec![
        sheet("log", is_log, close, move || log::sheet(page)),
        sheet(
            "lint",
            move || !page.reports.with(Vec::is_empty),
            move || page.reports.set(Vec::new()),
            move || lint::sheet(page),
        ),
        sheet("share", is_share, close, move || share::sheet(page)),
        sheet(
            "embed",
            move || page.embedding.with(Option::is_some),
            move || page.embedding.set(None),
            move || embed::sheet(page),
        ),
        sheet("hand-in", is_hand_in, close_hand_in, move || hand_in::sheet(page)),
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
            move || page.writing.with(Option::is_some),
            move || page.arrange(PageMsg::Exercise(None)),
            move || exercise::sheet(page),
        ),
        sheet(
            "palette",
            move || page.is_palette.get(),
            move || page.arrange(PageMsg::Close(Panel::Palette)),
            move || palette::sheet(page),
        ),
        sheet("matrix", move || page.is_matrix.get(), move || matrix.close(), move || matrix.content()),
    ]
}

/// A dialog whose content (head, body and foot) is there only while it is open. `close` is called when it was
/// closed by the person and not by `is_open`.
pub fn sheet(
    id: &str,
    is_open: impl Fn() -> bool + 'static,
    close: impl Fn() + 'static,
    content: impl Fn() -> Vec<El> + 'static,
) -> El {
    sheet_boxed(id, Memo::new(is_open), Box::new(close), Box::new(content))
}

fn sheet_boxed(id: &str, is_open: Memo<bool>, close: Box<dyn Fn()>, content: Box<dyn Fn() -> Vec<El>>) -> El {
    let closed = move |_: Event| {
        if is_open.get_untracked() {
            close();
        }
    };
    let dialog = el("dialog")
        .class(match id {
            "hand-in" | "help" | "lint" | "presets" => "wide",
            "matrix" | "write" => "widest",
            "assume" => "from-side",
            "map" => "widest from-below",
            _ => "",
        })
        .attrs(&[("id", id), ("closedby", "any"), ("aria-labelledby", &format!("{id}-title"))])
        .on("close", closed)
        .shows(move || if is_open.get() { untrack(&content) } else { Vec::new() });
    if let Some(raw) = dialog.cast::<HtmlDialogElement>() {
        // After the content has been put in, so that the browser finds what wants the focus.
        follow(move || match is_open.get() {
            true if !raw.open() => show(&raw),
            false if raw.open() => raw.close(),
            _ => {}
        });
    }
    dialog
}

/// Shows a dialog, which may still be on its way into the document.
fn show(dialog: &HtmlDialogElement) {
    if dialog.is_connected() {
        return dom::show_modal(dialog);
    }
    let dialog = dialog.clone();
    dom::when_settled(move || dom::show_modal(&dialog));
}

/// The head of a dialog: its title, and a cross that closes it.
pub fn head(id: &str, title: &str) -> El {
    let title = el("h2").attr("id", &format!("{id}-title")).text(title);
    let cross = icon_button("icon quiet", say!("dialogs.close"), say!("dialogs.close-key"), CLOSE, || {})
        .on("click", close_around);
    el("div").class("sheet-head").child(title).child(cross)
}

/// A button that closes the dialog that it is in.
pub fn close_button(class: &str, name: &str) -> El {
    button(class, || {}).on("click", close_around).text(name)
}

/// Has the focus when its dialog opens.
pub fn focused(button: El) -> El {
    button.attr(dom::FIRST_FOCUS, "")
}

/// Closes the dialog around what was pressed, which then tells the page.
#[expect(clippy::needless_pass_by_value, reason = "listeners are given the event itself")]
fn close_around(event: Event) {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let around = target.and_then(|target| target.closest("dialog").ok().flatten());
    if let Some(dialog) = around.and_then(|dialog| dialog.dyn_into::<HtmlDialogElement>().ok()) {
        dialog.close();
    }
}
