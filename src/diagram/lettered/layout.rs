//! The sizes of a diagram, and the pixels of its lanes and events. *Along* is the direction of time, *across* the other.

use lightcone_analysis::lettered::crossing;

use super::labels::Label;
use super::{Arrow, Axis, CutLine, End, Lettered, Position};
use crate::shape::{Font, Point, Rect};

/// In a narrower viewport time runs down, in pixels.
const MIN_ACROSS: f64 = 560.0;
/// How many free columns follow the last event on a grid.
const FREE_COLUMNS: f64 = 4.0;
/// How many columns of a grid share a wide viewport.
const COLUMNS_IN_SIGHT: f64 = 14.0;
/// How far beyond the viewport a scrolled diagram is drawn, in pixels.
const OVERSCAN: f64 = 900.0;
/// The least distance between two boxes, in pixels.
pub(super) const CLEARANCE: f64 = 6.0;
/// The widest name of a lane, in pixels.
const MAX_HEAD: f64 = 170.0;

/// The room for a diagram. One that needs more grows beyond it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Viewport {
    /// Width and height in pixels.
    pub size: (f64, f64),
    /// Whether time runs down.
    pub is_vertical: bool,
    /// How far it is scrolled along the lanes, if what is far out of sight may be left out.
    pub scroll: Option<f64>,
    /// The axis of an earlier layout, which keeps the columns still during a drag.
    pub axis: Option<Axis>,
}

impl Viewport {
    /// Time runs down if it is narrow.
    pub fn new(width: f64, height: f64) -> Self {
        Self { size: (width, height), is_vertical: width < MIN_ACROSS, scroll: None, axis: None }
    }
}

/// A diagram with its pixels.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Layout {
    /// What is shown.
    pub figure: Lettered,
    /// Whether time runs down.
    pub is_vertical: bool,
    /// The pixels of the columns.
    pub axis: Axis,
    /// The radius of an event.
    pub radius: f64,
    /// The box of each event's stamp, which its cells share equally. No two overlap.
    pub stamps: Vec<Option<Rect>>,
    pub(super) labels: Vec<Label>,
    /// The width and height of a stamp's cell.
    pub(super) cell: (f64, f64),
    /// Whether stamps stand on their lanes, for lack of room beside them.
    pub(super) is_stacked: bool,
    pub(super) first_lane: f64,
    pub(super) gap: f64,
    /// Where the lanes' names end, along.
    pub(super) start: f64,
    pub(super) length: f64,
    pub(super) breadth: f64,
    pub(super) scroll: f64,
    /// The stretch that is drawn, along.
    pub(super) drawn: (f64, f64),
}

impl Lettered {
    /// Lays it out.
    pub fn lay_out(self, viewport: &Viewport) -> Layout {
        let (is_vertical, (width, height)) = (viewport.is_vertical, viewport.size);
        let mut layout = Layout { figure: self, is_vertical, ..Layout::default() };
        let spacing = if is_vertical { layout.place_lanes_down(width) } else { layout.place_lanes(height) };
        let room = if is_vertical { height } else { width };
        layout.place_columns(room, spacing, viewport.axis.clone());
        layout.scroll = viewport.scroll.unwrap_or(0.0).clamp(0.0, layout.length - room);
        layout.drawn = match viewport.scroll {
            Some(_) => (layout.scroll - OVERSCAN, layout.scroll + room + OVERSCAN),
            None => (0.0, layout.length),
        };
        layout.place_labels();
        layout
    }
}

impl Layout {
    /// How many cells a stamp has at most. A grid keeps room for small vectors, so that the first stamp moves no lane.
    fn cells(&self) -> f64 {
        let reserved = if self.figure.has_grid { self.figure.lanes.len().min(3) } else { 0 };
        self.figure.events.iter().map(|dot| dot.stamp.len()).fold(reserved, usize::max) as f64
    }

    /// The width of a cell that holds the longest number, if that exceeds the usual width.
    fn cell_width(&self, usual: f64) -> f64 {
        let cells = self.figure.events.iter().flat_map(|dot| &dot.stamp);
        usual.max(cells.map(|cell| cell.text.chars().count()).max().unwrap_or(0) as f64 * 7.0 + 3.0)
    }

