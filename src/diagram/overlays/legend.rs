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

use lightcone_engine::sim::{EntryState, EventKind, LogEntry, Widget};
use lightcone_words::{english, say};

use super::{LEGEND, Overlay};
use crate::layout::PictureBuilder;
use crate::legend;
use crate::picture::{Dot, Label};
use crate::shape::{Anchor, Font, Point};
use crate::theme::Tone;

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
    if frame.is_vertical || sheet.view.is_strip || frame.content_height > frame.height + 0.5 {
        return;
    }
    // A callout's box is taller than its text.
    let margin = |label: &Label| if matches!(label.font, Font::Badge | Font::Alarm) { 22.0 } else { 12.0 };
    let at_foot = sheet.picture.labels.iter().filter(|label| label.at.y > y - margin(label));
    let end = at_foot
        .map(|label| label.at.x - label.font.extent(&label.text).0 / 2.0 - 12.0)
        .fold(frame.width, f64::min);
    let mut at = Point::new(16.0, y);
    for text in notes(sheet, end - at.x).into_iter().chain(log_note(sheet)) {
        let width = Font::Small.width(text);
        if at.x + width <= end {
            let (text, anchor, font) = (text.to_owned(), Anchor::Start, Font::Small);
            sheet.picture.labels.push(Label {
                at,
                text,
                anchor,
                font,
                tone: Tone::Dim,
                hit: None,
                owner: None,
            });
            at.x += width + legend::APART;
        }
    }
    sheet.picture.legend =
        legend::of(&sheet.picture, sheet.picture.arrows.iter().any(|arrow| arrow.is_reply), at, end);
}

/// Returns the meaning of the dashes, if a card's log has any.
fn log_note(sheet: &PictureBuilder<'_>) -> Option<&'static str> {
    let mut rows = sheet.staging.cards.iter().flat_map(|card| &card.rows);
    let is_dashed = |entry: &LogEntry| entry.state == EntryState::Stored;
    let has_dashes = rows.any(|row| matches!(&row.widget, Widget::Log(log) if log.iter().any(is_dashed)));
    (has_dashes && !sheet.staging.hides_cards).then(|| say!("legend.dashed-entries"))
}

/// Returns what a reader must know to compute the timestamps or cones on display from the dots and arrows, the
/// most important first. The notes share `width` pixels.
fn notes(sheet: &PictureBuilder<'_>, width: f64) -> Vec<&'static str> {
    let is_counting = sheet.view.shows("stamps") || sheet.reach().is_some();
    let Some(dots) = sheet.dots().filter(|_| is_counting) else { return Vec::new() };
    let is_send = |event| sheet.source.trace.kind(event) == EventKind::Send;
    let relays =
        |dot: &Dot| is_send(dot.event) && dots.get(dot.event).is_some_and(|dot| dot.sender.is_some());
    let mut notes = Vec::new();
    // A dot counts only for later ones, so those after the last drawn dot do not matter.
    let mut is_drawn = vec![false; dots.all().len()];
    sheet
        .picture
        .dots
        .iter()
        .filter_map(|dot| dots.index(dot.event))
        .for_each(|index| is_drawn[index] = true);
    let has_unseen_dots = is_drawn.iter().rev().skip_while(|is_drawn| !**is_drawn).any(|is_drawn| !is_drawn);
    let full = say!("legend.outside-but-not-hidden");
    match (has_unseen_dots, dots.hides_events()) {
        (true, true) if Font::Small.width(full) <= width => notes.push(full),
        (true, _) => notes.push(say!("legend.outside")),
        (false, true) => notes.push(say!("legend.only-shown")),
        (false, false) => {}
    }
    if sheet.picture.dots.iter().any(relays) {
        notes.push(say!("legend.receives-then-sends"));
    }
    notes
}
