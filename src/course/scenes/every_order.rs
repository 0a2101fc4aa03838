//! Claims that are proved by searching all interleavings of events. A lesson step offers the search with the
//! key `search`.

use lightcone_engine::sim::Trace;

pub use super::extras::every_order::{EveryOrder, IsBroken, Notes};
use super::{Claim, Scene, entry, find};

/// Returns the scene's exhaustive search definition, if it has one.
pub fn of(scene: &Scene) -> Option<&'static EveryOrder> {
    entry(scene.id)?.every_order
}

/// Explains what went wrong in a counterexample found by the search, if the scene provides an explanation.
pub fn explain(scene: &Scene, trace: &Trace) -> Option<String> {
    (entry(scene.id)?.counterexample)(trace)
}

impl EveryOrder {
    /// Returns the claim that this search checks.
    pub fn claim(&self) -> Option<&'static Claim> {
        find(self.scene)?.claim(self.claim)
    }
}
