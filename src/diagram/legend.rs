//! The legend, which covers the few line and band styles that no label in the picture explains.

use lightcone_words::say;

use crate::draw;
use crate::picture::{ArrowKind, Band, BandKind, Legend, Picture, Sign};
use crate::shape::{Anchor, Figure, Font, Point, Shape, Style};
use crate::theme::Tone;

/// Width of a legend entry's sample, in pixels.
const SAMPLE: f64 = 28.0;
/// Gap between legend entries, in pixels.
pub(crate) const APART: f64 = 14.0;

/// Lays out the legend entries that a picture needs in a row starting at `at`, stopping when they no longer
/// fit before `end`.
pub(crate) fn of(picture: &Picture, has_replies: bool, mut at: Point, end: f64) -> Vec<Legend> {
    let band = |kind, says| (picture.bands.iter().any(|band| band.kind == kind), Sign::Band(kind), says);
    let signs = [
        band(BandKind::Whole, say!("legend.as-one-record")),
        band(BandKind::Moment, say!("legend.may-take-effect")),
        band(BandKind::Unanswered, say!("legend.is-not-answered-so")),
        band(BandKind::Belief, say!("legend.believes")),
        (has_replies, Sign::Message(ArrowKind::Arrived, 0), say!("legend.request")),
        (has_replies, Sign::Reply, say!("legend.reply")),
    ];
    let entry = |(_, sign, says): (bool, Sign, &'static str)| {
        let entry = Legend { sign, says, at };
        at.x += SAMPLE + Font::Small.width(says) + APART;
        (at.x - APART <= end).then_some(entry)
    };
    signs.into_iter().filter(|sign| sign.0).map_while(entry).collect()
}

/// Draws a legend entry: a sample followed by its text.
pub(crate) fn figure(entry: &Legend) -> Figure {
    let (left, y) = (entry.at.x, entry.at.y - 4.0);
    let mut shapes = match entry.sign {
        Sign::Band(kind) => {
            let (width, height) = (if kind == BandKind::Moment { 3.0 } else { 20.0 }, 10.0);
            let at = Point::new(left + (22.0 - width) / 2.0, y - height / 2.0);
            let tone = if kind == BandKind::Belief { Tone::Accent } else { Tone::Concurrent };
            draw::band(&Band { tone, ..Band::new(kind, at, width, height, String::new()) }, false).shapes
        }
        sign => vec![draw::sample(sign == Sign::Reply, Point::new(left, y), Point::new(left + 22.0, y))],
    };
    let (at, text) = (Point::new(left + SAMPLE, entry.at.y), entry.says.to_owned());
    shapes.push((Shape::Text { at, text, anchor: Anchor::Start, font: Font::Small }, Style::fill(Tone::Dim)));
    Figure { shapes, ..Figure::new("legend", "", Tone::Dim) }
}
