//! Splits a text into logical lines, and those into tokens. Every way of typing a symbol gives the same token.

use crate::error::{Result, mistake};
use crate::habits;
use crate::header::KEYS;
use crate::limits::MAX_WORD;
use crate::syntax::Span;

/// The ways to type each symbol, longest first where one begins another.
const SYMBOLS: &[(&str, &str)] = &[
    ("<-", "←"),
    ("←", "←"),
    ("⟵", "←"),
    ("<=", "≤"),
    ("≤", "≤"),
    ("⩽", "≤"),
    ("⊆", "≤"),
    (">=", "≥"),
    ("≥", "≥"),
    ("⩾", "≥"),
    ("⊇", "≥"),
    ("!=", "≠"),
    ("≠", "≠"),
    ("..", ".."),
    ("…", ".."),
    ("∈", "in"),
    ("∉", "∉"),
    ("∧", "and"),
    ("∨", "or"),
    ("¬", "not"),
    ("∀", "all"),
    ("∃", "any"),
    ("∅", "∅"),
    ("⊥", "none"),
    ("∪", "+"),
    ("∖", "-"),
    ("∩", "*"),
    ("−", "-"),
    ("–", "-"),
    ("×", "*"),
    ("·", "*"),
    ("（", "("),
    ("）", ")"),
    ("，", ","),
    ("：", ":"),
    ("；", ";"),
];

/// The symbols that are typed in only one way.
const PLAIN: &str = "=<>+-*/()[]{},:;.";

/// The words that cannot be names. Others, such as `timer`, are keywords only at their place in a statement.
pub(crate) const RESERVED: [&str; 16] = [
    "if", "elif", "else", "for", "while", "in", "not", "and", "or", "mod", "all", "any", "true", "false",
    "none", "return",
];

/// The keywords that begin a property.
pub(crate) const PROPERTY_KEYWORDS: [&str; 3] = ["always", "eventually", "sometimes"];

const QUOTES: &str = "\"'“”„‘’«»";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Name,
    Number,
    /// A quoted word. The token's text is without the quotes.
    Word,
    /// A symbol or a reserved word.
    Symbol,
    /// Text that is not split further: a property's name, or the value of a line of the header.
    Raw,
    /// The end of the line.
    End,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Token<'s> {
    pub kind: Kind,
    pub text: &'s str,
    pub span: Span,
}

/// A line, with those that continue it.
#[derive(Debug)]
pub(crate) struct LogicalLine<'s> {
    /// The number of its first line, counted from 1.
    pub number: u32,
    pub indent: usize,
    /// The tokens, of which the last is [`Kind::End`].
    pub tokens: Vec<Token<'s>>,
    /// The comments on the line, or else those directly above it.
    pub comment: String,
}

