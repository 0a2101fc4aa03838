//! Reports how much time each line of a figure's source takes, for editors that insert a statement at a given
//! instant.

use super::line::{self, Line};

/// A summary of one line of a figure's source.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Part<'a> {
    /// The text of the line before its comment.
    pub words: &'a str,
    /// The line's comment, including the whitespace before it.
    pub comment: &'a str,
    /// The number of instants (time steps) that the line takes.
    pub instants: u32,
    /// Whether the line contains statements.
    pub has_deeds: bool,
    /// Whether this is the `lanes` line.
    pub is_lanes: bool,
    /// Whether the line is the `pinned` directive, which stops the layout from moving events out of the way
    /// of arrows.
    pub is_pinned: bool,
}

/// Summarises each line of a figure's source. A line that does not parse counts as one instant with
/// statements.
pub fn outline(text: &str) -> Vec<Part<'_>> {
    let mut parts: Vec<Part<'_>> = Vec::new();
    let mut is_head = true;
    for text in text.lines() {
        let (line, letters) = line::read(text, is_head).unwrap_or((Line::Deeds(Vec::new()), text.len()));
        let end = text.char_indices().nth(letters).map_or(text.len(), |(at, _)| at);
        let (words, comment) = text.split_at(text[..end].trim_end().len());
        let part = Part { words, comment, ..Part::default() };
        is_head &= !matches!(line, Line::Deeds(_));
        parts.push(match line {
            Line::Nothing | Line::Title(_) | Line::Cut(..) => part,
            Line::Lanes(_) => Part { is_lanes: true, ..part },
            Line::Pinned => Part { is_pinned: true, ..part },
            Line::Wait(instants) => Part { instants, ..part },
            Line::Deeds(_) => Part { instants: 1, has_deeds: true, ..part },
        });
    }
    parts
}
