//! A mistake in a text, with its place and a remedy.

use std::fmt;

use crate::syntax::Span;

/// A mistake that is found before or during a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error {
    /// The line, counted from 1.
    pub line: u32,
    /// The column in characters, counted from 1.
    pub column: u32,
    /// A clause that says what is wrong.
    pub message: String,
    /// A clause that says what to do.
    pub remedy: String,
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, column {}: {}; {}", self.line, self.column, self.message, self.remedy)
    }
}

impl std::error::Error for Error {}

/// A mistake whose place is still a byte offset. It is boxed, because every evaluation may return one.
#[derive(Debug)]
pub(crate) struct Mistake(Box<(u32, String, String)>);

pub(crate) type Result<T> = std::result::Result<T, Mistake>;

#[cold]
pub(crate) fn mistake(at: Span, message: impl Into<String>, remedy: impl Into<String>) -> Mistake {
    Mistake(Box::new((at.start, message.into(), remedy.into())))
}

impl Mistake {
    pub(crate) fn locate(self, source: &str) -> Error {
        let (offset, message, remedy) = *self.0;
        let before = &source[..source.floor_char_boundary(offset as usize)];
        let column = before.chars().rev().take_while(|it| *it != '\n').count() as u32 + 1;
        Error { line: before.matches('\n').count() as u32 + 1, column, message, remedy }
    }
}

/// Returns the candidate that `name` is most likely a misspelling of, if any is close.
pub(crate) fn nearest<'c>(name: &str, candidates: &[&'c str]) -> Option<&'c str> {
    let (lower, length) = (name.to_lowercase(), name.chars().count());
    let mut best = None;
    for &candidate in candidates.iter().filter(|it| **it != name) {
        let distance = strsim::osa_distance(&lower, &candidate.to_lowercase());
        if distance <= (length / 3).min(3) && best.is_none_or(|(least, _)| distance < least) {
            best = Some((distance, candidate));
        }
    }
    best.map(|it| it.1)
}

/// Suggests the nearest of `candidates`, or else gives the `other` remedy.
pub(crate) fn suggest(name: &str, candidates: &[&str], other: &str) -> String {
    nearest(name, candidates).map_or_else(|| other.to_owned(), |near| format!("did you mean `{near}`?"))
}

/// Formats a count with its noun, as in "2 fields".
pub(crate) fn counted(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}
