//! Parses lesson files. Adds the figure notation and the search, which are not available to `lightcone-course`.

use lightcone_course::explore::searcher::{self, Searched};
use lightcone_course::lesson::{BadLesson, Lesson};
use lightcone_course::scenes::{Claim, RunSpec};
use lightcone_engine::sim::Trace;
use lightcone_formats::notation::{self, Figure, Mistake};

/// Parses a lesson file, which may have any name.
///
/// # Errors
/// Returns the first error, with its line and a suggested fix.
pub fn read(name: &str, text: &str) -> Result<Lesson, BadLesson> {
    Lesson::read(name, text, &|text| trace_of(notation::read(text)))
}

/// Runs the scene's search to completion on this thread. Returns a counterexample and the claim that it
/// violates, if one is found.
pub(crate) fn counterexample(run: &RunSpec) -> Option<(Box<RunSpec>, &'static Claim)> {
    match searcher::start(run).ok()??.advance(usize::MAX)? {
        Searched::Counterexample { run, claim, .. } => Some((run, claim)),
        Searched::Proven | Searched::NoneFound(_) => None,
    }
}

/// Converts the figure parser's result to the form that the lesson parser expects.
///
/// # Errors
/// Returns the line of the first error, and one message that lists all errors.
pub fn trace_of(read: Result<Figure, Vec<Mistake>>) -> Result<Trace, (usize, String)> {
    let joined = |all: Vec<Mistake>| {
        let (first, others) = all.split_first()?;
        let add = |text, it: &Mistake| format!("{text}. Line {} of the figure: {}", it.line, it.says);
        Some((first.line as usize, others.iter().fold(first.says.clone(), add)))
    };
    read.map(|figure| figure.trace).map_err(|all| joined(all).unwrap_or_default())
}
