//! Draws a traitor: a Byzantine node that runs two program instances, called faces. A light mask marks the
//! first and a dark mask the second, on the node's card, lane and arrows.
//!
//! The masks use no hue, so colour remains available for the contents of messages.

use std::f64::consts::PI;

use lightcone_engine::sim::Face;
use lightcone_words::say;

use crate::shape::{Figure, Point, Shape, Style};
use crate::theme::{Colour, Tone};

const LIGHT: Tone = Tone::Stage(Colour::White);
const DARK: Tone = Tone::Stage(Colour::OnFill);

/// Both faces, in order. A face is one of the two copies of its program that a Byzantine node runs.
pub(crate) const BOTH: [Face; 2] = [Face::First, Face::Second];

pub(crate) fn name(face: Face) -> &'static str {
    match face {
        Face::First => say!("card.first-face"),
        Face::Second => say!("card.second-face"),
    }
}

/// Returns the colours of the mask icon for `face`, one of a Byzantine node's two program copies. The first
/// is the fill, and the second is for the eyes and mouth.
pub(crate) const fn paints(face: Face) -> (Tone, Tone) {
    match face {
        Face::First => (LIGHT, DARK),
        Face::Second => (DARK, LIGHT),
    }
}

/// Draws the theatre mask that stands for one of a Byzantine node's two program copies (faces), centred on
/// `at`. The first copy's mask smiles and the second's frowns.
pub(crate) fn mask(face: Face, at: Point, height: f64) -> Figure {
    let ((paint, ink), unit) = (paints(face), height / 20.0);
    let point = |x: f64, y: f64| Point::new(at.x + unit * x, at.y + unit * y);
    let bow = |y: f64, (width, depth): (f64, f64)| {
        (0..=8)
            .map(move |nth| libm::sincos(PI * f64::from(nth) / 8.0))
            .map(move |(sin, cos)| point(width * cos, y + depth * sin))
    };
    let outline =
        [point(-8.5, -10.0), point(0.0, -8.0), point(8.5, -10.0)].into_iter().chain(bow(-1.0, (8.5, 11.0)));
    let mouth = if face == Face::First { bow(2.0, (4.0, 3.5)) } else { bow(5.5, (3.6, -3.0)) };
    let eye = |x: f64| (Shape::Circle { at: point(x, -3.0), radius: 1.8 * unit }, Style::fill(ink));
    let shapes = vec![
        (Shape::Path { points: outline.collect(), closed: true }, Style::fill(paint).edged(ink, 1.2)),
        eye(-3.8),
        eye(3.8),
        (Shape::Path { points: mouth.collect(), closed: false }, Style::line(ink, 1.5 * unit).round()),
    ];
    Figure { shapes, ..Figure::new("face", if face == Face::First { "first" } else { "second" }, Tone::Ink) }
}

/// Draws the icon of a Byzantine node: two masks side by side in a square.
pub(crate) fn pair(at: Point, side: f64) -> Vec<(Shape, Style)> {
    let own = |(face, way): (Face, f64)| {
        mask(face, Point::new(at.x + 0.27 * way * side, at.y + 0.1 * way * side), 0.6 * side)
    };
    BOTH.into_iter().zip([-1.0, 1.0]).flat_map(|it| own(it).shapes).collect()
}

/// Draws part of a Byzantine node's lane as a light and a dark stripe. The coordinates assume that time runs
/// to the right.
pub(crate) fn rails(from: f64, to: f64, y: f64) -> Figure {
    let rail = |(face, top): (Face, f64)| {
        let shape = Shape::Rect {
            at: Point::new(from, y + top),
            width: (to - from).max(0.0),
            height: 4.5,
            round: 0.0,
        };
        (shape, Style::fill(paints(face).0).edged(Tone::Ink, 1.0))
    };
    Figure {
        shapes: BOTH.into_iter().zip([-4.5, 0.0]).map(rail).collect(),
        ..Figure::new("traitor-lane", "", Tone::Ink)
    }
}
