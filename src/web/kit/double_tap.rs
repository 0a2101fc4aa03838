//! The guard against double taps and double clicks, for places where the first tap changes what the second would hit.
//!
//! The browser's count of clicks serves where one control stays in place. [`FirstTap`] serves where another control moves
//! under the finger, which a browser may count anew.

use web_sys::MouseEvent;

use crate::kit::prelude::*;

/// A click this soon after another, in milliseconds, and this near, in pixels, repeats it.
const SOON: f64 = 600.0;
const NEAR: i32 = 24;

/// Whether the browser counts a click as the second or a later one in a row.
pub fn is_repeat(click: &MouseEvent) -> bool {
    click.detail() >= 2
}

/// Whether it is exactly the second: for a button that may also be clicked through quickly.
pub fn is_second(click: &MouseEvent) -> bool {
    click.detail() == 2
}

/// The time and place of a tap. Copies share their state.
#[derive(Clone, Copy)]
pub struct FirstTap(StoredValue<Option<(f64, i32, i32)>>);

impl FirstTap {
    /// With no tap noted.
    pub fn new() -> Self {
        Self(StoredValue::new(None))
    }

    /// Notes a tap. A click by key has no place, so nothing repeats it.
    pub fn note(self, click: &MouseEvent) {
        let tap = (click.detail() > 0).then(|| (click.time_stamp(), click.client_x(), click.client_y()));
        self.0.try_set_value(tap);
    }

    /// Whether a click comes soon after the noted tap, and near it.
    pub fn is_repeated_by(self, click: &MouseEvent) -> bool {
        self.0.try_get_value().flatten().is_some_and(|(time, x, y)| {
            let distance = (click.client_x() - x).abs().max((click.client_y() - y).abs());
            click.time_stamp() - time < SOON && distance < NEAR
        })
    }
}
