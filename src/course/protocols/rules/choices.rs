//! Finds the deciding values and the equally right choices of a handler call, for *Predict*.

use lightcone_engine::sim::RuleValue;

use super::{Outcome, Path, ShownLine};

impl Path<'_> {
    /// Returns the value that the call first recorded under `name`.
    pub fn first_value(&self, name: &str) -> Option<&RuleValue> {
        let mut recorded = self.values_at(usize::MAX).records.iter().flat_map(|rule| &rule.values);
        recorded.find(|it| it.0 == name).map(|it| &it.1)
    }

    /// Returns whether the choice of line `other` describes the call as truly as that of line `answer`, which it took.
    /// `lines` is [`Self::lines`], and `is_idle` says whether the call had no effect.
    pub fn is_also_right(&self, lines: &[ShownLine], answer: usize, other: usize, is_idle: bool) -> bool {
        let (taken, rival) = (lines[answer].line.action(), lines[other].line.action());
        if taken.is_empty() || taken != rival {
            return is_idle && rival.starts_with("ignore") && !taken.starts_with("ignore");
        }
        // Both lines do the same, for different reasons, and the second reason was never tested.
        lines[other].outcome == Outcome::Skipped
            && lines[other]
                .line
                .condition
                .and_then(|test| test.evaluate(&self.values_at(answer)))
                .is_some_and(|it| it.holds)
    }
}
