//! Positions the events, arrows and walls of the debris scene's diagram, and hit-tests them.

use super::{Arrow, DebrisDiagram, Moment, Stretch};
use crate::kit::lanes::Lanes;
use crate::shape::{Point, Rect};

/// Width and height in pixels below which the compact layout is used. Either one is enough.
const COMPACT: (f64, f64) = (520.0, 320.0);
/// Offset of a waiting message from its sender's lane, as a fraction of the lane spacing.
const BESIDE: f64 = 0.22;
/// Minimum waiting time that is drawn, in seconds.
const MIN_WAIT: f64 = 0.15;
/// Thickness of a partition or firewall, in pixels.
pub(super) const WALL_THICKNESS: f64 = 14.0;
/// Hit radius of an event or a drag handle, in pixels.
const REACH: f64 = 14.0;

/// The part of a network partition's bar (wall) that the user drags to change when the partition applies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Grip {
    /// The handle that sets the time at which the network partition starts.
    Start,
    /// The handle that sets the time at which the network partition ends.
    End,
    /// The middle of the network partition's bar. Dragging it shifts the start and end times together.
    Whole,
}

/// The result of hit-testing a point in the diagram.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Spot {
    /// The fractional lane index. For example, 0.5 is halfway between the first two lanes.
    pub lane: f64,
    /// The time at the point, in seconds. It may be outside the axis range.
    pub at: f64,
    /// The index of the nearest event within touch distance, if any.
    pub event: Option<usize>,
    /// Whether the point is within the width of the marker of `event`.
    pub is_on_dot: bool,
    /// The index of the event whose timestamp is at the point, if any.
    pub stamp: Option<usize>,
    /// The draggable part of a network partition's bar that is under the pointer, if any.
    pub grip: Option<Grip>,
}

/// The debris scene's diagram, laid out for a given size.
#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
    pub(super) timetable: DebrisDiagram,
    pub(super) size: (f64, f64),
    pub(super) lanes: Lanes,
    pub(super) is_compact: bool,
    /// The x coordinates of the start and end of the time axis.
    pub(super) ends: (f64, f64),
    /// The x coordinate of each event.
    columns: Vec<f64>,
    /// The bounding box of each event's timestamp, if it has one.
    pub(super) stamps: Vec<Option<Rect>>,
}

impl DebrisDiagram {
    /// Lays out the diagram for the given width and height in pixels.
    pub fn lay_out(self, (width, height): (f64, f64)) -> Layout {
        let size = (width.max(280.0), height.max(220.0));
        let is_compact = size.0 < COMPACT.0 || size.1 < COMPACT.1;
        let (left, right, top, bottom) =
            if is_compact { (46.0, 10.0, 36.0, 66.0) } else { (84.0, 24.0, 52.0, 98.0) };
        let count = self.lanes.len();
        let gap = (size.1 - top - bottom) / (count.max(2) - 1) as f64;
        let lanes = Lanes { is_vertical: false, count, first: top, gap, breadth: size.1 };
        let mut layout = Layout {
            timetable: self,
            size,
            lanes,
            is_compact,
            ends: (left, size.0 - right),
            columns: Vec::new(),
            stamps: Vec::new(),
        };
        layout.columns = layout.spread();
        layout.stamps = layout.place_stamps();
        layout
    }
}

impl Layout {
    /// Converts a time in seconds to an x coordinate.
    pub(super) fn x(&self, at: f64) -> f64 {
        self.ends.0 + (self.ends.1 - self.ends.0) * at / self.timetable.end
    }

    pub(super) fn radius(&self, event: usize) -> f64 {
        match (self.timetable.events[event].letter.is_empty(), self.is_compact) {
            (true, true) => 5.0,
            (true, false) => 7.0,
            (false, true) => 9.0,
            (false, false) => 12.0,
        }
    }

