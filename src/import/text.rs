//! The text of a log, line by line, however the lines end.

pub(crate) mod clock;
mod decode;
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

use crate::limits;

/// How much of a text is looked at to see what it is, in bytes.
const HEAD: usize = 1 << 14;

/// A log as text, with line feeds alone between its lines; and the name of its file, if it is one of several, each of which may
/// be that of a host.
#[derive(Clone, Debug)]
pub struct Text<'a>(Cow<'a, str>, Option<&'a str>);

/// The beginning of a text. Its first line is looked for there, since a whole file may be one line.
fn head_of(text: &str) -> &str {
    &text[..text.floor_char_boundary(HEAD)]
}

impl<'a> Text<'a> {
    /// Reads the bytes of a file. What is not UTF-8 is replaced, letter by letter: one garbled line is no reason to
    /// refuse the others.
    ///
    /// # Errors
    /// A file that is no text, a damaged gzip file, or one beyond a limit.
    pub fn of_bytes(bytes: &'a [u8]) -> Result<Self, BadLog> {
        let text = match decode::decode(bytes)? {
            Cow::Borrowed(text) => normalised(text),
            Cow::Owned(mut text) => Cow::Owned(match normalised(&text) {
                Cow::Owned(changed) => changed,
                // Only a byte order mark can be missing.
                Cow::Borrowed(rest) => {
                    let mark = text.len() - rest.len();
                    text.drain(..mark);
                    text
                }
            }),
        };
        limits::check_lines(&text)?;
        Ok(Self(text, None))
    }

    /// Takes a text as it was pasted.
    pub fn new(text: &'a str) -> Self {
        Self(normalised(text), None)
    }

    /// As one of several files.
    pub(crate) fn of_file(self, name: &'a str) -> Self {
        Self(self.0, Some(name).filter(|name| !name.is_empty()))
    }

    /// What tells the file from the others, if it is one of several.
    pub(crate) fn file(&self) -> Option<&'a str> {
        self.1
    }

    /// Its beginning, which tells one JSON from another.
    pub(crate) fn head(&self) -> &str {
        head_of(&self.0)
    }

    /// The same without what stands before all lines and says where each comes from, if there is any.
    pub(crate) fn without_origins(&self) -> Option<Text<'static>> {
        without_origin(self.head().lines().find(|line| !line.trim().is_empty())?)?;
        let has_origins = self.0.lines().all(|line| line.trim().is_empty() || without_origin(line).is_some());
        let lines = self.0.lines().map(|line| without_origin(line).unwrap_or_default());
        has_origins.then(|| Text::of_lines(lines))
    }

    /// The same without the times with which most of its lines begin, if they do.
    pub fn without_times(&self) -> Option<Text<'static>> {
        let lines = || self.0.lines().filter(|line| !line.trim().is_empty());
        let timed = lines().filter(|line| times::leading(line).is_some()).count();
        let untimed = self.0.lines().map(|line| times::leading(line).map_or(line, |(_, rest)| rest));
        (timed * 2 > lines().count()).then(|| Text::of_lines(untimed))
    }

    /// The same with other lines, as many.
    pub(crate) fn with_lines(&self, change: impl FnMut(&str) -> String) -> Self {
        self.with_whole(join(self.0.lines().map(change)))
    }

    /// Another text of the same file.
    pub(crate) fn with_whole(&self, whole: String) -> Self {
        Self(Cow::Owned(whole), self.1)
    }

    /// The lines from one to another, which is left out.
    pub(crate) fn part(&self, from: u32, to: u32) -> Text<'a> {
        let lines = Part::whole(self).lines().filter(|(line, _)| (from..to).contains(line));
        self.with_whole(join(lines.map(|(_, line)| line)))
    }

    /// These lines.
    pub(crate) fn of_lines(lines: impl IntoIterator<Item: AsRef<str>>) -> Text<'static> {
        Text(Cow::Owned(join(lines)), None)
    }

    /// The first line with bytes that decoding had to replace.
    pub(crate) fn first_garbled_line(&self) -> Option<u32> {
        // A borrowed text was UTF-8 as it stood.
        let Cow::Owned(text) = &self.0 else { return None };
        Some(1 + lines_in(&text[..text.find(char::REPLACEMENT_CHARACTER)?]))
    }

    /// How many lines it has.
    pub(crate) fn lines(&self) -> u32 {
        lines_in(&self.0) + u32::from(!self.0.ends_with('\n'))
    }

    /// All of it.
    pub fn whole(&self) -> &str {
        &self.0
    }
}

/// How long the name of a file may be, and a line behind it.
const MAX_NAME: usize = 1 << 10;
const MAX_ORIGIN: usize = 1 << 16;

