//! The small lanes below the rows: the messages and events that the settings name, partitions, and the last breach.

use lightcone_engine::base::{Duration, EventId, MessageId, NodeId};
use lightcone_engine::sim::{EventKind, MessageState, NoteKind, SpanKind};
use lightcone_words::{say, translate};

use super::CARD;
use super::rows::{Rows, STEP};
use crate::instruments::pen::Pen;
use crate::instruments::timeline::{self, Flight};
use crate::instruments::{Action, Direction, Effect, Handle, Instrument, Rect, Target};
use crate::shape::{Anchor, Font, Point, Style};
use crate::theme::{Colour, Tone};
use crate::words::{self, rough};

/// Only the newest so many named events are drawn.
const MAX_SHOWN: usize = 60;

pub(super) fn draw(pen: &mut Pen, rows: &Rows<'_>, instrument: &mut Instrument) {
    let (input, time, trace) = (rows.input, rows.time, rows.input.trace());
    time.traffic(pen, input);
    let mut taken = partitions(pen, rows);
    for &(node, y) in &time.lanes {
        rows.lane(pen, node, y).into_iter().for_each(|at| timeline::failure(pen, at, 6.0));
    }
    taken.extend(bystanders(pen, rows));
    let (show, delay) = (timeline::list(input, "show"), timeline::list(input, "delay"));
    let is_named = |words: &[&str], event: EventId| {
        let rest = |word: &&str| trace.label_word(event).strip_prefix(word);
        words.iter().filter_map(rest).any(|rest| rest.is_empty() || rest.starts_with([' ', ',']))
    };
    let is_shown = |&event: &EventId| {
        let is_own = !matches!(trace.kind(event), EventKind::Receive | EventKind::Timer);
        is_own && time.y(trace.node(event)).is_some() && (is_named(&show, event) || is_named(&delay, event))
    };
    let mut labels = Vec::new();
    for event in trace.events().rev().filter(is_shown).take(MAX_SHOWN) {
        labels.extend(mark(pen, rows, event, is_named(&delay, event)));
    }
    taken.extend(breach(pen, rows));
    let most = if input.is_narrow() { 5 } else { 8 };
    let mut count = 0;
    for label in labels {
        count += usize::from(count < most && label.draw(pen, rows, &mut taken, instrument));
    }
}

/// The text of a message or an event, before it has a place.
struct Label {
    text: String,
    tone: Tone,
    /// The line along which it may stand.
    line: (Point, Point),
    message: Option<MessageId>,
    is_movable: bool,
}

/// Draws a message's arrow, or an event's dot.
fn mark(pen: &mut Pen, rows: &Rows<'_>, event: EventId, is_movable: bool) -> Option<Label> {
    let (input, time, trace) = (rows.input, rows.time, rows.input.trace());
    let (node, text) = (trace.node(event), trace.spoken_label(event));
    let Some(message) = trace.message(event).filter(|_| trace.kind(event) == EventKind::Send) else {
        let at = Point::new(time.extent(trace.at(event), Some(trace.at(event)))?.0, time.y(node)?);
        let tone = rows.tone(node).unwrap_or(Tone::Ink);
        pen.class("event");
        pen.circle(at, 5.5, Style::fill(tone).edged(Tone::Panel, 1.5));
        let above = Point::new(at.x, at.y - 17.0);
        return Some(Label { text, tone, line: (above, above), message: None, is_movable: false });
    };
    let Flight { from, to, state } = time.flight(input, message)?;
    let tone = rows.tone(node).or(rows.tone(trace.receiver(message))).unwrap_or(Tone::Stage(Colour::Azure));
    let style = Style::line(tone, 2.8);
    pen.class("message");
    pen.arrow(from, to, if trace.is_reply(message) { style.dashed(&[6.0, 4.0]) } else { style });
    pen.circle(from, 4.5, Style::fill(tone));
    if state == MessageState::Lost {
        timeline::failure(pen, to, 8.0);
    }
    let text = input.engine.map_or(text, |engine| words::carried(engine, message));
    let is_movable = is_movable && input.is_network && state != MessageState::Lost;
    Some(Label { text, tone, line: (from, to), message: Some(message), is_movable })
}

