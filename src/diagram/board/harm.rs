//! The harm behind the last column: its words, and its victim's emblem if that shows it.

use super::text::{Lines, boxed};
use super::{BoardView, Lanes};
use crate::shape::{Figure, Font, Point, Rect, Style};
use crate::stage::emblems;
use crate::theme::{Colour, Tone};

/// The space before and behind it, in pixels.
const MARGIN: f64 = 7.0;

pub(super) struct Harm {
    lanes: Lanes,
    lane: usize,
    lines: Lines,
    emblem: Option<&'static str>,
    /// The side of the emblem; 0 without one.
    side: f64,
}

impl Harm {
    /// Lying, it is smaller where the columns leave little `spare` room.
    pub(super) fn of(view: &BoardView, lanes: Lanes, spare: f64) -> Option<Self> {
        let victims = view.cards.iter().filter(|card| card.shows_harm);
        // The harm is drawn at the reader of the old photo, not at the node that stores it.
        let seen = view.cards.iter().map(|card| card.emblem).find(|emblem| *emblem == "photo");
        let emblem = victims.map(|card| card.emblem).find_map(|own| emblems::harmed(own).or(seen));
        let is_large = !lanes.is_upright && spare >= 200.0;
        let side = emblem.map_or(0.0, |_| (0.4 * lanes.breadth).min(if is_large { 150.0 } else { 96.0 }));
        let (width, forms): (f64, &[(Font, usize)]) = match (lanes.is_upright, is_large) {
            (true, _) => {
                (lanes.breadth - side - 44.0, &[(Font::Huge, 1), (Font::Larger, 1), (Font::Medium, 4)])
            }
            (_, true) => (180.0, &[(Font::Giant, 1), (Font::Huge, 2), (Font::Larger, 3), (Font::Title, 6)]),
            _ => (104.0, &[(Font::Huge, 1), (Font::Larger, 3), (Font::Medium, 4), (Font::Bold, 8)]),
        };
        let lines = Lines::fitted(view.harm.as_ref()?, width, forms);
        Some(Self { lanes, lane: view.harmed.last().copied().unwrap_or(0), lines, emblem, side })
    }

    /// The size of the words' box on the screen.
    fn size(&self) -> Point {
        let (width, height) = self.lines.size();
        Point::new(width + 26.0, height + if self.lanes.is_upright { 12.0 } else { 24.0 })
    }

    /// The room that it takes along time.
    pub(super) fn length(&self) -> f64 {
        self.lanes.turn(self.size()).x.max(self.side) + 2.0 * MARGIN
    }

    /// Its figure behind a place along time, and the areas that it covers.
    pub(super) fn draw(&self, from: f64) -> (Figure, [Rect; 2]) {
        let (lanes, size, along) = (self.lanes, self.size(), from + self.length() / 2.0);
        let half = lanes.turn(size).y / 2.0 + 4.0;
        let across = lanes.across(self.lane).min(lanes.breadth - half).max(half + self.side);
        let rect = Rect::around(lanes.at(along, across), (size.x, size.y));
        let mut figure = Figure::new("harm", "", Tone::Ink).with(boxed(rect, 14.0), Style::fill(Tone::Lost));
        figure.shapes.extend(self.lines.shapes(rect.middle(), Tone::Stage(Colour::OnLine)));
        let at = lanes.at(along, across - half - self.side / 2.0);
        if let Some(name) = self.emblem {
            figure
                .shapes
                .extend(emblems::figure(name, lightcone_engine::sim::Icon::Server, at, self.side).shapes);
        }
        (figure, [rect, Rect::around(at, (self.side, self.side))])
    }
}
