//! Finds the entries of a history in a text: maps of EDN or JSON in any layout, or the lines of Jepsen's log.

use super::edn::{Edn, Parser};
use super::step::{Kind, Step};
use crate::text::lines_in;

/// How many entries and bytes are looked at to recognise the format.
const MAX_TRIED: usize = 50;
const MAX_HEAD: usize = 1 << 20;

/// What stands at one place of the text.
pub(super) enum Entry {
    /// An operation, and the fields that [`Step`] has no use for.
    Step(Step, Vec<(String, Edn)>),
    /// What was meant as an operation and is none, with the reason.
    Bad(String),
    /// Other text, up to the end of its line.
    Text,
    /// Other text in front of a map.
    Prefix,
}

/// Whether most of what a text begins with are maps of operations.
pub(super) fn has_maps(text: &str) -> bool {
    are_mostly_steps(maps(head(text)))
}

/// Whether a text is Jepsen's log, which may also tell of the test, the databases and the results.
pub(super) fn is_log(text: &str) -> bool {
    let is_call = |line: &str| line.contains(":invoke") && Step::of_line(0, line).is_some();
    text.contains(":invoke") && text.lines().any(is_call) || are_mostly_steps(lines(head(text)))
}

fn head(text: &str) -> &str {
    &text[..text.floor_char_boundary(MAX_HEAD)]
}

fn are_mostly_steps(entries: impl Iterator<Item = (u32, Entry)>) -> bool {
    let entries = entries.filter(|(_, it)| !matches!(it, Entry::Prefix)).take(MAX_TRIED);
    let (steps, others) = entries.partition::<Vec<_>, _>(|(_, it)| matches!(it, Entry::Step(..)));
    steps.len() > others.len()
}

/// The entries of a log, with their lines.
pub(super) fn lines(text: &str) -> impl Iterator<Item = (u32, Entry)> {
    let is_blank = |line: &str| line.trim().is_empty() || line.trim_start().starts_with(';');
    (1..).zip(text.lines()).filter(move |(_, text)| !is_blank(text)).map(|(line, text)| {
        let entry = match Step::of_line(line, text) {
            Some((step, unused)) => Entry::Step(step, unused),
            None if names_process(text) => no_operation(text),
            None => Entry::Text,
        };
        (line, entry)
    })
}

/// Whether a line has a process and a type, as those of the log do.
fn names_process(line: &str) -> bool {
    let is_it = |(process, kind): (&str, &str)| {
        process.parse::<u32>().is_ok() && kind.strip_prefix(':').and_then(Kind::named).is_some()
    };
    line.split_whitespace().zip(line.split_whitespace().skip(1)).any(is_it)
}

fn no_operation(text: &str) -> Entry {
    let found: String = text.chars().take(40).collect();
    Entry::Bad(format!(
        "{found:?} is not an operation; expected a map with a :type (invoke, ok, fail or info) and an :f"
    ))
}

/// The maps of a text and what stands between them, with their lines. Brackets around the maps are passed over.
pub(super) fn maps(text: &str) -> impl Iterator<Item = (u32, Entry)> {
    let mut scanner = Scanner { text, at: 0, line: 1, rescanned: 0 };
    std::iter::from_fn(move || scanner.next_entry())
}

struct Scanner<'a> {
    text: &'a str,
    at: usize,
    line: u32,
    /// How many bytes were parsed in vain, to be parsed again.
    rescanned: usize,
}

impl Scanner<'_> {
    fn move_to(&mut self, at: usize) {
        self.line += lines_in(&self.text[self.at..at]);
        self.at = at;
    }

    fn end_of_line(&self, from: usize) -> usize {
        self.text[from..].find('\n').map_or(self.text.len(), |end| from + end)
    }

    fn next_entry(&mut self) -> Option<(u32, Entry)> {
        loop {
            let is_between = |it: char| it.is_whitespace() || matches!(it, ',' | '[' | ']' | '(' | ')');
            let rest = self.text[self.at..].trim_start_matches(is_between);
            self.move_to(self.text.len() - rest.len());
            let line = self.line;
            let behind_hash = rest.strip_prefix('#').unwrap_or_default();
            match rest.chars().next()? {
                '{' => return Some((line, self.map())),
                ';' => self.move_to(self.end_of_line(self.at)),
                // `#_ #_ a b` discards both, so the parser has to see the first.
                '#' if behind_hash.starts_with('_') => {
                    let mut parser = Parser::new(self.text, self.at + 2);
                    match parser.value() {
                        Ok(_) => self.move_to(parser.at),
                        Err(why) => return Some((line, self.recover(parser.at, &why))),
                    }
                }
                // `#jepsen.history.Op{…}`
                '#' if behind_hash.starts_with(char::is_alphabetic) => {
                    let tag = rest.find(|it: char| it == '{' || is_between(it)).unwrap_or(rest.len());
                    self.move_to(self.at + tag);
                }
                _ => return Some((line, self.other_text(rest))),
            }
        }
    }

    fn map(&mut self) -> Entry {
        let mut parser = Parser::new(self.text, self.at);
        match parser.map_of_either() {
            Ok(map) => {
                let (line, text) = (self.line, &self.text[self.at..parser.at]);
                self.move_to(parser.at);
                Step::of_map(line, map)
                    .map_or_else(|| no_operation(text), |(step, unused)| Entry::Step(step, unused))
            }
            Err(why) => self.recover(parser.at, &why),
        }
    }

    /// Goes on behind the first line of a broken entry, so that the next entries are not lost. To keep the time linear, it
    /// goes on behind the error once as much as the whole text was parsed in vain.
    fn recover(&mut self, error: usize, why: &str) -> Entry {
        self.rescanned += error - self.at;
        self.move_to(self.end_of_line(if self.rescanned > self.text.len() { error } else { self.at }));
        Entry::Bad(format!("this entry cannot be read: {why}"))
    }

    fn other_text(&mut self, rest: &str) -> Entry {
        // Neither format has such comments, so what is commented out in this way is not read as an operation either.
        let is_comment = rest.starts_with('#') || rest.starts_with("//");
        let end = rest.find(|it| it == '\n' || it == '{' && !is_comment).unwrap_or(rest.len());
        let text = &rest[..end];
        self.move_to(self.at + end);
        if names_process(text)
            || [":type", "\"type\"", ":value", "\"value\""].iter().any(|it| text.contains(it))
        {
            return no_operation(text);
        }
        if rest[end..].starts_with('{') { Entry::Prefix } else { Entry::Text }
    }
}
