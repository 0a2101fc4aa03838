//! Common imports for the front end: the signals of `reactive_graph`, the window, the document and timers.

use std::time::Duration;

pub use reactive_graph::effect::{Effect, RenderEffect};
pub use reactive_graph::graph::untrack;
pub use reactive_graph::owner::{LocalStorage, Owner, StoredValue, on_cleanup};
pub use reactive_graph::prelude::*;
pub use reactive_graph::signal::{ArcRwSignal, ReadSignal, RwSignal, WriteSignal, signal};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Document, Event, HtmlInputElement, Window};

thread_local! {
    static WINDOW: Window = js_sys::global().unchecked_into();
    // A worker has no document, and no code that runs in one uses it.
    static DOCUMENT: Document =
        WINDOW.with(Window::document).unwrap_or_else(|| JsValue::UNDEFINED.unchecked_into());
}

/// Returns the browser's `window` object.
pub fn window() -> Window {
    WINDOW.with(Clone::clone)
}

/// Returns the page's `document` object.
pub fn document() -> Document {
    DOCUMENT.with(Clone::clone)
}

/// Calls `then` once, after the given delay.
pub fn set_timeout(then: impl FnOnce() + 'static, after: Duration) {
    let millis = i32::try_from(after.as_millis()).unwrap_or(i32::MAX);
    let _ = window().set_timeout_with_callback_and_timeout_and_arguments_0(&once(then), millis);
}

/// Calls `then` once, before the browser's next repaint.
pub fn request_animation_frame(then: impl FnOnce() + 'static) {
    let _ = window().request_animation_frame(&once(then));
}

/// Calls `then` in a microtask, as soon as the currently running code has finished.
pub fn queue_microtask(then: impl FnOnce() + 'static) {
    wasm_bindgen_futures::spawn_local(async move { then() });
}

fn once(then: impl FnOnce() + 'static) -> js_sys::Function {
    Closure::once_into_js(then).unchecked_into()
}

/// Returns the value of the input, select or text area that is the target of `event`.
pub fn event_target_value(event: &Event) -> String {
    // Selects and text areas also have a `value` property, so the exact element type does not matter.
    event.target().map(|target| target.unchecked_into::<HtmlInputElement>().value()).unwrap_or_default()
}