impl Label {
    /// Draws it at the first free place, as a grip if its message can be delayed. Returns whether there was one.
    fn draw(
        &self,
        pen: &mut Pen,
        rows: &Rows<'_>,
        taken: &mut Vec<Rect>,
        instrument: &mut Instrument,
    ) -> bool {
        let (input, trace) = (rows.input, rows.input.trace());
        let text = if self.is_movable { format!("↔ {}", self.text) } else { self.text.clone() };
        let font = match self.message {
            Some(message) if trace.is_reply(message) => Font::Reply,
            Some(_) => Font::Chip,
            None => Font::Tag,
        };
        let size = if self.is_movable { (Font::Value.width(&text) + 22.0, 30.0) } else { font.extent(&text) };
        let (from, to) = self.line;
        // Beside a steep arrow a label covers none of it.
        let aside = if self.message.is_some() && to.x - from.x < 30.0 { size.0 / 2.0 + 7.0 } else { 0.0 };
        let limit = if input.is_narrow() { input.view.width - 2.0 } else { rows.time.right + 14.0 };
        let place = |(share, side): (f64, f64)| {
            let at = from.toward(to, share);
            let x = (at.x + side * aside).min(limit - size.0 / 2.0).max(rows.time.left + size.0 / 2.0);
            (share, Rect::around(Point::new(x, at.y), size))
        };
        let places = [(0.5, -1.0), (0.5, 1.0), (0.25, -1.0), (0.75, -1.0), (0.25, 1.0)].map(place);
        let free = places.into_iter().find(|(_, area)| !taken.iter().any(|it| it.overlaps(*area)));
        let Some((share, area)) = free else { return false };
        taken.push(area);
        match self.message {
            Some(message) if self.is_movable => {
                instrument.handles.push(delay(rows, message, pen.grip(area.middle(), &text), share, to.x));
            }
            message => {
                pen.chip(area.middle(), &text, font, self.tone);
                instrument.targets.extend(message.filter(|_| input.is_network).map(|message| Target {
                    action: Action::Lose(trace.message_ref(message, 0)),
                    name: say!("roles.lose", message = words::message(trace, message)),
                    area,
                }));
            }
        }
        true
    }
}

/// The handle of a message whose grip stands at `share` of its arrow, and so moves by that share of a delay.
fn delay(rows: &Rows<'_>, message: MessageId, area: Rect, share: f64, end: f64) -> Handle {
    let (time, trace) = (rows.time, rows.input.trace());
    let fate = trace.fate(message);
    let held = fate.iter().filter(|it| it.fault == "hand").map(|it| it.size).sum::<u64>();
    // The arrival can be dragged half a picture beyond the present.
    let room = (time.right - end + (time.right - time.left) / 2.0) / time.width(Duration(STEP as u64));
    let most = (held as i64 / STEP + room as i64 + 1) * STEP;
    Handle {
        effect: Effect::Delay(trace.message_ref(message, 0)),
        name: say!("roles.delay", message = words::message(trace, message)),
        area,
        direction: Direction::Horizontal,
        value: held as i64,
        shown: rough(Duration(held)),
        track: vec![(0, 0.0), (most, share * time.width(Duration(most as u64)))],
        step: STEP,
        key_step: (room as i64 / 20).max(1) * STEP,
    }
}

/// A wall between each two neighbouring lanes that a partition parts. Returns the places of its names.
fn partitions(pen: &mut Pen, rows: &Rows<'_>) -> Vec<Rect> {
    let (time, mut taken) = (rows.time, Vec::new());
    pen.class("partition");
    for span in rows.input.trace().spans().filter(|span| span.kind == SpanKind::Partition) {
        let Some((left, right)) = time.extent(span.from, span.to) else { continue };
        let is_parted =
            |pair: &&[(_, f64)]| span.nodes.contains(&pair[0].0) != span.nodes.contains(&pair[1].0);
        for pair in time.lanes.windows(2).filter(is_parted) {
            let wall = Rect::new(left, (pair[0].1 + pair[1].1) / 2.0 - 6.0, right - left, 12.0);
            pen.rect(wall, 3.0, Style::fill(Tone::Panel).edged(Tone::Lost, 1.2));
            pen.hatch(wall, Tone::Lost);
            let (text, width) = (say!("span.partition"), Font::Reply.extent(say!("span.partition")).0);
            if wall.width > width + 8.0 {
                taken.push(pen.chip(
                    Point::new(left + width / 2.0 + 8.0, wall.middle().y),
                    text,
                    Font::Reply,
                    Tone::Lost,
                ));
            }
        }
    }
    taken
}

