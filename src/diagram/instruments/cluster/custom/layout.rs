//! Positions the nodes listed in a lesson's `seats` option, and their state rows. The layout does not depend
//! on any text, so nothing moves during a run.

use std::f64::consts::TAU;

use lightcone_engine::base::NodeId;

use crate::instruments::NARROW;
use crate::shape::Point;

/// Maximum radius of a node's disc, in pixels.
const MAX_RADIUS: f64 = 72.0;
/// Height of a state row, in disc radii.
pub(super) const ROW: f64 = 0.8;
/// Width of the state rows beside a node, in disc radii.
const BESIDE: f64 = 4.6;
/// Space that a node and its tag need above the node's centre, in disc radii.
const ABOVE: f64 = 1.75;
/// Space that a node needs below its centre, in disc radii.
const BELOW: f64 = 1.4;

/// The side of a node on which its state rows are drawn.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Side {
    Left,
    Right,
    Above,
    Below,
}

pub(super) struct Layout {
    /// The centre of each disc, indexed by node.
    pub points: Vec<Point>,
    pub sides: Vec<Side>,
    pub radius: f64,
    /// The maximum width of a state row below a node, in pixels.
    pub width_below: f64,
}

/// An intermediate `Layout`. Its per-node vectors follow the order in which the lesson lists the nodes (the
/// `seats` option), and are not yet indexed by node ID.
type Plan = Layout;

/// Returns `count` evenly spaced positions, at most `pitch` apart and centred between `from` and `to`.
fn spread(count: usize, (from, to): (f64, f64), pitch: f64) -> impl Iterator<Item = f64> {
    let gaps = count.saturating_sub(1) as f64;
    let pitch = pitch.min((to - from) / gaps.max(1.0));
    (0..count).map(move |nth| (from + to) / 2.0 + pitch * (nth as f64 - gaps / 2.0))
}

impl Layout {
    /// Arranges groups of nodes, preferring the arrangement that makes the discs largest.
    ///
    /// `nodes` is the total number of nodes and `rows` the number of state rows per node. With `is_level`,
    /// the groups are always side by side.
    pub(super) fn new(
        groups: &[Vec<NodeId>],
        nodes: usize,
        rows: usize,
        size: (f64, f64),
        is_level: bool,
    ) -> Self {
        let (sizes, rows) = (Vec::from_iter(groups.iter().map(Vec::len)), ROW * rows as f64);
        let plan = match sizes[..] {
            [count] if count > 2 => ring(count, rows, size),
            [count] => straight(&vec![1; count], rows, size),
            _ if is_level => in_columns(&sizes, rows, size),
            _ => straight(&sizes, rows, size),
        };
        let (mut points, mut sides) = (vec![Point::default(); nodes], vec![Side::Below; nodes]);
        for (nth, node) in groups.iter().flatten().enumerate() {
            (points[node.index()], sides[node.index()]) = (plan.points[nth], plan.sides[nth]);
        }
        Self { points, sides, ..plan }
    }
}

fn straight(sizes: &[usize], rows: f64, size: (f64, f64)) -> Plan {
    let (across, down) = (in_columns(sizes, rows, size), in_rows(sizes, rows, size));
    // A middle column has the state below each node, which leaves a long one with tiny discs.
    if sizes.len() == 3 && sizes[1] > 4 {
        return down;
    }
    // A wide stage changes height between a beat and its step, and that must not change the orientation.
    if size.0 >= NARROW.max(size.1) || 1.15 * across.radius >= down.radius { across } else { down }
}

/// Lays out each group of nodes as a column. `sizes` gives the number of nodes in each group. A node's state
/// is normally shown below it. If the first or last column has several nodes, their state goes on the
/// column's outer side.
fn in_columns(sizes: &[usize], rows: f64, (width, height): (f64, f64)) -> Plan {
    let last = sizes.len() - 1;
    let side = |index: usize| match index {
        _ if sizes[index] == 1 || rows == 0.0 => Side::Below,
        0 => Side::Left,
        _ if index == last => Side::Right,
        _ => Side::Below,
    };
    let margin = |index| if side(index) == Side::Below { 2.2 } else { 1.3 + BESIDE };
    let below = |index| if side(index) == Side::Below { BELOW + rows } else { BELOW };
    let tallest = (0..=last).map(|it| sizes[it] as f64 * (ABOVE + below(it))).fold(0.0, f64::max);
    let gap = if last == 1 { 7.0 } else { 5.2 };
    let radius =
        (width / (gap * last as f64 + margin(0) + margin(last))).min(height / tallest).min(MAX_RADIUS);
    let columns: Vec<f64> =
        spread(sizes.len(), (margin(0) * radius, width - margin(last) * radius), 11.0 * radius).collect();
    let (mut points, mut sides) = (Vec::new(), Vec::new());
    for (index, x) in columns.iter().enumerate() {
        let ends = (ABOVE * radius, height - below(index) * radius);
        // Align single nodes with the centre of the other columns, as far as their rows allow.
        let level = if sizes.iter().any(|size| *size > 1) { height / 2.0 } else { (ends.0 + ends.1) / 2.0 };
        let y = |y: f64| if sizes[index] == 1 { level.min(ends.1) } else { y };
        points.extend(spread(sizes[index], ends, 6.0 * radius).map(|own| Point::new(*x, y(own))));
        sides.resize(points.len(), side(index));
    }
    let pitch = columns.get(1).map_or(width, |second| second - columns[0]);
    Plan { points, sides, radius, width_below: (0.95 * pitch).min(7.0 * radius) }
}

