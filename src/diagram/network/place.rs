//! Computes node positions, either on a world map or from the scene's fixed coordinates.
//!
//! The map uses the equirectangular projection. A line between two points takes the shorter way around the
//! globe, wrapping at the map's edge if necessary. Must not depend on what a node does.

use lightcone_engine::base::{NodeId, TrueTime};
use lightcone_engine::sim::orbit::{self, Constellation};
use lightcone_engine::sim::{Place, Topology};

use super::arrange::{Arrangement, arrange};
use super::large::Mover;
use super::large::seats::SeatingInput;
use crate::shape::Point;
use crate::stage::card::Size;

/// Maximum latitude shown on the map, in degrees north and south. No station or satellite lies beyond it.
pub(super) const MAX_LATITUDE: f64 = 80.0;
/// Margin around the map, in pixels.
const EDGE: f64 = 20.0;
/// Horizontal and vertical clearance between a message's centre and the nodes at the ends of its link. It is
/// half the size of a typical message label.
const CLEAR: (f64, f64) = (30.0, 15.0);
/// Extra horizontal and vertical margin for node names in a fixed layout, in pixels.
const NAMES: (f64, f64) = (14.0, 16.0);
/// Spacing of the map's grid lines, in degrees.
const GRID: f64 = 30.0;
/// Number of line segments in an orbit's ground track.
const TRACK_SEGMENTS: u32 = 120;

/// The positions and sizes of all nodes for a given picture size.
pub(super) struct Plan {
    width: f64,
    height: f64,
    is_map: bool,
    /// Whether the large layout is used, in which nodes are discs and links are pipes.
    is_large: bool,
    /// The minimum and maximum coordinates of the scene's fixed node positions.
    bounds: (Point, Point),
    /// Whether the x and y axes are swapped, so that a row of nodes runs vertically in a portrait picture.
    is_transposed: bool,
    arranged: Arrangement,
}

impl Plan {
    /// Positions the nodes at time `at`. `rows` holds the number of rows on each node's card, or `None` if it
    /// has no card.
    pub(super) fn new(
        topology: &Topology,
        (width, height): (f64, f64),
        at: TrueTime,
        rows: &[Option<usize>],
    ) -> Self {
        let fixed = |place: Place| match place {
            Place::Fixed { x, y } => Some(Point::new(x, y)),
            Place::Ground { .. } | Place::Orbit { .. } => None,
        };
        let is_map =
            topology.constellation.is_some() || topology.places.iter().any(|it| fixed(*it).is_none());
        let is_large =
            !is_map && topology.places.len() <= super::MAX_CARDS && rows.iter().any(Option::is_some);
        let positions =
            || topology.places.iter().chain(topology.guests.iter().filter(|_| !is_large)).copied();
        let widen = |(low, high): (Point, Point), at: Point| {
            (Point::new(low.x.min(at.x), low.y.min(at.y)), Point::new(high.x.max(at.x), high.y.max(at.y)))
        };
        let bounds = match is_map {
            true => (Point::new(0.0, 0.0), Point::new(1.0, 1.0)),
            false => positions().filter_map(fixed).fold((Point::new(1.0, 1.0), Point::new(0.0, 0.0)), widen),
        };
        let is_transposed =
            !is_map && height > width && bounds.1.x - bounds.0.x > 1.8 * (bounds.1.y - bounds.0.y);
        let mut plan =
            Self { width, height, is_map, is_large, bounds, is_transposed, arranged: Arrangement::default() };
        let own = |margin| positions().map(|place| plan.position_of(topology, place, at, margin)).collect();
        plan.arranged = if is_large {
            let positions = positions().filter_map(fixed).map(|at| plan.centred(at.x, at.y)).collect();
            SeatingInput { topology, positions, rows, room: (width, height) }.seat()
        } else {
            arrange((width, height), rows, is_map, own)
        };
        plan
    }

    pub(super) fn is_map(&self) -> bool {
        self.is_map
    }

    pub(super) fn is_large(&self) -> bool {
        self.is_large
    }

    /// Returns the radius of a node in the layout for small networks, where nodes are drawn as large discs.
    pub(super) fn radius(&self) -> f64 {
        self.arranged.icon / 2.0
    }

    /// Shifts a moving node vertically to its current position.
    pub(super) fn shift(&mut self, mover: Mover) {
        self.arranged.points[mover.node.index()] =
            self.middle(mover.node).moved(0.0, mover.position * self.radius());
    }

    /// Returns the point at which links attach to `node`.
    pub(super) fn point(&self, node: NodeId) -> Point {
        self.arranged.hub(node.index())
    }

    /// Returns the centre of a node's card or icon.
    pub(super) fn middle(&self, node: NodeId) -> Point {
        self.arranged.points[node.index()]
    }

