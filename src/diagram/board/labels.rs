//! Positions the labels, timestamps and explanatory tags of a board's markers. Each takes the nearest
//! position that covers no marker, arrowhead or other text.

use super::clocks::Clocks;
use super::text::{Lines, boxed};
use super::{BoardView, Lanes, MoveEffect, Origin, bands};
use crate::kit::chip;
use crate::shape::{Figure, Font, Point, Rect, Shape, Style};
use crate::theme::{Colour, Tone, lane_tone};

/// Distance from a marker's centre to the nearest label position, in pixels.
const REACH: f64 = 14.0;
/// Maximum distance in pixels between a marker and its label before a leader line joins them.
const MAX_WITHOUT_LEADER: f64 = 21.0;
/// Cell size, in pixels, of the grid that records where lines run.
const CELL: f64 = 6.0;
/// Placement penalty for each line that a label covers beyond the first, which may be the label's own arrow.
const COVERED_LINE_COST: f64 = 40.0;
/// Placement penalty for a tag that covers the lane of another node, which it would seem to describe.
const OTHER_LANE_COST: f64 = 80.0;
/// The maximum number of lanes between which a tag fits on a phone.
const MAX_SPACIOUS_LANES: usize = 3;
const PADDING: (f64, f64) = (12.0, 6.0);

enum Content {
    Boxed(&'static str, Lines, Style, Tone),
    Stamp(String),
}

/// A label for one marker in the diagram. The marker stands for a node's start-up, a played move or an
/// undelivered message.
pub(super) struct Label {
    pub(super) at: Origin,
    content: Content,
}

impl Label {
    pub(super) fn all(view: &BoardView, lanes: Lanes, clocks: &Clocks) -> Vec<Self> {
        let stamp = |at| clocks.stamp(at, view.stamps).map(|text| Self { at, content: Content::Stamp(text) });
        let starts = (0..view.cards.len()).filter(|lane| clocks.has_start(*lane));
        let mut all = Vec::from_iter(starts.filter_map(|lane| stamp(Origin { lane, moves: 0 })));
        let width = if lanes.is_vertical { lanes.breadth - 2.0 * PADDING.0 } else { 300.0 };
        let wrapped = |text: &str| {
            let two_lines = Font::Bold.width(text) / 2.0 + 34.0;
            let max = match (lanes.is_vertical, lanes.count) {
                (false, _) => two_lines.clamp(120.0, 300.0),
                // A tag that fits between two lanes need not cover another node's.
                (true, MAX_SPACIOUS_LANES) => two_lines.max(lanes.gap - 2.0 * REACH - PADDING.0).min(width),
                (true, _) => width,
            };
            Lines::new(text, Font::Bold, max, 3)
        };
        for (moves, column) in (1..).zip(&view.columns) {
            let at = Origin { lane: column.lane, moves };
            let (ground, ink) = match column.effect {
                MoveEffect::Delivery(sent) => {
                    (chip::filled(lane_tone(sent.origin.lane)), Tone::Stage(Colour::OnFill))
                }
                MoveEffect::Copy(sent) => (chip::hollow(lane_tone(sent.origin.lane)), Tone::Ink),
                MoveEffect::Loss(_) => (chip::hollow(Tone::Dim).dashed(&[4.0, 3.0]), Tone::Dim),
                MoveEffect::Timer | MoveEffect::Restart | MoveEffect::Script => {
                    (chip::hollow(Tone::Dim), Tone::Ink)
                }
            };
            let lines = Lines::new(&column.label, Font::Bold, width, 1);
            all.push(Self { at, content: Content::Boxed("chip", lines, ground, ink) });
            all.extend(stamp(at).filter(|_| column.effect.is_event()));
            // A note about a rejected request may describe the failure itself, so notes are green only if the
            // outcome is good.
            let note = if view.good.is_some() { Tone::Stage(Colour::Green) } else { Tone::Dim };
            let tags = [("cause", &column.cause, Tone::Lost), ("note", &column.note, note)];
            for (class, text, tone) in tags.into_iter().filter(|(_, text, _)| !text.is_empty()) {
                let content =
                    Content::Boxed(class, wrapped(text), Style::fill(tone), Tone::Stage(Colour::OnLine));
                all.push(Self { at, content });
            }
        }
        for (moves, it) in (view.columns.len() + 1..).zip(&view.withheld) {
            let content =
                Content::Boxed("withheld", wrapped(&it.label), chip::hollow(Tone::Lost), Tone::Lost);
            all.push(Self { at: Origin { lane: it.lane, moves }, content });
        }
        all
    }

