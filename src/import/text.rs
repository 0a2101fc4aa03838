//! The decoded and normalised text of a log, with line-based access.

pub(crate) mod clock;
pub(crate) mod dates;
pub(crate) mod decode;
pub(crate) mod expression;
pub(crate) mod literal_parser;
pub(crate) mod matches;
pub(crate) mod members;
pub(crate) mod phrase;
pub(crate) mod time_column;
pub(crate) mod times;
pub(crate) mod wrapped;

use std::borrow::Cow;

use lightcone_formats::BadLog;
use lightcone_formats::notation::sequence;
use lightcone_formats::text::{Decoder, NotText};

use crate::limits;

/// Number of bytes at the start of a text that are examined to detect its format.
const HEAD: usize = 1 << 14;

/// The text of a log, with line endings normalised to `\n`.
#[derive(Clone, Debug)]
pub struct Text<'a> {
    whole: Cow<'a, str>,
    /// For one of several files, the file's name, which may identify a host.
    file: Option<&'a str>,
    /// The number of the first line in which invalid bytes were replaced, if any.
    invalid_line: Option<usize>,
}

/// Returns at most the first `HEAD` bytes of a text. This bounds the search for the first line, since a whole
/// file may be one line.
fn head_of(text: &str) -> &str {
    &text[..text.floor_char_boundary(HEAD)]
}

impl<'a> Text<'a> {
    /// Decodes the bytes of a file. Invalid bytes are replaced, so that one corrupt line of a log does not
    /// invalidate the others. For any other kind of file, call [`check_encoding`](Self::check_encoding) too.
    ///
    /// # Errors
    /// Fails if the file is binary, is a damaged gzip file, or exceeds a limit.
    pub fn of_bytes(bytes: &'a [u8]) -> Result<Self, BadLog> {
        Self::decoded_by(bytes, decode::decode)
    }

    /// Like [`of_bytes`](Self::of_bytes), but with the given decoder.
    pub(crate) fn decoded_by(bytes: &'a [u8], decoder: Decoder) -> Result<Self, BadLog> {
        let decoded = decode::unpack(bytes, decoder)?;
        let invalid_line = match decoded.problem() {
            Some(NotText::Binary) => return Err(BadLog(NotText::Binary.to_string())),
            Some(NotText::InvalidLine(line)) => Some(line),
            None => None,
        };
        let whole = match decoded.text {
            Cow::Borrowed(text) => normalised(text.trim_end_matches('\0')),
            Cow::Owned(mut text) => {
                text.truncate(text.trim_end_matches('\0').len());
                Cow::Owned(match normalised(&text) {
                    Cow::Owned(changed) => changed,
                    // A borrowed result differs only by a stripped byte order mark.
                    Cow::Borrowed(rest) => {
                        let mark = text.len() - rest.len();
                        text.drain(..mark);
                        text
                    }
                })
            }
        };
        limits::check_lines(&whole)?;
        Ok(Self { whole, file: None, invalid_line })
    }

    /// Normalises an already decoded string, such as pasted text.
    pub fn new(text: &'a str) -> Self {
        Self { whole: normalised(text), file: None, invalid_line: None }
    }

    /// Checks that all of the file's bytes were valid.
    ///
    /// # Errors
    /// Names the first line with invalid bytes.
    pub fn check_encoding(&self) -> Result<(), BadLog> {
        self.invalid_line.map_or(Ok(()), |line| Err(BadLog(NotText::InvalidLine(line).to_string())))
    }

    /// Attaches the name that distinguishes this file from the others in the import.
    pub(crate) fn of_file(self, name: &'a str) -> Self {
        Self { file: Some(name).filter(|name| !name.is_empty()), ..self }
    }

