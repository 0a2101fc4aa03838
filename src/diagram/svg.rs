//! Serialises a drawing as a standalone SVG document, with colours and fonts specified inline and text kept
//! as text.
//!
//! Each named figure gets a title, for screen readers and tooltips. Colours are presentation attributes,
//! because presentation software understands them, a strict content security policy allows them, and a page
//! can override them through CSS classes. Must not depend on what is drawn.

use std::fmt::Write;

use lightcone_words::controls::printable;
use lightcone_words::markup;

use crate::shape::{Anchor, Drawing, Figure, Font, Point, Shape, Style};
use crate::theme::{Theme, Tone};

const SANS: &str = "Inter, -apple-system, 'Segoe UI', Roboto, Arial, sans-serif";
const SERIF: &str = "'Iowan Old Style', Palatino, P052, Georgia, serif";
const MONO: &str = "ui-monospace, 'SF Mono', 'Cascadia Mono', 'DejaVu Sans Mono', monospace";

/// Serialises `drawing` as an SVG document.
///
/// The same drawing and theme produce identical output on every platform.
pub fn write(drawing: &Drawing, theme: Theme) -> String {
    part(drawing, theme, Point::new(0.0, 0.0), (drawing.width, drawing.height))
}

/// Serialises `drawing` as an SVG document, cropped to the given top-left corner and size.
pub fn part(drawing: &Drawing, theme: Theme, corner: Point, (width, height): (f64, f64)) -> String {
    let mut out = String::new();
    let [x, y, width, height] = [corner.x, corner.y, width, height].map(number);
    let _ = writeln!(
        out,
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"{x} {y} {width} {height}\" width=\"{width}\" \
         height=\"{height}\" role=\"graphics-document document\" aria-label=\"{}\" font-family=\"{SANS}\" \
         font-size=\"11\">",
        one_line(&drawing.title)
    );
    let _ = writeln!(out, "<title>{}</title>", one_line(&drawing.title));
    let _ = writeln!(out, "<desc>{}</desc>", one_line(&drawing.description));
    if theme != Theme::Page {
        let panel = theme.colour(Tone::Panel);
        let _ = writeln!(out, "<rect width=\"{width}\" height=\"{height}\" fill=\"{panel}\"/>");
    }
    for layer in drawing.layers.iter().filter(|layer| !layer.is_empty()) {
        out.push_str("<g>\n");
        for figure in layer {
            write_figure(&mut out, figure, theme);
        }
        out.push_str("</g>\n");
    }
    out.push_str("</svg>\n");
    out
}

fn write_figure(out: &mut String, figure: &Figure, theme: Theme) {
    let classes = [figure.class, figure.kind, figure.tone.class()];
    let mut written: Vec<&str> = Vec::new();
    for class in classes {
        if !class.is_empty() && !written.contains(&class) {
            written.push(class);
        }
    }
    let _ = write!(out, "<g class=\"{}\"", written.join(" "));
    if figure.name.is_empty() {
        out.push('>');
    } else {
        let _ = write!(out, " role=\"graphics-symbol img\"><title>{}</title>", one_line(&figure.name));
    }
    for (shape, style) in &figure.shapes {
        write_shape(out, shape, style, theme);
    }
    out.push_str("</g>\n");
}

fn write_shape(out: &mut String, shape: &Shape, style: &Style, theme: Theme) {
    match shape {
        Shape::Line(from, to) => {
            let [x1, y1, x2, y2] = [from.x, from.y, to.x, to.y].map(number);
            let _ = write!(out, "<line x1=\"{x1}\" y1=\"{y1}\" x2=\"{x2}\" y2=\"{y2}\"");
        }
        Shape::Path { points, closed } => {
            let _ = write!(out, "<path d=\"{}{}\"", path(points), if *closed { "Z" } else { "" });
        }
        Shape::Glow { points, at, radius } => return write_glow(out, points, (*at, *radius), style, theme),
        Shape::Circle { at, radius } => {
            let [x, y, r] = [at.x, at.y, *radius].map(number);
            let _ = write!(out, "<circle cx=\"{x}\" cy=\"{y}\" r=\"{r}\"");
        }
        Shape::Rect { at, width, height, round } => {
            let [x, y, w, h, r] = [at.x, at.y, *width, *height, *round].map(number);
            let _ = write!(out, "<rect x=\"{x}\" y=\"{y}\" width=\"{w}\" height=\"{h}\" rx=\"{r}\"");
        }
        Shape::Text { at, text, anchor, font } => {
            write_text(out, *at, text, *anchor, *font, style, theme);
            return;
        }
    }
    let fill = style.fill.map_or("none", |tone| theme.colour(tone));
    let _ = write!(out, " fill=\"{fill}\"");
    if let Some(tone) = style.stroke {
        let _ = write!(out, " stroke=\"{}\" stroke-width=\"{}\"", theme.colour(tone), number(style.width));
        if !style.dash.is_empty() {
            let dash: Vec<String> = style.dash.iter().map(|&length| number(length)).collect();
            let _ = write!(out, " stroke-dasharray=\"{}\"", dash.join(" "));
        }
        if matches!(shape, Shape::Path { closed: true, .. }) {
            out.push_str(" stroke-linejoin=\"round\"");
        }
        if style.is_round {
            out.push_str(" stroke-linecap=\"round\"");
        }
    }
    if style.opacity < 1.0 {
        let _ = write!(out, " opacity=\"{}\"", number(style.opacity));
    }
    out.push_str("/>");
}

