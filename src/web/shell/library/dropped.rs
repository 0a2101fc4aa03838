//! Lessons that were dropped on the page. The browser stores each for this site until it is removed.

use std::cell::RefCell;

use lightcone_app::storage_keys::OWN_LESSON;
use lightcone_course::lesson::{Report, id_of};

use crate::kit::prelude::*;
use crate::kit::storage;

thread_local! {
    /// The id and source text of each lesson file that the user dropped or picked, sorted by id.
    static TEXTS: RefCell<Vec<(&'static str, String)>> = RefCell::new(stored());
}

/// A file's lint report, and its lesson's id if the lesson is usable.
pub(crate) type Linted = (Report, Option<&'static str>);

fn stored() -> Vec<(&'static str, String)> {
    let mut all = Vec::new();
    for name in storage::names(&OWN_LESSON) {
        let (id, old) = (id_of(&name), OWN_LESSON.of(&name));
        let Some(text) = storage::setting(&old) else { continue };
        let new = OWN_LESSON.of(id);
        if old != new {
            // The name has since become reserved. Move the lesson to its new id, unless that is taken.
            if storage::setting(&new).is_some() {
                continue;
            }
            storage::set_setting(&new, &text);
            if !untrack(storage::is_full) {
                storage::forget_setting(&old);
                storage::site::set_dropped(&name, false);
            }
        }
        put(&mut all, id, text);
    }
    all
}

fn put(all: &mut Vec<(&'static str, String)>, id: &'static str, text: String) {
    all.retain(|(known, _)| *known != id);
    all.insert(all.partition_point(|(known, _)| *known < id), (id, text));
}

/// Returns the sorted ids of the lessons whose files the user dropped or picked.
pub(crate) fn ids() -> Vec<&'static str> {
    TEXTS.with_borrow(|all| all.iter().map(|(id, _)| *id).collect())
}

/// Returns the source of the dropped lesson `id`, if there is one.
pub(crate) fn text(id: &str) -> Option<String> {
    TEXTS.with_borrow(|all| all.iter().find(|(known, _)| *known == id).map(|(_, text)| text.clone()))
}

/// Like [`text`], but reads the storage, where another tab may have added or replaced the lesson.
pub(crate) fn latest(id: &str) -> Option<String> {
    storage::setting(&OWN_LESSON.of(id))
}

/// Stores the source text of a lesson file that the user dropped or picked.
pub(crate) fn keep(id: &'static str, text: String) {
    storage::set_setting(&OWN_LESSON.of(id), &text);
    storage::site::set_dropped(id, true);
    TEXTS.with_borrow_mut(|all| put(all, id, text));
}

/// Removes a dropped lesson from storage.
pub(crate) fn forget(id: &str) {
    storage::forget_setting(&OWN_LESSON.of(id));
    storage::site::set_dropped(id, false);
    TEXTS.with_borrow_mut(|all| all.retain(|(known, _)| *known != id));
}
