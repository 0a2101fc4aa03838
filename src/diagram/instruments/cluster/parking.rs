//! Positions a stationary message chip on its own link, clear of text, nodes and other chips. A chip that
//! does not fit there is labelled with its sender.

use lightcone_engine::base::NodeId;
use lightcone_words::say;

use super::board::ClusterBuilder;
use super::chip::{Chip, State};
use super::detour;
use crate::instruments::Rect;
use crate::network::large::Pipe;
use crate::shape::{Font, Point};

/// Number of candidate positions on each side of a chip's preferred position, both along and across its link.
const STEPS: i32 = 28;
/// Number of straight segments that approximate a curved link.
const PIECES: u32 = 12;

// Penalties, expressed as a distance from the preferred position in disc radii.
const SMALLER_FONT: f64 = 2.0;
const TOUCHES_OTHER_PIPE: f64 = 1.6;
const NAMED: f64 = 12.0;
const OUT_OF_ORDER: f64 = 20.0;
const COVERS: f64 = 40.0;

/// The preferred position of a message chip, ignoring obstacles.
#[derive(Clone, Copy)]
pub(super) struct PreferredPosition {
    /// The distance from the sender, as a fraction of the link's length.
    pub share: f64,
    /// The distance above the link's centre line, in pixels.
    pub above: f64,
}

/// The occupied areas of a picture, used to position stationary message chips.
pub(super) struct ChipPlacer {
    /// The areas of text and chips, which must not be covered.
    taken: Vec<Rect>,
    /// The areas of message labels (chips) that stopped part-way along their route. They are not obstacles
    /// when other chips are routed, just as moving chips are not.
    stopped: Vec<Rect>,
    /// The areas of discs, tags and barriers, which a chip may partly cover if space is short.
    avoided: Vec<Rect>,
    /// The end nodes and the centre line of each link.
    lines: Vec<([NodeId; 2], Vec<Point>)>,
    /// For each placed chip: its sender and receiver, and its preferred and actual positions as fractions of
    /// the link.
    parked: Vec<((NodeId, NodeId), f64, f64)>,
}

impl ChipPlacer {
    pub(super) fn new(board: &ClusterBuilder<'_>) -> Self {
        let radius = board.radius;
        let mut avoided = Vec::from_iter(board.pen.boxes().filter(|it| it.height < 1.2 * radius));
        for card in board.cards() {
            avoided.extend(detour::disc(board.beside(card.node, 0.0, 0.0), 1.12 * radius));
        }
        let mut lines = Vec::new();
        for pipe in &board.pipes {
            if board.is_cut(pipe.nodes.0, pipe.nodes.1) {
                let wall =
                    |side: f64| Rect::around(pipe.point(0.5, side * radius), (0.4 * radius, 0.4 * radius));
                avoided.extend([-0.4, 0.0, 0.4].map(wall));
            }
            let pieces = if pipe.bow == 0.0 { 1 } else { PIECES };
            let inner = (0..=pieces).map(|nth| pipe.point(f64::from(nth) / f64::from(pieces), 0.0));
            let line = [pipe.hubs.0].into_iter().chain(inner).chain([pipe.hubs.1]);
            lines.push((pipe.nodes.into(), line.collect()));
        }
        Self {
            taken: board.pen.text_boxes().collect(),
            stopped: Vec::new(),
            avoided,
            lines,
            parked: Vec::new(),
        }
    }

    /// Returns the areas that a chip on the link `pipe` must not cover.
    pub(super) fn obstacles(&self, board: &ClusterBuilder<'_>, pipe: &Pipe) -> Vec<Rect> {
        let others = board.cards().into_iter().filter(|it| ![pipe.nodes.0, pipe.nodes.1].contains(&it.node));
        let discs = others.flat_map(|it| detour::disc(board.beside(it.node, 0.0, 0.0), 1.08 * board.radius));
        discs.chain(self.taken.iter().copied()).collect()
    }

    /// Reserves the current position of a message's label (chip), provided that the chip lies on its own link
    /// and covers nothing. Returns `true` on success.
    pub(super) fn try_keep_position(&mut self, pipe: &Pipe, chip: &Chip) -> bool {
        let area = Rect::around(chip.at, chip.extent());
        let is_free = !self.taken.iter().chain(&self.stopped).any(|other| other.overlaps(area));
        let stays = is_free && self.pipe_proximity(pipe, area, 2.0).0;
        self.stopped.extend(stays.then_some(area));
        stays
    }