    /// Creates the label of a state band. The label has the band's colour, so that it can also be placed
    /// beside the band.
    pub(super) fn of_band(band: &super::Band) -> Self {
        let tone = if band.is_down { Tone::Dim } else { lane_tone(band.lane) };
        let content = Content::Boxed(
            "band-text",
            bands::lines(band),
            Style::fill(Tone::Panel).edged(tone, 1.0),
            Tone::Ink,
        );
        Self { at: Origin { lane: band.lane, moves: band.from }, content }
    }

    pub(super) fn size(&self) -> (f64, f64) {
        match &self.content {
            Content::Boxed(_, lines, ..) => (lines.size().0 + PADDING.0, lines.size().1 + PADDING.1),
            Content::Stamp(text) => Font::Cells.extent(text),
        }
    }

    /// Returns whether the label is a boxed explanation (tag), such as the cause of a failure, rather than a
    /// move's name or a timestamp.
    pub(super) fn is_tag(&self) -> bool {
        matches!(self.content, Content::Boxed(class, ..) if class != "chip")
    }

    pub(super) fn figure(&self, rect: Rect) -> Figure {
        match &self.content {
            Content::Stamp(text) => chip::figure(text, Font::Cells, lane_tone(self.at.lane), rect.middle()),
            Content::Boxed(class, lines, ground, ink) => {
                let mut figure = Figure::new(class, "", Tone::Ink).with(boxed(rect, 7.0), *ground);
                figure.shapes.extend(lines.shapes(rect.middle(), *ink));
                figure
            }
        }
    }
}

/// The obstacles that labels must avoid.
#[derive(Clone)]
pub(super) struct Obstacles {
    lanes: Lanes,
    size: (f64, f64),
    marks: Vec<Point>,
    /// The areas that no label may cover.
    pub(super) taken: Vec<Rect>,
    placed: Vec<(Origin, Rect)>,
    /// A row-major grid of bit masks, with one bit for each line that crosses the cell. Bits are reused after
    /// 32 lines.
    cells: Vec<Vec<u32>>,
    lines: u32,
    /// The leader lines from markers to distant labels.
    pub(super) leader_lines: Vec<Figure>,
}

impl Obstacles {
    pub(super) fn new(lanes: Lanes, length: f64, marks: Vec<Point>) -> Self {
        let Point { x: width, y: height } = lanes.at(length, lanes.breadth);
        let taken = marks.iter().map(|at| Rect::around(*at, (23.0, 23.0))).collect();
        let cells = vec![vec![0; cell(width) + 1]; cell(height) + 1];
        Self {
            lanes,
            size: (width, height),
            marks,
            taken,
            placed: Vec::new(),
            cells,
            lines: 0,
            leader_lines: Vec::new(),
        }
    }

    /// Adds a polyline that labels should avoid if possible.
    pub(super) fn add_line(&mut self, way: &[Point]) {
        self.lines += 1;
        for at in way.windows(2).flat_map(|ends| steps(ends[0], ends[1])) {
            if let Some(own) = self.cells.get_mut(cell(at.y)).and_then(|row| row.get_mut(cell(at.x))) {
                *own |= 1 << (self.lines % 32);
            }
        }
    }

    /// Returns the penalty for the lines that a label in `rect` would cover.
    fn covered(&self, rect: Rect) -> f64 {
        let rows = self.cells.iter().take(cell(rect.bottom()) + 1).skip(cell(rect.y));
        let cells = rows.filter_map(|row| row.get(cell(rect.x)..=cell(rect.right()))).flatten();
        let (count, lines) =
            cells.fold((0, 0), |(count, all), own| (count + u32::from(*own != 0), all | own));
        2.0 * f64::from(count) + COVERED_LINE_COST * f64::from(u32::count_ones(lines).saturating_sub(1))
    }

