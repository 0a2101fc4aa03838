//! Compares two runs, classifying each event as identical in both, similar, or unique to one.
//!
//! # The idea
//! Runs are compared by causality, not by time. An event is the *same* in both if it is the same action of
//! the same node, and all its causes are the same too. These events form a consistent cut of either run: the
//! part before the runs diverge. A later event may still be *alike*: the same action with a different past,
//! such as a message that is sent slightly later. An event with no counterpart is *unique*.
//!
//! Two actions match if they have the same kind and label and, for messages, the same sender, receiver and
//! sequence number. Times and clock readings are ignored. Nodes are matched by name.
//! For runs that share a time axis, [`Comparison::in_time`] matches by time instead of by sequence number.
//!
//! Must not depend on how the runs were produced or how they are shown.

mod acts;
mod task;

pub use task::ComparisonTask;

use lightcone_engine::base::EventId;
use lightcone_engine::sim::Trace;

use self::acts::Matching;
use crate::Frontier;

/// Whether an event has an identical, a similar or no counterpart in another run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Standing {
    /// The other run has an event with the same action and the same causal past. Holds that event's ID.
    Same(EventId),
    /// The other run has an event with the same action but a different causal past. Holds that event's ID.
    Alike(EventId),
    /// The event has no counterpart in the other run.
    #[default]
    Unique,
}

impl Standing {
    /// Returns the matching event of the other run, whatever its causal past.
    pub fn counterpart(self) -> Option<EventId> {
        match self {
            Self::Same(event) | Self::Alike(event) => Some(event),
            Self::Unique => None,
        }
    }
}

/// An event-by-event comparison of two runs, called left and right.
#[derive(Clone, Debug)]
pub struct Comparison {
    left: Vec<Standing>,
    right: Vec<Standing>,
    /// For each node of the left run, the number of its leading events that are identical in both runs.
    common: Vec<u32>,
    same: usize,
    alike: usize,
    first: Divergence,
}

/// The point at which two runs diverge: each run's first event without an identical counterpart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Divergence {
    /// The first differing event of the left run, or `None` if it has none.
    pub left: Option<EventId>,
    /// The first differing event of the right run, or `None` if it has none.
    pub right: Option<EventId>,
}

impl Comparison {
    /// Compares two traces up to their current positions. [`ComparisonTask`] does this incrementally.
    pub fn of(left: &Trace, right: &Trace) -> Self {
        ComparisonTask::new(left, right).complete(left, right)
    }

    /// Compares two traces like [`Self::of`], but matches only actions that happen within an
    /// [`INSTANT`](crate::dots::INSTANT) of each other. Sequence numbers are ignored, so an extra message does not
    /// affect the later ones on its channel.
    pub fn in_time(left: &Trace, right: &Trace) -> Self {
        ComparisonTask::matching(left, right, Matching::Time).complete(left, right)
    }

    fn new(left: &Trace, right: &Trace) -> Self {
        Self {
            left: vec![Standing::Unique; left.len()],
            right: vec![Standing::Unique; right.len()],
            common: vec![0; left.nodes()],
            same: 0,
            alike: 0,
            first: Divergence { left: None, right: None },
        }
    }

    /// Returns how an event of the left run is matched in the right run.
    pub fn left(&self, event: EventId) -> Standing {
        self.left.get(event.index()).copied().unwrap_or_default()
    }

    /// Returns how an event of the right run is matched in the left run.
    pub fn right(&self, event: EventId) -> Standing {
        self.right.get(event.index()).copied().unwrap_or_default()
    }

    /// Returns the events that are identical in both runs. The result is a cut of the left run, that is, a
    /// prefix of each node's events.
    pub fn common(&self, causality: &crate::Causality) -> Frontier {
        Frontier::new(causality, &self.common)
    }

    /// Returns where the runs diverge, or `None` if they are identical.
    pub fn divergence(&self) -> Option<Divergence> {
        let Divergence { left, right } = self.first;
        (left.is_some() || right.is_some()).then_some(self.first)
    }

    /// Returns each run's first event for which `differs` is true. Its arguments are the run (0 for the left
    /// one), the event and its standing. It is not called for a run's later events.
    pub fn first_difference(&self, differs: &dyn Fn(usize, EventId, Standing) -> bool) -> Divergence {
        let first = |run: usize, all: &[Standing]| {
            (0..all.len() as u32).map(EventId).find(|event| differs(run, *event, all[event.index()]))
        };
        Divergence { left: first(0, &self.left), right: first(1, &self.right) }
    }

