//! The rule panel as the editor of an algorithm. The run follows each valid text, and each edit is saved as a draft.

use std::time::Duration;

use lightcone_app::lab::algorithm;
use lightcone_course::protocols::algorithm::{EXAMPLE, Error, SUMMARY};
use lightcone_course::protocols::catalogue::TEXTS;
use lightcone_exercises::SourceError;

use crate::kit::code_field::{self, CodeField};
use crate::kit::dom;
use crate::kit::double_tap::once;
use crate::kit::drafts::{self, ALGORITHM, Draft};
use crate::kit::el::{El, button, el, follow};
use crate::kit::memo::Memo;
use crate::kit::menu::{Item, list_button};
use crate::kit::prelude::*;
use crate::kit::replacing::{Replacement, permit};
use crate::kit::words::say;
use crate::session::browser::drops;
use crate::session::page::Page;

/// The delay between the last keystroke and running the text.
const RUN_DELAY: Duration = Duration::from_millis(120);

/// The ID under which a tab remembers the text that was running when it last edited its draft.
const RUNNING: &str = "algorithm/running";

/// A handle to the open editor. Copies of this handle share state.
#[derive(Clone, Copy)]
struct Editor {
    page: Page,
    text: RwSignal<String>,
    mistake: RwSignal<Option<Error>>,
    /// The text of the run, as the editor last saw it.
    running: StoredValue<String>,
}

impl Editor {
    /// Creates an editor that shows the running text, or the unfinished edit of it that this tab has left.
    fn new(page: Page) -> Self {
        let running = page.read(|model| algorithm::text(model).unwrap_or_default().to_owned());
        let left = drafts::last(ALGORITHM).filter(|_| drafts::last(RUNNING).as_ref() == Some(&running));
        let text = left.unwrap_or_else(|| running.clone());
        drafts::resume(ALGORITHM, &text);
        let (text, mistake) = (RwSignal::new(text), RwSignal::new(None));
        let editor = Self { page, text, mistake, running: StoredValue::new(running) };
        // The model must not change while the views that read it are being built.
        queue_microtask(move || editor.run());
        // *Undo* or a link may bring another text.
        let brought = page.part(|model| algorithm::text(model).map(str::to_owned));
        follow(move || {
            if let Some(text) = brought.get().filter(|text| editor.running.with_value(|it| it != text)) {
                editor.running.set_value(text.clone());
                editor.show(text);
            }
        });
        editor
    }

    /// Replaces the text. What the user has typed remains among the drafts.
    fn show(self, text: String) {
        permit(Replacement::OpenProgram { editor_id: ALGORITHM, new: &text });
        self.running.with_value(|running| drafts::open(RUNNING, running));
        self.text.set(text);
        self.mistake.set(None);
    }

    fn open(self, text: String) {
        self.show(text);
        self.run();
    }

    fn type_in(self, text: String) {
        if self.text.with_untracked(|old| algorithm::is_replaced(old, &text)) {
            permit(Replacement::OpenProgram { editor_id: ALGORITHM, new: &text });
        }
        drafts::keep(ALGORITHM, &text);
        self.running.with_value(|running| drafts::open(RUNNING, running));
        self.text.set(text.clone());
        let run = move || match self.text.try_with_untracked(|now| *now == text) {
            Some(true) => self.run(),
            Some(false) => {}
            // The editor has closed, but its last edit counts.
            None if drafts::last(ALGORITHM).as_ref() == Some(&text) && self.is_of_open_run() => {
                self.page.act(|model| _ = algorithm::edit(model, &text));
            }
            None => {}
        };
        set_timeout(run, RUN_DELAY);
    }

    fn is_of_open_run(self) -> bool {
        self.page.read(|model| algorithm::text(model) == drafts::last(RUNNING).as_deref())
    }

    fn run(self) {
        let Some(text) = self.text.try_get_untracked() else { return };
        let mut result = Ok(());
        self.page.act(|model| {
            result = algorithm::edit(model, &text);
            self.running.set_value(algorithm::text(model).unwrap_or_default().to_owned());
        });
        self.running.with_value(|running| drafts::open(RUNNING, running));
        self.mistake.set(result.err());
    }

