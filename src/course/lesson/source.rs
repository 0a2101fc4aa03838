//! The source locations of a step's parts and the assertions that it states, for use by the linter.

use super::syntax::{block, suggestions};
use super::{Fact, aids};

/// The 1-based line numbers of a step's parts in the lesson file.
#[derive(Clone, Debug, Default)]
pub(super) struct StepSource {
    pub heading: usize,
    pub choices: Vec<usize>,
    /// The number of the first line after the `run` block, where the step's explanation starts.
    pub answer: usize,
    /// The keys of the `run` block, each with its line number.
    pub keys: Vec<(usize, String)>,
    pub facts: Vec<StatedFact>,
    /// The line number and step ID of the summary's `ends on` key, if present.
    pub ends_on: Option<(usize, String)>,
    /// The line number and table ID of the summary's `board` key, if present.
    pub board: Option<(usize, String)>,
    pub legible: ParsedExtent,
}

/// How much of a step with errors could be parsed. The linter checks only that part, so that each error is
/// reported once.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ParsedExtent {
    /// Only the step's event labels can be checked.
    Labels,
    /// The step's run and stopping point were parsed, but not the learner's whole task.
    Run,
    /// The learner's whole task was parsed. Only lines about the picture and the text may be missing.
    #[default]
    Task,
}

impl ParsedExtent {
    /// Returns how much of a step can still be checked if its `key` line is invalid. A misspelt key counts as
    /// the most similar valid one.
    pub(super) fn without(key: &str) -> Self {
        let keys = block::keys();
        let word = key.split(' ').next().filter(|it| ["shows", "answer", "caption"].contains(it));
        match word
            .or(aids::keyword(key))
            .or_else(|| suggestions::near(key, &keys).first().copied())
            .unwrap_or("set")
        {
            "scene" | "set" | "before" | "until" | "solved by" | "search" | "finds" | "searches" | "beat" => {
                Self::Labels
            }
            "asked at" | "shows" | "answer" | "pick" | "drag" | "controls" | "by hand" | "flip" | "hint"
            | "miss" | "otherwise" => Self::Run,
            _ => Self::Task,
        }
    }
}

/// An assertion from a `shows` line, with its source text and line number.
#[derive(Clone, Debug)]
pub(super) struct StatedFact {
    pub line: usize,
    /// For `shows N`, the zero-based index of the answer that is correct if this assertion holds.
    pub choice: Option<usize>,
    pub text: String,
    pub fact: Fact,
}

impl StepSource {
    /// Removes an invalid line of the `run` block, and reduces how much of the step counts as parsed.
    pub(super) fn discard_line(&mut self, line: usize) {
        let index = self.keys.iter().position(|it| it.0 == line);
        let key = index.map(|index| self.keys.remove(index).1);
        self.legible = self.legible.min(key.map_or(ParsedExtent::Labels, |key| ParsedExtent::without(&key)));
    }

    /// Returns the number of the first line with `key`, or that of the step's heading if there is none.
    pub(super) fn line(&self, key: &str) -> usize {
        self.lines(key).next().unwrap_or(self.heading)
    }

    /// Returns the numbers of the visual-aid lines whose key starts with `word`.
    pub(super) fn lines_of_aid(&self, word: &str) -> impl Iterator<Item = usize> {
        self.keys.iter().filter(move |(_, key)| aids::keyword(key) == Some(word)).map(|(line, _)| *line)
    }

    pub(super) fn lines(&self, key: &str) -> impl Iterator<Item = usize> {
        self.keys.iter().filter(move |(_, known)| known == key).map(|(line, _)| *line)
    }
}
