//! Prepares a drawing for a file, in which no tap can reveal the rest of a shortened text.
//!
//! An exported layout wraps long names and labels instead. Until [`finish`] has split them, the lines of a text are
//! separated by a vertical tab, `LINE_BREAK`.

use lightcone_engine::base::EventId;
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_words::say;

use crate::kit::chip::text_shape;
use crate::shape::{Anchor, Drawing, Figure, Font, LINE_BREAK, Point, Shape, Style, move_by};
use crate::theme::Tone;

/// The width at which names and labels wrap, in pixels.
const LINE_WIDTH: f64 = 250.0;
/// The width to which a title may widen a narrow picture before it wraps, in pixels.
const TITLE_WIDTH: f64 = 640.0;
/// The space above and beside the title, in pixels.
const MARGIN: f64 = 16.0;
/// The maximum number of texts that are written out below a picture.
const MAX_KEY_ENTRIES: usize = 100;

/// Wraps a name or a label.
pub(crate) fn wrap(text: &str, font: Font) -> String {
    wrap_at(text, font, LINE_WIDTH)
}

/// Inserts line breaks so that no line is wider than `width` pixels. A line ends after a space, or else after a
/// punctuation mark, or else between any two letters.
fn wrap_at(text: &str, font: Font, width: f64) -> String {
    let (mut wrapped, mut rest) = (String::new(), text);
    while let Some(end) = line_end(rest, font, width) {
        wrapped.push_str(&rest[..end]);
        wrapped.push(LINE_BREAK);
        rest = &rest[end..];
    }
    wrapped + rest
}

/// Returns the length in bytes of the first line of `text`, or `None` if the text fits on one line.
fn line_end(text: &str, font: Font, width: f64) -> Option<usize> {
    let (mut used, mut previous) = (0.0, None);
    let (mut after_space, mut after_mark, mut anywhere) = (None, None, None);
    for (at, letter) in text.char_indices() {
        if let Some(previous) = previous.filter(|previous| may_separate(*previous, letter)) {
            anywhere = Some(at);
            // Chinese and Japanese have no spaces between words.
            if previous == ' ' || previous.min(letter) >= '\u{2e80}' && letter.is_alphanumeric() {
                after_space = anywhere;
            } else if previous.is_ascii_punctuation() && used > width / 2.0 {
                after_mark = anywhere;
            }
        }
        used += font.width(letter.encode_utf8(&mut [0; 4]));
        if used > width && letter != ' ' && anywhere.is_some() {
            return after_space.or(after_mark).or(anywhere);
        }
        previous = Some(letter);
    }
    None
}

/// Returns whether a line may end between two characters. Accents and the parts of an emoji stay together.
fn may_separate(previous: char, next: char) -> bool {
    let is_attached = matches!(
        next,
        ' ' | '\u{300}'..='\u{36f}'
            | '\u{200d}'
            | '\u{3099}'..='\u{309a}'
            | '\u{fe00}'..='\u{fe0f}'
            | '\u{1f3fb}'..='\u{1f3ff}'
    );
    !is_attached && previous != '\u{200d}'
}

/// Returns the width and height in pixels of an event's wrapped label.
pub(crate) fn label_size(trace: &Trace, event: EventId) -> (f64, f64) {
    Font::Chip.extent(&wrap(&trace.spoken_label(event), Font::Chip))
}

/// Returns the distance between lanes, in pixels, that the wrapped names and labels of `trace` need.
pub fn lane_gap(trace: &Trace, is_vertical: bool) -> f64 {
    let across = |(width, height): (f64, f64)| if is_vertical { width } else { height };
    let of_name = |name: &String| across(Font::Bold.extent(&wrap(name, Font::Bold))) + 28.0;
    let of_label = |event: EventId| {
        let size = across(label_size(trace, event));
        match trace.message(event) {
            Some(_) if trace.kind(event) == EventKind::Receive && !trace.is_of_log() => 0.0,
            Some(message) if is_vertical => {
                let crossed = trace.sender(message).index().abs_diff(trace.receiver(message).index());
                (size + 70.0) / crossed.max(1) as f64
            }
            _ if is_vertical => size + 40.0,
            // The labels of both lanes may need the same gap.
            _ => 2.0 * size + 40.0,
        }
    };
    trace.names().iter().map(of_name).chain(trace.events().map(of_label)).fold(0.0, f64::max).ceil()
}

/// Returns the length of a horizontal time axis, in pixels, on which the labels of `trace` fit in two rows.
pub fn axis_length(trace: &Trace) -> f64 {
    let labelled = trace.events().filter(|event| trace.kind(*event) != EventKind::Receive);
    (labelled.map(|event| label_size(trace, event).0).sum::<f64>() / 2.0).ceil()
}

