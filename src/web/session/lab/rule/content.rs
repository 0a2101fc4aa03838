//! The content of the rule panel: one step's rule, a question about it or all rules, and the controls around them.

use lightcone_app::lab::rules::{self, Explanation, defence, panel, predict};
use lightcone_app::lab::{algorithm, safeguards};
use lightcone_app::{Model, Panel};
use lightcone_engine::base::EventId;
use lightcone_words::translate;
use wasm_bindgen_futures::spawn_local;

use super::{code, state};
use crate::kit::double_tap::once;
use crate::kit::el::{El, button, el};
use crate::kit::icons::{CLOSE, icon_button};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::lab::predict::{feedback, question};
use crate::session::lab::switches::switch;
use crate::session::on_demand::LANGUAGE;
use crate::session::page::Page;
use crate::shell::address;

/// What the panel shows.
#[derive(Clone, PartialEq)]
enum Subject {
    /// The rule of this event's step, if any step has happened, and the index of the line that refutes a prediction.
    Step(Option<EventId>, Option<usize>),
    /// The open question, with its title.
    Question(String),
    /// What a defence did to the selected message.
    Defence(defence::Note),
    AllRules,
    Editor,
}

impl Subject {
    fn of(model: &Model) -> Self {
        match predict::title(model) {
            Some(title) => Self::Question(title),
            None if panel::is_editing(model) => Self::Editor,
            None if panel::lists_all(model) => Self::AllRules,
            None => match panel::tapped_message(model) {
                Some(note) => Self::Defence(note),
                None => {
                    Self::Step(panel::explained(model), predict::outcome(model).and_then(|it| it.marked_line))
                }
            },
        }
    }
}

/// Builds the panel's content.
pub(crate) fn content(page: Page) -> Vec<El> {
    let subject = page.part(move |model| {
        page.has_heartbeats.track();
        let subject = Subject::of(model);
        // The list keeps its scroll position when a safeguard is struck in it.
        let revision = (!matches!(subject, Subject::AllRules | Subject::Editor)).then(|| model.revision());
        let text = (subject == Subject::AllRules).then(|| model.spec().algorithm_text().map(str::to_owned));
        (subject, revision, model.run_heading().map(|it| it.id), text)
    });
    let lists_all = move || subject.with(|it| it.0 == Subject::AllRules);
    let is_editing = move || subject.with(|it| it.0 == Subject::Editor);
    let is_asking = move || subject.with(|it| matches!(it.0, Subject::Question(_)));
    let body = move || {
        let (subject, ..) = subject.get();
        untrack(|| body(page, subject))
    };
    let flip_list = |model: &mut Model| panel::list_all(model, !panel::lists_all(model));
    let list = button("link", move || page.change(flip_list))
        .has_by("hidden", move || is_asking() || is_editing())
        .text_by(move || if lists_all() { say!("rule.this-step") } else { say!("rule.all") }.to_owned());
    let name = say!("rule.close");
    let controls = [list, editor_toggle(page), predict_switch(page).has_by("hidden", is_editing)];
    let sheet = el("div")
        .class("rule-sheet")
        .class_by("lists-all", move || lists_all() || is_editing())
        .class_by("is-editing", is_editing)
        .class_by("is-asking", is_asking)
        .shows(body)
        .child(el("div").class("rule-controls").children(controls))
        .child(icon_button("icon quiet rule-close", name, name, CLOSE, move || super::close(page)));
    vec![sheet, announcement(page)]
}