    /// Places horizontal lanes, and returns the least distance of a lane's events.
    fn place_lanes(&mut self, height: f64) -> f64 {
        let (lanes, cells) = (self.figure.lanes.len().max(1) as f64, self.cells());
        let is_roomy = height / lanes >= 135.0;
        self.radius = if is_roomy { 17.0 } else { 14.0 };
        let side = if is_roomy && cells <= 3.0 { 32.0 } else { 25.0 };
        self.cell = (self.cell_width(side), side + 2.0);
        let least = if cells > 0.0 { 2.0 * (self.radius + self.cell.1 + 2.0 * CLEARANCE) } else { 76.0 };
        self.gap = (height / lanes).clamp(least, 230.0);
        self.breadth = height.max(lanes * self.gap);
        self.first_lane = (self.breadth - (lanes - 1.0) * self.gap) / 2.0;
        self.start =
            16.0 + (0..self.figure.lanes.len()).map(|lane| self.head_size(lane).0).fold(0.0, f64::max);
        // Neighbours can put their stamps on opposite sides.
        (2.0 * self.radius + 20.0).max((cells * self.cell.0 + 2.0 * CLEARANCE) / 2.0)
    }

    /// The same for vertical lanes.
    fn place_lanes_down(&mut self, width: f64) -> f64 {
        let (lanes, cells) = (self.figure.lanes.len().max(1) as f64, self.cells());
        let share = (width / lanes).clamp(58.0, 260.0);
        self.radius = 14.0;
        let beside = (share - 2.0 * (self.radius + CLEARANCE)) / cells.max(1.0);
        self.is_stacked = cells > 0.0 && beside < self.cell_width(24.0);
        let room = if self.is_stacked { (share - CLEARANCE) / cells } else { beside };
        self.cell = (self.cell_width(room.clamp(18.0, 30.0)), 28.0);
        let stamp = cells * self.cell.0;
        self.gap = share.max(stamp + CLEARANCE);
        self.breadth = width.max(lanes * self.gap);
        let margin = (self.breadth - (lanes - 1.0) * self.gap) / 2.0;
        let needed = if self.is_stacked { 0.0 } else { self.radius + CLEARANCE + stamp };
        self.first_lane = margin - (needed - margin).max(0.0);
        self.start = 42.0;
        let is_stamped = self.figure.events.iter().any(|dot| !dot.stamp.is_empty());
        2.0 * self.radius + 16.0 + if self.is_stacked && is_stamped { self.cell.1 } else { 0.0 }
    }

    fn place_columns(&mut self, room: f64, spacing: f64, held: Option<Axis>) {
        let figure = &self.figure;
        let heads = figure.arrows.iter().map(|arrow| figure.position(arrow.to).at);
        let spans = figure.spans.iter().map(|span| span.columns.1);
        let last = heads.chain(spans).chain(figure.events.last().map(|dot| dot.at)).fold(0.0, f64::max);
        let (before, after) = if self.is_vertical { (38.0, 54.0) } else { (spacing + 4.0, spacing + 14.0) };
        let axis = |pitch: f64| Axis::new(figure, self.start + before, pitch, spacing);
        let fitted = || {
            let pitches = (13..=75).rev().map(|step| 2.0 * f64::from(step));
            pitches.map(axis).find(|axis| axis.pixel(last) + after <= room).unwrap_or_else(|| axis(26.0))
        };
        let is_labelled = figure.events.iter().any(|dot| !dot.label.is_empty())
            || figure.arrows.iter().any(|arrow| !arrow.label.is_empty());
        let grid_pitch = match self.is_vertical {
            true => spacing + if is_labelled { 26.0 } else { 0.0 },
            false => spacing.max(((room - self.start - before) / COLUMNS_IN_SIGHT).floor()),
        };
        self.axis = held.unwrap_or_else(|| if figure.has_grid { axis(grid_pitch) } else { fitted() });
        let end = match figure.has_grid {
            true => self.axis.pixel(last + FREE_COLUMNS),
            false => self.axis.pixel(last) + after,
        };
        self.length = room.max(end);
    }

    /// The width and height of the whole diagram.
    pub fn size(&self) -> (f64, f64) {
        let corner = self.turn(Point::new(self.length, self.breadth));
        (corner.x, corner.y)
    }

    /// From along and across to the screen's x and y, or back.
    pub(super) fn turn(&self, point: Point) -> Point {
        if self.is_vertical { Point::new(point.y, point.x) } else { point }
    }

    pub(super) fn on_lane(&self, lane: usize, along: f64) -> Point {
        self.turn(Point::new(along, self.first_lane + lane as f64 * self.gap))
    }

