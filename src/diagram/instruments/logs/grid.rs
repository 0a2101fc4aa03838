//! The geometry of the `logs` instrument: its rows, columns and message arcs.

use std::ops::Range;

use lightcone_engine::base::NodeId;

use super::state::Cluster;
use crate::instruments::{Input, Rect};
use crate::shape::Point;

/// Height of a client's row, as a fraction of a server's.
const CLIENT_ROW_RATIO: f64 = 0.5;
const MIN_COLUMNS: usize = 3;

pub(super) struct Grid {
    pub is_narrow: bool,
    rows: Vec<(NodeId, Rect)>,
    /// The bounding box of all rows.
    pub area: Rect,
    /// The width of a row's header, which holds the icon, name and term.
    head: f64,
    /// The zero-based index of the first visible entry. Long logs show only their tail.
    pub first: usize,
    columns: usize,
    /// The width of a column, in pixels.
    pub pitch: f64,
    /// The width in pixels reserved at the right end of each row for an extra state value, which the `value`
    /// option selects.
    pub value: f64,
    /// The y coordinate of the legend's centre, or `None` if the legend does not fit.
    pub legend: Option<f64>,
}

impl Grid {
    pub(super) fn new(input: &Input<'_>, cluster: &Cluster<'_>) -> Self {
        let (width, height, is_narrow) = (input.view.width, input.view.height, input.is_narrow());
        let (gutter, head, top, min_pitch, max_pitch) = match is_narrow {
            true => (30.0, 124.0, 24.0, 15.5, 76.0),
            false => ((0.14 * width).min(128.0), (0.28 * width).clamp(200.0, 270.0), 36.0, 35.0, 200.0),
        };
        let shares =
            (cluster.servers.len() as f64 + CLIENT_ROW_RATIO * cluster.clients.len() as f64).max(1.0);
        let has_legend = (height - top - 60.0) / shares >= 48.0;
        let room = height - top - if has_legend { 60.0 } else { 36.0 };
        let (step, gap) = (
            (room / shares).clamp(0.0, if is_narrow { 92.0 } else { 132.0 }),
            if is_narrow || room / shares < 70.0 { 5.0 } else { 10.0 },
        );
        let (wide, mut y) =
            (width - gutter - if is_narrow { 4.0 } else { 14.0 }, top + (room - step * shares) / 2.0);
        let area = Rect::new(gutter, y, wide, step * shares - gap);
        let servers = cluster.servers.iter().map(|it| (it.card.node, step));
        let all: Vec<_> =
            servers.chain(cluster.clients.iter().map(|it| (it.node, CLIENT_ROW_RATIO * step))).collect();
        let nodes = input.nodes().into_iter().filter_map(|node| all.iter().copied().find(|it| it.0 == node));
        let rows = nodes.map(|(node, step)| {
            y += step;
            (node, Rect::new(gutter, y - step, wide, step - gap))
        });
        let has_value = cluster.servers.iter().any(|it| it.value.is_some());
        let is_single = cluster.single.is_some();
        let value = if has_value { wide * if is_single { 0.3 } else { 0.18 } } else { 0.0 };
        let room = (wide - head - if is_narrow { 10.0 } else { 18.0 } - value).max(min_pitch);
        // A Raft log needs an extra column for nextIndex.
        let spare = usize::from(cluster.servers.iter().any(|it| it.has_terms));
        let needed = if is_single { 1 } else { (cluster.longest() + spare).max(MIN_COLUMNS) };
        let columns = needed.min((room / min_pitch) as usize).max(1);
        Self {
            is_narrow,
            rows: rows.collect(),
            area,
            head,
            first: needed - columns,
            columns,
            pitch: (room / columns as f64).min(if is_single { 2.0 * max_pitch } else { max_pitch }),
            value,
            legend: has_legend.then_some(area.bottom() + 52.0),
        }
    }

    pub(super) fn rows(&self) -> &[(NodeId, Rect)] {
        &self.rows
    }

    pub(super) fn row(&self, node: NodeId) -> Option<Rect> {
        self.rows.iter().find(|(own, _)| *own == node).map(|(_, row)| *row)
    }

    pub(super) fn head(&self, row: Rect) -> Rect {
        Rect { width: self.head, ..row }
    }

    /// Returns the zero-based indices of the visible log entries.
    pub(super) fn visible_indices(&self) -> Range<usize> {
        self.first..self.first + self.columns
    }

    /// Returns the x coordinate of the left edge of a log index's column, clamped to the visible columns.
    pub(super) fn edge(&self, index: usize) -> f64 {
        self.area.x + self.head + 6.0 + self.pitch * index.saturating_sub(self.first).min(self.columns) as f64
    }

    pub(super) fn middle(&self, index: usize) -> f64 {
        self.edge(index.min(self.visible_indices().end - 1)) + self.pitch / 2.0
    }

    /// Returns the box of a log entry, leaving space below for the matchIndex and nextIndex markers.
    pub(super) fn cell(&self, row: Rect, index: usize) -> Rect {
        let (gap, above) = ((0.06 * self.pitch).clamp(1.0, 11.0), (0.11 * row.height).min(12.0));
        let below = (0.22 * row.height).clamp(9.0, 22.0);
        Rect::new(self.edge(index) + gap, row.y + above, self.pitch - 2.0 * gap, row.height - above - below)
    }

    /// Returns the Bézier control points of the arc that joins two rows on their left side.
    pub(super) fn arc(&self, from: Rect, to: Rect) -> [Point; 4] {
        let (from, to) = (Point::new(from.x, from.middle().y), Point::new(to.x, to.middle().y));
        let x = self.area.x * (0.4 - 0.6 * (from.distance(to) / self.area.height.max(1.0)).min(1.0));
        let bend = |share| Point::new(x, from.toward(to, share).y);
        [from, bend(1.0 / 3.0), bend(2.0 / 3.0), to]
    }
}
