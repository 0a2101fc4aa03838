//! Finds the header comments that configure a program's run, and the comments that only resemble them.

use super::fault_names;

/// The keys recognised in a program's header comments.
const KEYS: [&str; 9] = ["nodes", "ends", "delay", "skew", "calm", "faults", "links", "workload", "traitors"];

/// Header keys whose lines are never parsed as [`Form::Strict`]. These keys were added later, so an older
/// program may begin with an ordinary comment such as `// links: …`. That comment must not become an error.
const LENIENT_KEYS: [&str; 2] = ["links", "traitors"];

/// Common misspellings of header keys, such as `node` for `nodes`. They are reported as errors if the comment
/// otherwise has the exact header syntax ([`Form::Strict`]).
const REFUSED_KEYS: [&str; 5] = ["node", "end", "delays", "skews", "fault"];

/// How closely a comment matches the syntax and position of a header line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Form {
    /// `// key: value` with a lower-case key, among the comments at the very top of the program. An invalid
    /// value is an error.
    Strict,
    /// A `// key: value` comment whose key has different capitalisation, or which is not at the very top of
    /// the program. It must still precede all items other than `use`. It takes effect if its value parses.
    Lenient,
    /// A comment that has a misspelt key or no colon, or is not a whole-line `//` comment. It never takes
    /// effect.
    Malformed,
    /// A header line below the program's first item. It never takes effect.
    Misplaced,
}

/// A comment that starts with a header key or a near misspelling of one.
#[derive(Clone, Copy, Debug)]
pub(super) struct Line<'t> {
    /// The 1-based line number.
    pub(super) number: u32,
    /// The matching key from [`KEYS`]. For a strict line, this is the key as written.
    pub(super) key: &'t str,
    pub(super) value: &'t str,
    pub(super) form: Form,
}

/// Returns all comments in `text` that look like header lines, in order.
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
                // `workload` is lenient too, unless the program calls `net.answer`, which older programs
                // could not do.
                && (word != "workload" || text.contains("net.answer("))
                && (KEYS.contains(&word) || REFUSED_KEYS.contains(&word)) =>
            {
                (word, Form::Strict)
            }
            None => continue,
            // In programs written for earlier releases, `// Faults: loss` is an ordinary comment.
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

/// A line-by-line scanner that separates comments from code, and detects the first item other than `use`.
#[derive(Default)]
struct Scanner {
    /// The current nesting depth of block comments.
    comments: usize,
    /// The character that will end the `use` declaration or attribute being scanned, if any.
    until: Option<char>,
    is_below_header: bool,
}

impl Scanner {
    /// Scans a line and returns its last comment. Below the header, only whole-line comments are recognised,
    /// because `//` could be inside a string.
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

/// Returns whether `word` differs from `key` by at most one insertion, deletion, substitution or swap of
/// adjacent characters.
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
