//! Classifies each remote call by its result at the caller and by how often the function ran.
//!
//! Must not depend on the causes of these outcomes.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_programs::callee::ran_for;
use lightcone_programs::caller::{CALL, GAVE_UP, RETURNED};

use super::{CALLERS, REMOTE};

/// The outcome of a remote call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outcome {
    /// The call returned, and the function ran once.
    Returned,
    /// The call has neither returned nor timed out.
    Hung,
    /// The function ran more than once for this call.
    Doubled,
    /// The caller gave up, and cannot tell whether the function ran.
    Unknown,
}

/// A remote call and its outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RemoteCall {
    /// The node that made the call.
    pub caller: NodeId,
    /// The 1-based number of this call among its caller's calls.
    pub call: u32,
    /// The number of times that the function ran for this call.
    pub runs: usize,
    /// The outcome of the call.
    pub outcome: Outcome,
}

/// Returns all remote calls with their outcomes, in the order in which they started.
pub fn outcomes(trace: &Trace) -> Vec<RemoteCall> {
    let count = |node: NodeId, word: &str, number: u32| {
        let is_it = |&event: &_| {
            trace.node(event) == node
                && trace.label_word(event) == word
                && trace.label_number(event) == Some(number)
        };
        trace.events().filter(is_it).count()
    };
    let mut calls: Vec<RemoteCall> = Vec::new();
    for event in trace.events() {
        let caller = trace.node(event);
        let is_call = trace.kind(event) == EventKind::Send && trace.label_word(event) == CALL;
        let Some(call) = trace.label_number(event).filter(|_| is_call && CALLERS.contains(&caller)) else {
            continue;
        };
        if calls.iter().any(|known| (known.caller, known.call) == (caller, call)) {
            continue;
        }
        let runs = count(REMOTE, &ran_for(call), caller.0.into());
        let outcome = if runs > 1 {
            Outcome::Doubled
        } else if count(caller, RETURNED, call) > 0 {
            Outcome::Returned
        } else if count(caller, GAVE_UP, call) > 0 {
            Outcome::Unknown
        } else {
            Outcome::Hung
        };
        calls.push(RemoteCall { caller, call, runs, outcome });
    }
    calls
}
