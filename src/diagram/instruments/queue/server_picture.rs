//! Draws a server's queue: the senders, the length limit, the waiting items and the server.

use lightcone_engine::base::Duration;
use lightcone_engine::sim::{NodeCard, NodeStatus, Role};
use lightcone_words::say;

use super::item::{self, Deadline, Queued};
use super::server::ServerQueue;
use super::{Headline, answers, card_target, is_absent};
use crate::instruments::pen::Pen;
use crate::instruments::{DialState, Direction, Effect, Handle, Input, Instrument, Rect, slider};
use crate::shape::{Anchor, Font, Point, Style};
use crate::theme::Tone;

/// The fraction of the drawing area's height given to the small space-time diagram. That diagram is omitted
/// when the chart of replies is shown.
const STRIP: f64 = 0.36;
/// Minimum number of queue slots drawn.
const MIN_SLOTS: usize = 14;
/// Maximum number of queue slots drawn just to show the full range of the adjustable length limit. If the
/// limit can be set higher than this, the drawing need not cover its whole range.
const WHOLE_RANGE: i64 = 40;
/// Maximum number of held-back requests that are drawn as boxes.
const MAX_HELD_SHOWN: u64 = 40;
/// Minimum height of the queue's pipe, in pixels.
const MIN_PIPE: f64 = 50.0;

struct Picture<'a> {
    input: &'a Input<'a>,
    server: &'a ServerQueue,
    pen: Pen,
    is_narrow: bool,
    /// The area of all queue slots, up to the server's card.
    room: Rect,
    slots: usize,
    pitch: f64,
    /// The x coordinate of the queue's entrance, which is at the length limit if there is one.
    gate: f64,
}

pub(super) fn draw(input: &Input<'_>, server: &ServerQueue) -> Instrument {
    let (width, height, is_narrow) = (input.view.width, input.view.height, input.is_narrow());
    // A short picture drops the legend first, and then the chart of replies.
    let (above, below, legend) = margins(is_narrow);
    let (spare, tiles) = (height - above - MIN_PIPE - below, (0.25 * height).clamp(96.0, 170.0));
    let answers = server.answers.as_ref().filter(|_| spare >= tiles);
    let tiles = answers.map_or(0.0, |_| tiles);
    let has_legend = spare >= tiles + legend;
    let mut picture = Picture::new(input, server, height - tiles - if has_legend { legend } else { 0.0 });
    let headline = headline(input, server);
    let top = picture.room.y - if is_narrow { 72.0 } else { 104.0 };
    let slider = slider::draw(&mut picture.pen, input, top);
    if slider.is_none() && !is_absent(input, "figure") {
        headline.draw(&mut picture.pen, input, top);
    }
    picture.senders();
    picture.queues();
    picture.traffic();
    picture.replies();
    let area = picture.server_card();
    let dial = server.limit.as_ref().filter(|_| !is_absent(input, "limit"));
    let gate = dial.and_then(|dial| limit(&mut picture.pen, dial, picture.room, picture.slots));
    let handles = gate.into_iter().chain(slider).collect();
    picture.counts();
    if has_legend {
        picture.legend();
    }
    if let Some(answers) = answers.filter(|_| !is_absent(input, "answers")) {
        answers.draw(&mut picture.pen, input, Rect::new(0.0, height - tiles, width, tiles), server.capacity);
    }
    let (name, waiting, refused) = (&server.card.name, server.waiting().count(), server.refused);
    let says = format!("{} {}", say!("queue.server-says", name, waiting, refused), headline.says());
    let queues: Vec<_> = server.queues.iter().map(|(_, items)| items.iter().collect()).collect();
    Instrument {
        drawing: picture.pen.finish(say!("instrument.queue"), says),
        handles,
        targets: vec![card_target(&server.card, area)],
        text_table: item::text_table(say!("queue.serving"), server.serving.as_ref().as_slice(), &queues),
        strip: if server.answers.is_some() { 0.0 } else { STRIP },
    }
}

