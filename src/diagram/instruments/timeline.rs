//! A linear axis of true time with small lanes along it, for the instruments that carry their own lanes.

use lightcone_engine::base::{Duration, MessageId, NodeId, TrueTime};
use lightcone_engine::sim::{MessageState, Span, SpanKind};
use lightcone_words::say;

use super::Input;
use super::pen::Pen;
use crate::scale::decimal_step;
use crate::shape::{Anchor, Font, Point, Style};
use crate::source::{QUEUED, lost_at};
use crate::theme::{Colour, Tone};

/// Only the newest so many messages are drawn as hairlines.
const MAX_HAIRLINES: usize = 400;

/// Maps true time to pixels.
pub(super) struct Timeline {
    pub(super) from: TrueTime,
    to: TrueTime,
    pub(super) now: TrueTime,
    pub(super) left: f64,
    pub(super) right: f64,
    /// The nodes that have a lane, each with its height.
    pub(super) lanes: Vec<(NodeId, f64)>,
    is_in_seconds: bool,
}

/// A message between two lanes, up to the present.
pub(super) struct Flight {
    pub(super) from: Point,
    pub(super) to: Point,
    pub(super) state: MessageState,
}

impl Timeline {
    /// A step's `window`, extended only if the run outlasts it. The Lab shows the whole run.
    pub(super) fn new(input: &Input<'_>, (left, right): (f64, f64), lanes: Vec<(NodeId, f64)>) -> Self {
        let (now, window) = (input.now(), input.view.window.filter(|_| input.view.is_brief));
        let from = window.map_or(TrueTime::ZERO, |it| TrueTime(it.from as u64)).min(now);
        let least = window.map_or(Duration::secs(1), |window| Duration(window.length() as u64 + 1));
        Self { from, to: now.max(from + least), now, left, right, lanes, is_in_seconds: input.is_in_seconds }
    }

    /// The same with exactly the step's window. What comes later is cut off.
    pub(super) fn fixed(self, input: &Input<'_>) -> Self {
        let Some(window) = input.view.window.filter(|_| input.view.is_brief) else { return self };
        let from = TrueTime(window.from as u64);
        let to = TrueTime(window.to as u64).max(from + Duration(1));
        Self { from, to, now: self.now.clamp(from, to), ..self }
    }

    /// The pixels that a length of time takes.
    pub(super) fn width(&self, length: Duration) -> f64 {
        (self.right - self.left) * length.0 as f64 / self.to.since(self.from).0 as f64
    }

    /// The place of an instant; of an earlier one, the left edge.
    pub(super) fn x(&self, at: TrueTime) -> f64 {
        self.left + self.width(at.since(self.from))
    }

    /// From where to where a span of time is drawn, if it is in sight.
    pub(super) fn extent(&self, from: TrueTime, to: Option<TrueTime>) -> Option<(f64, f64)> {
        let to = to.unwrap_or(self.now).min(self.now);
        (to >= self.from && from <= self.now).then(|| (self.x(from), self.x(to)))
    }

    pub(super) fn y(&self, node: NodeId) -> Option<f64> {
        self.lanes.iter().find(|(own, _)| *own == node).map(|(_, y)| *y)
    }

    /// The times at the height `y`, and the line of the present from there to `reach`.
    pub(super) fn ruler(&self, pen: &mut Pen, y: f64, reach: f64) {
        let (x, length) = (self.x(self.now), self.to.since(self.from).0 as f64);
        pen.class("ruler");
        pen.line(Point::new(x, y), Point::new(x, reach), Style::line(Tone::Lane, 1.0));
        let write = |at: TrueTime, step: f64| {
            crate::scale::instant(at.0 as f64, self.to.0 as f64, step, self.is_in_seconds)
        };
        let now = pen.chip(
            Point::new(x, y),
            &write(self.now, decimal_step(length / 100.0)),
            Font::Badge,
            Tone::Ink,
        );
        let step = (decimal_step(length * 70.0 / (self.right - self.left).max(70.0)) as u64).max(1);
        for at in (self.from.0.div_ceil(step)..=self.now.0 / step).map(|nth| TrueTime(nth * step)) {
            let text = if at == TrueTime::ZERO { "0".to_owned() } else { write(at, step as f64) };
            if self.x(at) + Font::Small.width(&text) / 2.0 + 4.0 < now.x {
                pen.text(Point::new(self.x(at), y), &text, Font::Small, Tone::Dim, Anchor::Middle);
            }
        }
    }

    /// A node's name and its line, which is dotted where the node is down.
    pub(super) fn lane(&self, pen: &mut Pen, name: &str, y: f64, outages: &[(f64, f64)]) {
        pen.class("lane");
        let (mut x, style) = (self.left, Style::line(Tone::Lane, 1.6));
        for &(from, to) in outages {
            pen.line(Point::new(x, y), Point::new(from, y), style);
            pen.line(Point::new(from, y), Point::new(to, y), style.dashed(&[2.0, 5.0]));
            x = to;
        }
        pen.line(Point::new(x, y), Point::new(self.x(self.now), y), style);
        let name = Font::Bold.cut(name, self.left - 8.0);
        pen.text(Point::new(self.left - 7.0, y), &name, Font::Bold, Tone::Ink, Anchor::End);
    }

