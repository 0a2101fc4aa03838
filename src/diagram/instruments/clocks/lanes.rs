//! Draws the clock rulers along true time, with the compared events, the messages between them and any
//! optional extras.

use lightcone_engine::base::{EventId, MessageId, NodeId};
use lightcone_words::say;

use super::super::pen::Pen;
use super::super::{Handle, Input, Instrument, Rect, TextTable};
use super::marks::{self, EventOutcome, Mark};
use super::ruler::{NAME_LIFT, Ruler, Scale, annotation, boxed, brace, dot, signed_duration};
use super::settings::Settings;
use super::timeout::{self, TOLERANCE};
use super::{bound, device, grips, news, order, people};
use crate::shape::{Anchor, Font, Point, Style};
use crate::theme::Tone;

struct Lanes<'a> {
    input: &'a Input<'a>,
    scale: Scale,
    rulers: Vec<Ruler>,
    /// The ruler of each node's monotonic clock; empty if monotonic clocks are not shown.
    monotonic: Vec<Ruler>,
    marks: Vec<Mark>,
    /// The top and bottom y coordinates of the area for the rulers.
    heights: (f64, f64),
    /// The distance in pixels between an event's label and its ruler.
    lift: f64,
    /// The length in nanoseconds of the timeout to draw, if any.
    timeout: Option<f64>,
}

pub(super) fn draw(input: &Input<'_>, settings: &Settings) -> Instrument {
    let (width, height) = (input.view.width, input.view.height);
    let has_order = settings.nodes.len() > 1 && !input.spec.fields.is_empty();
    let window = settings.window.unwrap_or((0.0, (input.now().0 as f64 * 1.05).max(1e6)));
    let scale = Scale::new(input, window, settings.unit, if has_order { order::WIDTH + 12.0 } else { 0.0 });
    let mut card = scale.wide_or_narrow(
        Rect::new(width - order::WIDTH - 16.0, 12.0, order::WIDTH, height - 28.0),
        Rect::new(8.0, height - order::HEIGHT - 4.0, width - 16.0, order::HEIGHT),
    );
    let bottom = if has_order && scale.is_narrow { card.y - 4.0 } else { height - 10.0 };
    let room =
        input.spec.option("drives").filter(|_| has_order).map(|_| device::make_room(&scale, &mut card));
    let top = scale.wide_or_narrow(34.0 + room.map_or(0.0, Rect::bottom), 20.0);
    let (mut lanes, people) =
        (Lanes::new(input, settings, scale, (top, bottom)), people::find(input, settings));
    if people.is_some() {
        lanes.separate_rulers();
    }
    let mut pen = Pen::new(input.view);
    lanes.draw_grid(&mut pen);
    let mut targets = Vec::new();
    match people {
        Some(people) => people::draw(&mut pen, input, (&lanes.scale, &lanes.rulers), people, &lanes.marks),
        None => targets.extend(news::draw(&mut pen, input, &lanes.scale, &lanes.rulers, &lanes.marks)),
    }
    lanes.draw_partner(&mut pen);
    let handles = (0..lanes.rulers.len()).flat_map(|lane| lanes.draw_lane(&mut pen, lane)).collect();
    if has_order {
        order::draw(&mut pen, input, &lanes.scale, &lanes.marks, card);
    }
    let state = room.map(|room| device::draw(&mut pen, input, &lanes.marks, room));
    let description = lanes.description() + &state.map(|state| format!(" {state}.")).unwrap_or_default();
    let drawing = pen.finish(say!("instrument.clocks"), description);
    Instrument { drawing, handles, targets, text_table: lanes.text_table(), ..Instrument::default() }
}

impl<'a> Lanes<'a> {
    fn new(input: &'a Input<'a>, settings: &Settings, scale: Scale, (top, bottom): (f64, f64)) -> Self {
        let has_monotonic = input.spec.option("monotonic").is_some();
        // A single ruler leaves space above it for the node that it communicates with.
        let first = if settings.nodes.len() == 1 { top + (bottom - top) * 0.24 } else { top };
        let slot = (bottom - first) / settings.nodes.len() as f64;
        let height = (slot * if has_monotonic { 0.18 } else { 0.25 }).clamp(26.0, 84.0);
        let (lift, below) =
            ((slot * 0.32).min(scale.wide_or_narrow(70.0, 50.0)), scale.wide_or_narrow(44.0, 34.0));
        let block = lift + 16.0 + (height + below) * if has_monotonic { 2.0 } else { 1.0 };
        let (mut rulers, mut monotonic) = (Vec::new(), Vec::new());
        for (nth, &node) in settings.nodes.iter().enumerate() {
            let y = first + slot * nth as f64 + (slot - block) / 2.0 + lift + 16.0;
            let area = Rect::new(scale.left, y, scale.right - scale.left, height);
            let mut ruler = Ruler::new(input.trace(), node, area);
            if input.is_asking {
                ruler.numbered_to = input.now().0 as f64;
            }
            if has_monotonic {
                monotonic.push(ruler.monotonic(Rect {
                    y: y + height + below,
                    height: height * 0.85,
                    ..area
                }));
            }
            rulers.push(ruler);
        }
        let marks = marks::find(input, settings, &scale);
        Self {
            input,
            scale,
            rulers,
            monotonic,
            marks,
            heights: (top, bottom),
            lift,
            timeout: settings.timeout,
        }
    }

