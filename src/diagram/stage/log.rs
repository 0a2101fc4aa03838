//! The `log` widget, which shows a replicated log. An entry's position depends only on its index and on the
//! longest log, so entries line up across cards.

use lightcone_engine::sim::{EntryState, LogEntry};

use crate::kit::chip::{centred, filled, hollow, text_shape};
use crate::shape::{Anchor, Font, Point, Shape, Style};
use crate::theme::{Colour, Tone};

/// Maximum height of a row of log entries, in pixels.
const LINE: f64 = 22.0;
/// Minimum height of a row of log entries, in pixels.
const MIN_LINE: f64 = 16.0;
/// Maximum width of a log entry that shows only its term, in pixels.
const TERM: f64 = 20.0;
/// Height of the row of indices above a log, in pixels.
pub(super) const INDEX_ROW: f64 = 12.0;

/// The largest dimensions among all nodes' replicated logs. Every log is laid out for these, so that the
/// entries line up.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Extent {
    /// The number of entries in the longest log.
    entries: usize,
    /// The width of the widest term number, in pixels. `command` is the width of the widest command.
    term: f64,
    command: f64,
    /// Whether entries grow to use spare width.
    grows: bool,
    /// Whether there is a row for the entries' indices above the log.
    has_indices: bool,
}

impl Extent {
    /// Returns these dimensions enlarged to fit `log`.
    pub(crate) fn with(mut self, log: &[LogEntry]) -> Self {
        self.entries = self.entries.max(LogEntry::with_indices(log).last().map_or(0, |(index, _)| index + 1));
        for entry in log {
            self.term = self.term.max(Font::Cells.width(&entry.term.to_string()) + 5.0);
            self.command = self.command.max(Font::Small.width(&entry.command) + 8.0);
        }
        self
    }

    /// Returns these dimensions for the log on a compact card.
    pub(crate) const fn growing(self, has_indices: bool) -> Self {
        Self { grows: true, has_indices, ..self }
    }

    /// Returns the dimensions and the commands' font for a log that is `width` pixels wide.
    fn fitted(self, width: f64) -> (Self, Font) {
        let large = Self { term: self.term + 5.0, command: 1.2 * self.command, ..self };
        let fits = self.entries as f64 * (large.term + large.command) <= width;
        if self.grows && fits { (large, Font::Bold) } else { (self, Font::Small) }
    }
}

