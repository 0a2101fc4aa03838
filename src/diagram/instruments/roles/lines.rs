//! Keeps arrows and texts apart: an arrow passes behind a row's words, and a label keeps off the arrows of others.

use crate::instruments::Rect;
use crate::instruments::pen::Pen;
use crate::shape::{Point, Style};

/// An arrow's start and tip.
pub(super) type Line = (Point, Point);

/// The shares of a line between which it lies in a box.
fn crossing((from, to): Line, area: Rect) -> Option<(f64, f64)> {
    let (mut enters, mut leaves) = (0.0_f64, 1.0_f64);
    for (start, end, edges) in
        [(from.x, to.x, [area.x, area.right()]), (from.y, to.y, [area.y, area.bottom()])]
    {
        let [one, other] = edges.map(|edge| (edge - start) / (end - start));
        (enters, leaves) = (enters.max(one.min(other)), leaves.min(one.max(other)));
    }
    (enters < leaves).then_some((enters, leaves))
}

/// An arrow with a gap at each of these texts, unless it ends there.
pub(super) fn arrow(pen: &mut Pen, (mut from, to): Line, texts: &[Rect], style: Style) {
    let mut done = 0.0;
    let line = (from, to);
    let gaps = || texts.iter().filter_map(|text| crossing(line, *text)).filter(|(_, leaves)| *leaves < 1.0);
    while let Some((enters, leaves)) = gaps().filter(|gap| gap.0 >= done).min_by(|a, b| a.0.total_cmp(&b.0)) {
        pen.shaft(from, line.0.toward(to, enters), style);
        (from, done) = (line.0.toward(to, leaves), leaves);
    }
    pen.arrow(from, to, style);
}

/// How much a label hides of the arrows; `None` if it would seem to name another arrow than its own.
pub(super) fn cost(area: Rect, own: Line, all: &[Line]) -> Option<usize> {
    let off_middle = |line: Line| {
        crossing(line, area)
            .map(|(enters, leaves)| line.0.toward(line.1, enters.midpoint(leaves)).distance(area.middle()))
    };
    let others = || all.iter().filter(|line| **line != own).filter_map(|line| off_middle(*line));
    let nearest = off_middle(own).unwrap_or(0.4 * area.width);
    let heads = all.iter().filter(|(_, tip)| Rect::around(*tip, (8.0, 14.0)).overlaps(area)).count();
    others().all(|distance| distance >= nearest).then(|| 2 * others().count() + heads)
}
