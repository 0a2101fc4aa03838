//! Marks the time that messages lose to queues, slow processors, slow links and defences.
//!
//! The time axis adapts to the run, so a delay of every message would otherwise leave the picture unchanged.
//! A message that waits at its sender gets a bar beside the lane, and its arrow starts where the bar ends.
//! The bar is a row of boxes while the message is in a queue. A delay on the way highlights the arrow itself.

use lightcone_engine::base::{Duration, EventId, MessageId, NodeId};
use lightcone_engine::sim::{FateUnit, defence_fates};
use lightcone_words::say;

use super::{Course, LabelAttachment, PictureBuilder, Text};
use crate::defended;
use crate::kit::label_placement::{MISLEADING_COST, Obstacle};
use crate::overlays::letters;
use crate::picture::{ArrowKind, Emphasis};
use crate::shape::{Figure, Font, Hit, Point, Rect, Shape, Style};
use crate::theme::{Colour, Tone};
use crate::view::Axis;
use crate::words::rough;

/// Minimum length of a delay that is marked, in pixels.
const MIN_LENGTH: f64 = 4.0;
/// Thickness of a bar, and the side of a box in a queue, in pixels.
const THICKNESS: f64 = 6.0;
/// Distance between stacked bars, and between the boxes of a queue, in pixels.
const PITCH: f64 = 8.0;
/// Distance from a lane to its nearest bar, in pixels. It clears the band that shows the node's state.
const OFFSET: f64 = 15.0;
/// Maximum number of messages whose delays are marked in one picture.
const MAX_MARKS: usize = 120;
const FILL: Tone = Tone::Stage(Colour::FutureFill);

/// The delays of one copy of a message.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Delays {
    /// The time spent waiting for the sender's processor or link.
    queued: Duration,
    /// The time that the sender then needed to encode and transmit the message.
    sending: Duration,
    /// The delays after the message left its sender, apart from ordinary latency.
    on_the_way: Duration,
    /// The translated name of the last wait that a defence imposed, if any.
    defence: Option<&'static str>,
}

impl Delays {
    fn at_sender(self) -> Duration {
        self.queued + self.sending
    }
}

/// The laid-out delays of one arrow.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct WaitMark {
    /// The index of the arrow in the picture.
    arrow: usize,
    delays: Delays,
    bar: Option<Bar>,
    /// The ends of the arrow, if it is highlighted for a delay on the way.
    slow: Option<(Point, Point)>,
}

/// The time from a send event until the message leaves its sender.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Bar {
    sender: NodeId,
    sent: Point,
    /// The x coordinate at which the message reaches the head of the queue.
    served: f64,
    pub(super) departure: Point,
}

impl Bar {
    fn area(&self, from: f64, to: f64) -> Rect {
        Rect::new(from, self.departure.y - THICKNESS / 2.0, to - from, THICKNESS)
    }
}

impl WaitMark {
    /// Draws the mark in horizontal layout coordinates.
    pub(crate) fn figure(&self) -> Figure {
        let has_queue = self.bar.is_some_and(|bar| bar.served - bar.sent.x >= MIN_LENGTH);
        let mut figure = Figure::new("waiting", if has_queue { "queue" } else { "" }, Tone::Future);
        if let Some((from, to)) = self.slow {
            figure = figure.with(Shape::Line(from, to), Style::line(FILL, 9.0).faint(0.5));
        }
        let Some(bar) = self.bar else { return figure };
        let stem = Shape::Line(bar.sent, Point::new(bar.sent.x, bar.departure.y));
        figure = figure.with(stem, Style::line(Tone::Future, 1.5));
        let starts = (0..).map(|nth| bar.sent.x + PITCH * f64::from(nth)).take_while(|x| *x < bar.served);
        let boxes = starts.map(|x| bar.area(x, bar.served.min(x + THICKNESS)));
        for area in boxes.chain([bar.area(bar.served, bar.departure.x)]).filter(|area| area.width >= 1.0) {
            let at = Point::new(area.x, area.y);
            let shape = Shape::Rect { at, width: area.width, height: area.height, round: 1.0 };
            figure = figure.with(shape, Style::fill(FILL).edged(Tone::Future, 1.0));
        }
        figure
    }
}