    /// Moves two rulers to the top and bottom of the area, with their events on the outer edges.
    fn separate_rulers(&mut self) {
        let ([upper, lower], (top, bottom)) = (&mut self.rulers[..], self.heights) else { return };
        self.lift = self.lift.min(54.0);
        let margin = self.lift + self.scale.wide_or_narrow(22.0, 13.0);
        (upper.area.y, lower.area.y) = (top + margin, bottom - margin - lower.area.height);
        lower.is_flipped = true;
    }

    fn time(&self, event: EventId) -> f64 {
        self.input.trace().at(event).0 as f64
    }

    fn name(&self, node: NodeId) -> &str {
        self.input.trace().shown_name(node)
    }

    fn draw_grid(&self, pen: &mut Pen) {
        let (scale, (top, bottom), step) = (&self.scale, self.heights, self.scale.step() as f64);
        let mut upright = |at: f64, style| {
            pen.line(Point::new(scale.x(at), top), Point::new(scale.x(at), bottom), style);
        };
        for nth in (scale.from / step).ceil() as u64..=(scale.to / step) as u64 {
            upright(nth as f64 * step, Style::line(Tone::Lane, 1.0).faint(0.16));
        }
        let now = self.input.now().0 as f64;
        if scale.contains(now) && self.marks.len() < 2 {
            upright(now, Style::line(Tone::Dim, 1.5).dashed(&[4.0, 4.0]));
        }
        let (at, text) = (Point::new(scale.left, top - 11.0), say!("clocks.axis", unit = scale.unit_name()));
        pen.text(at, &text, scale.wide_or_narrow(Font::Body, Font::Small), Tone::Dim, Anchor::Start);
    }

    /// Draws the timeline of the node's communication partner, and the messages between the two. The partner
    /// is the receiver of the first highlighted event's message. Draws nothing and returns `None` unless
    /// exactly one node's clock is shown.
    fn draw_partner(&self, pen: &mut Pen) -> Option<()> {
        let (trace, scale, [ruler]) = (self.input.trace(), &self.scale, &self.rulers[..]) else {
            return None;
        };
        let partner = trace.receiver(trace.message(self.marks.first()?.event)?);
        let y = self.heights.0 + scale.wide_or_narrow(44.0, 30.0);
        (partner != ruler.node).then_some(())?;
        pen.class("partner");
        pen.line(Point::new(scale.left, y), Point::new(scale.right, y), Style::line(Tone::Lane, 2.0));
        let area = Rect::new(scale.left, y, 0.0, 0.0);
        Ruler::new(trace, partner, area).draw_name(pen, self.input, y - 12.0);
        // A reply has no marked event until it arrives.
        let request = trace.message(self.marks.first()?.event)?;
        let turn = trace.first_arrival(request).map(|arrival| trace.turn_of(arrival));
        let is_reply = |message: &MessageId| {
            trace.receiver(*message) == ruler.node
                && trace.sent(*message).is_some_and(|sent| Some(trace.turn_of(sent)) == turn)
        };
        let second = self.marks.get(1).and_then(|mark| trace.message(mark.event));
        let second = second.or_else(|| trace.message_ids().find(is_reply));
        for (message, colour) in [request].into_iter().chain(second).zip(1..) {
            let Some(sent) = trace.sent(message) else { continue };
            let (from, to) =
                if trace.node(sent) == ruler.node { (ruler.area.y, y) } else { (y, ruler.area.y) };
            let style = Style::line(Tone::conversation(colour), 2.5).dashed(if trace.is_reply(message) {
                &[7.0, 5.0]
            } else {
                &[]
            });
            let start = Point::new(scale.x_within(self.time(sent)), from);
            marks::draw_flight(
                pen,
                self.input,
                message,
                (start, &|at| Point::new(scale.x_within(at), to)),
                style,
            );
        }
        Some(())
    }

