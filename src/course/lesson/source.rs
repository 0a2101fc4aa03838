//! Where the parts of a step stand in its file, and the facts that it states. The linter reads this.

use super::Fact;

/// The lines of a step, counted from 1.
#[derive(Clone, Debug, Default)]
pub(super) struct StepSource {
    pub heading: usize,
    pub choices: Vec<usize>,
    /// The first line behind the `run` block.
    pub answer: usize,
    /// The keys of the `run` block, each with its line.
    pub keys: Vec<(usize, String)>,
    pub facts: Vec<Stated>,
    /// The id behind a summary's `ends on`, with its line.
    pub ends_on: Option<(usize, String)>,
}

/// A `shows` line.
#[derive(Clone, Debug)]
pub(super) struct Stated {
    pub line: usize,
    /// For `shows N`, the place of the answer that the fact would make right.
    pub choice: Option<usize>,
    pub text: String,
    pub fact: Fact,
}

impl StepSource {
    /// The first line with this key, or else the heading's.
    pub(super) fn line(&self, key: &str) -> usize {
        self.lines(key).next().unwrap_or(self.heading)
    }

    pub(super) fn lines(&self, key: &str) -> impl Iterator<Item = usize> {
        self.keys.iter().filter(move |(_, known)| known == key).map(|(line, _)| *line)
    }
}
