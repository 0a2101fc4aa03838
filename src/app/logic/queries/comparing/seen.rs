//! Determines which events of two runs differ, and how, from one observer's point of view.
//!
//! The outside observer compares causal pasts. A node in its own view has only its local history: its events,
//! their payloads and its clock readings. Until those histories diverge it sees no difference, whatever
//! happens elsewhere. Must not depend on how differences are shown.

use lightcone_analysis::{Comparison, Standing};
use lightcone_diagram::Differs;
use lightcone_diagram::words::{event_name, what_happened};
use lightcone_engine::base::{EventId, NodeId, Sort, TrueTime};
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_words::say;

use super::super::sight::Eyes;
use super::super::words::reading;
use super::{DifferenceRow, Side};
use crate::Model;
use crate::state::view::{Sight, ViewAs};

/// Maximum number of differences to list.
const MAX_ROWS: usize = 200;

/// The way in which an event differs from its counterpart in the other run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum EventDifference {
    /// The event has no counterpart in the other run.
    Only,
    /// The counterpart event has a different causal past.
    Past(EventId),
    /// The matching event in the other run, whose ID is given, has a different payload.
    Words(EventId),
    /// The matching event in the other run, whose ID is given, happens at a different local clock time.
    Reading(EventId),
}

/// A comparison of two runs, limited to what the current observer can see.
pub(super) struct ObservedComparison<'a> {
    model: &'a Model,
    pub(super) here: (&'a Trace, Eyes),
    pub(super) there: (&'a Trace, Eyes),
    comparison: &'a Comparison,
    /// The name of the other run.
    pub(super) name: &'a str,
    /// A comparison of what one node observed in each run. `None` unless the view is limited to that node's
    /// observations.
    own: Option<NodeHistories>,
}

/// A comparison of one node's local histories in two runs.
struct NodeHistories {
    nodes: [NodeId; 2],
    /// The length of the common prefix of the events that the node observed in the two runs.
    common_events: usize,
    /// Where the node's identical observations end in each run, as a count of the node's events.
    same: [u32; 2],
    /// Whether the node observed exactly the same events in both runs.
    is_all: bool,
}

impl<'a> ObservedComparison<'a> {
    /// Compares the current run with the compared run at the given index.
    pub(super) fn of(model: &'a Model, index: usize) -> Option<Self> {
        let (other, comparison) = (model.others().get(index)?, model.comparison(index)?);
        let there = model.other_view(index).map_or(ViewAs::Outside, |view| view.view_as);
        let own = match (model.view.view_as, there) {
            (ViewAs::Node(here, Sight::Saw), ViewAs::Node(there, _)) => {
                Some(NodeHistories::of([(model.trace(), here), (other.trace(), there)]))
            }
            _ => None,
        };
        Some(Self {
            model,
            here: (model.trace(), Eyes::of(model)),
            there: (other.trace(), Eyes::over(there, other.trace(), other.causality())),
            comparison,
            name: other.name(),
            own,
        })
    }

    /// Returns the observing node, if the view shows only what one node saw.
    pub(super) fn own(&self) -> Option<NodeId> {
        self.own.as_ref().map(|own| own.nodes[0])
    }

    /// Returns the node whose perspective is shown, if the two runs look identical to it.
    pub(super) fn indistinguishable_to(&self) -> Option<NodeId> {
        self.own.as_ref().filter(|own| own.is_all).map(|own| own.nodes[0])
    }

    /// Returns how many events the observing node saw before it could tell the two runs apart. Returns 0
    /// unless the view is limited to one node's observations.
    pub(super) fn common_events(&self) -> usize {
        self.own.as_ref().map_or(0, |own| own.common_events)
    }

    fn side(&self, side: Side) -> &(&'a Trace, Eyes) {
        match side {
            Side::Here => &self.here,
            Side::There => &self.there,
        }
    }

    /// Returns how `event` differs from the other run, or `None` if it does not.
    pub(super) fn unlike(&self, side: Side, event: EventId) -> Option<EventDifference> {
        let standing = match side {
            Side::Here => self.comparison.left(event),
            Side::There => self.comparison.right(event),
        };
        let Some(own) = &self.own else {
            return match standing {
                Standing::Unique => Some(EventDifference::Only),
                Standing::Alike(other) => Some(EventDifference::Past(other)),
                Standing::Same(_) => None,
            };
        };
        let (trace, index) = (self.side(side).0, usize::from(side == Side::There));
        let is_told = trace.own_count(event) <= own.same[index];
        if is_told || trace.node(event) != own.nodes[index] || !trace.kind(event).is_noticed() {
            return None;
        }
        let (Standing::Same(other) | Standing::Alike(other)) = standing else {
            return Some(EventDifference::Only);
        };
        let [one, another] = [(trace, event), (self.side(side.other()).0, other)];
        if payload_of(one) != payload_of(another) {
            Some(EventDifference::Words(other))
        } else if readings(one) != readings(another) {
            Some(EventDifference::Reading(other))
        } else {
            None
        }
    }

    /// Returns a diagram label and description of how `event` differs between the runs, or `None` if it does
    /// not. Set `are_two` if exactly two runs are compared, which changes the wording.
    pub(super) fn differs(&self, side: Side, event: EventId, are_two: bool) -> Option<Differs> {
        let unlike = self.unlike(side, event)?;
        let label = match (unlike, side) {
            (EventDifference::Only, Side::There) if !are_two => Some(say!("seen.not-in-this-run")),
            (EventDifference::Only, _) => Some(say!("seen.only-here")),
            _ => None,
        };
        Some(Differs { label, says: self.how(side, event, unlike) })
    }

    fn how(&self, side: Side, event: EventId, unlike: EventDifference) -> String {
        let (elsewhere, trace) = match side {
            Side::Here => (say!("seen.in", name = self.name), self.there.0),
            Side::There => (say!("seen.in-this-run").to_owned(), self.here.0),
        };
        match (unlike, side) {
            (EventDifference::Only, Side::Here) => say!("seen.only-in-this-run").to_owned(),
            (EventDifference::Only, Side::There) => say!("seen.only-in", name = self.name),
            (EventDifference::Past(other), _) => {
                say!("seen.it-is-with-another", elsewhere, other = event_name(trace, other))
            }
            (EventDifference::Words(other), _) => {
                say!("seen.it-is-with-other", elsewhere, other = event_name(trace, other))
            }
            (EventDifference::Reading(other), _) => {
                let own = self.side(side).0.wall(event).0;
                let read = |wall: i64| reading(self.model, wall);
                say!("seen.at-by-its-clock", own = read(own), elsewhere, other = read(trace.wall(other).0))
            }
        }
    }

    /// Returns the visible events of one run that differ from the other, each with its kind of difference.
    fn differences(&self, side: Side) -> impl Iterator<Item = (EventId, EventDifference)> + '_ {
        let (trace, eyes) = self.side(side);
        // Events before the divergence are identical, and a node sees only its own events.
        let (own, from) = match &self.own {
            Some(own) => (events_of(trace, own.nodes[usize::from(side == Side::There)]), trace.len()),
            None => (Vec::new(), self.apart(side).map_or(trace.len(), EventId::index)),
        };
        let events = own.into_iter().chain(trace.events_from(from));
        let seen = events.filter(move |event| eyes.sees(trace, *event));
        seen.filter_map(move |event| Some((event, self.unlike(side, event)?)))
    }

    /// Returns the event in the run `side` at which the two runs diverge, even if the current view hides it.
    fn apart(&self, side: Side) -> Option<EventId> {
        let apart = self.comparison.divergence()?;
        match side {
            Side::Here => apart.left,
            Side::There => apart.right,
        }
    }

    /// Returns the first visible event of one run that differs from the other.
    pub(super) fn first(&self, side: Side) -> Option<EventId> {
        self.differences(side).next().map(|(event, _)| event)
    }

    /// Returns the earliest differences in time order, and the total count of each kind.
    pub(super) fn rows(&self) -> (Vec<DifferenceRow>, [usize; 3]) {
        let mut counts = [0; 3];
        let mut found: Vec<(TrueTime, Side, EventId, EventDifference)> = Vec::new();
        let are_counted = self.own.is_none() && self.here.1.are_outside();
        for side in [Side::Here, Side::There] {
            let trace = self.side(side).0;
            let mut listed = 0;
            for (event, unlike) in self.differences(side) {
                match unlike {
                    EventDifference::Only => counts[usize::from(side == Side::There)] += 1,
                    // An event that occurs in both runs is one difference, listed with the current run.
                    _ if side == Side::There => continue,
                    _ => counts[2] += 1,
                }
                listed += 1;
                if listed <= MAX_ROWS {
                    found.push((trace.at(event), side, event, unlike));
                } else if are_counted {
                    break;
                }
            }
        }
        if are_counted {
            counts = self.comparison.counts();
        }
        found.order_by_key(|(at, side, event, _)| (*at, *side, *event));
        let row = |(_, side, event, unlike): (TrueTime, Side, EventId, EventDifference)| {
            let trace = self.side(side).0;
            let what = format!("{} {}", event_name(trace, event), what_happened(trace, event));
            DifferenceRow { side, event, what, how: self.how(side, event, unlike) }
        };
        (found.into_iter().take(MAX_ROWS).map(row).collect(), counts)
    }
}

