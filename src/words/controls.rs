//! Sanitises control characters in untrusted text before it reaches a terminal or an exported file.

use std::borrow::Cow;
use std::io::{self, Write};

/// Returns whether a character can control a terminal, break a line or reorder surrounding text. This covers
/// C0, DEL, C1, the line and paragraph separators, and Unicode's `Bidi_Control`.
pub fn is_control(letter: char) -> bool {
    letter.is_control()
        || matches!(letter, '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// Makes `text` safe to print on one line: tabs and line breaks become spaces, and other control characters
/// become U+FFFD. The number of characters is unchanged.
pub fn printable(text: &str) -> Cow<'_, str> {
    if !text.contains(is_control) {
        return Cow::Borrowed(text);
    }
    let replace = |letter: char| match (is_control(letter), letter.is_whitespace()) {
        (false, _) => letter,
        (true, true) => ' ',
        (true, false) => char::REPLACEMENT_CHARACTER,
    };
    Cow::Owned(text.chars().map(replace).collect())
}

/// A writer that escapes control characters other than tab and line feed, in the form `\u001b`. The result is
/// readable, and JSON keeps its meaning.
///
/// Each write must contain only whole characters, which is true for `write!` and `serde_json`.
#[derive(Debug)]
pub struct Escaping<W>(pub W);

impl<W: Write> Write for Escaping<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if bytes.iter().all(|byte| (b' '..=b'~').contains(byte)) {
            return self.0.write_all(bytes).map(|()| bytes.len());
        }
        let is_escaped = |letter: &char| is_control(*letter) && !matches!(letter, '\t' | '\n');
        for chunk in bytes.utf8_chunks() {
            let (text, mut done) = (chunk.valid(), 0);
            for (at, letter) in text.char_indices().filter(|(_, letter)| is_escaped(letter)) {
                write!(self.0, "{}\\u{:04x}", &text[done..at], u32::from(letter))?;
                done = at + letter.len_utf8();
            }
            self.0.write_all(&text.as_bytes()[done..])?;
            self.0.write_all(chunk.invalid())?;
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "é\u{1b}[1m\t\u{7f}\u{9b}\n\u{202e}👩\u{200d}🔧";

    #[test]
    fn sanitising_replaces_control_characters_but_keeps_zero_width_joiners() {
        assert_eq!(printable(TEXT), "é\u{fffd}[1m \u{fffd}\u{fffd} \u{fffd}👩\u{200d}🔧");
    }

    #[test]
    fn control_characters_are_written_as_json_escapes() {
        let mut out = Escaping(Vec::new());
        out.write_all(TEXT.as_bytes()).expect("memory");
        assert_eq!(out.0, "é\\u001b[1m\t\\u007f\\u009b\n\\u202e👩\u{200d}🔧".as_bytes());
    }
}
