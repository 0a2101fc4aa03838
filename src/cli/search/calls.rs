//! Describes the function calls in one step of a counterexample: the lines that ran and the output that they
//! printed.

use lightcone_course::scenes::sandbox::turns::{OutputKind, Turns};
use serde::Serialize;

/// One call of a handler or check function in the user's program.
#[derive(Serialize, PartialEq)]
pub(super) struct Call {
    function: String,
    /// Numbers of the source lines that ran, at least in part.
    lines: Vec<u32>,
    /// Numbers of the source lines that ran only in part, such as a one-line `if` whose body was skipped.
    partial_lines: Vec<u32>,
    printed: Vec<String>,
}

impl Call {
    /// Returns the call made in `turn`, or `None` if that turn ran none of the program's code.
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

    /// Returns a heading such as `fn message ran lines 30-33, 36`, followed by each line that the call
    /// printed.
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