/// Returns the heights of the space above the pipe, the space below it and the legend, in pixels.
fn margins(is_narrow: bool) -> (f64, f64, f64) {
    if is_narrow { (98.0, 54.0, 26.0) } else { (140.0, 68.0, 44.0) }
}

fn headline(input: &Input<'_>, server: &ServerQueue) -> Headline {
    if let Some(answers) = server.answers.as_ref().filter(|_| input.spec.option("figure").is_none()) {
        return answers.headline();
    }
    let count = server.waiting().filter(|it| it.is_repeat).count();
    Headline {
        number: server.waiting().count(),
        words: say!("queue.waiting-at", name = server.card.name),
        remark: if count == 0 { String::new() } else { say!("queue.repeats", count) },
        tone: if server.waiting().any(Queued::is_abandoned) { Tone::Lost } else { Tone::Ink },
    }
}

impl<'a> Picture<'a> {
    fn new(input: &'a Input<'a>, server: &'a ServerQueue, height: f64) -> Self {
        let is_narrow = input.is_narrow();
        let (left, right, max) = if is_narrow { (58.0, 72.0, 130.0) } else { (200.0, 190.0, 200.0) };
        let (above, below, _) = margins(is_narrow);
        let tall = (height - above - below).clamp(MIN_PIPE, max);
        let top = above + ((height - above - below - tall) / 2.0).max(0.0);
        let room = Rect::new(left, top, input.view.width - left - right, tall);
        let limit = server.limit.as_ref().map(|(_, dial)| dial);
        let reach = limit.map_or(0, |it| match it.range.1 {
            max @ ..=WHOLE_RANGE => max,
            max => it.value.saturating_add(it.value / 4 + 1).min(max),
        });
        let longest = server.queues.iter().map(|(_, items)| items.len()).max().unwrap_or(0);
        let slots = longest.max(server.min_slots).max(MIN_SLOTS).max(reach.max(0) as usize);
        let pitch = room.width / slots as f64;
        let gate = limit.map_or(room.x, |it| room.right() - pitch * it.value.max(0) as f64) - 4.0;
        Self { input, server, pen: Pen::new(input.view), is_narrow, room, slots, pitch, gate }
    }

    fn font(&self) -> Font {
        if self.is_narrow { Font::Bold } else { Font::Title }
    }

    /// Draws the clients and the requests that they are holding back.
    fn senders(&mut self) {
        let is_sender = |card: &&NodeCard| {
            matches!(card.role, Some(Role::Client | Role::Station)) && card.node != self.server.card.node
        };
        let senders: Vec<&NodeCard> = self.input.cards.iter().filter(is_sender).collect();
        let (x, size, cell, columns) =
            if self.is_narrow { (27.0, 32.0, 9.0, 5) } else { (66.0, 60.0, 20.0, 5) };
        let held = self.server.held.min(MAX_HELD_SHOWN);
        let pile = cell * held.div_ceil(columns) as f64;
        let y = self.room.middle().y - pile / 2.0;
        for (nth, card) in senders.iter().enumerate().take(2).rev() {
            let shift = 0.25 * size * nth as f64;
            self.pen.icon(card.icon, Point::new(x - 0.1 * size + shift, y - 0.2 * size - shift), size);
        }
        let name = match senders.as_slice() {
            [] => return,
            [one] => &one.name,
            all if all.iter().all(|card| card.role == Some(Role::Station)) => say!("queue.stations"),
            _ => say!("queue.senders"),
        };
        let (font, y) = (self.font(), y + 0.3 * size + 12.0);
        self.pen.text(Point::new(x, y), &font.truncate(name, 2.0 * x), font, Tone::Ink, Anchor::Middle);
        for nth in 0..held {
            let (column, row) = ((nth % columns) as f64 - columns as f64 / 2.0, (nth / columns) as f64);
            let rect = Rect::new(x + cell * column + 1.0, y + 12.0 + cell * row, 0.85 * cell, 0.85 * cell);
            Queued::plain(false).draw(&mut self.pen, rect, "queue-held");
        }
    }