fn body(page: Page, subject: Subject) -> Vec<El> {
    let (title, parts) = match subject {
        Subject::Step(event, deciding) => {
            let (title, mut parts) = step(page, page.read(|model| rules::explain(model, event?)), deciding);
            parts.insert(0, feedback(page));
            parts.extend(page.read(|model| defence::of_dot(model, event?)).map(|it| defence_note(&it)));
            (title, parts)
        }
        Subject::Question(title) => (title, vec![question(page)]),
        Subject::Defence(note) => (note.title.clone(), vec![defence_note(&note)]),
        Subject::AllRules => (say!("rule.all").to_owned(), all_rules(page)),
        Subject::Editor => return LANGUAGE.view(|language| (language.editor)(page)),
    };
    // The body can scroll, so the keyboard must be able to reach it.
    let body =
        el("div").class("rule-body").attrs(&[("role", "group"), ("aria-label", &title), ("tabindex", "0")]);
    vec![el("h2").text(&title), body.children(parts)]
}

/// Builds the button that opens and closes the editor. In a built-in protocol, it opens that protocol's text.
fn editor_toggle(page: Page) -> El {
    let is_editing = page.part(panel::is_editing);
    let is_offered = page.part(move |model| {
        let has_text = algorithm::text(model).is_some()
            || algorithm::built_in_text(model).is_some() && !page.is_embedded;
        has_text && !predict::is_asking(model)
    });
    let flip = move || match page.read(algorithm::built_in_text) {
        Some(text) => spawn_local(async move {
            let language = LANGUAGE.load().await;
            // The user may have left during the download.
            if page.read(algorithm::built_in_text) == Some(text)
                && let Some(fragment) = (language.address)(text)
            {
                address::go(&fragment);
            }
        }),
        None => page.change(|model| panel::edit(model, !panel::is_editing(model))),
    };
    once(button("link to-editor", flip)).has_by("hidden", move || !is_offered.get()).text_by(move || {
        if is_editing.get() { say!("algorithm.done") } else { say!("algorithm.edit") }.to_owned()
    })
}

fn defence_note(note: &defence::Note) -> El {
    el("p").class("rule-note").text(&note.sentence)
}

fn predict_switch(page: Page) -> El {
    let is_on = page.part(|model| model.page().is_open(Panel::Predict));
    switch(say!("rule.predict"), move || is_on.get(), move || page.change(panel::flip_predict))
}

/// Builds the live region that tells a screen reader why the explained node acted.
fn announcement(page: Page) -> El {
    let text = page.spoken_part(|model| {
        let Subject::Step(Some(event), _) = Subject::of(model) else { return None };
        let sentence = rules::explain(model, event).filter(|_| !model.is_moving())?.sentence;
        Some(predict::outcome(model).map_or_else(String::new, |it| it.text + " ") + &sentence)
    });
    el("p")
        .class("visually-hidden")
        .attr("aria-live", "polite")
        .text_by(move || text.get().unwrap_or_default())
}

/// Returns the title and the body for one step.
fn step(page: Page, explanation: Option<Explanation>, deciding: Option<usize>) -> (String, Vec<El>) {
    let note = |text: &str| vec![el("p").class("rule-note").text(text)];
    let Some(step) = explanation else { return (say!("rule.title").to_owned(), note(say!("rule.no-step"))) };
    if step.lines.is_empty() {
        return (step.title, note(&step.sentence));
    }
    let fields =
        Vec::from_iter(step.fields.iter().map(|(name, value)| format!("{name}\u{a0}=\u{a0}{value}")));
    let (own, called) = code::taken_lines(page, &step.lines, deciding);
    let parts = [
        (!fields.is_empty()).then(|| el("p").class("rule-input").text(&fields.join(", "))),
        Some(own),
        (!step.state.is_empty()).then(|| state::changes(&step.state)),
        called,
    ];
    (step.title, parts.into_iter().flatten().collect())
}

fn all_rules(page: Page) -> Vec<El> {
    let has_controls = page.read(|model| !model.features().is_task && !safeguards::all(model).is_empty());
    let hint = has_controls.then(|| el("p").class("rule-hint").text(say!("rule.strike-hint")));
    let mut all = Vec::from_iter(hint);
    for listing in page.read(rules::listed) {
        all.push(el("h3").text(translate(&listing.role)));
        all.extend(listing.handlers.iter().map(|lines| code::plain_lines(page, lines)));
    }
    all
}