/// A line that `grep` found, behind the name of its file, as `run.log:`, or `run.log:7:` with the number of the line.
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
    // `10:00:01` is a time.
    let is_time = times::leading(rest).is_some() && behind.is_some_and(|it| times::leading(it).is_none());
    let own = behind.filter(|_| !is_time).unwrap_or(rest);
    // `node.go:33: ` is a place in a program.
    (!own.starts_with(' ') && !own.is_empty()).then_some((file, own))
}

/// A line without where it comes from: `docker compose` writes the name of a container before it, as `web-1  | `, and
/// `grep -n` that of the file with the number of the line, as `run.log:7:`.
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
    (name.ends_with(' ') && is_name(name.trim_end())).then(|| rest.strip_prefix(' ').unwrap_or(rest))
}

/// Joins lines without holding a list of them, which for short lines is many times the text.
fn join(lines: impl IntoIterator<Item: AsRef<str>>) -> String {
    let mut whole = String::new();
    for line in lines {
        whole.push_str(line.as_ref());
        whole.push('\n');
    }
    whole.pop();
    whole
}

/// Without the mark of byte order and the colours of a terminal, and with line feeds alone. A carriage return that ends no
/// line belongs to its line.
fn normalised(text: &str) -> Cow<'_, str> {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let mut text = Cow::Borrowed(text);
    let is_plain = !text.as_bytes().chunks(1 << 12).any(has_return_or_escape);
    if !is_plain && text.contains('\r') {
        // Old programs end lines with it alone.
        let end = if text.contains('\n') { "\r\n" } else { "\r" };
        text = Cow::Owned(text.replace(end, "\n"));
    }
    if !is_plain && text.contains(ESCAPE) {
        text = Cow::Owned(without_colours(&text));
    }
    without_margin(&text).map_or(text, Cow::Owned)
}

/// Looks at eight bytes at a time, with the test for a zero byte of Warren, *Hacker's Delight*, 6-1.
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

/// Without what stands before all lines of a text that was quoted or moved in, and without the fences of Markdown and the comments
/// around JSON. As many lines are left.
fn without_margin(text: &str) -> Option<String> {
    let first = head_of(text).lines().find(|line| !line.trim().is_empty())?;
    let is_fence = |line: &str| line.starts_with("```");
    let is_comment = |line: &str| line.trim().is_empty() || line.starts_with(['#', '/']);
    // A fence says where a diagram ends.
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

/// What comes before each order to a terminal.
const ESCAPE: char = '\u{1b}';

/// A terminal is told its colours between the lines' own letters: `\u{1b}[31m`.
fn without_colours(text: &str) -> String {
    let mut parts = text.split(ESCAPE);
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let order = part.strip_prefix('[').and_then(|order| order.find(|it| ('@'..='~').contains(&it)));
        plain += order.map_or(part, |end| &part[end + 2..]);
    }
    plain
}

/// A part of a log and the number of its first line, counted from 1.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Part<'a> {
    pub(crate) text: &'a str,
    pub(crate) line: u32,
}

impl<'a> Part<'a> {
    pub(crate) fn whole(text: &'a Text<'_>) -> Self {
        Self { text: text.whole(), line: 1 }
    }

    /// The lines and their numbers. A line feed at the end begins no further line.
    pub(crate) fn lines(self) -> impl Iterator<Item = (u32, &'a str)> + Clone {
        let text = self.text.strip_suffix('\n').unwrap_or(self.text);
        let lines = (!self.text.is_empty()).then(|| text.split('\n'));
        (self.line..).zip(lines.into_iter().flatten())
    }
}

/// How many line feeds there are in a text.
pub(crate) fn lines_in(text: &str) -> u32 {
    text.bytes().filter(|&byte| byte == b'\n').count() as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_end_as_every_system_ends_them() {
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
    fn a_decoded_text_is_normalised_too() {
        for text in ["\u{feff}a\u{e9}\r\nb", "\u{feff}a\u{e9}\nb"] {
            let bytes: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
            assert_eq!(Text::of_bytes(&bytes).expect("a text").whole(), "a\u{e9}\nb");
        }
    }

    #[test]
    fn what_is_no_text_is_refused_and_what_is_garbled_is_not() {
        assert!(Text::of_bytes(b"a\0b").is_err_and(|bad| bad.0.contains("NUL bytes")));
        assert!(Text::of_bytes(b"\x1f\x8b\0\0").is_err_and(|bad| bad.0.contains("gzip")));
        let garbled = Text::of_bytes(b"a\xff\r\nb").expect("a log with one bad byte");
        assert_eq!(garbled.whole(), "a\u{fffd}\nb");
    }
}
