//! Turns the markup of labels and names into one line of plain text.

use lightcone_words::controls::printable;

use super::{Language, entities, first_word, is_among};

/// PlantUML's formatting tags that need no argument, such as `<b>`.
const PLAIN_TAGS: &str = "b i u s w del strike plain code sub sup math latex";

/// PlantUML's formatting tags that take an argument, such as `<color:red>`.
const ARGUMENT_TAGS: &str = "color size back font img";

/// The maximum length of a tag or an entity, in bytes. An image's tag contains its address.
const MAX_MARKUP: usize = 300;

/// The maximum length of a line that a message quotes, in characters.
const MAX_LETTERS: usize = 48;

/// The number of characters of any text that the parsers keep. A name is repeated in every statement that
/// uses it, so an unbounded one could exhaust memory.
const MAX_KEPT: usize = 500;

/// The characters that have a raised and a lowered form, and those forms.
const SCRIPTS: [&str; 3] = ["0123456789+-=()ni", "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁼⁽⁾ⁿⁱ", "₀₁₂₃₄₅₆₇₈₉₊₋₌₍₎ₙᵢ"];

/// Returns whether `<inside>` is a PlantUML formatting tag, icon or sprite, rather than a tuple or a
/// comparison. Directly after a word, `<S>` and `<&str>` are type arguments.
fn is_plantuml_tag(inside: &str, follows_word: bool) -> bool {
    if let Some(name) = inside.strip_prefix('/') {
        return is_among(name, PLAIN_TAGS) || is_among(name, ARGUMENT_TAGS);
    }
    if let Some(icon) = inside.strip_prefix(['&', '$']) {
        return (!follows_word || inside.starts_with('$')) && !icon.is_empty() && !icon.contains(' ');
    }
    // An emoji such as `<:lock:>`, or a coloured icon such as `<#red$lock>`.
    if inside.starts_with([':', '#']) && !inside.contains(' ') {
        return inside.len() > 2 && inside.ends_with(':') || inside.contains(['$', '&']);
    }
    match first_word(inside) {
        ("img", argument) if argument.starts_with(':') => true,
        (name, "") => is_among(name, PLAIN_TAGS) && !(follows_word && name.starts_with(char::is_uppercase)),
        (_, argument) if argument.contains(',') => false,
        (name, argument) if argument.starts_with(':') => {
            is_among(name, ARGUMENT_TAGS) || is_among(name, "u s w")
        }
        (name, argument) => {
            let is_value = argument.strip_prefix(' ').is_some_and(|it| it.contains('=') || !it.contains(' '));
            is_among(name, ARGUMENT_TAGS) && is_value
        }
    }
}

/// Returns whether a line of PlantUML contains a formatting tag, an icon or an image.
pub(super) fn has_plantuml_tag(line: &str) -> bool {
    line.match_indices('<')
        .any(|(at, _)| matches!(markup(&line[..at], &line[at..], Language::PlantUml), Some((None, _))))
}

/// If `text` starts with a tag or an entity, returns its replacement character, if any, and the remaining
/// text. `before` is the text that precedes it.
fn markup<'t>(before: &str, text: &'t str, language: Language) -> Option<(Option<char>, &'t str)> {
    let near = &text[..text.floor_char_boundary(MAX_MARKUP)];
    if let Some(tag) = near.strip_prefix('<') {
        let (inside, _) = tag.split_once('>')?;
        let letter = if inside.trim_matches(['/', ' ']).eq_ignore_ascii_case("br") {
            Some(' ')
        } else if inside.starts_with("img ") && inside.contains("src=") {
            None
        } else if language == Language::Mermaid {
            return None;
        } else if is_plantuml_tag(inside, before.ends_with(char::is_alphanumeric)) {
            None
        } else {
            let digits = inside.strip_prefix("U+").filter(|digits| digits.len() >= 4)?;
            Some(entities::from_hex(digits)?)
        };
        return Some((letter, &text[inside.len() + 2..]));
    }
    // Only Mermaid lets an entity start with `#`.
    let signs: &[char] = if language == Language::Mermaid { &['#', '&'] } else { &['&'] };
    let (inside, _) = near.strip_prefix(signs)?.split_once(';')?;
    Some((Some(entities::decode(inside.trim_start_matches('#'))?), &text[inside.len() + 2..]))
}

/// If `text` starts with a superscript, a subscript or struck text, returns its plain form and the remaining
/// text. Merely removing these tags would change the meaning, as in `10<sup>3</sup>`.
fn marked_text(text: &str) -> Option<(String, &str)> {
    let near = &text[..text.floor_char_boundary(MAX_MARKUP)];
    let (name, rest) = near.strip_prefix('<')?.split_once('>')?;
    let name = Some(name).filter(|name| is_among(name, "sup sub s del strike"))?.to_ascii_lowercase();
    let closing = format!("</{name}>");
    let length = rest.to_ascii_lowercase().find(&closing)?;
    let inside = plain_in(Language::PlantUml, &rest[..length]);
    let script = |forms: &str, sign: char| {
        let form = |letter| SCRIPTS[0].chars().zip(forms.chars()).find(|it| it.0 == letter).map(|it| it.1);
        inside.chars().map(form).collect::<Option<String>>().unwrap_or_else(|| format!("{sign}({inside})"))
    };
    let plain = match name.as_str() {
        "sup" => script(SCRIPTS[1], '^'),
        "sub" => script(SCRIPTS[2], '_'),
        _ => format!("~~{inside}~~"),
    };
    Some((plain, &text[name.len() + 2 + length + closing.len()..]))
}

/// Converts `text` to one line of plain text. Entities are decoded, and only `<br>` and `<img>` are removed.
pub(super) fn plain(text: &str) -> String {
    plain_in(Language::Mermaid, text)
}

/// Converts `text` to one line of plain text, removing the tags of `language` and decoding entities.
pub(super) fn plain_in(language: Language, text: &str) -> String {
    let (mut out, mut rest) = (String::new(), text);
    while let Some(first) = rest.chars().next() {
        if let Some((marked, behind)) = marked_text(rest) {
            out += &marked;
            rest = behind;
            continue;
        }
        let before = &text[..text.len() - rest.len()];
        let letter;
        (letter, rest) = markup(before, rest, language).unwrap_or((Some(first), &rest[first.len_utf8()..]));
        // The notation treats all of these as a double quote.
        out.extend(letter.map(|it| if "“”„".contains(it) { '"' } else { it }));
    }
    truncated(&Vec::from_iter(printable(&out).split_whitespace()).join(" "), MAX_KEPT)
}

/// Returns whether [`plain`] cut off the end of the text for which it returned `result`.
pub(super) fn is_truncated(result: &str) -> bool {
    result.ends_with('…') && result.chars().count() == MAX_KEPT
}

fn truncated(text: &str, length: usize) -> String {
    match text.chars().nth(length) {
        Some(_) => text.chars().take(length - 1).chain(['…']).collect(),
        None => text.to_owned(),
    }
}

/// Shortens `line` and puts it in quotation marks, for use in a message.
pub(super) fn quoted(line: &str) -> String {
    format!("“{}”", truncated(&plain(line), MAX_LETTERS))
}

/// Strips the double quotes around `name`, or returns `None` if it is not quoted.
pub(super) fn unquoted(name: &str) -> Option<&str> {
    name.strip_circumfix('"', '"')
}
