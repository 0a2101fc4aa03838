//! Positions the lanes, events and labels of a message exchange.

use lightcone_engine::base::{Duration, EventId, NodeId, TrueTime};

use super::{End, Exchange, Message, SIMULTANEOUS, Viewport};
use crate::kit::arrow::before_end;
use crate::kit::label_placement::{LabelPlacer, LabelRequest, MISLEADING_COST, Obstacle, beside_arrow};
use crate::kit::lanes::Lanes;
use crate::shape::{Font, Hit, Point, Rect};
use crate::theme::{Colour, Tone};

/// Minimum distance in pixels between events at different times, so that each can be tapped separately.
/// Applies if the diagram can scroll.
const MIN_TAP_DISTANCE: f64 = 24.5;
/// Limits for retrying the layout when labels do not fit, as `(factor, maximum attempts)`. Each retry
/// multiplies the minimum distance between events by the factor.
const GROWTH: (f64, usize) = (1.15, 16);
/// Distance in pixels below which two event dots on one lane touch.
const DOT: f64 = 12.0;
/// Maximum size, in pixels, of one step between consecutive event times when events are spaced evenly
/// (`Spacing::Condensed`).
const STEP: f64 = 64.0;
/// How long pauses are drawn when events are spaced evenly, as `(threshold, length)`. A pause of at least
/// `threshold` times `Axis::unit` is drawn `length` times as long as a normal step.
const WAIT: (u64, f64) = (3, 1.6);
/// Margin between the end of the lanes and the edge of the picture, in pixels.
pub(super) const END_MARGIN: f64 = 22.0;
pub(super) const TICK_FONT: Font = Font::Small;
/// The fraction of the distance to the receiver's lane at which a lost message's arrow ends.
const LOST_AT: f64 = 0.68;
/// Candidate positions for a message's label, as fractions of its arrow's length, best first.
const ON_ARROW: [f64; 9] = [0.42, 0.3, 0.55, 0.68, 0.22, 0.78, 0.36, 0.62, 0.15];

/// A label and the time from which it is visible.
pub(super) struct Label<'a> {
    pub text: &'a str,
    pub font: Font,
    pub tone: Tone,
    pub since: TrueTime,
}

/// How event times are mapped to positions on the time axis.
#[derive(Clone, Copy)]
enum Spacing {
    /// Distances are proportional to elapsed time. The value is the minimum distance between consecutive
    /// event times, in pixels.
    Scaled(f64),
    /// Events are spaced evenly to fit the available space. The value is the minimum distance between
    /// consecutive event times, in pixels.
    Condensed(f64),
}

