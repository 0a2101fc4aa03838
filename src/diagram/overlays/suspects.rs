//! Marks inconsistent events in an imported log, and the messages that they send or receive.
//!
//! # What it does
//!
//! Gives each such event a dashed ring and a question mark, and draws its message dashed too. Where the
//! events are too dense to draw individually, it shows their number. A message whose send the log lacks is dashed
//! as well, and labelled at its start.
//!
//! # The assumption it breaks
//!
//! A log is accurate. In fact, a clock may be recorded incorrectly, or lines may be missing.
//!
//! # What to look for
//!
//! Whether the marks are all on one host, or all after one instant. If so, part of the log is missing, or
//! that host maintains its clock incorrectly.
//!
//! # Sources
//!
//! Mattern 1989, "Virtual time and global states of distributed systems", for the invariants of vector
//! clocks.

use std::collections::BTreeSet;

use lightcone_analysis::partial;
use lightcone_engine::base::EventId;
use lightcone_words::{english, say};

use super::Overlay;
use crate::layout::{PictureBuilder, VisibleLane, plural};
use crate::picture::{ArrowKind, Cluster};
use crate::shape::{Anchor, Font, Point};
use crate::theme::Tone;

pub(super) const OVERLAY: Overlay = Overlay {
    id: "suspects",
    title: english!("overlay.suspects"),
    effect: english!("overlay.suspects-effect"),
    is_usual: true,
    doc: lightcone_engine::module_doc!("suspects.rs"),
    draw,
};

fn draw(sheet: &mut PictureBuilder<'_>) {
    let trace = sheet.source.trace;
    mark_missing_sends(sheet);
    if trace.suspects().is_empty() {
        return;
    }
    for arrow in &mut sheet.picture.arrows {
        if [arrow.sent, arrow.received].into_iter().flatten().any(|event| trace.is_suspect(event)) {
            arrow.is_suspect = true;
            if !arrow.name.is_empty() {
                arrow.name += say!("arrow.suspect");
            }
        }
    }
    let mut alone = BTreeSet::new();
    for index in 0..sheet.picture.dots.len() {
        let dot = &mut sheet.picture.dots[index];
        if !trace.is_suspect(dot.event) {
            continue;
        }
        dot.is_suspect = true;
        alone.insert(dot.event);
        let at = dot.at;
        let sides = [(9.0, -6.0, Anchor::Start), (-9.0, -6.0, Anchor::End), (9.0, 13.0, Anchor::Start)];
        let places = sides.map(|(x, y, anchor)| (Point::new(at.x + x, at.y + y), anchor));
        sheet.write("?", Font::Small, Tone::Lost, &places);
    }
    sheet.picture.counts.suspects = alone.len();
    count(sheet, &alone);
}

fn mark_missing_sends(sheet: &mut PictureBuilder<'_>) {
    for index in 0..sheet.picture.arrows.len() {
        let arrow = &mut sheet.picture.arrows[index];
        if arrow.kind == ArrowKind::Arrived && partial::lacks_send(sheet.source.trace, arrow.message) {
            arrow.is_suspect = true;
            let (at, away) = (arrow.from, if arrow.to.y < arrow.from.y { 15.0 } else { -8.0 });
            let places = [Anchor::Start, Anchor::Middle, Anchor::End].map(|it| (at.moved(0.0, away), it));
            let _is_placed = [say!("arrow.missing-send"), "?"]
                .into_iter()
                .any(|text| sheet.write(text, Font::Small, Tone::Lost, &places));
        }
    }
}

/// Draws counts of the events that are inconsistent with the rest of an imported log, grouped by lane and
/// axis interval. The events in `alone` are excluded, because they are drawn individually.
fn count(sheet: &mut PictureBuilder<'_>, alone: &BTreeSet<EventId>) {
    let (trace, index, window) = (sheet.source.trace, sheet.source.index, sheet.frame.window);
    let hidden = |event: &&EventId| {
        let value = index.place(trace, **event);
        !alone.contains(*event)
            && sheet.sees(**event)
            && sheet.y(trace.node(**event)).is_some()
            && (window.from..=window.to).contains(&value)
    };
    let found = trace.suspects().iter().filter(hidden);
    let marks: Vec<_> = found.map(|event| (trace.node(*event), index.place(trace, *event))).collect();
    for (VisibleLane { node, y, .. }, x, suspects) in sheet.bucket_counts(&marks) {
        let at = Point::new(x, y - sheet.frame.half_band() * 0.6);
        let name = sheet.accessible_name(|| {
            let events = plural(suspects as usize, say!("word.event"), say!("word.events"));
            say!("block.suspects", name = trace.shown_name(node), suspects, events)
        });
        let beside = [(Point::new(at.x + 6.0, at.y + 3.5), Anchor::Start)];
        sheet.write(&format!("?×{suspects}"), Font::Small, Tone::Lost, &beside);
        sheet.picture.counts.suspects += suspects as usize;
        sheet.picture.suspects.push(Cluster { node, at, losses: suspects, name });
    }
}