    /// Returns the file's distinguishing name, if it is one of several files.
    pub(crate) fn file(&self) -> Option<&'a str> {
        self.file
    }

    /// Returns the start of the text, which is enough to tell JSON formats apart.
    pub(crate) fn head(&self) -> &str {
        head_of(&self.whole)
    }

    /// Strips the container or file prefix, such as `web-1 |`, from every line. Returns `None` unless all
    /// non-blank lines have one.
    pub(crate) fn without_origins(&self) -> Option<Text<'static>> {
        without_origin(self.head().lines().find(|line| !line.trim().is_empty())?)?;
        let has_origins =
            self.whole.lines().all(|line| line.trim().is_empty() || without_origin(line).is_some());
        let lines = self.whole.lines().map(|line| without_origin(line).unwrap_or_default());
        has_origins.then(|| Text::of_lines(lines))
    }

    /// Strips the leading timestamp from each line. Returns `None` unless most lines have one.
    pub fn without_times(&self) -> Option<Text<'static>> {
        let lines = || self.whole.lines().filter(|line| !line.trim().is_empty());
        let timed = lines().filter(|line| times::leading(line).is_some()).count();
        let untimed = self.whole.lines().map(|line| times::leading(line).map_or(line, |(_, rest)| rest));
        (timed * 2 > lines().count()).then(|| Text::of_lines(untimed))
    }

    /// Returns a copy with `change` applied to each line.
    pub(crate) fn with_lines(&self, change: impl FnMut(&str) -> String) -> Self {
        self.with_whole(join(self.whole.lines().map(change)))
    }

    /// Returns a text with new contents and the same file name.
    pub(crate) fn with_whole(&self, whole: String) -> Self {
        Self { whole: Cow::Owned(whole), file: self.file, invalid_line: None }
    }

    /// Returns the lines in the 1-based range `from..to`.
    pub(crate) fn part(&self, from: u32, to: u32) -> Text<'a> {
        let lines = Part::whole(self).lines().filter(|(line, _)| (from..to).contains(line));
        self.with_whole(join(lines.map(|(_, line)| line)))
    }

    /// Creates a text by joining lines.
    pub(crate) fn of_lines(lines: impl IntoIterator<Item: AsRef<str>>) -> Text<'static> {
        Text { whole: Cow::Owned(join(lines)), file: None, invalid_line: None }
    }

    /// Returns the number of the first line in which decoding replaced invalid bytes.
    pub(crate) fn invalid_line(&self) -> Option<usize> {
        self.invalid_line
    }

    /// Returns the number of lines.
    pub(crate) fn lines(&self) -> u32 {
        lines_in(&self.whole) + u32::from(!self.whole.ends_with('\n'))
    }

    /// Returns the entire text.
    pub fn whole(&self) -> &str {
        &self.whole
    }
}

/// Length limit in bytes for the file name in a `grep` prefix such as `run.log:7:`.
const MAX_NAME: usize = 1 << 10;
/// Length in bytes from which a line is not searched for a `grep` prefix.
const MAX_ORIGIN: usize = 1 << 16;

/// Splits a line of `grep` output, prefixed with `run.log:` or `run.log:7:`, into the file name and the
/// original line.
pub(crate) fn origin(line: &str) -> Option<(&str, &str)> {
    let (file, rest) =
        line.split_once(':').filter(|(file, _)| file.len() < MAX_NAME && line.len() < MAX_ORIGIN)?;
    let is_file = file.contains(['.', '/'])
        && file.contains(char::is_alphabetic)
        && !file.contains(|it: char| it.is_whitespace() || "[](){}<>\"'=,;|".contains(it));
    if !is_file {
        return None;
    }
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|it| it.is_ascii_digit());
    let behind = rest.split_once(':').filter(|(number, _)| is_number(number)).map(|(_, behind)| behind);
    // `10:00:01` is a time, not a line number.
    let is_time = times::leading(rest).is_some() && behind.is_some_and(|it| times::leading(it).is_none());
    let own = behind.filter(|_| !is_time).unwrap_or(rest);
    // `node.go:33: ` is a source location, not a `grep` prefix.
    (!own.starts_with(' ') && !own.is_empty()).then_some((file, own))
}

/// Strips the prefix added by `docker compose` (`web-1  | `) or `grep -n` (`run.log:7:`). Returns `None` if
/// the line has neither.
pub(crate) fn without_origin(line: &str) -> Option<&str> {
    if let Some((file, rest)) = line.split_once(':')
        && file.contains(['.', '/'])
        && !file.contains(char::is_whitespace)
        && let Some((number, rest)) = rest.split_once(':')
        && number.parse::<u32>().is_ok()
    {
        return Some(rest);
    }
    let (name, rest) = line.split_once('|')?;
    let is_name = |name: &str| {
        name.contains(|it: char| it.is_ascii_digit())
            && name.chars().all(|it| it.is_ascii_alphanumeric() || "_-.".contains(it))
    };
    (name.ends_with(' ') && is_name(name.trim_end())).then(|| rest.trim_prefix(' '))
}

/// Joins lines without collecting them first, since a list of short lines would be many times larger than the
/// text.
fn join(lines: impl IntoIterator<Item: AsRef<str>>) -> String {
    let mut whole = String::new();
    for line in lines {
        whole.push_str(line.as_ref());
        whole.push('\n');
    }
    whole.pop();
    whole
}

/// Removes a byte order mark, terminal colours and common margin, and converts line endings to `\n`. A
/// carriage return that does not end a line is kept.
fn normalised(text: &str) -> Cow<'_, str> {
    let text = text.trim_prefix('\u{feff}');
    let mut text = Cow::Borrowed(text);
    let is_plain = !text.as_bytes().chunks(1 << 12).any(has_return_or_escape);
    if !is_plain && text.contains('\r') {
        // Old programs end lines with a lone carriage return.
        let end = if text.contains('\n') { "\r\n" } else { "\r" };
        text = Cow::Owned(text.replace(end, "\n"));
    }
    if !is_plain && text.contains(ESCAPE) {
        text = Cow::Owned(without_colours(&text));
    }
    without_margin(&text).map_or(text, Cow::Owned)
}

