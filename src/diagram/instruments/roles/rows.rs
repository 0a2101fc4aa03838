//! The large rows: a bar for each span of the role, the hatched overlap with its length, pauses, outages and cards.

use lightcone_engine::base::{Duration, NodeId, Sort, TrueTime};
use lightcone_engine::sim::{SpanKind, Widget};
use lightcone_words::{say, translate_formatted};

use super::CARD;
use super::read::{self, Roles, Tenure};
use crate::instruments::pen::Pen;
use crate::instruments::timeline::{self, Timeline};
use crate::instruments::{Action, Direction, Effect, Handle, Input, Instrument, Rect, Target};
use crate::shape::{Anchor, Font, Point, Style};
use crate::stage::{icons, widgets};
use crate::theme::{Colour, Tone};
use crate::words::rough;

/// The height of a pause within a bar, in pixels.
const PAUSE: f64 = 20.0;
/// A dragged pause or delay is a multiple of this, in nanoseconds.
pub(super) const STEP: i64 = 100_000_000;

/// The layout of the rows.
pub(super) struct Rows<'a> {
    pub(super) input: &'a Input<'a>,
    roles: &'a Roles<'a>,
    pub(super) time: &'a Timeline,
    /// The middle of the first row, and the distance to the next.
    first: f64,
    pitch: f64,
    bar_height: f64,
}

impl<'a> Rows<'a> {
    pub(super) fn new(
        input: &'a Input<'a>,
        roles: &'a Roles<'a>,
        time: &'a Timeline,
        (top, bottom): (f64, f64),
    ) -> Self {
        let count = roles.holders.len().max(2) as f64;
        let bar_height =
            ((bottom - top) / (2.0 * count)).clamp(8.0, if input.is_narrow() { 54.0 } else { 84.0 });
        let pitch = (bottom - top - bar_height) / (count - 1.0);
        Self { input, roles, time, first: top + bar_height / 2.0, pitch, bar_height }
    }

    fn place(&self, node: NodeId) -> Option<usize> {
        self.roles.holders.iter().position(|own| *own == node)
    }

    fn y(&self, place: usize) -> f64 {
        self.first + self.pitch * place as f64
    }

    /// The colour of a node that has a row.
    pub(super) fn tone(&self, node: NodeId) -> Option<Tone> {
        self.place(node).map(|place| Tone::conversation(place as u32 + 1))
    }

    /// The spans in which a node is down: its outages, and its states that `down` names.
    pub(super) fn outages(&self, node: NodeId) -> Vec<(TrueTime, Option<TrueTime>)> {
        let words = timeline::list(self.input, "down");
        let notes =
            self.input.trace().notes().filter(|note| note.node == node && words.contains(&note.words));
        let crashes = timeline::spans(self.input, SpanKind::Outage, node);
        let mut all: Vec<_> = notes.map(|it| (it.from, it.to)).collect();
        all.extend(crashes.iter().map(|it| (it.from, it.to)));
        all.order_by_key(|span| span.0);
        all
    }

    /// A node's line with its outages. Returns where they begin.
    pub(super) fn lane(&self, pen: &mut Pen, node: NodeId, y: f64) -> Vec<Point> {
        let outages = self.outages(node).into_iter().filter_map(|(from, to)| self.time.extent(from, to));
        let outages: Vec<_> = outages.collect();
        self.time.lane(pen, self.input.trace().shown_name(node), y, &outages);
        outages.into_iter().map(|(x, _)| Point::new(x, y)).collect()
    }

    /// Hatches each gap between rows while a node above and one below hold the role, and writes the length of all into the widest.
    pub(super) fn overlaps(&self, pen: &mut Pen, reach: f64) {
        let mut widest: Option<Rect> = None;
        let of_gap = |gap: usize| {
            let is_above = |node| self.place(node) <= Some(gap);
            let spans = read::overlaps(&self.roles.tenures, &|one, other| is_above(one) != is_above(other));
            spans.into_iter().map(move |span| (gap, span))
        };
        for (gap, (from, to)) in (0..self.roles.holders.len()).flat_map(of_gap) {
            let Some((left, right)) = self.time.extent(from, Some(to)) else { continue };
            let (top, bottom) = (self.y(gap), self.y(gap + 1));
            let area = Rect::new(left, top, right - left, bottom - top);
            pen.class("overlap");
            pen.rect(area, 0.0, Style::fill(Tone::Lost.filling()).faint(0.22));
            pen.class("hatching");
            pen.hatch(area, Tone::Lost.filling());
            for x in [left, right] {
                pen.line(Point::new(x, top), Point::new(x, bottom), Style::line(Tone::Lost, 3.0));
                pen.line(
                    Point::new(x, bottom),
                    Point::new(x, reach),
                    Style::line(Tone::Lost, 1.0).dashed(&[2.0, 4.0]),
                );
            }
            if widest.is_none_or(|it| it.width < area.width) {
                widest = Some(Rect::new(
                    left,
                    top + self.bar_height / 2.0,
                    area.width,
                    self.pitch - self.bar_height,
                ));
            }
        }
        if let Some(gap) = widest {
            self.figure(pen, gap);
        }
    }

