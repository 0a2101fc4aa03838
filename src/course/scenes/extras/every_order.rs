//! The definition of a claim that is proved by searching all interleavings of events.

use std::sync::Arc;

use lightcone_engine::base::{NodeId, map_of};
use lightcone_engine::sim::{BadSetting, IsolatedNode, Settings, Tape, WrongProgram};
use lightcone_words::say;

use crate::scenes::RunSpec;

/// A function that updates a search's history variable, a `u32` that records facts about the path to the
/// current state. It takes the previous value and the current node states.
pub type Notes = fn(u32, &[Arc<IsolatedNode>]) -> Result<u32, WrongProgram>;

/// A function that returns whether a claim is violated, given the node states and the history variable.
pub type IsBroken = fn(&[Arc<IsolatedNode>], u32) -> Result<bool, WrongProgram>;

/// A claim to check over all interleavings of events, with the faults and timeouts that the search may
/// inject.
#[derive(Debug)]
pub struct EveryOrder {
    /// The ID of the scene to search.
    pub scene: &'static str,
    /// The ID of the claim to check. A run violates it exactly when `is_broken` is true for the run's nodes.
    pub claim: &'static str,
    /// Dial values that the search fixes, as `(name, value)` pairs, so that nothing depends on timing or
    /// clocks. The search must cover the dials' other values, or `within` must exclude them.
    pub sets: &'static [(&'static str, &'static str)],
    /// Dial values that select the only protocol that the search can check. It refuses any other value, because
    /// replacing that would prove the claim for a different protocol.
    pub needs: &'static [(&'static str, &'static str)],
    /// The maximum number of lost messages.
    pub losses: u8,
    /// The maximum number of crashes, each followed by a restart.
    pub crashes: u8,
    /// Returns whether the node's timers may fire in its current state. Suppressing timers bounds the search,
    /// as described by `within`.
    pub loses_patience: fn(&IsolatedNode) -> Result<bool, WrongProgram>,
    /// The text that tells the user which limits the search had, since no search is unlimited. It is shown
    /// after the success message "Invariant, for every order of events".
    pub within: &'static str,
    /// Updates a history variable at each step, for claims that depend on the path as well as the node
    /// states. The variable starts at 0.
    pub notes: Option<Notes>,
    /// The invariant's check.
    pub is_broken: IsBroken,
}

impl EveryOrder {
    /// Derives the run to search from the learner's run, `dials`. The learner's parameter values are kept,
    /// unless `self.sets` overrides them. All faults are disabled, because the search controls the network
    /// itself.
    ///
    /// # Errors
    /// Fails if a setting is invalid for the scene, or selects programs that the search cannot check.
    pub fn run(&self, dials: &RunSpec) -> Result<RunSpec, BadSetting> {
        let mut run = dials.clone();
        run.tape = Tape::default();
        let assume = map_of(lightcone_faults::ALL.iter().map(|fault| (fault.id.to_owned(), true)));
        run.set(Settings { assume, dials: dials.settings().dials.clone() })?;
        let run = run.with_dials(self.sets)?;
        if self.can_check(&run) {
            return Ok(run);
        }
        let is_to_blame = |name: &&String| {
            let (mut other, mut settings) = (run.clone(), run.settings().clone());
            settings.dials.remove(*name);
            other.set(settings).is_ok() && other.with_dials(self.sets).is_ok_and(|it| self.can_check(&it))
        };
        let scene = self.scene;
        Err(BadSetting(match run.settings().dials.keys().find(is_to_blame) {
            Some(name) => say!("refused.unsearchable-dial", scene, name),
            None => say!("refused.unsearchable-dials", scene),
        }))
    }

    /// Returns whether `run` has the needed dial values, and programs that the invariant can read.
    fn can_check(&self, run: &RunSpec) -> bool {
        let setup = run.setup();
        let nodes = NodeId::first(setup.nodes.len()).map(|id| Arc::new(IsolatedNode::new(&setup, id)));
        let needed = run.clone().with_dials(self.needs);
        needed.is_ok_and(|it| it.all_settings() == run.all_settings())
            && (self.is_broken)(&Vec::from_iter(nodes), 0).is_ok()
    }
}
