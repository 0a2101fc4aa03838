//! The editor: a text field over the same text in colours.
//!
//! Undo, selection, touch and screen readers are the browser's own. `Tab` indents only after something was typed, so that
//! the keyboard is never caught: `Esc` and then `Tab` leaves.

use lightcone_exercises::Mistake;
use wasm_bindgen::JsCast;
use web_sys::{Event, HtmlDocument, HtmlTextAreaElement, KeyboardEvent};

use super::colours;
use crate::el::{El, el, follow};
use crate::prelude::*;
use crate::words::say;

const INDENT: &str = "    ";

/// The editor of a text.
pub struct Area {
    /// The text on screen.
    pub text: RwSignal<String>,
    /// The place that is wrong.
    pub mistake: Box<dyn Fn() -> Option<Mistake>>,
    /// The first and last lines of what is highlighted.
    pub marked: Box<dyn Fn() -> Vec<(u32, u32)>>,
    /// Whether keys change nothing.
    pub is_read_only: bool,
    /// Called with the text after each key.
    pub typed: Box<dyn Fn(String)>,
    /// Judges at once.
    pub now: Box<dyn Fn()>,
}

impl Area {
    /// The field over its colours.
    pub fn view(self) -> El {
        let Self { text, mistake, marked, is_read_only, typed, now } = self;
        let catches_tab = RwSignal::new(false);
        let shown = el("pre").class("colours").attr("aria-hidden", "true");
        let own = shown.clone();
        follow(move || {
            let (wrong, marked) = (mistake().map(|it| (it.line, it.column)), marked());
            let html = text.with(|text| colours::html(text, wrong, &marked));
            let _ = own.clone().html(&html);
        });
        let area = el("textarea").class("code").attrs(&[
            ("spellcheck", "false"),
            ("autocapitalize", "off"),
            ("autocomplete", "off"),
            ("aria-label", say!("write.code")),
            ("aria-description", say!("write.keys")),
        ]);
        let area = if is_read_only { area.attr("readonly", "") } else { area };
        // The field grows with the text, so that only the page scrolls up and down.
        let rows = move || Some((text.with(|text| text.lines().count()) + 2).to_string());
        let set = area.clone();
        follow(move || {
            // What the field shows already is left alone, or the caret would jump.
            let now = text.get();
            if let Some(area) = set.cast::<HtmlTextAreaElement>()
                && area.value() != now
            {
                area.set_value(&now);
            }
        });
        let input = move |event: Event| {
            catches_tab.set(true);
            typed(event_target_value(&event));
        };
        let key = move |event: KeyboardEvent| match event.key().as_str() {
            // The first one leaves the text, so that Tab moves on; the next closes what the text stands in.
            "Escape" if catches_tab.get_untracked() => {
                event.prevent_default();
                event.stop_propagation();
                catches_tab.set(false);
            }
            "Enter" if event.ctrl_key() || event.meta_key() => {
                event.prevent_default();
                now();
            }
            "Tab" if catches_tab.get_untracked() && !event.shift_key() => {
                event.prevent_default();
                tab(&event);
            }
            // A bracket that closes stands as deep as the line that opened it.
            "}" if before_caret(&event).is_some_and(|line| line.len() >= 4 && line.trim().is_empty()) => {
                event.prevent_default();
                insert(&event, "}", 4);
            }
            "Enter" => {
                // The next line begins as deep as this one, and deeper behind a bracket.
                if let Some(indent) = indent(&event) {
                    event.prevent_default();
                    insert(&event, &format!("\n{indent}"), 0);
                }
            }
            _ => {}
        };
        let area = area.attr_by("rows", rows).on("input", input).on("keydown", key);
        el("div").class("editor").child(shown).child(area)
    }
}

fn area_of(event: &KeyboardEvent) -> Option<HtmlTextAreaElement> {
    event.target()?.dyn_into().ok()
}

/// Indents the selected lines, which stay selected. Without a selection, it inserts an indent at the caret.
fn tab(event: &KeyboardEvent) {
    let Some(area) = area_of(event) else { return };
    let (Ok(Some(from)), Ok(Some(to))) = (area.selection_start(), area.selection_end()) else { return };
    if from == to {
        return insert(event, INDENT, 0);
    }
    let before = before_caret(event).map_or(0, |line| line.encode_utf16().count() as u32);
    let start = from.saturating_sub(before);
    let units: Vec<u16> = area.value().encode_utf16().take(to as usize).skip(start as usize).collect();
    let indented = |line: &str| if line == "\n" { line.to_owned() } else { [INDENT, line].concat() };
    let lines: String = String::from_utf16_lossy(&units).split_inclusive('\n').map(indented).collect();
    insert(event, &lines, before);
    let _ = area.set_selection_range(start, start + lines.encode_utf16().count() as u32);
}

/// Puts words where the caret is, in place of so many letters before it.
fn insert(event: &KeyboardEvent, words: &str, instead: u32) {
    let Some(area) = area_of(event) else { return };
    let range = (area.selection_start().ok().flatten(), area.selection_end().ok().flatten());
    let (Some(from), Some(to)) = range else { return };
    let _ = area.set_selection_range(from.saturating_sub(instead), to);
    // The only way to change a field that keeps the browser's undo history. It sends `input` as a key does.
    let page: HtmlDocument = document().unchecked_into();
    let _ = page.exec_command_with_show_ui_and_value("insertText", false, words);
}

/// What stands before the caret on its line.
fn before_caret(event: &KeyboardEvent) -> Option<String> {
    let area = area_of(event)?;
    let caret = area.selection_start().ok()??;
    let before: Vec<u16> = area.value().encode_utf16().take(caret as usize).collect();
    String::from_utf16_lossy(&before).rsplit('\n').next().map(str::to_owned)
}

/// The blanks with which the next line begins, if there are any.
fn indent(event: &KeyboardEvent) -> Option<String> {
    let line = before_caret(event)?;
    let blanks: String = line.chars().take_while(|c| *c == ' ').collect();
    let deeper = if line.trim_end().ends_with(['{', '(', '[']) { INDENT } else { "" };
    Some(blanks + deeper).filter(|indent| !indent.is_empty())
}
