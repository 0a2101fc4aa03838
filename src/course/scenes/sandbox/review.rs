//! Finds what a valid program leaves unchecked, so that an unchecked claim is not reported as holding.

use lightcone_engine::base::Sort;
use lightcone_exercises::SourceError;
use lightcone_exercises::sandbox::{Entry, Reply, Request};
use lightcone_words::{say, translated};

use super::Coverage;
use super::interpreter::ask;
use super::monitor::{ALWAYS, AT_END};
use super::source::Source;
use crate::phrases::listed;
use crate::scenes::{Finding, RunSpec, Verdict};

/// Warnings and missing checks found in a learner's program. Empty if the program does not compile.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Review {
    /// Warnings about header comments and code that have no effect on the run, sorted by line.
    pub warnings: Vec<SourceError>,
    /// An error for each of the program's `#[test]` functions that fails.
    pub failed_tests: Vec<SourceError>,
    /// Whether the program has neither a reachable assertion nor a workload to check it.
    pub lacks_assertion: bool,
    /// The IDs of the claims whose check function is missing or contains no assertion.
    unchecked: Vec<&'static str>,
    has_timer: bool,
}

impl Review {
    /// Reviews the program of a sandbox run. For any other scene, the review is empty.
    pub fn of(run: &RunSpec) -> Self {
        run.program().map_or_else(Self::default, |_| Self::of_source(&super::source(run.dials())))
    }

    fn of_source(source: &Source) -> Self {
        let request = Request::Review { has_traitors: source.traitors.is_some() };
        let Reply::Review { asserting, has_timer, warnings: of_code, failed_tests } =
            ask(&source.text, &request)
        else {
            return Self::default();
        };
        let mut warnings = source.warnings.clone();
        warnings.extend(of_code);
        warnings.order_by(|one, other| one.line.cmp(&other.line));
        let checks = [(Entry::Always, ALWAYS), (Entry::AtEnd, AT_END)].into_iter();
        Self {
            warnings,
            failed_tests,
            has_timer,
            lacks_assertion: asserting.is_empty() && source.workload.is_none(),
            unchecked: checks
                .filter(|(check, _)| !asserting.contains(check))
                .map(|(_, claim)| claim)
                .collect(),
        }
    }

    /// Returns whether the program has an assertion that could violate `claim`.
    pub fn checks(&self, claim: &str) -> bool {
        !self.unchecked.contains(&claim)
    }

    /// Returns the verdict to report for `finding`. A claim that nothing checks is undecided instead of holding.
    pub fn verdict(&self, finding: &Finding) -> Verdict {
        let is_empty = finding.verdict == Verdict::Holds && !self.checks(finding.claim.id);
        if is_empty { Verdict::Undecided } else { finding.verdict }
    }

    /// Returns a warning if the program has no assertions.
    pub fn missing_assertion(&self) -> Option<SourceError> {
        self.lacks_assertion.then(|| SourceError {
            line: 0,
            column: 0,
            what: translated!("sandbox.no-assertion").to_owned(),
            help: translated!("sandbox.no-assertion.help").to_owned(),
        })
    }

    /// Returns the names of the handlers of `run`'s program that are not in `coverage`, such as `timer` or
    /// `Message::Elected`.
    pub fn never_ran(run: &RunSpec, coverage: Coverage) -> Vec<String> {
        coverage.missing(Self::of(run).has_timer, &super::source(run.dials()).kinds())
    }

    /// Says that a search has not tested the `handlers` from [`Self::never_ran`]. Returns `None` if there are none.
    pub fn untested(handlers: &[String]) -> Option<String> {
        (!handlers.is_empty()).then(|| say!("sandbox.search.never-ran", handlers = listed(handlers)))
    }

    /// Returns the message to show instead of "no counterexample" if the program has no assertions.
    pub fn empty_search(&self) -> Option<&'static str> {
        self.lacks_assertion.then(|| translated!("sandbox.search.no-assertion"))
    }
}
