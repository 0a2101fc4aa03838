//! Finds out what a protocol loses when one of its rules is struck out.

use lightcone_engine::sim::Word;
use lightcone_pseudocode::Algorithm;

use super::{Failure, Question, Search};
use crate::protocols::rules::Safeguard;

/// A search for the worst consequence of one strike.
pub struct Trial {
    search: Search,
    /// A run that only blocks a property. The search is then looking for a violation.
    blocked: Option<Failure>,
}

/// The result of a [`Trial`].
#[derive(Clone, Debug)]
pub enum Finding {
    /// A property is violated.
    Violates(Failure),
    /// A step fails with an error.
    Errs(Failure),
    /// A property is blocked, and no violation was found.
    Blocks(Failure),
    /// The `sometimes` property with this name held in no run.
    Prevents(Word),
    /// No failure was found, which does not make the rule unnecessary.
    Nothing,
}

impl Finding {
    /// Classifies `failure`.
    pub fn of(failure: Failure) -> Self {
        match failure {
            _ if failure.is_blocked => Self::Blocks(failure),
            _ if failure.property == Algorithm::ERROR => Self::Errs(failure),
            _ => Self::Violates(failure),
        }
    }

    /// Returns the finding's place in a list that begins with the worst.
    pub const fn rank(&self) -> u8 {
        match self {
            Self::Violates(_) => 0,
            Self::Errs(_) => 1,
            Self::Blocks(_) => 2,
            Self::Prevents(_) => 3,
            Self::Nothing => 4,
        }
    }

    /// Returns the run that fails, if there is one.
    pub const fn failure(&self) -> Option<&Failure> {
        match self {
            Self::Violates(failure) | Self::Errs(failure) | Self::Blocks(failure) => Some(failure),
            Self::Prevents(_) | Self::Nothing => None,
        }
    }
}

impl Trial {
    /// The default budget of a search is divided by this for each rule.
    pub const SHARE: u64 = 10;

    /// Returns the safeguards that are worth a trial in the run of `question`. A statement that only informs the
    /// properties is not, because a failure without it says nothing about the algorithm.
    pub fn candidates(question: &Question) -> Vec<&Safeguard> {
        let strikes = question.run.algorithm().map_or(&[][..], |it| &it.strikes);
        let is_report = |id: &Word| strikes.iter().any(|it| it.id == *id && it.is_report);
        let all = question.protocol.safeguards().iter();
        all.filter(|it| !is_report(&it.id) && !it.is_struck(&question.run)).collect()
    }

    /// Starts the trial of `safeguard`. Only if `question` itself has no failure is every finding due to the strike.
    ///
    /// # Errors
    /// Fails if the safeguard is not one of the protocol's.
    pub fn new(question: &Question, safeguard: &Safeguard) -> Result<Self, String> {
        let question =
            Question { run: safeguard.strike(&question.run)?, struck: Vec::new(), ..question.clone() };
        Ok(Self { search: Search::new(&question), blocked: None })
    }

    /// Simulates the next run, and returns the finding once there is none left.
    pub fn advance(&mut self) -> Option<Finding> {
        self.search.advance();
        if !self.search.has_result() {
            return None;
        }
        Some(match self.search.failure() {
            Some(failure) if failure.is_blocked => {
                self.search =
                    Search::new(&Question { needs_violation: true, ..self.search.question().clone() });
                self.blocked = Some(failure);
                return None;
            }
            Some(failure) => Finding::of(failure),
            None if let Some(failure) = self.blocked.take() => Finding::Blocks(failure),
            None => {
                let never_held = self.search.coverage().and_then(|it| it.never_held.into_iter().next());
                never_held.map_or(Finding::Nothing, Finding::Prevents)
            }
        })
    }
}
