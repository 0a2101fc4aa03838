//! The calls behind a sentence of a story: the lines that they ran, and what they printed.

use lightcone_course::scenes::sandbox::turns::{OutputKind, Turns};
use serde::Serialize;

/// A call of a handler or a check.
#[derive(Serialize, PartialEq)]
pub(super) struct Call {
    function: String,
    /// Those that ran, at least in part.
    lines: Vec<u32>,
    /// Those of them that ran only in part, such as an `if` whose block stands in the same line.
    partial_lines: Vec<u32>,
    printed: Vec<String>,
}

impl Call {
    /// `None` if the turn ran none of the program's code.
    pub(super) fn of(turns: &Turns, turn: usize) -> Option<Self> {
        let function = turns.all().get(turn)?.function.clone()?.name;
        let lines = turns.lines(turn);
        let mut partial_lines: Vec<u32> = lines.skipped.iter().map(|skipped| skipped.line).collect();
        partial_lines.dedup();
        let printed = turns.outputs(turn).into_iter().filter_map(|output| match output.kind {
            OutputKind::Print(line) => Some(line),
            _ => None,
        });
        Some(Self { function, lines: lines.ran, partial_lines, printed: printed.collect() })
    }

    /// `fn message ran lines 30-33, 36`, and a row for each printed line.
    pub(super) fn rows(&self) -> impl Iterator<Item = String> {
        let noun = if self.lines.len() == 1 { "line" } else { "lines" };
        let mut ran = format!("fn {} ran {noun} {}", self.function, ranges(&self.lines));
        if !self.partial_lines.is_empty() {
            ran += &format!(" ({} in part)", ranges(&self.partial_lines));
        }
        [ran].into_iter().chain(self.printed.iter().map(|line| format!("printed: {line}")))
    }
}

fn ranges(lines: &[u32]) -> String {
    let ranges = lines.chunk_by(|line, next| line + 1 == *next).map(|range| match range {
        [first, .., last] => format!("{first}-{last}"),
        _ => range[0].to_string(),
    });
    ranges.collect::<Vec<_>>().join(", ")
}
