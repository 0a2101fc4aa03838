//! What a text that runs leaves unchecked, so that nobody reports it as kept.

use lightcone_engine::base::Sort;
use lightcone_exercises::Mistake;
use lightcone_exercises::sandbox::{Entry, Reply, Request};
use lightcone_words::translated;

use super::interpreter::ask;
use super::monitor::{ALWAYS, AT_END};
use super::source::Source;
use crate::scenes::RunSpec;

/// The findings about a text. One that cannot run has none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Review {
    /// Comments and code without an effect on the run, in the order of their lines.
    pub warnings: Vec<Mistake>,
    /// The `#[test]` functions that fail.
    pub failed_tests: Vec<Mistake>,
    /// Whether no run can reach an assertion.
    pub lacks_assertion: bool,
    /// The ids of the claims whose function is missing or has no assertion.
    unchecked: Vec<&'static str>,
}

impl Review {
    /// Reviews the text of a run. A run of another scene has no findings.
    pub fn of(run: &RunSpec) -> Self {
        run.program().map_or_else(Self::default, |_| Self::of_source(&super::source(run.dials())))
    }

    fn of_source(source: &Source) -> Self {
        let request = Request::Review { has_traitors: source.traitors.is_some() };
        let Reply::Review { asserting, warnings: of_code, failed_tests } = ask(&source.text, &request) else {
            return Self::default();
        };
        let mut warnings = source.warnings.clone();
        warnings.extend(of_code);
        warnings.order_by(|one, other| one.line.cmp(&other.line));
        let checks = [(Entry::Always, ALWAYS), (Entry::AtEnd, AT_END)].into_iter();
        Self {
            warnings,
            failed_tests,
            lacks_assertion: asserting.is_empty() && source.workload.is_none(),
            unchecked: checks
                .filter(|(check, _)| !asserting.contains(check))
                .map(|(_, claim)| claim)
                .collect(),
        }
    }

    /// Whether an assertion could break the claim of this id.
    pub fn checks(&self, claim: &str) -> bool {
        !self.unchecked.contains(&claim)
    }

    /// The warning about a text without any assertion.
    pub fn missing_assertion(&self) -> Option<Mistake> {
        self.lacks_assertion.then(|| Mistake {
            line: 0,
            column: 0,
            what: translated!("sandbox.no-assertion").to_owned(),
            help: translated!("sandbox.no-assertion.help").to_owned(),
        })
    }

    /// What a search that found nothing says in place of "no counterexample", if the text has no assertion.
    pub fn empty_search(&self) -> Option<&'static str> {
        self.lacks_assertion.then(|| translated!("sandbox.search.no-assertion"))
    }
}
