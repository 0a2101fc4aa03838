//! Stores the user's figures as [`drafts`]: chooses which one Draw opens, saves edits, and lists them in a
//! menu.

use lightcone_app::editor::{EXAMPLES, Editor, Stamps, is_answered_copy, split_details};
use lightcone_app::shell::Screen;
use lightcone_app::storage_keys::EARLIER_FIGURE;
use lightcone_formats::notation::sequence;
use lightcone_formats::notation::source::Document;

use super::export::Notice;
use super::{DrawScreen, logs, report};
use crate::kit::drafts::{self, DRAW, Draft};
use crate::kit::el::{El, follow};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::replacing::{Replacement, permit};
use crate::kit::words::say;
use crate::kit::{dom, menu, restores, storage};

/// The example figure shown on a first visit.
const EXAMPLE: &str = include_str!("example.txt");

/// Maximum length of a figure's name in the menu, in characters.
pub(super) const MAX_NAME: usize = 40;

impl DrawScreen {
    /// Opens the most recent figure, or the one in the URL, and saves every subsequent edit. Calls `changed`
    /// whenever the source changes.
    pub(super) fn follow_source(self, changed: fn(Self)) {
        if self.editor.with_untracked(|editor| editor.source().is_empty() && !editor.history().0) {
            adopt_released();
            let last = drafts::last(DRAW).filter(|source| !source.is_empty());
            self.editor.set(Editor::with_diagrams(last.as_deref().unwrap_or(EXAMPLE), Stamps::Lamport));
        }
        // The Lab saves the answers that the user gives there, in this tab or another.
        for saved in [drafts::last(DRAW), drafts::stored(DRAW)].into_iter().flatten() {
            self.editor.update(|editor| editor.adopt_answers(&saved));
        }
        drafts::resume(DRAW, &self.saved());
        follow(move || {
            restores::track();
            // A restored figure replaces only the untouched example.
            let is_example = self.editor.with_untracked(|it| it.source() == EXAMPLE && !it.history().0);
            let newest = is_example.then(|| drafts::newest(DRAW)).flatten();
            if let Some(newest) = newest.filter(|newest| !newest.text.is_empty()) {
                self.editor.update(|editor| editor.replace(&newest.text));
                drafts::resume(DRAW, &newest.text);
            }
        });
        follow(move || {
            if let Screen::Draw { linked: Some(linked), .. } = self.host.screen() {
                let mut is_replaced = false;
                self.editor.update(|editor| is_replaced = editor.open_linked(&linked));
                if is_replaced {
                    permit(Replacement::OpenDiagram { new: &self.saved() });
                }
            }
        });
        follow(move || {
            if let Some(text) = self.host.for_draw.get() {
                self.host.for_draw.set(None);
                self.open_text(&text);
            }
        });
        self.save_edits(changed);
    }

    /// Installs the effect that saves the figure after each edit. A text without a draft gets one only once it can
    /// be read, so that a failed paste stays in this tab.
    fn save_edits(self, changed: fn(Self)) {
        let state =
            Memo::new(move || self.editor.with(|editor| (editor.saved(), editor.mistakes().is_empty())));
        let mut shown_id = self.editor.with_untracked(Editor::figure_id);
        // The text that has no draft yet, because the log parser may still be reading it.
        let mut postponed = None;
        follow(move || {
            state.with(|_| ());
            let (source, id) = (self.saved(), self.editor.with_untracked(Editor::figure_id));
            let is_other = std::mem::replace(&mut shown_id, id) != id;
            let is_postponed = postponed.take().as_ref() == Some(&source);
            if is_postponed || drafts::last(DRAW).as_ref() != Some(&source) {
                if is_other {
                    // A diagram from a link or an example has no draft yet.
                    let original =
                        self.editor.with_untracked(|it| it.converted_original().map(str::to_owned));
                    if let Some(original) = original {
                        drafts::adopt(DRAW, (js_sys::Date::now() as u64).saturating_sub(1), &original);
                    }
                    permit(Replacement::OpenDiagram { new: &source });
                }
                let is_readable = |editor: &Editor| editor.is_readable() || report::history(editor).is_some();
                if drafts::is_saved(DRAW) || self.editor.with_untracked(is_readable) {
                    drafts::keep(DRAW, &source);
                } else {
                    drafts::resume(DRAW, &source);
                    postponed = Some(source);
                }
                self.leave_link();
            }
            changed(self);
        });
    }

    /// Applies a change that the user has made in the source panel. See [`Editor::enter_source`].
    pub(super) fn enter_source(self, source: &str, inserted: Option<&str>) {
        if source.len() > sequence::MAX_BYTES {
            // This makes the panel show the previous text again.
            self.editor.notify();
            return self.refuse_large_text();
        }
        if let Some(saved) = inserted.filter(|it| it.trim() == source.trim()).and_then(answered_copy) {
            return self.editor.update(|editor| editor.replace(&saved));
        }
        if let Some(erased) = self.editor.try_update(|editor| editor.enter_source(source, inserted)).flatten()
        {
            drafts::keep(DRAW, &erased);
        }
    }

