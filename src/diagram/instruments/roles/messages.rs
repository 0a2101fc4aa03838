//! Draws the messages and events named in the settings, as labelled arrows between rows and dots on them.

use lightcone_engine::base::{Duration, EventId, MessageId, Sort};
use lightcone_engine::sim::{EventKind, MessageState, Trace};
use lightcone_words::say;

use super::lines::{self, Line};
use super::rows::Rows;
use super::{STEP, fuse};
use crate::instruments::pen::{Pen, curve};
use crate::instruments::timeline::{self, Flight};
use crate::instruments::{Action, Direction, Effect, Handle, Input, Instrument, Rect, Target, label_keys};
use crate::kit::label_placement::{
    AMBIGUOUS_COST, LabelPlacer, LabelRequest, MISLEADING_COST, Obstacle, beside_arrow,
};
use crate::shape::{Font, Hit, Point, Style};
use crate::source::flight_time;
use crate::theme::{Colour, Tone};
use crate::words::{self, rough};

/// Maximum number of events drawn. The newest are kept.
const MAX_SHOWN: usize = 60;
/// Minimum side length of a tap target, in pixels.
const TOUCH: f64 = 24.0;
/// Candidate positions for a drag handle, as fractions of its arrow's length, best first.
const GRIPS: [f64; 3] = [0.6, 0.45, 0.3];
/// Cost added to a candidate position for a message's label if it overlaps a node's row.
const ON_ROW: f64 = 50.0;
/// The highest total cost accepted for a distant position that needs a leader line.
const MAX_LEADER_COST: f64 = 70.0;

/// Returns whether an event's label starts with one of the phrases listed in `option`.
pub(super) fn is_named(input: &Input<'_>, option: &str, event: EventId) -> bool {
    let rests = timeline::list(input, option).into_iter();
    let mut rests = rests.filter_map(|word| input.trace().label_word(event).strip_prefix(word));
    rests.any(|rest| rest.is_empty() || rest.starts_with([' ', ',']))
}