/// Draws a replicated log row by row in the box whose top-left corner is `corner`.
///
/// If the commands do not fit, only the terms are shown. If those do not fit either, the earliest entries are
/// replaced by a count, except in a short log that has no later ones.
pub(crate) fn draw(
    log: &[LogEntry],
    all: Extent,
    corner: Point,
    (width, height): (f64, f64),
) -> Vec<(Shape, Style)> {
    let (all, font) = all.with(log).fitted(width);
    let lines = ((height / MIN_LINE) as usize).max(1);
    let fitting = |cell: f64| (((width + 0.1) / cell) as usize).max(1);
    let whole = (all.term + all.command).max(1.0);
    let has_commands = whole <= width && all.entries <= lines * fitting(whole);
    let cell = if has_commands {
        whole
    } else {
        (width / all.entries.div_ceil(lines) as f64).min(TERM).max(all.term + 1.0)
    };
    let columns = fitting(cell);
    let high = (height / all.entries.div_ceil(columns).clamp(1, lines) as f64).min(LINE);
    let middle = |slot: usize| {
        Point::new(
            corner.x + cell * ((slot % columns) as f64 + 0.5),
            corner.y + high * ((slot / columns) as f64 + 0.5),
        )
    };
    let (mut shapes, slots) = (Vec::new(), lines * columns);
    // The count takes two slots.
    let (own, hidden) = (Extent::default().with(log).entries, (all.entries + 2).saturating_sub(slots));
    // A short log would vanish among the hidden entries, although its end is where the logs differ.
    let is_whole = all.entries <= slots || own <= hidden.min(slots);
    let (first, skipped) = if is_whole { (0, 0) } else { (2, hidden) };
    let left = Point::new(corner.x, middle(0).y);
    if log.is_empty() || skipped > 0 {
        let text = if log.is_empty() { "–".to_owned() } else { format!("{}+", skipped.min(own)) };
        shapes.push(text_shape(&text, Font::Small, Tone::Dim, left, Anchor::Start));
    }
    let (mut entries, mut replaced) =
        (LogEntry::with_indices(log).skip_while(|it| it.0 < skipped).peekable(), Vec::new());
    while let Some((place, entry)) = entries.next() {
        let (at, is_gone) = (middle(first + place - skipped), entry.state == EntryState::Overwritten);
        if entries.peek().is_some_and(|next| next.0 == place) {
            replaced.extend(struck(entry.term, Point::new(at.x + cell / 2.0 - 4.0, at.y - high / 2.0 + 1.0)));
            continue;
        }
        let tone = if is_gone { Tone::Dim } else { Tone::conversation(entry.term) };
        let (style, ink) = match entry.state {
            EntryState::Committed => (filled(tone), Tone::Stage(Colour::OnFill)),
            EntryState::Stored | EntryState::Overwritten => (hollow(tone).dashed(&[3.0, 2.0]), tone),
        };
        let (start, half) = (at.x - cell / 2.0 + 1.0, high / 2.0 - 1.0);
        let line = |from, to| (Shape::Line(from, to), Style::line(ink, 1.2));
        shapes.push((centred(at, cell - 2.0, 2.0 * half, 4.0), style));
        let term = Point::new(if has_commands { start + all.term / 2.0 } else { at.x }, at.y);
        shapes.push(text_shape(&entry.term.to_string(), Font::Cells, ink, term, Anchor::Middle));
        if all.has_indices {
            let above = at.moved(0.0, -(high + INDEX_ROW) / 2.0);
            shapes.push(text_shape(&(place + 1).to_string(), Font::Small, Tone::Dim, above, Anchor::Middle));
        }
        if has_commands {
            let x = start + all.term;
            shapes.push(line(Point::new(x, at.y - half), Point::new(x, at.y + half)));
            shapes.push(text_shape(&entry.command, font, ink, Point::new(x + 3.0, at.y), Anchor::Start));
        }
        if is_gone {
            shapes.push(line(Point::new(start, at.y + half), Point::new(start + cell - 2.0, at.y - half)));
        }
    }
    shapes.append(&mut replaced);
    shapes
}

/// Draws the term of an overwritten entry, struck through, on the corner of the entry that replaced it.
fn struck(term: u32, at: Point) -> [(Shape, Style); 3] {
    let text = term.to_string();
    let half = Font::Cells.width(&text) / 2.0 + 3.0;
    let stroke = Shape::Line(Point::new(at.x - half, at.y + 6.0), Point::new(at.x + half, at.y - 6.0));
    [
        (centred(at, 2.0 * half, 13.0, 3.0), hollow(Tone::Dim)),
        text_shape(&text, Font::Cells, Tone::Dim, at, Anchor::Middle),
        (stroke, Style::line(Tone::Dim, 1.2)),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(log: &[LogEntry], longest: &[LogEntry]) -> Vec<String> {
        let shapes = draw(log, Extent::default().with(longest), Point::new(0.0, 0.0), (80.0, MIN_LINE));
        let text = |(shape, _)| if let Shape::Text { text, .. } = shape { Some(text) } else { None };
        shapes.into_iter().filter_map(text).collect()
    }

    #[test]
    fn short_log_keeps_its_entries_beside_one_that_overflows() {
        let entry = |term| LogEntry { term, command: String::new(), state: EntryState::Stored };
        let long = vec![entry(1); 20];
        assert_eq!(texts(&[entry(1), entry(2)], &long), ["1", "2"]);
        assert!(texts(&long, &long)[0].ends_with('+'));
    }
}
