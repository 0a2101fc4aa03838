//! In a frame, a finger that moves up or down at once scrolls, and the pictures do not hear of it. One that starts sideways, rests
//! first, or holds a handle with `touch-action: none` drags as usual.
//!
//! A browser reports the first moves of a swipe before it starts to scroll, and those would turn a dial or move an event.

use std::cell::Cell;

use wasm_bindgen::JsCast;
use web_sys::{Element, Event, PointerEvent};

use crate::kit::dom;
use crate::kit::prelude::*;

/// How far a finger moves before its direction counts, in pixels.
const MIN_MOVE: f64 = 8.0;

/// How many times further a swipe goes up or down than sideways.
const MIN_SLOPE: f64 = 1.5;

/// How long a finger rests to drag in any direction, in milliseconds.
const REST: f64 = 300.0;

#[derive(Clone, Copy)]
enum Touch {
    Undecided { x: i32, y: i32, since: f64 },
    Swipe,
    Drag,
}

thread_local! {
    static TOUCH: Cell<Touch> = const { Cell::new(Touch::Drag) };
}

/// A listener for `touchmove`, on what can be dragged although a swipe may start there.
#[expect(clippy::needless_pass_by_value, reason = "listeners are given the event itself")]
pub fn keep_drag(event: Event) {
    if matches!(TOUCH.get(), Touch::Drag) && event.cancelable() {
        event.prevent_default();
    }
}

/// Holds back the moves of swipes.
pub fn watch() {
    if let Some(root) = document().document_element() {
        let _ = root.class_list().add_1("has-host");
    }
    dom::listen_first(&window(), "pointerdown", |event: PointerEvent| {
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let is_one_finger = event.pointer_type() == "touch" && event.is_primary();
        TOUCH.set(
            match is_one_finger && target.is_some_and(|it| dom::style(&it, "touch-action") != "none") {
                true => {
                    Touch::Undecided { x: event.client_x(), y: event.client_y(), since: event.time_stamp() }
                }
                false => Touch::Drag,
            },
        );
    });
    dom::listen_first(&window(), "pointermove", |event: PointerEvent| {
        if event.pointer_type() != "touch" {
            return;
        }
        if let Touch::Undecided { x, y, since } = TOUCH.get() {
            // The frame has not scrolled yet, so its coordinates still hold.
            let [across, down] = [event.client_x() - x, event.client_y() - y].map(|by| f64::from(by.abs()));
            if across.max(down) >= MIN_MOVE {
                let is_swipe = down > MIN_SLOPE * across && event.time_stamp() - since < REST;
                TOUCH.set(if is_swipe { Touch::Swipe } else { Touch::Drag });
            }
        }
        if !matches!(TOUCH.get(), Touch::Drag) {
            event.stop_propagation();
        }
    });
}
