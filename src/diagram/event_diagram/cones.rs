//! Draws the causal past and future of the selected event as shaded areas that avoid the concurrent events.

use super::draw::END_MARGIN;
use super::{EventDiagram, Layout};
use crate::shape::{Figure, Point};
use crate::theme::Tone;

/// Distance between a causal cone and the edge of a concurrent event's dot, in pixels.
const MARGIN: f64 = 14.0;
/// How far the shading of an event's causal past or future (a cone) extends beyond the outermost timelines
/// that it covers. Measured at the cone's wide end, as a fraction of the distance between timelines.
const FLARE: f64 = 0.5;

impl EventDiagram {
    /// Returns whether an event is concurrent with the selected event.
    pub(super) fn is_concurrent(&self, event: usize) -> bool {
        self.cones.as_ref().is_some_and(|cones| {
            [&cones.past, &cones.future].iter().all(|it| it.binary_search(&event).is_err())
        })
    }
}

impl Layout {
    pub(super) fn cones(&self) -> Vec<Figure> {
        let Some(cones) = &self.figure.cones else { return Vec::new() };
        let (dots, ends) = (&self.figure.events, (self.start, self.length - END_MARGIN));
        let place = |event: usize| (dots[event].lane, self.axis.pixel(dots[event].at));
        let cone = |tone: Tone, edge: f64, events: &[usize]| {
            let mut limits = vec![f64::MAX; self.lanes.count];
            for (lane, along) in (0..dots.len()).filter(|&event| self.figure.is_concurrent(event)).map(place)
            {
                limits[lane] = limits[lane].min((along - edge).abs() - self.radius - MARGIN);
            }
            let events = Vec::from_iter(events.iter().copied().map(place));
            self.lanes.outlined_cone(tone, ends, self.dot(cones.apex), &events, &|depths| {
                Some(self.outline(depths, &limits))
            })
        };
        [cone(Tone::Past, ends.0, &cones.past), cone(Tone::Future, ends.1, &cones.future)]
            .into_iter()
            .flatten()
            .collect()
    }

    /// Returns the polygon that shades an event's causal past or future. `depths` gives how far the region
    /// reaches along each node's timeline. Close to a timeline, the polygon does not pass that timeline's
    /// entry in `limits`, so that concurrent events stay outside.
    fn outline(&self, depths: &[Point], limits: &[f64]) -> Vec<Point> {
        let (gap, close) = (self.lanes.gap, self.radius + MARGIN);
        let mut corners = Vec::new();
        for (lane, &depth) in depths.iter().enumerate().filter(|(_, depth)| depth.x > 0.0) {
            let limit = limits[lane].max(depth.x);
            let side = |neighbour: usize, way: f64| match depths.get(neighbour).filter(|it| it.x > 0.0) {
                Some(&next) => (depth.toward(next, close / gap).x > limit)
                    .then(|| Point::new(limit, depth.y + way * close)),
                None => Some(Point::new(0.0, (depth.y + way * FLARE * gap).clamp(0.0, self.lanes.breadth))),
            };
            corners.extend(
                [side(lane.wrapping_sub(1), -1.0), Some(depth), side(lane + 1, 1.0)].into_iter().flatten(),
            );
        }
        corners
    }
}
