//! The definition of a claim that is proven by searching every order of events.

use std::sync::Arc;

use lightcone_engine::base::map_of;
use lightcone_engine::sim::{BadSetting, IsolatedNode, Settings, Tape};

use crate::scenes::RunSpec;

/// What is noted of the way so far, made from what was noted before and from what the nodes are like now.
pub type Notes = fn(u32, &[Arc<IsolatedNode>]) -> u32;

/// A claim, and what may happen while it is searched for an order that breaks it.
#[derive(Debug)]
pub struct EveryOrder {
    /// The scene, by its id.
    pub scene: &'static str,
    /// The scene's claim, by its id. It is broken in a run exactly where `is_broken` says so of its nodes.
    pub claim: &'static str,
    /// Where these of the scene's dials stand, so that nothing is left to a time or a clock.
    pub sets: &'static [(&'static str, &'static str)],
    /// How many messages may be lost.
    pub losses: u8,
    /// How often a node may crash and start again.
    pub crashes: u8,
    /// Whether the timers of a node may run out where it is like this. What is held back bounds the search: see `within`.
    pub loses_patience: fn(&IsolatedNode) -> bool,
    /// What bounds the search, as it stands behind "Invariant, for every order of events". Every search has bounds.
    pub within: &'static str,
    /// What the claim needs to know of the way to where the nodes are like this, besides what they know themselves: a number made
    /// from the one of the step before. It is 0 at first.
    pub notes: Option<Notes>,
    /// Whether the claim is broken where the nodes are like this and that was noted.
    pub is_broken: fn(&[Arc<IsolatedNode>], u32) -> bool,
}

impl EveryOrder {
    /// The run whose programs are searched, with the learner's dials but for those that the search needs. Every assumption is
    /// held: what the network may do is the search's own.
    ///
    /// # Errors
    /// When a setting does not fit the scene.
    pub fn run(&self, dials: &RunSpec) -> Result<RunSpec, BadSetting> {
        let mut run = dials.clone();
        run.tape = Tape::default();
        let assume = map_of(lightcone_faults::ALL.iter().map(|fault| (fault.id.to_owned(), true)));
        run.set(Settings { assume, dials: dials.settings().dials.clone() })?;
        run.with_dials(self.sets)
    }
}
