//! Repeats a call with coverage recording enabled, to find the lines that it executes.

use lightcone_exercises::sandbox::{Call, Lines, Skipped};

use super::protocol::Protocol;
use super::runner::Runner;

impl Protocol {
    /// Returns the lines of the learner's code that `call` executes, and the parts of them that it skips.
    pub(super) fn lines_of(&self, text: &str, call: &Call) -> Option<Lines> {
        let recorder = self.recorder(text)?;
        let (outcome, entered) = Runner::run(self, recorder.program(), call);
        debug_assert_eq!(outcome, Runner::run(self, &self.program, call).0);
        let mut coverage = recorder.coverage(&entered);
        coverage.ran.retain(|line| *line <= self.lines);
        coverage.skipped.retain(|(line, _)| *line <= self.lines);
        let skipped = coverage.skipped.into_iter().map(|(line, columns)| Skipped { line, columns });
        Some(Lines { ran: coverage.ran, skipped: skipped.collect() })
    }
}
