//! The events that break what was claimed.
//!
//! # What it does
//! Puts a burst and a red label at the event that breaks a claim, and a ring at the event that it contradicts, if there
//! is one. An event that a lesson points at gets a ring and a label.
//!
//! # The assumption it breaks
//! Whatever the claim says.
//!
//! # What to look for
//! What the node knew at the ringed event: mostly it did the right thing.
//!
//! # Sources
//! The scene's own claims.

use lightcone_engine::base::EventId;
use lightcone_words::{english, translate};

use super::Overlay;
use crate::layout::{Sheet, Text};
use crate::picture::Breach;
use crate::shape::{Font, Point};
use crate::theme::Tone;

pub(super) const OVERLAY: Overlay = Overlay {
    id: "verdicts",
    title: english!("overlay.verdicts"),
    effect: english!("overlay.verdicts-effect"),
    is_usual: true,
    doc: lightcone_engine::module_doc!("verdicts.rs"),
    draw,
};

fn draw(sheet: &mut Sheet<'_>) {
    let (trace, frame) = (sheet.source.trace, sheet.frame);
    let first = sheet.picture.breaches.len();
    let (mut labels, mut on_other_lanes) = (Vec::new(), Vec::new());
    for broken in sheet.source.broken.iter().filter(|broken| !sheet.view.without.contains(&broken.says)) {
        let is_shown = |event: &EventId| event.index() < trace.len() && sheet.sees(*event);
        let point =
            |event| sheet.point(event).filter(|at| (frame.left - 0.5..=frame.right + 0.5).contains(&at.x));
        let Some(at) = Some(broken.event).filter(is_shown).and_then(point) else { continue };
        let Some(row) = sheet.row(trace.node(broken.event)) else { continue };
        let bracket =
            broken.against.filter(is_shown).and_then(point).map_or(Vec::new(), |earlier| vec![earlier, at]);
        let tone = broken.fault.map_or(broken.tone, |id| Tone::of_fault(sheet.source.faults, id));
        let radius = frame.mark_scale() * if broken.is_failure() { 17.0 } else { 12.0 };
        let spot = sheet.spots.iter().find(|spot| spot.events.contains(&broken.event));
        labels.push((broken, row, spot.map_or(0.0, |spot| spot.clear).max(radius + 3.0)));
        sheet.block(at, radius);
        let name = sheet.speak(|| translate(&broken.says).to_owned());
        let breach = Breach { event: broken.event, at, bracket, tone, name };
        if broken.is_failure() && trace.is_of_all_nodes(broken.event) {
            let others = sheet.rows.iter().filter(|other| other.node != row.node);
            for at in others.map(|other| Point::new(at.x, other.y)).collect::<Vec<_>>() {
                sheet.block(at, radius);
                on_other_lanes.push(Breach { at, ..breach.clone() });
            }
        }
        sheet.picture.breaches.push(breach);
    }
    sheet.picture.breaches.extend(on_other_lanes);
    for (place, (broken, row, clear)) in labels.into_iter().enumerate() {
        let Breach { at, tone, .. } = sheet.picture.breaches[first + place];
        let is_large = broken.is_failure() && !frame.is_vertical && frame.gap >= 90.0;
        let font = if is_large { Font::Alarm } else { Font::Badge };
        let says = font.cut(translate(&broken.says), sheet.view.width - 30.0);
        let text = Text(&says, font, tone);
        let farther = clear + font.extent(&says).1 + 2.0;
        let places = [sheet.beside(text, row, at, clear), sheet.beside(text, row, at, farther)].concat();
        // Where time runs down, it lies across lanes: before or behind its mark, and above other marks if need be.
        let along = clear + sheet.reach_of(text).x / 2.0;
        let moved = |by: f64| Point::new(at.x + by, at.y);
        let nearby =
            (0..6).flat_map(|nth| [-1.0, 1.0].map(|way| moved(way * (along + 6.0 * f64::from(nth)))));
        let is_first = at.x - along - 12.0 < frame.left;
        let otherwise = if frame.is_vertical {
            moved(if is_first { along } else { -along })
        } else {
            places.first().copied().unwrap_or(at)
        };
        sheet.insist(text, places.into_iter().chain(nearby.filter(|_| frame.is_vertical)), otherwise);
    }
}
