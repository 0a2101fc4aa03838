//! Splits a program into tokens and items, so that code can be found and replaced regardless of whitespace
//! and comments.

use std::ops::Range;

/// The names of the check functions that a program may define.
pub(crate) const CHECKS: [&str; 2] = ["always", "at_end"];

/// A tokenised program or code fragment, without its comments.
pub(crate) struct Code<'t> {
    text: &'t str,
    pub(crate) tokens: Vec<&'t str>,
    /// The starting byte offset of each token.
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

    /// Returns the token range of each occurrence of the code fragment `part`.
    pub(crate) fn find(&self, part: &str) -> Vec<Range<usize>> {
        let part = Code::of(part).tokens;
        let starts =
            (0..self.tokens.len()).filter(|at| !part.is_empty() && self.tokens[*at..].starts_with(&part));
        starts.map(|at| at..at + part.len()).collect()
    }

    /// Returns the token range of each top-level item, including its attributes.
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

    /// Returns the identifier that follows `keyword` (such as `fn`) before the item's body.
    pub(crate) fn name(&self, item: &Range<usize>, keyword: &str) -> Option<&'t str> {
        let head = self.tokens[item.clone()].iter().take_while(|token| **token != "{");
        head.skip_while(|token| **token != keyword).nth(1).copied()
    }

    /// Returns the first function named in `functions` and all items after it, as token ranges.
    pub(crate) fn items_from(&self, functions: &[&str]) -> Vec<Range<usize>> {
        let is_named = |item: &Range<usize>| self.name(item, "fn").is_some_and(|it| functions.contains(&it));
        self.items().into_iter().skip_while(|item| !is_named(item)).collect()
    }

    /// Finds an unchanged top-level copy of `item`, which belongs to the program `other`. The copy may add
    /// `pub`, but no attributes.
    pub(crate) fn find_unchanged(&self, other: &Code<'_>, item: &Range<usize>) -> Option<Range<usize>> {
        let wanted = &other.tokens[item.clone()];
        self.items().into_iter().find(|own| {
            let own = &self.tokens[own.clone()];
            own == wanted || own.strip_prefix(&["pub"]) == Some(wanted)
        })
    }

    /// Returns the source text of a token range.
    pub(crate) fn source(&self, tokens: &Range<usize>) -> &'t str {
        &self.text[self.bytes(tokens)]
    }

    /// Returns the 1-based line number of a token.
    pub(crate) fn line(&self, token: usize) -> u32 {
        self.text[..self.starts[token]].matches('\n').count() as u32 + 1
    }

    /// Returns the source with the given token ranges replaced. If edits overlap, the one that starts first
    /// wins.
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

/// Returns the byte length of the comment, literal, identifier or punctuation at the start of `text`, or
/// `None` if it runs to the end.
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
