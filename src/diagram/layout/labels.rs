//! Places labels: each takes the first of its places that is free, and the most important are placed first.

use super::crowd::Area;
use super::{MAX_TEXTS, Row, Sheet};
use crate::hit::Hit;
use crate::picture::Label;
use crate::shape::{Anchor, Font, Point};
use crate::theme::Tone;

/// Where between two lanes a label stands on its arrow, the best place first.
const ALONG: [f64; 7] = [0.5, 0.36, 0.64, 0.25, 0.75, 0.43, 0.57];

/// What a label says, and how.
#[derive(Clone, Copy)]
pub(crate) struct Text<'t>(pub &'t str, pub Font, pub Tone);

impl Sheet<'_> {
    /// Puts a label around the first of these points where it covers nothing, moved inside the picture and clear of the
    /// cards. The points are those of a picture whose axis runs to the right.
    pub(crate) fn put(
        &mut self,
        text: Text<'_>,
        middles: impl IntoIterator<Item = Point>,
    ) -> Option<&mut Label> {
        if self.picture.labels.len() >= MAX_TEXTS {
            return None;
        }
        let extent = text.1.extent(text.0);
        let mut middles = middles.into_iter().flat_map(|middle| self.inside(middle, extent));
        let middle = middles.find(|&middle| self.crowd.has_room(Area::around(middle, extent)))?;
        drop(middles);
        Some(self.set(text, middle))
    }

    /// [`Self::put`] for a label that must be seen: without a free place it stands at `otherwise`, or as near as it
    /// can without covering another label.
    pub(crate) fn insist(
        &mut self,
        text: Text<'_>,
        middles: impl IntoIterator<Item = Point>,
        otherwise: Point,
    ) {
        if self.put(text, middles).is_none() {
            let (extent, step) = (text.1.extent(text.0), self.reach_of(text).x / 2.0);
            let place = |by: f64| self.inside(Point::new(otherwise.x + by * step, otherwise.y), extent)[1];
            let mut places = [0.0, 1.0, -1.0, 2.0, -2.0, 3.0, -3.0, 4.0, 5.0].map(place).into_iter();
            let middle = places.find(|&middle| !self.covers_label(Area::around(middle, extent)));
            self.set(text, middle.unwrap_or_else(|| place(0.0)));
        }
    }

    /// [`Self::put`] for a label that the text names. It may also stand right beside these points.
    pub(crate) fn put_named(&mut self, text: Text<'_>, middles: &[Point]) -> Option<&mut Label> {
        self.put_shifted(
            text,
            middles,
            &[0.0, 0.3, -0.3, 0.6, -0.6, 0.9, -0.9, 1.2, -1.2],
            &[0.0, 0.25, -0.25, 0.5, -0.5],
        )
    }

    /// [`Self::put`] for a label that need only cover one of these points.
    pub(crate) fn put_touching(&mut self, text: Text<'_>, points: &[Point]) -> Option<&mut Label> {
        self.put_shifted(text, points, &[0.0, 0.35, -0.35], &[0.0, 0.2, -0.2, 0.4, -0.4])
    }

    /// Tries each point moved by these shares of the label's height and width.
    fn put_shifted(
        &mut self,
        text: Text<'_>,
        middles: &[Point],
        downs: &[f64],
        asides: &[f64],
    ) -> Option<&mut Label> {
        let (width, height) = text.1.extent(text.0);
        let mut places = Vec::new();
        for down in downs {
            for aside in asides {
                let by = self.frame.turned(Point::new(aside * width, down * height));
                places.extend(middles.iter().map(|at| Point::new(at.x + by.x, at.y + by.y)));
            }
        }
        self.put(text, places)
    }

    /// Writes the label of what is pointed at. It comes last, and is left out where it would cover another.
    pub(crate) fn put_pointed(&mut self, text: Text<'_>, middles: &[Point]) {
        let extent = text.1.extent(text.0);
        let mut places = middles.iter().map(|&middle| self.inside(middle, extent)[1]);
        if let Some(middle) = places.find(|&middle| !self.covers_label(Area::around(middle, extent))) {
            self.set(text, middle);
        }
    }

    pub(super) fn covers_label(&self, area: Area) -> bool {
        self.picture.labels.iter().any(|label| {
            let (at, extent) = (self.frame.turned(label.at), label.font.extent(&label.text));
            let middle =
                Point::new(label.anchor.start(at.x, extent.0) + extent.0 / 2.0, at.y - label.font.drop());
            Area::around(middle, extent).overlaps(&area)
        })
    }

    /// [`Self::put`] for a label that somebody may look for: without a free place it is counted.
    pub(crate) fn say(&mut self, text: Text<'_>, middles: impl IntoIterator<Item = Point>) {
        if self.put(text, middles).is_none() {
            self.picture.counts.unsaid += 1;
        }
    }

    /// Writes a label around a point of the screen, free or not.
    pub(crate) fn set(&mut self, Text(text, font, tone): Text<'_>, middle: Point) -> &mut Label {
        self.crowd.fill(Area::around(middle, font.extent(text)));
        let at = self.frame.turned(Point::new(middle.x, middle.y + font.drop()));
        let place = self.picture.labels.len();
        self.picture.labels.push(Label {
            hit: None::<Hit>,
            at,
            text: text.to_owned(),
            anchor: Anchor::Middle,
            font,
            tone,
        });
        &mut self.picture.labels[place]
    }

    /// A middle on the screen, moved so that a label of this size lies inside the picture; and the same before the cards.
    fn inside(&self, middle: Point, extent: (f64, f64)) -> [Point; 2] {
        let half = self.frame.turned(Point::new(extent.0 / 2.0 + 2.5, extent.1 / 2.0 + 1.0));
        let across = if self.frame.is_vertical || self.staging.is_strip {
            middle.y.min(self.frame.height - half.y).max(half.y)
        } else {
            middle.y
        };
        [self.frame.width, self.cards_begin]
            .map(|end| self.frame.turned(Point::new(middle.x.min(end - half.x).max(half.x), across)))
    }

    /// The size of a label along the axis and across it.
    pub(crate) fn reach_of(&self, Text(text, font, _): Text<'_>) -> Point {
        let (width, height) = font.extent(text);
        self.frame.turned(Point::new(width, height))
    }

    /// Places for the label of a mark, which keep `clear` pixels from it: on its outer side, on the other, and farther out.
    pub(crate) fn beside(&self, text: Text<'_>, row: Row, at: Point, clear: f64) -> Vec<Point> {
        let size = self.reach_of(text);
        let (across, along) = (clear + size.y / 2.0, clear + size.x / 2.0);
        let place = |x: f64, side: f64| Point::new(at.x + x, at.y + side * row.outward);
        if self.frame.is_vertical {
            // A label that reaches another lane would be taken for that one's. A stamp tells its lane by its filled cell.
            let is_own = |side: &f64| {
                let reach = 0.0..across + size.y / 2.0 + clear + 7.0;
                let way = side.signum() * row.outward;
                text.1 == Font::Cells
                    || self
                        .rows
                        .iter()
                        .all(|other| other.node == row.node || !reach.contains(&((other.y - at.y) * way)))
            };
            let sides = |x: f64| [across, -across].into_iter().filter(is_own).map(move |side| place(x, side));
            let on_lane = [place(along, 0.0), place(-along, 0.0)];
            return sides(0.0).chain(on_lane).chain(sides(size.x)).chain(sides(-size.x)).collect();
        }
        if self.frame.gap < across + size.y / 2.0 {
            // Above or below, it would stand on the next lane.
            return vec![place(along, 0.0), place(-along, 0.0)];
        }
        let shift = (size.x / 2.0 - 8.0).max(0.0);
        let near =
            [across, -across].into_iter().flat_map(|side| [0.0, -shift, shift].map(|x| place(x, side)));
        // A second row would be taken for the next lane's where lanes are close.
        let far = across + size.y + 2.0;
        let has_room = far + size.y / 2.0 < self.frame.gap / 2.0;
        near.chain([place(0.0, far), place(0.0, -far)].into_iter().filter(|_| has_room)).collect()
    }

    /// Places on an arrow, between the lanes that it crosses.
    pub(crate) fn on_arrow(&self, arrow: usize) -> Vec<Point> {
        let arrow = &self.picture.arrows[arrow];
        if let Some(via) = arrow.via {
            return vec![Point::new(via.x, via.y - 10.0)];
        }
        let crossed = ((arrow.to.y - arrow.from.y).abs() / self.frame.gap).round().clamp(1.0, 6.0);
        let gaps = ALONG
            .into_iter()
            .flat_map(|along| (0..crossed as u32).map(move |gap| (f64::from(gap) + along) / crossed));
        gaps.map(|share| arrow.from.toward(arrow.to, share)).collect()
    }

    /// Places along a band from left to right, `off` pixels from its middle line, where the label fits between its ends.
    pub(crate) fn along_band(
        &self,
        text: Text<'_>,
        (from, to): (f64, f64),
        y: f64,
    ) -> impl Iterator<Item = Point> + use<> {
        const STEP: f64 = 14.0;
        let length = self.reach_of(text).x;
        let steps = ((to - from - length - 16.0) / STEP).floor().min(40.0);
        (0..(steps + 1.0).max(0.0) as u32)
            .map(move |nth| Point::new(from + 11.0 + length / 2.0 + STEP * f64::from(nth), y))
    }
}