    /// Returns whether `rect` covers any lane except `own`.
    fn covers_other_lane(&self, rect: Rect, own: usize) -> bool {
        let [from, to] = [Point::new(rect.x, rect.y), Point::new(rect.right(), rect.bottom())]
            .map(|at| self.lanes.turn(at).y);
        (0..self.lanes.count).any(|lane| lane != own && (from..=to).contains(&self.lanes.across(lane)))
    }

    /// Finds and reserves a rectangle for `label` near `mark`. Returns `None` if no nearby position is free.
    pub(super) fn place(&mut self, label: &Label, mark: Point) -> Option<Rect> {
        let (width, height) = label.size();
        let around = Rect::around(mark, (2.0 * width + 340.0, 2.0 * height + 460.0));
        let taken = Vec::from_iter(self.taken.iter().copied().filter(|it| it.overlaps(around)));
        let own = Vec::from_iter(self.placed.iter().filter(|it| it.0 == label.at).map(|it| it.1));
        let beside = [-6.0, REACH, 26.0, 50.0, 90.0, 140.0].map(|by| width / 2.0 + by);
        let above = (0..17).map(|nth| height / 2.0 + REACH + 12.0 * f64::from(nth));
        let drift = if self.lanes.is_vertical { 0.4 } else { 0.15 };
        let (mut best, mut min) = (None, f64::MAX);
        for y in [0.0, 6.0, height / 2.0 + 3.0].into_iter().chain(above).flat_map(|by| [-by, by]).skip(1) {
            for x in [0.0, width / 4.0].into_iter().chain(beside).flat_map(|by| [by, -by]).skip(1) {
                let middle = mark.moved(x, y).inside((width + 8.0, height + 8.0), self.size);
                let [rect, padded, wide] =
                    [0.0, 4.0, 12.0].map(|by| Rect::around(middle, (width + by, height + by)));
                let gap = mark.distance(rect.nearest(mark));
                let is_stacked = own.iter().any(|it| it.overlap_area(wide) > 90.0);
                let off = self.lanes.turn(middle.moved(-mark.x, -mark.y));
                let mut cost = drift * off.x.abs() + if is_stacked { (gap + REACH) / 2.0 } else { gap };
                if cost >= min || taken.iter().any(|it| it.overlaps(padded)) {
                    continue;
                }
                let is_ambiguous =
                    self.marks.iter().any(|it| *it != mark && it.distance(rect.nearest(*it)) < gap + 3.0);
                let is_tied = !is_stacked && (gap > MAX_WITHOUT_LEADER || is_ambiguous);
                let is_on_lane = off.y.abs() < self.lanes.turn(Point::new(width, height)).y / 2.0;
                cost += self.covered(rect) + 12.0 * (f64::from(is_ambiguous) + f64::from(is_on_lane));
                if label.is_tag()
                    && self.lanes.count <= MAX_SPACIOUS_LANES
                    && self.covers_other_lane(rect, label.at.lane)
                {
                    cost += OTHER_LANE_COST;
                }
                if is_tied && cost < min {
                    let is_hidden = |at: &Point| taken.iter().any(|it| it.nearest(*at) == *at);
                    cost += 6.0 * steps(mark, rect.nearest(mark)).skip(3).filter(is_hidden).count() as f64;
                }
                if cost < min {
                    (best, min) = (Some((rect, is_tied)), cost);
                }
            }
        }
        let (rect, is_tied) = best?;
        if is_tied {
            let end = rect.nearest(mark).toward(rect.middle(), 0.1);
            self.add_line(&[mark, end]);
            self.leader_lines.push(
                Figure::new("tie", "", Tone::Ink).with(Shape::Line(mark, end), Style::line(Tone::Dim, 1.0)),
            );
        }
        self.taken.push(rect);
        self.placed.push((label.at, rect));
        Some(rect)
    }
}

fn cell(pixels: f64) -> usize {
    (pixels / CELL) as usize
}

/// Returns points along a line segment, at most one grid cell apart.
fn steps(from: Point, to: Point) -> impl Iterator<Item = Point> {
    let count = cell(from.distance(to)) + 1;
    (0..=count).map(move |nth| from.toward(to, nth as f64 / count as f64))
}
