//! Draws the operation bars, their linearization points, the register values and any interval that rules out
//! linearizability.

use lightcone_analysis::history::{Action, History};
use lightcone_engine::base::{NodeId, Sort};
use lightcone_words::say;

use super::excerpt::{Bar, Excerpt, Gap, SLOT};
use super::points::{Replay, handle_name};
use super::{format_value, label};
use crate::instruments::pen::Pen;
use crate::instruments::{Direction, Effect, Handle, Input, Rect};
use crate::shape::{Anchor, Font, Point, Style};
use crate::theme::{Colour, Tone};

const DASH: &[f64] = &[7.0, 5.0];

struct Painter<'a> {
    input: &'a Input<'a>,
    excerpt: &'a Excerpt<'a>,
    replay: &'a Replay,
    pen: Pen,
    is_narrow: bool,
    /// The x coordinates of the left edge, of each call and reply, and of the right edge.
    knots: Vec<f64>,
    /// The client of each row; `row_of` maps each bar to its row. The registers are drawn below these rows.
    rows: Vec<NodeId>,
    row_of: Vec<usize>,
    top: f64,
    pitch: f64,
    /// The height of an operation's bar, in pixels.
    bar_height: f64,
}

pub(super) fn paint(input: &Input<'_>, excerpt: &Excerpt<'_>, replay: &Replay) -> (Pen, Vec<Handle>) {
    let (view, is_narrow) = (input.view, input.is_narrow());
    let (rows, row_of) = rows(&excerpt.bars);
    let (left, right, top) = if is_narrow { (54.0, 16.0, 62.0) } else { (116.0, 24.0, 84.0) };
    let pitch = (view.height - top - 22.0) / (rows.len() + excerpt.keys.len()).max(3) as f64;
    let bar_height = (pitch * 0.55).clamp(8.0, if is_narrow { 42.0 } else { 64.0 });
    let (pen, knots) = (Pen::new(view), knots(excerpt, left, view.width - right));
    let mut painter =
        Painter { input, excerpt, replay, pen, is_narrow, knots, rows, row_of, top, pitch, bar_height };
    painter.names();
    painter.verdict();
    painter.bars();
    painter.registers();
    let handles = painter.points();
    painter.labels();
    (painter.pen, handles)
}

/// Returns the client of each row and the row of each bar. A client gets an extra row if it continues after
/// an unanswered operation.
fn rows(bars: &[Bar]) -> (Vec<NodeId>, Vec<usize>) {
    let mut order: Vec<usize> = (0..bars.len()).collect();
    order.order_by_key(|&it| (bars[it].client, it));
    let (mut rows, mut row_of, mut free) = (Vec::new(), vec![0; bars.len()], None);
    for nth in order {
        if rows.last() != Some(&bars[nth].client) || free.is_none_or(|free| bars[nth].from < free) {
            rows.push(bars[nth].client);
        }
        (row_of[nth], free) = (rows.len() - 1, bars[nth].to);
    }
    (rows, row_of)
}

/// Computes the x coordinates of the calls and replies. They are evenly spaced, except that short bars are
/// widened for their labels and the margins are narrow.
fn knots(excerpt: &Excerpt<'_>, left: f64, right: f64) -> Vec<f64> {
    let weight = |slot: i64| {
        let is_bar = |bar: &Bar| bar.from == slot * SLOT && bar.to.unwrap_or(excerpt.end) == bar.from + SLOT;
        let is_open = excerpt.bars.iter().any(|bar| bar.to.is_none());
        match slot {
            _ if excerpt.bars.iter().any(is_bar) => 2.0,
            _ if slot == 0 || (slot + 1) * SLOT == excerpt.end && !is_open => 0.35,
            _ => 1.0,
        }
    };
    let mut sums = vec![0.0];
    let mut sum = 0.0;
    for slot in 0..excerpt.end / SLOT {
        sum += weight(slot);
        sums.push(sum);
    }
    sums.iter().map(|part| left + (right - left) * part / sum).collect()
}

