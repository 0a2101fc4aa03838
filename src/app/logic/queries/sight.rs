//! Determines which events the current observer can see, and counts them within causal cones.
//!
//! An observer knows a prefix of each lane, so one count per lane describes almost all of its knowledge. The
//! exceptions are crashes, pauses and wall-clock steps, which no program is notified of: see
//! [`lightcone_engine::sim::EventKind::is_noticed`]. Must not depend on where the events are shown.

use lightcone_analysis::{Causality, Cone};
use lightcone_diagram::is_left_out;
use lightcone_engine::base::{EventId, MessageId, NodeId};
use lightcone_engine::sim::Trace;

use crate::Model;
use crate::logic::lab::dots;
use crate::state::view::{Sight, ViewAs};

/// The current observer and the events visible to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Eyes {
    view_as: ViewAs,
    /// The observer knows the first `limits[i]` events of node `i`. Empty for the outside observer, who knows
    /// every event.
    limits: Vec<u32>,
}

impl Eyes {
    /// Returns the observer of the model's current view.
    pub fn of(model: &Model) -> Self {
        Self::over(model.view.view_as, model.trace(), model.causality())
    }

    /// Creates the observer `view_as` for the given run.
    pub(super) fn over(view_as: ViewAs, trace: &Trace, causality: &Causality) -> Self {
        let none = || vec![0; trace.nodes()];
        let limits = match view_as {
            ViewAs::Outside => Vec::new(),
            ViewAs::Node(own, Sight::Saw) => {
                let mut limits = none();
                // A node added by a fault does not exist if the run has been rewound to before that fault.
                if let Some(limit) = limits.get_mut(own.index()) {
                    *limit = trace.last_of(own).map_or(0, |last| trace.own_count(last));
                }
                limits
            }
            ViewAs::Node(own, Sight::CouldKnow) => {
                trace.last_of(own).map_or_else(none, |last| causality.vector(last))
            }
        };
        Self { view_as, limits }
    }

    /// Returns whether this is the all-seeing outside observer.
    pub fn are_outside(&self) -> bool {
        self.view_as == ViewAs::Outside
    }

    /// Returns whether the observer can see the internal state of `node`, as only that node and the outside
    /// observer can.
    pub fn see_into(&self, node: NodeId) -> bool {
        match self.view_as {
            ViewAs::Outside => true,
            ViewAs::Node(own, _) => own == node,
        }
    }

    /// Returns whether the observer can see `event`. Events that have not happened yet are never visible.
    pub fn see(&self, model: &Model, event: EventId) -> bool {
        self.sees(model.trace(), event)
    }

    /// Returns whether the observer can see `event` in `trace`, which must be the run that it was created
    /// for.
    pub(super) fn sees(&self, trace: &Trace, event: EventId) -> bool {
        event.index() < trace.len()
            && (self.are_outside() || self.is_in_known_prefix(trace, event) && trace.kind(event).is_noticed())
    }

    /// Returns whether the observing node's knowledge extends as far as `event` in the history of that
    /// event's node.
    fn is_in_known_prefix(&self, trace: &Trace, event: EventId) -> bool {
        trace.own_count(event) <= self.limits[trace.node(event).index()]
    }

    /// Returns the events that are hidden from the observing node only because no program can notice them,
    /// such as pauses.
    fn unnoticed<'a>(&'a self, trace: &'a Trace) -> impl Iterator<Item = EventId> + 'a {
        let events = trace.events().take(if self.are_outside() { 0 } else { trace.len() });
        events.filter(|&event| !trace.kind(event).is_noticed() && self.is_in_known_prefix(trace, event))
    }

    /// Returns whether the observer knows of `message`, having seen its send or an arrival.
    pub fn know(&self, model: &Model, message: MessageId) -> bool {
        let trace = model.trace();
        let sees = |event| self.see(model, event);
        self.are_outside()
            || trace.sent(message).is_some_and(sees)
            || trace.arrivals(message).into_iter().any(sees)
    }

    /// Returns the number of events that the observer can see.
    pub fn count(&self, model: &Model) -> usize {
        if self.are_outside() {
            return model.trace().len();
        }
        let reached: usize = self.limits.iter().map(|n| *n as usize).sum();
        reached - self.unnoticed(model.trace()).count()
    }