    /// The length, between two arrows if the overlap has room for it, and else beside it.
    fn figure(&self, pen: &mut Pen, gap: Rect) {
        let is_whole = self.roles.overlaps.len() == 1;
        let value = rough(self.roles.overlap());
        let name = if is_whole { say!("roles.at-once") } else { say!("roles.at-once-in-all") };
        let sizes = [(Font::Colossal, Font::Larger), (Font::Giant, Font::Title), (Font::Larger, Font::Bold)];
        let extent = |(large, small): (Font, Font)| {
            (large.width(&value).max(small.width(name)) + 16.0, large.size() + small.size() + 8.0)
        };
        let (before, behind) = (gap.x - self.time.left, self.time.right - gap.right());
        let fits = |room: f64, sizes: &[(Font, Font)]| {
            sizes.iter().copied().find(|it| extent(*it).0 <= room && extent(*it).1 <= gap.height)
        };
        let fonts = fits(gap.width, &sizes[..2]).or_else(|| fits(gap.width.max(before).max(behind), &sizes));
        let (large, small) = fonts.unwrap_or(sizes[2]);
        let half = extent((large, small)).0 / 2.0;
        let x = match gap.width >= 2.0 * half {
            false if before >= 2.0 * half => gap.x - half,
            false if behind >= 2.0 * half => gap.right() + half,
            _ => gap.middle().x.min(self.input.view.width - half),
        };
        let y = gap.middle().y - small.size() / 2.0 - 2.0;
        pen.class("length");
        pen.text(Point::new(x, y), &value, large, Tone::Lost, Anchor::Middle);
        pen.text(
            Point::new(x, y + large.size() / 2.0 + small.size() / 2.0 + 2.0),
            name,
            small,
            Tone::Ink,
            Anchor::Middle,
        );
        let inner = large.width(&value) / 2.0 + 12.0;
        if is_whole && gap.width / 2.0 > half.max(inner + 24.0) {
            for (from, to) in [(x - inner, gap.x + 3.0), (x + inner, gap.right() - 3.0)] {
                pen.arrow(Point::new(from, y), Point::new(to, y), Style::line(Tone::Lost, 3.0));
            }
        }
    }

    pub(super) fn draw(&self, pen: &mut Pen, instrument: &mut Instrument) {
        for (place, &node) in self.roles.holders.iter().enumerate() {
            let y = self.y(place);
            let failures = self.lane(pen, node, y);
            let pauses = timeline::spans(self.input, SpanKind::Pause, node);
            let raised = if pauses.is_empty() { 0.0 } else { PAUSE / 2.0 + 2.0 };
            for tenure in self.roles.tenures.iter().filter(|it| it.node == node) {
                self.bar(pen, tenure, y, raised);
            }
            for pause in pauses {
                let is_free = instrument.handles.is_empty();
                instrument.handles.extend(self.pause(pen, (pause.from, pause.to), y, is_free));
            }
            instrument.handles.extend(self.end(pen, node, y));
            failures.into_iter().for_each(|at| timeline::failure(pen, at, 11.0));
            instrument.targets.extend(self.card(pen, node, y));
        }
    }

    fn bar(&self, pen: &mut Pen, tenure: &Tenure, y: f64, raised: f64) {
        let Some((left, right)) = self.time.extent(tenure.from, Some(tenure.to)) else { return };
        let tone = self.tone(tenure.node).unwrap_or(Tone::Ink);
        let area = Rect::new(left, y - self.bar_height / 2.0, (right - left).max(3.0), self.bar_height);
        pen.class("tenure");
        pen.rect(area, 10.0, Style::fill(tone.filling()).edged(tone, 1.5));
        let (scale, sentence) = ((self.bar_height / 36.0).min(2.2), tenure.sentence(self.input.trace()));
        let crown = if self.roles.is_shared { 12.0 } else { 30.0 * scale + 10.0 };
        let lasting = match self.roles.is_shared {
            true => say!("roles.lasting", state = sentence, time = rough(tenure.to.since(tenure.from))),
            false => sentence.clone(),
        };
        let texts = [
            (lasting.as_str(), Font::Larger, crown),
            (&lasting, Font::Title, crown),
            (&sentence, Font::Title, crown),
            (&tenure.says, Font::Title, crown),
            (&tenure.says, Font::Bold, 5.0),
            ("", Font::Bold, crown),
        ];
        let fits = |(text, font, start): &(&str, Font, f64)| {
            start + font.width(text) + 5.0 <= area.width && font.size() < area.height
        };
        let Some((text, font, start)) = texts.into_iter().find(fits) else { return };
        pen.class("holder");
        if start == crown && !self.roles.is_shared {
            let (shape, style) = icons::crown(Point::new(left + crown / 2.0, y - raised), scale);
            pen.shape(shape, style);
        }
        pen.text(
            Point::new(left + start, y - raised),
            text,
            font,
            Tone::Stage(Colour::OnFill),
            Anchor::Start,
        );
    }

