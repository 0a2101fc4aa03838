//! Keeps the other versions of a text that is stored under a single key.
//!
//! The key holds the latest edit. A text that would be lost, for example because two tabs edit it, is set aside, and
//! the editor offers it in a menu. Editors with any number of documents use `drafts` instead.

use std::rc::Rc;

use lightcone_app::storage_keys::{Family, Key, MergePolicy, TEACHER_VERSION, VERSION};
use lightcone_engine::base::Sort;

use crate::kit::el::{El, el};
use crate::kit::memo::Memo;
use crate::kit::menu::{Item, list_button};
use crate::kit::prelude::*;
use crate::kit::replacing::{Replacement, permit};
use crate::kit::storage;
use crate::kit::words::say;

/// The time at which a text was saved, in milliseconds since the Unix epoch, and the text.
type Version = (f64, String);

thread_local! {
    static ADDED: ArcRwSignal<()> = ArcRwSignal::new(());
}

/// An editor's stored text. Copies of this handle share state.
#[derive(Clone, Copy)]
pub(crate) struct SavedText {
    key: StoredValue<Key>,
    /// The text that the editor last loaded or saved. Any other stored text was written elsewhere.
    known: StoredValue<Option<String>>,
    has_conflict: RwSignal<bool>,
}

impl SavedText {
    /// Creates a handle for the text under `key`.
    pub(crate) fn new(key: Key) -> Self {
        Self { key: StoredValue::new(key), known: StoredValue::new(None), has_conflict: RwSignal::new(false) }
    }

    /// Returns the stored text, on which the editor's next edit will be based.
    pub(crate) fn load(self) -> Option<String> {
        self.resume(None)
    }

    /// Like [`load`](Self::load), but prefers `own`, the tab's own copy of the text.
    pub(crate) fn resume(self, own: Option<String>) -> Option<String> {
        self.known.set_value(own.or_else(|| self.key.with_value(storage::setting)));
        notify();
        self.known.get_value()
    }

    /// Removes the stored text. Its other versions remain.
    pub(crate) fn forget(self) {
        self.key.with_value(storage::forget_setting);
    }

    /// Stores `text`. If another tab has saved a different text in the meantime, sets that one aside first.
    pub(crate) fn save(self, text: &str) {
        let (key, known) = (self.key.get_value(), self.known.get_value());
        let is_foreign = |stored: &String| stored != text && Some(stored) != known.as_ref();
        if let Some(other) = storage::setting(&key).filter(is_foreign) {
            permit(Replacement::OtherTab(&key, &other));
            self.has_conflict.set(true);
        }
        storage::set_setting(&key, text);
        self.known.set_value(Some(text.to_owned()));
        notify();
    }

    /// Returns a view of the notice about a conflict and the menu of other versions. Choosing a version sets the
    /// current text aside, saves the chosen one and passes it to `show`.
    pub(crate) fn view(self, show: Rc<dyn Fn(String)>) -> impl Fn() -> Vec<El> {
        let others = move || {
            let known = self.known.get_value();
            self.versions().into_iter().filter(|(_, text)| Some(text) != known.as_ref()).collect()
        };
        let open = move |text: String| {
            if let Some(current) = self.known.get_value() {
                permit(Replacement::OtherVersion(&self.key(), &current));
            }
            self.save(&text);
            show(text);
        };
        let menu = menu(Rc::new(others), Rc::new(open));
        let says = move || if self.has_conflict.get() { say!("versions.kept") } else { "" }.to_owned();
        move || {
            let menu = menu();
            if menu.is_empty() {
                return menu;
            }
            vec![
                el("div")
                    .class("versions")
                    .child(el("span").attr("role", "alert").text_by(says))
                    .children(menu),
            ]
        }
    }

    /// Returns the key of the text.
    pub(crate) fn key(self) -> Key {
        self.key.get_value()
    }

    /// Returns the versions that were set aside, newest first.
    pub(crate) fn versions(self) -> Vec<Version> {
        stored(&self.key())
    }

    /// Offers `text`, which replaces nothing, under *Other versions*.
    pub(crate) fn set_aside(self, text: &str) {
        set_aside(&self.key(), text);
    }
}

/// Returns the keys of the versions of `key`, and the start of its IDs among them.
fn version_keys(key: &Key) -> (&'static Family, String) {
    (if key.row.merge == MergePolicy::LeftOut { &TEACHER_VERSION } else { &VERSION }, key.name() + "/")
}

fn stored(key: &Key) -> Vec<Version> {
    let (family, start) = version_keys(key);
    let mut ids = storage::names(family);
    ids.order();
    let read =
        |id: &String| Some((id.strip_prefix(&start)?.parse().ok()?, storage::setting(&family.of(id))?));
    ids.iter().rev().filter_map(read).collect()
}

/// Makes `text` the newest of the other versions of `key`.
pub(super) fn set_aside(key: &Key, text: &str) {
    let versions = stored(key);
    if !text.trim().is_empty() && versions.first().is_none_or(|(_, newest)| newest != text) {
        let (family, start) = version_keys(key);
        let key = |time: u64| family.of(&format!("{start}{time}"));
        // A restored version may come from a browser whose clock is ahead.
        let after_newest = versions.first().map_or(0, |(at, _)| (*at as u64).saturating_add(1));
        storage::set_setting(&key(after_newest.max(js_sys::Date::now() as u64)), text);
        for (at, _) in versions.iter().filter(|(_, older)| older == text) {
            if !untrack(storage::is_full) {
                storage::forget_setting(&key(*at as u64));
            }
        }
    }
    notify();
}

/// Returns the first time from now, in milliseconds since the Unix epoch, whose `key` is unused.
pub(super) fn free_time(key: impl Fn(&str) -> Key) -> String {
    let mut times = (js_sys::Date::now() as u64..u64::MAX).map(|time| time.to_string());
    times.find(|time| storage::setting(&key(time)).is_none()).unwrap_or_default()
}

/// Formats a time, given in milliseconds since the Unix epoch, for a menu.
pub(super) fn time(at: f64) -> String {
    js_sys::Date::new(&at.into()).to_locale_string("en-GB", &wasm_bindgen::JsValue::UNDEFINED).into()
}

/// Tells this tab's menus that their versions may have changed.
pub(super) fn notify() {
    ADDED.with(|added| added.set(()));
}

/// Returns a view of the menu *Other versions*, which is empty while `list` is.
pub(super) fn menu(list: Rc<dyn Fn() -> Vec<Version>>, open: Rc<dyn Fn(String)>) -> impl Fn() -> Vec<El> {
    let listed = Rc::clone(&list);
    let has_any = Memo::new(move || {
        ADDED.with(Track::track);
        storage::track_other_tabs();
        !listed().is_empty()
    });
    let items = move || {
        let item = |(at, text): Version| {
            let open = Rc::clone(&open);
            // A single line is an encoded run or answer, whose length means nothing to the user.
            let label = match text.lines().count() {
                1 => say!("versions.plain-item", time = time(at)),
                n => say!("versions.item", time = time(at), n),
            };
            Item::new(label, move || open(text.clone()))
        };
        list().into_iter().map(item).collect()
    };
    move || match has_any.get() {
        true => untrack(|| {
            list_button("link", say!("versions.menu"), say!("sandbox.none"), Box::new(items.clone())).into()
        }),
        false => Vec::new(),
    }
}
