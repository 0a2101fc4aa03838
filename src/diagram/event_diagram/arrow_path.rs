//! Computes an arrow's path, which bends around any unrelated event that it would appear to touch.

use super::pointing::distance_to_path;
use super::{Arrow, End, Layout};
use crate::shape::Point;

/// Distance in pixels from an event's dot below which a passing arrow bends around it.
const MIN_GAP: f64 = 3.0;
/// Candidate signed distances between an arrow's bend and the edge of the avoided dot, in pixels, best first.
const DETOURS: [f64; 4] = [14.0, -14.0, 28.0, -28.0];

impl Layout {
    /// Returns an arrow's tail, bend and head points. For a straight arrow, the bend is its midpoint.
    pub fn course(&self, arrow: &Arrow) -> [Point; 3] {
        let [from, to] = [arrow.from, arrow.to].map(|end| self.figure.position(end));
        let (tail, head) = (self.point(from), self.point(to));
        let bend = self.lanes.at(0.0, if from.lane == to.lane { 0.3 * self.lanes.gap } else { 0.0 });
        let plain = [tail, tail.toward(head, 0.5).moved(bend.x, bend.y), head];
        if (from.lane - to.lane).abs() <= 1.0 {
            return plain;
        }
        let events = &self.figure.events;
        let is_between = |&event: &usize| {
            let lane = events[event].lane as f64;
            from.lane.min(to.lane) < lane && lane < from.lane.max(to.lane)
        };
        let until = |column: f64| events.partition_point(|dot| dot.at < column);
        let passed = Vec::from_iter((until(from.at - 0.5)..until(to.at + 0.5)).filter(is_between));
        self.detour(plain, &passed).map_or(plain, |bend| [tail, bend, head])
    }

    /// Returns whether an arrow between two different lanes is bent.
    pub(super) fn has_detour(&self, arrow: &Arrow, [tail, bend, head]: [Point; 3]) -> bool {
        let [from, to] = [arrow.from, arrow.to].map(|end| self.figure.position(end).lane);
        from != to && bend != tail.toward(head, 0.5)
    }

    /// Returns a point at which to bend the straight arrow `plain`, so that it avoids the dots of the events
    /// in `passed`. Returns `None` if the arrow already clears them, or if no bend helps.
    fn detour(&self, plain @ [tail, _, head]: [Point; 3], passed: &[usize]) -> Option<Point> {
        let gap = |course: [Point; 3], event: usize| {
            distance_to_path(self.dot(event), &course) - self.end_radius(End::Event(event))
        };
        let least_gap = |course| passed.iter().map(|&event| gap(course, event)).fold(2.0 * MIN_GAP, f64::min);
        let (way, [first, last]) = (tail.direction(head), [tail, head].map(|end| self.lanes.turn(end).x));
        let mut best = (None, least_gap(plain));
        for &event in passed.iter().filter(|&&event| gap(plain, event) < MIN_GAP) {
            for detour in DETOURS {
                let away = detour + self.end_radius(End::Event(event)).copysign(detour);
                let bend = self.lanes.turn(self.dot(event).moved(-way.y * away, way.x * away));
                // No part of an arrow may point backwards in time.
                let bend = self.lanes.at(bend.x.max(first).min(last), bend.y);
                let gap = least_gap([tail, bend, head]);
                if gap > best.1 {
                    best = (Some(bend), gap);
                }
            }
        }
        best.0
    }
}
