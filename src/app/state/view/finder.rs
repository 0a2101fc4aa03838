//! The state of the event search.

use std::cell::OnceCell;

use lightcone_analysis::search::Query;
use lightcone_analysis::{Matches, Pattern, Shapes};

/// The current search query and its cached results.
#[derive(Debug, Default)]
pub(crate) struct Finder {
    pub(crate) text: String,
    pub(crate) query: Query,
    pub(crate) problem: Option<String>,
    pub(crate) shapes: OnceCell<Shapes>,
    /// The pattern that the user drew, if that is the current query.
    pub(crate) drawn: Option<Pattern>,
    pub(crate) matches: OnceCell<Matches>,
}

impl Finder {
    /// Clears the cached search results after the run has changed.
    pub(crate) fn forget(&mut self) {
        self.shapes.take();
        self.matches.take();
    }
}
