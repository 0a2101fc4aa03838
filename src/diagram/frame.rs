//! The geometry of a space-time diagram: its size, and the mapping from axis values to pixels.
//!
//! Must not depend on what is drawn in the diagram.

use crate::fold::Folds;
use crate::shape::Point;
use crate::view::{Axis, Window};

/// The dimensions and axis mapping of a picture, in pixels from its top-left corner.
///
/// All values describe the horizontal layout. A vertical picture is transposed afterwards, so `width` is
/// always measured along the axis.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Frame {
    /// The picture's size along the time axis.
    pub width: f64,
    /// The picture's size across the lanes.
    pub height: f64,
    /// The x coordinate at which the visible axis range begins.
    pub left: f64,
    /// The x coordinate at which the visible axis range ends.
    pub right: f64,
    /// The top of the area available to the lanes.
    pub top: f64,
    /// The bottom of the area available to the lanes.
    pub bottom: f64,
    /// The distance between adjacent lanes.
    pub gap: f64,
    /// The total height of all lanes and margins. If this exceeds `height`, the picture scrolls.
    pub content_height: f64,
    /// The quantity on the horizontal axis, such as true time or causal order.
    pub axis: Axis,
    /// The visible range of the axis.
    pub window: Window,
    /// The ranges of the axis that are drawn collapsed.
    pub folds: Folds,
    /// Whether time runs downwards on the screen.
    pub is_vertical: bool,
}

impl Frame {
    /// Returns the x coordinate of an axis value.
    pub fn x(&self, value: f64) -> f64 {
        let at = self.folds.folded(value) - self.folds.folded(self.window.from);
        self.left + at * (self.right - self.left) / self.folds.length(self.window)
    }

    /// Returns the axis value at coordinate `x`.
    pub fn value(&self, x: f64) -> f64 {
        let at = (x - self.left) * self.folds.length(self.window) / (self.right - self.left);
        self.folds.unfolded(self.folds.folded(self.window.from) + at)
    }

    /// Converts a point from layout coordinates to screen coordinates, or back. This swaps x and y if the
    /// diagram is vertical.
    pub fn turned(&self, at: Point) -> Point {
        if self.is_vertical { Point::new(at.y, at.x) } else { at }
    }

    /// Returns the visible axis range after panning by `by` pixels.
    pub fn moved(&self, by: f64) -> Window {
        if self.folds == Folds::default() {
            return self.window.moved(self.value(self.left + by) - self.value(self.left));
        }
        Window::new(self.value(self.left + by), self.value(self.right + by))
    }

    /// Returns the visible axis range after scaling its length by `factor`, keeping the value `at` in place.
    pub fn zoomed(&self, factor: f64, at: f64) -> Window {
        let place = |value: f64| self.folds.folded(value);
        let window = Window::new(place(self.window.from), place(self.window.to)).zoomed(factor, place(at));
        Window::new(self.folds.unfolded(window.from), self.folds.unfolded(window.to))
    }

    /// Returns the scale factor for event markers, from 0.5 to 1. Markers shrink when the lanes are close
    /// together.
    pub fn mark_scale(&self) -> f64 {
        (self.gap / 56.0).clamp(0.5, 1.0)
    }

    /// Returns the space that the time ruler needs, in pixels.
    pub(crate) const fn ruler_room(&self) -> f64 {
        if self.is_vertical { 28.0 } else { 38.0 }
    }

    /// Returns whether the diagram is tall enough to show the time ruler. If it is not, it also has no space
    /// for labels between its timelines.
    pub(crate) const fn has_ruler(&self) -> bool {
        self.top > self.ruler_room()
    }

    /// Returns the y coordinate at which the ruler ends and the lane area begins, or 0 without a ruler.
    pub(crate) const fn ruler(&self) -> f64 {
        if self.has_ruler() { self.ruler_room() } else { 0.0 }
    }

    /// Returns half the thickness of a band drawn on a lane, in pixels.
    pub fn half_band(&self) -> f64 {
        (self.gap * 0.36).clamp(3.0, 19.0)
    }
}