/// Of the nodes without a row: the states that name a holder, such as a lock's, and the row that `cards` picks.
fn bystanders(pen: &mut Pen, rows: &Rows<'_>) -> Vec<Rect> {
    let (input, time, trace) = (rows.input, rows.time, rows.input.trace());
    let mut taken = Vec::new();
    pen.class("bystander");
    for note in trace.notes().filter(|note| note.kind == NoteKind::Stretch && note.words.contains("{}")) {
        let named = note.number.and_then(|number| rows.tone(NodeId(number as u16)));
        let place = time.y(note.node).zip(time.extent(note.from, note.to));
        let Some((tone, (y, (left, right)))) = named.zip(place) else { continue };
        let (band, text) = (Rect::new(left, y - 10.0, right - left, 20.0), note.spoken(trace));
        pen.rect(band, 10.0, Style::fill(tone.filling()).edged(tone, 1.2));
        if band.width > 50.0 {
            let text = Font::Small.cut(&text, band.width - 10.0);
            pen.text(band.middle(), &text, Font::Small, Tone::Stage(Colour::OnFill), Anchor::Middle);
        }
        taken.push(band);
    }
    for &(node, y) in time.lanes.iter().filter(|it| !input.is_narrow() && rows.tone(it.0).is_none()) {
        let Some((label, value)) = rows.row(node) else { continue };
        let (area, indent) =
            (Rect::new(time.right + 18.0, y - 14.0, CARD, 28.0), Font::Small.width(&label) + 20.0);
        pen.card(area);
        pen.text(
            Point::new(area.x + 12.0, y),
            &Font::Small.cut(&label, CARD - 24.0),
            Font::Small,
            Tone::Dim,
            Anchor::Start,
        );
        let value = Font::Value.cut(&value, CARD - indent - 10.0);
        pen.text(Point::new(area.right() - 10.0, y), &value, Font::Value, Tone::Ink, Anchor::End);
    }
    taken
}

/// The last event in sight that breaks a claim or that the step rings.
fn breach(pen: &mut Pen, rows: &Rows<'_>) -> Option<Rect> {
    let (input, time, trace) = (rows.input, rows.time, rows.input.trace());
    let is_in_sight = |event| trace.at(event) >= time.from && time.y(trace.node(event)).is_some();
    let broken =
        input.source.broken.iter().filter(|it| it.event.index() < trace.len() && is_in_sight(it.event));
    let last = broken.max_by_key(|it| (!it.is_failure(), it.event))?;
    let at = Point::new(time.x(trace.at(last.event)), time.y(trace.node(last.event))?);
    pen.class("breach");
    if last.is_failure() {
        pen.burst(at, 14.0);
    } else {
        pen.circle(at, 10.0, Style::line(last.tone, 2.5));
    }
    let font = if input.is_narrow() { Font::Badge } else { Font::Alarm };
    let text = font.cut(translate(&last.says), input.view.width - 30.0);
    let (width, height) = font.extent(&text);
    // Outside the lanes there is room above the first and below the last.
    let is_first = time.lanes.first().is_some_and(|lane| lane.1 == at.y);
    let y = if is_first { at.y - height / 2.0 - 6.0 } else { time.lanes.last()?.1 + height / 2.0 + 13.0 };
    let x = if is_first { at.x - width / 2.0 - 14.0 } else { at.x.min(time.right + 14.0 - width / 2.0) };
    if !is_first {
        pen.line(Point::new(at.x, at.y + 10.0), Point::new(at.x, y), Style::line(last.tone, 1.5));
    }
    Some(pen.chip(Point::new(x, y), &text, font, last.tone))
}
