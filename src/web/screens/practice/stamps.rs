//! The overlays for timestamp problems: an input field over each cell, and the worked calculation for a
//! mistake.

use std::rc::Rc;

use lightcone_analysis::practice::{Answer, Row};
use lightcone_app::practice::{Attempt, Feedback, working_box};
use lightcone_diagram::instruments::Rect;
use lightcone_diagram::shape::Point;
use web_sys::{Event, HtmlInputElement, KeyboardEvent};

use crate::kit::dom;
use crate::kit::el::{El, el, follow};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::screens::draw::surface::{Surface, put};

const MAX_DIGITS: usize = 3;

/// The code point of the digit zero in each supported script: ASCII, full width, Arabic, Persian, Devanagari,
/// Bengali, Thai and Burmese. The other nine digits follow it.
const ZEROS: [u32; 8] = [0x30, 0xff10, 0x660, 0x6f0, 0x966, 0x9e6, 0xe50, 0x1040];

fn ascii_digit(typed: char) -> Option<char> {
    ZEROS.iter().find_map(|zero| char::from_digit(u32::from(typed).checked_sub(*zero)?, 10))
}

/// The input fields for all timestamps, in an order in which they can be computed. They are transparent,
/// because the diagram draws the numbers.
#[derive(Clone, Copy)]
struct Fields {
    attempt: RwSignal<Attempt>,
    inputs: StoredValue<Vec<El>, LocalStorage>,
    /// The number of fields per timestamp.
    entries: usize,
    /// Whether every correct value is a single digit. If so, typing a digit moves to the next field.
    is_one_digit: bool,
    /// Whether a digit has just moved the focus, so that a key which would move it again must not.
    has_advanced: StoredValue<bool>,
}

pub(super) fn fields(attempt: RwSignal<Attempt>, surface: Surface, check: &Rc<dyn Fn()>) -> El {
    let problem = attempt.with_untracked(|attempt| attempt.problem.clone());
    let Answer::Stamps(key) = problem.key() else { return el("div") };
    let entries = key.first().map_or(1, Vec::len);
    let inputs = Vec::from_iter(key.iter().flatten().map(|_| el("input")));
    let is_one_digit = key.iter().flatten().all(|number| *number < Some(10));
    let fields = Fields {
        attempt,
        inputs: StoredValue::new_local(inputs.clone()),
        entries,
        is_one_digit,
        has_advanced: StoredValue::new(false),
    };
    follow(move || {
        let Some(layout) = surface.layout() else { return };
        for (index, input) in fields.inputs.get_value().iter().enumerate() {
            // The layout omits cells that are far off screen.
            let dot = || Rect::around(layout.dot(index / entries), (1.0, 1.0));
            cover(input, layout.cell(index / entries, index % entries).unwrap_or_else(dot));
        }
    });
    let field = |(index, input): (usize, El)| {
        let (event, lane) = (&problem.run.events[index / entries].name, &problem.run.lanes[index % entries]);
        let name = if entries == 1 {
            say!("practice.stamp-of", event)
        } else {
            say!("practice.entry-of", event, lane)
        };
        let (check, own) = (check.clone(), input.cast::<HtmlInputElement>());
        input
            .attrs(&[("inputmode", "numeric"), ("autocomplete", "off"), ("aria-label", &name)])
            .prop_by("value", move || fields.text(index))
            .on("focus", move |_: Event| {
                fields.has_advanced.set_value(false);
                attempt.update(|attempt| attempt.typing_at = Some(index / entries));
                own.iter().filter(|_| !is_one_digit).for_each(HtmlInputElement::select);
            })
            .on("input", move |event: Event| untrack(|| fields.type_in(index, &event_target_value(&event))))
            .on("keydown", move |event: KeyboardEvent| {
                if untrack(|| fields.press(index, &event, &*check)) {
                    event.prevent_default();
                }
            })
    };
    el("div")
        .class("problem-fields")
        .has_by("hidden", move || attempt.with(|attempt| attempt.feedback == Feedback::Key))
        .children(inputs.into_iter().enumerate().map(field))
}

