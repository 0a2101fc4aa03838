//! A per-second chart of a server's replies, with one tile for each reply, marked as useful or too late.

use std::collections::BTreeMap;

use lightcone_engine::base::{Duration, NodeId, TrueTime};
use lightcone_engine::sim::{EventKind, Note};
use lightcone_words::say;

use super::Headline;
use super::server::leads_to;
use crate::instruments::pen::Pen;
use crate::instruments::{Input, Rect};
use crate::shape::{Anchor, Font, Point, Style};
use crate::theme::{Colour, Tone};
use crate::words;

const SECOND: u64 = Duration::secs(1).0;
/// Maximum number of seconds in the chart. Earlier seconds scroll out of view.
const SECONDS: u64 = 30;
/// Minimum number of tile rows in the chart.
const ROWS: usize = 6;
/// Time for which a reply is shown at its client after it arrives.
const REPLY_DISPLAY_TIME: Duration = Duration::millis(400);
pub(super) const USEFUL: Tone = Tone::Stage(Colour::Green);

/// The numbers of useful and late replies that arrived in one second.
#[derive(Clone, Copy, Default)]
struct Second {
    useful: usize,
    late: usize,
}

pub(super) struct Answers {
    /// The first second in the chart, and the number of seconds that fit.
    span: (u64, u64),
    /// The reply counts for each displayed second. The last second is still in progress.
    seconds: Vec<Second>,
    /// Whether the reply that has just reached a client came in time to be useful, or `None` if no reply has
    /// just arrived.
    pub(super) latest: Option<bool>,
    /// The start time and duration of the server's work on each reply.
    services: Vec<(TrueTime, Duration)>,
}

impl Answers {
    /// Counts a server's useful and late replies in each second, excluding refusals. `useful` is the label of
    /// the event with which a client reacts to a useful reply. All other replies count as late.
    pub(super) fn of(input: &Input<'_>, server: NodeId, useful: &str) -> Result<Self, String> {
        let (trace, now) = (input.trace(), input.now().0 / SECOND);
        let end = input.engine.map_or(0, |engine| engine.setup().horizon.0.div_ceil(SECOND));
        let room = input.spec.option("seconds").map_or(Ok(end.max(now)), str::parse);
        let room = room.map_err(|_| "`seconds` must be a whole number, such as 12")?.clamp(1, SECONDS);
        let mut latest = None;
        let first = input.now().0.div_ceil(SECOND).saturating_sub(room);
        let mut seconds = vec![Second::default(); (now + 1 - first) as usize];
        for event in trace.events().filter(|event| trace.kind(*event) == EventKind::Receive) {
            let is_answer =
                trace.message(event).is_some_and(|it| trace.sender(it) == server && trace.is_reply(it))
                    && input.spec.option("refused") != Some(trace.label_word(event));
            if is_answer && input.now().since(trace.at(event)) < REPLY_DISPLAY_TIME {
                latest = Some(leads_to(trace, event, useful));
            }
            let place = (trace.at(event).0 / SECOND).checked_sub(first).filter(|_| is_answer);
            match place.and_then(|place| seconds.get_mut(place as usize)) {
                Some(second) if leads_to(trace, event, useful) => second.useful += 1,
                Some(second) => second.late += 1,
                None => {}
            }
        }
        Ok(Self { span: (first, room), seconds, latest, services: services(input, server) })
    }

    /// Returns a headline with the number of useful replies in the last complete second.
    pub(super) fn headline(&self) -> Headline {
        let Second { useful, late } = self.seconds.iter().nth_back(1).copied().unwrap_or_default();
        let words = if useful == 1 { say!("queue.one-useful") } else { say!("queue.useful") };
        let remark = if late == 0 { String::new() } else { say!("queue.late", count = late) };
        let tone = match (useful, late) {
            (0, 1..) => Tone::Lost,
            (1.., 0) => USEFUL,
            _ => Tone::Ink,
        };
        Headline { number: useful, words: words.to_owned(), remark, tone }
    }

