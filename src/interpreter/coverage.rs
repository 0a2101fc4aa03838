//! Line coverage for interpreted calls.
//!
//! The source is compiled a second time, with an [`Ir::Mark`](crate::ir::Ir::Mark) around each statement and
//! branch. An ordinary [`Program`] has no markers, and markers cost no steps.

use std::collections::BTreeSet;
use std::ops::Range;

use proc_macro2::{TokenStream, TokenTree};

use crate::diagnostic::{Diagnostic, SourcePos};
use crate::program::Program;

/// The source range of a statement, branch or function body.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Region {
    pub(crate) start: SourcePos,
    /// The exclusive end of the source range.
    pub(crate) end: SourcePos,
}

/// A program instrumented to record which source regions its calls execute.
///
/// ```
/// use lightcone_interpreter::{Recorder, Value};
///
/// let recorder = Recorder::read("fn f(a: bool) -> u8 {\n if a {\n return 1;\n }\n 2\n}").unwrap();
/// let traced = recorder.program().call_traced("f", &mut [Value::Bool(false)], u32::MAX);
/// assert_eq!(recorder.coverage(&traced.entered).ran, [1, 2, 5]);
/// ```
#[derive(Debug)]
pub struct Recorder {
    program: Program,
    /// The start of each identifier, keyword, literal and `=>`, in source order. `=>` is included because it
    /// may be the only token of a skipped match arm.
    words: Vec<SourcePos>,
    /// The length of each source line, in characters.
    line_lengths: Vec<u32>,
}

/// The parts of a program's source that were executed.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Coverage {
    /// The numbers of the executed lines, in order, excluding lines with only brackets or comments.
    pub ran: Vec<u32>,
    /// The parts of executed lines that were skipped, as (line, column range) pairs.
    pub skipped: Vec<(u32, Range<u32>)>,
}

impl Region {
    fn contains(&self, spot: SourcePos) -> bool {
        (self.start..self.end).contains(&spot)
    }
}

impl Recorder {
    /// Compiles source code with coverage instrumentation.
    ///
    /// # Errors
    /// Fails in the same cases as [`Program::read`].
    pub fn read(text: &str) -> Result<Self, Diagnostic> {
        let program = crate::check::read(text, true)?;
        let mut words = Vec::new();
        add_words(text.parse().unwrap_or_default(), &mut words);
        proc_macro2::extra::invalidate_current_thread_spans();
        Ok(Self {
            program,
            words,
            line_lengths: text.lines().map(|line| line.chars().count() as u32).collect(),
        })
    }

    /// Returns the instrumented program, for use with [`Program::call_traced`].
    #[must_use]
    pub fn program(&self) -> &Program {
        &self.program
    }

    /// Computes line coverage from the regions that were entered. A token counts as executed if the innermost
    /// region that contains it was entered.
    #[must_use]
    pub fn coverage(&self, entered: &[Region]) -> Coverage {
        let entered: BTreeSet<&Region> = entered.iter().collect();
        let mut coverage = Coverage::default();
        for words in self.words.chunk_by(|one, next| one.line == next.line) {
            let line = words[0].line;
            let (taken, missed): (Vec<&Region>, Vec<&Region>) = (self.program.regions.iter())
                .filter(|region| (region.start.line..=region.end.line).contains(&line))
                .partition(|region| entered.contains(region));
            let size = |region: &Region| (std::cmp::Reverse(region.start), region.end);
            let (mut has_run, mut skipped) = (false, Vec::new());
            for &word in words {
                let around = |region: &&&Region| region.contains(word);
                let Some(inner) = taken.iter().filter(around).map(|region| size(region)).min() else {
                    continue;
                };
                let within = missed.iter().filter(around).filter(|region| size(region) < inner);
                match within.max_by_key(|region| size(region)) {
                    Some(region) => skipped.push((line, self.columns(region, line))),
                    None => has_run = true,
                }
            }
            if has_run {
                skipped.dedup();
                coverage.ran.push(line);
                coverage.skipped.extend(skipped);
            }
        }
        coverage
    }

    /// Returns the columns of `line` that a region covers.
    fn columns(&self, Region { start, end }: &Region, line: u32) -> Range<u32> {
        let length = self.line_lengths.get(line as usize - 1).copied().unwrap_or(0);
        let first = if start.line == line { start.column } else { 1 };
        first..if end.line == line { end.column } else { length + 1 }
    }
}

fn add_words(tokens: TokenStream, words: &mut Vec<SourcePos>) {
    let mut tokens = tokens.into_iter().peekable();
    while let Some(token) = tokens.next() {
        let is_before_angle = matches!(tokens.peek(), Some(TokenTree::Punct(next)) if next.as_char() == '>');
        match token {
            TokenTree::Group(group) => add_words(group.stream(), words),
            TokenTree::Ident(_) | TokenTree::Literal(_) => words.push(token.span().into()),
            TokenTree::Punct(sign) if sign.as_char() == '=' && is_before_angle => {
                words.push(sign.span().into());
            }
            TokenTree::Punct(_) => {}
        }
    }
}