    /// Returns each event's x coordinate, adjusted so that nearby dots do not overlap. The debris impact stays
    /// at its true time, and so does each anchor that leaves the more important ones in place. A point to the
    /// right of a cluster's last dot is really later in time.
    fn spread(&self) -> Vec<f64> {
        let DebrisDiagram { events, impact, anchors, .. } = &self.timetable;
        let mut columns = Vec::from_iter(events.iter().map(|dot| self.x(dot.at)));
        let mut fixed: Vec<usize> = Vec::new();
        let first = impact.unwrap_or(events.len().saturating_sub(1));
        for &event in std::iter::once(&first).chain(anchors).filter(|it| **it < events.len()) {
            let moved = self.spread_around(event, columns.clone());
            if fixed.iter().all(|&it| (moved[it] - columns[it]).abs() < 0.01) {
                columns = moved;
                fixed.push(event);
            }
        }
        columns
    }

    /// Puts the event `fixed` at its true time. Moves earlier events left and later ones right until no dots
    /// overlap.
    fn spread_around(&self, fixed: usize, mut columns: Vec<f64>) -> Vec<f64> {
        let DebrisDiagram { events, arrows, impact, .. } = &self.timetable;
        columns[fixed] = self.x(events[fixed].at);
        let step = if self.is_compact { 10.0 } else { 16.0 };
        // The minimum distance between two events, or `None` if they are unconstrained.
        let apart = |early: usize, late: usize| {
            let joins = |arrow: &Arrow| {
                arrow.sent.1 == Some(early) && arrow.received.is_some_and(|it| it.1 == Some(late))
            };
            match events[early].lane == events[late].lane {
                // The impact's dot must not hide the head of the next arrow.
                true if Some(early) == *impact => Some(step + 11.0),
                true => Some(if Some(late) == *impact { step + 4.0 } else { step }),
                false => arrows.iter().any(joins).then_some(0.0),
            }
        };
        for early in (0..fixed).rev() {
            let limits = (early + 1..=fixed).filter_map(|late| Some(columns[late] - apart(early, late)?));
            columns[early] = limits.fold(columns[early], f64::min).max(self.ends.0);
        }
        for late in fixed + 1..events.len() {
            let limits = (0..late).filter_map(|early| Some(columns[early] + apart(early, late)?));
            columns[late] = limits.fold(columns[late], f64::max).min(self.size.0 - step / 2.0);
        }
        columns
    }

    /// Returns the centre of an event's marker.
    pub fn dot(&self, event: usize) -> Point {
        self.lanes.on(self.timetable.events[event].lane, self.columns[event])
    }

    /// Returns the point on `lane` at the time `at`, in seconds.
    pub fn point(&self, lane: usize, at: f64) -> Point {
        self.lanes.on(lane, self.x(at))
    }

    fn column(&self, (at, event): Moment) -> f64 {
        event.map_or_else(|| self.x(at), |event| self.columns[event])
    }

    /// Returns the x coordinate at which an arrow departs, after any wait at its sender.
    fn departure(&self, arrow: &Arrow) -> f64 {
        let x = if arrow.leaves - arrow.sent.0 > MIN_WAIT {
            self.x(arrow.leaves)
        } else {
            self.column(arrow.sent)
        };
        x.min(arrow.received.map_or(x, |it| self.column(it)))
    }

    /// Returns the box of a partition or firewall. It is adjusted to cover the arrows that it blocks, and to
    /// avoid those that depart before or after it.
    pub fn wall(&self, wall: &Stretch) -> Rect {
        let (mut left, mut right) = (self.x(wall.times.0), self.x(wall.times.1));
        for arrow in self.timetable.arrows.iter().filter(|it| it.lanes.0.min(it.lanes.1) == wall.lane) {
            let x = self.departure(arrow);
            match arrow.leaves {
                at if at >= wall.times.1 => right = right.min(x - 3.0),
                at if at >= wall.times.0 => left = left.min(x - 3.0),
                _ => left = left.max(x + 3.0),
            }
        }
        Rect::new(
            left,
            self.lanes.across(wall.lane) + (self.lanes.gap - WALL_THICKNESS) / 2.0,
            right - left,
            WALL_THICKNESS,
        )
    }

    /// Returns the centres of the drag handles for a network partition's start and end times. Returns `None`
    /// if the diagram has no draggable partition.
    pub fn handles(&self) -> Option<[Point; 2]> {
        let rect = self.wall(self.timetable.walls.iter().find(|wall| wall.is_movable)?);
        Some([rect.x, rect.right()].map(|x| Point::new(x, rect.middle().y)))
    }

