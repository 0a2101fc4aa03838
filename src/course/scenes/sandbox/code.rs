//! A program as tokens and items, to find and replace its parts whatever their blanks and comments.

use std::ops::Range;

/// The checks that a program may have.
pub(crate) const CHECKS: [&str; 2] = ["always", "at_end"];

/// A program, or a part of one.
pub(crate) struct Code<'t> {
    text: &'t str,
    pub(crate) tokens: Vec<&'t str>,
    /// The byte at which each token begins.
    starts: Vec<usize>,
}

impl<'t> Code<'t> {
    pub(crate) fn of(text: &'t str) -> Self {
        let (mut code, mut rest) = (Self { text, tokens: Vec::new(), starts: Vec::new() }, text.trim_start());
        while !rest.is_empty() {
            let (token, after) = rest.split_at(token_length(rest).unwrap_or(rest.len()));
            if !token.starts_with("//") && !token.starts_with("/*") {
                code.tokens.push(token);
                code.starts.push(text.len() - rest.len());
            }
            rest = after.trim_start();
        }
        code
    }

    /// The tokens of each occurrence of a part.
    pub(crate) fn find(&self, part: &str) -> Vec<Range<usize>> {
        let part = Code::of(part).tokens;
        let starts =
            (0..self.tokens.len()).filter(|at| !part.is_empty() && self.tokens[*at..].starts_with(&part));
        starts.map(|at| at..at + part.len()).collect()
    }

    /// The tokens of each item at the top level, with its attributes.
    pub(crate) fn items(&self) -> Vec<Range<usize>> {
        let (mut items, mut start, mut depth) = (Vec::new(), 0, 0);
        for (at, token) in self.tokens.iter().enumerate() {
            depth +=
                i32::from(matches!(*token, "{" | "(" | "[")) - i32::from(matches!(*token, "}" | ")" | "]"));
            if depth == 0 && matches!(*token, "}" | ";") {
                items.push(start..at + 1);
                start = at + 1;
            }
        }
        items
    }

    /// The name behind a keyword in an item's head.
    pub(crate) fn name(&self, item: &Range<usize>, keyword: &str) -> Option<&'t str> {
        let head = self.tokens[item.clone()].iter().take_while(|token| **token != "{");
        head.skip_while(|token| **token != keyword).nth(1).copied()
    }

    /// The items from the first function with one of these names on.
    pub(crate) fn items_from(&self, functions: &[&str]) -> Vec<Range<usize>> {
        let is_named = |item: &Range<usize>| self.name(item, "fn").is_some_and(|it| functions.contains(&it));
        self.items().into_iter().skip_while(|item| !is_named(item)).collect()
    }

    /// Where it has an item of another program unchanged: at the top level, and behind no other attribute.
    pub(crate) fn kept(&self, other: &Code<'_>, item: &Range<usize>) -> Option<Range<usize>> {
        let wanted = &other.tokens[item.clone()];
        self.items().into_iter().find(|own| {
            let own = &self.tokens[own.clone()];
            own == wanted || own.strip_prefix(&["pub"]) == Some(wanted)
        })
    }

    /// The text of some tokens.
    pub(crate) fn source(&self, tokens: &Range<usize>) -> &'t str {
        &self.text[self.bytes(tokens)]
    }

    /// The line of a token, from 1.
    pub(crate) fn line(&self, token: usize) -> u32 {
        self.text[..self.starts[token]].matches('\n').count() as u32 + 1
    }

    /// The text with some tokens replaced. Of edits that overlap, the first in the text counts.
    pub(crate) fn edited(&self, edits: &[(Range<usize>, String)]) -> String {
        let (mut text, mut done) = (String::new(), 0);
        for (at, start) in self.starts.iter().enumerate() {
            if let Some((tokens, new)) = edits.iter().find(|(tokens, _)| tokens.start == at && *start >= done)
            {
                text.extend([&self.text[done..*start], new.as_str()]);
                done = self.bytes(tokens).end;
            }
        }
        text + &self.text[done..]
    }

    fn bytes(&self, tokens: &Range<usize>) -> Range<usize> {
        self.starts[tokens.start]..self.starts[tokens.end - 1] + self.tokens[tokens.end - 1].len()
    }
}

/// The bytes of the comment, literal, word or sign with which a text begins; `None` if it lasts to the end.
fn token_length(text: &str) -> Option<usize> {
    let is_word = |letter: char| letter.is_alphanumeric() || letter == '_';
    let (bytes, first) = (text.as_bytes(), text.chars().next()?);
    if let Some(raw) = text.trim_start_matches(['b', 'c']).strip_prefix('r')
        && let Some(inside) = raw.trim_start_matches('#').strip_prefix('"')
    {
        let end = ["\"", &raw[..raw.len() - inside.len() - 1]].concat();
        return Some(text.len() - inside.len() + inside.find(&end)? + end.len());
    }
    match bytes {
        [b'/', b'/', ..] => text.find('\n'),
        [b'/', b'*', ..] => {
            let (mut at, mut depth) = (2, 1);
            while depth > 0 {
                (at, depth) = match bytes.get(at..at + 2)? {
                    b"/*" => (at + 2, depth + 1),
                    b"*/" => (at + 2, depth - 1),
                    _ => (at + 1, depth),
                };
            }
            Some(at)
        }
        [b'"', ..] | [b'\'', b'\\', ..] => {
            let mut at = 1;
            while *bytes.get(at)? != bytes[0] {
                at += 1 + usize::from(bytes[at] == b'\\');
            }
            Some(at + 1)
        }
        [b'\'', ..] if let Some((at, '\'')) = text.char_indices().nth(2) => Some(at + 1),
        _ if is_word(first) => text.find(|letter| !is_word(letter)),
        _ => Some(first.len_utf8()),
    }
}
