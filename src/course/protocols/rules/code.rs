//! A line of pseudocode as the Lab shows it, whichever [`Rulebook`](super::Rulebook) it comes from.

use std::ops::Range;
use std::sync::Arc;

use lightcone_engine::sim::Word;

use super::{LineKind, Outcome};

/// A line of pseudocode in one run.
#[derive(Clone, Debug)]
pub struct CodeLine {
    /// The level of indentation, which is 0 for the first line of a handler.
    pub depth: usize,
    /// The levels by which a procedure's line is nested in its caller, or 0 for a handler's own line.
    pub call_depth: usize,
    /// The kind of statement. Unless that is [`LineKind::Do`], the first piece is a keyword.
    pub kind: LineKind,
    /// The whole text.
    pub text: Word,
    /// The text, split wherever the words of a safeguard begin or end.
    pub pieces: Arc<[Piece]>,
    /// The keyword with its input or test, without the struck words.
    pub head: Word,
    /// The line's test without the struck words, if it has one.
    pub test: Option<Word>,
    /// The line's statements without the struck ones, separated by `; `.
    pub action: Word,
    /// Whether the line is a branch that is never taken, because its whole test is struck out.
    pub is_never_taken: bool,
    /// The author's comment on the line, or an empty string.
    pub reason: Word,
}

impl CodeLine {
    /// Returns the level of indentation within the handler, with the procedures that it calls.
    pub const fn level(&self) -> usize {
        self.depth + self.call_depth
    }
}

/// A line of pseudocode, as one step ran it.
#[derive(Clone, Debug)]
pub struct TracedLine {
    /// The line.
    pub line: CodeLine,
    /// What happened there.
    pub outcome: Outcome,
    /// The values that decided the line's test, such as `2 > 1`, or `None` if no test was made.
    pub test: Option<String>,
}

/// A part of a line that belongs to the same safeguards throughout.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Piece {
    /// The part's text.
    pub text: Word,
    /// The IDs of the safeguards whose words include this part, from the most specific.
    pub safeguards: Vec<Word>,
    /// Each safeguard whose words end here and are replaced, with the replacement.
    pub replacements: Vec<(Word, Word)>,
}

/// A safeguard's ID, the place of its words, and their replacement, which may be empty.
pub(in crate::protocols) type Marked = (Word, Range<usize>, Word);

impl Piece {
    /// Splits the bytes `line` at `keyword_end`, and at the edges of the `marked` words. `text` returns a part's text.
    pub(in crate::protocols) fn split(
        line: Range<usize>,
        keyword_end: usize,
        marked: &[Marked],
        text: &dyn Fn(Range<usize>) -> Word,
    ) -> Vec<Self> {
        let (mut pieces, mut start) = (Vec::new(), line.start);
        while start < line.end {
            let edges = marked.iter().flat_map(|it| [it.1.start, it.1.end]).chain([keyword_end]);
            let end = edges.filter(|edge| *edge > start).fold(line.end, usize::min);
            let (mut safeguards, mut replacements, mut shortest) = (Vec::new(), Vec::new(), usize::MAX);
            for (id, range, replacement) in marked.iter().filter(|it| it.1.contains(&start)) {
                safeguards.insert(if range.len() < shortest { 0 } else { safeguards.len() }, id.clone());
                shortest = shortest.min(range.len());
                if range.end == end && !replacement.is_empty() {
                    replacements.push((id.clone(), replacement.clone()));
                }
            }
            pieces.push(Self { text: text(start..end), safeguards, replacements });
            start = end;
        }
        pieces
    }
}
