//! Parses calls of PlantUML macros, and translates those of the common libraries for icons and C4 diagrams.

use super::preprocess::split_name;

/// The maximum length of a call's arguments, in bytes.
const MAX_ARGUMENTS: usize = 1_000;

/// A call such as `$send(A, "text")`.
pub(super) struct Call<'t> {
    pub(super) name: &'t str,
    pub(super) arguments: Vec<&'t str>,
    /// The text after the closing parenthesis.
    pub(super) rest: &'t str,
}

impl<'t> Call<'t> {
    /// Parses the call at the start of `text`, if there is one.
    pub(super) fn of(text: &'t str) -> Option<Self> {
        let (name, behind) = split_name(text);
        let inside = behind.strip_prefix('(').filter(|_| !name.is_empty())?;
        let end = find_outside_quotes(&inside[..inside.floor_char_boundary(MAX_ARGUMENTS)], ')')?;
        let mut arguments = split_outside_quotes(&inside[..end], ',');
        arguments.pop_if(|last| last.is_empty());
        Some(Self { name, arguments, rest: &inside[end + 1..] })
    }

    /// Returns whether a call of an unknown macro draws an icon, as `$PrinterIMG()` does. If
    /// `may_be_included`, any call of the form `$name()` counts.
    pub(super) fn is_icon(&self, may_be_included: bool) -> bool {
        let name = self.name.to_ascii_lowercase();
        let is_named_so = ["img", "icon", "sprite"].iter().any(|word| name.ends_with(word));
        name.starts_with('$') && (is_named_so || may_be_included && self.arguments.is_empty())
    }
}

/// Returns the position of the first `sign` that is outside quotation marks, parentheses and JSON values.
pub(super) fn find_outside_quotes(text: &str, sign: char) -> Option<usize> {
    let (mut is_quoted, mut depth) = (false, 0_usize);
    let mut json_depth = 0_usize;
    for (at, letter) in text.char_indices() {
        match letter {
            '"' => is_quoted = !is_quoted,
            _ if is_quoted => {}
            _ if letter == sign && depth + json_depth == 0 => return Some(at),
            '(' => depth += 1,
            ')' => depth = depth.saturating_sub(1),
            // A bracket in the middle of an unquoted argument need not be closed.
            '[' | '{' if text[..at].trim_end().chars().next_back().is_none_or(|it| ",:([".contains(it)) => {
                json_depth += 1;
            }
            ']' | '}' => json_depth = json_depth.saturating_sub(1),
            _ => {}
        }
    }
    None
}

/// Splits `text` at each ASCII `sign` that is outside quotation marks, parentheses and JSON, and trims the parts.
pub(super) fn split_outside_quotes(mut text: &str, sign: char) -> Vec<&str> {
    let mut parts = Vec::new();
    while let Some(at) = find_outside_quotes(text, sign) {
        parts.push(text[..at].trim());
        text = &text[at + 1..];
    }
    parts.push(text.trim());
    parts
}

/// Trims `text`, and removes single or double quotation marks around it.
pub(super) fn unquoted(text: &str) -> &str {
    let text = text.trim();
    ['"', '\''].into_iter().find_map(|mark| text.strip_circumfix(mark, mark)).unwrap_or(text)
}

/// Returns the statement for which a library's macro stands, such as `LambdaParticipant(id, "Name")` of the
/// AWS icons. The macros of C4 count only if `has_c4_sequence`, since other C4 diagrams have no order.
pub(super) fn library_statement(call: &Call<'_>, has_c4_sequence: bool) -> Option<String> {
    let name = call.name.trim_start_matches('$');
    let starts_with = |prefixes: &[&str]| prefixes.iter().any(|prefix| name.starts_with(prefix));
    let argument = |index: usize| call.arguments.get(index).map(|it| unquoted(it));
    let declaration = |keyword: &str| {
        let id = argument(0)?;
        Some(format!("{keyword} \"{}\" as {id}", argument(1).unwrap_or(id)))
    };
    let is_style = starts_with(&["SHOW_", "HIDE_", "LAYOUT_"]);
    match name {
        _ if name.ends_with("Participant") => declaration("participant"),
        _ if !has_c4_sequence && !is_style => None,
        _ if is_style || name.contains("Boundary") || starts_with(&["Add", "Update"]) => {
            Some("skinparam".to_owned())
        }
        _ if starts_with(&["Person"]) => declaration("actor"),
        _ if starts_with(&["System", "Container", "Component"]) => declaration("participant"),
        "Rel" => {
            let style =
                call.arguments.iter().find_map(|it| it.strip_prefix("$rel")?.trim().strip_prefix('='));
            let arrow = style.map_or("->", unquoted);
            Some(format!("{} {arrow} {} : {}", argument(0)?, argument(1)?, argument(2).unwrap_or_default()))
        }
        _ => None,
    }
}