/// Arranges the groups from top to bottom. A node that is alone in its group has its state rows on its right.
fn in_rows(sizes: &[usize], rows: f64, (width, height): (f64, f64)) -> Plan {
    let (last, max) = (sizes.len() - 1, sizes.iter().copied().max().unwrap_or(1) as f64);
    let below = |index: usize| if sizes[index] == 1 { BELOW.max(rows / 2.0) } else { BELOW + rows };
    let needed = (0..=last).map(|index| ABOVE + below(index)).sum::<f64>() + 1.3 * last as f64;
    let radius = (width / (3.3 * max).max(4.0 + BESIDE)).min(height / needed).min(MAX_RADIUS);
    let gap = ((height - needed * radius) / last.max(1) as f64).min(4.0 * radius);
    let (mut points, mut sides) = (Vec::new(), Vec::new());
    let mut y = (height - needed * radius - gap * last as f64) / 2.0;
    let middle = if max == 1.0 && rows > 0.0 { (width - BESIDE * radius) / 2.0 } else { width / 2.0 };
    for (index, &count) in sizes.iter().enumerate() {
        y += ABOVE * radius;
        let reach = width / 2.0 - width / (2.0 * max).max(5.0);
        points.extend(spread(count, (middle - reach, middle + reach), width / 2.0).map(|x| Point::new(x, y)));
        sides.resize(points.len(), if count == 1 { Side::Right } else { Side::Below });
        y += (below(index) + 1.3) * radius + gap;
    }
    Plan { points, sides, radius, width_below: width / max - 6.0 }
}

/// Arranges the nodes in a ring, starting at the top. State rows go outside the ring if the picture is wide
/// enough.
fn ring(count: usize, rows: f64, (width, height): (f64, f64)) -> Plan {
    // A triangle needs its width for the messages on its base.
    let is_wide = width > 1.3 * height && rows > if count == 3 { ROW } else { 0.0 };
    let (margin, below) = if is_wide { (1.3 + BESIDE, BELOW) } else { (1.7, BELOW + rows) };
    // A narrow picture has little space beside the top node, so a single row goes above it.
    let is_above = width <= 1.3 * height && rows == ROW;
    let above = ABOVE + if is_above { ROW } else { 0.0 };
    let turns = || (0..count).map(|nth| libm::sincos(TAU * nth as f64 / count as f64));
    let (widest, lowest) =
        turns().fold((0.0, 0.0), |(x, y), (sin, cos)| (sin.max(x), f64::max(y, 1.0 - cos)));
    let between = 1.2 + 1.05 * count as f64 + if is_wide || count < 5 { 0.0 } else { rows };
    let radius = (width / (2.0 * margin + 4.0 + 0.7 * count as f64))
        .min(height / (above + below + between))
        .min(MAX_RADIUS);
    let down = ((height - (above + below) * radius) / lowest).min(0.6 * width);
    let across = ((width / 2.0 - margin * radius) / widest).min(if count == 3 { 3.0 } else { 2.0 } * down);
    let top = (height - lowest * down + (above - below) * radius) / 2.0;
    let side = |(nth, (sin, _)): (usize, (f64, f64))| match is_wide {
        true if sin < -0.1 => Side::Left,
        false if nth > 0 => Side::Below,
        _ if is_above => Side::Above,
        _ => Side::Right,
    };
    Plan {
        points: turns()
            .map(|(sin, cos)| Point::new(width / 2.0 + across * sin, top + down * (1.0 - cos)))
            .collect(),
        sides: turns().enumerate().map(side).collect(),
        radius,
        width_below: if count == 3 { 0.48 } else { 0.33 } * width,
    }
}
