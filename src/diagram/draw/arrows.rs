//! Draws messages as arrows: solid for a request, dashed for a reply, and ending in a cross if the message
//! was lost.
//!
//! A refusal ends in a bar. An arrow outside the spotlight is a grey hairline. A traitor's arrow is outlined
//! in the colour of the program instance that sent it.

use crate::hit::Hit;
use crate::picture::{Arrow, ArrowKind, Picture};
use crate::shape::{Figure, Point, Shape, Style};
use crate::stage::{Details, faces};
use crate::theme::{Colour, Tone};

const DASH_REPLY: &[f64] = &[6.0, 4.0];
const DOTS: &[f64] = &[0.5, 5.0];
const HAIRLINE: Style = Style::line(Tone::Lane, 1.0).faint(0.5);
/// Maximum number of messages in a picture for which arrows are drawn thick. With more, the arrows have
/// medium width, and with more than `MAX_MEDIUM` they are thin.
const MAX_THICK: usize = 48;
const MAX_MEDIUM: usize = 250;

/// Returns the line width of a picture's message arrows, in pixels.
fn line_width(picture: &Picture, hairlines: usize) -> f64 {
    match picture.arrows.len().saturating_sub(hairlines) {
        count if count > MAX_MEDIUM => 0.9,
        count if count > MAX_THICK || picture.frame.gap < 60.0 => 1.6,
        _ => 2.5,
    }
}

fn line(arrow: &Arrow, to: Point) -> Shape {
    match arrow.via {
        None => Shape::Line(arrow.from, to),
        Some(via) => Shape::Path { points: vec![arrow.from, via, to], closed: false },
    }
}

/// Draws all message arrows, as `(back layer, front layer)`. The front layer has the regular arrows. The back
/// layer has their glows and outlines, and the thin grey lines of de-emphasised messages.
pub(super) fn all(picture: &Picture, details: &Details) -> (Vec<Figure>, Vec<Figure>) {
    let width = line_width(picture, details.hairlines.len());
    let (mut behind, mut front) = (Vec::new(), Vec::new());
    for it in &picture.arrows {
        if details.hairlines.contains(&it.message) {
            let figure = Figure::new("arrow", "hairline", Tone::Lane).with(line(it, it.to), HAIRLINE);
            behind.push(figure.named(it.name.clone(), Some(Hit::Message(it.message, it.copy))));
            continue;
        }
        if details.glowing.contains(&it.message) && !details.hairlines.is_empty() {
            let glow = Style::line(it.tone.filling(), 3.2 * width).faint(0.35);
            behind.push(Figure::new("glow", "", it.tone).with(line(it, it.to), glow));
        }
        if let Some(&face) = details.faces.get(&it.message) {
            let casing =
                |tone, more| (line(it, it.to.toward(it.from, 0.03)), Style::line(tone, width + more));
            let shapes = vec![casing(Tone::Ink, 6.0), casing(faces::paints(face).0, 4.0)];
            behind.push(Figure { shapes, ..Figure::new("casing", "", Tone::Ink) });
        }
        front.push(arrow(details, it, width));
    }
    (behind, front)
}

fn arrow(details: &Details, arrow: &Arrow, width: f64) -> Figure {
    let width = width + if arrow.is_selected { 1.5 } else { 0.0 };
    let is_overheard = arrow.received.is_some_and(|event| details.overheard.contains(&event));
    let style = match Style::line(arrow.tone, width) {
        style if is_overheard || arrow.is_suspect || arrow.kind == ArrowKind::Through => {
            style.dashed(DOTS).round()
        }
        style if details.replies.contains(&arrow.message) => style.dashed(DASH_REPLY),
        style => style,
    };
    let before = arrow.via.unwrap_or(arrow.from);
    let has_head = arrow.has_tip && (arrow.received.is_some() || arrow.kind == ArrowKind::Outside);
    let length = 5.0 + 2.8 * width;
    // End the line early, because a thick line would blunt the arrowhead.
    let end = if has_head {
        arrow.to.toward(before, (0.7 * length / before.distance(arrow.to)).min(0.5))
    } else {
        arrow.to
    };
    let mut figure = Figure::new("arrow", class(arrow), arrow.tone).with(line(arrow, end), style);
    figure.shapes.extend(has_head.then(|| match details.refusals.contains(&arrow.message) {
        true => (bar(before, end, 0.6 * length), Style::line(arrow.tone, width + 1.0)),
        false => (head(before, arrow.to, length), Style::fill(arrow.tone)),
    }));
    figure.named(arrow.name.clone(), Some(Hit::Message(arrow.message, arrow.copy)))
}

