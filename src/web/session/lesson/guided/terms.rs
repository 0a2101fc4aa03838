//! Marks glossary terms in a step's text, and explains them in a tooltip on hover, focus or tap.

use lightcone_course::lesson::Glossary;
use lightcone_course::lesson::sanitize::with_units_joined;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, KeyboardEvent};

use crate::kit::el::{El, el};
use crate::kit::prelude::*;
use crate::kit::{dom, texts};
use crate::session::page::Page;

/// The path of the glossary file, relative to the page.
pub(crate) const FILE: &str = "glossary.md";

/// The element id of the glossary tooltip.
const TOOLTIP: &str = "term-meaning";

/// The tooltip's maximum width, in pixels.
const WIDTH: f64 = 300.0;
/// The tooltip's minimum distance from the window's edge, in pixels.
const MARGIN: f64 = 8.0;

/// Loads the glossary if it is not loaded yet. If loading fails, lessons have no tooltips.
pub(crate) async fn load(page: Page) {
    if page.glossary.with_untracked(|known| known.entries().is_empty())
        && let Ok(text) = texts::fetch(FILE).await
    {
        page.glossary.set(Glossary::parse(&text));
    }
}

/// Builds an element from a lesson's HTML. Glossary terms are marked once the glossary has loaded.
pub(crate) fn prose(page: Page, class: &str, html: String) -> El {
    let prose = el("div").class(class);
    let own = prose.raw().clone();
    crate::kit::el::follow(move || {
        own.set_inner_html(&page.glossary.with(|all| all.mark(&with_units_joined(&html))));
    });
    prose
}

/// Adds a tooltip to the glossary terms inside `around`.
pub(crate) fn with_tooltip(around: El) -> El {
    with_tooltip_id(around, TOOLTIP)
}

/// Adds a tooltip with the given element `id` to the glossary terms inside `around`, for pages that need a
/// second tooltip.
pub(crate) fn with_tooltip_id(around: El, id: &'static str) -> El {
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
    // After a tap, Chromium may report that an idle mouse has left. The tapped term still has the focus.
    let leave = move |_: Event| {
        if !document().active_element().is_some_and(|it| it.has_attribute("data-meaning")) {
            shown.set(None);
        }
    };
    let dismiss = move |event: KeyboardEvent| {
        if event.key() == "Escape" && shown.with_untracked(Option::is_some) {
            event.stop_propagation();
            shown.set(None);
        }
    };
    around
        .child(tooltip)
        // Not `mouseover`, which also fires when new text appears under a stationary pointer.
        .on("mousemove", enter.clone())
        .on("focusin", enter)
        .on("mouseleave", leave)
        .on("focusout", move |_: Event| shown.set(None))
        .on("keydown", dismiss)
}

/// Positions the tooltip directly below `term`, or above it if the term is in the bottom third of the window.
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