    fn queues(&mut self) {
        let (room, queues) = (self.room, &self.server.queues);
        let (tall, length) = (room.height / queues.len() as f64, room.right() + 8.0 - self.gate);
        self.pen.rect(Rect::new(self.gate, room.y, length, room.height), 0.0, Style::fill(Tone::Panel));
        for y in (0..=queues.len()).map(|nth| room.y + tall * nth as f64) {
            self.pen.line(
                Point::new(self.gate, y),
                Point::new(self.gate + length, y),
                Style::line(Tone::Lane, 4.0),
            );
        }
        let (margin, gap) = ((0.08 * tall).clamp(4.0, 11.0), (0.16 * self.pitch).min(5.0));
        for (row, (label, items)) in queues.iter().enumerate() {
            let y = room.y + tall * row as f64;
            if queues.len() > 1 {
                let at = Point::new(self.gate + 8.0, y + tall / 2.0);
                self.pen.text(at, label, Font::Small, Tone::Dim, Anchor::Start);
            }
            for (nth, item) in items.iter().enumerate() {
                let x = room.right() - self.pitch * (nth + 1) as f64 + gap / 2.0;
                item.draw(
                    &mut self.pen,
                    Rect::new(x, y + margin, self.pitch - gap, tall - 2.0 * margin),
                    item.class(),
                );
            }
        }
    }

    /// Draws the requests that are approaching the queue, and those rejected at its entrance.
    fn traffic(&mut self) {
        let (start, size) = if self.is_narrow { (52.0, (13.0, 18.0)) } else { (116.0, (26.0, 32.0)) };
        let (end, y) = (self.gate - size.0, self.room.middle().y);
        let (room, queues) = (self.room, &self.server.queues);
        for (item, progress) in &self.server.arriving {
            let row = queues.iter().position(|(label, _)| *label == item.name).unwrap_or(queues.len() / 2);
            let ahead = queues.get(row).map_or(0, |(_, items)| items.len());
            let tail = (room.right() - self.pitch * ahead as f64 - size.0).max(end);
            let y = room.y + room.height * (row as f64 + 0.5) / queues.len().max(1) as f64;
            if tail > start {
                item.draw_moving(
                    &mut self.pen,
                    Rect::around(Point::new(start + (tail - start) * progress, y), size),
                );
            }
        }
        if self.server.refused == 0 || is_absent(self.input, "limit") {
            return;
        }
        let (from, to) = (Point::new(end, y), self.bin());
        self.pen.arrow(from, to, Style::line(Tone::Lane, 1.5));
        for (nth, (item, age)) in self.server.recently_rejected.iter().enumerate().rev() {
            // The topmost box gets the text of a queued item with the same colour.
            let like = self.server.waiting().find(|it| nth == 0 && it.tone == item.tone);
            let item = Queued { text: like.map(|it| it.text.clone()).unwrap_or_default(), ..item.clone() };
            item.draw_moving(&mut self.pen, Rect::around(from.toward(to, 0.8 * age), size));
        }
    }

    /// Draws the replies travelling back above the pipe, and whether the latest one arrived in time.
    fn replies(&mut self) {
        let (Some(answers), input) = (&self.server.answers, self.input) else { return };
        let (trace, (x, radius)) = (input.trace(), if self.is_narrow { (27.0, 6.0) } else { (66.0, 11.0) });
        let y = self.room.y - radius - 4.0;
        for packet in input.source.in_flight {
            let word = trace.sent(packet.message).map(|sent| trace.label_word(sent));
            if packet.name.from == self.server.card.node
                && trace.is_reply(packet.message)
                && word != input.spec.option("refused")
            {
                let at =
                    Point::new(self.room.right(), y).toward(Point::new(x, y), super::progress(input, packet));
                let envelope = Rect::around(at, (2.6 * radius, 1.7 * radius));
                let flap =
                    vec![Point::new(envelope.x, envelope.y), at, Point::new(envelope.right(), envelope.y)];
                let line = Style::line(item::FIRST, 1.5);
                self.pen.rect(envelope, 2.0, Style::fill(Tone::Panel).edged(item::FIRST, 1.5));
                self.pen.path(flap, line);
                self.pen.arrow(at.moved(-1.6 * radius, 0.0), at.moved(-3.6 * radius, 0.0), line);
            }
        }
        let (text, tone) = match answers.latest {
            Some(true) => (say!("queue.in-time"), answers::USEFUL),
            Some(false) => (say!("queue.too-late"), Tone::Lost),
            None => return,
        };
        let font = if self.is_narrow { Font::Bold } else { Font::Larger };
        let above_senders = self.room.middle().y - if self.is_narrow { 34.0 } else { 62.0 };
        self.pen.text(
            Point::new(x, above_senders),
            &font.truncate(text, 2.0 * x),
            font,
            tone,
            Anchor::Middle,
        );
    }