/// Returns whether `bytes` contains a carriage return or an escape character. Checks eight bytes at a time
/// with the zero-byte test from Warren, *Hacker's Delight*, 6-1.
#[inline(never)]
fn has_return_or_escape(bytes: &[u8]) -> bool {
    const ONES: u64 = u64::MAX / 0xff;
    let zeros = |word: u64| word.wrapping_sub(ONES) & !word;
    let marks = |word: u64| zeros(word ^ (ONES * '\r' as u64)) | zeros(word ^ (ONES * ESCAPE as u64));
    let (words, rest) = bytes.as_chunks();
    let words =
        words.iter().map(|word| u64::from_le_bytes(*word)).chain(rest.iter().map(|&byte| byte.into()));
    words.fold(0, |all, word| all | marks(word)) & (ONES << 7) != 0
}

/// Removes common indentation or `> ` quoting, Markdown fences, or comments before JSON, preserving line
/// numbers. Returns `None` if there is nothing to remove.
fn without_margin(text: &str) -> Option<String> {
    let first = head_of(text).lines().find(|line| !line.trim().is_empty())?;
    let is_fence = |line: &str| line.starts_with("```");
    let is_comment = |line: &str| line.trim().is_empty() || line.starts_with(['#', '/']);
    // Keep the fences around a diagram, since they mark where it ends.
    if is_fence(first) && !sequence::has_head(text) {
        return Some(join(text.split('\n').map(|line| if is_fence(line) { "" } else { line })));
    }
    if is_comment(first) {
        let comments = text.lines().take_while(|line| is_comment(line)).count();
        let rest: String = text.split_inclusive('\n').skip(comments).collect();
        let is_json = serde_json::from_str::<serde::de::IgnoredAny>(&rest).is_ok();
        return is_json.then(|| "\n".repeat(comments) + &rest);
    }
    let blanks = first.len() - first.trim_start_matches(' ').len();
    let margin = if first.starts_with("> ") { "> " } else { &first[..blanks] };
    let own = |line| match line {
        "" | ">" => Some(""),
        line => str::strip_prefix(line, margin),
    };
    let lines = || text.split('\n').map(own);
    (!margin.is_empty() && lines().all(|line| line.is_some())).then(|| join(lines().flatten()))
}

/// The character that starts an ANSI escape sequence.
const ESCAPE: char = '\u{1b}';

/// Removes ANSI escape sequences such as `\u{1b}[31m`.
fn without_colours(text: &str) -> String {
    let mut parts = text.split(ESCAPE);
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let order = part.strip_prefix('[').and_then(|order| order.find(|it| ('@'..='~').contains(&it)));
        plain += order.map_or(part, |end| &part[end + 2..]);
    }
    plain
}

/// A slice of a log's text, with the 1-based number of its first line.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Part<'a> {
    pub(crate) text: &'a str,
    pub(crate) line: u32,
}

impl<'a> Part<'a> {
    pub(crate) fn whole(text: &'a Text<'_>) -> Self {
        Self { text: text.whole(), line: 1 }
    }

    /// Iterates over (line number, line) pairs. A trailing newline does not start another line.
    pub(crate) fn lines(self) -> impl Iterator<Item = (u32, &'a str)> + Clone {
        let text = self.text.trim_suffix('\n');
        let lines = (!self.text.is_empty()).then(|| text.split('\n'));
        (self.line..).zip(lines.into_iter().flatten())
    }
}

/// Counts the newline characters in a text.
pub(crate) fn lines_in(text: &str) -> u32 {
    text.bytes().filter(|&byte| byte == b'\n').count() as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn log_yields_the_same_lines_regardless_of_line_endings_or_terminal_formatting() {
        for text in [
            "> a\n> b\n",
            "  a\n  b",
            "a\nb\n",
            "a\r\nb\r\n",
            "a\rb\r",
            "\u{feff}a\nb",
            "\u{1b}[1;31ma\u{1b}[0m\nb",
        ] {
            let text = Text::new(text);
            assert_eq!(Part::whole(&text).lines().collect::<Vec<_>>(), [(1, "a"), (2, "b")], "{text:?}");
        }
        assert_eq!(Part::whole(&Text::new("")).lines().count(), 0);
    }

    #[test]
    fn utf_16_input_is_decoded_to_normalised_text() {
        for text in ["\u{feff}a\u{e9}\r\nb", "\u{feff}a\u{e9}\nb"] {
            let bytes: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
            assert_eq!(Text::of_bytes(&bytes).expect("a text").whole(), "a\u{e9}\nb");
        }
    }

    #[test]
    fn binary_input_is_rejected_but_a_stray_invalid_byte_is_tolerated() {
        assert!(Text::of_bytes(b"a\0b").is_err_and(|bad| bad.0.contains("NUL bytes")));
        assert!(Text::of_bytes(b"\x1f\x8b\0\0").is_err_and(|bad| bad.0.contains("gzip")));
        let garbled = Text::of_bytes(b"a\xff\r\nb").expect("a log with one bad byte");
        assert_eq!(garbled.whole(), "a\u{fffd}\nb");
    }
}
