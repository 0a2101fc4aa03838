//! A linear axis of true time with small lanes along it, for instruments that draw their own lanes.

use lightcone_engine::base::{Duration, MessageId, NodeId, TrueTime};
use lightcone_engine::sim::{MessageState, Span, SpanKind};
use lightcone_words::say;

use super::Input;
use super::pen::Pen;
use crate::kit::marks::loss;
use crate::scale::decimal_step;
use crate::shape::{Anchor, Font, Point, Style};
use crate::source::{QUEUED, lost_at};
use crate::theme::Tone;

/// Maximum number of messages drawn as thin background lines. The newest are kept.
const MAX_HAIRLINES: usize = 400;

/// A linear mapping from true time to x coordinates.
pub(super) struct Timeline {
    pub(super) from: TrueTime,
    to: TrueTime,
    pub(super) now: TrueTime,
    pub(super) left: f64,
    pub(super) right: f64,
    /// The nodes that have a lane, each with the lane's y coordinate.
    pub(super) lanes: Vec<(NodeId, f64)>,
    is_in_seconds: bool,
}

/// A message's line between two lanes, up to the current time.
pub(super) struct Flight {
    pub(super) from: Point,
    pub(super) to: Point,
    pub(super) state: MessageState,
}

impl Timeline {
    /// Creates a timeline that covers the lesson step's time window, extended if the run lasts longer.
    /// Outside a lesson (in the Lab), it covers the whole run.
    pub(super) fn new(input: &Input<'_>, (left, right): (f64, f64), lanes: Vec<(NodeId, f64)>) -> Self {
        let (now, window) = (input.now(), input.view.window.filter(|_| input.view.is_brief));
        let from = window.map_or(TrueTime::ZERO, |it| TrueTime(it.from as u64)).min(now);
        let min = window.map_or(Duration::secs(1), |window| Duration(window.length() as u64 + 1));
        Self { from, to: now.max(from + min), now, left, right, lanes, is_in_seconds: input.is_in_seconds }
    }

    /// Restricts the timeline to exactly the lesson step's window, cutting off anything later.
    pub(super) fn fixed(self, input: &Input<'_>) -> Self {
        let Some(window) = input.view.window.filter(|_| input.view.is_brief) else { return self };
        let from = TrueTime(window.from as u64);
        let to = TrueTime(window.to as u64).max(from + Duration(1));
        Self { from, to, now: self.now.clamp(from, to), ..self }
    }

    /// Converts a duration to a width in pixels.
    pub(super) fn width(&self, length: Duration) -> f64 {
        (self.right - self.left) * length.0 as f64 / self.to.since(self.from).0 as f64
    }

    /// Returns the x coordinate of a time. Times before the visible range map to the left edge.
    pub(super) fn x(&self, at: TrueTime) -> f64 {
        self.left + self.width(at.since(self.from))
    }

    /// Returns the left and right x coordinates of a time interval, or `None` if it is not visible.
    pub(super) fn extent(&self, from: TrueTime, to: Option<TrueTime>) -> Option<(f64, f64)> {
        let to = to.unwrap_or(self.now).min(self.now);
        (to >= self.from && from <= self.now).then(|| (self.x(from), self.x(to)))
    }

    pub(super) fn y(&self, node: NodeId) -> Option<f64> {
        self.lanes.iter().find(|(own, _)| *own == node).map(|(_, y)| *y)
    }

    /// Draws the time labels at `y`, and the current-time line from there to y coordinate `reach`.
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

    /// Draws a node's name and lane, which is dotted while the node is down.
    pub(super) fn lane(&self, pen: &mut Pen, name: &str, y: f64, outages: &[(f64, f64)]) {
        pen.class("lane");
        let (mut x, style) = (self.left, Style::line(Tone::Lane, 1.6));
        for &(from, to) in outages {
            pen.line(Point::new(x, y), Point::new(from, y), style);
            pen.line(Point::new(from, y), Point::new(to, y), style.dashed(&[2.0, 5.0]));
            x = to;
        }
        pen.line(Point::new(x, y), Point::new(self.x(self.now), y), style);
        let name = Font::Bold.truncate(name, self.left - 8.0);
        pen.text(Point::new(self.left - 7.0, y), &name, Font::Bold, Tone::Ink, Anchor::End);
    }

    /// Draws the messages between the lanes as thin, faint lines.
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

    /// Returns a message's line, if it is visible and both its nodes have a lane. A lost message ends
    /// halfway.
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

/// Draws the marker for a crash or a lost message: a cross on a red disc.
pub(super) fn failure(pen: &mut Pen, at: Point, radius: f64) {
    pen.class("failure");
    pen.figure(loss("failure", at, radius));
}

/// Returns the spans of the given kind, such as pauses or outages, that affect `node`.
pub(super) fn spans(input: &Input<'_>, kind: SpanKind, node: NodeId) -> Vec<Span> {
    input.trace().spans().filter(|span| span.kind == kind && span.nodes.contains(&node)).collect()
}

/// Splits a comma-separated option into its items. Returns an empty list if the option is not set.
pub(super) fn list<'a>(input: &Input<'a>, option: &str) -> Vec<&'a str> {
    input.spec.option(option).map_or_else(Vec::new, |it| it.split(',').map(str::trim).collect())
}

/// Parses an option as a list of node names. A name that ends in `?` is omitted if the run has no such node.
pub(super) fn nodes(input: &Input<'_>, option: &str) -> Result<Vec<NodeId>, String> {
    let mut nodes = Vec::new();
    for name in list(input, option) {
        match name.strip_suffix('?') {
            Some(optional) => nodes.extend(node(input, optional)),
            None => nodes.push(node(input, name)?),
        }
    }
    Ok(nodes)
}

fn node(input: &Input<'_>, name: &str) -> Result<NodeId, String> {
    let names = input.trace().names();
    let index = names.iter().position(|own| own == name);
    index.map(|it| NodeId(it as u16)).ok_or_else(|| say!("timeline.no-node", name, names = names.join(", ")))
}

/// Returns the node and value of each option of the form `OPTION NODE = value`.
pub(super) fn by_node<'a>(input: &Input<'a>, option: &str) -> Result<Vec<(NodeId, &'a str)>, String> {
    let own = |(name, value): &'a (String, String)| {
        let id = name.strip_prefix(option)?.strip_prefix(' ')?;
        Some(node(input, id.trim()).map(|node| (node, value.as_str())))
    };
    input.spec.options.iter().filter_map(own).collect()
}

/// Parses an option's value as a duration, such as `1.5 ms`.
pub(super) fn duration(text: &str) -> Result<Duration, String> {
    let (number, unit) = text.split_once(' ').unwrap_or_default();
    let unit = [("s", 1e9), ("ms", 1e6), ("µs", 1e3)].into_iter().find(|it| it.0 == unit);
    let nanos = number.parse::<f64>().ok().zip(unit).map(|(number, unit)| (number * unit.1).round());
    let nanos = nanos.filter(|nanos| (1.0..1e17).contains(nanos));
    nanos.map(|nanos| Duration(nanos as u64)).ok_or_else(|| say!("waits.no-time", text))
}
