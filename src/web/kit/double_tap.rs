//! Guards against double taps and double clicks where the first tap changes what the second would hit.
//!
//! The browser's click count is enough if the control stays in place. Use [`FirstTap`] if a different control
//! moves under the finger, because the browser may then restart its count. Mark a control that leads to another
//! screen with [`once`].

use std::cell::Cell;

use wasm_bindgen::JsCast;
use web_sys::{Element, MouseEvent, PointerEvent};

use crate::kit::dom;
use crate::kit::el::El;
use crate::kit::prelude::*;

/// Time limit for the second click of a double click, in milliseconds.
const MAX_DELAY_MILLIS: f64 = 600.0;
/// Distance limit for the second click of a double click, in pixels.
const NEAR: i32 = 24;

/// Returns whether the browser counts `click` as the second or later in a rapid series.
pub(crate) fn is_repeat(click: &MouseEvent) -> bool {
    click.detail() >= 2
}

/// Returns whether `click` is the second in a rapid series, but not the third or later. This lets a button
/// ignore an accidental double click while still allowing deliberate repeated clicking.
pub(crate) fn is_second(click: &MouseEvent) -> bool {
    click.detail() == 2
}

/// Marks a control that saves a file, or that disappears when it is used, such as *Next* or a menu's item. The second
/// tap of a double tap on it is ignored, whatever has appeared in its place.
pub(crate) fn once(control: El) -> El {
    control.attr("data-once", "")
}

/// Installs the listeners that implement [`once`] for the lifetime of the page.
pub(crate) fn watch() {
    let (may_be_repeat, first_tap) = (StoredValue::new(false), FirstTap::new());
    // Safari counts every tap of a finger as a first click.
    dom::listen_first(&window(), "pointerdown", move |event: PointerEvent| {
        may_be_repeat.set_value(event.pointer_type() == "touch");
    });
    dom::listen_first(&window(), "mousedown", move |event: MouseEvent| {
        if is_repeat(&event) {
            may_be_repeat.set_value(true);
        }
    });
    // A diagram handles a tap before its click, unless this event is cancelled.
    dom::listen_first(&window(), "pointerup", move |event: PointerEvent| {
        if may_be_repeat.get_value() && first_tap.is_repeated_by(&event) {
            event.prevent_default();
        }
    });
    let follows_marked = Cell::new(false);
    dom::listen_first(&window(), "click", move |click: MouseEvent| {
        // The keyboard and scripts have no click count.
        if click.detail() == 0 {
            return;
        }
        let may_be_repeat = is_repeat(&click) || may_be_repeat.get_value();
        if follows_marked.take() && is_second(&click) || may_be_repeat && first_tap.is_repeated_by(&click) {
            click.prevent_default();
            return click.stop_immediate_propagation();
        }
        let target = click.target().and_then(|target| target.dyn_into::<Element>().ok());
        if target.is_some_and(|it| matches!(it.closest("[data-once]"), Ok(Some(_)))) {
            follows_marked.set(true);
            first_tap.note(&click);
            // A slow device may take longer to show the next screen than a double tap lasts.
            request_animation_frame(move || first_tap.extend());
        }
    });
}

/// The time and position of a tap, recorded to detect a double tap. Copies of this handle share state.
#[derive(Clone, Copy)]
pub(crate) struct FirstTap(StoredValue<Option<(f64, i32, i32)>>);

impl FirstTap {
    /// Creates a handle with no tap recorded.
    pub(crate) fn new() -> Self {
        Self(StoredValue::new(None))
    }

    /// Records a tap. A keyboard click has no position, so it clears the record instead.
    pub(crate) fn note(self, click: &MouseEvent) {
        let tap = (click.detail() > 0).then(|| (click.time_stamp(), click.client_x(), click.client_y()));
        self.0.try_set_value(tap);
    }

    /// Makes the recorded tap last for at least half of the time limit from now.
    fn extend(self) {
        let earliest = dom::now_millis() - MAX_DELAY_MILLIS / 2.0;
        self.0.update_value(|tap| *tap = tap.map(|(time, x, y)| (time.max(earliest), x, y)));
    }

    /// Returns whether `click` is close to the recorded tap in both time and position.
    pub(crate) fn is_repeated_by(self, click: &MouseEvent) -> bool {
        self.0.try_get_value().flatten().is_some_and(|(time, x, y)| {
            let distance = (click.client_x() - x).abs().max((click.client_y() - y).abs());
            click.time_stamp() - time < MAX_DELAY_MILLIS && distance < NEAR
        })
    }
}
