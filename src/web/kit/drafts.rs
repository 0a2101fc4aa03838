//! Drafts of the user's programs, algorithms and figures, saved in browser storage. Only the user deletes a draft.
//!
//! Each tab remembers the text in each of its editors and which draft holds it. An edit starts a new draft if
//! a different text has been opened since the last edit, or if another tab has changed the draft.

use std::rc::Rc;

use lightcone_app::storage_keys::{self, FIGURE, Family, PROGRAM, TAB_EDITOR};
use lightcone_engine::base::Sort;

use crate::kit::el::El;
use crate::kit::menu::Item;
use crate::kit::prelude::*;
use crate::kit::{storage, versions};

/// The ID under which drafts are saved for the sandbox, the editor in which users write their own node
/// programs.
pub(crate) const SANDBOX: &str = "sandbox";

/// The ID under which drafts are saved for the Draw screen, the editor in which users create their own
/// diagrams (figures).
pub(crate) const DRAW: &str = "draw";

/// The ID under which drafts are saved for the Lab's editor of pseudocode.
pub(crate) const ALGORITHM: &str = "algorithm";

/// Returns the storage keys of an editor's drafts.
fn family(editor_id: &str) -> &'static Family {
    match editor_id {
        DRAW => &FIGURE,
        ALGORITHM => &storage_keys::ALGORITHM,
        _ => &PROGRAM,
    }
}

/// The saved text of an editor: the source of a user's program or diagram (figure).
#[derive(Clone)]
pub(crate) struct Draft {
    id: String,
    /// The time of the last change, in milliseconds since the Unix epoch.
    pub at: f64,
    /// The ID of the editor in which the draft was written: `sandbox`, `draw`, or a lesson step.
    pub editor_id: String,
    /// The draft's source text.
    pub text: String,
}

impl Draft {
    fn of(editor_id: &str, id: &str) -> Option<Self> {
        let stored = storage::setting(&family(editor_id).of(id))?;
        let mut parts = stored.splitn(3, '\n');
        // The time is stored as an integer, and the parser of floats would add 10 KB to two screens.
        let (at, editor_id, text) = (parts.next()?.parse::<u64>().ok()? as f64, parts.next()?, parts.next()?);
        Some(Self { id: id.to_owned(), at, editor_id: editor_id.to_owned(), text: text.to_owned() })
    }

    fn store(&self) {
        let Self { id, at, editor_id, text } = self;
        storage::set_setting(&family(editor_id).of(id), &format!("{}\n{editor_id}\n{text}", *at as u64));
    }

    /// Returns the time of the last change, formatted for a list.
    pub(crate) fn time(&self) -> String {
        versions::time(self.at)
    }

    /// Deletes the draft, and any others with the same text.
    pub(crate) fn delete(&self) {
        for copy in self.copies() {
            storage::forget_setting(&family(&copy.editor_id).of(&copy.id));
        }
    }

    /// Changes the text of the draft, of any others with the same text, and of this tab's editor if it shows that
    /// text. The times stay the same.
    pub(crate) fn rewrite(&mut self, text: &str) {
        for copy in self.copies() {
            Self { text: text.to_owned(), ..copy }.store();
        }
        if let Some((id, shown)) = of_tab(&self.editor_id)
            && shown == self.text
        {
            set_of_tab(&self.editor_id, &id, text);
        }
        text.clone_into(&mut self.text);
    }

    fn copies(&self) -> impl Iterator<Item = Self> {
        all(&self.editor_id).into_iter().filter(|draft| draft.text == self.text)
    }
}

/// Returns the saved drafts that the given editor can open, newest first: all those of its [`family`].
fn all(editor_id: &str) -> Vec<Draft> {
    let dated = |id: String| Some((format!("{:015}", Draft::of(editor_id, &id)?.at as u64), id));
    let mut ids: Vec<(String, String)> =
        storage::names(family(editor_id)).into_iter().filter_map(dated).collect();
    ids.order();
    ids.iter().rev().filter_map(|(_, id)| Draft::of(editor_id, id)).collect()
}

/// Returns the newest draft of each text that the given editor can open, newest first.
pub(crate) fn distinct(editor_id: &str) -> Vec<Draft> {
    let mut found = Vec::<Draft>::new();
    for draft in all(editor_id) {
        if found.iter().all(|newer| newer.text != draft.text) {
            found.push(draft);
        }
    }
    found
}

/// Builds a menu of the saved drafts that an editor can open. Each item shows the result of `name` and the
/// time of saving, and passes the draft's text to `open`. Identical texts are listed once.
pub(crate) fn items(
    editor_id: &str,
    name: fn(&Draft) -> String,
    open: impl Fn(String) + Copy + 'static,
) -> Vec<Item> {
    let item = |draft: Draft| {
        Item::new(format!("{} · {}", name(&draft), draft.time()), move || open(draft.text.clone()))
    };
    distinct(editor_id).into_iter().map(item).collect()
}

/// Returns an editor's initial text: what it last showed in this tab, or else its newest draft.
pub(crate) fn last(editor_id: &str) -> Option<String> {
    if let Some((_, text)) = of_tab(editor_id) {
        return Some(text);
    }
    let draft = newest(editor_id)?;
    set_of_tab(editor_id, &draft.id, &draft.text);
    Some(draft.text)
}

