//! Determines which events an observer knows about, and the causal relation of each to the selected event.
//!
//! On each lane, an event's past is a prefix and its future is a suffix, so each needs only one number per
//! lane (Mattern 1989, "Virtual time and global states of distributed systems"). Must not depend on the
//! lanes' positions.

use lightcone_analysis::dots::Dots;
use lightcone_analysis::{Cone, Relation, partial};
use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::Trace;

use crate::look::is_left_out;
use crate::source::Source;
use crate::theme::Tone;
use crate::view::{Sight, View, ViewAs};

/// Returns the colour of an event marker, given its causal relation to the selected event (`None` if nothing
/// is selected).
pub(super) const fn tone(relation: Option<Relation>) -> Tone {
    match relation {
        None | Some(Relation::Concurrent) => Tone::Concurrent,
        Some(Relation::Same) => Tone::Selected,
        Some(Relation::Before) => Tone::Past,
        Some(Relation::After) => Tone::Future,
    }
}

/// The causal past and future of the selected event.
#[derive(Clone, Debug)]
pub(crate) struct SelectionCones {
    /// The selected event, or the first event of the selected dot.
    event: EventId,
    /// The selected event, or the last event of the selected dot.
    last: EventId,
    past: Cone,
    future: Cone,
}

impl SelectionCones {
    /// Returns the cones of `event`, among `dots` if given. An event without a dot then has none. They
    /// do not follow the messages that a lesson hides, so that every order has a visible path.
    pub(super) fn of(source: &Source<'_>, view: &View, dots: Option<&Dots>, event: EventId) -> Option<Self> {
        let Some(dots) = dots else {
            let is_shown = |received| !is_left_out(source.trace, &view.without, received);
            let (past, future) = match view.hidden_by_lesson() {
                [] => (source.causality.past(event), source.causality.future(event)),
                _ => partial::shown_cones(source.trace, event, &is_shown),
            };
            return Some(Self { event, last: event, past, future });
        };
        let dot = dots.get(event)?;
        let (past, future) = dots.cones(source.trace, dot);
        Some(Self { event: dot.first, last: dot.last, past, future })
    }

    /// Returns the number of a node's events that happened before the selected event, including that event
    /// itself.
    pub(crate) fn past(&self, trace: &Trace, node: NodeId) -> usize {
        let before = self.past.lane(node).end.saturating_sub(1) as usize;
        before + usize::from(trace.node(self.event) == node)
    }

    /// Returns the index of a node's first event that is the selected event or in its causal future, if any.
    pub(crate) fn future(&self, trace: &Trace, node: NodeId) -> Option<usize> {
        if trace.node(self.event) == node {
            return Some(trace.own_count(self.event) as usize - 1);
        }
        let after = self.future.lane(node);
        (!after.is_empty()).then(|| after.start as usize - 1)
    }

    /// Returns the causal relation of `event` to the selected event.
    pub(super) fn relation(&self, trace: &Trace, event: EventId) -> Relation {
        if (self.event..=self.last).contains(&event) && trace.node(event) == trace.node(self.event) {
            Relation::Same
        } else if self.past.contains(trace, event) {
            Relation::Before
        } else if self.future.contains(trace, event) {
            Relation::After
        } else {
            Relation::Concurrent
        }
    }

    /// Counts the events known to the observer that are before, after and concurrent with the selected event,
    /// in that order.
    pub(super) fn counts(&self, sight: &KnownEvents) -> (usize, usize, usize) {
        let count = |cone: &Cone| -> usize {
            let known = cone.lanes().iter().zip(&sight.limits);
            known
                .map(|(lane, limit)| (lane.end as usize).min(limit + 1).saturating_sub(lane.start as usize))
                .sum()
        };
        let (past, future) = (count(&self.past), count(&self.future));
        (past, future, sight.limits.iter().sum::<usize>().saturating_sub(past + future + 1))
    }
}

/// The events that an observer knows about, stored as a prefix length for each lane.
#[derive(Clone, Debug)]
pub(crate) struct KnownEvents {
    limits: Vec<usize>,
    is_outside: bool,
}

impl KnownEvents {
    pub(crate) fn of(source: &Source<'_>, view_as: ViewAs) -> Self {
        let trace = source.trace;
        let lane = |node: NodeId| source.index.lane(trace, node).len();
        let limits = match view_as {
            ViewAs::Outside => NodeId::first(trace.nodes()).map(lane).collect(),
            ViewAs::Node(own, Sight::Saw) => {
                NodeId::first(trace.nodes()).map(|node| if node == own { lane(node) } else { 0 }).collect()
            }
            ViewAs::Node(own, Sight::CouldKnow) => match trace.last_of(own) {
                Some(last) => source.causality.vector(last).into_iter().map(|count| count as usize).collect(),
                None => vec![0; trace.nodes()],
            },
        };
        Self { limits, is_outside: view_as == ViewAs::Outside }
    }

    pub(super) fn limit(&self, node: NodeId) -> usize {
        self.limits[node.index()]
    }

    pub(crate) fn sees(&self, trace: &Trace, event: EventId) -> bool {
        if self.is_outside {
            return event.index() < trace.len();
        }
        trace.own_count(event) as usize <= self.limits[trace.node(event).index()]
    }
}
