//! Finds the nearest clean place for a label that has none at its subject. A line then leads back.

use super::{DOUBT, FLAW, Field, Obstacle, Wish};
use crate::shape::{Point, Rect};

/// The distance between the places that are tried.
const GRID: f64 = 5.0;
/// The least length of a leader.
const MIN_LENGTH: f64 = 9.0;
/// What a leader costs for each arrow that it crosses, and for each label that it passes below or leader that it crosses.
const CROSSING: f64 = 20.0;
const PASSING: f64 = FLAW / 2.0;

impl Field {
    /// A label's middle, its leader's foot, which is one of `feet`, and their cost with the leader's length, if that is
    /// below `limit`. `labels` are the boxes that a leader should keep off.
    pub(crate) fn led(
        &self,
        wish: &Wish<'_>,
        feet: &[Point],
        labels: &[Rect],
        limit: f64,
    ) -> Option<(Point, Point, f64)> {
        // A line that ends below another label, or on another arrow, would seem to belong to that one.
        let is_bare = |foot: &Point| {
            let spot = Rect::around(*foot, (0.0, 0.0));
            !labels.iter().any(|label| label.overlaps(spot.grown(2.0, 2.0))) && self.stray(spot, wish) < DOUBT
        };
        let bare: Vec<Point> = feet.iter().copied().filter(is_bare).collect();
        let feet = if bare.is_empty() && limit >= FLAW { feet } else { &bare };
        let half = Point::new(wish.size.0 / 2.0, wish.size.1 / 2.0);
        let reach = Rect::bounding(feet)?.grown(half.x + limit.min(2_000.0), half.y + limit.min(2_000.0));
        let steps = |from: f64, to: f64| {
            (0..=((to - from) / GRID) as u32).map(move |nth| from + GRID * f64::from(nth))
        };
        // It stands off every arrow, its own too.
        let wish = Wish { arrows: &[], ..*wish };
        let (mut best, mut least) = (None, limit);
        for x in steps(reach.x.max(half.x + 2.5), reach.right().min(self.width - half.x)) {
            for y in steps(reach.y.max(half.y + 1.0), reach.bottom().min(self.height - half.y)) {
                let (area, mut covered) = (Rect::around(Point::new(x, y), wish.size), None);
                for &foot in feet {
                    let edge = area.nearest(foot);
                    let length = edge.distance(foot);
                    if length >= least || length < MIN_LENGTH {
                        continue;
                    }
                    let cost = || if self.has_room(area) { self.covered(area, &wish) } else { f64::INFINITY };
                    let mut cost = length + *covered.get_or_insert_with(cost);
                    if cost < least {
                        let passed =
                            labels.iter().filter(|label| label.crossing(edge, foot).is_some()).count();
                        cost += self.crossed(edge, foot) + PASSING * passed as f64;
                    }
                    if cost < least {
                        (best, least) = (Some((area.middle(), foot, cost)), cost);
                    }
                }
            }
        }
        best
    }

    /// The cost of what a leader crosses before its foot.
    fn crossed(&self, from: Point, foot: Point) -> f64 {
        let side = |a: Point, b: Point, at: Point| (b.x - a.x) * (at.y - a.y) - (b.y - a.y) * (at.x - a.x);
        let to = foot.toward(from, 3.0 / foot.distance(from).max(3.0));
        let crosses =
            |a, b| side(a, b, from) * side(a, b, to) < 0.0 && side(from, to, a) * side(from, to, b) < 0.0;
        let cost = |obstacle: &Obstacle| match *obstacle {
            Obstacle::Arrow(a, b, _) if crosses(a, b) => CROSSING,
            Obstacle::Line(a, b, cost) if cost >= FLAW && crosses(a, b) => PASSING,
            _ => 0.0,
        };
        self.obstacles.iter().map(cost).sum()
    }
}