    /// Opens pasted or dropped text as a new figure. If it has errors, the source panel opens to show them.
    fn open_text(self, text: &str) {
        if text.len() > sequence::MAX_BYTES {
            return self.refuse_large_text();
        }
        self.editor.update(|editor| editor.replace(answered_copy(text).as_deref().unwrap_or(text)));
        self.logs.is_pasted.set_value(true);
        logs::read(self);
    }

    fn refuse_large_text(self) {
        // Wait, because the screen clears its notice when it opens and when the editor changes.
        let notice = Notice::Says(say!("figure.text-too-large"));
        dom::when_settled(move || _ = self.notice.try_set(Some(notice)));
    }

    /// Removes a shared figure from the URL, so that a reload shows the user's later edits instead.
    pub(super) fn leave_link(self) {
        if matches!(untrack(|| self.host.screen()), Screen::Draw { .. }) {
            untrack(|| self.host.open_draw(None));
        }
    }

    /// Switches to another figure by applying `change`. The current figure stays in the menu, and Undo
    /// restores it.
    pub(super) fn switch_figure(self, change: impl FnOnce(&mut Editor)) {
        self.editor.update(change);
        permit(Replacement::OpenDiagram { new: &self.saved() });
        self.leave_link();
    }

    /// Returns a menu item for each example, and one that says how to paste a diagram.
    pub(super) fn examples(self) -> Vec<menu::Item> {
        let names =
            [say!("figure.checkout"), say!("figure.webhook"), say!("figure.chat"), say!("figure.textbook")];
        let item = |(name, source): (&str, &'static str)| {
            menu::Item::new(name, move || self.switch_figure(|editor| editor.replace(source)))
        };
        let paste = menu::Item::new(say!("figure.paste"), move || {
            self.shows_source.set(true);
            self.notice.set(Some(Notice::Says(say!("figure.paste-hint"))));
        });
        names.into_iter().zip(EXAMPLES).map(item).chain([menu::Item::Line, paste]).collect()
    }

    /// Builds the menu of all figures saved in this browser, with its button.
    pub(super) fn figures(self) -> [El; 2] {
        let open = move |source: String| self.switch_figure(|editor| editor.replace(&source));
        let items = move || {
            let saved = drafts::items(DRAW, name, open);
            if saved.is_empty() {
                return saved;
            }
            let organise = menu::Item::new(say!("figure.organise"), move || self.is_organising.set(true));
            let mut items = vec![organise, menu::Item::Line];
            items.extend(saved);
            items
        };
        menu::list_button("", say!("figure.earlier"), say!("figure.none"), Box::new(items))
    }
}

/// Returns the newest saved figure that is the pasted `text` with the answers of its review.
fn answered_copy(text: &str) -> Option<String> {
    let mut saved = drafts::distinct(DRAW).into_iter().map(|draft| draft.text);
    saved.find(|saved| is_answered_copy(split_details(saved).0, text))
}

fn adopt_released() {
    let Some(source) = storage::setting(&EARLIER_FIGURE).filter(|source| !source.is_empty()) else { return };
    drafts::adopt(DRAW, js_sys::Date::now() as u64, &source);
    if !untrack(storage::is_full) {
        storage::forget_setting(&EARLIER_FIGURE);
    }
}

/// Returns a figure's name for the menu: the name that the user gave it, or else its title, or else its lanes and
/// event count, or else its first statement.
pub(super) fn name(draft: &Draft) -> String {
    let (text, details) = split_details(&draft.text);
    if !details.name.is_empty() {
        return details.name;
    }
    let mut lines = text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'));
    let title = lines.clone().find_map(|line| line.strip_prefix("title")?.strip_prefix([' ', ':']));
    let short = |name: &str| lightcone_app::titles::shortened(name, MAX_NAME);
    let diagram = sequence::read(text).into_iter().nth(details.diagram);
    let document = diagram.as_ref().map_or_else(|| Document::read(text), sequence::Diagram::document);
    // The parser removes the quotes around a title.
    let title = match &document {
        Ok(document) if diagram.is_none() => {
            Some(document.figure().title.as_str()).filter(|it| !it.is_empty())
        }
        _ => title.map(|it| it.trim().trim_matches('"')),
    };
    match (diagram.as_ref().map(|it| it.name.as_str()).filter(|it| !it.is_empty()).or(title), &document) {
        (Some(title), _) => short(title),
        (None, Ok(document)) => {
            let run = document.run();
            say!("figure.size", lanes = short(&run.lanes.join(", ")), n = run.events.len())
        }
        (None, Err(_)) => short(lines.next().unwrap_or(say!("figure.untitled"))),
    }
}
