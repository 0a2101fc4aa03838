//! The glossary's terms in a step's text, and the tooltip that explains one on hover, focus or tap.

use lightcone_course::lesson::Glossary;
use lightcone_course::lesson::sanitize::with_units_joined;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, KeyboardEvent};

use crate::kit::el::{El, el};
use crate::kit::prelude::*;
use crate::kit::{dom, texts};
use crate::session::page::Page;

/// The glossary's file, beside the page.
const FILE: &str = "glossary.md";

/// The tooltip's id.
const TOOLTIP: &str = "term-meaning";

/// The tooltip's greatest width, and its least distance from the window's edge, in pixels.
const WIDTH: f64 = 300.0;
const MARGIN: f64 = 8.0;

/// Loads the glossary unless it is there. Without it a lesson has no tooltips.
pub async fn load(page: Page) {
    if page.glossary.with_untracked(|known| known.entries().is_empty())
        && let Ok(text) = texts::fetch(FILE).await
    {
        page.glossary.set(Glossary::parse(&text));
    }
}

/// An element with a lesson's HTML, in which terms are marked once the glossary has come.
pub fn prose(page: Page, class: &str, html: String) -> El {
    let prose = el("div").class(class);
    let own = prose.raw().clone();
    crate::kit::el::follow(move || {
        own.set_inner_html(&page.glossary.with(|all| all.mark(&with_units_joined(&html))));
    });
    prose
}

/// Gives the terms inside this element their tooltip.
pub fn explained(around: El) -> El {
    explained_as(around, TOOLTIP)
}

/// The same with another id for the tooltip, for a second element of the page.
pub fn explained_as(around: El, id: &'static str) -> El {
    let shown = RwSignal::new(None::<String>);
    let tooltip = el("div")
        .class("term-meaning")
        .attrs(&[("id", id), ("role", "tooltip")])
        .has_by("hidden", move || shown.with(Option::is_none))
        .text_by(move || shown.get().unwrap_or_default());
    let own = tooltip.clone();
    let enter = move |event: Event| {
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let Some(target) = target.filter(|target| target.id() != id) else { return };
        let meaning = target.get_attribute("data-meaning");
        if meaning.is_some() {
            let _ = target.set_attribute("aria-describedby", id);
            place(&own, &target);
        }
        shown.set(meaning);
    };
    let dismiss = move |event: KeyboardEvent| {
        if event.key() == "Escape" && shown.with_untracked(Option::is_some) {
            event.stop_propagation();
            shown.set(None);
        }
    };
    around
        .child(tooltip)
        // Not `mouseover`, which also comes when new text appears under a resting pointer.
        .on("mousemove", enter.clone())
        .on("focusin", enter)
        .on("mouseleave", move |_: Event| shown.set(None))
        .on("focusout", move |_: Event| shown.set(None))
        .on("keydown", dismiss)
}

/// Puts the tooltip right below a term, or above it in the window's lowest third.
fn place(tooltip: &El, term: &Element) {
    let size = |size: Result<wasm_bindgen::JsValue, _>| size.ok().and_then(|it| it.as_f64()).unwrap_or(0.0);
    let (width, height) = (size(window().inner_width()), size(window().inner_height()));
    let at = term.get_bounding_client_rect();
    let is_above = at.bottom() > height * 2.0 / 3.0;
    let set = |name, value: &str| dom::set_style(tooltip.raw(), name, value);
    set("--x", &format!("{}px", at.left().min(width - WIDTH - MARGIN).max(MARGIN)));
    set("--y", &format!("{}px", if is_above { at.top() } else { at.bottom() }));
    set("--lift", if is_above { "-100%" } else { "0" });
}