    /// The messages between the lanes as hairlines.
    pub(super) fn traffic(&self, pen: &mut Pen, input: &Input<'_>) {
        pen.class("traffic");
        let (trace, without) = (input.trace(), &input.view.without);
        let is_shown = |message: &MessageId| {
            trace.sent(*message).is_none_or(|it| !crate::is_left_out(trace, without, it))
        };
        let flights =
            trace.message_ids().rev().filter(is_shown).filter_map(|message| self.flight(input, message));
        for Flight { from, to, .. } in flights.take(MAX_HAIRLINES) {
            pen.line(from, to, Style::line(Tone::Lane, 0.8).faint(0.35));
        }
    }

    /// A message's line, if both ends have a lane and it is in sight. A lost one ends half way.
    pub(super) fn flight(&self, input: &Input<'_>, message: MessageId) -> Option<Flight> {
        let trace = input.trace();
        let (start, goal) = (self.y(trace.sender(message))?, self.y(trace.receiver(message))?);
        let packet = input.source.copies_in_flight(message).first();
        let lost = packet.and_then(|packet| lost_at(trace, packet, self.now));
        let sent = trace.at(trace.sent(message)?);
        let state = match trace.state(message) {
            MessageState::InFlight if lost.is_some() => MessageState::Lost,
            state => state,
        };
        let (end, share) = match state {
            MessageState::Arrived => (trace.at(trace.first_arrival(message)?), 1.0),
            MessageState::Lost => (lost.or_else(|| Some(trace.fate(message).last()?.at))?, 0.5),
            MessageState::InFlight if packet.is_some_and(|packet| packet.held_by.is_some()) => {
                (self.now, QUEUED)
            }
            MessageState::InFlight => {
                let due = trace.now() + packet.map_or(Duration::ZERO, |it| it.remaining);
                (self.now, (self.now.since(sent).0 as f64 / due.since(sent).0.max(1) as f64).min(0.95))
            }
        };
        let hidden = self.from.since(sent).0 as f64 / end.since(sent).0.max(1) as f64;
        let y = |part: f64| start + (goal - start) * share * part;
        let (from, to) = (Point::new(self.x(sent), y(hidden)), Point::new(self.x(end), y(1.0)));
        (end >= self.from).then_some(Flight { from, to, state })
    }
}

/// The mark of a crash or a loss: a ✕ on a red disc.
pub(super) fn failure(pen: &mut Pen, at: Point, radius: f64) {
    pen.class("failure");
    pen.circle(at, radius, Style::fill(Tone::Lost).edged(Tone::Panel, 1.5));
    pen.cross(at, 0.36 * radius, Style::line(Tone::Stage(Colour::OnLine), 2.2).round());
}

/// A node's pauses or outages.
pub(super) fn spans(input: &Input<'_>, kind: SpanKind, node: NodeId) -> Vec<Span> {
    input.trace().spans().filter(|span| span.kind == kind && span.nodes.contains(&node)).collect()
}

/// The entries of an option that is a list.
pub(super) fn list<'a>(input: &Input<'a>, option: &str) -> Vec<&'a str> {
    input.spec.option(option).map_or_else(Vec::new, |it| it.split(',').map(str::trim).collect())
}

/// The nodes that an option names.
pub(super) fn nodes(input: &Input<'_>, option: &str) -> Result<Vec<NodeId>, String> {
    list(input, option).into_iter().map(|name| node(input, name)).collect()
}

fn node(input: &Input<'_>, name: &str) -> Result<NodeId, String> {
    let names = input.trace().names();
    let place = names.iter().position(|own| own == name);
    place.map(|it| NodeId(it as u16)).ok_or_else(|| say!("timeline.no-node", name, names = names.join(", ")))
}

/// The options `OPTION NODE = value`.
pub(super) fn by_node<'a>(input: &Input<'a>, option: &str) -> Result<Vec<(NodeId, &'a str)>, String> {
    let own = |(name, value): &'a (String, String)| {
        let id = name.strip_prefix(option)?.strip_prefix(' ')?;
        Some(node(input, id.trim()).map(|node| (node, value.as_str())))
    };
    input.spec.options.iter().filter_map(own).collect()
}

/// The length of time in an option.
pub(super) fn duration(text: &str) -> Result<Duration, String> {
    let (number, unit) = text.split_once(' ').unwrap_or_default();
    let unit = [("s", 1e9), ("ms", 1e6), ("µs", 1e3)].into_iter().find(|it| it.0 == unit);
    let nanos = number.parse::<f64>().ok().zip(unit).map(|(number, unit)| (number * unit.1).round());
    let nanos = nanos.filter(|nanos| (1.0..1e17).contains(nanos));
    nanos.map(|nanos| Duration(nanos as u64)).ok_or_else(|| say!("waits.no-time", text))
}
