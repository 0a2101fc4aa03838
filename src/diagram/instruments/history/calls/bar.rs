//! Fits a call's label into its bar.

use lightcone_words::say;

use super::Call;
use crate::instruments::Rect;
use crate::instruments::pen::Pen;
use crate::shape::{Anchor, Font, Point};
use crate::theme::Tone;

/// Minimum height of a bar that holds two lines of text, in pixels.
const TALL: f64 = 34.0;

/// Draws a call's label inside `rect`. Prefers one line in a large font, then the verb above the value, and
/// truncates as a last resort.
pub(super) fn label(pen: &mut Pen, call: &Call, rect: Rect, is_wrong: bool) {
    let (room, middle, is_tall) = (rect.width - 8.0, rect.middle(), rect.height >= TALL);
    let (line, above, below) = match call.answered {
        Some(_) => (call.label(), call.verb.clone(), call.value.as_str()),
        None if is_wrong || call.gave_up.is_some() => {
            (call.label() + say!("operation.unanswered"), call.label(), say!("calls.no-answer"))
        }
        None => (call.label() + say!("operation.pending"), call.verb.clone(), call.value.as_str()),
    };
    let fits = |text: &str, font: &Font| font.width(text) <= room && font.size() < rect.height * 0.55;
    let is_legible = |font: &Font| *font != Font::Bold || rect.height < 44.0;
    let fonts = [Font::Larger, Font::Large, Font::Bold];
    if let Some(font) = fonts.into_iter().filter(is_legible).find(|font| fits(&line, font)) {
        return pen.text(middle, &line, font, Tone::Ink, Anchor::Middle);
    }
    if room < 6.0 {
        return;
    }
    if is_tall {
        let letters = if Font::Small.width(&above) <= rect.width - 2.0 { usize::MAX } else { 1 };
        let above: String = above.chars().take(letters).collect();
        pen.text(Point::new(middle.x, middle.y - 10.0), &above, Font::Small, Tone::Ink, Anchor::Middle);
    }
    let font = if fits(below, &Font::Large) { Font::Large } else { Font::Bold };
    let at = Point::new(middle.x, middle.y + if is_tall { 8.0 } else { 0.0 });
    pen.text(at, &font.truncate(below, rect.width - 2.0), font, Tone::Ink, Anchor::Middle);
}
