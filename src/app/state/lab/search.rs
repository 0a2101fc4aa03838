//! The state of *Find a failure*.

use lightcone_course::protocols::rules::Safeguard;
use lightcone_course::scenes::RunSpec;

use crate::state::session::revision::Revision;

/// A search that the user has asked for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    /// The run from which the search starts.
    pub(crate) revision: Revision,
    /// The index of the property to break, or `None` for any.
    pub(crate) property: Option<usize>,
}

/// The result of a search.
#[derive(Clone, Debug)]
pub struct Report {
    /// The run that was found, or else the one from which the search started.
    pub(crate) run: RunSpec,
    /// Whether a failing run was found.
    pub is_found: bool,
    /// The sentences about what was found or tried.
    pub summary: String,
    /// The faults, repairs and commands of the run that was found.
    pub actions: Vec<String>,
    /// The struck safeguards, if they have caused the failure.
    pub(crate) blamed: Vec<Safeguard>,
}
