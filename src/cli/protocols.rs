//! The names under which the command line offers the Lab's protocols, and the files that hold algorithms.

use std::path::Path;
use std::sync::Arc;

use lightcone_course::protocols::algorithm::{self, Error};
use lightcone_course::protocols::{self, Heading, Protocol};
use lightcone_course::scenes::{self, RunSpec};

use crate::CliError;

/// Maximum file size in bytes. The language has its own, lower limit.
const MAX_FILE: usize = 1 << 20;

/// Returns a protocol's name: its ID, with a suffix if a lesson's simulation has the same ID.
pub(crate) fn name(heading: &Heading) -> String {
    let suffix = if scenes::heading(heading.id).is_some() { "-protocol" } else { "" };
    [heading.id, suffix].concat()
}

/// Looks up the heading of the protocol with the given [`name`].
pub(crate) fn heading(given: &str) -> Option<&'static Heading> {
    protocols::headings().iter().find(|heading| name(heading) == given)
}

/// Returns whether `given` names a file of pseudocode.
pub(crate) fn is_file(given: &str) -> bool {
    Path::new(given).extension().is_some_and(|it| it.eq_ignore_ascii_case("algo"))
}

fn read(file: &str) -> Result<Arc<Protocol>, CliError> {
    let text = crate::import::read_text(Path::new(file), MAX_FILE)?;
    let located =
        |Error { line, column, message, remedy }| format!("{file}:{line}:{column}: {message}; {remedy}");
    algorithm::read(&text).map_err(located).map_err(CliError::Refused)
}

/// Checks that the algorithm of `run`, if it has one, has every rule that the run strikes out.
pub(crate) fn check_strikes(protocol: &Protocol, run: &RunSpec) -> Result<(), CliError> {
    let is_unknown = |id: &String| protocol.safeguards().iter().all(|it| it.id != id.as_str());
    match run.struck().into_iter().find(is_unknown).filter(|_| run.algorithm().is_some()) {
        Some(id) => Err(CliError::Refused(format!(
            "--dial: the text has no rule {id:?}; `lightcone list FILE` prints the ids of its rules"
        ))),
        None => Ok(()),
    }
}

/// Loads the protocol with the given [`name`], or the algorithm in the given file. Returns `None` for any other name.
pub(crate) fn find(given: Option<&str>) -> Result<Option<Arc<Protocol>>, CliError> {
    if let Some(file) = given.filter(|it| is_file(it)) {
        return read(file).map(Some);
    }
    given.and_then(heading).map(|heading| protocols::load(heading.id)).transpose().map_err(CliError::Refused)
}
