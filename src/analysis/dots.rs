//! Happened-before and logical timestamps among the dots of a diagram that hides some events.
//!
//! A *dot* stands for the visible events of one node in one turn: at most one receive, followed by whatever the
//! node does and sends. A crash, pause, resume or clock step is a dot of its own. A dot takes the maximum of
//! its lane's previous dot and its incoming arrow, adds one, and gives the result to all its outgoing arrows.
//! Hidden messages carry nothing, so a reader can compute every timestamp from the picture.

use std::collections::VecDeque;

use lightcone_engine::base::{Duration, EventId, NodeId, TrueTime};
use lightcone_engine::sim::{EventKind, Trace};

use crate::{Cone, Relation};

/// Dots that are closer in time than this count as simultaneous, since no time axis separates them.
pub const INSTANT: Duration = Duration(20_000);

/// Returns whether two times are less than an [`INSTANT`] apart.
pub const fn is_same_instant(one: TrueTime, other: TrueTime) -> bool {
    one.0.abs_diff(other.0) < INSTANT.0
}

/// The visible events of one node in one turn.
#[derive(Clone, Debug)]
pub struct Dot {
    /// The node on whose lane the dot lies.
    pub node: NodeId,
    /// The first visible event, which represents the dot.
    pub first: EventId,
    /// The last visible event.
    pub last: EventId,
    /// The index of the previous dot on the same lane, if any.
    pub previous: Option<usize>,
    /// The index of the dot at which the incoming arrow starts, if any.
    pub sender: Option<usize>,
    /// The Lamport timestamp.
    pub lamport: u64,
    /// The vector timestamp, indexed by node.
    pub vector: Vec<u32>,
    /// The number of dots in the longest chain that leads to this one within an [`INSTANT`] at each step.
    pub depth: u32,
}

impl Dot {
    /// Returns the dot's one-based position on its lane.
    pub fn number(&self) -> u32 {
        self.vector[self.node.index()]
    }

    /// Returns the causal relation of this dot to `other`.
    pub fn relation(&self, other: &Self) -> Relation {
        if self.first == other.first {
            Relation::Same
        } else if self.number() <= other.vector[self.node.index()] {
            Relation::Before
        } else if other.number() <= self.vector[other.node.index()] {
            Relation::After
        } else {
            Relation::Concurrent
        }
    }

    /// Returns whether this dot happens within an [`INSTANT`] after the earlier dot `cause`.
    pub fn is_simultaneous(&self, trace: &Trace, cause: &Self) -> bool {
        trace.at(self.first).since(trace.at(cause.first)) < INSTANT
    }

    fn causes(&self) -> impl Iterator<Item = usize> + use<> {
        self.previous.into_iter().chain(self.sender)
    }

    /// Returns whether `event`, the next visible one on this dot's lane, belongs to this dot.
    fn continues_with(&self, trace: &Trace, event: EventId) -> bool {
        let kind = trace.kind(event);
        kind.is_noticed()
            && !matches!(kind, EventKind::Receive | EventKind::Restart)
            && trace.kind(self.first).is_noticed()
            && trace.at(self.first) == trace.at(event)
            && trace.turn_of(self.first) == trace.turn_of(event)
    }
}

/// The dots of a trace, up to its current position.
#[derive(Clone, Debug)]
pub struct Dots {
    all: Vec<Dot>,
    /// The index of each event's dot, or `None` for a hidden event.
    of_event: Vec<Option<usize>>,
}

impl Dots {
    /// Groups the events that `is_shown` accepts into dots, and computes their timestamps.
    pub fn of(trace: &Trace, is_shown: &dyn Fn(EventId) -> bool) -> Self {
        let mut dots = Self { all: Vec::new(), of_event: vec![None; trace.len()] };
        let mut latest: Vec<Option<usize>> = vec![None; trace.nodes()];
        for event in trace.events().filter(|event| is_shown(*event)) {
            let lane = trace.node(event).index();
            match latest[lane] {
                Some(index) if dots.all[index].continues_with(trace, event) => dots.all[index].last = event,
                previous => {
                    latest[lane] = Some(dots.all.len());
                    dots.push(trace, event, previous);
                }
            }
            dots.of_event[event.index()] = latest[lane];
        }
        dots
    }

