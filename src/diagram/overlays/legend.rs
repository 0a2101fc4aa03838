//! What the marks mean, below the lanes.
//!
//! # What it does
//! Draws each kind of line and band that has no label in the picture once more, with a word beside it.
//!
//! # The assumption it breaks
//! That everybody has seen such a diagram before.
//!
//! # What to look for
//! A mark that was not there a step ago.
//!
//! # Sources
//! Tufte 1983, "The visual display of quantitative information", on labels in the picture itself.

use lightcone_words::english;

use super::{LEGEND, Overlay};
use crate::layout::Sheet;
use crate::legend;
use crate::shape::Point;

pub(super) const OVERLAY: Overlay = Overlay {
    id: LEGEND,
    title: english!("overlay.legend"),
    effect: english!("overlay.legend-effect"),
    is_usual: true,
    doc: lightcone_engine::module_doc!("legend.rs"),
    draw,
};

fn draw(sheet: &mut Sheet<'_>) {
    let (frame, y) = (sheet.frame, sheet.frame.height - 6.0);
    // Lanes that scroll, and cards below the lanes, have its room. A strip has none.
    if frame.is_vertical || sheet.staging.is_strip || frame.content_height > frame.height + 0.5 {
        return;
    }
    let at_foot = sheet.picture.labels.iter().filter(|label| label.at.y > y - 12.0);
    let end = at_foot
        .map(|label| label.at.x - label.font.extent(&label.text).0 / 2.0 - 12.0)
        .fold(frame.width, f64::min);
    sheet.picture.legend =
        legend::of(&sheet.picture, !sheet.details.replies.is_empty(), Point::new(16.0, y), end);
}
