//! The dialog in which the user renames and deletes saved figures.

use lightcone_app::editor::{Details, split_details};
use web_sys::Event;

use super::DrawScreen;
use super::figures::{MAX_NAME, name};
use crate::kit::dialog;
use crate::kit::double_tap::once;
use crate::kit::drafts::{self, DRAW, Draft};
use crate::kit::el::{El, button, el};
use crate::kit::prelude::*;
use crate::kit::replacing::{Replacement, permit};
use crate::kit::words::say;

const ID: &str = "your-diagrams";

/// Builds the dialog, which is open while `is_organising` is set.
pub(super) fn dialog(drawing: DrawScreen) -> El {
    let is_open = drawing.is_organising;
    is_open.set(false);
    let content = move || {
        let saved = drafts::distinct(DRAW).into_iter().map(|draft| row(drawing, draft));
        let body = el("div")
            .class("sheet-body")
            .child(el("p").class("muted small").text(say!("figure.organise-hint")))
            .child(el("ul").class("draw-saved").children(saved));
        vec![dialog::head(ID, say!("figure.earlier")), body]
    };
    dialog::sheet(ID, move || is_open.get(), move || is_open.set(false), content)
}

/// Builds a figure's row. The row of a deleted figure stays, so that the focus and the other rows stay in place.
fn row(drawing: DrawScreen, draft: Draft) -> El {
    let (shown, time) = (name(&draft), draft.time());
    let (draft, is_deleted) = (StoredValue::new(draft), RwSignal::new(false));
    let field = el("input")
        .attrs(&[("type", "text"), ("autocomplete", "off"), ("value", &shown)])
        .attr("aria-label", &say!("figure.name-of", time))
        .attr("maxlength", &(2 * MAX_NAME).to_string())
        .has_by("disabled", move || is_deleted.get())
        .on("input", move |event: Event| {
            draft.update_value(|draft| rename(drawing, draft, event_target_value(&event).trim()));
        });
    let delete = move || {
        let draft = draft.get_value();
        if !is_deleted.get_untracked() && permit(Replacement::DeleteDiagram(&name(&draft))) {
            draft.delete();
            is_deleted.set(true);
        }
    };
    let state = move || if is_deleted.get() { say!("figure.deleted") } else { &time }.to_owned();
    el("li").children([
        field,
        once(button("", delete))
            .flag_by("aria-disabled", move || is_deleted.get())
            .text(say!("figure.delete")),
        el("small").class("muted").attr("role", "status").text_by(state),
    ])
}

/// Names a saved figure. An empty name restores the automatic one.
fn rename(drawing: DrawScreen, draft: &mut Draft, name: &str) {
    let (text, details) = split_details(&draft.text);
    let renamed = Details { name: name.to_owned(), ..details }.appended_to(text);
    let is_open = drawing.saved() == draft.text;
    draft.rewrite(&renamed);
    if is_open {
        drawing.editor.update(|editor| editor.set_name(name));
    }
}