/// Draws the arrows and returns their unplaced labels, drag handles first. Adds the areas that labels must
/// avoid to `taken`.
pub(super) fn draw_arrows(
    pen: &mut Pen,
    rows: &Rows<'_>,
    walls: &[Rect],
    taken: &mut Vec<Rect>,
) -> Vec<Label> {
    let (input, trace) = (rows.input, rows.input.trace());
    let ignores_hearts = trace.events().any(|event| fuse::is_probe(input, event));
    let is_shown = |&event: &EventId| {
        !matches!(trace.kind(event), EventKind::Receive | EventKind::Timer)
            && trace.at(event) <= rows.time.now
            && rows.index_of(trace.node(event)).is_some()
            && !(ignores_hearts && is_named(input, "answer", event))
            && ["show", "delay", "answer"].iter().any(|option| is_named(input, option, event))
    };
    let events: Vec<EventId> = trace.events().rev().filter(is_shown).take(MAX_SHOWN).collect();
    let texts: Vec<Rect> = pen.text_boxes().collect();
    let mut labels: Vec<Label> =
        events.into_iter().rev().filter_map(|event| mark(pen, rows, event, [walls, &texts], taken)).collect();
    labels.order_by_key(|label| (label.form, label.pin(input).is_none()));
    labels
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Form {
    Grip,
    /// A heartbeat, which restarts a timeout.
    Heart,
    Chip,
}

/// The label of a message or event that has not been positioned yet.
pub(super) struct Label {
    text: String,
    tone: Tone,
    /// The line along which the label may be placed.
    line: Line,
    message: Option<MessageId>,
    form: Form,
    is_lost: bool,
}

/// Returns a message's line from the edge of the sender's row to the edge of the receiver's. A lost message
/// ends at a partition barrier, or else in the gap before the receiver.
fn flight(rows: &Rows<'_>, message: MessageId, walls: &[Rect]) -> Option<Flight> {
    let (time, trace) = (&rows.time, rows.input.trace());
    let Flight { from, to, state } = time.flight(rows.input, message)?;
    let (sender, receiver) = (rows.track(trace.sender(message))?, rows.track(trace.receiver(message))?);
    let is_queued = is_named(rows.input, "queued", trace.sent(message)?);
    let [origin, target] = [(trace.sender(message), sender), (trace.receiver(message), receiver)]
        .map(|(node, track)| if is_queued { rows.worker_part(node, track) } else { track });
    let is_down = sender.y < receiver.y;
    let (start, goal) = if is_down { (origin.bottom(), target.y) } else { (origin.y, target.bottom()) };
    let distance = Some(receiver.middle().y - sender.middle().y).filter(|distance| *distance != 0.0)?;
    let trimmed =
        |at: Point| Point::new(at.x, start + (goal - start) * (at.y - sender.middle().y) / distance);
    let (from, mut to) = (trimmed(from), trimmed(to));
    if state == MessageState::Lost {
        let gap = rows.gap(rows.index_of(trace.receiver(message))? - usize::from(is_down))?;
        let standing = walls.iter().filter(|wall| (wall.x..=wall.right()).contains(&to.x));
        let wall =
            standing.map(|wall| wall.middle().y).find(|y| (start.min(goal)..start.max(goal)).contains(y));
        to.y = wall.unwrap_or(goal - (gap.height * 0.3).min(24.0).copysign(distance));
        let flown = expected_flight(trace, message) * (to.y - start) / (goal - start);
        to.x = to.x.max(from.x + time.width(Duration(flown as u64))).min(time.x(time.now));
    }
    if to.x > time.right {
        to = from.toward(to, (time.right - from.x) / (to.x - from.x));
    }
    Some(Flight { from, to, state })
}

/// Estimates the latency that a lost message would have had, in nanoseconds. Prefers the latency of a
/// delivered message from the same broadcast.
fn expected_flight(trace: &Trace, message: MessageId) -> f64 {
    let sibling = |other| {
        let (own, sent) = (trace.sent(message)?, trace.sent(other)?);
        (trace.turn_of(own) == trace.turn_of(sent) && trace.label_word(own) == trace.label_word(sent))
            .then_some(())?;
        Some(trace.at(trace.first_arrival(other)?).since(trace.at(sent)).0 as f64)
    };
    let near = trace.message_ids().skip(message.index().saturating_sub(1)).take(3).find_map(sibling);
    near.or_else(|| flight_time(trace, message)).unwrap_or(0.0)
}

/// Draws a message's arrow or an event's dot, and returns its unplaced label.
fn mark(
    pen: &mut Pen,
    rows: &Rows<'_>,
    event: EventId,
    [walls, texts]: [&[Rect]; 2],
    taken: &mut Vec<Rect>,
) -> Option<Label> {
    let (input, trace) = (rows.input, rows.input.trace());
    let (node, text) = (trace.node(event), trace.spoken_label(event));
    let Some(message) = trace.message(event).filter(|_| trace.kind(event) == EventKind::Send) else {
        let track = rows.span(node, trace.at(event), Some(trace.at(event)))?;
        // The middle of a role holder's bar is taken by its label.
        let is_holder = rows.tone(node).is_some() && !rows.roles.is_shared;
        let (y, down) = if is_holder { (track.bottom() - 6.0, 17.0) } else { (track.middle().y, -17.0) };
        let at = Point::new(track.x, y);
        let (tone, beside) = (rows.tone(node).unwrap_or(Tone::Ink), at.moved(0.0, down));
        pen.class("event");
        pen.circle(at, 5.5, Style::fill(tone).edged(Tone::Panel, 1.5));
        return Some(Label {
            text,
            tone,
            line: (beside, beside),
            message: None,
            form: Form::Chip,
            is_lost: false,
        });
    };
    let Flight { from, to, state } = flight(rows, message, walls)?;
    let of_value =
        trace.label_number(event).filter(|_| rows.roles.holders.is_empty()).map(Tone::conversation);
    let of_asker = rows.tone(trace.receiver(message)).filter(|_| trace.is_reply(message));
    let tone = rows.tone(node).or(of_asker).or(of_value).unwrap_or(Tone::Stage(Colour::Azure));
    let style = Style::line(tone, if input.is_narrow() { 2.2 } else { 3.2 });
    pen.class("message");
    let style = if trace.is_reply(message) { style.dashed(&[6.0, 4.0]) } else { style };
    pen.with_owner(Some(Hit::Message(message, 0)), |pen| lines::arrow(pen, (from, to), texts, style));
    if state == MessageState::Lost {
        timeline::failure(pen, to, if input.is_narrow() { 8.0 } else { 11.0 });
    }
    let next = trace.first_arrival(message).and_then(|arrival| trace.events_from(arrival.index() + 1).next());
    if next.is_some_and(|next| is_named(input, "refused", next) && trace.at(next) <= rows.time.now) {
        taken.push(bounce(pen, input, (from, to), tone));
    }
    let may_delay =
        is_named(input, "delay", event) || is_named(input, &["delay", trace.name(node)].join(" "), event);
    let form = match may_delay && input.is_network && state != MessageState::Lost {
        true => Form::Grip,
        false if is_named(input, "answer", event) => Form::Heart,
        false => Form::Chip,
    };
    let text = input.engine.map_or(text, |engine| words::carried(engine, message));
    Some(Label {
        text,
        tone,
        line: (from, to),
        message: Some(message),
        form,
        is_lost: state == MessageState::Lost,
    })
}

/// Draws a rejected message bouncing off its receiver. Returns the area of its label, or of its tip if it has
/// no label.
fn bounce(pen: &mut Pen, input: &Input<'_>, (from, to): (Point, Point), tone: Tone) -> Rect {
    let rise = (from.y - to.y) * 0.45;
    let end = to.moved(rise.abs(), rise);
    pen.class("bounce");
    pen.arrow(to, end, Style::line(tone, 3.2).dashed(&[5.0, 4.0]));
    if input.is_narrow() {
        return Rect::around(end, (10.0, 10.0));
    }
    let text = say!("roles.refused");
    pen.chip(end.moved(Font::Badge.extent(text).0 / 2.0 + 2.0, 0.0), text, Font::Badge, Tone::Ink)
}

fn heart(pen: &mut Pen, at: Point, size: f64, tone: Tone) -> Rect {
    let half = |way: f64| {
        curve(
            [(0.0, -0.45), (0.6, -1.5), (2.0, -0.2), (0.0, 1.0)]
                .map(|(x, y)| at.moved(way * x * size, y * size)),
        )
    };
    let outline = half(1.0).into_iter().chain(half(-1.0).into_iter().rev());
    pen.class("heart");
    pen.path(outline.collect(), Style::fill(tone.filling()).edged(tone, 2.0));
    Rect::around(at, (2.2 * size, 2.2 * size))
}

impl Label {
    /// Returns the position at which the label must stay, if it has one.
    fn pin(&self, input: &Input<'_>) -> Option<Point> {
        let message = self.message.filter(|_| !input.positions.is_empty())?;
        let [x, y] = label_keys(input.trace(), message).map(|key| input.positions.get(&key).copied());
        Some(Point::new(x? as f64, y? as f64))
    }

    /// Returns the label's pinned position, unless a label of this `size` would cover text or its own cross
    /// there. Draws a callout line if the arrow is no longer beside it.
    fn place_at_pin(&self, pen: &mut Pen, input: &Input<'_>, size: (f64, f64)) -> Option<Point> {
        let (area, (from, to)) = (Rect::around(self.pin(input)?, size), self.line);
        if pen.overlaps_text(area.grown(-3.0, -3.0)) || self.is_lost && area.nearest(to) == to {
            return None;
        }
        let gap = |foot: &Point| area.nearest(*foot).distance(*foot);
        let feet = (0..=20).map(|nth| from.toward(to, f64::from(nth) / 20.0));
        if let Some(foot) = feet.min_by(|a, b| gap(a).total_cmp(&gap(b))).filter(|it| gap(it) > TOUCH / 2.0) {
            pen.leader(area, foot);
        }
        Some(area.middle())
    }

    /// Returns the box of the cross that marks the message as lost, if it was.
    pub(super) fn cross(&self) -> Option<Rect> {
        self.is_lost.then(|| Rect::around(self.line.1, (TOUCH, TOUCH)))
    }

    /// Draws the label, and adds the handle that delays its message or the tap target that drops it.
    pub(super) fn draw(
        &self,
        pen: &mut Pen,
        rows: &Rows<'_>,
        taken: &mut Vec<Rect>,
        instrument: &mut Instrument,
    ) {
        let (input, trace, (from, to)) = (rows.input, rows.input.trace(), self.line);
        let area = match (self.form, self.message) {
            (Form::Grip, Some(message)) => {
                let size = (Font::Value.width(&self.text) + 42.0, 30.0);
                let (field, places) =
                    (self.field(pen, rows, taken), GRIPS.map(|share| from.toward(to, share)));
                let wish =
                    LabelRequest { size, arrows: &[Hit::Message(message, 0)], ..LabelRequest::default() };
                let at = self
                    .place(pen, (rows, &field), &wish, &places, taken, MISLEADING_COST)
                    .unwrap_or(places[0]);
                // The handle moves with the nearest point of its arrow.
                let away = |share: &f64| from.toward(to, *share).distance(at);
                let share = GRIPS.into_iter().min_by(|a, b| away(a).total_cmp(&away(b))).unwrap_or(GRIPS[0]);
                let area = rows.grip(pen, at, &self.text);
                taken.push(area);
                return instrument.handles.push(delay(rows, message, area, share, to.x));
            }
            (Form::Heart, _) => {
                let size =
                    rows.gap(0).map_or(0.0, |gap| gap.height.min(gap.width / 5.0) * 0.18).clamp(7.0, 19.0);
                let owner = self.message.map(|message| Hit::Message(message, 0));
                pen.with_owner(owner, |pen| heart(pen, from.toward(to, 0.42), size, self.tone))
            }
            _ => {
                let bare = [0.5, 0.8, 0.2].map(|share| Rect::around(from.toward(to, share), (TOUCH, TOUCH)));
                let bare = bare.into_iter().find(|area| !taken.iter().any(|other| other.overlaps(*area)));
                let short = self.text.split_once(',').map_or(self.text.as_str(), |it| it.0);
                let tries = [self.text.as_str(), short];
                let field = self.field(pen, rows, taken);
                let Some(area) =
                    tries.into_iter().find_map(|it| self.draw_chip(pen, rows, &field, it, taken)).or(bare)
                else {
                    return;
                };
                area
            }
        };
        taken.push(area);
        let is_offered = |message: &MessageId| {
            input.spec.option("lose").is_none()
                || trace.sent(*message).is_some_and(|sent| is_named(input, "lose", sent))
        };
        instrument.targets.extend(self.message.filter(|_| input.is_network).filter(is_offered).map(
            |message| Target {
                action: Action::Lose(trace.message_ref(message, 0)),
                name: say!("roles.lose", message = words::message(trace, message)),
                area,
            },
        ));
    }

    /// Returns a `LabelPlacer` that holds the obstacles this label must avoid. For a message's label,
    /// overlapping a node's row also has a cost.
    fn field(&self, pen: &Pen, rows: &Rows<'_>, taken: &[Rect]) -> LabelPlacer {
        let mut field = pen.field();
        taken.iter().for_each(|area| field.fill(area.grown(-1.0, -1.0)));
        for (_, track) in rows.tracks.iter().filter(|_| self.message.is_some()) {
            field.add(Obstacle::Area(track.grown(0.0, -5.0), ON_ROW, None));
        }
        field
    }

    /// Chooses the label's position from `positions` and the points beside its arrow. If none is clear, tries
    /// a more distant position with a placement cost below `limit`, and draws a callout line from there to
    /// the arrow.
    fn place(
        &self,
        pen: &mut Pen,
        (rows, field): (&Rows<'_>, &LabelPlacer),
        request: &LabelRequest<'_>,
        positions: &[Point],
        taken: &[Rect],
        limit: f64,
    ) -> Option<Point> {
        let (from, to) = self.line;
        let beside = self.message.map(|_| beside_arrow(from, to, request.size)).unwrap_or_default();
        let near =
            field.best(request, &[positions, &beside].concat()).filter(|(_, cost)| *cost < MISLEADING_COST);
        let led = || {
            let feet = [0.5, 0.35, 0.65, 0.2, 0.8].map(|share| from.toward(to, share));
            let tracks = rows.tracks.iter().map(|(_, track)| track.grown(0.0, -3.0));
            let labels = Vec::from_iter(pen.text_boxes().chain(taken.iter().copied()).chain(tracks));
            let (at, foot, _) =
                field.best_with_leader(request, &feet, &labels, limit).filter(|_| self.message.is_some())?;
            pen.leader(Rect::around(at, request.size), foot);
            Some(at)
        };
        near.filter(|near| near.1 < AMBIGUOUS_COST)
            .map(|near| near.0)
            .or_else(led)
            .or(near.map(|near| near.0))
    }

    /// Draws the label as a chip with `text`. Returns its tap area, or `None` if it does not fit.
    fn draw_chip(
        &self,
        pen: &mut Pen,
        rows: &Rows<'_>,
        field: &LabelPlacer,
        text: &str,
        taken: &[Rect],
    ) -> Option<Rect> {
        let font = match self.message {
            Some(message) if rows.input.trace().is_reply(message) => Font::Reply,
            Some(_) => Font::Chip,
            None => Font::Tag,
        };
        let (size, (from, to)) = (font.extent(text), self.line);
        // A label beside a steep arrow covers none of it.
        let is_steep = self.message.is_some() && to.x - from.x < size.0.min((to.y - from.y).abs()) * 0.4;
        let sides = match font {
            Font::Reply if is_steep => [1.0, -1.0, 0.0],
            _ if is_steep => [-1.0, 1.0, 0.0],
            _ => [0.0, -1.0, 1.0],
        };
        let place = |share: f64, side: f64| {
            let at = from.toward(to, share).moved(side * (size.0 / 2.0 + 6.0), 0.0);
            let x = at.x.min(rows.time.right + 8.0 - size.0 / 2.0).max(rows.time.left + size.0 / 2.0);
            Point::new(x, at.y)
        };
        let shares =
            if font == Font::Reply { [0.5, 0.35, 0.65, 0.2, 0.8] } else { [0.5, 0.65, 0.35, 0.8, 0.2] };
        let places = shares.map(|share| sides.map(|side| place(share, side))).concat();
        let owner = self.message.map(|message| Hit::Message(message, 0));
        let request = LabelRequest { size, arrows: owner.as_slice(), ..LabelRequest::default() };
        let at = self
            .place_at_pin(pen, rows.input, size)
            .or_else(|| self.place(pen, (rows, field), &request, &places, taken, MAX_LEADER_COST))?;
        pen.with_owner(owner, |pen| pen.chip(at, text, font, self.tone));
        Some(Rect::around(at, (size.0, size.1.max(TOUCH))))
    }
}

/// Returns the drag handle that delays a message. The handle is at fraction `share` of the arrow, so it moves
/// by that fraction of the delay.
fn delay(rows: &Rows<'_>, message: MessageId, area: Rect, share: f64, end: f64) -> Handle {
    let (time, trace) = (&rows.time, rows.input.trace());
    let fate = trace.fate(message);
    let held = fate.iter().filter(|it| it.fault == "hand").map(|it| it.size).sum::<u64>();
    // If the axis can grow, the arrival can be dragged half a picture beyond the current time.
    let is_fixed = rows.input.view.is_brief && rows.input.view.window.is_some();
    let beyond = if is_fixed { -24.0 } else { (time.right - time.left) / 2.0 };
    let room = (time.right - end + beyond).max(0.0) / time.width(Duration(STEP as u64));
    let max = (held as i64 / STEP + room as i64 + 1) * STEP;
    Handle {
        effect: Effect::Delay(trace.message_ref(message, 0)),
        name: say!("roles.delay", message = words::message(trace, message)),
        area,
        direction: Direction::Horizontal,
        value: held as i64,
        shown: rough(Duration(held)),
        track: vec![(0, 0.0), (max, share * time.width(Duration(max as u64)))],
        step: STEP,
        key_step: (room as i64 / 20).max(1) * STEP,
    }
}
