//! The card beside the rulers: the events in the order of their stamps, and what became of them.

use lightcone_words::say;

use super::super::Rect;
use super::super::pen::Pen;
use super::marks::{Mark, Outcome};
use super::ruler::{Scale, round_up};
use crate::shape::{Anchor, Font, Point, Style};
use crate::stage::chip;
use crate::theme::{Colour, Tone};

/// The size of the card: its width beside the rulers, and its height below them on a narrow picture.
pub(super) const WIDTH: f64 = 290.0;
pub(super) const HEIGHT: f64 = 104.0;

/// Draws the marks that have a stamp.
pub(super) fn draw(pen: &mut Pen, scale: &Scale, marks: &[Mark], area: Rect) {
    let stamped: Vec<(&Mark, (i64, u32))> = marks.iter().filter_map(|it| Some((it, it.stamp?))).collect();
    pen.class("order");
    pen.card(area);
    let title = scale.either(say!("clocks.order"), say!("clocks.order-across"));
    let at = Point::new(area.middle().x, area.y + scale.either(26.0, 14.0));
    pen.text(at, title, scale.either(Font::Title, Font::Bold), Tone::Ink, Anchor::Middle);
    if scale.is_narrow { across(pen, scale, &stamped, area) } else { upright(pen, scale, &stamped, area) }
}

/// From the lower stamp on the left to the higher one.
fn across(pen: &mut Pen, scale: &Scale, stamped: &[(&Mark, (i64, u32))], area: Rect) {
    let y = area.y + 50.0;
    let is_turned = matches!(stamped, [first, second] if second.1 < first.1);
    if let [first, second] = stamped {
        let sign = if first.1 == second.1 { "=" } else { "<" };
        pen.text(Point::new(area.middle().x, y), sign, Font::Larger, Tone::Ink, Anchor::Middle);
    }
    for (nth, (mark, _)) in stamped.iter().enumerate() {
        let x = area.x + area.width * if (nth == 1) == is_turned { 0.26 } else { 0.74 };
        draw_tile(pen, scale, mark, Rect::around(Point::new(x, y), (area.width * 0.36, 46.0)));
    }
}

/// Across in true order, and up by stamp.
fn upright(pen: &mut Pen, scale: &Scale, stamped: &[(&Mark, (i64, u32))], area: Rect) {
    let x = |nth: usize| area.x + if nth == 0 { 108.0 } else { 224.0 };
    for (nth, text) in [say!("clocks.first"), say!("clocks.later")].into_iter().enumerate() {
        pen.text(Point::new(x(nth), area.bottom() - 22.0), text, Font::Bold, Tone::Ink, Anchor::Middle);
    }
    let (Some((_, (first, _))), Some((_, (last, _)))) = (stamped.first(), stamped.last()) else { return };
    // The later stamp stays in the middle, so that only one tile follows a dragged ruler.
    let (reach, half) = ((scale.length() * 0.3).max(first.abs_diff(*last) as f64), area.height / 2.0 - 112.0);
    let y = |stamp: i64| area.middle().y - (stamp - last) as f64 / reach * half.max(1.0);
    let (step, axis) = (round_up(reach / 3.0), area.x + 48.0);
    let line = Style::line(Tone::Lane, 1.0);
    pen.line(Point::new(axis, area.middle().y - half), Point::new(axis, area.middle().y + half), line);
    for nth in (last - reach as i64 - 1).div_euclid(step) + 1..=(last + reach as i64).div_euclid(step) {
        let at = Point::new(axis - 5.0, y(nth * step));
        pen.line(at, Point::new(axis, at.y), line);
        let text = Font::Small.cut(&scale.written(nth * step), 40.0);
        pen.text(Point::new(at.x - 2.0, at.y), &text, Font::Small, Tone::Dim, Anchor::End);
    }
    if let [_, (second, _)] = stamped
        && (y(*last) - y(*first)).abs() > 56.0
    {
        let style = Style::line(if second.is_harmed { Tone::Lost } else { Tone::Lane }, 4.0).round();
        let (corner, edge) =
            (Point::new(x(1), y(*first)), y(*last) + 38.0_f64.copysign(y(*first) - y(*last)));
        pen.line(Point::new(x(0), corner.y), corner, style);
        pen.arrow(corner, Point::new(x(1), edge), style);
    }
    for (nth, (mark, (wall, counter))) in stamped.iter().enumerate() {
        // A counter lifts a stamp a little above its equal.
        let middle = Point::new(x(nth), y(*wall) - 5.0 * f64::from((*counter).min(4)));
        draw_tile(pen, scale, mark, Rect::around(middle, (110.0, 68.0)));
    }
}

fn draw_tile(pen: &mut Pen, scale: &Scale, mark: &Mark, area: Rect) {
    let (middle, is_gone) = (area.middle(), matches!(mark.outcome, Outcome::Lost | Outcome::Replaced));
    pen.class("order-tile");
    let ink = if is_gone { Tone::Ink } else { Tone::Stage(Colour::OnFill) };
    if is_gone {
        pen.pale(area, 9.0, mark.tone);
        pen.rect(area, 9.0, Style::line(mark.tone, 2.5).dashed(&[7.0, 5.0]));
    } else {
        pen.rect(area, 9.0, chip::filled(mark.tone));
    }
    let font = scale.either(Font::Large, Font::Value);
    let (label, y) = (font.cut(&mark.label, area.width - 6.0), middle.y - area.height * 0.19);
    pen.text(Point::new(middle.x, y), &label, font, ink, Anchor::Middle);
    pen.class("order-stamp");
    let stamp = say!("clocks.stamp", stamp = mark.stamp_text(scale));
    pen.text(Point::new(middle.x, middle.y + area.height * 0.24), &stamp, Font::Body, ink, Anchor::Middle);
    pen.class("verdict");
    if mark.outcome == Outcome::Lost {
        let (from, to) = (Point::new(area.x + 8.0, y + 7.0), Point::new(area.right() - 8.0, y - 7.0));
        pen.line(from, to, Style::line(Tone::Lost, 2.5));
    }
    let is_above = !scale.is_narrow && !is_gone && !mark.is_harmed;
    let at =
        Point::new(middle.x, if is_above { area.y - 17.0 } else { area.bottom() + scale.either(22.0, 15.0) });
    let font = scale.either(Font::Title, Font::Bold);
    if mark.is_harmed {
        let size = (font.width(mark.verdict()) + 18.0, scale.either(32.0, 22.0));
        pen.rect(Rect::around(at, size), 8.0, Style::fill(Tone::Lost));
        pen.text(at, mark.verdict(), font, Tone::Stage(Colour::OnLine), Anchor::Middle);
    } else if mark.outcome != Outcome::Open {
        pen.text(at, mark.verdict(), font, if is_gone { Tone::Dim } else { Tone::Ink }, Anchor::Middle);
    }
}
