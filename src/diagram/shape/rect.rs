//! Rectangles, for the areas of shapes and controls.

use super::{Anchor, Font, Point, Shape};

/// An upright rectangle, in pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    /// Its left edge.
    pub x: f64,
    /// Its top edge.
    pub y: f64,
    /// Its width.
    pub width: f64,
    /// Its height.
    pub height: f64,
}

impl Rect {
    /// A rectangle by its upper left corner. A negative size counts as none.
    pub fn new(x: f64, y: f64, width: f64, height: f64) -> Self {
        Self { x, y, width: width.max(0.0), height: height.max(0.0) }
    }

    /// A rectangle by its middle.
    pub fn around(middle: Point, (width, height): (f64, f64)) -> Self {
        Self::new(middle.x - width / 2.0, middle.y - height / 2.0, width, height)
    }

    /// The least one that holds two points.
    pub(crate) fn between(a: Point, b: Point) -> Self {
        Self::new(a.x.min(b.x), a.y.min(b.y), (a.x - b.x).abs(), (a.y - b.y).abs())
    }

    /// The least one that holds all these points.
    pub(crate) fn bounding(points: &[Point]) -> Option<Self> {
        points.iter().map(|&at| Self::between(at, at)).reduce(Self::joined)
    }

    /// The least one that holds both.
    pub(crate) fn joined(self, other: Self) -> Self {
        let far = Point::new(self.right().max(other.right()), self.bottom().max(other.bottom()));
        Self::between(Point::new(self.x.min(other.x), self.y.min(other.y)), far)
    }

    /// The same with so many pixels more to the left and right, and above and below.
    pub(crate) fn grown(self, x: f64, y: f64) -> Self {
        Self::new(self.x - x, self.y - y, self.width + 2.0 * x, self.height + 2.0 * y)
    }

    /// The shares of a straight line between which it lies inside.
    pub(crate) fn crossing(self, from: Point, to: Point) -> Option<(f64, f64)> {
        if !self.overlaps(Self::between(from, to)) {
            return None;
        }
        let (mut enters, mut leaves) = (0.0_f64, 1.0_f64);
        for (start, end, edges) in
            [(from.x, to.x, [self.x, self.right()]), (from.y, to.y, [self.y, self.bottom()])]
        {
            let [one, other] = edges.map(|edge| (edge - start) / (end - start));
            (enters, leaves) = (enters.max(one.min(other)), leaves.min(one.max(other)));
        }
        (enters < leaves).then_some((enters, leaves))
    }

    /// Its right edge.
    pub fn right(self) -> f64 {
        self.x + self.width
    }

    /// Its bottom edge.
    pub fn bottom(self) -> f64 {
        self.y + self.height
    }

    /// Its middle.
    pub fn middle(self) -> Point {
        Point::new(self.x + self.width / 2.0, self.y + self.height / 2.0)
    }

    /// Its point that is nearest to another.
    pub(crate) fn nearest(self, to: Point) -> Point {
        Point::new(to.x.clamp(self.x, self.right()), to.y.clamp(self.y, self.bottom()))
    }

    /// Whether the two share an area.
    pub fn overlaps(self, other: Self) -> bool {
        self.x < other.right() && other.x < self.right() && self.y < other.bottom() && other.y < self.bottom()
    }

    /// The area that the two share, in square pixels.
    pub(crate) fn shared(self, other: Self) -> f64 {
        let width = self.right().min(other.right()) - self.x.max(other.x);
        let height = self.bottom().min(other.bottom()) - self.y.max(other.y);
        width.max(0.0) * height.max(0.0)
    }

    /// The box of a label on its base line.
    pub(crate) fn of_label(text: &str, font: Font, at: Point, anchor: Anchor) -> Self {
        let (width, height) = font.extent(text);
        Self::new(anchor.start(at.x, width), at.y - font.drop() - height / 2.0, width, height)
    }

    /// The box of a shape that is a text.
    pub(crate) fn of_text(shape: &Shape) -> Option<Self> {
        let Shape::Text { at, text, anchor, font } = shape else { return None };
        let (width, size) = (font.width(text), font.size());
        (width > 0.0).then(|| Self::new(anchor.start(at.x, width), at.y - 0.78 * size, width, size))
    }
}