const fn class(arrow: &Arrow) -> &'static str {
    match arrow.kind {
        ArrowKind::Lost => "lost",
        ArrowKind::InFlight => "flight",
        ArrowKind::Waiting => "waiting",
        ArrowKind::Stub => "stub",
        ArrowKind::Outside => "outside",
        ArrowKind::Through => "through",
        ArrowKind::Injected => "injected",
        ArrowKind::Corrupted => "corrupted",
        ArrowKind::Arrived if arrow.copy > 0 => "copy",
        ArrowKind::Arrived => "",
    }
}

/// Draws the ends of undelivered messages: a cross if the message was lost, and a dot if it is in flight or
/// waiting.
pub(super) fn tips(picture: &Picture, details: &Details) -> Vec<Figure> {
    let radius = 4.0 + 2.6 * line_width(picture, details.hairlines.len());
    let tip = |arrow: &Arrow| {
        let disc = |radius: f64| Shape::Circle { at: arrow.to, radius };
        let figure = Figure::new("tip", class(arrow), arrow.tone);
        if details.hairlines.contains(&arrow.message) {
            let (figure, style) = (Figure::new("tip", "hairline", Tone::Lane), Style::line(Tone::Lane, 1.5));
            return (arrow.kind == ArrowKind::Lost).then(|| crossed(figure, arrow.to, 3.5, style));
        }
        match arrow.kind {
            ArrowKind::Lost => Some(cross(arrow.to, radius)),
            ArrowKind::InFlight => Some(figure.with(disc(4.0), Style::fill(arrow.tone))),
            ArrowKind::Waiting => {
                Some(figure.with(disc(4.0), Style::fill(Tone::Panel).edged(arrow.tone, 2.0)))
            }
            _ => None,
        }
    };
    picture.arrows.iter().filter(|arrow| arrow.has_tip).filter_map(tip).collect()
}

/// Draws the red disc with a cross that marks where a message was lost.
pub(crate) fn cross(at: Point, radius: f64) -> Figure {
    let disc = Figure::new("tip", "lost", Tone::Lost)
        .with(Shape::Circle { at, radius }, Style::fill(Tone::Lost).edged(Tone::Panel, 2.0));
    crossed(disc, at, 0.36 * radius, Style::line(Tone::Stage(Colour::OnLine), 0.23 * radius))
}

/// Draws the messages of the previous run, `ghost`, for comparison. They have no accessible names. They are
/// dotted, because thin solid lines would look like de-emphasised messages of the current run.
pub(super) fn ghost(ghost: &Picture) -> impl Iterator<Item = Figure> {
    let style = Style::line(Tone::Lane, line_width(ghost, 0).min(1.6)).dashed(DOTS).round().faint(0.5);
    ghost
        .arrows
        .iter()
        .map(move |arrow| Figure::new("ghost", "", Tone::Lane).with(line(arrow, arrow.to), style))
}

/// Draws a sample of a request's or reply's line for the legend.
pub(crate) fn sample(is_reply: bool, from: Point, to: Point) -> (Shape, Style) {
    (Shape::Line(from, to), Style::line(Tone::Dim, 2.5).dashed(if is_reply { DASH_REPLY } else { &[] }))
}

/// Returns an arrowhead of the given length for the line from `from` to `tip`.
pub(crate) fn head(from: Point, tip: Point, length: f64) -> Shape {
    let share = length / from.distance(tip).max(0.001);
    let back = tip.toward(from, share);
    let (x, y) = (0.45 * (tip.x - back.x), 0.45 * (tip.y - back.y));
    Shape::Path {
        points: vec![tip, Point::new(back.x - y, back.y + x), Point::new(back.x + y, back.y - x)],
        closed: true,
    }
}

/// Returns a bar across the end of a line, extending `reach` pixels to each side.
fn bar(from: Point, end: Point, reach: f64) -> Shape {
    let back = end.toward(from, reach / from.distance(end).max(0.001));
    let (x, y) = (end.x - back.x, end.y - back.y);
    Shape::Line(Point::new(end.x - y, end.y + x), Point::new(end.x + y, end.y - x))
}

/// Adds a diagonal cross centred on `at` to `figure`.
pub(crate) fn crossed(figure: Figure, at: Point, reach: f64, style: Style) -> Figure {
    let corner = |x: f64, y: f64| Point::new(at.x + x * reach, at.y + y * reach);
    figure
        .with(Shape::Line(corner(-1.0, -1.0), corner(1.0, 1.0)), style)
        .with(Shape::Line(corner(-1.0, 1.0), corner(1.0, -1.0)), style)
}
