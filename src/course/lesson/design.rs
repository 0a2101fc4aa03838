//! An answer that runs its own design: `answer 2` or a block `change for answer 2`, with `answer 2 until` and `answer 2 shows`.

use super::program::Lines;
use super::reader::Reader;
use super::{Fact, Moment, Staging, Until};
use crate::scenes::RunSpec;

/// The step's program as one answer changes it.
pub(super) struct AnswerProgram {
    /// The answer's place, counted from 0.
    pub answer: usize,
    /// The line of its block, counted from 1.
    pub line: usize,
    /// Its run without settings.
    pub run: RunSpec,
    pub changed: Vec<Lines>,
}

/// Where the run of an answer stops, or a fact about it.
#[derive(Clone, Debug)]
pub(super) struct DesignLine {
    /// The answer's place, counted from 0.
    pub answer: usize,
    source: String,
    until: Option<Until>,
    fact: Option<Fact>,
}

// Facts have no `Eq`.
impl PartialEq for DesignLine {
    fn eq(&self, other: &Self) -> bool {
        (self.answer, &self.source) == (other.answer, &other.source)
    }
}

impl Eq for DesignLine {}

impl DesignLine {
    /// Reads the line whose key ends in `word`.
    pub(super) fn read(reader: &Reader, answer: usize, word: &str, value: &str) -> Result<Self, String> {
        let (until, fact) = match word {
            "until" => (Some(reader.until(value)?), None),
            "shows" => (None, Some(reader.fact(value)?)),
            _ => {
                return Err(format!(
                    "an answer has no {word:?}; write `answer 2 until:` or `answer 2 shows:`"
                ));
            }
        };
        Ok(Self { answer, source: value.to_owned(), until, fact })
    }
}

impl Staging {
    /// A step's moment with the run of the answer at this place, if that answer has its own.
    #[doc(hidden)]
    pub fn moment_of_answer(&self, moment: &Moment, answer: usize) -> Option<Moment> {
        let (_, run) = moment.tried.iter().find(|(place, _)| *place == answer)?;
        let lines = || self.designs.iter().filter(|line| line.answer == answer);
        let mut own = Moment { run: run.clone(), ..moment.clone() };
        let facts: Vec<Fact> = lines().filter_map(|line| line.fact.clone()).collect();
        if let Some(until) = lines().find_map(|line| line.until.clone()) {
            own.until = until;
        } else if !facts.is_empty() && own.reach().is_none() {
            own.until = own.look.window.map_or(Until::End, |(_, end)| Until::Time(end));
        }
        if !facts.is_empty() {
            // The step's rings tell of the right design.
            (own.shows, own.look.rings) = (facts, Vec::new());
        }
        Some(own)
    }
}