/// Records that `text` was loaded into an editor rather than typed, so that the next edit starts a new draft.
pub(crate) fn open(editor_id: &str, text: &str) {
    if of_tab(editor_id).is_none_or(|(_, shown)| shown != text) {
        set_of_tab(editor_id, "", text);
    }
}

/// Like [`open`], but if `text` is a saved draft, the next edit updates that draft.
pub(crate) fn resume(editor_id: &str, text: &str) {
    open(editor_id, text);
    if !is_saved(editor_id)
        && let Some(draft) = all(editor_id).iter().find(|draft| draft.text == text)
    {
        set_of_tab(editor_id, &draft.id, text);
    }
}

/// Returns the stored text of the draft that this tab is editing, which another tab may have changed.
pub(crate) fn stored(editor_id: &str) -> Option<String> {
    Some(Draft::of(editor_id, &of_tab(editor_id)?.0)?.text)
}

/// Returns whether the editor's next edit would update a draft, rather than start a new one.
pub(crate) fn is_saved(editor_id: &str) -> bool {
    own_id(editor_id).is_some()
}

/// Returns the ID of the draft that this tab is editing, unless it has been changed elsewhere or deleted.
fn own_id(editor_id: &str) -> Option<String> {
    let (id, shown) = of_tab(editor_id)?;
    (Draft::of(editor_id, &id)?.text == shown).then_some(id)
}

/// Saves an editor's text after an edit.
pub(crate) fn keep(editor_id: &str, text: &str) {
    let own = own_id(editor_id);
    let is_new = own.is_none();
    let id = own.unwrap_or_else(|| versions::free_time(|id| family(editor_id).of(id)));
    let at = js_sys::Date::now();
    Draft { id: id.clone(), at, editor_id: scoped_editor_id(editor_id), text: text.to_owned() }.store();
    set_of_tab(editor_id, &id, text);
    if is_new {
        versions::notify();
    }
}

/// Builds a menu of an editor's drafts other than `shown`, which passes the chosen text to `open`. The menu appears
/// once the editor has several drafts.
pub(crate) fn others(
    editor_id: String,
    shown: RwSignal<String>,
    open: impl Fn(String) + Copy + 'static,
) -> impl Fn() -> Vec<El> {
    let list = move || {
        let own = all(&editor_id).into_iter().filter(|draft| draft.editor_id == scoped_editor_id(&editor_id));
        let mut own = Vec::from_iter(own.map(|draft| (draft.at, draft.text)));
        let has_several = own.len() > 1;
        shown.with_untracked(|shown| own.retain(|(_, text)| has_several && text != shown));
        own
    };
    versions::menu(Rc::new(list), Rc::new(open))
}

/// Returns an editor's most recent draft from any tab.
pub(crate) fn newest(editor_id: &str) -> Option<Draft> {
    all(editor_id).into_iter().find(|draft| draft.editor_id == scoped_editor_id(editor_id))
}

/// Imports `text`, written elsewhere at the time `at`, as a draft for the given editor. Duplicates are
/// skipped. Returns whether it became the newest draft, which the editor will open next.
pub(crate) fn adopt(editor_id: &str, at: u64, text: &str) -> bool {
    let (own, at) = (scoped_editor_id(editor_id), at.min(js_sys::Date::now() as u64));
    let there: Vec<Draft> = all(editor_id).into_iter().filter(|draft| draft.editor_id == own).collect();
    // Ignore whitespace, because a hand-in strips it from the ends of lines.
    if there.iter().any(|draft| draft.text.split_whitespace().eq(text.split_whitespace())) {
        return false;
    }
    let id = (0..u32::MAX)
        .map(|nth| format!("{at}-{nth}"))
        .find(|id| Draft::of(editor_id, id).is_none())
        .unwrap_or_default();
    storage::set_setting(&family(editor_id).of(&id), &format!("{at}\n{own}\n{text}"));
    let is_newest = there.first().is_none_or(|newest| (newest.at as u64) < at);
    if is_newest {
        set_of_tab(editor_id, &id, text);
    }
    is_newest
}

/// Returns the ID under which an editor's drafts are stored.
///
/// In a SCORM package, the ID of a lesson's editor gets a prefix for the learner's current attempt. Otherwise
/// code saved in another attempt could solve a lesson step automatically.
fn scoped_editor_id(editor_id: &str) -> String {
    if [SANDBOX, DRAW, ALGORITHM].contains(&editor_id) {
        editor_id.to_owned()
    } else {
        crate::kit::scorm::attempt_scope() + editor_id
    }
}

/// Returns what an editor last showed in this browser tab, as (draft ID, text). The ID is empty if the text
/// is not linked to a saved draft.
fn of_tab(editor_id: &str) -> Option<(String, String)> {
    let stored = storage::setting(&TAB_EDITOR.of(editor_id))?;
    stored.split_once('\n').map(|(id, text)| (id.to_owned(), text.to_owned()))
}

fn set_of_tab(editor_id: &str, id: &str, text: &str) {
    storage::set_setting(&TAB_EDITOR.of(editor_id), &format!("{id}\n{text}"));
}
