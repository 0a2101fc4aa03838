//! Texts that are kept in the present entry of the browser's history. They outlive a reload where the storage is full or
//! refused, as in a frame of another host, and are gone when the tab is closed.
//!
//! Must not know what is kept.

use std::cell::RefCell;

use js_sys::{Object, Reflect};
use wasm_bindgen::{JsCast, JsValue};

use crate::kit::prelude::window;

thread_local! {
    /// The state that was written last, into whichever entry, or else the one that the page started with.
    static LATEST: RefCell<Option<Object>> =
        RefCell::new(window().history().and_then(|it| it.state()).ok().and_then(|it| it.dyn_into().ok()));
}

/// Brings the present entry up to date after a link, Back or Forward, which lead to one with older texts or none.
pub fn carry_over() {
    if let (Some(latest), Ok(history)) = (LATEST.with_borrow(Clone::clone), window().history()) {
        let _ = history.replace_state(&latest, "");
    }
}

/// All that is kept, for whoever writes another address into the history.
pub fn all() -> JsValue {
    LATEST.with_borrow(Clone::clone).map_or(JsValue::NULL, Into::into)
}

/// The text of this name.
pub fn item(name: &str) -> Option<String> {
    Reflect::get(&all(), &name.into()).ok()?.as_string().filter(|text| !text.is_empty())
}

/// Keeps a text; an empty one is none.
pub fn set_item(name: &str, text: &str) {
    let (next, before) = (Object::new(), all());
    if let Some(before) = before.dyn_ref::<Object>() {
        Object::assign(&next, before);
    }
    let _ = Reflect::set(&next, &name.into(), &text.into());
    if let Ok(history) = window().history() {
        let _ = history.replace_state(&next, "");
    }
    LATEST.set(Some(next));
}