/// Returns the logical lines of `source`, and the comment that begins it.
pub(crate) fn lines(source: &str) -> Result<(Vec<LogicalLine<'_>>, String)> {
    let (mut lines, mut above, mut opening) = (Vec::<LogicalLine<'_>>::new(), Vec::new(), None);
    let (mut offset, mut open, mut indents) = (0, Vec::new(), Vec::new());
    for (number, text) in (1..).zip(source.split('\n')) {
        let (start, rest) = (offset, text.trim_start_matches(is_space));
        let first = start + text.len() - rest.len();
        offset += text.len() + 1;
        if rest.is_empty() || rest.starts_with('#') {
            if let Some(comment) = rest.strip_prefix('#') {
                above.push(comment.trim());
            } else if !above.is_empty() {
                let comment = std::mem::take(&mut above).join(" ");
                if lines.is_empty() {
                    opening.get_or_insert(comment);
                }
            }
            continue;
        }
        let indent = width(&source[start..first], 4);
        let is_continued = lines.last().is_some_and(|last| !open.is_empty() || continues(last, indent, rest));
        let mut scanner = Scanner { source, at: first, end: start + text.len(), tokens: Vec::new() };
        let own = scanner.scan(indent == 0 && !is_continued, &mut open)?;
        let above = std::mem::take(&mut above).join(" ");
        if let Some(last) = lines.last_mut().filter(|_| is_continued) {
            last.tokens.pop();
            last.tokens.extend(scanner.tokens);
            last.comment = [&last.comment, own].join(" ").trim().to_owned();
            continue;
        }
        check_indent(&mut indents, &source[start..first], span(first, first))?;
        if lines.is_empty() {
            opening.get_or_insert_with(|| above.clone());
        }
        let comment = if own.is_empty() { above } else { own.to_owned() };
        lines.push(LogicalLine { number, indent, tokens: scanner.tokens, comment });
    }
    if let Some(&(bracket, at)) = open.first() {
        return Err(mistake(
            at,
            format!("this `{bracket}` is never closed"),
            format!("add `{}`", closing(bracket)),
        ));
    }
    Ok((lines, opening.unwrap_or_default()))
}

/// Returns whether the line that begins with `rest` belongs to `last`.
fn continues(last: &LogicalLine<'_>, indent: usize, rest: &str) -> bool {
    let (first, end) = (last.tokens[0].text, last.tokens[last.tokens.len() - 2]);
    let is_formula =
        last.tokens[0].kind == Kind::Name && (first == "define" || PROPERTY_KEYWORDS.contains(&first));
    let is_unfinished =
        end.kind == Kind::Symbol && matches!(end.text, "and" | "or" | "," | "+" | "-" | "←" | "=");
    indent > last.indent
        && (is_formula || is_unfinished || rest.starts_with("and ") || rest.starts_with("or "))
}

/// Text that is pasted from a slide or a web page has many kinds of space, some of them invisible.
fn is_space(letter: char) -> bool {
    letter.is_whitespace() || matches!(letter, '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{2060}' | '\u{feff}')
}

fn width(indent: &str, tab: usize) -> usize {
    let advance = |column: usize, letter: char| match letter {
        '\t' => (column / tab + 1) * tab,
        _ => column + usize::from(letter.is_whitespace()),
    };
    indent.chars().fold(0, advance)
}

/// Refuses an indentation whose meaning depends on the width of a tab.
fn check_indent(known: &mut Vec<[usize; 2]>, indent: &str, at: Span) -> Result<()> {
    let own = [4, 8].map(|tab| width(indent, tab));
    if known.iter().any(|other| other[0].cmp(&own[0]) != other[1].cmp(&own[1])) {
        let message = "this line's depth is unclear, because the text is indented with both tabs and spaces";
        return Err(mistake(at, message, "use only tabs, or only spaces"));
    }
    if !known.contains(&own) {
        known.push(own);
    }
    Ok(())
}

const fn span(start: usize, end: usize) -> Span {
    Span { start: start as u32, end: end as u32 }
}

fn closing(bracket: &str) -> &'static str {
    match bracket {
        "(" => ")",
        "[" => "]",
        _ => "}",
    }
}

/// Reads the tokens of one physical line.
struct Scanner<'s> {
    source: &'s str,
    at: usize,
    end: usize,
    tokens: Vec<Token<'s>>,
}

