//! Chooses the size of cards and icons, and moves them until they are inside the picture and do not overlap.

use crate::shape::Point;
use crate::stage::card::{self, Size};

/// Margin at the picture's edges, in pixels.
const EDGE: f64 = 10.0;
/// The largest gap that the layout ever requires between two node icons, in pixels. This is enough for a
/// node's name.
const MAX_ICON_GAP: f64 = 26.0;
/// Maximum number of nodes for which icons are pushed apart. In larger networks they may overlap.
const MAX_SEPARATED: usize = 64;
/// Maximum number of passes in which overlapping nodes are pushed apart.
const MAX_ROUNDS: usize = 60;
/// Maximum distance by which a node may be moved, as a fraction of the picture's longer side.
const MAX_SHIFT: f64 = 0.2;

/// One candidate set of sizes for cards, icons and gaps.
#[derive(Clone, Copy)]
struct Scale {
    is_vertical: bool,
    /// The width and height available to a card, in pixels.
    card: (f64, f64),
    /// The side length of an icon, in pixels.
    icon: f64,
    /// The gap between a card and its neighbours, in pixels. It leaves space for passing messages.
    gap: f64,
}

/// The sizes to try for the nodes' icons and state panels, from largest to smallest.
const SCALES: [Scale; 8] = [
    Scale { is_vertical: false, card: (260.0, 140.0), icon: 48.0, gap: 90.0 },
    Scale { is_vertical: false, card: (240.0, 140.0), icon: 44.0, gap: 60.0 },
    Scale { is_vertical: false, card: (200.0, 125.0), icon: 40.0, gap: 56.0 },
    Scale { is_vertical: true, card: (150.0, 145.0), icon: 36.0, gap: 44.0 },
    Scale { is_vertical: true, card: (112.0, 160.0), icon: 32.0, gap: 32.0 },
    Scale { is_vertical: true, card: (84.0, 123.0), icon: 28.0, gap: 22.0 },
    Scale { is_vertical: false, card: (120.0, 30.0), icon: 24.0, gap: 16.0 },
    Scale { is_vertical: true, card: (34.0, 34.0), icon: 20.0, gap: 4.0 },
];

/// The positions and sizes of all nodes.
#[derive(Default)]
pub(super) struct Arrangement {
    pub points: Vec<Point>,
    /// The size of each node's card, if it has one.
    pub cards: Vec<Option<Size>>,
    /// The side length of an icon, in pixels.
    pub icon: f64,
    /// The horizontal and vertical distance that the largest node needs between its centre and the picture's
    /// edge.
    pub margin: (f64, f64),
}

/// Returns the largest arrangement of the nodes that fits in `room`.
///
/// `rows` holds the number of rows on each node's card, or `None` for an icon. `place` returns the nodes'
/// preferred positions for a given margin. On a map, icons move only to make space for a card.
pub(super) fn arrange(
    room: (f64, f64),
    rows: &[Option<usize>],
    is_map: bool,
    place: impl Fn((f64, f64)) -> Vec<Point>,
) -> Arrangement {
    let mut arranged = Arrangement::default();
    let leaves_a_map = |scale: &&Scale| !is_map || scale.card.0 <= (0.3 * room.0).max(112.0);
    for scale in SCALES.iter().filter(leaves_a_map) {
        let size = |rows: &Option<usize>| rows.map(|rows| card::size(rows, scale.is_vertical, scale.card));
        arranged.cards = rows.iter().map(size).collect();
        arranged.icon = if is_map { (room.0 / 32.0).clamp(16.0, 32.0) } else { scale.icon };
        let extents = (0..rows.len()).map(|node| arranged.extent(node));
        let (width, height) = extents.fold((0.0_f64, 0.0_f64), |max, it| (max.0.max(it.0), max.1.max(it.1)));
        arranged.margin = (width / 2.0 + EDGE, height / 2.0 + EDGE);
        let own = place(arranged.margin);
        arranged.points.clone_from(&own);
        let is_apart = arranged.separate(room, if is_map { 4.0 } else { scale.gap }, is_map);
        let shift = own.iter().zip(&arranged.points).map(|(a, b)| a.distance(*b)).fold(0.0, f64::max);
        if is_apart && (is_map || shift <= MAX_SHIFT * room.0.max(room.1)) {
            break;
        }
    }
    arranged
}

impl Arrangement {
    /// Returns the width and height of a node's card or icon.
    pub(super) fn extent(&self, node: usize) -> (f64, f64) {
        let card = self.cards.get(node).copied().flatten();
        card.map_or((self.icon, self.icon), |size| (size.width, size.height))
    }

    /// Returns the point at which links attach to `node`.
    pub(super) fn hub(&self, node: usize) -> Point {
        let (card, middle) = (self.cards.get(node).copied().flatten(), self.points[node]);
        card.map_or(middle, |size| size.hub(middle))
    }

    /// Pushes apart nodes that are closer than `gap`. Returns whether all nodes then fit in `room`.
    fn separate(&mut self, room: (f64, f64), gap: f64, is_map: bool) -> bool {
        let count = self.points.len().min(self.cards.len());
        let parts_icons = !is_map && count <= MAX_SEPARATED;
        let movers: Vec<usize> =
            (0..count).filter(|&node| parts_icons || self.cards[node].is_some()).collect();
        for _ in 0..MAX_ROUNDS {
            (0..count).for_each(|node| self.keep_inside(node, room));
            let mut has_moved = false;
            for &a in &movers {
                for b in (0..count).filter(|&b| b != a) {
                    let are_icons = self.cards[a].is_none() && self.cards[b].is_none();
                    has_moved |= self.push_apart(a, b, if are_icons { gap.min(MAX_ICON_GAP) } else { gap });
                }
            }
            if !has_moved {
                return (0..count).all(|node| self.extent(node).0 <= room.0 && self.extent(node).1 <= room.1);
            }
        }
        (0..count).for_each(|node| self.keep_inside(node, room));
        false
    }

    fn keep_inside(&mut self, node: usize, room: (f64, f64)) {
        let (width, height) = self.extent(node);
        self.points[node] = self.points[node].inside((width + 2.0 * EDGE, height + 2.0 * EDGE), room);
    }

    /// Moves two nodes until they are `gap` apart, along the axis that needs less movement. Returns whether
    /// they moved.
    fn push_apart(&mut self, a: usize, b: usize, gap: f64) -> bool {
        let (from, to, (one, other)) = (self.points[a], self.points[b], (self.extent(a), self.extent(b)));
        let across = f64::midpoint(one.0, other.0) + gap - (to.x - from.x).abs();
        // Chips are wider than they are tall, so the vertical gap can be smaller.
        let down = f64::midpoint(one.1, other.1) + 0.7 * gap - (to.y - from.y).abs();
        if across <= 0.0 || down <= 0.0 {
            return false;
        }
        let half = |overlap: f64, way: f64| (overlap / 2.0 + 0.5).copysign(way);
        let (x, y) =
            if across < down { (half(across, to.x - from.x), 0.0) } else { (0.0, half(down, to.y - from.y)) };
        self.points[a] = Point::new(from.x - x, from.y - y);
        self.points[b] = Point::new(to.x + x, to.y + y);
        true
    }
}
