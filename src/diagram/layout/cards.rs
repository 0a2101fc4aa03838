//! Positions the node cards just after the current time, and a flame icon at each event that increased a
//! card's flame count.

use lightcone_engine::base::NodeId;

use super::measure::{BEFORE_CARDS, NOTE_ROOM, question_room};
use super::{PictureBuilder, Text};
use crate::shape::{Font, Point, Rect};
use crate::stage::card::{Form, Size};
use crate::stage::{PlacedCard, Staging};
use crate::theme::Tone;
use crate::view::{Axis, ViewAs};

/// Distance in pixels between an event's marker and its flame icon. The icon marks an event that increased
/// the flame counter in a node's state panel.
pub(crate) const FLAME_OFFSET: f64 = 27.0;

impl PictureBuilder<'_> {
    /// Returns the x coordinate of the current time, if it is the same for all visible lanes.
    pub(crate) fn now_x(&self) -> Option<f64> {
        let trace = self.source.trace;
        let now = self.view.present(trace.now());
        match (self.frame.axis, self.view.view_as) {
            (Axis::TrueTime, _) => Some(self.after_dots(self.frame.x(now.0 as f64))),
            (Axis::Wall, ViewAs::Node(own, _)) => Some(self.frame.x(trace.wall_at(own, now).0 as f64)),
            _ => None,
        }
    }

    /// Returns the x coordinate at which the nodes' state panels (cards) begin.
    ///
    /// This is normally just after the current time. It is the end of the axis if the cards would cover a
    /// timeout indicator or marker, or if the trace is an imported log, which has no current time.
    pub(super) fn begin_of_cards(&self) -> f64 {
        let room = question_room(self.view, self.staging);
        if room > 0.0 {
            return self.frame.right + room + BEFORE_CARDS;
        }
        let present =
            self.now_x().filter(|_| !self.source.trace.is_of_log() && !self.staging.aids.parks_cards);
        // The timestamp of the latest dot may extend beyond the current time.
        let overhang = (self.pitch / 2.0 + 1.0 - BEFORE_CARDS).max(0.0);
        let (left, right) = (self.frame.left, self.frame.right);
        present.map_or(right, |x| (x + overhang).clamp(left, right)) + BEFORE_CARDS
    }

    /// Returns the top edge of the cards docked below the lanes, or infinity if there are none.
    pub(crate) fn floor(&self) -> f64 {
        self.dock.map_or(f64::INFINITY, |(_, top)| top)
    }

    pub(super) fn lay_cards(&mut self, size: Size) {
        for (index, row) in self.rows.iter().enumerate() {
            let size = size.of_card(&self.staging.cards[row.node.index()], self.frame.gap - 4.0);
            let extent = self.frame.turned(Point::new(size.width, size.height));
            let seat_in = |seats: &[NodeId]| seats.iter().position(|node| *node == row.node);
            let Staging { seats, subjects, .. } = self.staging;
            let subjects = &subjects[..subjects.len().min(2)];
            let (seat, count) = match (size.form, seat_in(subjects)) {
                (Form::Bar, Some(seat)) => (seat, subjects.len()),
                (Form::Bar, None) => continue,
                _ => (seat_in(seats).unwrap_or(index), self.rows.len().max(seats.len())),
            };
            let middle = self.frame.width * (seat as f64 + 0.5) / count as f64;
            let corner = match self.dock {
                Some((_, top)) => Point::new(middle - size.width / 2.0, top),
                None => Point::new(self.cards_begin, row.y - extent.y / 2.0),
            };
            let (at, mut view) = (self.frame.turned(corner), self.staging.cards[row.node.index()].clone());
            view.is_broken |= self.source.broken.iter().any(|broken| {
                let is_there = broken.event.index() < self.source.trace.len() && self.sees(broken.event);
                let trace = self.source.trace;
                let is_own = || match trace.is_of_all_nodes(broken.event) {
                    true => self.staging.is_victim(row.node),
                    false => trace.node(broken.event) == row.node,
                };
                broken.is_failure() && is_there && is_own()
            });
            if matches!(self.view.view_as, ViewAs::Node(own, _) if own != row.node) {
                view.hide();
            }
            self.field.fill(Rect::between(at, Point::new(at.x + size.width, at.y + size.height)));
            self.cards.push(PlacedCard::new(view, at, size));
        }
        let note = self.staging.cards_note.as_str();
        if !note.is_empty() {
            let half = Font::Tag.width(note) / 2.0;
            let middle = match self.dock {
                Some(_) => Point::new(8.0 + half, self.frame.height - 10.0),
                None if self.frame.is_vertical => {
                    Point::new(8.0 + half, self.cards_begin + size.height + NOTE_ROOM / 2.0 + 3.0)
                }
                None => Point::new(self.cards_begin + size.width - half, 16.0),
            };
            self.set(Text(note, Font::Tag, Tone::Accent), middle);
        }
    }

    pub(super) fn lay_flames(&mut self) {
        for index in 0..self.spots.len() {
            let spot = &self.spots[index];
            let has_flame = spot.events.iter().any(|event| self.staging.flames.contains(event));
            let is_taken = self.spots[..index].iter().any(|other| {
                other.clear > FLAME_OFFSET && (other.row.node, other.at.x) == (spot.row.node, spot.at.x)
            });
            let side = |way: f64| {
                self.frame.turned(Point::new(spot.at.x, spot.row.y + way * spot.row.outward * FLAME_OFFSET))
            };
            let free = [1.0, -1.0]
                .map(side)
                .into_iter()
                .find(|&at| self.field.has_room(Rect::around(at, (14.0, 26.0))));
            if let Some(at) = free.filter(|_| has_flame && !is_taken && self.frame.gap > 3.0 * FLAME_OFFSET) {
                self.field.fill(Rect::around(at, (18.0, 28.0)));
                self.picture.flames.push(at);
                self.spots[index].clear = FLAME_OFFSET + 16.0;
            }
        }
    }
}