    /// The pixel of a position.
    pub fn point(&self, position: Position) -> Point {
        self.turn(Point::new(self.axis.pixel(position.at), self.first_lane + position.lane * self.gap))
    }

    /// The middle of an event.
    pub fn dot(&self, event: usize) -> Point {
        self.point(self.figure.position(End::Event(event)))
    }

    /// The box of one cell of an event's stamp.
    pub fn cell(&self, event: usize, cell: usize) -> Option<Rect> {
        let stamp = (*self.stamps.get(event)?)?;
        Some(Rect { x: stamp.x + cell as f64 * self.cell.0, width: self.cell.0, ..stamp })
    }

    /// The font in which an event's name fits inside it, if there is a name and it does.
    pub(super) fn name_font(&self, event: usize) -> Option<Font> {
        let name = &self.figure.events[event].name;
        let fits = |font: &Font| !name.is_empty() && font.width(name) <= 2.0 * self.radius - 6.0;
        [Font::bold(self.radius + 2.0), Font::Bold].into_iter().find(fits)
    }

    /// How far an arrow stays from the middle of its end.
    pub(super) fn reach(&self, end: End) -> f64 {
        match end {
            End::Event(event) if self.name_font(event).is_some() => self.radius,
            End::Event(_) => 0.6 * self.radius,
            End::Free(_) => 0.0,
        }
    }

    /// An arrow's tail, middle and head. A message to its own lane bends at the middle.
    pub fn course(&self, arrow: &Arrow) -> [Point; 3] {
        let [from, to] = [arrow.from, arrow.to].map(|end| self.figure.position(end));
        let (tail, head) = (self.point(from), self.point(to));
        let bend = self.turn(Point::new(0.0, if from.lane == to.lane { 0.3 * self.gap } else { 0.0 }));
        [tail, tail.toward(head, 0.5).moved(bend.x, bend.y), head]
    }

    /// Where a cut crosses each lane.
    pub fn crossings(&self, cut: &CutLine) -> Vec<Point> {
        let on_lane = |(lane, &count): (usize, &usize)| {
            let columns = self.figure.columns(lane);
            let pixel = |index: usize| columns.get(index).map(|&column| self.axis.pixel(column));
            let clearance = self.radius + 10.0;
            let earliest = count.checked_sub(1).and_then(pixel).map_or(0.0, |inside| inside + clearance);
            let latest = pixel(count).map_or(self.length, |outside| outside - clearance);
            let along = match cut.held {
                Some((held, at)) if held == lane => self.axis.pixel(at),
                _ => self.axis.pixel(crossing(&columns, count)).max(earliest).min(latest),
            };
            self.on_lane(lane, along.max(self.start + 12.0).min(self.length - 24.0))
        };
        cut.counts.iter().enumerate().map(on_lane).collect()
    }

    pub(super) fn head_font(&self, lane: usize) -> Font {
        if self.figure.lanes[lane].chars().count() <= 2 { Font::Large } else { Font::Value }
    }

    fn head_size(&self, lane: usize) -> (f64, f64) {
        let (height, widest) =
            if self.is_vertical { (36.0, 0.8 * self.gap) } else { (2.7 * self.radius, MAX_HEAD) };
        ((self.head_font(lane).width(&self.figure.lanes[lane]) + 18.0).min(widest).max(height), height)
    }

    /// The box of a lane's name, which stays in sight while the diagram scrolls.
    pub fn head(&self, lane: usize) -> Rect {
        let size = self.head_size(lane);
        let extent = if self.is_vertical { size.1 } else { size.0 };
        Rect::around(
            self.on_lane(lane, self.scroll + self.start - extent / 2.0).inside(size, self.size()),
            size,
        )
    }

    /// Whether any of the line between two points is in the stretch that is drawn.
    pub(super) fn is_drawn(&self, from: Point, to: Point) -> bool {
        let (from, to) = (self.turn(from).x, self.turn(to).x);
        from.max(to) >= self.drawn.0 && from.min(to) <= self.drawn.1
    }

    pub(super) fn drawn_events(&self) -> impl Iterator<Item = usize> {
        (0..self.figure.events.len()).filter(|&event| self.is_drawn(self.dot(event), self.dot(event)))
    }

    pub(super) fn drawn_arrows(&self) -> impl Iterator<Item = (&Arrow, [Point; 3])> {
        let arrows = self.figure.arrows.iter().map(|arrow| (arrow, self.course(arrow)));
        arrows.filter(|(_, [tail, _, head])| self.is_drawn(*tail, *head))
    }
}
