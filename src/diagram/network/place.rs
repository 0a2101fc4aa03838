//! Where nodes stand: on a map of the ground below, or where the scene put them.
//!
//! The map is equirectangular: as far across as degrees east, as far down as degrees south. Lines between two
//! points go the shorter way round, over the map's edge if need be. Must not know what a node does.

use lightcone_engine::base::{NodeId, TrueTime};
use lightcone_engine::sim::orbit::{self, Constellation};
use lightcone_engine::sim::{Place, Topology};

use super::arrange::{Arranged, arrange};
use super::large::Mover;
use super::large::seats::Party;
use crate::shape::Point;
use crate::stage::card::Size;

/// The map reaches this far north and south, in degrees: beyond, there are neither stations nor satellites.
pub(super) const MAX_LATITUDE: f64 = 80.0;
/// Room at the edges, in pixels.
const EDGE: f64 = 20.0;
/// Half the width and height of a usual chip, which keeps that far off the nodes at the ends of its way.
const CLEAR: (f64, f64) = (30.0, 15.0);
/// Room round fixed places for the names of icons, in pixels.
const NAMES: (f64, f64) = (14.0, 16.0);
/// From line to line of the map, in degrees.
const GRID: f64 = 30.0;
/// So many points make the track of an orbit.
const TRACK: u32 = 120;

/// Where everything stands in a picture of some size.
pub(super) struct Plan {
    width: f64,
    height: f64,
    is_map: bool,
    /// Whether nodes are discs and links are pipes.
    is_large: bool,
    /// The least and the greatest coordinates of the scene's fixed places.
    bounds: (Point, Point),
    /// Whether their axes are swapped, so that a row of nodes runs down an upright picture.
    is_turned: bool,
    arranged: Arranged,
}

