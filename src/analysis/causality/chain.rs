//! Finds a shortest causal chain, which shows why one event happened before another. Must not depend on any
//! clock.

use lightcone_engine::base::EventId;
use lightcone_engine::sim::Trace;

use super::Causality;

/// The marker for an event that the search has not reached.
const NONE: u32 = u32::MAX;

/// Returns a causal chain from `first` to `second` with the fewest events, if there is one.
///
/// Searches breadth-first backward from `second`, visiting only the causal future of `first`. Among equally
/// short chains, it prefers the one that stays longest on the last node, which is easiest to read.
pub(super) fn shortest(
    causality: &Causality,
    trace: &Trace,
    first: EventId,
    second: EventId,
) -> Option<Vec<EventId>> {
    if first == second {
        return Some(vec![first]);
    }
    if !causality.before(first, second) {
        return None;
    }
    // Every event of the chain has an ID between those of its ends. `leads_to` holds each one's successor.
    let place = |event: EventId| event.index() - first.index();
    let mut leads_to = vec![NONE; place(second) + 1];
    let mut reached = vec![second];
    while leads_to[0] == NONE {
        let mut causes = Vec::new();
        for &event in &reached {
            for cause in trace.causes(event).filter(|&cause| cause == first || causality.before(first, cause))
            {
                if leads_to[place(cause)] == NONE {
                    leads_to[place(cause)] = event.0;
                    causes.push(cause);
                }
            }
        }
        reached = causes;
    }
    let next = |event: &EventId| (*event != second).then(|| EventId(leads_to[place(*event)]));
    Some(std::iter::successors(Some(first), next).collect())
}
