//! What messages say, along their arrows.
//!
//! # What it does
//! Writes beside each arrow what its message is called, or else at its send. How many names find no room is said below
//! the picture.
//!
//! # The assumption it breaks
//! That what is said is what is heard: the words stand with the arrow, and lost ones have words too.
//!
//! # What to look for
//! Two arrows that cross: each reply may answer the question before.
//!
//! # Sources
//! Lamport 1978, whose figures name the messages.

use super::super::layout::Sheet;
use super::super::picture::{Arrow, ArrowKind};
use super::super::shape::{Anchor, Font, Point};
use super::super::theme::Tone;
use super::Overlay;
use crate::base::{EventId, MessageId};
use crate::words::say;

pub(super) const OVERLAY: Overlay = Overlay {
    id: "letters",
    title: say!("overlay.letters"),
    effect: say!("overlay.letters-effect"),
    is_usual: true,
    doc: crate::module_doc!("letters.rs"),
    draw,
};

/// Where along an arrow its words may stand: the middle first, then nearer to its sender, where no other arrow is meant.
const PLACES: [f64; 7] = [0.5, 0.4, 0.3, 0.6, 0.2, 0.7, 0.8];

/// How far words keep to the side of their arrow, in pixels.
const CLEAR: f64 = 5.0;

/// How far the line of words stands above an arrow and below it, in pixels: letters reach up and hardly down.
const ABOVE: f64 = 3.0;
const BELOW: f64 = 10.0;

/// How far words keep from other arrows to the side, in pixels, and half as far up and down.
const AWAY: f64 = 9.0;

/// Closer to a lane than this, in pixels, words seem to belong to it.
const BY_A_LANE: f64 = 24.0;

/// With more arrows than this, words are no longer kept off others: there is no room anyway.
const ARROWS_MOST: usize = 80;

/// With more arrivals from hidden lanes than this, none of them is named: the picture is about something else.
const HEARD_MOST: usize = 12;

/// At how many points an arrow is looked at to keep words off it.
const POINTS: u32 = 24;

fn draw(sheet: &mut Sheet<'_>) {
    for place in 0..sheet.picture.arrows.len() {
        let arrow = &sheet.picture.arrows[place];
        if arrow.kind == ArrowKind::Stub && !sheet.is_outside() {
            name_end(sheet, arrow.message, arrow.received.or(arrow.sent));
            continue;
        }
        let is_named = match arrow.kind {
            // Its event says it.
            ArrowKind::Stub | ArrowKind::Outside | ArrowKind::Through => false,
            ArrowKind::Arrived
            | ArrowKind::Corrupted
            | ArrowKind::Injected
            | ArrowKind::InFlight
            | ArrowKind::Waiting
            | ArrowKind::Lost => arrow.copy == 0,
        };
        let text = words_of(sheet, arrow.message);
        if !is_named || text.is_empty() {
            continue;
        }
        let tone = if arrow.kind == ArrowKind::Lost { Tone::Lost } else { Tone::Dim };
        let mut places: Vec<(Point, Anchor)> =
            PLACES.into_iter().flat_map(|along| beside(sheet, arrow, along)).collect();
        places.retain(|(at, anchor)| is_free(sheet, place, &text, *at, *anchor));
        let (by_others, own): (Vec<_>, Vec<_>) =
            places.into_iter().partition(|(at, _)| is_by_another_lane(sheet, arrow, *at));
        let mut places = [own, by_others].concat();
        if let Some(sent) = arrow.sent
            && let Some(at) = sheet.point(sent)
            && sheet.frame.left <= at.x
        {
            // Where time runs down, words between two lanes on the other side would be taken for those of a message there.
            let (lane, way) =
                (sheet.y(sheet.source.trace.node(sent)).unwrap_or(at.y), arrow.to.y - arrow.from.y);
            let has_lane_behind =
                sheet.frame.is_vertical && sheet.rows.iter().any(|row| (row.y - lane) * way < 0.0);
            let near = sheet.places_beside(sheet.source.trace.node(sent), at).into_iter();
            places.extend(near.filter(|(place, _)| !has_lane_behind || (place.x - at.y) * way >= 0.0));
        }
        sheet.say(&text, tone, &places);
    }
    // What comes from a lane that is not shown is named where it arrives, if there is room left and no stamp wants it.
    let is_heard = |arrow: &&Arrow| arrow.kind == ArrowKind::Stub && arrow.received.is_some();
    let arrows = sheet.picture.arrows.iter().filter(is_heard);
    let heard: Vec<_> = arrows.map(|arrow| (arrow.message, arrow.received)).collect();
    if sheet.is_outside() && heard.len() <= HEARD_MOST && !sheet.view.shows("stamps") {
        heard.into_iter().for_each(|(message, received)| name_end(sheet, message, received));
    }
}

