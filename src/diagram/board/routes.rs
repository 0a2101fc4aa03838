//! Routes an arrow: straight if possible, and otherwise along the gentlest curve that avoids the markers of
//! other moves.

use super::Lanes;
use crate::shape::Point;

/// Preferred minimum distance between an arrow and a marker's centre, in pixels.
const CLEARANCE: f64 = 19.0;
/// Length in pixels of the straight final segment that carries the arrowhead.
const STRAIGHT: f64 = 22.0;
const SEGMENTS: u32 = 20;
/// Candidate offsets of a curve's control points along the time axis, as fractions of the arrow's extent. The
/// last two make part of the curve run backwards.
const SHIFTS: [f64; 9] = [0.0, -0.15, 0.15, -0.33, 0.33, 0.5, 0.66, -0.6, 1.0];

/// Returns a polyline of at least two points from `tail` to `end` that avoids `marks` where possible.
pub(super) fn route(lanes: Lanes, tail: Point, end: Point, marks: &[Point]) -> Vec<Point> {
    let (from, to) = (lanes.turn(tail), lanes.turn(end));
    // A message that a node sends to itself curves away from the lane.
    let bulge = if (from.y - to.y).abs() < 1.0 { 34.0 } else { 0.0 };
    let curve = |early: f64, late: f64, steep: f64| {
        let control =
            |along: f64, across: f64| lanes.at(from.toward(to, along).x, from.toward(to, across).y + bulge);
        let (first, second) = (control(0.33 + early, steep), control(0.67 - late, 1.0 - steep));
        let point = |nth: u32| {
            let share = f64::from(nth) / f64::from(SEGMENTS);
            let middle = first.toward(second, share);
            let before = tail.toward(first, share).toward(middle, share);
            before.toward(middle.toward(second.toward(end, share), share), share)
        };
        let inner = (1..SEGMENTS).map(point).filter(|at| at.distance(end) > STRAIGHT);
        Vec::from_iter([tail].into_iter().chain(inner).chain([end]))
    };
    let marks = Vec::from_iter(marks.iter().copied().filter(|mark| is_beside(*mark, tail, end)));
    let mut best = if bulge > 0.0 { curve(0.0, 0.0, 0.33) } else { vec![tail, end] };
    let mut min = proximity_cost(&best, &marks, f64::MAX);
    for steep in [0.33, 0.7] {
        for (early, late) in SHIFTS.into_iter().flat_map(|early| SHIFTS.map(|late| (early, late))) {
            let strain =
                |shift: f64| 20.0 * shift * shift + if (-0.4..0.7).contains(&shift) { 0.0 } else { 40.0 };
            let bend = 12.0 * steep + strain(early) + strain(late);
            if bend < min {
                let way = curve(early, late, steep);
                let cost = bend + proximity_cost(&way, &marks, min - bend);
                if cost < min {
                    (best, min) = (way, cost);
                }
            }
        }
    }
    best
}

/// Returns whether `mark` is within `CLEARANCE` of the rectangle spanned by `from` and `to`.
fn is_beside(mark: Point, from: Point, to: Point) -> bool {
    let is_within =
        |at: f64, one: f64, other: f64| at > one.min(other) - CLEARANCE && at < one.max(other) + CLEARANCE;
    is_within(mark.x, from.x, to.x) && is_within(mark.y, from.y, to.y)
}

/// Returns the penalty for a path that passes close to `marks`, stopping early once it reaches `enough`.
/// Touching one marker costs more than many near misses.
fn proximity_cost(way: &[Point], marks: &[Point], enough: f64) -> f64 {
    let mut sum = 0.0;
    for mark in marks {
        let near = way.windows(2).filter(|ends| is_beside(*mark, ends[0], ends[1]));
        let lack = CLEARANCE - near.map(|ends| distance(*mark, ends[0], ends[1])).fold(CLEARANCE, f64::min);
        sum += lack * lack * lack / 2.0;
        if sum >= enough {
            break;
        }
    }
    sum
}

fn distance(mark: Point, from: Point, to: Point) -> f64 {
    let (x, y) = (to.x - from.x, to.y - from.y);
    let share = ((mark.x - from.x) * x + (mark.y - from.y) * y) / (x * x + y * y).max(1e-9);
    mark.distance(from.toward(to, share.clamp(0.0, 1.0)))
}