impl<'s> Scanner<'s> {
    fn rest(&self) -> &'s str {
        &self.source[self.at..self.end]
    }

    fn skip_spaces(&mut self) {
        self.at = self.end - self.rest().trim_start_matches(is_space).len();
    }

    fn push(&mut self, kind: Kind, text: &'s str, length: usize) {
        self.tokens.push(Token { kind, text, span: span(self.at, self.at + length) });
        self.at += length;
    }

    /// Returns the line's comment. `open` holds the brackets that have yet to be closed.
    fn scan(&mut self, is_top_level: bool, open: &mut Vec<(&'s str, Span)>) -> Result<&'s str> {
        loop {
            self.skip_spaces();
            if self.rest().is_empty() || self.rest().starts_with('#') {
                let end = self.tokens.last().map_or(self.at, |it| it.span.end as usize);
                self.tokens.push(Token { kind: Kind::End, text: "", span: span(end, end) });
                return Ok(self.rest().trim_start_matches('#').trim());
            }
            self.token()?;
            let last = self.tokens[self.tokens.len() - 1];
            match (last.kind, last.text) {
                (Kind::Symbol, "(" | "[" | "{") => open.push((last.text, last.span)),
                (Kind::Symbol, ")" | "]" | "}") => match open.pop() {
                    Some((bracket, _)) if closing(bracket) == last.text => {}
                    Some((bracket, at)) => {
                        let message = format!("this `{bracket}` is closed by `{}`", last.text);
                        return Err(mistake(at, message, format!("close it with `{}`", closing(bracket))));
                    }
                    None => {
                        return Err(mistake(
                            last.span,
                            format!("this `{}` closes nothing", last.text),
                            "remove it",
                        ));
                    }
                },
                _ if is_top_level => self.raw(),
                _ => {}
            }
        }
    }

    /// Reads a property's name or a header's value, if one is next.
    fn raw(&mut self) {
        let ends: &[char] = match self.tokens[..] {
            [keyword] if keyword.kind == Kind::Name && PROPERTY_KEYWORDS.contains(&keyword.text) => {
                &[':', '：', '#']
            }
            [key, colon] if colon.text == ":" && KEYS.contains(&key.text) => &['#'],
            _ => return,
        };
        self.skip_spaces();
        let text = self.rest().split(ends).next().unwrap_or_default().trim_end_matches(is_space);
        self.push(Kind::Raw, text, text.len());
    }

    fn token(&mut self) -> Result<()> {
        let (rest, here) = (self.rest(), span(self.at, self.at));
        let first = rest.chars().next().unwrap_or_default();
        if let Some((typed, remedy)) = habits::symbol(rest) {
            return Err(mistake(here, format!("the language has no `{typed}`"), remedy));
        }
        if let Some(&(typed, symbol)) = SYMBOLS.iter().find(|it| rest.starts_with(it.0)) {
            self.push(Kind::Symbol, symbol, typed.len());
        } else if PLAIN.contains(first) {
            self.push(Kind::Symbol, &rest[..1], 1);
        } else if first.is_ascii_digit() {
            let digits = &rest[..rest.len() - rest.trim_start_matches(|it: char| it.is_ascii_digit()).len()];
            let after = rest[digits.len()..].strip_prefix('.');
            if after.is_some_and(|it| it.starts_with(|it: char| it.is_ascii_digit())) {
                return Err(mistake(
                    here,
                    "numbers are whole",
                    "use a smaller unit; times are in milliseconds",
                ));
            }
            self.push(Kind::Number, digits, digits.len());
        } else if first == '_' || unicode_ident::is_xid_start(first) {
            // Textbooks write `term'` for a second term.
            let is_part = |it: char| {
                (unicode_ident::is_xid_continue(it) && it != '·') || matches!(it, '\'' | '′' | '’')
            };
            let name = &rest[..rest.len() - rest.trim_start_matches(is_part).len()];
            self.push(if RESERVED.contains(&name) { Kind::Symbol } else { Kind::Name }, name, name.len());
        } else if QUOTES.contains(first) {
            let is_single = |it: char| "'‘’".contains(it);
            let inside = &rest[first.len_utf8()..];
            let is_end = |(_, it): &(usize, char)| QUOTES.contains(*it) && is_single(*it) == is_single(first);
            let Some((length, last)) = inside.char_indices().find(is_end) else {
                return Err(mistake(
                    here,
                    "this quoted word never ends",
                    "add the closing quote on the same line",
                ));
            };
            if length > MAX_WORD {
                return Err(mistake(
                    here,
                    format!("a quoted word has at most {MAX_WORD} bytes"),
                    "shorten it",
                ));
            }
            self.push(Kind::Word, &inside[..length], first.len_utf8() + length + last.len_utf8());
        } else {
            let message = format!("the character `{}` has no meaning here", first.escape_debug());
            return Err(mistake(here, message, "remove it, or begin a comment with `#`"));
        }
        Ok(())
    }
}
