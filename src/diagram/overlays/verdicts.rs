//! The events that break what was claimed.
//!
//! # What it does
//! Rings the event that breaks a claim, says beside it what happened there, and joins it by a bracket with the event that
//! it contradicts, if there is one.
//!
//! # The assumption it breaks
//! Whatever the claim says.
//!
//! # What to look for
//! What the node knew at the ringed event: mostly it did the right thing.
//!
//! # Sources
//! The scene's own claims.

use super::super::layout::Sheet;
use super::super::picture::Breach;
use super::super::shape::{Anchor, Font, Point};
use super::super::theme::Tone;
use super::Overlay;
use crate::words::say;

pub(super) const OVERLAY: Overlay = Overlay {
    id: "verdicts",
    title: say!("overlay.verdicts"),
    effect: say!("overlay.verdicts-effect"),
    is_usual: true,
    doc: crate::module_doc!("verdicts.rs"),
    draw,
};

/// How far a bracket is from its lane at least, in pixels, and how far each further one is from it.
const AWAY: f64 = 27.0;
const FURTHER: f64 = 18.0;

/// Where the words of a ringed event may stand on the screen if there is no room beside it: they are the point of the
/// picture, so that they look farther than others.
fn farther(at: Point) -> impl Iterator<Item = (Point, Anchor)> {
    let rows = [-24.0, 32.0, -37.0, 45.0, -50.0, 58.0, -63.0, 71.0, -76.0];
    let place = move |y: f64| {
        [(0.0, Anchor::Middle), (12.0, Anchor::End), (-12.0, Anchor::Start)]
            .map(|(x, anchor)| (Point::new(at.x + x, at.y + y), anchor))
    };
    rows.into_iter().flat_map(place)
}

fn draw(sheet: &mut Sheet<'_>) {
    let trace = sheet.source.trace;
    for (nth, broken) in sheet.source.broken.iter().enumerate() {
        let is_shown = |event: &crate::base::EventId| event.index() < trace.len() && sheet.sees(*event);
        let point =
            |event| sheet.point(event).filter(|at| (sheet.frame.left..=sheet.frame.right).contains(&at.x));
        if sheet.view.without.iter().any(|words| words == broken.says) {
            continue;
        }
        let Some(at) = Some(broken.event).filter(is_shown).and_then(point) else { continue };
        let node = trace.node(broken.event);
        let Some(row) = sheet.rows.iter().find(|row| row.node == node).copied() else { continue };
        let other = broken.against.filter(is_shown).and_then(point);
        let is_same_lane = broken.against.is_some_and(|event| trace.node(event) == node);
        let bracket = match other {
            Some(from) if is_same_lane => {
                let y = row.y + row.outward * (AWAY + FURTHER * nth as f64);
                vec![from, Point::new(from.x, y), Point::new(at.x, y), at]
            }
            Some(from) => vec![from, at],
            None => Vec::new(),
        };
        let beside = sheet.places_beside(node, at).into_iter().chain(farther(sheet.frame.turned(at)));
        let places: Vec<(Point, Anchor)> = match bracket[..] {
            [_, from, to, _] => {
                let middle = sheet.frame.turned(from.toward(to, 0.5));
                let (x, anchor) = match (sheet.frame.is_vertical, row.outward < 0.0) {
                    (false, _) => (middle.x, Anchor::Middle),
                    (true, true) => (middle.x + 4.0, Anchor::Start),
                    (true, false) => (middle.x - 4.0, Anchor::End),
                };
                [4.5, 17.0, -9.0]
                    .map(|y| (Point::new(x, middle.y + y), anchor))
                    .into_iter()
                    .chain(beside)
                    .collect()
            }
            _ => beside.collect(),
        };
        let tone = broken.fault.map_or(Tone::Lost, |id| Tone::of_fault(sheet.source.faults, id));
        let is_said = sheet.write_on_screen(broken.says, Font::Call, tone, &places)
            || sheet.write_on_screen(broken.says, Font::Words, tone, &places)
            || sheet.write_over(broken.says, Font::Words, tone, &places);
        sheet.picture.counts.unsaid += usize::from(!is_said);
        let name = sheet.speak(|| broken.says.to_owned());
        sheet.picture.breaches.push(Breach { event: broken.event, at, bracket, tone, name });
    }
}
