//! Shows a legend below the lanes.
//!
//! # What it does
//!
//! Draws a labelled sample of each kind of line and band that appears in the diagram without a label.
//!
//! # The assumption it breaks
//!
//! Every reader has seen a space-time diagram before.
//!
//! # What to look for
//!
//! A symbol that was not there one step ago.
//!
//! # Sources
//!
//! Tufte 1983, "The visual display of quantitative information", on labels in the picture itself.

use lightcone_words::english;

use super::{LEGEND, Overlay};
use crate::layout::PictureBuilder;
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

fn draw(sheet: &mut PictureBuilder<'_>) {
    let (frame, y) = (sheet.frame, sheet.frame.height - 6.0);
    // There is no space for a legend if cards are below the lanes, the diagram is a strip, or the lanes
    // scroll.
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