    fn push(&mut self, trace: &Trace, event: EventId, previous: Option<usize>) {
        let mut dot = Dot {
            node: trace.node(event),
            first: event,
            last: event,
            previous,
            sender: trace.cause_elsewhere(event).and_then(|sent| self.index(sent)),
            lamport: 0,
            vector: vec![0; trace.nodes()],
            depth: 0,
        };
        for index in dot.causes() {
            let cause = &self.all[index];
            dot.lamport = dot.lamport.max(cause.lamport);
            for (own, known) in dot.vector.iter_mut().zip(&cause.vector) {
                *own = (*own).max(*known);
            }
            if dot.is_simultaneous(trace, cause) {
                dot.depth = dot.depth.max(cause.depth + 1);
            }
        }
        dot.lamport += 1;
        dot.vector[dot.node.index()] += 1;
        self.all.push(dot);
    }

    /// Returns all dots, in the order of their first events.
    pub fn all(&self) -> &[Dot] {
        &self.all
    }

    /// Returns the index of the dot of `event`, or `None` if the event is hidden or has not happened.
    pub fn index(&self, event: EventId) -> Option<usize> {
        *self.of_event.get(event.index())?
    }

    /// Returns the dot of `event`, or `None` if the event is hidden or has not happened.
    pub fn get(&self, event: EventId) -> Option<&Dot> {
        self.index(event).map(|index| &self.all[index])
    }

    /// Returns whether any event has no dot.
    pub fn hides_events(&self) -> bool {
        self.of_event.contains(&None)
    }

    /// Returns the causal relation of the dot of `first` to that of `second`, if both have one.
    pub fn relation(&self, first: EventId, second: EventId) -> Option<Relation> {
        Some(self.get(first)?.relation(self.get(second)?))
    }

    /// Returns the causal past and future of `dot`. They include the hidden events between their dots.
    pub fn cones(&self, trace: &Trace, dot: &Dot) -> (Cone, Cone) {
        let (mut past, mut future) = (vec![0..0; trace.nodes()], vec![0..0; trace.nodes()]);
        for other in &self.all {
            let lane = other.node.index();
            let end = trace.own_count(other.last) + 1;
            match other.relation(dot) {
                Relation::Before => past[lane] = 1..end,
                Relation::After if future[lane].is_empty() => {
                    future[lane] = trace.own_count(other.first)..end;
                }
                Relation::After => future[lane].end = end,
                Relation::Same => past[lane] = 1..trace.own_count(other.first),
                Relation::Concurrent => {}
            }
        }
        (Cone::of_lanes(past), Cone::of_lanes(future))
    }

    /// Counts the dots before `dot`, after it and concurrent with it, among those whose first event
    /// `is_counted` accepts.
    pub fn count(&self, dot: &Dot, is_counted: &dyn Fn(EventId) -> bool) -> (usize, usize, usize) {
        let (mut past, mut future, mut concurrent) = (0, 0, 0);
        for other in self.all.iter().filter(|other| is_counted(other.first)) {
            match other.relation(dot) {
                Relation::Before => past += 1,
                Relation::After => future += 1,
                Relation::Concurrent => concurrent += 1,
                Relation::Same => {}
            }
        }
        (past, future, concurrent)
    }

    /// Returns a shortest chain of dots between those of two events, as their first events in causal order.
    /// Returns `None` if there is no chain.
    pub fn chain(&self, one: EventId, other: EventId) -> Option<Vec<EventId>> {
        let (one, other) = (self.index(one)?, self.index(other)?);
        let (start, end) = (one.min(other), one.max(other));
        // Search backwards, and record the next dot on the way to the end.
        let mut next = vec![None; end + 1];
        let mut queue = VecDeque::from([end]);
        while let Some(index) = queue.pop_front() {
            if index == start {
                let chain = std::iter::successors(Some(start), |index| next[*index]);
                return Some(chain.map(|index| self.all[index].first).collect());
            }
            for cause in self.all[index].causes() {
                if cause >= start && next[cause].is_none() {
                    next[cause] = Some(index);
                    queue.push_back(cause);
                }
            }
        }
        None
    }
}