    /// A pause along the lower edge of its row. It gets a handle if the dial gives its length.
    fn pause(
        &self,
        pen: &mut Pen,
        (from, to): (TrueTime, Option<TrueTime>),
        y: f64,
        is_free: bool,
    ) -> Option<Handle> {
        let (left, right) = self.time.extent(from, to)?;
        let area = Rect::new(left, y + self.bar_height / 2.0 - PAUSE - 4.0, right - left, PAUSE);
        let length = to.unwrap_or(self.time.now).since(from);
        pen.class("pause");
        pen.rect(area, 5.0, Style::fill(Tone::Panel).edged(Tone::Ink, 1.2).dashed(&[4.0, 3.0]));
        let is_set = |value: u64| value == length.0 || to.is_none() && value > length.0;
        let dial = self
            .roles
            .pause
            .as_ref()
            .filter(|it| is_free && it.1.is_movable && is_set(it.1.value.unsigned_abs()));
        let Some((name, dial)) = dial else {
            let text = say!("roles.paused", time = rough(length));
            if Font::Bold.width(&text) + 8.0 < area.width {
                pen.text(area.middle(), &text, Font::Bold, Tone::Ink, Anchor::Middle);
            }
            return None;
        };
        let text = format!("↔ {}", say!("roles.paused", time = dial.shown));
        let grip =
            pen.grip(Point::new(right - Font::Value.width(&text) / 2.0 - 11.0, area.middle().y + 4.0), &text);
        let most = (self.time.now.since(from).0 as i64 + 10 * STEP).max(dial.value).min(dial.range.1);
        Some(Handle {
            effect: Effect::Dial((*name).to_owned()),
            name: dial.title.clone(),
            area: grip,
            direction: Direction::Horizontal,
            value: dial.value,
            shown: dial.shown.clone(),
            track: [dial.range.0, most].map(|it| (it, self.time.width(Duration(it.unsigned_abs())))).into(),
            step: STEP,
            key_step: 5 * STEP,
        })
    }

    /// The handle at the end of a node's last span, if a dial moves that end.
    fn end(&self, pen: &mut Pen, node: NodeId, y: f64) -> Option<Handle> {
        let (_, name, dial) = self.roles.end.as_ref().filter(|it| it.0 == node && it.2.is_movable)?;
        let last = self.roles.tenures.iter().rfind(|it| it.node == node)?;
        let (_, right) = self.time.extent(last.from, Some(last.to))?;
        let area = pen.grip(Point::new(right, y + self.bar_height / 2.0), &format!("↔ {}", dial.shown));
        let step = ((dial.range.1 - dial.range.0) / 30).max(1);
        Some(Handle {
            effect: Effect::Dial((*name).to_owned()),
            name: dial.title.clone(),
            area,
            direction: Direction::Horizontal,
            value: dial.value,
            shown: dial.shown.clone(),
            track: vec![(dial.range.0, 0.0), (dial.range.1, self.time.width(self.roles.reach).max(1.0))],
            step,
            key_step: step,
        })
    }

    /// The first row that `cards` names and the node has: its label, and its value in words.
    pub(super) fn row(&self, node: NodeId) -> Option<(String, String)> {
        let mut labels = timeline::list(self.input, "cards").into_iter();
        let (label, widget): (_, &Widget) =
            labels.find_map(|label| Some((label, self.input.row(node, label)?)))?;
        let value = if let Widget::Value(item) = widget { item.text.clone() } else { widgets::says(widget) };
        Some((translate_formatted(lightcone_engine::label(label)).into_owned(), value))
    }

    fn card(&self, pen: &mut Pen, node: NodeId, y: f64) -> Option<Target> {
        let card = self.input.cards.get(node.index()).filter(|_| !self.input.is_narrow())?;
        let height = self.pitch.min(72.0) - 4.0;
        let area = Rect::new(self.time.right + 18.0, y - height / 2.0, CARD, height);
        let is_down = self.outages(node).iter().any(|(_, to)| to.is_none());
        pen.class("card");
        pen.card(area);
        if is_down {
            pen.rect(area, 12.0, Style::line(Tone::Lost, 2.5));
        }
        pen.icon(card.icon, Point::new(area.x + 28.0, y), height.min(40.0));
        let (x, room) = (area.x + 56.0, CARD - 62.0);
        let row = self.row(node).filter(|_| height > 44.0);
        let at = Point::new(x, if row.is_some() { y - 11.0 } else { y });
        pen.text(at, &Font::Title.cut(&card.name, room), Font::Title, Tone::Ink, Anchor::Start);
        if let Some((label, value)) = row {
            let (indent, tone) =
                (Font::Small.width(&label) + 8.0, if is_down { Tone::Lost } else { Tone::Ink });
            pen.text(
                Point::new(x, y + 13.0),
                &Font::Small.cut(&label, room),
                Font::Small,
                Tone::Dim,
                Anchor::Start,
            );
            let value = Font::Value.cut(&value, room - indent);
            pen.text(Point::new(x + indent.min(room), y + 13.0), &value, Font::Value, tone, Anchor::Start);
        }
        Some(Target { action: Action::Node(node), name: card.name.clone(), area })
    }
}