    /// Counts the visible events that are in the causal past of `event`, in its future, and concurrent with
    /// it. In a protocol or a drawing, counts the diagram's dots instead, unless the event is hidden. In a lesson,
    /// counts only the events that the step shows.
    pub fn cones(&self, model: &Model, event: EventId) -> (usize, usize, usize) {
        if let Some(dots) = dots::of(model)
            && let Some(dot) = dots.get(event)
        {
            return dots.count(dot, &|other| self.see(model, other));
        }
        let (trace, hidden, (past, future)) =
            (model.trace(), dots::hidden_by_lesson(model), dots::cones(model, event));
        if !hidden.is_empty() {
            let is_shown =
                |it: &EventId| *it != event && self.see(model, *it) && !is_left_out(trace, hidden, *it);
            let shown = Vec::from_iter(trace.events().filter(is_shown));
            let count = |cone: &Cone| shown.iter().filter(|it| cone.contains(trace, **it)).count();
            return (count(&past), count(&future), shown.len() - count(&past) - count(&future));
        }
        let count = |cone: Cone| -> usize {
            if self.are_outside() {
                return cone.count();
            }
            let known = cone.lanes().iter().zip(&self.limits);
            let reached: usize =
                known.map(|(lane, limit)| lane.end.min(limit + 1).saturating_sub(lane.start) as usize).sum();
            reached
                - self.unnoticed(model.trace()).filter(|&other| cone.contains(model.trace(), other)).count()
        };
        let (past, future) = (count(past), count(future));
        (past, future, self.count(model).saturating_sub(past + future + 1))
    }
}

/// Returns the events visible to the current observer, in order.
pub fn visible_events(model: &Model) -> impl DoubleEndedIterator<Item = EventId> + '_ {
    let eyes = Eyes::of(model);
    model.trace().events().filter(move |event| eyes.see(model, *event))
}

/// Returns for each node whether its lane is shown, or `None` if all are.
fn shown_lanes(model: &Model) -> Option<Vec<bool>> {
    let trace = model.trace();
    let (lanes, look) = (model.view.drawn_lanes(), model.view.drawn_look());
    if lanes.is_empty() && look.talks_with.is_none() {
        return None;
    }
    let mut is_shown = vec![lanes.is_empty(); trace.nodes()];
    // A link may list a lane for a node that a fault has not added yet.
    for lane in lanes.iter().filter(|lane| lane.index() < trace.nodes()) {
        is_shown[lane.index()] = true;
    }
    if let Some(one) = look.talks_with.filter(|one| one.index() < trace.nodes()) {
        let mut talks = vec![false; trace.nodes()];
        for message in trace.message_ids() {
            let (from, to) = (trace.sender(message), trace.receiver(message));
            talks[to.index()] |= from == one;
            talks[from.index()] |= to == one;
        }
        is_shown.iter_mut().zip(talks).for_each(|(is_shown, talks)| *is_shown &= talks);
        is_shown[one.index()] = true;
    }
    Some(is_shown)
}

/// Returns the events of the event table in order: those visible to the observer whose lanes are shown.
pub fn listed_events(model: &Model) -> impl DoubleEndedIterator<Item = EventId> + '_ {
    let shown = shown_lanes(model);
    let has_lane =
        move |event: &EventId| shown.as_ref().is_none_or(|shown| shown[model.trace().node(*event).index()]);
    visible_events(model).filter(has_lane)
}

/// Returns the number of rows in the event table.
pub fn listed_count(model: &Model) -> usize {
    let Some(shown) = shown_lanes(model) else { return visible_count(model) };
    let eyes = Eyes::of(model);
    let known = |node: NodeId| match eyes.limits.get(node.index()) {
        Some(limit) => *limit,
        None => model.trace().last_of(node).map_or(0, |last| model.trace().own_count(last)),
    };
    let nodes = NodeId::first(shown.len()).zip(&shown).filter(|(_, is_shown)| **is_shown);
    let reached: usize = nodes.map(|(node, _)| known(node) as usize).sum();
    let trace = model.trace();
    reached - eyes.unnoticed(trace).filter(|&event| shown[trace.node(event).index()]).count()
}

/// Returns the number of events visible to the current observer.
pub fn visible_count(model: &Model) -> usize {
    Eyes::of(model).count(model)
}

/// Returns whether `event` is visible to the current observer.
pub fn is_visible(model: &Model, event: EventId) -> bool {
    Eyes::of(model).see(model, event)
}