    fn draw_lane(&self, pen: &mut Pen, lane: usize) -> Vec<Handle> {
        let (scale, ruler) = (&self.scale, &self.rulers[lane]);
        let own: Vec<&Mark> = self.marks.iter().filter(|mark| mark.lane == lane).collect();
        ruler.draw_name(pen, self.input, ruler.y_on_event_side(NAME_LIFT));
        ruler.draw_tape(pen, scale);
        self.draw_stale_interval(pen, lane);
        let mut busy = own.last().map_or((0.0, 0.0), |mark| {
            // A label close to the ruler extends into the row of drag handles.
            let words = if self.lift < 46.0 { self.event_font().width(&mark.label) } else { 0.0 };
            let half = (words / 2.0 + 12.0).clamp(24.0, 70.0);
            (scale.x(mark.at) - half, scale.x(mark.at) + half)
        });
        for mark in &own {
            bound::draw_band(pen, self.input, (scale, ruler), mark);
        }
        // Only the first event's commit wait affects the ordering.
        let first = self.marks.first().filter(|mark| mark.lane == lane);
        let wait = first.and_then(|mark| bound::draw_wait(pen, self.input, (scale, ruler), mark));
        busy.1 = wait.as_ref().map_or(busy.1, |(end, _)| busy.1.max(end + 6.0));
        let stamp = |mark: &&Mark| {
            (mark.is_stamped() || mark.outcome == EventOutcome::Open).then_some(())?;
            // A timestamp that differs from the clock reading is drawn where the ruler shows that value.
            let wall = mark.stamp.map_or(mark.reading, |(wall, _)| wall);
            let is_reading = wall.abs_diff(mark.reading) < 1_000;
            let at = if is_reading { mark.at } else { ruler.time_of_reading((mark.at, scale.to), wall) };
            let is_in_sight = is_reading || ruler.read(at).abs_diff(wall) < 1_000;
            is_in_sight.then(|| ruler.stamp(scale, at, mark.stamp_text(scale), mark.tone))
        };
        let receipts = own.iter().filter_map(|mark| self.receipt(mark));
        let receipts = receipts.map(|(at, text)| ruler.stamp(scale, at, text, self.marks[0].tone));
        ruler.draw_ticks(pen, scale, &receipts.chain(own.iter().filter_map(stamp)).collect::<Vec<_>>());
        self.draw_durations(pen, lane, &own);
        for mark in &own {
            self.draw_raise(pen, mark);
            self.draw_event(pen, mark);
        }
        let mut handles = grips::draw(pen, self.input, (scale, ruler), self.instant(lane), busy);
        handles.extend(wait.and_then(|(_, handle)| handle));
        handles
    }

    /// Returns the true time at which a clock's error is reported: the lane's first event, or else the
    /// current time.
    fn instant(&self, lane: usize) -> f64 {
        let now = (self.input.now().0 as f64).clamp(self.scale.from, self.scale.to);
        self.marks.iter().find(|mark| mark.lane == lane).map_or(now, |mark| mark.at)
    }

    fn event_font(&self) -> Font {
        self.scale.wide_or_narrow(Font::Larger, Font::Value)
    }

    fn draw_event(&self, pen: &mut Pen, mark: &Mark) {
        let (scale, font) = (&self.scale, self.event_font());
        let ruler = &self.rulers[mark.lane];
        let (foot, y) = (Point::new(scale.x(mark.at), ruler.y(0.0)), ruler.y_on_event_side(self.lift));
        let label = font.truncate(&mark.label, scale.wide_or_narrow(220.0, 130.0));
        let size = (font.width(&label) + 22.0, font.size() + scale.wide_or_narrow(18.0, 11.0));
        let x = foot.x.min(scale.right - size.0 / 2.0).max(scale.left + size.0 / 2.0);
        pen.class("event");
        pen.line(foot, Point::new(foot.x, y), Style::line(mark.tone, 2.5));
        boxed(pen, Rect::around(Point::new(x, y), size), &label, font, mark.tone);
        if mark.is_harmed {
            pen.class("harm");
            pen.burst(foot, scale.wide_or_narrow(19.0, 12.0));
        }
        dot(pen, foot, mark.tone);
    }

    /// Returns the true time and the hybrid timestamp at which the node of `mark` learned of the first event.
    /// Returns `None` unless the timestamp of `mark` is the next one after it.
    fn receipt(&self, mark: &Mark) -> Option<(f64, String)> {
        let (trace, first) = (self.input.trace(), self.marks.first()?);
        let arrival = self.input.source.causality.first_to_know(trace.node(mark.event), first.event)?;
        let (wall, counter) = first.stamp?;
        let received = (wall, counter + 1).max((trace.wall(arrival).0, 0));
        let is_next = first.lane != mark.lane && mark.stamp == Some((received.0, received.1 + 1));
        (is_next && arrival < mark.event)
            .then(|| (self.time(arrival), marks::format_stamp(&self.scale, received)))
    }

