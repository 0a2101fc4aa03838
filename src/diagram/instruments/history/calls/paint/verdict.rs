//! Draws the verdict above the calls, and the line to the call that it refers to.

use super::{Calls, Gap, Painter};
use crate::instruments::Rect;
use crate::shape::{Font, Point, Style};
use crate::theme::{Colour, Tone};

/// Minimum distance between the verdict's pointer line and the edge of a bar, in pixels.
const CLEARANCE: f64 = 10.0;

impl Painter<'_> {
    /// Returns the area that the verdict points at, and the verdict's colour. The area is the last
    /// highlighted bar, or else the end of the failed node's lane.
    fn subject(&self) -> (Rect, Tone) {
        let halt = self.engine.halt().map_or(self.top, |(event, _)| self.y(self.trace.node(event)));
        let rect =
            self.calls.marked.last().map_or(Rect::new(self.edges().1, halt, 0.0, 0.0), |&it| self.rect(it));
        (rect, if self.calls.is_failure { Tone::Lost } else { Tone::Stage(Colour::Green) })
    }

    pub(super) fn has_pointer(&self) -> bool {
        self.calls.gap.is_none() && !self.calls.note.is_empty()
    }

    /// Returns the x coordinate for the line from the verdict text down to its target, such as a failed call.
    /// The line must cross no other highlighted call; returns `None` if that is impossible. Prefers the
    /// target's centre, then the centre of the widest gap.
    pub(super) fn free_above(&self) -> Option<f64> {
        let subject = self.subject().0;
        let above = self.calls.marked.iter().map(|&it| self.rect(it)).filter(|it| it.y < subject.y);
        let covered = Vec::from_iter(above.map(|it| (it.x - CLEARANCE, it.right() + CLEARANCE)));
        let is_free = |x: f64| covered.iter().all(|(from, to)| x < *from || *to <= x);
        let (left, right) = (subject.x + CLEARANCE, subject.right() - CLEARANCE);
        let gap =
            |from: f64| (from, covered.iter().map(|it| it.0).filter(|x| *x > from).fold(right, f64::min));
        let starts = covered.iter().map(|it| it.1).chain([left]);
        let gaps = starts.filter(|x| (left..right).contains(x) && is_free(*x)).map(gap);
        let widest = gaps.max_by(|one, other| (one.1 - one.0).total_cmp(&(other.1 - other.0)));
        Some(subject.middle().x).filter(|x| is_free(*x)).or(widest.map(|(from, to)| from.midpoint(to)))
    }

    fn pointer_x(&self) -> f64 {
        self.free_above().unwrap_or_else(|| self.subject().0.middle().x)
    }

    /// Draws the line from the verdict down to the call or lane that it refers to.
    pub(super) fn pointer(&mut self) {
        let (rect, tone) = self.subject();
        if self.has_pointer() {
            self.pen.class("note");
            let x = self.pointer_x();
            self.pen.line(Point::new(x, 20.0), Point::new(x, rect.y), Style::line(tone, 2.5));
        }
    }

    /// Draws the verdict above all rows, centred between two conflicting calls or over the call that it
    /// refers to.
    pub(super) fn note(&mut self) {
        let (Calls { note, is_failure, gap, .. }, (rect, tone)) = (self.calls, self.subject());
        if note.is_empty() {
            return;
        }
        self.pen.class("note");
        let middle = |it: &Gap| self.rect(it.calls[0]).right().midpoint(self.rect(it.calls[1]).x);
        let x = gap.as_ref().map_or_else(|| self.pointer_x(), middle);
        if *is_failure {
            self.pen.burst(Point::new(rect.right() - 2.0, rect.y), 13.0);
        }
        let font = if self.is_narrow && (gap.is_some() || Font::Alarm.extent(note).0 > self.view.width) {
            Font::Badge
        } else {
            Font::Alarm
        };
        let at = Point::new(x, font.extent("").1 / 2.0 + 3.0);
        let chip = self.pen.chip(at, &font.truncate(note, self.view.width - 28.0), font, tone);
        self.taken.push(chip);
    }
}