pub(super) struct Layout<'a> {
    pub exchange: &'a Exchange,
    pub lanes: Lanes,
    /// The picture's extent along the time axis, in pixels.
    pub length: f64,
    /// The time-axis position at which the lanes begin.
    pub start: f64,
    pub labels: Vec<(Label<'a>, Point)>,
    /// Each grid line's axis position, colour, label and label position (`None` if the label does not fit).
    pub ticks: Vec<(f64, Tone, &'a str, Option<Point>)>,
    /// The pixel positions of the break marks on the time axis. Each marks a long pause that is drawn
    /// shortened.
    pub breaks: Vec<f64>,
    /// The time scale in pixels per nanosecond.
    slope: f64,
    /// The times of the events and message losses, each with its position on the time axis in pixels.
    knots: Vec<(TrueTime, f64)>,
    field: LabelPlacer,
    is_complete: bool,
}

impl<'a> Layout<'a> {
    pub(super) fn fitting(exchange: &'a Exchange, viewport: Viewport) -> Self {
        let mut min = if viewport.can_scroll { MIN_TAP_DISTANCE } else { 0.0 };
        let mut layout = Self::new(exchange, viewport, Spacing::Scaled(min));
        let is_condensed = match viewport.can_scroll {
            true => viewport.is_vertical && !layout.is_within_span(),
            false => !layout.is_readable(),
        };
        let spacing = if is_condensed { Spacing::Condensed } else { Spacing::Scaled };
        if is_condensed {
            layout = Self::new(exchange, viewport, spacing(min));
        }
        for _ in 0..GROWTH.1 {
            if layout.is_complete || !viewport.can_scroll {
                break;
            }
            min *= GROWTH.0;
            layout = Self::new(exchange, viewport, spacing(min));
        }
        // A condensed axis is not to scale, so only the deadline's tick is meaningful.
        layout.place_ticks(|tone| !is_condensed || tone != Tone::Dim);
        layout
    }

    /// Returns whether the exchange fits the axis's time span, all labels are placed, and no two dots touch.
    fn is_readable(&self) -> bool {
        let dots = Vec::from_iter(self.exchange.events.iter().map(|event| self.dot(event.id)));
        let is_apart = |one: &Point| dots.iter().all(|other| one == other || one.distance(*other) >= DOT);
        self.is_complete && self.is_within_span() && dots.iter().all(is_apart)
    }

    fn is_within_span(&self) -> bool {
        let mut ends = self.knots.first().into_iter().zip(self.knots.last());
        ends.all(|(first, last)| last.0.since(first.0) <= self.exchange.axis.span)
    }

    fn new(exchange: &'a Exchange, viewport: Viewport, spacing: Spacing) -> Self {
        let Viewport { size, is_vertical, can_scroll } = viewport;
        let (room, breadth) = if is_vertical { (size.1, size.0) } else { size };
        let (start, before, after) = if is_vertical { (28.0, 16.0, 60.0) } else { (80.0, 36.0, 70.0) };
        let (axis, instants) = (&exchange.axis, Vec::from_iter(exchange.instants()));
        let (origin, usable) = (start + before, room - start - before - after);
        let least_slope = if can_scroll { MIN_TAP_DISTANCE / axis.unit.0 as f64 } else { 0.0 };
        let slope = (usable / axis.span.0 as f64).max(least_slope);
        let steps = |time: Duration| match time {
            _ if time < SIMULTANEOUS => 0.0,
            _ if time.0 < WAIT.0 * axis.unit.0 => 1.0,
            _ => WAIT.1,
        };
        let all_steps: f64 = instants.windows(2).map(|pair| steps(pair[1].since(pair[0]))).sum();
        let step = (usable / all_steps.max(1.0)).min(STEP);
        let (mut knots, mut breaks) = (Vec::<(TrueTime, f64)>::new(), Vec::new());
        for &at in &instants {
            let along = match (knots.last(), spacing) {
                (None, _) => origin,
                (Some(&(from, along)), _) if at.since(from) < SIMULTANEOUS => along,
                (Some(&(_, along)), Spacing::Scaled(min)) => {
                    (origin + slope * at.since(instants[0]).0 as f64).max(along + min)
                }
                (Some(&(from, along)), Spacing::Condensed(min)) => {
                    let steps = steps(at.since(from));
                    // A wait also needs space for the labels of a loss and its timeout.
                    let step = step.max(if steps > 1.0 { 2.0 * min } else { min });
                    breaks.extend((steps > 1.0).then_some(along + steps * step / 2.0));
                    along + steps * step
                }
            };
            knots.push((at, along));
        }
        let (count, margin) =
            (exchange.lanes.len(), if is_vertical { 40.0 } else { (0.14 * breadth).clamp(32.0, 70.0) });
        let gap = (breadth - 2.0 * margin) / (count.max(2) - 1) as f64;
        let mut layout = Self {
            exchange,
            lanes: Lanes { is_vertical, count, first: margin, gap, breadth },
            length: knots
                .last()
                .filter(|_| can_scroll)
                .map_or(room, |knot| room.max((knot.1 + after).floor())),
            start,
            labels: Vec::new(),
            ticks: Vec::new(),
            breaks,
            slope,
            knots,
            field: LabelPlacer::new(0.0, 0.0),
            is_complete: true,
        };
        layout.place_labels();
        layout
    }

    pub(super) fn along(&self, at: TrueTime) -> f64 {
        let (before, after) = self.knots.split_at(self.knots.partition_point(|knot| knot.0 <= at));
        let Some(&(from, start)) = before.last() else { return self.start };
        let slope = after.first().map_or(self.slope, |&(to, end)| (end - start) / to.since(from).0 as f64);
        start + slope * at.since(from).0 as f64
    }

    pub(super) fn lane(&self, node: NodeId) -> usize {
        self.exchange.lanes.iter().position(|lane| lane.0 == node).unwrap_or(0)
    }

    fn across(&self, node: NodeId) -> f64 {
        self.lanes.across(self.lane(node))
    }

    pub(super) fn dot(&self, id: EventId) -> Point {
        let event = self.exchange.event(id);
        self.lanes.at(self.along(event.at), self.across(event.node))
    }

    /// Returns the point at which a message's arrow ends.
    pub(super) fn tip(&self, message: &Message) -> Point {
        match message.end {
            End::Received(event) => self.dot(event),
            End::Lost(at, _) => {
                let from = self.across(self.exchange.event(message.sent).node);
                self.lanes.at(self.along(at), from + LOST_AT * (self.across(message.to) - from))
            }
        }
    }

    fn obstacles(&self) -> LabelPlacer {
        let (corner, names) = (
            self.lanes.at(self.length, self.lanes.breadth),
            self.lanes.at(self.start - 2.0, self.lanes.breadth),
        );
        let mut field = LabelPlacer::new(corner.x, corner.y);
        field.fill(Rect::between(Point::default(), names));
        self.exchange.events.iter().for_each(|event| field.block(self.dot(event.id), 4.0));
        for message in &self.exchange.messages {
            let (from, to) = (self.dot(message.sent), self.tip(message));
            field.add(Obstacle::Arrow(from, to, Some(Hit::Event(message.sent))));
            match message.received() {
                Some(_) => {
                    field.add(Obstacle::Head(Rect::around(before_end([from, from, to], 11.0), (9.0, 9.0))));
                }
                None => field.block(to, 9.0),
            }
        }
        field
    }

    /// Positions all labels, omitting those that do not fit. The most important notes are placed first: those
    /// about a failure, a defence taking effect, or collapsed events.
    fn place_labels(&mut self) {
        let exchange = self.exchange;
        self.field = self.obstacles();
        let (lost, received): (Vec<_>, Vec<_>) =
            exchange.messages.iter().partition(|message| message.received().is_none());
        let (decisive, others): (Vec<_>, Vec<_>) = exchange
            .notes
            .iter()
            .partition(|note| matches!(note.tone, Tone::Lost | Tone::Dim | Tone::Stage(Colour::Green)));
        for note in decisive.into_iter().chain(others) {
            let font = match note.tone {
                Tone::Lost if self.lanes.first > 45.0 => Font::Alarm,
                Tone::Ink => Font::Tag,
                _ => Font::Badge,
            };
            let event = exchange.event(note.event);
            let label = Label { text: &note.text, font, tone: note.tone, since: event.at };
            let is_above = match self.lanes.is_vertical {
                true => note.waited_since.is_some(),
                false => self.across(event.node) < self.lanes.breadth / 2.0,
            };
            let places = self.around(
                &label,
                self.dot(event.id),
                if is_above { -1.0 } else { 1.0 },
                if self.lanes.is_vertical { 13.0 } else { 8.0 },
            );
            self.place(label, &places, &[]);
        }
        for message in lost {
            self.place_chip(message);
            if let End::Lost(since, text) = &message.end {
                let label = Label { text, font: Font::Tag, tone: Tone::Lost, since: *since };
                let tip = self.tip(message);
                let beside = Point::new(tip.x + 13.0 + label.font.extent(text).0 / 2.0, tip.y);
                let places =
                    [vec![beside, beside.toward(tip, 2.0)], self.around(&label, tip, 1.0, 12.0)].concat();
                self.place(label, &places, &[]);
            }
        }
        received
            .into_iter()
            .filter(|message| !message.label.is_empty())
            .for_each(|message| self.place_chip(message));
    }

    fn place_chip(&mut self, message: &'a Message) {
        let since = self.exchange.event(message.sent).at;
        let label = Label { text: &message.label, font: Font::Chip, tone: message.tone, since };
        let (from, to) = (self.dot(message.sent), self.tip(message));
        let middle = from.toward(to, 0.5);
        let mut places = ON_ARROW.map(|share| from.toward(to, share)).to_vec();
        // A short arrow gets its chip beside it.
        let (width, height) = label.font.extent(label.text);
        let on_arrow = places.len();
        if self.lanes.is_vertical {
            places.extend(beside_arrow(from, to, (width, height)));
            places.extend(self.around(
                &label,
                middle,
                1.0,
                if message.received().is_some() { 7.0 } else { 12.0 },
            ));
        } else {
            if from.y > self.lanes.breadth - self.lanes.first - 1.0 {
                places.extend(self.around(&label, from, 1.0, 6.0).into_iter().take(3));
            }
            // A chip on another arrow would appear to label that arrow.
            let wish = LabelRequest { size: (width, height), ..LabelRequest::default() };
            let off = width / 2.0 + if message.received().is_some() { 7.0 } else { 12.0 };
            let is_clear =
                |at: &Point| self.field.overlap_cost(Rect::around(*at, wish.size), &wish) < MISLEADING_COST;
            places.extend([-off, off].map(|x| middle.moved(x, 0.0)).into_iter().filter(is_clear));
            // As a last resort, use the margin beyond an arrow end that is on an outer lane.
            for (lane, side) in [(0, -1.0), (self.lanes.count - 1, 1.0)] {
                let end = [from, to].into_iter().find(|end| (end.y - self.lanes.across(lane)).abs() < 1.0);
                places.extend(end.map(|end| end.moved(0.0, side * (6.0 + height / 2.0))));
            }
            // A chip above or below another send event would appear to label that event.
            let others = self.exchange.messages.iter().filter(|other| other.sent != message.sent);
            let sends = Vec::from_iter(
                others.map(|other| self.dot(other.sent).x).filter(|x| (x - from.x).abs() > 1.0),
            );
            let off_arrow = places.split_off(on_arrow);
            places.extend(off_arrow.into_iter().filter(|at| sends.iter().all(|x| (x - at.x).abs() >= DOT)));
            // If the chip would otherwise hide its arrow, avoid only the send events on the adjacent lanes.
            let own = [Hit::Event(message.sent)];
            if self
                .field
                .best(&LabelRequest { arrows: &own, ..wish }, &places)
                .is_none_or(|(_, cost)| cost >= MISLEADING_COST)
            {
                let dots = Vec::from_iter(self.exchange.messages.iter().map(|other| self.dot(other.sent)));
                let is_near = |dot: &Point, at: &Point| {
                    *dot != from && (dot.x - at.x).abs() < DOT && (dot.y - at.y).abs() < self.lanes.gap
                };
                let beside = [-off, off].map(|x| middle.moved(x, 0.0)).into_iter().filter(is_clear);
                places.extend(beside.filter(|at| !dots.iter().any(|dot| is_near(dot, at))));
            }
        }
        self.place(label, &places, &[Hit::Event(message.sent)]);
    }

    /// Returns candidate positions for `label` at least `clear` pixels above or below `at`, kept within the
    /// picture's width. `side` selects which come first: -1 for above, 1 for below.
    fn around(&self, label: &Label<'_>, at: Point, side: f64, clear: f64) -> Vec<Point> {
        let (width, height) = label.font.extent(label.text);
        let (near, right) = (clear + height / 2.0, self.lanes.at(self.length, self.lanes.breadth).x);
        let row = |down: f64| {
            [0.0, -0.42, 0.42].map(|shift| {
                Point::new(
                    (at.x + shift * width).min(right - width / 2.0 - 2.0).max(width / 2.0 + 2.0),
                    at.y + side * down,
                )
            })
        };
        [near, near + height + 3.0, -near, -near - height - 3.0].into_iter().flat_map(row).collect()
    }

    /// Positions the time-axis grid lines whose colour `is_wanted` accepts. Each line's text goes at
    /// whichever end of the line is free of other labels.
    fn place_ticks(&mut self, is_wanted: impl Fn(Tone) -> bool) {
        let exchange = self.exchange;
        let first = self.knots.first().map_or(TrueTime::ZERO, |knot| knot.0);
        for (time, text, tone) in exchange.axis.ticks.iter().filter(|tick| is_wanted(tick.2)) {
            let along = self.along(first + *time);
            if along < self.length - END_MARGIN {
                let extent = TICK_FONT.extent(text);
                let half = self.lanes.at(extent.0 / 2.0 + 3.0, extent.1 / 2.0 + 3.0);
                let edges =
                    [half.y, self.lanes.breadth - half.y].map(|across| self.lanes.at(along + half.x, across));
                let at = self.reserve_best(extent, &edges, &[]);
                self.ticks.push((along, *tone, text, at));
            }
        }
    }

    fn place(&mut self, label: Label<'a>, positions: &[Point], arrows: &[Hit]) {
        match self.reserve_best(label.font.extent(label.text), positions, arrows) {
            Some(at) => self.labels.push((label, at)),
            None => self.is_complete = false,
        }
    }

    /// Picks the best free position in `positions` for a label of the given size, and marks that area as
    /// occupied. Returns `None` if none is free. `arrows` lists the messages that the label describes,
    /// identified by their send events.
    fn reserve_best(&mut self, size: (f64, f64), positions: &[Point], arrows: &[Hit]) -> Option<Point> {
        let wish = LabelRequest { size, arrows, ..LabelRequest::default() };
        let (at, _) = self
            .field
            .best(&wish, positions)
            .or_else(|| self.field.best(&LabelRequest { arrows: &[], ..wish }, positions))?;
        self.field.fill(Rect::around(at, size));
        Some(at)
    }
}