    /// Returns the size of a node's card, if it has one.
    pub(super) fn card(&self, node: NodeId) -> Option<Size> {
        self.arranged.cards.get(node.index()).copied().flatten()
    }

    /// Returns the width and height of a node's card or icon.
    pub(super) fn extent(&self, node: NodeId) -> (f64, f64) {
        self.arranged.extent(node.index())
    }

    /// Returns the corners of a node's card or icon.
    pub(super) fn corners(&self, node: NodeId) -> [Point; 4] {
        let (at, (width, height)) = (self.middle(node), self.extent(node));
        [(-0.5, -0.5), (0.5, -0.5), (0.5, 0.5), (-0.5, 0.5)]
            .map(|(x, y)| Point::new(at.x + x * width, at.y + y * height))
    }

    /// Converts scene coordinates to pixels, without the adjustments that separate overlapping nodes.
    pub(super) fn spot(&self, x: f64, y: f64) -> Point {
        self.fixed(x, y, self.arranged.margin)
    }

    /// Returns the top-left and bottom-right corners of the map.
    pub(super) fn map(&self) -> (Point, Point) {
        (self.project(MAX_LATITUDE, -180.0), self.project(-MAX_LATITUDE, 180.0))
    }

    fn position_of(&self, topology: &Topology, place: Place, at: TrueTime, margin: (f64, f64)) -> Point {
        match (place, topology.constellation) {
            (Place::Fixed { x, y }, _) => self.fixed(x, y, margin),
            (Place::Ground { latitude, longitude }, _) => self.project(latitude, longitude),
            (Place::Orbit { plane, slot }, Some(constellation)) => {
                let (latitude, longitude) = orbit::below(constellation.satellite(plane, slot, at));
                self.project(latitude, longitude)
            }
            (Place::Orbit { .. }, None) => self.fixed(0.5, 0.5, margin),
        }
    }

    /// Normalises scene coordinates to the range -0.5 to 0.5, relative to the bounding box of all nodes.
    fn centred(&self, x: f64, y: f64) -> Point {
        let (low, high) = self.bounds;
        let off = |at: f64, low: f64, high: f64| {
            if high - low < 0.01 { 0.0 } else { (at - low) / (high - low) - 0.5 }
        };
        let (x, y) = (off(x, low.x, high.x), off(y, low.y, high.y));
        if self.is_transposed { Point::new(y, x) } else { Point::new(x, y) }
    }

    /// Converts scene coordinates to pixels, scaled so that the nodes fill the picture apart from `margin`.
    fn fixed(&self, x: f64, y: f64, margin: (f64, f64)) -> Point {
        let Point { x, y } = self.centred(x, y);
        let span =
            |room: f64, margin: f64, names: f64| (room - 2.0 * (margin + names.min(0.02 * room))).max(0.0);
        let (across, down) = (span(self.width, margin.0, NAMES.0), span(self.height, margin.1, NAMES.1));
        Point::new(self.width / 2.0 + x * across, self.height / 2.0 + y * down)
    }

    fn project(&self, latitude: f64, longitude: f64) -> Point {
        let (width, height) = (self.width - 2.0 * EDGE, self.height - 2.0 * EDGE);
        let down = (0.5 - latitude / (2.0 * MAX_LATITUDE)).clamp(0.0, 1.0);
        Point::new(EDGE + width * (longitude + 180.0) / 360.0, EDGE + height * down)
    }

    /// Returns the line between two nodes: one segment, or two if it wraps around the map's edge.
    pub(super) fn line(&self, from: NodeId, to: NodeId) -> Vec<(Point, Point)> {
        let (a, b) = (self.point(from), self.point(to));
        let round = self.width - 2.0 * EDGE;
        if !self.is_map || (a.x - b.x).abs() <= round / 2.0 {
            return vec![(a, b)];
        }
        // Shift the far end by one map width to find where the line crosses the edge.
        let turn = if a.x < b.x { -round } else { round };
        let beyond = Point::new(b.x + turn, b.y);
        let edge = if a.x < b.x { EDGE } else { self.width - EDGE };
        let share = if beyond.x == a.x { 0.5 } else { (edge - a.x) / (beyond.x - a.x) };
        let leaving = a.toward(beyond, share);
        vec![(a, leaving), (Point::new(leaving.x - turn, leaving.y), b)]
    }

