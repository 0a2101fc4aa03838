//! The definition of a scene's conversation search, which explores whole message exchanges (*conversations*)
//! instead of single deliveries.

use lightcone_engine::sim::{BadSetting, IsolatedNode};

use crate::scenes::RunSpec;

/// Checks the nodes' states, and returns the ID of a violated claim, if any.
pub(crate) type Invariants = fn(&[&IsolatedNode]) -> Option<&'static str>;

/// Limits on the timeouts, commands and faults that a search may inject.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Bounds {
    /// Returns whether the node's earliest timer may fire in its current state.
    pub may_time_out: fn(&IsolatedNode) -> bool,
    /// The name of the command that the search gives to nodes. The commands are numbered from 1.
    pub order: &'static str,
    /// Returns whether the search may give the node a command in its current state.
    pub takes_order: fn(&IsolatedNode) -> bool,
    /// The maximum number of commands given to nodes.
    pub orders: u8,
    /// The maximum number of crashes. Each is immediately followed by a restart.
    pub restarts: u8,
    /// The maximum number of messages delayed beyond the end of the exchange in which they were sent.
    pub delays: u8,
    /// Whether all nodes start in the same state, so that nodes which have not acted yet are interchangeable.
    pub is_symmetric: bool,
}

/// The configuration of a search that explores whole message exchanges instead of single deliveries.
#[derive(Debug)]
pub(crate) struct ConversationPlan {
    /// Derives the run to search from the learner's run.
    pub run: fn(&RunSpec) -> Result<RunSpec, BadSetting>,
    /// The bounds of each stage of the search, in the order in which the stages run.
    pub stages: &'static [Bounds],
    /// The maximum number of states to visit across all stages.
    pub max_states: usize,
    /// A description of the search's bounds, shown after the words "no counterexample".
    pub within: &'static str,
    /// The invariant check. If it returns a claim's ID, any run that reaches those node states violates that
    /// claim.
    pub invariants: Invariants,
}