impl Fields {
    fn text(self, index: usize) -> String {
        let number = self.attempt.with(|attempt| match &attempt.answer {
            Answer::Stamps(stamps) => *stamps.get(index / self.entries)?.get(index % self.entries)?,
            _ => None,
        });
        number.map(|number| number.to_string()).unwrap_or_default()
    }

    fn set(self, index: usize, number: Option<u32>) {
        self.attempt.update(|attempt| attempt.type_entry(index / self.entries, index % self.entries, number));
    }

    fn focus(self, index: usize) {
        if let Some(input) = self.inputs.get_value().get(index) {
            input.focus();
            dom::reveal(input.raw().clone());
        }
    }

    fn type_in(self, index: usize, value: &str) {
        let (old, digits) =
            (self.text(index), String::from_iter(value.chars().filter_map(ascii_digit).take(MAX_DIGITS)));
        if !self.is_one_digit || digits.is_empty() || digits.len() != value.chars().count() {
            return self.set(index, digits.parse().ok());
        }
        // The new digit replaces the old one, whichever side of it the caret was on.
        let new = if digits.len() > 1 { digits.replacen(&old, "", 1) } else { digits };
        self.set(index, new.parse().ok());
        self.focus(index + 1);
        self.has_advanced.set_value(index + 1 < self.inputs.with_value(Vec::len));
    }

    /// Handles a key in the field at `index`. Returns whether it was handled.
    fn press(self, index: usize, event: &KeyboardEvent, check: &dyn Fn()) -> bool {
        let (previous, has_advanced) = (index.saturating_sub(1), self.has_advanced.get_value());
        self.has_advanced.set_value(false);
        match event.key().as_str() {
            "Tab" | "ArrowRight" if has_advanced && !event.shift_key() => {}
            "Enter" => check(),
            "ArrowLeft" => self.focus(previous),
            "ArrowRight" => self.focus(index + 1),
            " " | "," if !self.is_one_digit => self.focus(index + 1),
            "Backspace" if self.text(index).is_empty() => {
                self.set(previous, None);
                self.focus(previous);
            }
            "Backspace" | "Delete" => self.set(index, None),
            _ => return false,
        }
        true
    }
}

pub(super) fn cover(overlay: &El, rect: Rect) {
    put(overlay, Point::new(rect.x, rect.y));
    dom::set_style(overlay.raw(), "width", &format!("{:.1}px", rect.width));
    dom::set_style(overlay.raw(), "height", &format!("{:.1}px", rect.height));
}

/// Builds the table, shown beside a wrong timestamp, that explains how to calculate it.
pub(super) fn working(attempt: RwSignal<Attempt>, surface: Surface) -> El {
    let table = move || {
        let mistake = attempt.with(|attempt| attempt.mistake().cloned())?;
        let rect = working_box(&*surface.layout()?, &mistake)?;
        let cell = |(entry, number): (usize, &Option<u32>)| {
            let text = number.map_or_else(|| "?".to_owned(), |number| number.to_string());
            el("td").class(if mistake.entries.contains(&entry) { "is-wrong" } else { "" }).text(&text)
        };
        let row = |row: &Row| {
            el("tr")
                .child(el("th").attr("scope", "row").text(&row.label))
                .children(row.cells.iter().enumerate().map(cell))
        };
        let table = el("table")
            .class("problem-working")
            .attr("aria-label", say!("practice.working"))
            .children(mistake.working.iter().map(row));
        cover(&table, rect);
        // A click dismisses the table, because it may cover something that the learner wants to change.
        Some(table.on("click", move |_: Event| {
            attempt.update(|attempt| attempt.feedback = Feedback::Instruction);
        }))
    };
    el("div").shows(move || table().into_iter().collect())
}
