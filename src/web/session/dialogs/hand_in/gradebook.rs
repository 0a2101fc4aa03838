//! The gradebook's controls in the grading report: the weights, the changed lessons and the export.

use std::sync::Arc;

use lightcone_app::hand_in::doubts::ChangedLesson;
use lightcone_app::hand_in::weights::Weights;
use lightcone_app::hand_in::{Gradebook, without_options};
use web_sys::{Event, HtmlInputElement};

use super::{field, roster};
use crate::kit::dom;
use crate::kit::double_tap::once;
use crate::kit::el::{El, button, el};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::grading::Settings;

/// The media type of the exported files.
pub(super) const CSV: &str = "text/csv;charset=utf-8";

/// The number of warnings that are listed before the rest are collapsed.
const VISIBLE_WARNINGS: usize = 5;

/// Builds the controls.
pub(super) fn section(book: &Arc<Gradebook>, settings: RwSignal<Settings>) -> El {
    let has_module = book.rows().iter().any(|row| row.module().is_some());
    let graded = Arc::clone(book);
    let policy = Memo::new(move || settings.with(|settings| settings.policy(&graded)));
    let graded = Arc::clone(book);
    let save = button("primary", move || {
        if let Ok(csv) = policy.get_untracked().and_then(|policy| graded.students_csv(&policy)) {
            dom::download("gradebook.csv", CSV, &csv);
        }
    });
    let refusal = book.check_course().err();
    let is_refused = refusal.is_some();
    let save = once(save)
        .text(say!("gradebook.save"))
        .has_by("disabled", move || is_refused || policy.with(Result::is_err));
    let titles = [say!("gradebook.tasks"), say!("gradebook.first-answers"), say!("gradebook.exercises")];
    let fields = titles.into_iter().enumerate().filter(|_| has_module).map(|(index, title)| {
        let input = text_input(settings, move |settings| &mut settings.weights[index])
            .on("input", move |_: Event| settings.with_untracked(Settings::store_weights));
        field(title, input.attrs(&[("type", "number"), ("min", "0"), ("max", &Weights::MAX.to_string())]))
    });
    let graded = Arc::clone(book);
    let reasons = move || match policy.get() {
        Ok(policy) => warnings(&graded.withheld_grades(&policy)),
        Err(why) => vec![error(&say!("gradebook.bad-weights", why))],
    };
    let accept = |ChangedLesson { id, acceptance }| {
        let is_accepted = settings.with_untracked(|settings| settings.accepted.contains(&id));
        choice(None, &acceptance, is_accepted, move |is_accepted| {
            settings.update(|settings| {
                settings.accepted.retain(|accepted| *accepted != id);
                settings.accepted.extend(is_accepted.then(|| id.clone()));
            });
        })
    };
    let about = if has_module { say!("gradebook.about") } else { say!("gradebook.about-points") };

    el("details")
        .class("gradebook")
        .attr("open", "")
        .child(el("summary").text(say!("gradebook.title")))
        .child(el("p").class("muted small").text(about))
        .child(el("div").class("row").children(fields).child(save))
        .maybe(refusal.map(|why| error(&say!("gradebook.no-course", why))))
        .children(book.changed_lessons().into_iter().map(accept))
        .child(el("div").attr("role", "status").shows(reasons))
        .child(roster::section(book, settings))
}

/// Builds an error message.
pub(super) fn error(text: &str) -> El {
    el("p").class("field-error").attr("role", "alert").text(&without_options(text))
}

/// Builds a list of warnings. Those after the first few are collapsed, so that the controls below stay near.
pub(super) fn warnings(lines: &[String]) -> Vec<El> {
    let (first, rest) = lines.split_at(lines.len().min(VISIBLE_WARNINGS));
    let visible = (!first.is_empty()).then(|| list(first, "grade-warning"));
    visible
        .into_iter()
        .chain(collapsed(&say!("gradebook.more", n = rest.len()), rest, "grade-warning"))
        .collect()
}

/// Builds a collapsed list whose items have the CSS class `class`. Returns `None` if there are no `lines`.
pub(super) fn collapsed(title: &str, lines: &[String], class: &str) -> Option<El> {
    (!lines.is_empty())
        .then(|| el("details").child(el("summary").class("small").text(title)).child(list(lines, class)))
}

fn list(lines: &[String], class: &str) -> El {
    el("ul")
        .class("small")
        .children(lines.iter().map(|line| el("li").class(class).text(&without_options(line))))
}

/// Builds a check box, or a radio button of the named `group`, that calls `then` with its new state.
pub(super) fn choice(
    group: Option<&str>,
    label: &str,
    is_checked: bool,
    then: impl Fn(bool) + 'static,
) -> El {
    let input = match group {
        Some(name) => el("input").attrs(&[("type", "radio"), ("name", name)]),
        None => el("input").attr("type", "checkbox"),
    };
    let input = if is_checked { input.attr("checked", "") } else { input };
    let raw = input.cast::<HtmlInputElement>();
    let input = input.on("change", move |_: Event| then(raw.as_ref().is_some_and(HtmlInputElement::checked)));
    el("label").class("decision").child(input).child(el("span").text(label))
}

/// Builds an input that edits one text of the settings.
pub(super) fn text_input(
    settings: RwSignal<Settings>,
    text: impl Fn(&mut Settings) -> &mut String + 'static,
) -> El {
    let value = settings.try_update_untracked(|settings| text(settings).clone());
    let input = el("input").attr("value", &value.unwrap_or_default());
    let raw = input.cast::<HtmlInputElement>();
    input.on("input", move |_: Event| {
        settings.update(|settings| {
            *text(settings) = raw.as_ref().map(HtmlInputElement::value).unwrap_or_default();
        });
    })
}
