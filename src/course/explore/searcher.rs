//! A common interface to all counterexample searches, used by the page and by `lightcone search`.
//!
//! A scene is searched exhaustively if its catalogue entry has an `every_order` claim, or by two-node
//! conversations if it has a plan for that. Sandbox programs are run under random faults.

mod conversations;
mod cuts;
pub mod jobs;
pub mod mend;
mod mixture;
pub mod random_faults;
pub mod schedule;
pub(crate) mod submission;
pub mod survived;
mod threads;
mod treason;

use lightcone_engine::sim::BadSetting;

use super::every_order::{self, Found, Searching};
use crate::scenes::every_order::EveryOrder;
use crate::scenes::sandbox::Coverage;
use crate::scenes::{self, Claim, RunSpec, Scene};
use conversations::ConversationSearch;
use random_faults::{RandomFaults, TURNS};

/// A search that runs incrementally, so that its caller can report progress or cancel it.
pub trait Searcher {
    /// Returns the number of states visited so far.
    fn states(&self) -> usize;

    /// Returns the number of states at which the search gives up.
    fn cap(&self) -> usize;

    /// Describes the search's other limits as a phrase to follow "no counterexample", such as
    /// `with 3 servers and 4 terms`. May be empty.
    fn bounds(&self) -> String;

    /// Returns the handlers that have run so far, or `None` unless a learner's program is searched.
    fn coverage(&self) -> Option<Coverage> {
        None
    }

    /// Expands `states` more states. Returns the result, or `None` if the search has not finished.
    fn advance(&mut self, states: usize) -> Option<Searched>;
}

/// The result of a counterexample search.
#[derive(Clone, Debug)]
pub enum Searched {
    /// The search found a run that violates a claim.
    Counterexample {
        /// The run that violates the claim.
        run: Box<RunSpec>,
        /// The violated claim.
        claim: &'static Claim,
        /// The number of engine steps (turns) until the violation.
        turns: usize,
        /// How many of [`DRAWN`](every_order::DRAWN) random interleavings violate the claim. `None` if the
        /// search was not exhaustive, in which case a shorter counterexample may exist.
        drawn: Option<usize>,
    },
    /// Every interleaving within the search's limits was explored, and none violates a claim.
    Proven,
    /// No counterexample was found, but the search was incomplete. The string gives the reason, and is empty
    /// if the state limit was reached.
    NoneFound(String),
}

/// Returns whether [`start`] can search the scene for a counterexample.
pub fn is_searchable(scene: &Scene) -> bool {
    scene.is_searchable()
}

/// Starts a counterexample search with the scene and settings of `run`. Returns `None` if the scene cannot be
/// searched.
///
/// # Errors
/// Fails if a setting is not valid for the scene, or selects programs that the search cannot check.
pub fn start(run: &RunSpec) -> Result<Option<Box<dyn Searcher>>, BadSetting> {
    let Some(entry) = scenes::entry(run.scene.id) else { return Ok(None) };
    match (entry.every_order, entry.conversations) {
        (Some(claim), _) => Ok(Some(Box::new(Exhaustive { claim, searching: Searching::new(claim, run)? }))),
        (None, Some(plan)) => Ok(Some(Box::new(ConversationSearch::new(plan, run)?))),
        (None, None) if run.program().is_some() => Ok(Some(Box::new(RandomFaults::new(run, TURNS, None)))),
        (None, None) => Ok(None),
    }
}

/// The exhaustive search over all interleavings, adapted to the `Searcher` interface.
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
