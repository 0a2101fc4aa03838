//! Draws clock uncertainty: the error bound as a band around an event's timestamp, the clock's actual error
//! as a bar, and the commit wait.

use lightcone_words::say;

use super::super::pen::Pen;
use super::super::{Direction, Effect, Handle, Input, Rect};
use super::marks::Mark;
use super::ruler::{Ruler, Scale, annotation, boxed, round_up, signed_duration};
use crate::shape::{Font, Point, Style};
use crate::theme::Tone;

/// Radius of the drag handle at the end of a commit wait, in pixels.
const KNOB: f64 = 13.0;

/// Draws a clock's uncertainty around the event `mark`. A shaded band shows the range in which the node
/// believes the true time to lie. A bar shows the clock's actual error, and ends at the correct reading.
pub(super) fn draw_band(pen: &mut Pen, input: &Input<'_>, (scale, ruler): (&Scale, &Ruler), mark: &Mark) {
    let Some(dial) = input.spec.option("bound").and_then(input.dial) else { return };
    let (reach, bound) = (dial.value as f64, dial.shown);
    let error = if input.is_asking { 0.0 } else { mark.reading as f64 - mark.at };
    let (tone, text) = match error.abs() > reach {
        true => (Tone::Lost, say!("clocks.bound-broken", bound)),
        false => (Tone::Past, say!("clocks.bound", bound)),
    };
    let [left, right, x, end] = [-reach, reach, 0.0, -error].map(|by| scale.x_within(mark.at + by));
    pen.class("bound");
    pen.rect(
        Rect { x: left, width: right - left, ..ruler.area },
        0.0,
        Style::fill(tone.filling()).faint(0.7),
    );
    pen.line(Point::new(left, ruler.y(1.0)), Point::new(right, ruler.y(1.0)), Style::line(tone, 3.0));
    // Keep the label clear of the messages: the first event's reply is on its right, and the second event's
    // cause is on its left.
    let font = scale.wide_or_narrow(Font::Title, Font::Small);
    let aside = (font.width(&text) / 2.0 + scale.wide_or_narrow(22.0, 12.0))
        * if mark.lane == 0 { -1.0 } else { 1.0 };
    annotation(
        pen,
        scale,
        Point::new(x + aside, ruler.y_on_far_side(scale.wide_or_narrow(14.0, 9.0))),
        &text,
        font,
        tone,
    );
    if (end - x).abs() >= 1.0 {
        pen.class("error-bar");
        let [from, to] = [x, end].map(|x| Point::new(x, ruler.y(0.0)));
        let style = Style::line(Tone::Ink, 6.0);
        if scale.contains(mark.at - error) {
            pen.line(from, to, style);
        } else {
            // An arrowhead shows that the bar continues beyond the ruler.
            pen.arrow(from, to, style);
        }
    }
}

/// Draws the commit wait that begins at an event as a bar. Returns the right edge of the bar and its label,
/// and the handle that adjusts the error bound.
pub(super) fn draw_wait(
    pen: &mut Pen,
    input: &Input<'_>,
    (scale, ruler): (&Scale, &Ruler),
    mark: &Mark,
) -> Option<(f64, Option<Handle>)> {
    let word = input.spec.option("wait")?;
    let mut notes = input.trace().notes().filter(|note| note.node == ruler.node && note.words == word);
    let end = notes.find(|note| note.from.0 as f64 == mark.at)?.to.unwrap_or(input.now()).0 as f64;
    let (left, (height, font)) =
        (scale.x(mark.at), scale.wide_or_narrow((28.0, Font::Title), (22.0, Font::Bold)));
    let y = ruler.y_on_event_side(height / 2.0);
    let area = Rect::new(left, y - height / 2.0, scale.x_within(end) - left, height);
    let handle = handle(pen, input, scale, Point::new(area.right().min(scale.right - 2.0 * KNOB) + KNOB, y));
    let mut right = handle.as_ref().map_or(area.right(), |handle| handle.area.right());
    if end > mark.at {
        let text = say!("clocks.waits", time = signed_duration((end - mark.at) as i64));
        let width = font.width(&text) + 8.0;
        pen.class("wait");
        boxed(pen, area, if width <= area.width { &text } else { "" }, font, mark.tone);
        if width > area.width {
            annotation(pen, scale, Point::new(right + width / 2.0, y), &text, font, mark.tone);
            right += width;
        }
    }
    Some((right, handle))
}

/// Draws the handle that adjusts the error bound. A commit wait lasts twice the bound, so the handle moves
/// twice as far as the dial's value.
fn handle(pen: &mut Pen, input: &Input<'_>, scale: &Scale, at: Point) -> Option<Handle> {
    let name = input.spec.option("bound")?;
    let dial = (input.dial)(name).filter(|dial| dial.is_movable)?;
    let step = round_up(scale.length() / 100.0);
    Some(Handle {
        effect: Effect::Dial(name.to_owned()),
        name: dial.title,
        area: pen.knob(at, KNOB),
        direction: Direction::Horizontal,
        value: dial.value,
        shown: dial.shown,
        track: [dial.range.0, dial.range.1].map(|bound| (bound, 2.0 * bound as f64 * scale.density())).into(),
        step,
        key_step: step,
    })
}
