//! Which lines of a text take time, for editors that insert something at an instant.

use super::line::{self, Line};

/// A line of a figure's text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Part<'a> {
    /// The line up to its comment.
    pub words: &'a str,
    /// The rest, with the blanks before it.
    pub comment: &'a str,
    /// How many instants the line takes.
    pub instants: u32,
    /// Whether something happens on it.
    pub has_deeds: bool,
    /// Whether it lists the lanes.
    pub is_lanes: bool,
    /// Whether it is the line `pinned`.
    pub is_pinned: bool,
}

/// The lines of a text. One that is not understood counts as an instant at which something happens.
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
