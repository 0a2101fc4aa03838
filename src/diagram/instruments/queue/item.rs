//! One item of a queue: its box, and its row in the text alternative.

use lightcone_engine::base::{Duration, MessageId};
use lightcone_engine::sim::Trace;
use lightcone_words::say;

use crate::instruments::pen::Pen;
use crate::instruments::{Rect, TextTable};
use crate::shape::{Anchor, Font, Point, Style};
use crate::theme::{Colour, Tone};
use crate::words;

pub(super) const FIRST: Tone = Tone::Stage(Colour::Violet);
pub(super) const REPEAT: Tone = Tone::Stage(Colour::Yellow);
pub(super) const ON_FILL: Tone = Tone::Stage(Colour::OnFill);
pub(super) const REPEAT_MARK: &str = "↻";

/// Width in pixels below which an item's box has no outline or symbol.
const THIN: f64 = 9.0;

/// Whether the sender of a queued request is still waiting for the reply.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Deadline {
    /// The deadline is unknown, because the instrument's settings name no timer.
    Unknown,
    /// The sender is waiting. Holds the remaining time, also as a fraction of the timeout.
    Left(Duration, f64),
    /// The sender has retried, but still accepts a reply to this attempt.
    Retried,
    /// Nobody is waiting for the reply any more.
    Abandoned,
}

#[derive(Clone, Debug)]
pub(super) struct Queued {
    /// The item's full label.
    pub(super) name: String,
    /// The text on the item's box. A retry shows the retry symbol instead.
    pub(super) text: String,
    pub(super) tone: Tone,
    pub(super) is_repeat: bool,
    pub(super) deadline: Deadline,
}

impl Queued {
    /// Creates an unnamed item, styled as a first attempt or a retry.
    pub(super) fn plain(is_repeat: bool) -> Self {
        let tone = if is_repeat { REPEAT } else { FIRST };
        Self { name: String::new(), text: String::new(), tone, is_repeat, deadline: Deadline::Unknown }
    }

    pub(super) fn of(trace: &Trace, message: MessageId, is_repeat: bool) -> Self {
        let name = trace.sent(message).map(|sent| trace.spoken_label(sent)).unwrap_or_default();
        Self { name, ..Self::plain(is_repeat) }
    }

    pub(super) fn is_abandoned(&self) -> bool {
        self.deadline == Deadline::Abandoned
    }

    /// Returns the class name of the item's box while it is queued. Tests select shapes by class.
    pub(super) fn class(&self) -> &'static str {
        match (self.is_abandoned(), self.is_repeat) {
            (true, _) => "queue-abandoned",
            (false, true) => "queue-repeat",
            (false, false) => "queue-first",
        }
    }

    /// Draws the item's box, whose fill drains as the deadline approaches. Only the outer rectangle gets
    /// `class`.
    pub(super) fn draw_box(&self, pen: &mut Pen, rect: Rect, class: &'static str) {
        let (is_thin, round) = (rect.width < THIN, (rect.width / 5.0).min(9.0));
        let filled =
            |fill, edge| if is_thin { Style::fill(fill) } else { Style::fill(fill).edged(edge, 1.5) };
        let full = filled(self.tone.filling(), self.tone);
        let empty = if is_thin { full.faint(0.55) } else { filled(Tone::Panel, self.tone) };
        let outer = match self.deadline {
            Deadline::Unknown => full,
            Deadline::Left(..) | Deadline::Retried => empty,
            Deadline::Abandoned if is_thin => Style::fill(Tone::Lane).faint(0.6),
            Deadline::Abandoned => filled(Tone::Line, Tone::Lane),
        };
        pen.class(class);
        pen.rect(rect, round, outer);
        pen.class("");
        if let Deadline::Left(_, share) = self.deadline {
            let height = rect.height * share;
            pen.rect(Rect::new(rect.x, rect.bottom() - height, rect.width, height), round, full);
        }
    }

    /// Draws the item's box with its text, or with a symbol that marks it as retried or abandoned.
    pub(super) fn draw(&self, pen: &mut Pen, rect: Rect, class: &'static str) {
        self.draw_box(pen, rect, class);
        if rect.width < THIN {
            return;
        }
        let at = Point::new(rect.middle().x, rect.middle().y.max(rect.bottom() - 14.0));
        let font = if rect.width < 20.0 { Font::Small } else { Font::Title };
        let ink = match self.deadline {
            Deadline::Left(_, share) if share * rect.height < 20.0 => Tone::Ink,
            Deadline::Retried => Tone::Ink,
            _ => ON_FILL,
        };
        if self.is_abandoned() {
            pen.cross(at, (rect.width / 4.0).min(4.5), Style::line(Tone::Ink, 1.8).round());
        } else if self.is_repeat {
            pen.text(at, REPEAT_MARK, font, ink, Anchor::Middle);
        } else if !self.text.is_empty() && font.width(&self.text) <= rect.width {
            pen.text(rect.middle(), &self.text, font, ink, Anchor::Middle);
        }
    }

    /// Draws an item in transit, which may overlap other items.
    pub(super) fn draw_moving(&self, pen: &mut Pen, rect: Rect) {
        pen.erase(REPEAT_MARK, rect);
        self.draw(pen, rect, "");
    }

    fn cells(&self, place: String) -> Vec<String> {
        let attempt = if self.is_repeat { say!("queue.repeat") } else { say!("queue.first") };
        let left = match self.deadline {
            Deadline::Unknown => String::new(),
            Deadline::Left(left, _) => words::rough(left),
            Deadline::Retried => say!("queue.retried").to_owned(),
            Deadline::Abandoned => say!("queue.abandoned").to_owned(),
        };
        vec![place, self.name.clone(), attempt.to_owned(), left]
    }
}

/// Builds the text alternative: the items in service, labelled `active`, followed by each queue from front to
/// back.
pub(super) fn text_table(active: &str, serving: &[&Queued], queues: &[Vec<&Queued>]) -> TextTable {
    let head = [say!("queue.place"), say!("queue.item"), say!("queue.attempt"), say!("queue.time-left")];
    let mut rows: Vec<Vec<String>> = serving.iter().map(|item| item.cells(active.to_owned())).collect();
    for queue in queues {
        rows.extend(queue.iter().enumerate().map(|(nth, item)| item.cells((nth + 1).to_string())));
    }
    TextTable { head: head.map(str::to_owned).to_vec(), rows }
}