    pub(super) fn draw(&self, pen: &mut Pen, input: &Input<'_>, area: Rect, capacity: Option<u64>) {
        let (left, right) = if input.is_narrow() { (58.0, 24.0) } else { (110.0, 56.0) };
        let field = Rect::new(left, area.y + 22.0, area.width - left - right, area.height - 52.0);
        let (first, room) = self.span;
        let pitch = field.width / room as f64;
        let x = |at: TrueTime| {
            field.x + pitch * (at.0 as f64 / SECOND as f64 - first as f64).clamp(0.0, room as f64)
        };
        let rows = self.seconds.iter().map(|it| it.useful + it.late).fold(ROWS, usize::max);
        let levels = capacity.map(|present| self.capacities(input, present)).unwrap_or_default();
        let step = field.height / levels.iter().map(|it| it.1).fold(rows as f64, f64::max);
        pen.line(
            Point::new(0.0, area.y),
            Point::new(area.width, area.y),
            Style::line(Tone::Lane, 1.0).faint(0.3),
        );
        let mut notes: Vec<_> = bands(input).collect();
        notes.sort_by_key(|note| note.from);
        let end = |note: &Note<'_>| note.to.unwrap_or_else(|| input.now());
        // Merge overlapping intervals into one band, whose label names no node.
        for group in notes.chunk_by(|one, next| next.from < end(one)) {
            let note = &group[0];
            let (from, to) = (x(note.from), x(group.iter().map(end).fold(note.from, TrueTime::max)));
            let band = Rect::new(from, area.y + 4.0, to - from, field.bottom() - area.y - 4.0);
            pen.rect(band, 4.0, Style::fill(Tone::Lost).faint(0.12));
            let state = note.spoken(input.trace());
            let named = format!("{} {state}", input.trace().shown_name(note.node));
            let mut texts = (group.len() == 1).then_some(named).into_iter().chain([state]);
            let spare = if group.len() == notes.len() && band.width > 10.0 { 40.0 } else { 0.0 };
            if let Some(text) = texts.find(|it| Font::Bold.width(it) <= band.width + spare) {
                pen.text(
                    Point::new(band.middle().x, area.y + 13.0),
                    &text,
                    Font::Bold,
                    Tone::Lost,
                    Anchor::Middle,
                );
            }
        }
        for (nth, second) in self.seconds.iter().enumerate() {
            let width = (x(input.now()) - field.x - pitch * nth as f64).min(pitch) - 2.5;
            for row in 0..second.useful + second.late {
                let (x, y) = (field.x + pitch * nth as f64, field.bottom() - step * (row + 1) as f64);
                tile(pen, Rect::new(x + 1.0, y + 1.0, width.max(1.0), step - 1.5), row < second.useful);
            }
        }
        let levels = Vec::from_iter(levels.iter().map(|&(from, it)| (x(from), field.bottom() - step * it)));
        draw_capacity(pen, &levels, x(input.now()));
        pen.class("");
        let beside = Point::new(field.x - 6.0, field.bottom() - 6.0);
        pen.text(beside, say!("queue.answers"), Font::Small, Tone::Dim, Anchor::End);
        let (now, y) = (x(input.now()), field.bottom() + 15.0);
        for second in (first..=first + room).filter(|it| it % 5 == 0) {
            let at = x(TrueTime(second * SECOND));
            if (at - now).abs() > 44.0 {
                pen.text(Point::new(at, y), &format!("{second} s"), Font::Small, Tone::Dim, Anchor::Middle);
            }
        }
        pen.line(Point::new(now, field.y), Point::new(now, y), Style::line(Tone::Lane, 1.0));
        pen.chip(Point::new(now, y), &words::rough(input.now().since_epoch()), Font::Badge, Tone::Ink);
    }

