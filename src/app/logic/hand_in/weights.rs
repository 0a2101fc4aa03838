//! The weights of the module's tasks, first answers and exercises, and the grade that they give.

use std::fmt;

use lightcone_words::say;

use super::report::module_report::Score;

/// The relative weights of a grade's components, written as in `50,10,40`. They need not add up to 100.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Weights([u16; 3]);

/// The results that a grade is computed from. A component whose maximum is zero is omitted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Components {
    /// Completed tasks, out of those assigned.
    pub tasks: Score,
    /// Right first answers, out of all assigned questions.
    pub first_answers: Score,
    /// Passed exercises, out of those assigned.
    pub exercises: Score,
}

/// A grade from 0 to 100, displayed with two decimal places.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Grade {
    /// The grade in hundredths, from 0 to 10,000.
    pub hundredths: u32,
}

impl Default for Weights {
    fn default() -> Self {
        Self([50, 10, 40])
    }
}

impl Weights {
    /// The largest weight of one component.
    pub const MAX: u16 = 1_000;

    /// Parses the weights of tasks, first answers and exercises, separated by commas or spaces.
    ///
    /// # Errors
    /// Returns the problem and its remedy unless there are three whole numbers, of which one is positive.
    pub fn parse(text: &str) -> Result<Self, String> {
        let words = text.split([',', ' ']).filter(|word| !word.is_empty());
        let numbers: Option<Vec<u16>> =
            words.map(|word| word.parse().ok().filter(|weight| *weight <= Self::MAX)).collect();
        match numbers.as_deref() {
            Some([0, 0, 0]) => Err(say!("weights.all-zero").to_owned()),
            Some(&[tasks, first_answers, exercises]) => Ok(Self([tasks, first_answers, exercises])),
            _ => Err(say!("weights.malformed", max = usize::from(Self::MAX))),
        }
    }

    /// Returns the weights of tasks, first answers and exercises.
    pub fn values(self) -> [u16; 3] {
        self.0
    }

    /// Returns the weighted mean of the components that are present, or `None` if none of them has weight.
    pub fn grade(self, components: Components) -> Option<Grade> {
        let scores = [components.tasks, components.first_answers, components.exercises];
        let mut earned = 0.0;
        let mut total = 0.0;
        for (score, weight) in scores.into_iter().zip(self.0).filter(|(score, _)| score.of > 0) {
            earned += f64::from(weight) * score.count as f64 / score.of as f64;
            total += f64::from(weight);
        }
        (total > 0.0).then(|| Grade { hundredths: (10_000.0 * earned / total).round() as u32 })
    }
}

impl fmt::Display for Weights {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{},{},{}", self.0[0], self.0[1], self.0[2])
    }
}

impl fmt::Display for Grade {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{:02}", self.hundredths / 100, self.hundredths % 100)
    }
}