    /// Returns the point at the fraction `share` of the line between two nodes.
    pub(super) fn along(&self, from: NodeId, to: NodeId, share: f64) -> Point {
        if self.is_large {
            return self.point(from).toward(self.point(to), share);
        }
        let pieces = self.line(from, to);
        let whole: f64 = pieces.iter().map(|(a, b)| a.distance(*b)).sum();
        // Inset both ends, so that a departing or arriving chip does not cover the node.
        let clear = |node: NodeId, piece: Option<&(Point, Point)>| {
            let (Some((a, b)), (width, height)) = (piece, self.extent(node)) else { return 0.0 };
            let (x, y) =
                ((width / 2.0 + CLEAR.0) / (b.x - a.x).abs(), (height / 2.0 + CLEAR.1) / (b.y - a.y).abs());
            x.min(y).min(1.0) * a.distance(*b)
        };
        let (start, end) = (clear(from, pieces.first()), clear(to, pieces.last()));
        let fit = (0.9 * whole / (start + end).max(1.0)).min(1.0);
        let mut left = fit * start + (whole - fit * (start + end)) * share;
        for (a, b) in &pieces {
            let length = a.distance(*b);
            if left <= length && length > 0.0 {
                return a.toward(*b, left / length);
            }
            left -= length;
        }
        self.point(to)
    }

    /// Returns the map's latitude and longitude lines, or nothing if the picture is not a map.
    pub(super) fn graticule(&self) -> Vec<(Point, Point)> {
        if !self.is_map {
            return Vec::new();
        }
        let steps =
            |from: f64, to: f64| (0..).map(move |n| from + f64::from(n) * GRID).take_while(move |&v| v <= to);
        let down = steps(-180.0, 180.0)
            .map(|longitude| (self.project(MAX_LATITUDE, longitude), self.project(-MAX_LATITUDE, longitude)));
        let across = steps(-60.0, 60.0)
            .map(|latitude| (self.project(latitude, -180.0), self.project(latitude, 180.0)));
        down.chain(across).collect()
    }

    /// Returns the ground tracks of the orbital planes, as polylines that are split at the map's edge.
    pub(super) fn orbits(&self, topology: &Topology, at: TrueTime) -> Vec<Vec<Point>> {
        let Some(constellation) = topology.constellation else { return Vec::new() };
        (0..constellation.planes).flat_map(|plane| self.track(constellation, plane, at)).collect()
    }

    /// Returns the ground track of an orbital plane by following its first satellite for one revolution. All
    /// the plane's satellites lie on this track.
    fn track(&self, constellation: Constellation, plane: u16, at: TrueTime) -> Vec<Vec<Point>> {
        let period = constellation.period().0;
        let mut pieces: Vec<Vec<Point>> = vec![Vec::new()];
        for n in 0..=TRACK_SEGMENTS {
            let later = TrueTime(at.0 + period / u64::from(TRACK_SEGMENTS) * u64::from(n));
            let (latitude, longitude) = orbit::below(constellation.satellite(plane, 0, later));
            let point = self.project(latitude, longitude);
            let before = pieces.last().and_then(|piece| piece.last()).copied();
            if before.is_some_and(|before| (before.x - point.x).abs() > self.width / 2.0) {
                pieces.push(Vec::new());
            }
            if let Some(piece) = pieces.last_mut() {
                piece.push(point);
            }
        }
        pieces
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lightcone_engine::base::Duration;

    fn plan() -> (Topology, Plan) {
        let topology =
            Topology::orbiting(Constellation::MERIDIAN, &[(0.0, -179.0), (0.0, 179.0), (0.0, 0.0)]);
        let plan = Plan::new(&topology, (760.0, 360.0), TrueTime::ZERO, &[]);
        (topology, plan)
    }

    #[test]
    fn map_is_centred_on_zero_latitude_and_longitude() {
        let (_, plan) = plan();
        assert_eq!(plan.point(NodeId(50)), Point::new(380.0, 180.0));
    }

    #[test]
    fn line_wraps_around_the_map_edge_when_that_path_is_shorter() {
        let (_, plan) = plan();
        let pieces = plan.line(NodeId(48), NodeId(49));
        assert_eq!(pieces.len(), 2);
        let length: f64 = pieces.iter().map(|(a, b)| a.distance(*b)).sum();
        assert!((length - 720.0 * 2.0 / 360.0).abs() < 1e-9, "two degrees of 360: {length}");
        assert_eq!(plan.line(NodeId(48), NodeId(50)).len(), 1);
        let middle = plan.along(NodeId(48), NodeId(49), 0.5);
        assert!(middle.x <= 20.0 + 1e-9 || middle.x >= 740.0 - 1e-9, "{middle:?}");
    }

    #[test]
    fn moving_satellites_stay_on_the_drawn_orbits() {
        let (topology, plan) = plan();
        let later = TrueTime::ZERO + Duration::secs(777);
        let moved = Plan::new(&topology, (760.0, 360.0), later, &[]);
        let tracks = plan.orbits(&topology, TrueTime::ZERO);
        for satellite in NodeId::first(48) {
            let at = moved.point(satellite);
            let close = tracks.iter().flatten().map(|point| point.distance(at)).fold(f64::MAX, f64::min);
            assert!(close < 6.0, "{satellite} is {close} px off every track");
        }
    }
}
