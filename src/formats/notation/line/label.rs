//! Parses labels and titles, and finds text inside a label that looks like a statement.

use super::{INSIDE_QUOTES, LineError, ParsedAction, ParsedActionKind, Reader};

/// Limits the search for a statement inside a label. A statement is looked for only after each of the first
/// `MAX_SIGNS` separators (such as `;`) and the first `MAX_SIGNS` spaces.
const MAX_SIGNS: usize = 8;

/// Finds text inside `label` that looks like another statement, such as `b -> c` in `hello; b -> c`. Any
/// statement counts after `;`, `&`, `,` or `|`. After a space, only a message with its own label counts.
/// Yields the separator's character offset, the separator and the statement.
pub(in crate::notation) fn statements_in(label: &str) -> impl Iterator<Item = (usize, char, ParsedAction)> {
    let find = |signs: &'static str| {
        label.char_indices().enumerate().filter(move |(_, (_, sign))| signs.contains(*sign)).take(MAX_SIGNS)
    };
    find(";&,|").chain(find(" \t")).filter_map(move |(before, (at, sign))| {
        let mut reader = Reader::new(label[at + 1..].chars());
        let action = reader.action().ok()?;
        let is_whole = match sign.is_whitespace() {
            true => reader.has_text && matches!(action.what, ParsedActionKind::Message(_)),
            false => reader.has_text || reader.peek().is_none_or(|it| ";&".contains(it)),
        };
        is_whole.then_some((before, sign, action))
    })
}

impl Reader {
    pub(super) fn text_after_colon(&mut self) -> Result<Option<String>, LineError> {
        self.has_text = self.take(":");
        self.label = (self.has_text && self.peek() != Some('"')).then(|| self.column());
        self.has_text.then(|| self.text()).transpose()
    }

    /// Parses the label after a colon, up to the next statement, a comment or the end of the line.
    fn text(&mut self) -> Result<String, LineError> {
        if self.peek() == Some('"') {
            return self.quoted();
        }
        let from = self.at;
        while let Some(&letter) = self.chars.get(self.at) {
            let is_blank = |it: Option<&char>| it.is_none_or(|it| it.is_whitespace());
            // `#` and `&` end the label only between spaces, so `#7` and `AT&T` are ordinary text.
            let is_alone = is_blank(self.chars.get(self.at + 1)) && is_blank(self.chars.get(self.at - 1));
            if is_alone && matches!(letter, '&' | '#') {
                break;
            }
            self.at += 1;
        }
        let text: String = self.chars[from..self.at].iter().collect();
        Ok(text.trim().to_owned())
    }

    /// Parses the rest of the line as text, treating `&` as an ordinary character.
    pub(super) fn text_to_end(&mut self) -> Result<String, LineError> {
        if self.peek() == Some('"') {
            let text = self.quoted()?;
            return self.end(INSIDE_QUOTES).map(|()| text);
        }
        let rest: String = self.chars[self.at..].iter().collect();
        Ok(rest.split(" #").next().unwrap_or_default().trim().to_owned())
    }
}