    /// Draws an arrow from an event to its timestamp, if a hybrid clock raised the timestamp above the clock
    /// reading.
    fn draw_raise(&self, pen: &mut Pen, mark: &Mark) {
        let (scale, ruler, Some((wall, 1..))) = (&self.scale, &self.rulers[mark.lane], mark.stamp) else {
            return;
        };
        let (left, right) = (scale.x(mark.at), scale.x(ruler.time_of_reading((mark.at, scale.to), wall)));
        let y = ruler.y_on_far_side(9.0);
        pen.class("raise");
        pen.line(Point::new(left, ruler.y(0.9)), Point::new(left, y), Style::line(mark.tone, 2.0));
        pen.arrow(Point::new(left, y), Point::new(right, y), Style::line(mark.tone, 3.0));
        let text = match self.receipt(mark) {
            Some((_, received)) => say!("clocks.after-receipt", received, stamp = mark.stamp_text(scale)),
            None => say!("clocks.raised", reading = scale.format_reading(mark.reading)),
        };
        let middle = Point::new(left.midpoint(right), ruler.y_on_far_side(scale.wide_or_narrow(29.0, 23.0)));
        annotation(pen, scale, middle, &text, scale.wide_or_narrow(Font::Title, Font::Bold), mark.tone);
    }

    /// Hatches the period in which a second write would get a lower timestamp than the first, despite
    /// happening later. During this period, the second writer's clock has not yet reached the first write's
    /// timestamp.
    fn draw_stale_interval(&self, pen: &mut Pen, lane: usize) {
        let (scale, ruler, [first, second]) = (&self.scale, &self.rulers[lane], &self.marks[..]) else {
            return;
        };
        let (Some((stamp, 0)), Some((_, 0))) = (first.stamp, second.stamp) else { return };
        if self.input.is_asking || self.input.spec.option("lost").is_none() || second.lane != lane {
            return;
        }
        pen.class("danger");
        let mut last: Option<Rect> = None;
        for (from, to) in ruler.pieces(scale).into_iter().filter(|(_, to)| *to > first.at) {
            let from = from.max(first.at);
            let width = (ruler.time_of_reading((from, to), stamp) - from) * scale.density();
            if width >= 1.0 {
                let area = Rect { x: scale.x(from), width, ..ruler.area };
                pen.hatch(area, Tone::Lost);
                let x = last.filter(|before| area.x - before.right() < 1.0).map_or(area.x, |before| before.x);
                last = Some(Rect { x, width: area.right() - x, ..area });
            }
        }
        let (Some(area), stamp) = (last, scale.format_reading(stamp)) else { return };
        let is_lost = second.outcome == EventOutcome::Lost;
        let text = if is_lost { say!("clocks.lost-below", stamp) } else { say!("clocks.below", stamp) };
        brace(pen, scale, area, &text, if is_lost { Tone::Lost } else { Tone::Dim });
    }

