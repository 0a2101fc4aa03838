//! Marks an unanswered lesson question on the diagram: a ring around each event that it asks about, and a
//! question mark where the answer will appear.

use lightcone_engine::base::{EventId, NodeId};
use lightcone_words::say;

use crate::kit::chip::text_shape;
use crate::layout::PictureBuilder;
use crate::picture::{Arrow, ArrowKind};
use crate::shape::{Anchor, Figure, Font, Hit, Point, Shape, Style};
use crate::theme::Tone;
use crate::view::Axis;
use crate::words;

/// Space in pixels after the end of the time axis for the `?` that marks an open lesson question.
pub(crate) const ROOM: f64 = 34.0;
const RADIUS: f64 = 17.0;

pub(crate) fn lay(sheet: &mut PictureBuilder<'_>) {
    let Some(light) = &sheet.staging.spotlight else { return };
    for &event in &light.asked_events {
        let is_pending = |arrow: &Arrow| {
            let is_open = matches!(arrow.kind, ArrowKind::InFlight | ArrowKind::Waiting | ArrowKind::Stub);
            arrow.sent == Some(event) && arrow.received.is_none() && is_open
        };
        let pending = sheet.picture.arrows.iter().position(is_pending);
        if pending.and_then(|place| extend_to_question_mark(sheet, place)).is_none() {
            ring(sheet, event);
        }
    }
    for &node in &light.asked_nodes {
        if let Some(y) = sheet.y(node) {
            question_mark(sheet, node, Point::new(ahead(sheet), y));
        }
    }
}

/// Returns an x coordinate just after the current time.
fn ahead(sheet: &PictureBuilder<'_>) -> f64 {
    let frame = sheet.frame;
    sheet.now_x().map_or(frame.right, |x| x.clamp(frame.left, frame.right)) + ROOM - 6.0
}

fn radius(sheet: &PictureBuilder<'_>) -> f64 {
    RADIUS.min(0.45 * sheet.frame.gap)
}

/// Continues arrow `index` as a dotted line to a `?` on its receiver's lane, to mark an open lesson question.
/// Returns `None` if that lane is hidden or is the sender's own.
fn extend_to_question_mark(sheet: &mut PictureBuilder<'_>, index: usize) -> Option<()> {
    let Arrow { message, copy, from, to, tone, .. } = sheet.picture.arrows[index];
    let (trace, frame) = (sheet.source.trace, sheet.frame);
    let receiver = trace.receiver(message);
    let y = sheet.y(receiver).filter(|_| receiver != trace.sender(message))?;
    // A node does not know when its message will arrive.
    let is_known = sheet.is_outside() && frame.axis == Axis::TrueTime;
    let packet = sheet.source.copies_in_flight(message).first().filter(|_| is_known);
    let due = packet.map_or(0.0, |packet| frame.x((trace.now() + packet.remaining).0 as f64));
    let end = Point::new(due.min(frame.right).max(ahead(sheet)), y);
    let tip = from.toward(end, ((to.y - from.y).abs() / (y - from.y).abs().max(1.0)).clamp(0.3, 0.65));
    sheet.picture.arrows[index].to = tip;
    let line = Shape::Line(frame.turned(tip), frame.turned(end));
    let style = Style::line(tone, 3.0).dashed(&[0.5, 7.0]).round();
    let figure = Figure { hit: Some(Hit::Message(message, copy)), ..Figure::new("pending", "", tone) };
    sheet.picture.signs.insert(0, figure.with(line, style));
    question_mark(sheet, receiver, end);
    Some(())
}

fn question_mark(sheet: &mut PictureBuilder<'_>, node: NodeId, at: Point) {
    let radius = radius(sheet);
    sheet.block(at, radius);
    let (at, font) = (sheet.frame.turned(at), if radius < RADIUS { Font::Value } else { Font::Larger });
    let shapes = vec![
        (Shape::Circle { at, radius }, Style::fill(Tone::Panel).edged(Tone::Accent, 3.0)),
        text_shape("?", font, Tone::Accent, at, Anchor::Middle),
    ];
    let says = say!("summary.asked-node", name = sheet.source.trace.shown_name(node));
    add(sheet, Figure { shapes, ..Figure::new("asked", "open", Tone::Accent) }, says);
}

fn ring(sheet: &mut PictureBuilder<'_>, event: EventId) {
    let radius = radius(sheet).min(15.0);
    let Some(spot) = sheet.spots.iter_mut().find(|spot| spot.events.contains(&event)) else { return };
    spot.clear = spot.clear.max(radius + 4.0);
    let at = spot.at;
    sheet.block(at, radius);
    let circle = Shape::Circle { at: sheet.frame.turned(at), radius };
    let name = words::dot_name(sheet.source.trace, None, sheet.view.hidden_by_lesson(), event);
    let says = say!("summary.asked-event", event = name);
    add(sheet, Figure::new("asked", "ring", Tone::Accent).with(circle, Style::line(Tone::Accent, 3.0)), says);
}

fn add(sheet: &mut PictureBuilder<'_>, figure: Figure, says: String) {
    sheet.picture.signs.push(figure);
    sheet.sentences.push(says);
}