fn write_glow(out: &mut String, points: &[Point], (at, radius): (Point, f64), style: &Style, theme: Theme) {
    let colour = theme.colour(style.fill.unwrap_or(Tone::Ink));
    let [x, y, r, near, far] = [at.x, at.y, radius, style.opacity, style.opacity / 12.0].map(number);
    // A page may contain several drawings, so equal IDs must mean equal gradients.
    let id: String = format!("glow-{colour}-{x}-{y}-{r}")
        .chars()
        .filter(|it| it.is_alphanumeric() || *it == '-')
        .collect();
    let _ = write!(
        out,
        "<radialGradient id=\"{id}\" gradientUnits=\"userSpaceOnUse\" cx=\"{x}\" cy=\"{y}\" r=\"{r}\">\
         <stop stop-color=\"{colour}\" stop-opacity=\"{near}\"/>\
         <stop offset=\"1\" stop-color=\"{colour}\" stop-opacity=\"{far}\"/></radialGradient>\
         <path d=\"{}Z\" fill=\"url(#{id})\"/>",
        path(points)
    );
}

fn write_text(
    out: &mut String,
    at: Point,
    text: &str,
    anchor: Anchor,
    font: Font,
    style: &Style,
    theme: Theme,
) {
    let [x, y] = [at.x, at.y].map(number);
    let _ = write!(out, "<text x=\"{x}\" y=\"{y}\"");
    match anchor {
        Anchor::Start => {}
        Anchor::Middle => out.push_str(" text-anchor=\"middle\""),
        Anchor::End => out.push_str(" text-anchor=\"end\""),
    }
    let _ = match font {
        Font::Code | Font::Stamp => write!(out, " class=\"mono\" font-family=\"{MONO}\""),
        Font::Aside => write!(out, " font-family=\"{SERIF}\" font-style=\"italic\""),
        _ => Ok(()),
    };
    if font != Font::Words {
        let _ = write!(out, " font-size=\"{}\" font-weight=\"{}\"", font.size(), font.weight());
    }
    let _ = write!(out, " fill=\"{}\"", theme.colour(style.fill.unwrap_or(Tone::Ink)));
    if style.opacity < 1.0 {
        let _ = write!(out, " opacity=\"{}\"", number(style.opacity));
    }
    if font.has_halo() {
        let panel = theme.colour(Tone::Panel);
        let _ = write!(
            out,
            " stroke=\"{panel}\" stroke-width=\"6\" stroke-linejoin=\"round\" paint-order=\"stroke\""
        );
    }
    let _ = write!(out, ">{}</text>", one_line(text));
}

fn path(points: &[Point]) -> String {
    let mut path = String::new();
    for (index, point) in points.iter().enumerate() {
        let letter = if index == 0 { 'M' } else { 'L' };
        let _ = write!(path, "{letter}{} {}", number(point.x), number(point.y));
    }
    path
}

/// Formats a number with at most two decimals, omitting trailing zeros.
fn number(value: f64) -> String {
    let text = format!("{value:.2}");
    let text = text.trim_end_matches('0').trim_end_matches('.');
    if text == "-0" { "0".to_owned() } else { text.to_owned() }
}

/// Escapes `text` as one line, without the characters that could reorder the text around it.
fn one_line(text: &str) -> String {
    markup::escape(&printable(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_have_at_most_two_decimals() {
        assert_eq!([1.0, 0.5, -0.001, 2.346, 100.0].map(number), ["1", "0.5", "0", "2.35", "100"]);
    }

    #[test]
    fn markup_and_control_characters_are_escaped() {
        assert_eq!(one_line("<a b=\"&\">\u{0}\n"), "&lt;a b=&quot;&amp;&quot;&gt;\u{fffd} ");
    }
}
