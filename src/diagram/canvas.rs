//! Paints a drawing with batched canvas calls. Within a layer, all shapes of one style go into one path,
//! which is filled and stroked once. Stroking 2,000 lines individually costs three times as much.
//!
//! The canvas is a trait, so that batching can be tested without a browser. This module must not depend on
//! what a drawing represents.

use crate::shape::{Anchor, Drawing, Font, Point, Shape, Style};
use crate::theme::Tone;

/// A batch of texts with the same colour, font and alignment.
#[derive(Clone, Debug, PartialEq)]
pub struct Texts<'a> {
    /// The text colour.
    pub tone: Tone,
    /// The font of all texts in the batch.
    pub font: Font,
    /// The horizontal alignment of each text relative to its position.
    pub anchor: Anchor,
    /// The position and content of each text.
    pub all: Vec<(Point, &'a str)>,
}

/// A 2D drawing surface. The methods correspond closely to those of the browser's 2D canvas context.
pub trait Canvas {
    /// Sets the colour used by [`Canvas::fill`] (`fillStyle`).
    fn set_fill(&mut self, tone: Tone);
    /// Sets the line style (`strokeStyle`, `lineWidth`, `setLineDash` and `lineCap`).
    fn set_stroke(&mut self, tone: Tone, width: f64, dash: &'static [f64], is_round: bool);
    /// Sets the opacity of subsequent drawing (`globalAlpha`).
    fn set_opacity(&mut self, opacity: f64);
    /// Sets the font and text alignment (`font` and `textAlign`).
    fn set_font(&mut self, font: Font, anchor: Anchor);
    /// Starts a new path (`beginPath`).
    fn begin_path(&mut self);
    /// Starts a new subpath at `at` (`moveTo`).
    fn move_to(&mut self, at: Point);
    /// Adds a straight line to `at` (`lineTo`).
    fn line_to(&mut self, at: Point);
    /// Closes the current subpath (`closePath`).
    fn close_path(&mut self);
    /// Adds a circle to the path (`moveTo` its start, then a full `arc`).
    fn circle(&mut self, at: Point, radius: f64);
    /// Adds a rectangle with corner radius `round` to the path (`roundRect`, or `rect` if the radius is 0).
    fn rect(&mut self, at: Point, width: f64, height: f64, round: f64);
    /// Fills the current path (`fill`).
    fn fill(&mut self);
    /// Strokes the current path (`stroke`).
    fn stroke(&mut self);
    /// Fills the current path with a radial gradient (`createRadialGradient`); see [`Shape::Glow`]. The
    /// default implementation uses a uniform fill.
    fn glow(&mut self, tone: Tone, opacity: f64, _at: Point, _radius: f64) {
        self.set_opacity(opacity / 3.0);
        self.set_fill(tone);
        self.fill();
    }
    /// Draws batches of text.
    ///
    /// First strokes a 6 px halo in the panel colour around each text whose [font has one](Font::has_halo)
    /// (`strokeText`), then fills all texts (`fillText`). This order keeps halos from covering text.
    fn texts(&mut self, texts: &[Texts<'_>]);
}

/// Paints a drawing. The canvas must already be cleared, and scaled so that one unit is one pixel of the
/// drawing.
pub fn paint(drawing: &Drawing, canvas: &mut impl Canvas) {
    for layer in &drawing.layers {
        let shapes = || layer.iter().flat_map(|figure| &figure.shapes);
        let paths = shapes().filter(|(shape, _)| !matches!(shape, Shape::Text { .. }));
        for (style, shapes) in batches(paths.map(|(shape, style)| (*style, shape))) {
            paint_paths(canvas, style, &shapes);
        }
        let texts = shapes().filter_map(|(shape, style)| match shape {
            Shape::Text { at, text, anchor, font } => {
                Some(((style.fill.unwrap_or(Tone::Ink), *font, *anchor), (*at, text.as_str())))
            }
            _ => None,
        });
        let alike = |((tone, font, anchor), all)| Texts { tone, font, anchor, all };
        let texts: Vec<Texts<'_>> = batches(texts).into_iter().map(alike).collect();
        if !texts.is_empty() {
            canvas.set_opacity(1.0);
            canvas.texts(&texts);
        }
    }
}

/// Groups values by key, in order of each key's first appearance. Uses a linear search, as there are few
/// keys.
fn batches<K: PartialEq, V>(all: impl Iterator<Item = (K, V)>) -> Vec<(K, Vec<V>)> {
    let mut batches: Vec<(K, Vec<V>)> = Vec::new();
    let mut last = 0;
    for (key, value) in all {
        // Consecutive items usually have the same key.
        if batches.get(last).is_none_or(|(other, _)| *other != key) {
            last = batches.iter().position(|(other, _)| *other == key).unwrap_or(batches.len());
        }
        match batches.get_mut(last) {
            Some((_, values)) => values.push(value),
            None => batches.push((key, vec![value])),
        }
    }
    batches
}

fn paint_paths(canvas: &mut impl Canvas, style: Style, shapes: &[&Shape]) {
    canvas.set_opacity(style.opacity);
    canvas.begin_path();
    for shape in shapes {
        match shape {
            Shape::Line(from, to) => {
                canvas.move_to(*from);
                canvas.line_to(*to);
            }
            Shape::Path { points, closed } => {
                for (index, &point) in points.iter().enumerate() {
                    if index == 0 { canvas.move_to(point) } else { canvas.line_to(point) }
                }
                // Filling closes a path implicitly, so only a stroked path needs this.
                if *closed && style.stroke.is_some() {
                    canvas.close_path();
                }
            }
            Shape::Glow { points, at, radius } => {
                // A glow is always alone in its batch, because no other shape has a cone's style.
                points.first().into_iter().for_each(|&first| canvas.move_to(first));
                points.iter().skip(1).for_each(|&point| canvas.line_to(point));
                return canvas.glow(style.fill.unwrap_or(Tone::Ink), style.opacity, *at, *radius);
            }
            Shape::Circle { at, radius } => canvas.circle(*at, *radius),
            Shape::Rect { at, width, height, round } => canvas.rect(*at, *width, *height, *round),
            Shape::Text { .. } => {}
        }
    }
    if let Some(tone) = style.fill {
        canvas.set_fill(tone);
        canvas.fill();
    }
    if let Some(tone) = style.stroke {
        canvas.set_stroke(tone, style.width, style.dash, style.is_round);
        canvas.stroke();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shape::Figure;

    /// A mock canvas that counts the calls it receives.
    #[derive(Debug, Default, PartialEq)]
    struct CountingCanvas {
        lines: usize,
        circles: usize,
        texts: usize,
        styles: usize,
        fills: usize,
        strokes: usize,
        paths: usize,
    }

    impl Canvas for CountingCanvas {
        fn set_fill(&mut self, _: Tone) {
            self.styles += 1;
        }
        fn set_stroke(&mut self, _: Tone, _: f64, _: &'static [f64], _: bool) {
            self.styles += 1;
        }
        fn set_opacity(&mut self, _: f64) {}
        fn set_font(&mut self, _: Font, _: Anchor) {}
        fn begin_path(&mut self) {
            self.paths += 1;
        }
        fn move_to(&mut self, _: Point) {}
        fn line_to(&mut self, _: Point) {
            self.lines += 1;
        }
        fn close_path(&mut self) {}
        fn circle(&mut self, _: Point, _: f64) {
            self.circles += 1;
        }
        fn rect(&mut self, _: Point, _: f64, _: f64, _: f64) {}
        fn fill(&mut self) {
            self.fills += 1;
        }
        fn stroke(&mut self) {
            self.strokes += 1;
        }
        fn texts(&mut self, texts: &[Texts<'_>]) {
            self.texts += texts.iter().map(|alike| alike.all.len()).sum::<usize>();
        }
    }

    #[test]
    fn shapes_of_one_style_are_batched_into_one_path() {
        let line = |n: u32| Shape::Line(Point::new(0.0, f64::from(n)), Point::new(9.0, f64::from(n)));
        let arrow = |n: u32| {
            let tone = if n.is_multiple_of(2) { Tone::Message } else { Tone::Past };
            let circle = Shape::Circle { at: Point::default(), radius: 1.0 };
            let at = Point::default();
            let text = Shape::Text { at, text: n.to_string(), anchor: Anchor::Start, font: Font::Stamp };
            Figure::new("arrow", "", tone)
                .with(line(n), Style::line(tone, 1.0))
                .with(circle, Style::fill(Tone::Panel).edged(tone, 2.0))
                .with(text, Style::fill(Tone::Ink))
        };
        let layer: Vec<Figure> = (0..100).map(arrow).collect();
        let drawing = Drawing { layers: vec![layer.clone(), layer], ..Drawing::default() };
        let mut count = CountingCanvas::default();
        paint(&drawing, &mut count);
        let expected = CountingCanvas {
            lines: 200,
            circles: 200,
            texts: 200,
            styles: 12,
            fills: 4,
            strokes: 8,
            paths: 8,
        };
        assert_eq!(count, expected, "two layers, two tones, two forms, and texts of one tone");
    }
}