    /// Counts the events that differ between the runs. Returns
    /// `[only in the left run, only in the right run, in both but with different causal pasts]`.
    pub fn counts(&self) -> [usize; 3] {
        let in_both = self.same + self.alike;
        [self.left.len() - in_both, self.right.len() - in_both, self.alike]
    }

    /// Iterates over the events of the left run that have no counterpart in the right.
    pub fn only_left(&self) -> impl Iterator<Item = EventId> + '_ {
        unique(&self.left)
    }

    /// Iterates over the events of the right run that have no counterpart in the left.
    pub fn only_right(&self) -> impl Iterator<Item = EventId> + '_ {
        unique(&self.right)
    }

    /// Returns whether event `one` of the left run and event `other` of the right run have identical direct
    /// causes.
    fn have_same_causes(&self, (left, one): (&Trace, EventId), (right, other): (&Trace, EventId)) -> bool {
        let is_there = |cause: EventId| match self.left(cause) {
            Standing::Same(there) => right.causes(other).any(|expected| expected == there),
            Standing::Alike(_) | Standing::Unique => false,
        };
        // The matching is one-to-one, so inclusion and equal counts imply equal sets.
        left.causes(one).count() == right.causes(other).count() && left.causes(one).all(is_there)
    }
}

fn unique(all: &[Standing]) -> impl Iterator<Item = EventId> + '_ {
    let is_unique = |(_, standing): &(usize, &Standing)| **standing == Standing::Unique;
    all.iter().enumerate().filter(is_unique).map(|(at, _)| EventId(at as u32))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Causality, test_traces};
    use lightcone_engine::sim::EventKind;

    fn compared(left: &str, right: &str) -> (Trace, Trace, Comparison) {
        let (left, right) = (test_traces::trace(3, &[], left), test_traces::trace(3, &[], right));
        let comparison = Comparison::of(&left, &right);
        (left, right, comparison)
    }

    #[test]
    fn runs_that_differ_only_in_delays_are_identical() {
        let (left, _, comparison) = compared("0 a>b, 20 b>c", "0 a>b 17, 20 b>c 25");
        assert_eq!(comparison.divergence(), None);
        assert!(left.events().all(|event| comparison.left(event) == Standing::Same(event)));
        let causality = Causality::of(&left);
        assert_eq!(comparison.common(&causality).events(), left.len());
    }

    #[test]
    fn comparison_in_time_notices_a_delay_and_ignores_sequence_numbers() {
        let [left, right] =
            ["0 a>b, 20 a>b, 40 b>c", "20 a>b, 40 b>c 25"].map(|run| test_traces::trace(3, &[], run));
        let comparison = Comparison::in_time(&left, &right);
        // The left run's first message, which is its first two events, does not count.
        let first = comparison.first_difference(&|run, event, standing| {
            (run == 1 || event.index() >= 2) && standing == Standing::Unique
        });
        assert_eq!(first, Divergence { left: Some(EventId(5)), right: Some(EventId(3)) });
    }

    #[test]
    fn lost_message_marks_only_causally_dependent_events_as_changed() {
        // In the right run, the message to b is lost. b still sends, but with a smaller past. c's local event
        // is unaffected.
        let (left, right, comparison) = compared("0 a>b, 5 c, 20 b>c", "0 a>b lost, 5 c, 20 b>c");
        let [sent, own, received, told, heard] = [0, 1, 2, 3, 4].map(EventId);
        assert_eq!(left.kind(received), EventKind::Receive);
        assert_eq!(comparison.left(sent), Standing::Same(sent));
        assert_eq!(comparison.left(own), Standing::Same(own));
        assert_eq!(comparison.left(received), Standing::Unique);
        assert_eq!(
            [comparison.left(told), comparison.left(heard)],
            [2, 3].map(|at| Standing::Alike(EventId(at)))
        );
        assert_eq!(comparison.right(EventId(2)), Standing::Alike(told));
        assert_eq!(comparison.only_left().collect::<Vec<_>>(), [received]);
        assert_eq!(comparison.only_right().count(), 0);
        let apart = Divergence { left: Some(received), right: Some(EventId(2)) };
        assert_eq!((comparison.divergence(), right.len()), (Some(apart), 4));
    }

    #[test]
    fn events_shared_by_two_runs_form_a_consistent_cut() {
        let (left, _, comparison) =
            compared("0 a>b, 1 b>c, 12 b>a, 30 c>a", "0 a>b, 1 b>c lost, 12 b>a, 30 c>a");
        let causality = Causality::of(&left);
        let common = comparison.common(&causality);
        assert!(common.is_consistent(&causality));
        let is_same = |event: EventId| matches!(comparison.left(event), Standing::Same(_));
        assert!(left.events().all(|event| is_same(event) == common.contains(&left, event)));
    }
}
