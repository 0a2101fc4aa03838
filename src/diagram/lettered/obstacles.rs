//! What is already in a diagram, and the search for a free box.

use crate::shape::{Point, Rect};

/// The least distance between a placed box and any other, in pixels.
const PADDING: f64 = 2.5;
/// How far from its anchor a box is sought, in pixels.
const MAX_AWAY: f64 = 500.0;

/// The boxes that must stay uncovered, and the lines that should.
#[derive(Default)]
pub(crate) struct Obstacles {
    /// Of the picture.
    pub(crate) size: (f64, f64),
    pub(crate) is_vertical: bool,
    pub(crate) boxes: Vec<Rect>,
    pub(crate) lines: Vec<(Point, Point)>,
}

pub(crate) fn padded(rect: Rect, by: f64) -> Rect {
    Rect::around(rect.middle(), (rect.width + 2.0 * by, rect.height + 2.0 * by))
}

/// Whether a line passes through a box: their bounds overlap, and the box has corners on both sides of the line.
pub(crate) fn crosses((from, to): (Point, Point), rect: Rect) -> bool {
    let (x, y, middle) = (to.x - from.x, to.y - from.y, rect.middle());
    Rect::around(from.toward(to, 0.5), (x.abs(), y.abs())).overlaps(rect)
        && 2.0 * (x * (middle.y - from.y) - y * (middle.x - from.x)).abs()
            < x.abs() * rect.height + y.abs() * rect.width
}

/// Boxes of a size on the four sides of a point, from the middle of each side to its corners.
pub(crate) fn ring(anchor: Point, size: (f64, f64), away: f64) -> impl Iterator<Item = Rect> {
    let (x, y) = (away + size.0 / 2.0, away + size.1 / 2.0);
    let shares = (0..=8).flat_map(|step| [step, -step]).map(|step| f64::from(step) / 8.0);
    let offsets = shares.flat_map(move |by| [(x, by * y), (-x, by * y), (by * x, y), (by * x, -y)]);
    offsets.map(move |(x, y)| Rect::around(anchor.moved(x, y), size))
}

impl Obstacles {
    /// The nearest box of the same size within the picture.
    pub(crate) fn inside(&self, rect: Rect) -> Rect {
        let within = |at: f64, extent: f64, room: f64| at.min(room - extent - 1.0).max(1.0);
        Rect {
            x: within(rect.x, rect.width, self.size.0),
            y: within(rect.y, rect.height, self.size.1),
            ..rect
        }
    }

    pub(crate) fn is_free(&self, rect: Rect) -> bool {
        let around = padded(rect, PADDING);
        rect.x.min(rect.y) >= 0.0
            && rect.right() <= self.size.0
            && rect.bottom() <= self.size.1
            && !self.boxes.iter().any(|other| other.overlaps(around))
    }

    /// The first of the free boxes with the fewest lines through them.
    pub(crate) fn best(&self, candidates: Vec<Rect>) -> Option<Rect> {
        let mut best = (None, usize::MAX);
        for rect in candidates.into_iter().filter(|rect| self.is_free(*rect)) {
            let around = padded(rect, PADDING);
            match self.lines.iter().filter(|line| crosses(**line, around)).count() {
                0 => return Some(rect),
                lines if lines < best.1 => best = (Some(rect), lines),
                _ => {}
            }
        }
        best.0
    }

    /// A free box on the nearest ring around a point that has one. Where there is none, the picture grows along time.
    pub(crate) fn nearest(&mut self, anchor: Point, size: (f64, f64), mut away: f64) -> Rect {
        while away < MAX_AWAY {
            let (x, y) = (away + size.0 / 2.0, away + size.1 / 2.0);
            let reach = padded(Rect::around(anchor, (2.0 * (x + size.0), 2.0 * (y + size.1))), PADDING);
            let boxes = self.boxes.iter().copied().filter(|other| other.overlaps(reach)).collect();
            let lines = self.lines.iter().copied().filter(|line| crosses(*line, reach)).collect();
            let ring = ring(anchor, size, away).map(|rect| self.inside(rect));
            if let Some(rect) = (Self { boxes, lines, ..*self }).best(ring.collect()) {
                return rect;
            }
            away += 2.0 + away / 10.0;
        }
        let mut rect = self.inside(Rect::around(anchor, size));
        match self.is_vertical {
            true => (rect.y, self.size.1) = (self.size.1 + PADDING, self.size.1 + size.1 + 2.0 * PADDING),
            false => (rect.x, self.size.0) = (self.size.0 + PADDING, self.size.0 + size.0 + 2.0 * PADDING),
        }
        rect
    }
}
