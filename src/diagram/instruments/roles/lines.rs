//! Draws arrows that pass behind the text on a row.

use crate::instruments::Rect;
use crate::instruments::pen::Pen;
use crate::shape::{Point, Style};

/// The start and end points of an arrow.
pub(super) type Line = (Point, Point);

/// Draws an arrow with a gap wherever it passes through one of the boxes in `texts`, except a box in which it
/// ends.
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
