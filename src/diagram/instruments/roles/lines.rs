//! An arrow that passes behind a row's words.

use crate::instruments::Rect;
use crate::instruments::pen::Pen;
use crate::shape::{Point, Style};

/// An arrow's start and tip.
pub(super) type Line = (Point, Point);

/// An arrow with a gap at each of these texts, unless it ends there.
pub(super) fn arrow(pen: &mut Pen, (mut from, to): Line, texts: &[Rect], style: Style) {
    let mut done = 0.0;
    let line = (from, to);
    let gaps =
        || texts.iter().filter_map(|text| text.crossing(line.0, to)).filter(|(_, leaves)| *leaves < 1.0);
    while let Some((enters, leaves)) = gaps().filter(|gap| gap.0 >= done).min_by(|a, b| a.0.total_cmp(&b.0)) {
        pen.shaft(from, line.0.toward(to, enters), style);
        (from, done) = (line.0.toward(to, leaves), leaves);
    }
    pen.arrow(from, to, style);
}
