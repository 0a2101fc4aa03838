//! *Predict* in the rule panel: the question, the feedback on an answer, and their keys.

use std::cell::Cell;
use std::time::Duration;

use lightcone_app::Msg;
use lightcone_app::lab::rules::predict::{self, Prompt};
use lightcone_engine::sim::Word;
use web_sys::KeyboardEvent;

use super::rule::{code, state};
use crate::kit::dom;
use crate::kit::el::{El, button, el};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;

/// The time after a question or its answer appears during which input counts as part of a double tap.
const DOUBLE_TAP: Duration = Duration::from_millis(400);
/// The class of an element that ignores the pointer for that time.
const SETTLING: &str = "is-settling";

thread_local! {
    /// The time at which a question or its answer last appeared, in milliseconds.
    static APPEARED_AT: Cell<f64> = const { Cell::new(f64::MIN) };
}

/// Builds the panel's body for the open question.
pub(super) fn question(page: Page) -> El {
    let place = page.part(|model| predict::is_asking(model).then(|| (model.revision(), model.position())));
    el("div").class("predict").shows(move || {
        let prompt = place.get().and_then(|_| page.read(predict::prompt));
        Vec::from_iter(prompt.map(|prompt| untrack(|| body(page, &prompt))))
    })
}

fn body(page: Page, prompt: &Prompt) -> El {
    let fields =
        Vec::from_iter(prompt.fields.iter().map(|(name, value)| format!("{name}\u{a0}=\u{a0}{value}")));
    let input = el("p")
        .class("predict-input")
        .child(el("b").text(&prompt.input))
        .text(" ")
        .child(el("span").text(&fields.join(", ")));
    let crash_note = prompt.is_restart && !prompt.state.is_empty();
    let facts = el("div")
        .class("predict-facts")
        .child(input)
        .maybe(crash_note.then(|| el("p").class("predict-note").text(say!("predict.before-crash"))))
        .child(state::values(prompt.state.iter().map(|(name, value)| (name.as_str(), value.as_str()))));

    let choice = |(index, text): (usize, &Word)| {
        button("", move || answer(page, Some(index)))
            .child(el("kbd").text(&(index + 1).to_string()))
            .text(" ")
            .child(el("span").text(text))
    };
    let choices = el("div")
        .class("predict-choices")
        .attrs(&[("role", "group"), ("aria-label", say!("predict.choices"))])
        .children(prompt.choices.iter().enumerate().map(choice));

    let shows_rule = RwSignal::new(false);
    let lines = prompt.lines.clone();
    let rule_toggle = button("link", move || shows_rule.update(|is_shown| *is_shown = !*is_shown))
        .flag_by("aria-expanded", move || shows_rule.get())
        .text(say!("predict.show-rule"));
    let reveal = button("link", move || answer(page, None)).text(say!("predict.show-answer"));
    let body = el("div")
        .class("predict-question")
        .children([facts, choices, el("p").class("predict-help").children([rule_toggle, reveal])])
        .shows_if(
            move || shows_rule.get(),
            move || {
                let rule = code::plain_lines(page, &lines);
                let added = rule.raw().clone();
                dom::when_settled(move || dom::reveal_within(".rule-body", &added));
                vec![rule]
            },
        );
    // On a phone, a choice may appear where *Step* was.
    settle(body.raw().clone());
    body
}

/// Builds the line that says whether the answer was right. It is empty unless there is something to say.
pub(super) fn feedback(page: Page) -> El {
    let says = page.part(|model| match predict::outcome(model) {
        Some(outcome) => Some((outcome.text, outcome.is_right)),
        None => predict::lacks_questions(model).then(|| (say!("predict.no-questions").to_owned(), None)),
    });
    dom::when_settled(|| {
        if let Ok(Some(marked)) = document().query_selector("[data-deciding]") {
            dom::reveal_within(".rule-body", &marked);
        }
    });
    let is_right = move || says.with(|says| says.as_ref().and_then(|(_, is_right)| *is_right));
    el("p")
        .class("predict-feedback")
        .class_by("is-right", move || is_right() == Some(true))
        .class_by("is-wrong", move || is_right() == Some(false))
        .has_by("hidden", move || says.with(Option::is_none))
        .text_by(move || says.get().map(|(text, _)| text).unwrap_or_default())
}

/// Answers the open question with the index of a choice, or with `None` to see the answer.
pub(crate) fn answer(page: Page, choice: Option<usize>) {
    let had_focus =
        document().active_element().is_some_and(|at| matches!(at.closest(".predict"), Ok(Some(_))));
    page.change(|model| predict::answer(model, choice));
    if page.read(predict::is_asking) {
        return;
    }
    // The second half of a double tap would land on whatever replaces the choice.
    if let Ok(Some(bench)) = document().query_selector(".bench") {
        settle(bench);
    }
    if let Some(transport) = dom::by_id("transport").filter(|_| had_focus) {
        dom::focus(&transport);
    }
}

/// Handles a key that steps forward. It shows the answer to an open question, so that a clicker is enough.
pub(crate) fn step(page: Page, event: &KeyboardEvent) {
    let is_asking = page.read(predict::is_asking);
    let is_double = event.repeat() || dom::now_millis() - APPEARED_AT.get() < DOUBLE_TAP.as_millis() as f64;
    if is_double && (is_asking || page.read(predict::outcome).is_some()) {
        return;
    }
    if is_asking {
        return answer(page, None);
    }
    page.send(Msg::Step);
    // The next press may arrive before a question has been drawn.
    if page.read(predict::is_asking) {
        APPEARED_AT.set(dom::now_millis());
    }
}

/// Makes `element` ignore the pointer, and [`step`] its key, until a double tap is over.
pub(super) fn settle(element: web_sys::Element) {
    APPEARED_AT.set(dom::now_millis());
    let _ = element.class_list().add_1(SETTLING);
    set_timeout(move || _ = element.class_list().remove_1(SETTLING), DOUBLE_TAP);
}