/// Returns the colour of a register value. Numbers use the same colours as the message chips on the lanes.
pub(super) fn tone(value: Option<&str>) -> Tone {
    let of =
        |text: &str| text.parse().unwrap_or_else(|_| text.bytes().fold(0, |sum, it| sum ^ u32::from(it)));
    value.map_or(Tone::Lane, |text| Tone::conversation(of(text)))
}

impl Painter<'_> {
    fn x(&self, position: i64) -> f64 {
        let slot = ((position / SLOT) as usize).min(self.knots.len() - 2);
        let share = (position - slot as i64 * SLOT) as f64 / SLOT as f64;
        self.knots[slot] + share * (self.knots[slot + 1] - self.knots[slot])
    }

    fn y(&self, row: usize) -> f64 {
        self.top + self.pitch * (row as f64 + 0.42)
    }

    fn radius(&self) -> f64 {
        (self.bar_height * 0.32).clamp(11.0, 18.0)
    }

    fn rect(&self, nth: usize) -> Rect {
        let bar = &self.excerpt.bars[nth];
        let (from, to) = (self.x(bar.from), bar.to.map_or(self.input.view.width + 12.0, |to| self.x(to)));
        Rect::new(from, self.y(self.row_of[nth]) - self.bar_height / 2.0, to - from, self.bar_height)
    }

    fn tone(&self, bar: &Bar) -> Tone {
        let value = bar.action.and_then(|it| it.stored().or(it.found()));
        tone(value.map(|value| self.excerpt.history.text(value)))
    }

    /// Returns whether an operation got no reply and a checked property (claim) is reported as violated at
    /// its call.
    fn has_failed(&self, bar: &Bar) -> bool {
        let call = self.excerpt.history.moment(bar.call).and_then(|moment| moment.event);
        bar.to.is_none()
            && self.input.source.broken.iter().any(|it| it.is_failure() && Some(it.event) == call)
    }

    fn key(&self, key: usize) -> &str {
        Some(self.excerpt.keys[key]).filter(|key| !key.is_empty()).unwrap_or("x")
    }

    fn names(&mut self) {
        self.pen.class("name");
        let (left, right) = (self.x(0), self.x(self.excerpt.end));
        let font = if self.is_narrow { Font::Bold } else { Font::Title };
        for row in 0..self.rows.len() + self.excerpt.keys.len() {
            let mut at = Point::new(left / 2.0, self.y(row));
            let name = match self.rows.get(row) {
                Some(&client) => {
                    let line = Style::line(Tone::Lane, 1.0).faint(0.6);
                    self.pen.line(Point::new(left, at.y), Point::new(right, at.y), line);
                    if let Some(card) =
                        self.input.cards.get(client.index()).filter(|_| self.bar_height > 36.0)
                    {
                        self.pen.icon(card.icon, Point::new(at.x, at.y - 10.0), self.bar_height * 0.8);
                        at.y += self.bar_height * 0.4;
                    }
                    History::client_name(self.input.trace(), client)
                }
                None => say!("register.holds", key = self.key(row - self.rows.len())),
            };
            self.pen.text(at, &font.truncate(&name, left - 2.0), font, Tone::Ink, Anchor::Middle);
        }
    }

    /// Draws the verdict above the bars: either why no valid ordering exists, or that the current one is
    /// valid.
    fn verdict(&mut self) {
        let (excerpt, font) = (self.excerpt, if self.is_narrow { Font::Badge } else { Font::Alarm });
        let middle = Point::new(self.x(0).midpoint(self.x(excerpt.end)), self.top / 2.0);
        let has_reads =
            excerpt.bars.iter().any(|bar| bar.to.is_some() && bar.action.is_some_and(Action::looks));
        match &excerpt.gap {
            _ if excerpt.is_refuted && self.input.is_asking => {}
            Some(gap) => self.gap(gap, font),
            None if excerpt.bars.iter().any(|bar| bar.is_blamed) => {
                self.pen.chip(middle, say!("register.no-order"), font, Tone::Lost);
            }
            None if excerpt.bars.iter().any(|bar| self.has_failed(bar)) => {}
            None if has_reads && !self.replay.is_wrong.contains(&true) => {
                self.pen.chip(middle, say!("register.all-right"), font, Tone::Stage(Colour::Green));
            }
            None => {}
        }
        self.pen.class("remark");
        let remark = match excerpt.bars.len() {
            0 => say!("register.none").to_owned(),
            count if excerpt.is_truncated => {
                say!("register.excerpt", count, all = excerpt.history.operations().len())
            }
            _ => return,
        };
        self.pen.text(
            Point::new(6.0, self.input.view.height - 9.0),
            &remark,
            Font::Small,
            Tone::Dim,
            Anchor::Start,
        );
    }

    fn gap(&mut self, gap: &Gap, alarm: Font) {
        self.pen.class("gap");
        let (from, to, y) = (self.x(gap.from), self.x(gap.to), self.top - 10.0);
        let bottom = self.y(self.rows.len() - 1) + self.bar_height / 2.0;
        self.pen.hatch(Rect::new(from, y - 8.0, to - from, bottom - y + 8.0), Tone::Lost);
        for x in [from, to] {
            self.pen.line(Point::new(x, y - 8.0), Point::new(x, bottom), Style::line(Tone::Lost, 1.5));
        }
        let [new, old] = [gap.new, gap.old].map(|value| Some(self.excerpt.history.text(value)));
        let [new_text, old_text] = [new, old].map(|value| Font::Bold.truncate(&format_value(value), 60.0));
        let early = match gap.is_read {
            true => say!("register.early-read", value = new_text),
            false => say!("register.early-write", value = new_text),
        };
        let late = say!("register.late", value = old_text);
        let (width, font) = (self.input.view.width, if self.is_narrow { Font::Bold } else { Font::Title });
        for (start, end, value, long, short, anchor) in [
            (from, self.x(0), new, early, say!("register.needs", value = new_text), Anchor::End),
            (
                to,
                self.x(self.excerpt.end),
                old,
                late,
                say!("register.needs", value = old_text),
                Anchor::Start,
            ),
        ] {
            self.pen.arrow(Point::new(start, y), Point::new(end, y), Style::line(tone(value), 4.0));
            let (x, room) =
                if end < start { (start - 6.0, start - 8.0) } else { (start + 6.0, width - start - 8.0) };
            let text = if font.width(&long) <= room { long } else { short };
            // A label that does not fit may overlap the gap.
            let lacks = (font.width(&text) - room).max(0.0);
            let x = if end < start { x + lacks } else { x - lacks };
            self.pen.text(Point::new(x, y - font.size() - 2.0), &text, font, tone(value), anchor);
        }
        let at = Point::new(from.midpoint(to), alarm.extent("").1 / 2.0 + 5.0);
        self.pen.chip(at, say!("register.gap"), alarm, Tone::Lost);
    }

    fn bars(&mut self) {
        let bars = &self.excerpt.bars;
        for (nth, bar) in bars.iter().enumerate() {
            let (rect, tone) = (self.rect(nth), self.tone(bar));
            let is_fellow = |it: &Bar| it.transaction.is_some() && it.transaction == bar.transaction;
            let last =
                bars.iter().rposition(is_fellow).filter(|_| bars.iter().position(is_fellow) == Some(nth));
            if let Some(last) = last {
                self.pen.class("transaction");
                let width = self.rect(last).right() - rect.x;
                let around = Rect::new(rect.x - 5.0, rect.y - 5.0, width + 10.0, rect.height + 10.0);
                self.pen.rect(around, 14.0, Style::line(Tone::Dim, 1.5).dashed(DASH));
            }
            self.pen.class("bar");
            self.pen.pale(rect, 10.0, tone);
            let is_marked = bar.is_blamed && self.excerpt.gap.is_none() && !self.input.is_asking;
            let edge = if is_marked || self.has_failed(bar) {
                Style::line(Tone::Lost, 4.0)
            } else {
                Style::line(tone, 2.5)
            };
            self.pen.rect(rect, 10.0, if bar.action.is_some() { edge } else { edge.dashed(DASH) });
        }
    }

    fn registers(&mut self) {
        self.pen.class("register");
        let font = [Font::Huge, Font::Large].into_iter().find(|it| it.size() < self.bar_height * 0.7);
        let font = font.unwrap_or(Font::Bold);
        for (key, values) in self.replay.values.iter().enumerate() {
            let y = self.y(self.rows.len() + key);
            for (nth, (from, value)) in values.iter().enumerate() {
                let (left, right) =
                    (self.x(*from), self.x(values.get(nth + 1).map_or(self.excerpt.end, |it| it.0)));
                let (tone, rect) = (
                    tone(value.as_deref()),
                    Rect::new(left, y - self.bar_height / 2.0, right - left, self.bar_height),
                );
                self.pen.rect(rect, 0.0, Style::fill(tone.filling()).edged(tone, 1.5));
                // Draw the value in the widest gap between the vertical lines.
                let points =
                    self.replay.order.iter().map(|&it| &self.excerpt.bars[it]).filter(|it| it.key >= key);
                let marks = points.map(|it| self.x(it.point)).filter(|x| left < *x && *x < right);
                let stops: Vec<f64> = [left].into_iter().chain(marks).chain([right]).collect();
                let widest = stops.windows(2).max_by(|a, b| (a[1] - a[0]).total_cmp(&(b[1] - b[0])));
                let Some(&[from, to]) = widest.filter(|it| it[1] - it[0] > font.size() * 0.7) else {
                    continue;
                };
                let text = format_value(value.as_deref());
                let font = if font.width(&text) < to - from - 4.0 { font } else { Font::Bold };
                let (at, text) = (Point::new(from.midpoint(to), y), font.truncate(&text, to - from));
                self.pen.text(at, &text, font, Tone::Stage(Colour::OnFill), Anchor::Middle);
            }
        }
    }

    /// Draws the linearization points, their lines to the registers and a marker for each read. Returns the
    /// points' drag handles.
    fn points(&mut self) -> Vec<Handle> {
        let (bars, radius) = (&self.excerpt.bars, self.radius());
        let mut said: Vec<Rect> = Vec::new();
        for &nth in &self.replay.order {
            let (bar, is_wrong) = (&bars[nth], self.replay.is_wrong[nth]);
            let (at, y) =
                (Point::new(self.x(bar.point), self.y(self.row_of[nth])), self.y(self.rows.len() + bar.key));
            let (mark, tone) = (Point::new(at.x, y), if is_wrong { Tone::Lost } else { Tone::Ink });
            self.pen.class(if is_wrong { "contradiction" } else { "point" });
            if !is_wrong && bar.action.is_some_and(Action::writes) {
                self.pen.line(at, Point::new(at.x, y + self.bar_height / 2.0), Style::line(tone, 4.0));
                continue;
            }
            self.pen.line(at, mark, Style::line(tone, 2.5).dashed(DASH));
            if is_wrong {
                self.contradiction(nth, mark, &mut said);
            } else {
                self.pen.circle(mark, radius * 0.9, Style::fill(Tone::Panel).edged(tone, 2.0));
                let tick = [(-0.4, 0.0), (-0.1, 0.3), (0.4, -0.3)];
                let tick = tick.map(|(x, y)| Point::new(mark.x + x * radius, mark.y + y * radius));
                self.pen.path(tick.to_vec(), Style::line(tone, 2.5).round());
            }
        }
        (0..bars.len()).filter(|&it| bars[it].action.is_some()).map(|nth| self.handle(nth)).collect()
    }

    fn contradiction(&mut self, nth: usize, mark: Point, labels: &mut Vec<Rect>) {
        let (bar, radius) = (&self.excerpt.bars[nth], self.radius());
        self.pen.burst(mark, radius * 1.55);
        self.pen.cross(mark, radius * 0.35, Style::line(Tone::Stage(Colour::OnLine), 3.0).round());
        let read = bar.action.and_then(Action::found).map(|value| self.excerpt.history.text(value));
        let [read, held] =
            [read, self.replay.found[nth].as_deref()].map(|it| Font::Bold.truncate(&format_value(it), 70.0));
        let text =
            say!("register.contradicts", read, key = Font::Bold.truncate(self.key(bar.key), 60.0), held);
        let font =
            if self.is_narrow || self.pitch - self.bar_height < 36.0 { Font::Badge } else { Font::Alarm };
        let (width, height) = font.extent(&text);
        let x = mark.x.min(self.input.view.width - width / 2.0 - 2.0).max(width / 2.0 + 2.0);
        let at = Point::new(x, mark.y + (self.bar_height + height) / 2.0 + 4.0);
        if !labels.iter().any(|other| other.overlaps(Rect::around(at, (width, height)))) {
            labels.push(self.pen.chip(at, &text, font, Tone::Lost));
        }
    }

    fn handle(&mut self, nth: usize) -> Handle {
        let (bar, trace) = (&self.excerpt.bars[nth], self.input.trace());
        let (first, last) = self.excerpt.range(bar);
        let between = (first / SLOT + 1..=last / SLOT).map(|slot| slot * SLOT);
        let stops = [first].into_iter().chain(between).chain([last]);
        let (client, operation) = (History::client_name(trace, bar.client), label(self.excerpt, bar, false));
        let index = self.replay.order.iter().position(|&it| it == nth).unwrap_or(0) + 1;
        let held = format_value(self.replay.found[nth].as_deref());
        Handle {
            effect: Effect::View(handle_name(bar)),
            name: say!("register.point", client, operation),
            area: self.pen.knob(Point::new(self.x(bar.point), self.y(self.row_of[nth])), self.radius()),
            direction: Direction::Horizontal,
            value: bar.point - bar.from,
            shown: say!("register.place", place = index, count = self.replay.order.len(), held),
            track: stops.map(|position| (position - bar.from, self.x(position))).collect(),
            step: 1,
            key_step: SLOT / 4,
        }
    }

    /// Draws each operation's label inside its bar, on the wider side of the linearization point, or above
    /// the bar if it does not fit.
    fn labels(&mut self) {
        self.pen.class("operation");
        let (width, radius) = (self.input.view.width, self.radius());
        for (nth, bar) in self.excerpt.bars.iter().enumerate() {
            let (rect, x) = (self.rect(nth), self.x(bar.point));
            let (left, right) = (rect.x + 9.0, rect.right().min(width) - 9.0);
            let (before, after) = (x - radius - left, right - x - radius);
            let texts = [true, false].map(|is_full| label(self.excerpt, bar, is_full));
            let fonts = [Font::Large, Font::Value, Font::Bold];
            let fonts = &fonts[usize::from(self.is_narrow || self.bar_height < 34.0)..];
            let mut ways = texts.iter().flat_map(|text| fonts.iter().map(move |font| (text, *font)));
            if let Some((text, font)) = ways.find(|(text, font)| font.width(text) + 2.0 <= before.max(after))
            {
                let (x, anchor) = if before < after { (right, Anchor::End) } else { (left, Anchor::Start) };
                // Mask the lines of other points behind the label.
                let (size, y) = ((font.width(text), font.size() + 2.0), rect.middle().y);
                let ground = Rect::around(Point::new(anchor.start(x, size.0) + size.0 / 2.0, y), size);
                self.pen.pale(ground, 0.0, self.tone(bar));
                self.pen.text(Point::new(x, y), text, font, Tone::Ink, anchor);
                continue;
            }
            let next = (nth + 1..self.row_of.len()).find(|&it| self.row_of[it] == self.row_of[nth]);
            let text =
                Font::Bold.truncate(&texts[1], next.map_or(width / 2.0, |it| self.rect(it).x - rect.x - 4.0));
            let lift = if bar.transaction.is_some() { 14.0 } else { 9.0 };
            let at = Point::new(rect.x.min(width - Font::Bold.width(&text) - 2.0), rect.y - lift);
            let ground = Rect::new(at.x - 1.0, at.y - 7.0, Font::Bold.width(&text) + 2.0, 14.0);
            self.pen.rect(ground, 4.0, Style::fill(Tone::Panel));
            self.pen.text(at, &text, Font::Bold, Tone::Ink, Anchor::Start);
        }
    }
}
