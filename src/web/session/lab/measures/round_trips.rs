//! The histogram of round-trip times. The user moves a timeout by pointer or keyboard, and sees how it would
//! have affected the run.
//!
//! Must not depend on how round trips are found.

use std::rc::Rc;

use lightcone_app::screen::Measures;
use lightcone_diagram::chart::Chart;
use lightcone_diagram::{Theme, svg};
use lightcone_engine::base::Duration;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement, PointerEvent};

use super::{WIDTH, drawn, frame};
use crate::kit::el::{El, el, follow};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;

/// The highest position of the timeout slider. Positions start at 0.
const MAX_POSITION: f64 = 400.0;

/// Builds the card with the round-trip histogram and its controls.
pub(super) fn card(page: Page, part: Memo<Measures>) -> El {
    let word = RwSignal::new(String::new());
    // Until the user moves it, the timeout is set so that 90% of replies arrive in time.
    let chosen = RwSignal::new(None::<Duration>);
    let plot = move || word.with(|word| part.with(|part| part.histogram(word)));
    let timeout =
        move || chosen.get().unwrap_or_else(|| word.with(|word| part.with(|part| part.first_timeout(word))));
    let chart = Memo::new(move || drawn(&plot(), Some(timeout().0)));
    let picture = el("div").class("chart draggable").attr("aria-hidden", "true");
    let shown = picture.raw().clone();
    follow(move || chart.with(|chart| shown.set_inner_html(&svg::write(&chart.draw(), Theme::Page))));
    let drag = move |event: PointerEvent| {
        if event.buttons() & 1 == 1 {
            let value = value_at_pointer(&event, chart);
            chosen.set(value.map(Duration).or(chosen.get_untracked()));
        }
    };
    let grip = picture.raw().clone();
    let picture = picture
        .on("pointerdown", move |event: PointerEvent| {
            let _ = grip.set_pointer_capture(event.pointer_id());
            drag(event);
        })
        .on("pointermove", drag);
    let says = move || word.with(|word| part.with(|part| part.timeout_says(word, timeout())));
    let controls = el("div")
        .class("measure-controls")
        .child(request_selector(page, word, part))
        .child(slider(chart, timeout, chosen));
    let output = el("p").class("measure-says").attr("role", "status").text_by(says);
    frame(page, &plot(), Rc::new(plot), vec![picture, controls, output])
}

/// Returns the chart's x value under the pointer.
fn value_at_pointer(event: &PointerEvent, chart: Memo<Chart>) -> Option<u64> {
    let target: Element = event.current_target()?.dyn_into().ok()?;
    let place = target.get_bounding_client_rect();
    let x = (f64::from(event.client_x()) - place.left()) * WIDTH / place.width().max(1.0);
    Some(chart.with_untracked(|chart| chart.value_at(x)))
}

/// Builds the drop-down list that selects which kind of request the histogram shows.
fn request_selector(page: Page, word: RwSignal<String>, part: Memo<Measures>) -> El {
    let all = Memo::new(move || part.with(|part| part.words.clone()));
    let option = |value: &str, text: &str| el("option").attr("value", value).text(text);
    let select = el("select")
        .attr("id", "measure-word")
        .shows(move || {
            let words = all.get();
            let spoken = |word: &str| page.read(|model| model.trace().spoken(word).to_owned());
            let own = words.iter().map(|(word, answered)| {
                option(word, &say!("round-trips.answered", word = spoken(word), answered))
            });
            std::iter::once(option("", say!("round-trips.all-questions"))).chain(own).collect()
        })
        .prop_by("value", move || {
            all.with(|_| ());
            word.get()
        })
        .on("change", move |event: web_sys::Event| word.set(event_target_value(&event)));
    el("div")
        .class("field")
        .child(el("label").attr("for", "measure-word").text(say!("round-trips.questions")))
        .child(select)
}

/// Builds a timeout slider that uses the chart's own scale, so that keyboard and pointer move the timeout in
/// the same way.
fn slider(
    chart: Memo<Chart>,
    timeout: impl Fn() -> Duration + Copy + 'static,
    chosen: RwSignal<Option<Duration>>,
) -> El {
    let ends = move |chart: &Chart| (chart.field.0.x, chart.field.1.x);
    let input = el("input")
        .attrs(&[
            ("type", "range"),
            ("id", "measure-timeout"),
            ("min", "0"),
            ("max", &MAX_POSITION.to_string()),
        ])
        .on("input", move |event: web_sys::Event| {
            let place: f64 = event_target_value(&event).parse().unwrap_or(0.0);
            let value = chart.with_untracked(|chart| {
                let (from, to) = ends(chart);
                chart.value_at(from + (to - from) * place / MAX_POSITION)
            });
            chosen.set(Some(Duration(value)));
        });
    let own = input.raw().clone();
    let output = el("output").attrs(&[("for", "measure-timeout"), ("aria-hidden", "true")]);
    let number = output.raw().clone();
    follow(move || {
        let now = timeout();
        let place = chart.with(|chart| {
            let (from, to) = ends(chart);
            chart.marker.as_ref().map_or(0.0, |marker| (marker.at - from) / (to - from) * MAX_POSITION)
        });
        if let Some(input) = own.dyn_ref::<HtmlInputElement>() {
            input.set_value(&(place.round() as i64).to_string());
        }
        super::dom::set_style(&own, "--v", &(place / MAX_POSITION).to_string());
        let _ = own.set_attribute("aria-valuetext", &now.to_string());
        number.set_text_content(Some(&now.to_string()));
    });
    el("div")
        .class("dial")
        .child(el("label").attr("for", "measure-timeout").text(say!("round-trips.timeout")))
        .child(input)
        .child(output)
}
