//! Places a label that has no room at its subject in the nearest free place, with a line that leads back.

use super::crowd::Area;
use super::{MAX_TEXTS, Sheet, Text};
use crate::picture::{Label, Leader};
use crate::shape::Point;

/// The distance between the places that are tried, in pixels.
const GRID: f64 = 6.0;

impl Sheet<'_> {
    /// Puts a label as near to one of the `anchors` as there is room. They are points as for [`Self::put`].
    pub(crate) fn put_with_leader(&mut self, text: Text<'_>, anchors: &[Point]) -> Option<&mut Label> {
        let extent = text.1.extent(text.0);
        let size = self.reach_of(text);
        let steps = |from: f64, to: f64| {
            (0..((to - from) / GRID) as u32).map(move |nth| from + GRID * f64::from(nth))
        };
        // A line that ends below another label would seem to belong to that one.
        let is_bare =
            |anchor: &Point| !self.covers_label(Area::around(self.frame.turned(*anchor), (0.0, 4.0)));
        let bare: Vec<Point> = anchors.iter().copied().filter(is_bare).collect();
        let anchors = if bare.is_empty() { anchors } else { &bare };
        let (mut best, mut least) = (None, f64::INFINITY);
        for x in steps(size.x / 2.0, self.frame.width - size.x / 2.0) {
            for y in steps(size.y / 2.0, self.frame.height - size.y / 2.0) {
                let from = Point::new(x, y);
                for &to in anchors {
                    let gap = [(to.x - x).abs() - size.x / 2.0, (to.y - y).abs() - size.y / 2.0];
                    let length = gap[0].max(0.0) + gap[1].max(0.0);
                    if length >= least {
                        continue;
                    }
                    if !self.crowd.has_room(Area::around(self.frame.turned(from), extent)) {
                        break;
                    }
                    (best, least) = (Some(Leader { from, to, tone: text.2 }), length);
                }
            }
        }
        let leader = best.filter(|_| self.picture.labels.len() < MAX_TEXTS)?;
        let middle = self.frame.turned(leader.from);
        self.picture.leaders.push(leader);
        Some(self.set(text, middle))
    }
}
