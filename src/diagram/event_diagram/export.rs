//! Lays out an event diagram for a file. The picture is as large as its wrapped names and labels need.

use super::layout::CLEARANCE;
use super::{End, EventDiagram, Layout, Viewport};
use crate::export::{finish, wrap};
use crate::shape::{Drawing, Font, Point};

/// The minimum distance between lanes, in pixels.
const MIN_GAP: f64 = 170.0;
/// The length of an arrow that its label leaves uncovered in a vertical diagram, including its dots, in pixels.
const ARROW_ENDS: f64 = 84.0;
/// The factors by which a horizontal diagram may grow, so that no timestamp has to shrink.
const STRETCHES: [f64; 3] = [1.25, 1.5, 2.0];

impl EventDiagram {
    /// Draws the diagram and its title for a file, without shortening any text. The events of a horizontal diagram
    /// spread over `length` pixels, or more if they need it.
    pub fn export(self, is_vertical: bool, length: f64) -> Drawing {
        let lay_out = |length| {
            let size = (if is_vertical { 0.0 } else { length }, 0.0);
            self.clone().lay_out(&Viewport { size, is_vertical, is_export: true, ..Viewport::default() })
        };
        let mut layout = lay_out(length);
        if !is_vertical && layout.has_uneven_stamps() {
            let needed = layout.length;
            let longer = STRETCHES.iter().map(|factor| factor * length).filter(|it| *it > needed);
            layout = longer.map(lay_out).find(|it| !it.has_uneven_stamps()).unwrap_or(layout);
        }
        finish(layout.draw_still(), &self.title)
    }
}

impl Layout {
    /// Returns the width and height of a wrapped label.
    fn label_size(text: &str, font: Font) -> Point {
        let (width, height) = if text.is_empty() { (0.0, 0.0) } else { font.extent(&wrap(text, font)) };
        Point::new(width, height)
    }

    /// Returns the minimum distance between lanes in pixels, or 0 on screen.
    pub(super) fn needed_gap(&self) -> f64 {
        if !self.is_export {
            return 0.0;
        }
        let figure = &self.figure;
        let across = |text: &str, font: Font| self.lanes.turn(Self::label_size(text, font)).y;
        let beside = |text: &str| match self.is_vertical {
            true => across(text, Font::Tag) + 2.0 * (self.radius + 2.0 * CLEARANCE),
            // A label must fit outside the first lane too, where there is only half the distance.
            false => 2.0 * (across(text, Font::Tag) + self.radius + 2.0 * CLEARANCE),
        };
        let mut gap = MIN_GAP;
        for lane in 0..figure.lanes.len() {
            let (width, height) = self.head_size(lane);
            gap = gap.max(self.lanes.at(width, height).y + 3.0 * CLEARANCE);
        }
        for event in 0..figure.events.len() {
            gap = gap.max(beside(&self.event_label(event)));
        }
        for span in &figure.spans {
            gap = gap.max(beside(&span.label));
        }
        for arrow in &figure.arrows {
            let crossed = (figure.position(arrow.from).lane - figure.position(arrow.to).lane).abs();
            gap = gap.max((across(&arrow.label, Font::Reply) + ARROW_ENDS) / crossed.max(1.0));
        }
        // A single lane has only half of this distance on each side.
        if figure.lanes.len() == 1 && self.is_vertical { 2.0 * gap.ceil() } else { gap.ceil() }
    }

    /// Returns the space that the labels need on either side of each event along the time axis, beyond the
    /// `spacing` between any two events, in pixels. Returns nothing on screen.
    pub(super) fn label_margins(&self, spacing: f64) -> Vec<f64> {
        if !self.is_export {
            return Vec::new();
        }
        let usual = if self.is_vertical { Font::Reply.extent("").1 } else { spacing - CLEARANCE };
        let margin = |text: &str, font: Font| (self.lanes.turn(Self::label_size(text, font)).x - usual) / 2.0;
        let events = 0..self.figure.events.len();
        let mut margins = Vec::from_iter(events.map(|it| margin(&self.event_label(it), Font::Tag).max(0.0)));
        for arrow in &self.figure.arrows {
            for end in [arrow.from, arrow.to] {
                if let End::Event(event) = end {
                    margins[event] = margins[event].max(margin(&arrow.label, Font::Reply));
                }
            }
        }
        margins
    }

    /// Draws the diagram without grid ticks, drag handles and trailing empty columns.
    fn draw_still(mut self) -> Drawing {
        let along = |point: Point| self.lanes.turn(point).x;
        let boxes = self.boxes().map(|rect| along(Point::new(rect.right(), rect.bottom())) + CLEARANCE);
        let cuts = self.figure.cuts.iter().flat_map(|cut| self.crossings(cut)).map(|at| along(at) + 30.0);
        let end = if self.figure.has_grid { self.axis.pixel(self.last_column() + 1.5) } else { self.length };
        self.length = boxes.chain(cuts).fold(end, f64::max).ceil();
        (self.figure.has_grid, self.cut_handles, self.arrow_handles) = (false, Vec::new(), Vec::new());
        self.draw()
    }
}