    fn status(self) -> String {
        match self.mistake.get() {
            Some(Error { line, message, remedy, .. }) => say!("algorithm.mistake", line, message, remedy),
            None if self.text.with(|text| TEXTS.iter().any(|it| it.1 == text)) => {
                say!("algorithm.afresh").to_owned()
            }
            None => say!("algorithm.follows").to_owned(),
        }
    }

    fn file_items(self, picker: &El) -> Vec<Item> {
        let picker = picker.cast::<web_sys::HtmlElement>();
        let download =
            move || self.text.with_untracked(|text| dom::download(&file_name(text), "text/plain", text));
        let mut items = vec![
            Item::new(say!("algorithm.new"), move || self.open(EXAMPLE.to_owned())),
            Item::new(say!("algorithm.open"), move || picker.iter().for_each(web_sys::HtmlElement::click)),
            Item::new(say!("algorithm.download"), download),
        ];
        let saved = drafts::items(ALGORITHM, |draft: &Draft| title(&draft.text), move |text| self.open(text));
        items.extend((!saved.is_empty()).then_some(Item::Line).into_iter().chain(saved));
        items
    }
}

fn title(text: &str) -> String {
    let own = text.lines().find_map(|line| line.strip_prefix("title:")).map(str::trim);
    own.filter(|it| !it.is_empty()).unwrap_or(say!("algorithm.untitled")).chars().take(40).collect()
}

fn file_name(text: &str) -> String {
    let title = title(text).to_lowercase();
    Vec::from_iter(title.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty())).join("-")
        + ".algo"
}

/// Builds the panel's title and body.
pub(crate) fn view(page: Page) -> Vec<El> {
    let editor = Editor::new(page);
    let original = page.part(|model| algorithm::original(model).map(str::to_owned));
    let changed = Memo::new(move || {
        let compare = |original: String| editor.text.with(|text| algorithm::changed_lines(&original, text));
        original.get().and_then(compare).unwrap_or_default()
    });
    let located =
        |Error { line, column, message, remedy }| SourceError { line, column, what: message, help: remedy };
    let field = CodeField {
        text: editor.text,
        mistakes: Box::new(move || Vec::from_iter(editor.mistake.get().map(located))),
        marked: Box::new(move || changed.with(|lines| lines.iter().map(|line| (*line, *line)).collect())),
        is_read_only: false,
        on_input: Box::new(move |text| editor.type_in(text)),
        on_run: Box::new(move || editor.run()),
    };
    let shows_summary = RwSignal::new(false);
    let field =
        code_field::pseudocode(field, say!("algorithm.text")).has_by("hidden", move || shows_summary.get());
    let status = el("p")
        .class("editor-status")
        .class_by("is-wrong", move || editor.mistake.with(Option::is_some))
        .attr("role", "status")
        .text_by(move || editor.status());
    let picker = crate::shell::drops::file_input(move |files| drops::open(page, files))
        .attrs(&[("accept", ".algo"), ("hidden", "")]);
    let own = picker.clone();
    let files = list_button("link", say!("algorithm.file"), "", Box::new(move || editor.file_items(&own)));
    let restore = move || {
        if let Some(original) = untrack(|| original.get()) {
            editor.open(original);
        }
    };
    let tools = el("div").class("editor-tools").children(files).children([
        button("link", move || shows_summary.update(|it| *it = !*it))
            .flag_by("aria-expanded", move || shows_summary.get())
            .text(say!("algorithm.language")),
        once(button("link", restore))
            .has_by("hidden", move || changed.with(Vec::is_empty))
            .text(say!("algorithm.restore")),
        picker,
    ]);
    let body = el("div")
        .class("rule-editor")
        .child(field)
        .shows_if(move || shows_summary.get(), summary)
        .child(status);
    vec![tools, body]
}

/// Builds the one-screen summary of the language, which is itself a valid text.
fn summary() -> Vec<El> {
    let text = CodeField {
        text: RwSignal::new(SUMMARY.to_owned()),
        mistakes: Box::new(Vec::new),
        marked: Box::new(Vec::new),
        is_read_only: true,
        on_input: Box::new(drop),
        on_run: Box::new(|| {}),
    };
    vec![code_field::pseudocode(text, say!("algorithm.language"))]
}
