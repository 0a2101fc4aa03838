//! The launch page of the SCORM package (`www/scorm/scorm.js`). It has the same origin, and puts the object `lightconeLms` on
//! this page's frame.

use js_sys::{Array, Function, Reflect};
use wasm_bindgen::{JsCast, JsValue};

use crate::kit::prelude::*;

/// A field of that object.
pub fn field(name: &str) -> Option<JsValue> {
    let frame = window().frame_element().ok()??;
    Reflect::get(&Reflect::get(&frame, &"lightconeLms".into()).ok()?, &name.into()).ok()
}

/// The same, if it is a string.
pub fn text(name: &str) -> Option<String> {
    field(name)?.as_string()
}

/// Calls a function of the launch page.
pub fn call(name: &str, args: &[JsValue]) {
    if let Some(function) = field(name).and_then(|it| it.dyn_into::<Function>().ok()) {
        let _ = function.apply(&JsValue::NULL, &args.iter().collect::<Array>());
    }
}

/// Whether the page is part of a SCORM package.
pub fn is_package() -> bool {
    field("learner").is_some()
}

/// What precedes the names of stored settings, so that learners who share a browser do not share their work.
pub fn learner_scope() -> String {
    text("learner").map(|id| format!("lms/{id}/")).unwrap_or_default()
}

/// What follows that in the names of stored work, so that activities and attempts do not share it. Empty outside the package.
pub fn attempt_scope() -> String {
    text("attempt").map(|id| format!("{id}/")).unwrap_or_default()
}
