//! Draws the operation history of a practice problem. The bars have no linearization points, which would
//! reveal the answer.

use lightcone_analysis::practice::{Operation, has_times};
use lightcone_words::say;

use super::paint::tone;
use crate::View;
use crate::instruments::pen::Pen;
use crate::instruments::{PartLook, Rect, Sheet};
use crate::shape::{Anchor, Font, Point, Style};
use crate::theme::{Colour, Tone};

/// Draws a history with one tappable part per operation. Time runs downwards if the width is below
/// [`Sheet::WIDE`] or the bars would be too short.
pub fn given_history(
    lanes: &[String],
    all: &[Operation],
    (width, height): (f64, f64),
    look: &dyn Fn(usize) -> PartLook,
) -> Sheet {
    let (count, last) = (lanes.len() as f64, f64::from(all.iter().map(|it| it.end).max().unwrap_or(1)));
    let letters = lanes.iter().map(|name| name.chars().count()).max().unwrap_or(0);
    let (name_font, head) = if letters > 3 { (Font::Bold, 90.0) } else { (Font::Large, 66.0) };
    let is_vertical = width < Sheet::WIDE.max(head + 32.0 + 16.0 * last);
    let height = height.max(if is_vertical { 84.0 + 19.0 * last } else { 20.0 + 80.0 * count });
    let (length, breadth, start) = if is_vertical { (height, width, 52.0) } else { (width, height, head) };
    let pitch = ((breadth - 20.0) / count).min(150.0);
    let thick = if is_vertical { (pitch - 22.0).min(84.0) } else { (0.55 * pitch).min(64.0) };
    let along = |time: u32| start + (length - start - 32.0) * f64::from(time) / last;
    let across = |lane: usize| breadth / 2.0 + pitch * (lane as f64 - (count - 1.0) / 2.0);
    let point = |along: f64, across: f64| {
        if is_vertical { Point::new(across, along) } else { Point::new(along, across) }
    };
    let mut pen = Pen::new(&View::new(width, height));
    pen.class("instant");
    for time in all.iter().filter(|_| has_times(all)).flat_map(|it| [it.start, it.end]) {
        let [from, to] = [-0.5, 0.5].map(|side| point(along(time), breadth / 2.0 + side * pitch * count));
        pen.line(from, to, Style::line(Tone::Lane, 1.0).dashed(&[2.0, 4.0]).faint(0.6));
    }
    for (lane, name) in lanes.iter().enumerate() {
        pen.class("lane");
        pen.arrow(
            point(start - 16.0, across(lane)),
            point(length - 6.0, across(lane)),
            Style::line(Tone::Lane, 2.0),
        );
        pen.text(point(start / 2.0 - 6.0, across(lane)), name, name_font, Tone::Ink, Anchor::Middle);
    }
    let mut parts = Vec::new();
    for (nth, it) in all.iter().enumerate() {
        let (look, tone, text) = (look(nth), tone(Some(&it.value.to_string())), it.notation());
        let size = point(along(it.end) - along(it.start), thick);
        let bar = Rect::around(
            point(along(it.start).midpoint(along(it.end)), across(it.process)),
            (size.x, size.y),
        );
        pen.class("bar");
        pen.pale(bar, 10.0, tone);
        let edge = if look.is_chosen { Style::fill(tone.filling()) } else { Style::line(tone, 0.0) };
        pen.rect(bar, 10.0, edge.edged(tone, 2.5));
        let font = [Font::Large, Font::Value]
            .into_iter()
            .find(|font| 0.64 * text.chars().count() as f64 * font.size() < bar.width);
        let ink = if look.is_chosen { Tone::Stage(Colour::OnFill) } else { Tone::Ink };
        pen.text(bar.middle(), &text, font.unwrap_or(Font::Bold), ink, Anchor::Middle);
        look.draw_ring(&mut pen, bar, 5.0);
        let mut name = if has_times(all) {
            say!("register.given", operation = it.name(), start = it.start, end = it.end)
        } else {
            it.name()
        };
        if let Some(place) = look.number {
            let corner = Point::new(bar.x + 4.0, bar.y);
            pen.class("place");
            pen.circle(corner, 13.0, Style::fill(look.ring.unwrap_or(Tone::Accent)).edged(Tone::Panel, 2.0));
            pen.text(corner, &place.to_string(), Font::Value, Tone::Stage(Colour::OnLine), Anchor::Middle);
            name = say!("register.given-place", name, place);
        }
        parts.push((nth, name, bar));
    }
    let description = Vec::from_iter(parts.iter().map(|(_, name, _)| name.as_str())).join("; ");
    Sheet { drawing: pen.finish(say!("instrument.history"), description), parts }
}