    /// Shows the time between a node's two events, `own`, as measured by its wall clock. If monotonic clocks
    /// are shown, also draws that clock's ruler and its measurement.
    fn draw_durations(&self, pen: &mut Pen, lane: usize, own: &[&Mark]) {
        let (scale, monotonic) = (&self.scale, self.monotonic.get(lane));
        if let Some(ruler) = monotonic {
            let stamp = |mark: &&Mark| {
                ruler.stamp(scale, mark.at, scale.format_reading(ruler.read(mark.at)), mark.tone)
            };
            ruler.draw_tape(pen, scale);
            ruler.draw_ticks(pen, scale, &own.iter().map(stamp).collect::<Vec<_>>());
            let at = scale.wide_or_narrow(
                Point::new(10.0, ruler.area.middle().y),
                Point::new(scale.left, ruler.area.y - 8.0),
            );
            pen.class("name");
            pen.text(
                at,
                say!("clocks.monotonic"),
                scale.wide_or_narrow(Font::Title, Font::Small),
                Tone::Dim,
                Anchor::Start,
            );
        }
        let [first, second] = own else { return };
        if let Some(length) = self.timeout {
            for ruler in [&self.rulers[lane]].into_iter().chain(monotonic).filter(|_| !self.input.is_asking) {
                timeout::draw(pen, (scale, ruler), (first.at, length));
            }
            return;
        }
        let (left, passed) = (scale.x(first.at), second.at - first.at);
        let stretch = |ruler: &Ruler| Rect { x: left, width: scale.x(second.at) - left, ..ruler.area };
        let by_wall = second.reading - first.reading;
        let tone = if (by_wall as f64 - passed).abs() > passed * TOLERANCE { Tone::Lost } else { Tone::Ink };
        pen.class("duration");
        let (time, passed, result) =
            (signed_duration(by_wall), signed_duration(passed as i64), self.result());
        let (text, ink) = match monotonic {
            Some(_) => (say!("clocks.by-wall", time), tone),
            None if result.is_some() => (say!("clocks.really", passed), Tone::Ink),
            None if time == passed => (say!("clocks.agrees", passed), tone),
            None => (say!("clocks.passed", passed, time), tone),
        };
        brace(pen, scale, stretch(&self.rulers[lane]), &text, ink);
        if let Some(ruler) = monotonic {
            let time = signed_duration(ruler.read(second.at) - ruler.read(first.at));
            brace(pen, scale, stretch(ruler), &say!("clocks.by-monotonic", time), Tone::Ink);
        }
        if let Some(event) = result {
            let (text, font) = (self.measurement(event), scale.wide_or_narrow(Font::Larger, Font::Title));
            let at = Point::new(stretch(&self.rulers[lane]).middle().x, self.rulers[lane].area.y - self.lift);
            // The phone layout has no space for the result between the arrows.
            let at = Point::new(at.x, scale.wide_or_narrow(at.y, self.heights.0 + 16.0));
            pen.class("result");
            annotation(pen, scale, at, &text, font, if text.ends_with(&passed) { Tone::Ink } else { tone });
        }
    }

    /// Describes the duration that `event` reports as its node's measurement. The event's own label, such as
    /// `took 15 ms`, would read as the true duration.
    fn measurement(&self, event: EventId) -> String {
        let label = self.input.trace().spoken_label(event);
        let Some(start) = label.find(|it: char| it == '−' || it.is_ascii_digit()) else { return label };
        say!("clocks.measures", node = self.name(self.input.trace().node(event)), time = &label[start..])
    }

    /// Returns the event at which the program reports the duration that it measured. The option `result`
    /// gives that event's label. It must occur in the same simulation step as the second highlighted event.
    fn result(&self) -> Option<EventId> {
        let (trace, word, second) =
            (self.input.trace(), self.input.spec.option("result")?, self.marks.get(1)?);
        let turn = trace.turn_of(second.event);
        let mut events = trace.events_from(second.event.index()).take_while(|it| trace.turn_of(*it) == turn);
        events.find(|event| trace.label_word(*event).starts_with(word))
    }

    fn description(&self) -> String {
        let sentence = |mark: &Mark| {
            let (node, event) = (self.name(self.rulers[mark.lane].node), &mark.label);
            let reading = || format!("{} {}", mark.stamp_text(&self.scale), self.scale.unit_name());
            let stamp = mark.vector.clone().unwrap_or_else(reading);
            say!("clocks.says-event", node, event, stamp)
        };
        let result = self.result().map(|event| format!("{}.", self.measurement(event)));
        let all = [say!("clocks.says").to_owned()].into_iter().chain(self.marks.iter().map(sentence));
        all.chain(result).collect::<Vec<_>>().join(" ")
    }

    fn text_table(&self) -> TextTable {
        let (scale, mut rows) = (&self.scale, Vec::new());
        for (lane, ruler) in self.rulers.iter().enumerate() {
            let error = (!self.input.is_asking).then(|| grips::error_text(ruler, scale, self.instant(lane)));
            let row = |cells: [String; 4]| {
                [self.name(ruler.node).to_owned(), error.clone().unwrap_or_default()]
                    .into_iter()
                    .chain(cells)
                    .collect()
            };
            let cells = |mark: &Mark| {
                [
                    mark.label.clone(),
                    scale.format_reading(mark.at as i64),
                    mark.stamp_text(scale),
                    mark.verdict().to_owned(),
                ]
            };
            let before = rows.len();
            rows.extend(self.marks.iter().filter(|mark| mark.lane == lane).map(cells).map(row));
            if rows.len() == before {
                rows.push(row(Default::default()));
            }
        }
        let head = [
            say!("clocks.head.node"),
            say!("clocks.head.clock"),
            say!("clocks.head.event"),
            say!("clocks.head.true-time"),
            say!("clocks.head.stamp"),
            say!("clocks.head.outcome"),
        ];
        TextTable { head: head.map(str::to_owned).to_vec(), rows }
    }
}