    /// Returns the six points of a message arrow's path, which bends where the message waits. They are the
    /// send, the departure after any wait at the sender, the middle, the start and end of any wait at the
    /// receiver, and the tip.
    pub fn arrow_points(&self, arrow: &Arrow) -> [Point; 6] {
        let [from, to] = [arrow.lanes.0, arrow.lanes.1].map(|lane| self.lanes.across(lane));
        let at = |x: f64, share: f64| Point::new(x, from + share * (to - from));
        let tail = at(self.column(arrow.sent), 0.0);
        let leaves =
            at(self.departure(arrow), if arrow.leaves - arrow.sent.0 > MIN_WAIT { BESIDE } else { 0.0 });
        let walls = || self.timetable.walls.iter().filter(|it| it.lane == arrow.lanes.0.min(arrow.lanes.1));
        let half = (WALL_THICKNESS / 2.0 + 1.0) / self.lanes.gap;
        let mut course = match arrow.received {
            Some(received) => {
                let end = at(self.column(received), 1.0);
                let (door, is_waiting) =
                    (self.x(arrow.arrives).min(end.x), received.0 - arrow.arrives > MIN_WAIT);
                let mut bands = self.timetable.bands.iter();
                let (comes, waits) =
                    match bands.any(|it| it.lane == arrow.lanes.1 && it.times.0 == arrow.arrives) {
                        // A message that keeps its receiver busy is drawn inside the receiver's busy band.
                        true if is_waiting => (at(door, 0.92), at(door, 0.92)),
                        false if is_waiting => (at(door, 0.51 + half), at(end.x, 0.51 + half)),
                        _ => (end, end),
                    };
                let mut middle =
                    leaves.toward(comes, (at(0.0, 0.5 + half).y - leaves.y) / (comes.y - leaves.y));
                // A wall only blocks messages that depart while it exists, so draw an earlier message passing
                // before the wall starts.
                for wall in walls().filter(|wall| wall.times.0 > arrow.leaves) {
                    middle.x = middle.x.min(self.wall(wall).x - 3.0).max(leaves.x);
                }
                [tail, leaves, middle, comes, waits, end]
            }
            None => {
                let way = self.x(arrow.arrives) - self.x(arrow.leaves);
                let end = at(leaves.x + way, if walls().next().is_some() { 0.5 - half } else { 0.55 });
                [tail, leaves, end, end, end, end]
            }
        };
        if arrow.received.is_none_or(|it| it.1.is_none()) {
            for nth in 1..course.len() {
                let (last, next) = (course[nth - 1], course[nth]);
                if next.x > self.ends.1.max(last.x) {
                    course[nth] = last.toward(next, ((self.ends.1 - last.x) / (next.x - last.x)).max(0.0));
                }
            }
        }
        course
    }

    /// Returns the lane, time and elements at `point`.
    pub fn spot(&self, point: Point) -> Spot {
        let away = |event: &usize| self.dot(*event).distance(point);
        let event = (0..self.timetable.shown)
            .filter(|it| away(it) <= REACH)
            .min_by(|a, b| away(a).total_cmp(&away(b)));
        let grip = self.handles().filter(|[start, _]| (start.y - point.y).abs() <= REACH).and_then(
            |[start, end]| match point.x {
                x if (x - start.x).abs() <= REACH => Some(Grip::Start),
                x if (x - end.x).abs() <= REACH => Some(Grip::End),
                x => (start.x..end.x).contains(&x).then_some(Grip::Whole),
            },
        );
        Spot {
            lane: (point.y - self.lanes.first) / self.lanes.gap,
            at: self.timetable.end * (point.x - self.ends.0) / (self.ends.1 - self.ends.0),
            event,
            is_on_dot: event.is_some_and(|event| (self.dot(event).x - point.x).abs() <= self.radius(event)),
            stamp: (0..self.timetable.shown)
                .find(|it| self.stamps[*it].is_some_and(|it| it.nearest(point) == point)),
            grip,
        }
    }
}
