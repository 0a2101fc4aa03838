//! The icon for timers.

use crate::shape::{Point, Shape, Style};
use crate::theme::Tone;

/// Draws a clock face centred on `at`.
pub(super) fn clock(at: Point, radius: f64, tone: Tone) -> [(Shape, Style); 2] {
    let points = vec![at.moved(0.0, -0.6 * radius), at, at.moved(0.5 * radius, 0.2 * radius)];
    [
        (Shape::Circle { at, radius }, Style::fill(Tone::Panel).edged(tone, radius / 4.0)),
        (Shape::Path { points, closed: false }, Style::line(tone, radius / 5.0).round()),
    ]
}
