//! Chooses how large cards and icons are, and moves them apart until none covers another or leaves the picture.

use crate::shape::Point;
use crate::stage::card::{self, Size};

/// Room at the edges, in pixels.
const EDGE: f64 = 10.0;
/// The most room between two icons that is asked for, in pixels: enough for a name.
const MAX_ICON_GAP: f64 = 26.0;
/// With more nodes than this, icons may cover one another.
const MAX_SEPARATED: usize = 64;
/// How often all pairs are pushed apart at most.
const MAX_ROUNDS: usize = 60;
/// How far a node may be moved, as a share of the picture's longer side.
const MAX_SHIFT: f64 = 0.2;

/// One size of everything.
#[derive(Clone, Copy)]
struct Scale {
    is_upright: bool,
    /// The room of a card.
    card: (f64, f64),
    /// The side of an icon.
    icon: f64,
    /// The room between a card and its neighbours, for the chips that pass.
    gap: f64,
}

/// From the largest to the smallest.
const SCALES: [Scale; 8] = [
    Scale { is_upright: false, card: (260.0, 140.0), icon: 48.0, gap: 90.0 },
    Scale { is_upright: false, card: (240.0, 140.0), icon: 44.0, gap: 60.0 },
    Scale { is_upright: false, card: (200.0, 125.0), icon: 40.0, gap: 56.0 },
    Scale { is_upright: true, card: (150.0, 145.0), icon: 36.0, gap: 44.0 },
    Scale { is_upright: true, card: (112.0, 160.0), icon: 32.0, gap: 32.0 },
    Scale { is_upright: true, card: (84.0, 123.0), icon: 28.0, gap: 22.0 },
    Scale { is_upright: false, card: (120.0, 30.0), icon: 24.0, gap: 16.0 },
    Scale { is_upright: true, card: (34.0, 34.0), icon: 20.0, gap: 4.0 },
];

/// Where the nodes stand and how large they are.
#[derive(Default)]
pub(super) struct Arranged {
    pub points: Vec<Point>,
    /// The size of each node's card, if it has one.
    pub cards: Vec<Option<Size>>,
    /// The side of an icon.
    pub icon: f64,
    /// The room that the largest node needs from its middle to the picture's edge.
    pub margin: (f64, f64),
}

/// The largest arrangement that fits. `rows` says for each node how many rows its card has, if it has one; `place` gives
/// the nodes' own places within a margin. On a map icons stay where they are unless a card needs their room.
pub(super) fn arrange(
    room: (f64, f64),
    rows: &[Option<usize>],
    is_map: bool,
    place: impl Fn((f64, f64)) -> Vec<Point>,
) -> Arranged {
    let mut arranged = Arranged::default();
    let leaves_a_map = |scale: &&Scale| !is_map || scale.card.0 <= (0.3 * room.0).max(112.0);
    for scale in SCALES.iter().filter(leaves_a_map) {
        let size = |rows: &Option<usize>| rows.map(|rows| card::size(rows, scale.is_upright, scale.card));
        arranged.cards = rows.iter().map(size).collect();
        arranged.icon = if is_map { (room.0 / 32.0).clamp(16.0, 32.0) } else { scale.icon };
        let extents = (0..rows.len()).map(|node| arranged.extent(node));
        let (width, height) =
            extents.fold((0.0_f64, 0.0_f64), |most, it| (most.0.max(it.0), most.1.max(it.1)));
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

impl Arranged {
    /// The width and height of a node's card or icon.
    pub(super) fn extent(&self, node: usize) -> (f64, f64) {
        let card = self.cards.get(node).copied().flatten();
        card.map_or((self.icon, self.icon), |size| (size.width, size.height))
    }

    /// Where links meet a node.
    pub(super) fn hub(&self, node: usize) -> Point {
        let (card, middle) = (self.cards.get(node).copied().flatten(), self.points[node]);
        card.map_or(middle, |size| size.hub(middle))
    }

    /// Pushes apart what is closer than `gap`, and says whether all found room.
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

    /// Moves two nodes the shorter way until they are `gap` apart, and says whether that was needed.
    fn push_apart(&mut self, a: usize, b: usize, gap: f64) -> bool {
        let (from, to, (one, other)) = (self.points[a], self.points[b], (self.extent(a), self.extent(b)));
        let across = f64::midpoint(one.0, other.0) + gap - (to.x - from.x).abs();
        // Chips are lower than wide.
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
