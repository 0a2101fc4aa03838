//! Where the parts of a step stand in its file, and the facts that it states. The linter reads this.

use super::{Fact, aids, block, nearest};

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
    /// The line and the id of a summary's `board`.
    pub board: Option<(usize, String)>,
    pub legible: Legible,
}

/// How much of a step with mistakes could be read. The linter checks no more, so that one mistake is reported once.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Legible {
    /// Its labels.
    Labels,
    /// Its run and where that stops, but not all that the learner is asked.
    Run,
    /// Its whole task; only lines about the picture and the text may be missing.
    #[default]
    Task,
}

impl Legible {
    /// What is left of a step without a line of this key, or of the key that was meant.
    pub(super) fn without(key: &str) -> Self {
        let keys = block::keys();
        let word = key.split(' ').next().filter(|it| ["shows", "answer", "caption"].contains(it));
        match word
            .or(aids::keyword(key))
            .or_else(|| nearest::near(key, &keys).first().copied())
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
    /// Forgets a line of the `run` block that could not be read, with its key or without one.
    pub(super) fn forget(&mut self, line: usize) {
        let place = self.keys.iter().position(|it| it.0 == line);
        let key = place.map(|place| self.keys.remove(place).1);
        self.legible = self.legible.min(key.map_or(Legible::Labels, |key| Legible::without(&key)));
    }

    /// The first line with this key, or else the heading's.
    pub(super) fn line(&self, key: &str) -> usize {
        self.lines(key).next().unwrap_or(self.heading)
    }

    /// The lines of the aids whose key begins with this word.
    pub(super) fn lines_of_aid(&self, word: &str) -> impl Iterator<Item = usize> {
        self.keys.iter().filter(move |(_, key)| aids::keyword(key) == Some(word)).map(|(line, _)| *line)
    }

    pub(super) fn lines(&self, key: &str) -> impl Iterator<Item = usize> {
        self.keys.iter().filter(move |(_, known)| known == key).map(|(line, _)| *line)
    }
}
