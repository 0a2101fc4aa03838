//! The measures of a space-time diagram: which stretch of its axis stands where on the screen.
//!
//! Must not know what is drawn there.

use crate::fold::Folds;
use crate::shape::Point;
use crate::view::{Axis, Window};

/// The measures of a picture, in pixels from its top left.
///
/// Where the axis runs down, all is as if the picture lay on its side: `width` is along the axis.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Frame {
    /// Its width.
    pub width: f64,
    /// Its height.
    pub height: f64,
    /// Where the window begins.
    pub left: f64,
    /// Where the window ends.
    pub right: f64,
    /// Where the lanes may begin.
    pub top: f64,
    /// Where they must end.
    pub bottom: f64,
    /// From lane to lane.
    pub gap: f64,
    /// How high all lanes are together with the margins; more than `height` means that it scrolls.
    pub content_height: f64,
    /// What runs from left to right.
    pub axis: Axis,
    /// The stretch of it that is shown.
    pub window: Window,
    /// The stretches of it that are folded.
    pub folds: Folds,
    /// Whether the axis runs down.
    pub is_vertical: bool,
}

impl Frame {
    /// Where a value of the axis stands.
    pub fn x(&self, value: f64) -> f64 {
        let at = self.folds.folded(value) - self.folds.folded(self.window.from);
        self.left + at * (self.right - self.left) / self.folds.length(self.window)
    }

    /// The value of the axis that stands at `x`.
    pub fn value(&self, x: f64) -> f64 {
        let at = (x - self.left) * self.folds.length(self.window) / (self.right - self.left);
        self.folds.unfolded(self.folds.folded(self.window.from) + at)
    }

    /// Where a place of the picture is on the screen, and the way back: the two directions are exchanged where
    /// the axis runs down.
    pub fn turned(&self, at: Point) -> Point {
        if self.is_vertical { Point::new(at.y, at.x) } else { at }
    }

    /// The window moved by so many pixels of the axis.
    pub fn moved(&self, by: f64) -> Window {
        if self.folds == Folds::default() {
            return self.window.moved(self.value(self.left + by) - self.value(self.left));
        }
        Window::new(self.value(self.left + by), self.value(self.right + by))
    }

    /// The window showing `factor` times as much, with the value `at` staying where it is.
    pub fn zoomed(&self, factor: f64, at: f64) -> Window {
        let place = |value: f64| self.folds.folded(value);
        let window = Window::new(place(self.window.from), place(self.window.to)).zoomed(factor, place(at));
        Window::new(self.folds.unfolded(window.from), self.folds.unfolded(window.to))
    }

    /// How much smaller marks are drawn because the lanes are close, from 0 to 1.
    pub fn mark_scale(&self) -> f64 {
        (self.gap / 56.0).clamp(0.5, 1.0)
    }

    /// How much room a ruler takes.
    pub(crate) const fn ruler_room(&self) -> f64 {
        if self.is_vertical { 28.0 } else { 38.0 }
    }

    /// Whether there is room for a ruler. A low strip has none, nor for labels between its lanes.
    pub(crate) const fn has_ruler(&self) -> bool {
        self.top > self.ruler_room()
    }

    /// Where the ruler ends and the room of the lanes begins.
    pub(crate) const fn ruler(&self) -> f64 {
        if self.has_ruler() { self.ruler_room() } else { 0.0 }
    }

    /// How far a band reaches to either side of its lane.
    pub fn half_band(&self) -> f64 {
        (self.gap * 0.36).clamp(3.0, 19.0)
    }
}