    /// Returns the server's capacity over time, as `(start time, replies per second)` pairs. A new value
    /// begins at time zero and at each edge of an interval that the chart shades.
    ///
    /// The server reports only its current capacity, `present`. Each earlier value is measured from the first
    /// service time in its interval.
    fn capacities(&self, input: &Input<'_>, present: u64) -> Vec<(TrueTime, f64)> {
        let edges = bands(input).flat_map(|band| [Some(band.from), band.to]).flatten();
        let edges: Vec<TrueTime> = [TrueTime::ZERO].into_iter().chain(edges).collect();
        let measured = edges.windows(2).filter_map(|ends| {
            let (_, length) = self.services.iter().find(|it| (ends[0]..ends[1]).contains(&it.0))?;
            Some((ends[0], (SECOND as f64 / length.0 as f64).round()))
        });
        measured.chain(edges.last().map(|from| (*from, present as f64))).collect()
    }
}

/// Returns the start and duration of the server's work on each request. Work starts once the request has
/// arrived and the previous reply has been sent.
fn services(input: &Input<'_>, server: NodeId) -> Vec<(TrueTime, Duration)> {
    let (trace, mut arrivals, mut all) = (input.trace(), BTreeMap::new(), Vec::new());
    let mut free = TrueTime::ZERO;
    for event in trace.events().filter(|event| trace.node(*event) == server) {
        let (at, number) = (trace.at(event), trace.label_number(event));
        if trace.kind(event) == EventKind::Receive {
            arrivals.insert(number, at);
        } else if trace.kind(event) == EventKind::Send
            && input.spec.option("refused") != Some(trace.label_word(event))
            && let Some(arrival) = arrivals.remove(&number)
        {
            let start = std::mem::replace(&mut free, at).max(arrival);
            all.extend((start < at).then(|| (start, at.since(start))));
        }
    }
    all
}

/// Draws the capacity as a step line through the `(x, y)` points in `levels`, ending at x coordinate `now`.
fn draw_capacity(pen: &mut Pen, levels: &[(f64, f64)], now: f64) {
    let Some(&(left, first)) = levels.first() else { return };
    let ends = levels[1..].iter().map(|it| it.0).chain([now]);
    let points =
        levels.iter().zip(ends).flat_map(|(&(from, y), to)| [Point::new(from, y), Point::new(to, y)]);
    pen.class("queue-capacity");
    pen.path(points.collect(), Style::line(Tone::Ink, 1.5).dashed(&[4.0, 4.0]));
    pen.text(Point::new(left - 6.0, first), say!("queue.capacity"), Font::Small, Tone::Dim, Anchor::End);
}

/// Returns the recorded time intervals to shade in the chart. The `band` option selects them by label, and
/// may include or omit the number at the end of the label.
pub(super) fn bands<'a>(input: &'a Input<'_>) -> impl Iterator<Item = Note<'a>> {
    let is_named = |note: &Note<'_>, label: &str| {
        label == note.words || note.number.is_some_and(|number| label == format!("{} {number}", note.words))
    };
    input
        .trace()
        .notes()
        .filter(move |note| input.spec.option("band").is_some_and(|label| is_named(note, label)))
}

fn tile(pen: &mut Pen, rect: Rect, is_useful: bool) {
    let (class, style) = match is_useful {
        true => ("queue-useful", Style::fill(USEFUL.filling()).edged(USEFUL, 1.0)),
        false => ("queue-late", Style::fill(Tone::Line).edged(Tone::Lane, 0.6)),
    };
    pen.class(class);
    pen.rect(rect, 3.0, style);
    pen.class("");
    let (at, reach) = (rect.middle(), (rect.height.min(rect.width) / 2.0 - 1.5).min(2.5));
    if reach < 2.4 {
        return;
    }
    if is_useful {
        let tick = [(-1.4, 0.0), (-0.4, 1.0), (1.4, -1.0)]
            .map(|(x, y)| Point::new(at.x + x * reach, at.y + y * reach));
        pen.path(tick.to_vec(), Style::line(super::item::ON_FILL, 1.2));
    } else {
        pen.cross(at, reach, Style::line(Tone::Dim, 1.2));
    }
}
