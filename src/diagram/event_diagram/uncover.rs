//! Moves the timestamps of an editable diagram off its arrows. A timestamp stays closer to its own event than
//! to any other, and shrinks if necessary.

use super::Layout;
use crate::kit::obstacles::{Obstacles, crosses, padded, ring};
use crate::shape::{Point, Rect};

/// Width and height of a cell in a shrunken timestamp, in pixels.
const SMALL_CELL: (f64, f64) = (13.0, 19.0);
/// Candidate distances between a timestamp and the edge of its event's dot, in pixels.
const DISTANCES: [f64; 10] = [3.0, 6.0, 9.0, 12.0, 15.0, 19.0, 23.0, 28.0, 34.0, 40.0];
/// Minimum distance between a timestamp and an arrow's centre line, in pixels.
const MARGIN: f64 = 2.0;

impl Layout {
    /// Returns whether some timestamps have had to shrink, and others have not.
    pub(super) fn has_uneven_stamps(&self) -> bool {
        let mut heights = self.stamps.iter().flatten().map(|stamp| stamp.height == SMALL_CELL.1);
        heights.next().is_some_and(|first| heights.any(|is_small| is_small != first))
    }

    /// Moves timestamps off the arrow segments in `legs`. The timestamps' boxes must be the last entries of
    /// `obstacles.boxes`, in event order.
    pub(super) fn uncover_arrows(&mut self, legs: &[(Point, Point)], obstacles: &mut Obstacles) {
        let stamped = Vec::from_iter((0..self.stamps.len()).filter(|&event| self.stamps[event].is_some()));
        let dots = Vec::from_iter(stamped.iter().map(|&event| self.dot(event)));
        let is_clear = |rect: Rect| !legs.iter().any(|leg| crosses(*leg, padded(rect, MARGIN)));
        let (first, small) = (obstacles.boxes.len() - stamped.len(), self.cell_width(SMALL_CELL.0));
        // Make two passes, because moving one timestamp may free space for an earlier one.
        for (nth, &event) in stamped.iter().enumerate().cycle().take(2 * stamped.len()) {
            if is_clear(obstacles.boxes[first + nth]) {
                continue;
            }
            let (old, at) = (std::mem::take(&mut obstacles.boxes[first + nth]), dots[nth]);
            let small = (self.figure.events[event].stamp.len() as f64 * small, SMALL_CELL.1);
            let is_own = |rect: Rect| {
                let distance = |dot: Point| dot.distance(rect.nearest(dot));
                dots.iter().all(|dot| distance(*dot) >= distance(at))
            };
            // A file is read on paper, where a shrunken timestamp is harder to read than a distant one.
            let near = if self.is_export { &DISTANCES[..] } else { &DISTANCES[..2] };
            let whole = near.iter().map(|away| ((old.width, old.height), away));
            let found = whole
                .chain(DISTANCES.iter().map(|away| (small, away)))
                .flat_map(|(size, away)| ring(at, size, self.radius + away))
                .find(|rect| is_clear(*rect) && obstacles.is_free(*rect) && is_own(*rect));
            obstacles.boxes[first + nth] = found.unwrap_or(old);
            self.stamps[event] = found.or(Some(old));
        }
        self.crossed =
            stamped.into_iter().filter(|&event| !self.stamps[event].is_some_and(is_clear)).collect();
    }
}
