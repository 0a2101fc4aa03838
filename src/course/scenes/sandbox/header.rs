//! Finds the comments of a text that set up its run, and those that only look as if they did.

use super::fault_names;

/// The keys of the header.
const KEYS: [&str; 9] = ["nodes", "ends", "delay", "skew", "calm", "faults", "links", "workload", "traitors"];

/// Keys whose lines are never [`Form::Strict`], since released texts may open with an ordinary comment that begins so.
const LENIENT_KEYS: [&str; 2] = ["links", "traitors"];

/// Misspelt keys that are errors where a line is [`Form::Strict`].
const REFUSED_KEYS: [&str; 5] = ["node", "end", "delays", "skews", "fault"];

/// How a comment stands to the header.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Form {
    /// `// key: value` in small letters, among the comments that open the text. A bad value is an error.
    Strict,
    /// The same in other capitals, or elsewhere above the first item other than `use`. It counts if its value parses.
    Lenient,
    /// A misspelt key, no colon, or not a line comment of its own. It never counts.
    Malformed,
    /// Below the first item. It never counts.
    Misplaced,
}

/// A comment that begins with a key, or with nearly one.
#[derive(Clone, Copy, Debug)]
pub(super) struct Line<'t> {
    /// Counted from 1.
    pub(super) number: u32,
    /// As in [`KEYS`]; in a strict line, as written.
    pub(super) key: &'t str,
    pub(super) value: &'t str,
    pub(super) form: Form,
}

/// All such comments, in order.
pub(super) fn lines(text: &str) -> Vec<Line<'_>> {
    let (mut all, mut scanner, mut is_opening) = (Vec::new(), Scanner::default(), true);
    for (number, line) in (1..).zip(text.lines().map(str::trim)) {
        is_opening &= line.is_empty() || line.starts_with("//");
        let is_line_comment = scanner.comments == 0 && line.starts_with("//");
        let comment = scanner.comment_of(line);
        let written = comment.trim_start_matches(['/', '*', '!']).trim();
        let (word, rest) =
            written.split_at(written.find(|c: char| !c.is_alphabetic()).unwrap_or(written.len()));
        let has_colon = rest.trim_start().starts_with(':');
        let value = rest.trim_start().strip_prefix([':', '=']).unwrap_or(rest).trim();
        let is_plain = is_opening && has_colon && line.trim_start_matches('/').trim_start().starts_with(word);
        let small = word.to_lowercase();
        let exact = KEYS.into_iter().find(|key| *key == small);
        let (key, form) = match exact.or_else(|| KEYS.into_iter().find(|key| is_one_edit_from(key, &small))) {
            _ if is_plain
                && !LENIENT_KEYS.contains(&word)
                // The same holds for `workload`, unless the text answers calls, which no released one can.
                && (word != "workload" || text.contains("net.answer("))
                && (KEYS.contains(&word) || REFUSED_KEYS.contains(&word)) =>
            {
                (word, Form::Strict)
            }
            None => continue,
            // In released texts `// Faults: loss` is an ordinary comment.
            Some(key @ "faults")
                if word != key && value.split([',', ' ']).any(|name| fault_names::id_of(name) != name) =>
            {
                (key, Form::Malformed)
            }
            Some(key) if !scanner.is_below_header => (
                key,
                if exact.is_some() && has_colon && is_line_comment { Form::Lenient } else { Form::Malformed },
            ),
            Some(key) if exact.is_some() && has_colon && is_line_comment => (key, Form::Misplaced),
            Some(_) => continue,
        };
        all.push(Line { number, key, value, form });
    }
    all
}

/// Tells comments from code, line by line, and finds the first item other than `use`.
#[derive(Default)]
struct Scanner {
    /// How many block comments are open.
    comments: usize,
    /// The character that ends the open `use` or attribute.
    until: Option<char>,
    is_below_header: bool,
}

impl Scanner {
    /// The last comment of a line. Below the header only whole lines count, since `//` may be part of a string there.
    fn comment_of<'t>(&mut self, line: &'t str) -> &'t str {
        let (mut rest, mut comment) = (line, "");
        while !rest.is_empty() {
            if self.comments > 0 {
                let end = ["/*", "*/"].iter().filter_map(|sign| rest.find(sign)).min().unwrap_or(rest.len());
                self.comments += usize::from(rest[end..].starts_with("/*"));
                self.comments -= usize::from(rest[end..].starts_with("*/"));
                (comment, rest) = (&rest[..end], rest.get(end + 2..).unwrap_or_default());
            } else if rest.starts_with("//") {
                return rest;
            } else if self.is_below_header {
                break;
            } else if let Some(inside) = rest.strip_prefix("/*") {
                (self.comments, rest) = (1, inside);
            } else {
                let mut letters = rest.chars();
                let first = letters.next();
                let is_import =
                    || rest.split_whitespace().find(|word| !word.starts_with("pub")) == Some("use");
                match self.until {
                    Some(_) => self.until = self.until.filter(|end| first != Some(*end)),
                    None if first == Some('#') => self.until = Some(']'),
                    None if is_import() => self.until = Some(';'),
                    None => self.is_below_header = true,
                }
                rest = letters.as_str();
            }
            rest = rest.trim_start();
        }
        comment
    }
}

/// Whether one letter was added, left out or replaced, or two neighbours were swapped.
fn is_one_edit_from(key: &str, word: &str) -> bool {
    let (mut key, mut word) = (key.as_bytes(), word.as_bytes());
    while let ([a, key_rest @ ..], [b, word_rest @ ..]) = (key, word)
        && a == b
    {
        (key, word) = (key_rest, word_rest);
    }
    while let ([key_rest @ .., a], [word_rest @ .., b]) = (key, word)
        && a == b
    {
        (key, word) = (key_rest, word_rest);
    }
    key.len().max(word.len()) <= 1 || matches!((key, word), ([a, b], [c, d]) if a == d && b == c)
}