/// Writes out in full, below a picture of a fixed size, each name and label of `trace` that the picture shortens.
#[must_use]
pub fn with_key(mut drawing: Drawing, trace: &Trace) -> Drawing {
    let start = |(shape, _): &(Shape, Style)| match shape {
        Shape::Text { text, .. } => text.strip_suffix('…').filter(|it| !it.is_empty()).map(str::to_owned),
        _ => None,
    };
    let starts = Vec::from_iter(drawing.shapes().filter_map(start));
    let sends = trace.events().filter(|event| !starts.is_empty() && trace.kind(*event) == EventKind::Send);
    let mut listed: Vec<String> = Vec::new();
    for text in trace.names().iter().cloned().chain(sends.map(|event| trace.spoken_label(event))) {
        let is_cut = starts.iter().any(|start| text.len() > start.len() && text.starts_with(start));
        if is_cut && !listed.contains(&text) && listed.len() < MAX_KEY_ENTRIES {
            let wrapped = wrap_at(&text, Font::Body, drawing.width - 2.0 * MARGIN);
            let height = Font::Body.extent(&wrapped).1 + MARGIN;
            let at = Point::new(MARGIN, drawing.height + height / 2.0);
            let (shape, style) = text_shape(&wrapped, Font::Body, Tone::Ink, at, Anchor::Start);
            drawing.layers.push(vec![Figure::new("key", "", Tone::Ink).with(shape, style)]);
            drawing.height += height;
            listed.push(text);
        }
    }
    drawing
}

/// Writes `title` above the drawing unless it is empty, and splits each wrapped text into lines.
#[must_use]
pub fn finish(mut drawing: Drawing, title: &str) -> Drawing {
    write_above(&mut drawing, "title", title, Font::Medium, Tone::Ink);
    for figure in drawing.layers.iter_mut().flatten() {
        split_lines(figure);
    }
    drawing
}

/// Joins the pictures of two runs, each below its heading. The sentence `difference` follows the second heading.
pub fn stack([(first, mut upper), (second, mut lower)]: [(String, Drawing); 2], difference: &str) -> Drawing {
    write_above(&mut upper, "label", &first, Font::Medium, Tone::Ink);
    write_above(&mut lower, "label", difference, Font::Value, Tone::Accent);
    write_above(&mut lower, "label", &second, Font::Medium, Tone::Ink);
    move_down(&mut lower, upper.height);
    upper.layers.extend(lower.layers);
    Drawing {
        width: upper.width.max(lower.width),
        height: lower.height,
        title: format!("{first} {} {second}", say!("word.and")),
        description: format!("{} {}", upper.description, lower.description),
        layers: upper.layers,
    }
}

/// Makes space above `drawing`, and writes `text` there, unless it is empty.
fn write_above(drawing: &mut Drawing, class: &'static str, text: &str, font: Font, tone: Tone) {
    if text.is_empty() {
        return;
    }
    let text = wrap_at(text, font, drawing.width.max(TITLE_WIDTH) - 2.0 * MARGIN);
    let (width, height) = font.extent(&text);
    move_down(drawing, (height + 1.5 * MARGIN).ceil());
    let at = Point::new(MARGIN, MARGIN + height / 2.0);
    let (text, style) = text_shape(&text, font, tone, at, Anchor::Start);
    drawing.layers.push(vec![Figure::new(class, "", tone).with(text, style)]);
    drawing.width = drawing.width.max((width + 2.0 * MARGIN).ceil());
}

/// Adds `by` pixels of empty space at the top of `drawing`.
fn move_down(drawing: &mut Drawing, by: f64) {
    for (shape, _) in drawing.layers.iter_mut().flatten().flat_map(|figure| &mut figure.shapes) {
        move_by(shape, 0.0, by);
    }
    drawing.height += by;
}

/// Replaces each wrapped text by its lines, centred on the same height.
fn split_lines(figure: &mut Figure) {
    for (shape, style) in std::mem::take(&mut figure.shapes) {
        match shape {
            Shape::Text { at, text, anchor, font } if text.contains(LINE_BREAK) => {
                // A search of the file, like a screen reader, should find the text in one piece.
                if figure.name.is_empty() {
                    figure.name = text.replace(LINE_BREAK, "");
                }
                let mut at = at.moved(0.0, -font.extra_height(&text) / 2.0);
                for line in text.split(LINE_BREAK) {
                    figure
                        .shapes
                        .push((Shape::Text { at, text: line.trim_end().to_owned(), anchor, font }, style));
                    at.y += font.leading();
                }
            }
            _ => figure.shapes.push((shape, style)),
        }
    }
}