    /// Finds and reserves the best position for a chip. Returns the placed chip and its position as a
    /// fraction of the link.
    pub(super) fn park(
        &mut self,
        board: &ClusterBuilder<'_>,
        pipe: &Pipe,
        chip: &Chip,
        wanted: PreferredPosition,
    ) -> (Chip, f64) {
        let (radius, obstacles) =
            (board.radius, [self.obstacles(board, pipe), self.stopped.clone()].concat());
        let small = Chip { font: Font::bold(0.85 * chip.font.size()), ..chip.clone() };
        let mut named = small.clone();
        let from = board.input.trace().shown_name(pipe.nodes.0);
        named.style.text = say!("protocol.sent-by", from, what = chip.style.text);
        // An in-flight message's position shows its progress, so sliding it along the link costs more.
        let slide = pipe.length() / radius * if chip.state == State::Arrived { 0.6 } else { 1.5 };
        let end = if wanted.share < 0.5 && board.blocks(pipe.nodes.0, pipe.nodes.1) { 0.5 } else { 1.0 };
        // Try the nearest positions first, so that most others are ruled out by distance alone.
        let steps =
            || (0..=STEPS).flat_map(|nth| [nth, -nth]).skip(1).map(|nth| f64::from(nth) / f64::from(STEPS));
        let mut best = (f64::INFINITY, chip.clone(), wanted.share);
        for (mut chip, min) in [(chip.clone(), 0.0), (small, SMALLER_FONT), (named, NAMED)] {
            let extent = chip.extent();
            for (aside, along) in steps().flat_map(|aside| steps().map(move |along| (2.5 * aside, along))) {
                let share = wanted.share + along;
                let mut cost = min + slide * along.abs() + 4.0 * aside.abs();
                if cost >= best.0 || !(0.0..=end).contains(&share) {
                    continue;
                }
                chip.at =
                    board.inside(pipe.point(share, wanted.above + aside * radius), chip.with_badge(extent));
                chip.direction = pipe.heading(share);
                let parts = chip.parts(extent);
                let (is_on_own, touches_other) = self.pipe_proximity(pipe, parts[0], pipe.half_width);
                if !is_on_own && min < NAMED {
                    continue;
                }
                let [covered, grazed] = [&obstacles, &self.avoided].map(|all| {
                    let areas = all.iter().flat_map(|other| parts.map(|part| part.overlap_area(*other)));
                    areas.sum::<f64>() / (radius * radius)
                });
                let is_swapped = self.parked.iter().any(|&(nodes, other, got)| {
                    nodes == pipe.nodes && (wanted.share - other) * (share - got) < 0.0
                });
                cost += COVERS * (f64::from(covered > 0.0) + 2.0 * covered + 0.4 * grazed)
                    + TOUCHES_OTHER_PIPE * f64::from(touches_other)
                    + OUT_OF_ORDER * f64::from(is_swapped);
                if cost < best.0 {
                    best = (cost, chip.clone(), share);
                }
            }
        }
        let (_, chip, share) = best;
        self.taken.extend(chip.parts(chip.extent()));
        self.parked.push((pipe.nodes, wanted.share, share));
        (chip, share)
    }

    /// Checks how close `area` is to the drawn links. The first flag is set if it clearly belongs to the link
    /// `pipe`, being nearer to it than to any other by `margin` pixels. The second is set if it touches
    /// another link.
    fn pipe_proximity(&self, pipe: &Pipe, area: Rect, margin: f64) -> (bool, bool) {
        let at = area.middle();
        // For the chip's own link and for the others: the minimum distance from the box's centre and from its
        // edge.
        let (mut own, mut other) = ((f64::INFINITY, f64::INFINITY), (f64::INFINITY, f64::INFINITY));
        for (ends, line) in &self.lines {
            let is_own = ends.contains(&pipe.nodes.0) && ends.contains(&pipe.nodes.1);
            let min = if is_own { &mut own } else { &mut other };
            for piece in line.windows(2) {
                let foot = nearest(piece[0], piece[1], at);
                *min = (min.0.min(foot.distance(at)), min.1.min(foot.distance(area.nearest(foot))));
            }
        }
        let is_nearest = own.0 + margin < other.0;
        (
            is_nearest && (own.1 < pipe.half_width - 0.6 * margin || 2.5 * own.0 < other.0),
            other.1 < pipe.half_width,
        )
    }
}

/// Returns the point on the segment between `from` and `to` that is closest to `at`.
fn nearest(from: Point, to: Point, at: Point) -> Point {
    let way = from.direction(to);
    let far = ((at.x - from.x) * way.x + (at.y - from.y) * way.y).max(0.0).min(from.distance(to));
    from.moved(far * way.x, far * way.y)
}
