//! Converts a drawing to black and white for printing.

use crate::shape::{Drawing, Shape};
use crate::theme::{Colour, Tone};

/// Converts a drawing to use only the text and background colours. Light fills become blank, and translucent
/// areas become light grey.
#[must_use]
pub fn monochrome(mut drawing: Drawing) -> Drawing {
    let is_light = |tone: Tone| {
        let mut lines =
            (0..7).map(Tone::conversation).chain([Tone::Past, Tone::Future, Tone::Lost, Tone::Ink]);
        matches!(tone, Tone::Panel | Tone::Stage(Colour::OnLine)) || lines.any(|line| line.filling() == tone)
    };
    for (shape, style) in drawing.layers.iter_mut().flatten().flat_map(|figure| &mut figure.shapes) {
        let is_shade = style.opacity < 1.0 && !matches!(shape, Shape::Text { .. });
        let plain = |tone: Tone| if is_light(tone) && !is_shade { Tone::Panel } else { Tone::Ink };
        (style.fill, style.stroke) = (style.fill.map(plain), style.stroke.map(plain));
        if is_shade {
            style.opacity = style.opacity.min(0.16);
        }
    }
    drawing
}
