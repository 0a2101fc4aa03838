//! The gradebook's controls in the grading report: the weights and the export.

use std::sync::Arc;

use lightcone_app::hand_in::Gradebook;
use lightcone_app::hand_in::weights::Weights;
use web_sys::{Event, HtmlInputElement};

use super::{field, roster};
use crate::kit::dom;
use crate::kit::el::{El, button, el};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::grading::Settings;

/// The media type of the exported files.
pub(super) const CSV: &str = "text/csv;charset=utf-8";

/// Builds the controls. They are collapsed for a single file, which is usually a learner's own backup.
pub fn section(book: &Arc<Gradebook>, settings: RwSignal<Settings>) -> El {
    let has_module = book.rows().iter().any(|row| row.module().is_some());
    let weights = move || settings.with(Settings::weights);
    let graded = Arc::clone(book);
    let save = button("primary", move || {
        if let Ok(weights) = untrack(weights) {
            dom::download("gradebook.csv", CSV, &graded.students_csv(weights));
        }
    });
    let save = save.text(say!("gradebook.save")).has_by("disabled", move || weights().is_err());
    let titles = [say!("gradebook.tasks"), say!("gradebook.first-answers"), say!("gradebook.exercises")];
    let fields = titles.into_iter().enumerate().filter(|_| has_module).map(|(index, title)| {
        let input = text_input(settings, move |settings| &mut settings.weights[index]);
        field(title, input.attrs(&[("type", "number"), ("min", "0"), ("max", &Weights::MAX.to_string())]))
    });
    let error = move || {
        let why = weights().err().map(|why| say!("gradebook.bad-weights", why));
        Vec::from_iter(why.map(|why| el("p").class("field-error").attr("role", "alert").text(&why)))
    };
    let about = if has_module { say!("gradebook.about") } else { say!("gradebook.about-points") };

    let section = el("details").class("gradebook").children([
        el("summary").text(say!("gradebook.title")),
        el("p").class("muted small").text(about),
        el("div").class("row").children(fields).child(save),
        el("div").shows(error),
        roster::section(book, settings),
    ]);
    if book.rows().len() > 1 { section.attr("open", "") } else { section }
}

/// Builds an input that edits one text of the settings.
pub(super) fn text_input(
    settings: RwSignal<Settings>,
    text: impl Fn(&mut Settings) -> &mut String + 'static,
) -> El {
    let input = el("input").attr("value", text(&mut settings.get_untracked()));
    let raw = input.cast::<HtmlInputElement>();
    input.on("input", move |_: Event| {
        settings.update(|settings| {
            *text(settings) = raw.as_ref().map(HtmlInputElement::value).unwrap_or_default();
        });
    })
}
