//! The field for Rust code: a `textarea` inside the element `code-editor`, which `www/editor` turns into CodeMirror.
//!
//! That script is loaded at first use. Until it is there, or without it, the `textarea` itself is edited.
//! `www/editor/element.js` lists the attributes and events between the two.

use std::cell::Cell;

use lightcone_app::debugger::CodeMarks;
use lightcone_exercises::Mistake;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlTextAreaElement};

use crate::kit::el::{El, el, follow};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, texts};

/// The editor's script, beside the page.
const SCRIPT: &str = "editor.js";

/// How many lines of the plain field stay in sight above the one that it scrolls to.
const LINES_ABOVE: u32 = 2;

thread_local! {
    /// Whether the script has come, or is on its way.
    static IS_REQUESTED: Cell<bool> = const { Cell::new(false) };
}

/// The editor of a text.
pub struct CodeField {
    /// The text on screen.
    pub text: RwSignal<String>,
    /// The places that are wrong. In column 0, only the line is marked.
    pub mistakes: Box<dyn Fn() -> Vec<Mistake>>,
    /// The first and last lines of what is highlighted.
    pub marked: Box<dyn Fn() -> Vec<(u32, u32)>>,
    /// Whether keys change nothing.
    pub is_read_only: bool,
    /// Called with the text after each key.
    pub typed: Box<dyn Fn(String)>,
    /// Judges at once.
    pub now: Box<dyn Fn()>,
}

impl CodeField {
    /// The same for a source that is no Rust, with its accessible name.
    pub fn plain(self, name: &str) -> El {
        let editor = self.view().attr("data-plain", "");
        let _ = editor.raw().first_element_child().map(|field| field.set_attribute("aria-label", name));
        editor
    }

    /// The element `code-editor`.
    pub fn view(self) -> El {
        let Self { text, mistakes, marked, is_read_only, typed, now } = self;
        let field = el("textarea").attrs(&[
            ("spellcheck", "false"),
            ("autocapitalize", "off"),
            ("autocomplete", "off"),
            ("aria-label", say!("write.code")),
        ]);
        let field = if is_read_only { field.attr("readonly", "") } else { field };
        let own = field.clone();
        follow(move || text.with(|text| set_text(&own, text)));
        let field = field
            .attr_by("rows", move || Some((text.with(|text| text.lines().count()) + 2).to_string()))
            .on("input", move |event: Event| typed(event_target_value(&event)));
        let editor = requested("code-editor")
            .attr("data-words", &words())
            .on("run", move |_: Event| now())
            .child(field);
        // Set even if they are the same as before: the editor has moved its marks along with the edits since.
        let (of_mistakes, of_marked) = (editor.clone(), editor.clone());
        follow(move || {
            let json = serde_json::to_string(&mistakes()).unwrap_or_default();
            let _ = of_mistakes.raw().set_attribute("data-mistakes", &json);
        });
        follow(move || {
            let ranges = Vec::from_iter(marked().iter().map(|(first, last)| format!("[{first},{last}]")));
            let _ = of_marked.raw().set_attribute("data-marked", &format!("[{}]", ranges.join(",")));
        });
        editor
    }
}

/// Loads the editor's script ahead of its first use.
pub fn preload() {
    let _ = requested("code-excerpt");
}

/// Some lines of Rust, in colours once the script is there.
pub fn excerpt(lines: &str) -> El {
    el("pre").class("excerpt").child(requested("code-excerpt").text(lines))
}

/// Tints the lines that ran, and dims the others. Without any, nothing is dimmed.
pub fn mark_run(editor: &El, CodeMarks { ran, skipped, .. }: &CodeMarks) {
    let _ = editor.raw().set_attribute("data-ran", &format!(r#"{{"lines":{ran:?},"skipped":{skipped:?}}}"#));
}

/// Scrolls an editor to a line, and leaves the window where it is.
pub fn scroll(editor: &El, line: u32) {
    scroll_to_lines(editor, vec![line]);
}

/// The same for ascending lines, of which as many as possible come into sight.
pub fn scroll_to_lines(editor: &El, lines: Vec<u32>) {
    let (editor, Some(&first)) = (editor.raw().clone(), lines.first()) else { return };
    // The text is there a moment later.
    dom::when_settled(move || {
        let _ = editor.set_attribute("data-scroll", &format!("{lines:?}"));
        scroll_plain(&editor, first);
    });
}

/// The same without the script. With it the `textarea` has no layout, and nothing happens.
fn scroll_plain(editor: &Element, line: u32) -> Option<()> {
    let field: HtmlTextAreaElement = editor.first_element_child()?.dyn_into().ok()?;
    let above = f64::from(line.saturating_sub(1 + LINES_ABOVE)) / field.value().lines().count().max(1) as f64;
    field.set_scroll_top((f64::from(field.scroll_height()) * above) as i32);
    Some(())
}

/// What the field shows already is left alone, or the caret would jump.
fn set_text(field: &El, text: &str) {
    if let Some(field) = field.cast::<HtmlTextAreaElement>().filter(|field| field.value() != text) {
        field.set_value(text);
        let _ = Event::new("change").and_then(|event| field.dispatch_event(&event));
    }
}

/// One of the script's elements. The script is asked for unless it is there, and again after a failure.
fn requested(tag: &str) -> El {
    let element = el(tag);
    if element.raw().matches(":defined") != Ok(true) && !IS_REQUESTED.replace(true) {
        let script = el("script").attr("src", &format!("{SCRIPT}{}", texts::build()));
        dom::listen(script.raw(), "error", |_: Event| IS_REQUESTED.set(false));
        crate::kit::el::mount(&[script]);
    }
    element
}

/// The editor's texts as lines of `name: text`, by the names of `www/editor/setup.js`.
fn words() -> String {
    let words = [
        ("keys", say!("write.keys")),
        ("find", say!("editor.find")),
        ("next", say!("editor.next")),
        ("previous", say!("editor.previous")),
        ("all", say!("editor.all")),
        ("case", say!("editor.case")),
        ("pattern", say!("editor.pattern")),
        ("word", say!("editor.word")),
        ("replacement", say!("editor.replacement")),
        ("replace", say!("editor.replace")),
        ("replace-all", say!("editor.replace-all")),
        ("close", say!("dialogs.close")),
        ("line", say!("editor.line")),
        ("go", say!("editor.go")),
        ("completions", say!("editor.completions")),
        ("unfold", say!("editor.unfold")),
    ];
    words.map(|(name, text)| [name, text].join(": ")).join("\n")
}
