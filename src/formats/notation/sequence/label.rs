//! Turns the markup of labels and names into one line of plain text.

use lightcone_words::controls::printable;

use super::{first_word, is_among};

/// The formatting tags that are removed from labels. Other angle brackets are kept, as in `List<T>`.
const TAGS: &str = "br b i u s em strong small code sub sup span font color size back img";

const ENTITIES: [(&str, char); 8] = [
    ("lt", '<'),
    ("gt", '>'),
    ("amp", '&'),
    ("quot", '"'),
    ("apos", '\''),
    ("nbsp", ' '),
    ("rarr", '→'),
    ("larr", '←'),
];

/// The maximum length of a tag or an entity, in bytes.
const MAX_MARKUP: usize = 80;

/// The maximum length of a label, in characters. A longer one would not fit between the lanes.
const MAX_LETTERS: usize = 48;

/// If `text` starts with a tag or an entity, returns its replacement character, if any, and the remaining
/// text.
fn markup(text: &str) -> Option<(Option<char>, &str)> {
    let near = &text[..text.floor_char_boundary(MAX_MARKUP)];
    if let Some(tag) = near.strip_prefix('<') {
        let (inside, _) = tag.split_once('>')?;
        let (name, _) = first_word(inside.trim_start_matches('/'));
        // PlantUML's icons and sprites.
        let is_tag = is_among(name, TAGS) || inside.starts_with(['&', '$']);
        return is_tag.then(|| (name.eq_ignore_ascii_case("br").then_some(' '), &text[inside.len() + 2..]));
    }
    let (inside, _) = near.strip_prefix(['#', '&'])?.split_once(';')?;
    let name = inside.trim_start_matches('#');
    let named = || ENTITIES.iter().find(|(entity, _)| *entity == name).map(|(_, letter)| *letter);
    let letter = name.parse().ok().and_then(char::from_u32).or_else(named)?;
    Some((Some(letter), &text[inside.len() + 2..]))
}

/// Converts `text` to one line of plain text, removing tags and decoding entities.
pub(super) fn plain(mut text: &str) -> String {
    let mut out = String::new();
    while let Some(first) = text.chars().next() {
        let (letter, rest) = markup(text).unwrap_or((Some(first), &text[first.len_utf8()..]));
        // The notation treats all of these as a double quote.
        out.extend(letter.map(|it| if "“”„".contains(it) { '"' } else { it }));
        text = rest;
    }
    Vec::from_iter(printable(&out).split_whitespace()).join(" ")
}

/// Truncates `text` to at most [`MAX_LETTERS`] characters, ending with an ellipsis if it was longer.
pub(super) fn short(text: &str) -> String {
    match text.chars().nth(MAX_LETTERS) {
        Some(_) => text.chars().take(MAX_LETTERS - 1).chain(['…']).collect(),
        None => text.to_owned(),
    }
}

/// Shortens `line` and puts it in quotation marks, for use in a message.
pub(super) fn quoted(line: &str) -> String {
    format!("“{}”", short(&plain(line)))
}

/// Strips the double quotes around `name`, or returns `None` if it is not quoted.
pub(super) fn unquoted(name: &str) -> Option<&str> {
    name.strip_prefix('"')?.strip_suffix('"')
}

/// Returns whether a note contains only a logical timestamp, such as `[1,0]` or `VC = (2, 1)`.
pub(super) fn is_stamp(note: &str) -> bool {
    let (word, _) = first_word(note);
    let is_clock = is_among(word.trim_end_matches(char::is_numeric), "v vc c l lc ts clock lamport vector");
    let rest = if is_clock { &note[word.len()..] } else { note };
    rest.contains(char::is_numeric) && rest.chars().all(|it| it.is_numeric() || " =:,[]()<>⟨⟩".contains(it))
}