impl Plan {
    /// `rows` says for each node how many rows its card has, if it has one.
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
        let places = || topology.places.iter().chain(topology.guests.iter().filter(|_| !is_large)).copied();
        let widen = |(low, high): (Point, Point), at: Point| {
            (Point::new(low.x.min(at.x), low.y.min(at.y)), Point::new(high.x.max(at.x), high.y.max(at.y)))
        };
        let bounds = match is_map {
            true => (Point::new(0.0, 0.0), Point::new(1.0, 1.0)),
            false => places().filter_map(fixed).fold((Point::new(1.0, 1.0), Point::new(0.0, 0.0)), widen),
        };
        let is_turned =
            !is_map && height > width && bounds.1.x - bounds.0.x > 1.8 * (bounds.1.y - bounds.0.y);
        let mut plan =
            Self { width, height, is_map, is_large, bounds, is_turned, arranged: Arranged::default() };
        let own = |margin| places().map(|place| plan.place(topology, place, at, margin)).collect();
        plan.arranged = if is_large {
            let places = places().filter_map(fixed).map(|at| plan.centred(at.x, at.y)).collect();
            Party { topology, places, rows, room: (width, height) }.seat()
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

    /// The radius of a disc in the large world.
    pub(super) fn radius(&self) -> f64 {
        self.arranged.icon / 2.0
    }

    /// Puts a mover at its present place.
    pub(super) fn shift(&mut self, mover: Mover) {
        self.arranged.points[mover.node.index()] =
            self.middle(mover.node).moved(0.0, mover.place * self.radius());
    }

    /// Where links meet a node.
    pub(super) fn point(&self, node: NodeId) -> Point {
        self.arranged.hub(node.index())
    }

    /// The middle of a node's card or icon.
    pub(super) fn middle(&self, node: NodeId) -> Point {
        self.arranged.points[node.index()]
    }

    /// The size of a node's card, if it has one.
    pub(super) fn card(&self, node: NodeId) -> Option<Size> {
        self.arranged.cards.get(node.index()).copied().flatten()
    }

    /// The width and height of a node's card or icon.
    pub(super) fn extent(&self, node: NodeId) -> (f64, f64) {
        self.arranged.extent(node.index())
    }

    /// The corners of a node's card or icon.
    pub(super) fn corners(&self, node: NodeId) -> [Point; 4] {
        let (at, (width, height)) = (self.middle(node), self.extent(node));
        [(-0.5, -0.5), (0.5, -0.5), (0.5, 0.5), (-0.5, 0.5)]
            .map(|(x, y)| Point::new(at.x + x * width, at.y + y * height))
    }

    /// Where a fixed place of the scene is in the picture, before nodes are moved apart.
    pub(super) fn spot(&self, x: f64, y: f64) -> Point {
        self.fixed(x, y, self.arranged.margin)
    }

    /// The upper left and lower right corner of the map.
    pub(super) fn map(&self) -> (Point, Point) {
        (self.project(MAX_LATITUDE, -180.0), self.project(-MAX_LATITUDE, 180.0))
    }

    fn place(&self, topology: &Topology, place: Place, at: TrueTime, margin: (f64, f64)) -> Point {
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

    /// A fixed place within the bounds of all, each coordinate from -0.5 to 0.5.
    fn centred(&self, x: f64, y: f64) -> Point {
        let (low, high) = self.bounds;
        let off = |at: f64, low: f64, high: f64| {
            if high - low < 0.01 { 0.0 } else { (at - low) / (high - low) - 0.5 }
        };
        let (x, y) = (off(x, low.x, high.x), off(y, low.y, high.y));
        if self.is_turned { Point::new(y, x) } else { Point::new(x, y) }
    }

    /// Fixed places fill the picture up to a margin.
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

    /// The line between two nodes, in two pieces where it passes over the edge of the map.
    pub(super) fn line(&self, from: NodeId, to: NodeId) -> Vec<(Point, Point)> {
        let (a, b) = (self.point(from), self.point(to));
        let round = self.width - 2.0 * EDGE;
        if !self.is_map || (a.x - b.x).abs() <= round / 2.0 {
            return vec![(a, b)];
        }
        // Both ends as seen from the other side of the edge.
        let turn = if a.x < b.x { -round } else { round };
        let beyond = Point::new(b.x + turn, b.y);
        let edge = if a.x < b.x { EDGE } else { self.width - EDGE };
        let share = if beyond.x == a.x { 0.5 } else { (edge - a.x) / (beyond.x - a.x) };
        let leaving = a.toward(beyond, share);
        vec![(a, leaving), (Point::new(leaving.x - turn, leaving.y), b)]
    }

    /// The point `share` of the way along the line between two nodes.
    pub(super) fn along(&self, from: NodeId, to: NodeId, share: f64) -> Point {
        if self.is_large {
            return self.point(from).toward(self.point(to), share);
        }
        let pieces = self.line(from, to);
        let whole: f64 = pieces.iter().map(|(a, b)| a.distance(*b)).sum();
        // A chip that has just set out, or is almost there, does not cover the node.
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

    /// The lines of the map.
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

    /// The ground tracks of the orbital planes, in pieces that end at the map's edge.
    pub(super) fn orbits(&self, topology: &Topology, at: TrueTime) -> Vec<Vec<Point>> {
        let Some(constellation) = topology.constellation else { return Vec::new() };
        (0..constellation.planes).flat_map(|plane| self.track(constellation, plane, at)).collect()
    }

    /// One revolution of a plane's first satellite is where all of its satellites are.
    fn track(&self, constellation: Constellation, plane: u16, at: TrueTime) -> Vec<Vec<Point>> {
        let period = constellation.period().0;
        let mut pieces: Vec<Vec<Point>> = vec![Vec::new()];
        for n in 0..=TRACK {
            let later = TrueTime(at.0 + period / u64::from(TRACK) * u64::from(n));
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
    fn the_middle_of_the_map_is_where_the_equator_meets_the_first_meridian() {
        let (_, plan) = plan();
        assert_eq!(plan.point(NodeId(50)), Point::new(380.0, 180.0));
    }

    #[test]
    fn a_line_goes_the_shorter_way_over_the_edge() {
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
    fn satellites_stay_on_the_track_of_their_plane() {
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
