//! The lines of an algorithm as the Lab shows them, with the words of each strike marked.

use std::ops::Range;

use lightcone_engine::sim::Word;
use lightcone_pseudocode::{Algorithm, Line, LineKind, Strike, StrikeKind};

use crate::protocols::rules::{self, CodeLine, Piece};

/// Returns the line `index`, with nothing struck out.
pub(super) fn intact(algorithm: &Algorithm, index: usize) -> CodeLine {
    let line = &algorithm.lines[index];
    let (range, source) = (line.range.clone(), algorithm.source());
    let kind = match line.kind {
        LineKind::Head => rules::LineKind::On,
        LineKind::If => rules::LineKind::If,
        LineKind::Elif => rules::LineKind::Elif,
        LineKind::Else => rules::LineKind::Else,
        LineKind::Simple => rules::LineKind::Do,
    };
    let keyword =
        source[range.clone()].find(|it: char| !it.is_alphabetic()).filter(|_| kind != rules::LineKind::Do);
    let marked =
        Vec::from_iter(strikes(algorithm, index).map(|it| (it.id.clone(), place(line, it), replacement(it))));
    let excerpt = |range: Range<usize>| Word::from(algorithm.excerpt(range));
    let pieces = Piece::split(range.clone(), range.start + keyword.unwrap_or(0), &marked, &excerpt);
    let text = excerpt(range);
    CodeLine {
        depth: line.depth,
        call_depth: 0,
        kind,
        pieces: pieces.into(),
        head: text.trim_end_matches(':').to_owned().into(),
        test: line.test.clone().map(excerpt),
        action: action(algorithm, index, &[]),
        is_never_taken: false,
        reason: line.comment.clone().into(),
        text,
    }
}

/// Leaves the `struck` words out of the test and the statements of `code`, which is the line `index`.
pub(super) fn strike(algorithm: &Algorithm, index: usize, code: &mut CodeLine, struck: &[String]) {
    let own = Vec::from_iter(strikes(algorithm, index).filter(|it| is_among(it, struck)));
    if own.is_empty() {
        return;
    }
    code.action = action(algorithm, index, struck);
    let Some(test) = algorithm.lines[index].test.clone() else { return };
    let (mut kept, mut start) = (String::new(), test.start);
    for strike in own.iter().filter(|it| it.range.start < test.end) {
        if matches!(strike.kind, StrikeKind::False | StrikeKind::True) {
            code.is_never_taken = strike.kind == StrikeKind::False;
            code.test = Some(strike.kind.id().into());
            return;
        }
        if start <= strike.range.start {
            kept.extend([&algorithm.excerpt(start..strike.range.start), " "]);
            start = strike.range.end;
        }
    }
    kept += &algorithm.excerpt(start.min(test.end)..test.end);
    code.test = Some(rules::tidy_test(&kept).into());
}

fn strikes(algorithm: &Algorithm, line: usize) -> impl Iterator<Item = &Strike> {
    algorithm.strikes.iter().filter(move |it| it.line == line)
}

fn is_among(strike: &Strike, struck: &[String]) -> bool {
    struck.iter().any(|id| strike.id == id.as_str())
}

fn action(algorithm: &Algorithm, index: usize, struck: &[String]) -> Word {
    let kept = strikes(algorithm, index).filter(|it| it.kind == StrikeKind::Skip && !is_among(it, struck));
    Vec::from_iter(kept.map(|it| it.words.as_str())).join("; ").into()
}

/// Returns the words that `strike` crosses out. A strike at a keyword includes the test after it.
fn place(line: &Line, strike: &Strike) -> Range<usize> {
    match &line.test {
        Some(test)
            if matches!(strike.kind, StrikeKind::False | StrikeKind::True)
                && strike.range.end <= test.start =>
        {
            strike.range.start..test.end
        }
        _ => strike.range.clone(),
    }
}

fn replacement(strike: &Strike) -> Word {
    match strike.kind {
        StrikeKind::False | StrikeKind::True => strike.kind.id().into(),
        StrikeKind::Drop | StrikeKind::Skip | StrikeKind::Volatile => Word::default(),
    }
}
