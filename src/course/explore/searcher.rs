//! One interface for every search for a counterexample, which the page's button and `lightcone search` share.
//!
//! A scene is searched in every order if its entry has an `every_order` claim, or by conversations if it has a plan for that.
//! The sandbox is searched by runs under random faults.

mod conversations;
mod cuts;
#[doc(hidden)]
pub mod jobs;
#[doc(hidden)]
pub mod mend;
mod mixture;
#[doc(hidden)]
pub mod random_faults;
#[doc(hidden)]
pub mod schedule;
pub(crate) mod submission;
#[doc(hidden)]
pub mod survived;
mod threads;
mod treason;

use lightcone_engine::sim::BadSetting;

use super::every_order::{self, Found, Searching};
use crate::scenes::every_order::EveryOrder;
use crate::scenes::{self, Claim, RunSpec, Scene};
use conversations::ByConversations;
use random_faults::{RandomFaults, TURNS};

/// A search that advances in slices, so that its caller can report progress and stop it.
pub trait Searcher {
    /// How many different states it has seen.
    fn states(&self) -> usize;

    /// The number of states at which it gives up.
    fn cap(&self) -> usize;

    /// What else bounds it, as words to follow "no counterexample": `with 3 servers and 4 terms`. May be empty.
    fn bounds(&self) -> String;

    /// Expands this many more states; `None` if that did not end the search.
    fn advance(&mut self, states: usize) -> Option<Searched>;
}

/// The result of a search.
#[derive(Clone, Debug)]
pub enum Searched {
    /// A run that breaks a claim.
    Counterexample {
        /// The run.
        run: Box<RunSpec>,
        /// The claim that it breaks.
        claim: &'static Claim,
        /// After how many turns.
        turns: usize,
        /// After a search of every order, which finds the shortest run: how many of
        /// [`DRAWN`](every_order::DRAWN) random orders break the claim. `None` after a search that skips
        /// orders, whose run is only the shortest found.
        drawn: Option<usize>,
    },
    /// Every order within the bounds was tried, and none breaks a claim.
    Proven,
    /// No counterexample was found, which proves nothing. The sentence says why; it is empty if the cap was reached.
    NoneFound(String),
}

/// Whether [`start`] can search the scene.
pub fn is_searchable(scene: &Scene) -> bool {
    scene.is_searchable()
}

/// Starts a search of a run's scene at the run's dials; `None` if the scene cannot be searched.
///
/// # Errors
/// When a setting does not fit the scene.
pub fn start(run: &RunSpec) -> Result<Option<Box<dyn Searcher>>, BadSetting> {
    let Some(entry) = scenes::entry(run.scene.id) else { return Ok(None) };
    match (entry.every_order, entry.conversations) {
        (Some(claim), _) => Ok(Some(Box::new(Exhaustive { claim, searching: Searching::new(claim, run)? }))),
        (None, Some(plan)) => Ok(Some(Box::new(ByConversations::new(plan, run)?))),
        (None, None) if run.program().is_some() => Ok(Some(Box::new(RandomFaults::new(run, TURNS, None)))),
        (None, None) => Ok(None),
    }
}

/// The search of every order.
struct Exhaustive {
    claim: &'static EveryOrder,
    searching: Searching,
}

impl Searcher for Exhaustive {
    fn states(&self) -> usize {
        self.searching.states()
    }

    fn cap(&self) -> usize {
        every_order::MAX
    }

    fn bounds(&self) -> String {
        self.claim.within.to_owned()
    }

    fn advance(&mut self, states: usize) -> Option<Searched> {
        Some(match self.searching.advance(states)? {
            Found::Nothing => Searched::Proven,
            Found::Unproven(why) => Searched::NoneFound(why.to_owned()),
            Found::Broken { run: Err(why), .. } => Searched::NoneFound(why),
            Found::Broken { run: Ok(run), steps, drawn } => Searched::Counterexample {
                run,
                claim: self.claim.claim().expect("a scene has the claim that it searches"),
                turns: steps,
                drawn: Some(drawn),
            },
        })
    }
}