impl PictureBuilder<'_> {
    /// Returns the delays of a message so far, or `None` if the picture does not mark them.
    fn delays(&self, message: MessageId, copy: u16) -> Option<Delays> {
        let is_marked = self.view.marks_waits
            && self.frame.axis == Axis::TrueTime
            && self.picture.waits.len() < MAX_MARKS
            && self.emphasis(message, false) != Emphasis::Hairline;
        let trace = self.source.trace;
        let sent = trace.at(trace.sent(message).filter(|_| is_marked)?);
        let fate = trace.fate(message);
        let mut delays = Delays::default();
        // A bar begins at the send event, but the delays of a resend begin later.
        let is_resend = defended::resend_number(trace, message, copy).is_some();
        for entry in fate.iter().filter(|entry| entry.copy == copy && entry.unit == FateUnit::Nanos) {
            let is_at_sender = if entry.link.is_some() { entry.hop == 0 } else { entry.at == sent };
            let defence = match entry.effect {
                "lookup" => Some(say!("wait.lookup")),
                "handshake" => Some(say!("wait.handshake")),
                defence_fates::WAITS_ITS_TURN => Some(say!("wait.turn")),
                _ => None,
            };
            delays.defence = defence.or(delays.defence);
            let part = match (entry.effect, is_at_sender && !is_resend) {
                (_, true) if defence.is_some() => &mut delays.sending,
                (_, false) if defence.is_some() => &mut delays.on_the_way,
                ("queued" | "run queue", true) => &mut delays.queued,
                ("transmission" | "processor", true) => &mut delays.sending,
                ("queued" | "run queue" | "transmission" | "processor" | "far", _) => &mut delays.on_the_way,
                _ => continue,
            };
            *part = *part + Duration(entry.size);
        }
        // The trace records the time in a link's queue only once the message has left it.
        let mut copies = self.source.copies_in_flight(message).iter();
        if copies.any(|it| it.name.copy == copy && it.held_by.is_some()) && fate.iter().all(|it| it.hop == 0)
        {
            delays = Delays { queued: self.view.present(trace.now()).since(sent), ..Delays::default() };
        }
        Some(delays)
    }

    /// Returns the x coordinate at which a message leaves its sender.
    pub(super) fn departure_x(&self, sent: EventId, message: MessageId, copy: u16) -> f64 {
        self.delays(message, copy).map_or(self.x(sent), |delays| self.x_after(sent, delays.at_sender()))
    }

    fn x_after(&self, event: EventId, delay: Duration) -> f64 {
        self.frame.x((self.source.trace.at(event) + delay).0 as f64)
    }

    /// Returns the bar of a message that waits at its sender. Bars that overlap in time are stacked.
    pub(super) fn waiting_bar(&self, course: &Course) -> Option<Bar> {
        let is_between_lanes =
            !matches!(course.kind, ArrowKind::Stub | ArrowKind::Outside | ArrowKind::Through)
                && course.from.y != course.to.y;
        let event = course.sent.filter(|_| is_between_lanes)?;
        let delays = self.delays(course.message, course.copy)?;
        let sender = self.source.trace.node(event);
        let sent = Point::new(course.from.x.max(self.frame.left), course.from.y);
        let end = self.x_after(event, delays.at_sender()).min(course.to.x).min(self.frame.right);
        if end - sent.x < MIN_LENGTH {
            return None;
        }
        let across = course.to.y - sent.y;
        let max = (0.45 * self.frame.gap).min(across.abs() - 1.0);
        let levels =
            [0.0, 1.0, 2.0, 3.0].map(|nth| sent.y + (OFFSET + PITCH * nth).min(max).copysign(across));
        let is_free = |y: &f64| {
            let mut bars = self.picture.waits.iter().filter_map(|mark| mark.bar);
            !bars.any(|it| {
                it.sender == sender && it.departure.y == *y && it.sent.x < end && sent.x < it.departure.x
            })
        };
        let y = levels.into_iter().find(is_free).unwrap_or(levels[3]);
        let served = self.x_after(event, delays.queued).clamp(sent.x, end);
        Some(Bar { sender, sent, served, departure: Point::new(end, y) })
    }

    /// Records the delays of the arrow that is added next, whose visible ends are `ends`.
    pub(super) fn mark_waiting(&mut self, course: &Course, bar: Option<Bar>, ends: (Point, Point)) {
        let Some((sent, delays)) = course.sent.zip(self.delays(course.message, course.copy)) else { return };
        let is_slow = delays.on_the_way > delays.at_sender()
            && self.x_after(sent, delays.on_the_way) - self.x(sent) >= MIN_LENGTH;
        if let Some(bar) = bar {
            let corners = [bar.sent, bar.departure].map(|at| self.frame.turned(at));
            let area = Rect::between(corners[0], corners[1]).grown(0.0, THICKNESS / 2.0);
            self.field.add(Obstacle::Area(area, MISLEADING_COST, None));
        }
        if is_slow || bar.is_some() {
            let arrow = self.picture.arrows.len();
            self.picture.waits.push(WaitMark { arrow, delays, bar, slow: is_slow.then_some(ends) });
        }
    }

    /// Labels only one mark of each kind, because one example explains the others. Prefers the message that the
    /// lesson's text names.
    pub(super) fn label_waiting(&mut self) {
        let (first, rest): (Vec<_>, Vec<_>) = self
            .picture
            .waits
            .iter()
            .cloned()
            .partition(|it| self.is_named(self.picture.arrows[it.arrow].message));
        let mut tried = Vec::new();
        for kind in first.iter().chain(&rest).map(|mark| mark.delays.defence) {
            if !tried.contains(&kind) {
                tried.push(kind);
                let marks = first.iter().chain(&rest).filter(|mark| mark.delays.defence == kind);
                _ = marks.take(8).any(|mark| self.label_wait(mark));
            }
        }
    }

    fn label_wait(&mut self, mark: &WaitMark) -> bool {
        let delays = mark.delays;
        let bar = mark.bar.filter(|_| delays.at_sender() >= delays.on_the_way);
        let says = match bar {
            Some(bar) if bar.served - bar.sent.x >= MIN_LENGTH => {
                say!("wait.queued", time = rough(delays.queued))
            }
            Some(_) => say!("wait.sending", time = rough(delays.at_sender())),
            None => say!("arrow.delayed-label", time = rough(delays.at_sender() + delays.on_the_way)),
        };
        let text = Text(delays.defence.unwrap_or(&says), Font::Tag, Tone::Future);
        let Some(bar) = bar else {
            let arrow = &self.picture.arrows[mark.arrow];
            let arrows = &[Hit::Message(arrow.message, arrow.copy)];
            let places = letters::along(self, mark.arrow, text.1.extent(text.0));
            let leader_targets = &self.on_arrow(mark.arrow);
            let tie = LabelAttachment { arrows, leader_targets, ..LabelAttachment::default() };
            return self.put_tied(text, &places, tie).is_some();
        };
        let size = self.label_size(text);
        let middle = Point::new(bar.sent.x.midpoint(bar.departure.x), bar.departure.y);
        let across = (size.y / 2.0 + THICKNESS).copysign(bar.departure.y - bar.sent.y);
        let places = [
            middle.moved(0.0, across),
            Point::new(bar.departure.x - size.x / 2.0 - 4.0, middle.y + across),
            Point::new(bar.sent.x - size.x / 2.0 - 6.0, middle.y),
            Point::new(bar.sent.x + size.x / 2.0 + 8.0, bar.sent.y - 1.2 * across),
        ];
        self.put_tied(
            text,
            &places,
            LabelAttachment { leader_targets: &[middle], ..LabelAttachment::default() },
        )
        .is_some()
    }
}