    /// Returns the point towards which rejected requests fall.
    fn bin(&self) -> Point {
        let (back, drop) = if self.is_narrow { (26.0, 32.0) } else { (96.0, 42.0) };
        Point::new(self.gate - back, self.room.bottom() + drop)
    }

    fn server_card(&mut self) -> Rect {
        let (room, server) = (self.room, self.server);
        let (width, slot) = if self.is_narrow { (66.0, 13.0) } else { (160.0, 30.0) };
        let area = Rect::new(room.right() + 4.0, room.y - 14.0, width, room.height + 28.0);
        self.pen.card(area);
        let is_slow = answers::bands(self.input).any(|it| it.node == server.card.node && it.to.is_none());
        if is_slow || server.card.status != NodeStatus::Up {
            self.pen.rect(area, 12.0, Style::line(Tone::Lost, 3.0));
        }
        let slot = if self.input.spec.option("serving").is_some() { slot } else { 0.0 };
        if let Some(item) = &server.serving {
            let margin = (0.08 * room.height).clamp(4.0, 11.0);
            let rect = Rect::new(area.x + 0.3 * slot, room.y + margin, slot, room.height - 2.0 * margin);
            item.draw(&mut self.pen, rect, "queue-serving");
        }
        let (free, size) =
            (width - 1.3 * slot, if self.is_narrow { 34.0 } else { (0.4 * room.height).min(64.0) });
        let (x, y, font) = (area.right() - free / 2.0, room.middle().y + 4.0, self.font());
        self.pen.icon(server.card.icon, Point::new(x, y - 12.0 - size / 2.0), size);
        self.pen.text(
            Point::new(x, y),
            &font.truncate(&server.card.name, free),
            font,
            Tone::Ink,
            Anchor::Middle,
        );
        let (state, tone) = match (server.card.status, server.capacity) {
            (NodeStatus::Down, _) => (say!("queue.down").to_owned(), Tone::Lost),
            (_, None) => return area,
            (_, Some(count)) => {
                let rate =
                    if self.is_narrow { say!("queue.rate-short", count) } else { say!("queue.rate", count) };
                (rate, if is_slow { Tone::Lost } else { Tone::Dim })
            }
        };
        self.pen.text(
            Point::new(x, y + 20.0),
            &Font::Bold.truncate(&state, free),
            Font::Bold,
            tone,
            Anchor::Middle,
        );
        area
    }

