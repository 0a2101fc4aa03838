//! Finds the nearest clean place for a label that has none at its subject. A line then leads back.

use super::Sheet;
use crate::place::{FLAW, Wish};
use crate::shape::{Point, Rect};

/// The distance between the places that are tried, in pixels.
const GRID: f64 = 5.0;
/// The least length of a leader, in pixels.
const MIN_LENGTH: f64 = 9.0;

impl Sheet<'_> {
    /// A label's middle and its leader's foot, which is one of `feet`, and their cost with the leader's length if that is
    /// below `limit`. All points are those of the screen.
    pub(super) fn led(&self, wish: &Wish<'_>, feet: &[Point], limit: f64) -> Option<(Point, Point, f64)> {
        // A line that ends below another label, or on another arrow, would seem to belong to that one.
        let is_bare = |foot: &Point| {
            !self.covers_label(Rect::around(*foot, (0.0, 4.0)))
                && self.field.stray(Rect::around(*foot, (0.0, 0.0)), wish) < FLAW
        };
        let bare: Vec<Point> = feet.iter().copied().filter(is_bare).collect();
        let feet = if bare.is_empty() && limit > FLAW { feet } else { &bare };
        let (half, labels) = (Point::new(wish.size.0 / 2.0, wish.size.1 / 2.0), self.label_boxes());
        let reach = Rect::bounding(feet)?.grown(half.x + limit.min(2_000.0), half.y + limit.min(2_000.0));
        let steps = |from: f64, to: f64| {
            (0..=((to - from) / GRID) as u32).map(move |nth| from + GRID * f64::from(nth))
        };
        // It stands off every arrow, its own too.
        let wish = Wish { arrows: &[], ..*wish };
        let (mut best, mut least) = (None, limit);
        for x in steps(reach.x.max(half.x + 2.5), reach.right().min(self.view.width - half.x)) {
            for y in steps(reach.y.max(half.y + 1.0), reach.bottom().min(self.view.height - half.y)) {
                let (area, mut covered) = (Rect::around(Point::new(x, y), wish.size), None);
                for &foot in feet {
                    let edge = area.nearest(foot);
                    let length = edge.distance(foot);
                    if length >= least || length < MIN_LENGTH {
                        continue;
                    }
                    let cost = || {
                        if self.field.has_room(area) {
                            self.field.covered(area, &wish)
                        } else {
                            f64::INFINITY
                        }
                    };
                    let mut cost = length + *covered.get_or_insert_with(cost);
                    if cost < least {
                        let passed =
                            labels.iter().filter(|label| label.crossing(edge, foot).is_some()).count();
                        cost += self.field.crossed(edge, foot) + FLAW / 2.0 * passed as f64;
                    }
                    if cost < least {
                        (best, least) = (Some((area.middle(), foot, cost)), cost);
                    }
                }
            }
        }
        best
    }
}