/// Returns the events of `node` in order.
fn events_of(trace: &Trace, node: NodeId) -> Vec<EventId> {
    let mut events: Vec<EventId> =
        std::iter::successors(trace.last_of(node), |&event| trace.previous(event)).collect();
    events.reverse();
    events
}

impl NodeHistories {
    /// Compares a node's histories in two runs, event by event.
    fn of(runs: [(&Trace, NodeId); 2]) -> Self {
        let noticed = |(trace, node): (&Trace, NodeId)| -> Vec<EventId> {
            events_of(trace, node).into_iter().filter(|event| trace.kind(*event).is_noticed()).collect()
        };
        let [here, there] = runs.map(noticed);
        let is_same = |pair: &(&EventId, &EventId)| {
            let (one, other) = ((runs[0].0, *pair.0), (runs[1].0, *pair.1));
            acts(one) == acts(other)
                && payload_of(one) == payload_of(other)
                && readings(one) == readings(other)
        };
        let common_events = here.iter().zip(&there).take_while(is_same).count();
        let count = |(trace, _): (&Trace, NodeId), all: &[EventId]| {
            common_events.checked_sub(1).map_or(0, |last| trace.own_count(all[last]))
        };
        let same = [count(runs[0], &here), count(runs[1], &there)];
        Self {
            nodes: runs.map(|run| run.1),
            common_events,
            same,
            is_all: common_events == here.len() && common_events == there.len(),
        }
    }
}

impl Side {
    const fn other(self) -> Self {
        match self {
            Self::Here => Self::There,
            Self::There => Self::Here,
        }
    }
}

/// Returns an event's kind, label and peer node, for comparison across runs.
fn acts((trace, event): (&Trace, EventId)) -> (EventKind, String, Option<String>) {
    let partner = trace.message(event).map(|message| match trace.kind(event) {
        EventKind::Receive => trace.shown_name(trace.sender(message)).to_owned(),
        _ => trace.shown_name(trace.receiver(message)).to_owned(),
    });
    (trace.kind(event), trace.label(event), partner)
}

/// Returns the payload that an event sent or received.
fn payload_of((trace, event): (&Trace, EventId)) -> &[u8] {
    match (trace.message(event), trace.kind(event)) {
        (None, _) => &[],
        (Some(_), EventKind::Receive) => trace.received_payload(event).unwrap_or_default(),
        (Some(message), _) => trace.payload(message),
    }
}

/// Returns the node's wall-clock and monotonic clock readings at an event.
fn readings((trace, event): (&Trace, EventId)) -> (i64, i64) {
    (trace.wall(event).0, trace.monotonic(event).0 as i64)
}
