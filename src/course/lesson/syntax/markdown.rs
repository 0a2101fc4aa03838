//! Extracts blocks, sections and list items from parsed Markdown.

use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Tag};

use crate::lesson::sanitize::Piece;

pub(in crate::lesson) fn is_fenced(name: &str, (event, _): &Piece<'_>) -> bool {
    matches!(event, Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) if info.eq_ignore_ascii_case(name))
}

/// Extracts the first fenced code block called `name`. Returns its byte offset and text, if found, and the
/// section without it.
pub(in crate::lesson) fn take_fenced<'t>(
    name: &str,
    section: &[Piece<'t>],
) -> (Option<(usize, String)>, Vec<Piece<'t>>) {
    let index = section.iter().position(|piece| is_fenced(name, piece)).unwrap_or(section.len());
    let (before, mut after) = section.split_at(index);
    let block = after.first().map(|(_, at)| *at).map(|at| (at, text_of(take_block(&mut after))));
    (block, [before, after].concat())
}

/// Removes the first Markdown block from `rest` and returns it, including its start and end events.
pub(in crate::lesson) fn take_block<'s, 't>(rest: &mut &'s [Piece<'t>]) -> &'s [Piece<'t>] {
    let (block, after) = rest.split_at(block_length(rest));
    *rest = after;
    block
}

pub(in crate::lesson) fn block_length(pieces: &[Piece<'_>]) -> usize {
    let mut depth = 0_usize;
    for (index, (event, _)) in pieces.iter().enumerate() {
        match event {
            Event::Start(_) => depth += 1,
            Event::End(_) => depth = depth.saturating_sub(1),
            _ => {}
        }
        if depth == 0 {
            return index + 1;
        }
    }
    pieces.len()
}

/// Removes and returns everything in `rest` before the next level-1 or level-2 heading.
pub(in crate::lesson) fn take_section<'s, 't>(rest: &mut &'s [Piece<'t>]) -> &'s [Piece<'t>] {
    let is_next = |(event, _): &Piece<'_>| {
        matches!(event, Event::Start(Tag::Heading { level: HeadingLevel::H1 | HeadingLevel::H2, .. }))
    };
    let end = rest.iter().position(is_next).unwrap_or(rest.len());
    let (section, after) = rest.split_at(end);
    *rest = after;
    section
}

/// Returns the contents of each item of a Markdown list, without the enclosing list and item events.
pub(in crate::lesson) fn items_of<'s, 't>(list: &'s [Piece<'t>]) -> Vec<&'s [Piece<'t>]> {
    let mut rest = list.get(1..list.len().max(2) - 1).unwrap_or_default();
    let mut items = Vec::new();
    while !rest.is_empty() {
        let item = take_block(&mut rest);
        items.push(&item[1..item.len().max(2) - 1]);
    }
    items
}

pub(in crate::lesson) fn text_of(pieces: &[Piece<'_>]) -> String {
    let mut text = String::new();
    for (event, _) in pieces {
        match event {
            Event::Text(part) | Event::Code(part) => text.push_str(part),
            Event::SoftBreak | Event::HardBreak => text.push(' '),
            _ => {}
        }
    }
    text.trim_end().to_owned()
}
