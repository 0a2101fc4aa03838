//! Shows the current skew between the nodes' wall clocks.
//!
//! # What it does
//!
//! Labels the end of each lane with its clock's offset from the selected node's clock, or from the first
//! lane's if no node is selected.
//!
//! # The assumption it breaks
//!
//! The clocks of different machines show the same time, so their timestamps can be compared.
//!
//! # What to look for
//!
//! A message whose latency is less than the skew between its sender and receiver. According to their
//! timestamps, it may arrive before it was sent.
//!
//! # Sources
//!
//! Lamport 1978, "Time, clocks, and the ordering of events in a distributed system"; Mills 1991, "Internet
//! time synchronization: the network time protocol".

use lightcone_words::{english, say};

use super::Overlay;
use crate::layout::{PictureBuilder, Text};
use crate::shape::{Font, Point};
use crate::theme::Tone;
use crate::view::Selection;
use crate::words;

pub(super) const OVERLAY: Overlay = Overlay {
    id: "skew",
    title: english!("overlay.skew"),
    effect: english!("overlay.skew-effect"),
    is_usual: false,
    doc: lightcone_engine::module_doc!("skew.rs"),
    draw,
};

fn draw(sheet: &mut PictureBuilder<'_>) {
    let trace = sheet.source.trace;
    // No node can read another's clock, and an imported log has only the timestamps of individual events.
    if !sheet.is_outside() || trace.is_of_log() {
        return;
    }
    let reference = match sheet.view.selection {
        Selection::Node(node) if node.index() < trace.nodes() => Some(node),
        _ => sheet.rows.first().map(|row| row.node),
    };
    let Some(reference) = reference else { return };
    let now = sheet.view.present(trace.now());
    let zero = trace.wall_at(reference, now).0;
    for row in sheet.rows.clone() {
        let skew = trace.wall_at(row.node, now).0.saturating_sub(zero);
        let text = if row.node == reference {
            say!("overlay.skew-reference").to_owned()
        } else {
            say!("overlay.skew-label", off = words::rough_difference(skew))
        };
        // A vertical diagram only has space to label the clocks that differ.
        if skew != 0 || !sheet.frame.is_vertical {
            let (text, at) = (
                Text(&text, Font::Tag, Tone::Future),
                Point::new(sheet.cards_begin.min(sheet.frame.right), row.y),
            );
            let at = Point::new(at.x - sheet.label_size(text).x / 2.0 - 4.0, at.y);
            sheet.put(text, sheet.beside(text, row, at, 8.0));
        }
    }
}
