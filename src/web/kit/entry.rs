//! A string store in the current browser history entry. Its values survive a reload even if web storage is
//! full or blocked, as in a cross-site iframe, and are lost when the tab closes.
//!
//! Must not depend on what is stored.

use std::cell::{Cell, RefCell};

use js_sys::{Object, Reflect};
use wasm_bindgen::{JsCast, JsValue};

use crate::kit::prelude::window;

/// The name of the one value that is not carried over to other entries.
const ID: &str = "entry";

thread_local! {
    /// The state most recently written to any history entry, or else the state with which the page loaded.
    static LATEST: RefCell<Option<Object>> =
        RefCell::new(window().history().and_then(|it| it.state()).ok().and_then(|it| it.dyn_into().ok()));
    /// Whether the current history entry already had a state when the user navigated to it or reloaded it.
    static IS_REVISITED: Cell<bool> = Cell::new(LATEST.with_borrow(Option::is_some));
}

/// Copies the values that this module stores into the current browser history entry. Call it after the user
/// follows a link or goes Back or Forward, because the new entry has stale values or none.
pub(crate) fn carry_over() {
    let state = window().history().and_then(|it| it.state()).unwrap_or_default();
    IS_REVISITED.set(state.is_object());
    if state.is_object() || !all().is_null() {
        // A value that was stored just after the navigation has brought the previous entry's ID with it.
        let own = item_in(&state, ID).filter(|own| Some(own) != id().as_ref());
        set_item(ID, &own.unwrap_or_else(new_id));
    }
}

/// Returns the ID of the current history entry, or `None` until it has been [marked](mark_visited). After a
/// navigation, it is the previous entry's ID until [`carry_over`] is called.
pub(crate) fn id() -> Option<String> {
    item(ID)
}

fn new_id() -> String {
    ((js_sys::Math::random() * 1e15) as u64).to_string()
}

/// Gives the current history entry an ID if it has none, so that [`is_revisited`] recognises it later.
pub(crate) fn mark_visited() {
    // Initialise the flag before the entry has a state.
    is_revisited();
    set_item(ID, &id().unwrap_or_else(new_id));
}

/// Records that the page itself is about to add a history entry, whose state will be [`all`].
pub(crate) fn note_pushed() {
    IS_REVISITED.set(false);
    if !all().is_null() {
        put(ID, &new_id());
    }
}

/// Returns whether the latest navigation returned to a marked entry by Back, Forward or a reload, rather than
/// following a link.
pub(crate) fn is_revisited() -> bool {
    IS_REVISITED.get()
}

/// Returns all stored values as one JavaScript object, or `null` if there is none. Pass it to `pushState` or
/// `replaceState` so that the values are kept.
pub(crate) fn all() -> JsValue {
    LATEST.with_borrow(Clone::clone).map_or(JsValue::NULL, Into::into)
}

/// Returns the string stored under `name`, if any.
pub(crate) fn item(name: &str) -> Option<String> {
    item_in(&all(), name)
}

fn item_in(state: &JsValue, name: &str) -> Option<String> {
    Reflect::get(state, &name.into()).ok()?.as_string().filter(|text| !text.is_empty())
}

/// Stores `text` under `name`. An empty string counts as no value.
pub(crate) fn set_item(name: &str, text: &str) {
    put(name, text);
    if let Ok(history) = window().history() {
        let _ = history.replace_state(&all(), "");
    }
}

fn put(name: &str, text: &str) {
    let (next, before) = (Object::new(), all());
    if let Some(before) = before.dyn_ref::<Object>() {
        Object::assign(&next, before);
    }
    let _ = Reflect::set(&next, &name.into(), &text.into());
    LATEST.set(Some(next));
}