/// A message of which one end is in sight is named there: through the eyes of a node, or if the other lane is not shown.
fn name_end(sheet: &mut Sheet<'_>, message: MessageId, end: Option<EventId>) {
    // What is chosen has its word already.
    let end = end.filter(|end| sheet.view.selected_event() != Some(*end));
    let Some((end, at)) = end.and_then(|end| Some((end, sheet.point(end)?))) else { return };
    let places = sheet.places_beside(sheet.source.trace.node(end), at);
    let text = words_of(sheet, message);
    if text.is_empty() {
        return;
    }
    match sheet.is_outside() {
        true => drop(sheet.write_on_screen(&text, Font::Words, Tone::Dim, &places)),
        false => sheet.say(&text, Tone::Dim, &places),
    }
}

/// What a message is called. In a log its two ends may have words of their own, which stand there.
fn words_of(sheet: &Sheet<'_>, message: MessageId) -> String {
    let trace = sheet.source.trace;
    let label = |event: EventId| trace.label(event);
    match (trace.sent(message), trace.first_arrival(message)) {
        (Some(sent), Some(received)) if label(sent) != label(received) => String::new(),
        (Some(end), _) | (None, Some(end)) => label(end),
        (None, None) => String::new(),
    }
}

/// The two places on the screen beside a point of an arrow, on its free sides: above to the right of what goes down, and
/// so on.
fn beside(sheet: &Sheet<'_>, arrow: &Arrow, along: f64) -> [(Point, Anchor); 2] {
    let (from, to) = (sheet.frame.turned(arrow.from), sheet.frame.turned(arrow.to));
    let at = arrow.via.map_or_else(|| from.toward(to, along), |via| sheet.frame.turned(via));
    let goes_down = (to.y - from.y) * (to.x - from.x) >= 0.0;
    let (right, left) = if goes_down { (-ABOVE, BELOW) } else { (BELOW, -ABOVE) };
    [
        (Point::new(at.x + CLEAR, at.y + right), Anchor::Start),
        (Point::new(at.x - CLEAR, at.y + left), Anchor::End),
    ]
}

/// Whether words there stand close to a lane that the arrow only crosses, where they would seem to be those of an event.
fn is_by_another_lane(sheet: &Sheet<'_>, arrow: &Arrow, at: Point) -> bool {
    let across = if sheet.frame.is_vertical { at.x } else { at.y };
    let is_end = |y: f64| y == arrow.from.y || y == arrow.to.y;
    sheet.rows.iter().any(|row| !is_end(row.y) && (row.y - across).abs() < BY_A_LANE)
}

/// Whether words there stand clear of lanes, of their names and of other arrows.
fn is_free(sheet: &Sheet<'_>, place: usize, text: &str, at: Point, anchor: Anchor) -> bool {
    let width = Font::Words.width(text);
    let left = anchor.start(at.x, width);
    let (right, top, bottom) = (left + width, at.y - 9.0, at.y + 3.0);
    let frame = &sheet.frame;
    let (low, high, before) = if frame.is_vertical { (left, right, top) } else { (top, bottom, left) };
    let on_a_lane = sheet.rows.iter().any(|row| row.y > low - 2.0 && row.y < high + 2.0);
    if before < frame.left || on_a_lane {
        return false;
    }
    let arrows = &sheet.picture.arrows;
    let is_inside = |point: Point| {
        let (x, y) = (left - AWAY..right + AWAY, top - AWAY / 2.0..bottom + AWAY / 2.0);
        x.contains(&point.x) && y.contains(&point.y)
    };
    let is_hit = |arrow: &Arrow| {
        let (from, to) = (frame.turned(arrow.from), frame.turned(arrow.to));
        (0..=POINTS).any(|nth| is_inside(from.toward(to, f64::from(nth) / f64::from(POINTS))))
    };
    arrows.len() > ARROWS_MOST
        || !arrows.iter().enumerate().any(|(other, arrow)| other != place && is_hit(arrow))
}
