//! What messages say, along their arrows.
//!
//! # What it does
//! Puts a chip on each arrow that says what the message carries: filled for a request, hollow for a reply. A broadcast has
//! one chip. A lie, a replay and a copy say so.
//!
//! # The assumption it breaks
//! That what is said is what is heard: the words stand with the arrow, and lost ones have words too.
//!
//! # What to look for
//! Two arrows that cross: each reply may answer the question before.
//!
//! # Sources
//! Lamport 1978, whose figures name the messages.

use std::collections::BTreeSet;

use lightcone_engine::base::{MessageId, Sort};
use lightcone_words::{english, say};

use super::Overlay;
use crate::hit::Hit;
use crate::layout::{Sheet, Text};
use crate::picture::{Arrow, ArrowKind};
use crate::shape::{Font, Point};
use crate::words;

pub(super) const OVERLAY: Overlay = Overlay {
    id: "letters",
    title: english!("overlay.letters"),
    effect: english!("overlay.letters-effect"),
    is_usual: true,
    doc: lightcone_engine::module_doc!("letters.rs"),
    draw,
};

/// With more arrivals from hidden lanes than this, none of them is named: the picture is about something else.
const MAX_HEARD: usize = 12;
/// The longest chip, in pixels.
const MAX_CHIP: f64 = 170.0;

/// Puts chips on the messages that are under way, where they have come to.
pub(crate) fn draw_flying(sheet: &mut Sheet<'_>) {
    for place in (0..sheet.picture.arrows.len()).filter(|_| sheet.view.shows(OVERLAY.id)).collect::<Vec<_>>()
    {
        let Arrow { kind, from, to, has_tip, .. } = sheet.picture.arrows[place];
        if kind == ArrowKind::InFlight && has_tip {
            let ahead = 24.0 * (to.y - from.y).signum();
            chip(
                sheet,
                place,
                [to, Point::new(to.x, to.y + ahead)].into_iter().chain(sheet.on_arrow(place)).collect(),
            );
        }
    }
}

fn draw(sheet: &mut Sheet<'_>) {
    let trace = sheet.source.trace;
    let arrows = &sheet.picture.arrows;
    let is_heard = |arrow: &&Arrow| arrow.kind == ArrowKind::Stub && arrow.received.is_some();
    let are_all_stubs = arrows.iter().all(|arrow| arrow.kind == ArrowKind::Stub);
    let names_heard = arrows.iter().filter(is_heard).count() <= MAX_HEARD && !sheet.view.shows("stamps");
    let rank = |arrow: &Arrow| match arrow.kind {
        ArrowKind::Lost | ArrowKind::Corrupted | ArrowKind::Injected => Some(0),
        ArrowKind::Arrived | ArrowKind::Waiting => Some(1),
        ArrowKind::Stub if !sheet.is_outside() || are_all_stubs || (names_heard && is_heard(&arrow)) => {
            Some(2)
        }
        _ => None,
    };
    let mut ranked: Vec<(u8, usize)> =
        arrows.iter().enumerate().filter_map(|(place, it)| Some((rank(it)?, place))).collect();
    ranked.order();
    // The turn and the text of each chip so far, for the copies of a broadcast; and those that found no room.
    let (mut said, mut unsaid) = (BTreeSet::new(), BTreeSet::new());
    for (rank, place) in ranked {
        let arrow = &sheet.picture.arrows[place];
        let key = (
            arrow.sent.or(arrow.received).map(|end| (trace.turn_of(end), trace.node(end))),
            says(sheet, arrow),
        );
        if key.1.is_empty() || said.contains(&key) && !trace.is_of_log() {
            continue;
        }
        let far = if arrow.received.is_some() { arrow.from } else { arrow.to };
        let places = (rank == 2).then_some(far).into_iter().chain(sheet.on_arrow(place)).collect();
        if chip(sheet, place, places) {
            said.insert(key);
        } else if rank < 2 {
            unsaid.insert(key);
        }
    }
    sheet.picture.counts.unsaid += unsaid.difference(&said).count();
}

/// Puts the chip of an arrow at the first free place; says whether there was one.
fn chip(sheet: &mut Sheet<'_>, place: usize, places: Vec<Point>) -> bool {
    let arrow = &sheet.picture.arrows[place];
    let (text, hit) = (says(sheet, arrow), Hit::Message(arrow.message, arrow.copy));
    let font = if sheet.source.trace.is_reply(arrow.message) { Font::Reply } else { Font::Chip };
    let text = Text(&text, font, arrow.tone);
    !text.0.is_empty() && sheet.put(text, places).map(|label| label.hit = Some(hit)).is_some()
}

/// What the chip of an arrow says.
fn says(sheet: &Sheet<'_>, arrow: &Arrow) -> String {
    let (trace, engine, message) = (sheet.source.trace, sheet.staging.engine, arrow.message);
    let changed = arrow
        .received
        .filter(|_| arrow.kind == ArrowKind::Corrupted)
        .and_then(|event| trace.received_payload(event));
    let forged = engine.zip(changed).and_then(|(engine, payload)| engine.chip(message, payload));
    let what = forged
        .as_ref()
        .or(sheet.items.get(&message))
        .map_or_else(|| label(sheet, message), |item| item.text.clone());
    let what = Font::Chip.cut(&what, MAX_CHIP);
    let remark = match arrow.kind {
        // A liar sends other words than its program said; no bit was flipped.
        ArrowKind::Corrupted if trace.fate(message).iter().any(|entry| entry.effect == "lie") => {
            say!("arrow.lie-label")
        }
        ArrowKind::Corrupted => say!("arrow.corrupted-label"),
        ArrowKind::Injected => say!("arrow.injected-label"),
        // A node cannot know any of the rest.
        _ if !sheet.is_outside() => "",
        ArrowKind::Waiting => say!("arrow.waiting-label"),
        _ if arrow.received.is_some_and(|event| sheet.details.overheard.contains(&event)) => {
            say!("arrow.overheard-label")
        }
        _ if engine.is_some_and(|engine| words::is_of_attacker(engine, message)) => {
            let is_old = (0..message.0)
                .rev()
                .take(1_000)
                .any(|other| trace.payload(MessageId(other)) == trace.payload(message));
            if is_old { say!("arrow.replayed-label") } else { say!("arrow.forged-label") }
        }
        _ if arrow.copy > 0 => say!("arrow.copy-label"),
        _ if trace.is_retry(message) => say!("arrow.again-label"),
        _ => "",
    };
    [what.as_str(), remark].into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", ")
}

/// A message's label. In a log its two ends may have words of their own, which stand there.
fn label(sheet: &Sheet<'_>, message: MessageId) -> String {
    let trace = sheet.source.trace;
    match (trace.sent(message), trace.first_arrival(message)) {
        (Some(sent), Some(received)) if trace.label_word(sent) != trace.label_word(received) => String::new(),
        (Some(end), _) | (None, Some(end)) => trace.spoken_label(end),
        (None, None) => String::new(),
    }
}