    /// Draws the counts of abandoned, rejected and held-back requests below the pipe.
    fn counts(&mut self) {
        let (room, server, font) = (self.room, self.server, self.font());
        let width = self.input.view.width;
        let write = |pen: &mut Pen, x: f64, y, text: &str, tone| {
            let half = font.width(text) / 2.0 + 4.0;
            pen.text(Point::new(x.min(width - half).max(half), y), text, font, tone, Anchor::Middle);
        };
        self.pen.class("queue-count");
        let items = server.queues.first().map_or(&[][..], |(_, items)| items);
        let (count, y) = (server.waiting().filter(|it| it.is_abandoned()).count(), room.bottom() + 10.0);
        if count > 0 && !self.input.is_asking {
            // The bracket spans only consecutive abandoned items at the front, so that it covers no live
            // request.
            let run = items.iter().take_while(|it| it.is_abandoned()).count();
            let (left, right) = (room.right() - self.pitch * run as f64 + 1.0, room.right() - 1.0);
            if run == count {
                let bracket = [(left, y), (left, y + 7.0), (right, y + 7.0), (right, y)];
                self.pen.path(bracket.map(|(x, y)| Point::new(x, y)).to_vec(), Style::line(Tone::Lost, 1.5));
            }
            write(&mut self.pen, (left + right) / 2.0, y + 19.0, &say!("queue.wasted", count), Tone::Lost);
        }
        let bin = self.bin();
        if server.refused > 0 && !is_absent(self.input, "limit") {
            write(
                &mut self.pen,
                bin.x,
                bin.y + 13.0,
                &say!("queue.refused", count = server.refused),
                Tone::Ink,
            );
        } else if server.held > 0 {
            write(&mut self.pen, 66.0, bin.y + 13.0, &say!("queue.held", count = server.held), Tone::Ink);
        }
        self.pen.class("");
    }

    /// Draws a legend for the item colours, if the senders' timeouts are known.
    fn legend(&mut self) {
        if self.input.spec.option("timeout").is_none() || is_absent(self.input, "legend") {
            return;
        }
        let with = |deadline| Queued { deadline, ..Queued::plain(false) };
        let entries = [
            (Queued::plain(false), say!("queue.first")),
            (Queued::plain(true), say!("queue.repeat")),
            (with(Deadline::Left(Duration::ZERO, 0.45)), say!("queue.time-left")),
            (with(Deadline::Abandoned), say!("queue.abandoned")),
        ];
        let (font, side, gap, drop) =
            if self.is_narrow { (Font::Small, 14.0, 10.0, 66.0) } else { (Font::Body, 24.0, 26.0, 92.0) };
        let max = self.input.view.width / 4.0 + 8.0;
        let entries = entries.map(|(item, text)| (item, font.truncate(text, max)));
        let width = |text: &str| side + 5.0 + font.width(text) + gap;
        let all: f64 = entries.iter().map(|(_, text)| width(text)).sum();
        let (mut x, y) = ((self.input.view.width - all + gap) / 2.0, self.room.bottom() + drop);
        for (item, text) in &entries {
            item.draw(&mut self.pen, Rect::new(x, y - 0.6 * side, side, 1.2 * side), "");
            self.pen.text(Point::new(x + side + 5.0, y), text, font, Tone::Ink, Anchor::Start);
            x += width(text);
        }
    }
}

/// Draws the queue's length limit as a line across the queue. Returns a drag handle if the learner may change
/// the limit.
pub(super) fn limit(
    pen: &mut Pen,
    (name, dial): &(String, DialState),
    room: Rect,
    indices: usize,
) -> Option<Handle> {
    let pitch = room.width / indices as f64;
    let gate = room.right() - pitch * dial.value.clamp(0, indices as i64) as f64 - 4.0;
    let (top, text) = (Point::new(gate, room.y - 31.0), say!("queue.limit", limit = dial.shown));
    let tone = if dial.is_movable { Tone::Accent } else { Tone::Lane };
    pen.line(top, Point::new(gate, room.bottom() + 6.0), Style::line(tone, 5.0));
    if !dial.is_movable {
        pen.chip(top, &text, Font::Tag, Tone::Ink);
        return None;
    }
    let grip = pen.grip(top, &format!("↔ {text}"));
    let ends = [dial.range.0, dial.range.1.min(indices as i64)];
    Some(Handle {
        effect: Effect::Dial(name.clone()),
        name: dial.title.clone(),
        area: Rect::new(grip.x, grip.y, grip.width, room.bottom() - grip.y),
        direction: Direction::Horizontal,
        value: dial.value,
        shown: dial.shown.clone(),
        track: ends.map(|value| (value, room.right() - pitch * value as f64)).to_vec(),
        step: 1,
        key_step: 1,
    })
}
