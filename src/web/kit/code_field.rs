//! The Rust code editor: a `textarea` inside a `code-editor` custom element, which `www/editor` upgrades to
//! CodeMirror.
//!
//! That script is loaded on first use. Until it arrives, or if it fails to load, the user edits the
//! `textarea` directly. `www/editor/element.js` lists the attributes and events through which the two sides
//! communicate.

use std::cell::Cell;

use lightcone_app::debugger::CodeMarks;
use lightcone_exercises::SourceError;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlTextAreaElement};

use crate::kit::el::{El, el, follow};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, texts};

/// URL of the editor's script, relative to the page.
const SCRIPT: &str = "editor.js";

/// Number of context lines kept visible above the target line when the plain `textarea` scrolls.
const LINES_ABOVE: u32 = 2;

thread_local! {
    /// Whether the editor's script has loaded or is loading.
    static IS_REQUESTED: Cell<bool> = const { Cell::new(false) };
}

/// The configuration of a code editor.
pub(crate) struct CodeField {
    /// The editor's current text.
    pub text: RwSignal<String>,
    /// A callback that returns the errors to highlight. An error with column 0 marks its line, but no
    /// position within the line.
    pub mistakes: Box<dyn Fn() -> Vec<SourceError>>,
    /// A callback that returns the ranges to highlight, each as its first and last line.
    pub marked: Box<dyn Fn() -> Vec<(u32, u32)>>,
    /// Whether editing is disabled.
    pub is_read_only: bool,
    /// Called with the new text after each edit.
    pub on_input: Box<dyn Fn(String)>,
    /// Called when the user asks to run or check the code immediately.
    pub on_run: Box<dyn Fn()>,
}

impl CodeField {
    /// Builds the `code-editor` element.
    pub(crate) fn view(self) -> El {
        self.build(el("textarea"), say!("write.code"))
    }

    fn build(self, field: El, name: &str) -> El {
        let Self { text, mistakes, marked, is_read_only, on_input, on_run } = self;
        let field = field.attrs(&[
            ("spellcheck", "false"),
            ("autocapitalize", "off"),
            ("autocomplete", "off"),
            ("aria-label", name),
        ]);
        let field = if is_read_only { field.attr("readonly", "") } else { field };
        let own = field.clone();
        follow(move || text.with(|text| set_text(&own, text)));
        let field = field
            .attr_by("rows", move || Some((text.with(|text| text.lines().count()) + 2).to_string()))
            .on("input", move |event: Event| on_input(event_target_value(&event)));
        let editor = editor_element("code-editor")
            .attr("data-words", &words())
            .on("run", move |_: Event| on_run())
            .child(field);
        // Set the attributes even if they are unchanged, because edits may have moved the editor's marks.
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

/// Builds an editor for text that is not Rust, with the given accessible `name`. After an edit, `on_edit` gets the
/// new text, and the part of it that was inserted if the browser reports that.
pub(crate) fn plain(field: CodeField, name: &str, on_edit: impl Fn(&str, Option<&str>) + 'static) -> El {
    let edited = move |event: Event| {
        let inserted = js_sys::Reflect::get(&event, &"data".into()).ok().and_then(|data| data.as_string());
        on_edit(&event_target_value(&event), inserted.as_deref());
    };
    field.build(el("textarea").on("input", edited), name).attr("data-plain", "")
}

/// Builds an editor for an algorithm in pseudocode, with the given accessible `name`.
pub(crate) fn pseudocode(field: CodeField, name: &str) -> El {
    field.build(el("textarea"), name).attr("data-pseudocode", "")
}

/// Loads the editor's script ahead of its first use.
pub(crate) fn preload() {
    let _ = editor_element("code-excerpt");
}

/// Builds a read-only excerpt of Rust code. It gets syntax highlighting once the editor's script has loaded.
pub(crate) fn excerpt(lines: &str) -> El {
    el("pre").class("excerpt").child(editor_element("code-excerpt").text(lines))
}

/// Highlights the lines that were executed and dims the others. If none was executed, nothing is dimmed.
pub(crate) fn mark_run(editor: &El, CodeMarks { ran, skipped, .. }: &CodeMarks) {
    let _ = editor.raw().set_attribute("data-ran", &format!(r#"{{"lines":{ran:?},"skipped":{skipped:?}}}"#));
}

/// Scrolls an editor to `line` without scrolling the window.
pub(crate) fn scroll(editor: &El, line: u32) {
    scroll_to_lines(editor, vec![line]);
}

/// Scrolls an editor to show as many of `lines` as possible. The lines must be in ascending order.
pub(crate) fn scroll_to_lines(editor: &El, lines: Vec<u32>) {
    let (editor, Some(&first)) = (editor.raw().clone(), lines.first()) else { return };
    // Wait until the editor has received its text.
    dom::when_settled(move || {
        let _ = editor.set_attribute("data-scroll", &format!("{lines:?}"));
        scroll_plain(&editor, first);
    });
}

/// Scrolls the fallback `textarea` to `line`. It has no effect once CodeMirror has loaded, because the
/// `textarea` is then hidden.
fn scroll_plain(editor: &Element, line: u32) -> Option<()> {
    let field: HtmlTextAreaElement = editor.first_element_child()?.dyn_into().ok()?;
    let above = f64::from(line.saturating_sub(1 + LINES_ABOVE)) / field.value().lines().count().max(1) as f64;
    field.set_scroll_top((f64::from(field.scroll_height()) * above) as i32);
    Some(())
}

/// Sets the field's text only if it differs, because setting it moves the caret.
fn set_text(field: &El, text: &str) {
    if let Some(field) = field.cast::<HtmlTextAreaElement>().filter(|field| field.value() != text) {
        field.set_value(text);
        let _ = Event::new("change").and_then(|event| field.dispatch_event(&event));
    }
}

/// Creates one of the editor's custom elements, and starts loading its script if necessary. After a failed
/// load, the next call tries again.
fn editor_element(tag: &str) -> El {
    let element = el(tag);
    if element.raw().matches(":defined") != Ok(true) && !IS_REQUESTED.replace(true) {
        let script = el("script").attr("src", &format!("{SCRIPT}{}", texts::build_query()));
        dom::listen(script.raw(), "error", |_: Event| IS_REQUESTED.set(false));
        crate::kit::el::mount(&[script]);
    }
    element
}

/// Returns the UI labels to pass to the JavaScript editor, one `name: text` pair per line. The names must
/// match those in `www/editor`.
fn words() -> String {
    let words = [
        ("keys", say!("write.keys")),
        ("symbols", say!("write.symbols")),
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
