//! Searches a trace for events with the same causal structure as a small drawn pattern.
//!
//! # What a match is
//! A pattern's lanes are variables. A match maps each lane to a distinct node, each event to an event on that
//! node, and each message to a distinct message between the corresponding nodes, so that:
//! - Sends and receives map to those of the matched message, and a lost message maps to a lost one.
//! - Happened-before among the matched events is exactly that of the pattern, including which events
//!   are concurrent. Other events may lie in between.
//! - If a pattern event other than a receive has a text, the matched label contains it, ignoring case.
//! - A local pattern event matches any event on its node. Other kinds must be equal.
//!
//! Logs often put a receive and the following send, or several messages, on one line. So a lane's receives
//! and the sends after them may all match one event.
//!
//! One match is reported for each event that can be the pattern's first. Must not depend on how a pattern is
//! drawn.
//!
//! # Sources
//! Beschastnikh, Liu, Xing, Wang, Brun and Ernst 2020, "Visualizing Distributed System Executions", describes
//! ShiViz's structured search. That matches only the messages, whereas here concurrency is part of the
//! pattern.

mod hunt;

use std::fmt;

use lightcone_engine::base::{EventId, MessageId};
use lightcone_engine::sim::{EventKind, MessageState, Trace};
use lightcone_words::say;

use crate::{Causality, Relation};
use hunt::PatternSearch;

/// The maximum number of events in a pattern. A multicast counts once per message.
const MAX_ROLES: usize = 16;

/// The maximum number of lanes (nodes) in a pattern.
const MAX_LANES: usize = 8;

/// The maximum number of candidate events to try before the search gives up.
const MAX_STEPS: u64 = 20_000_000;

/// A small causal structure of events and messages to search for in a trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pattern {
    lanes: usize,
    roles: Vec<Role>,
    /// The pattern's messages, as `(sender's lane, receiver's lane, is lost)`.
    messages: Vec<(usize, usize, bool)>,
    /// The required causal relation between each pair of pattern elements (roles). `None` if both are parts
    /// of the same pattern event.
    relations: Vec<Vec<Option<Relation>>>,
    /// The order in which the search matches the pattern's elements (roles). It starts with element 0, and
    /// then prefers elements connected to those already matched.
    order: Vec<usize>,
}

/// One element of a pattern, to be matched by a trace event. A pattern event that sends or receives several
/// messages has one element per message.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Role {
    lane: usize,
    what: EventMatcher,
    /// The text that the matched event's label must contain, in lower case.
    text: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum EventMatcher {
    Any,
    Kind(EventKind),
    Send(usize),
    Receive(usize),
}

/// The error for an unusable pattern. Its message says how to fix the pattern.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadPattern(String);

impl fmt::Display for BadPattern {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for BadPattern {}

/// The matches of a pattern.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Matches {
    /// Each match as `(first event, all events)`, sorted by first event.
    found: Vec<(EventId, Vec<EventId>)>,
    is_cut_off: bool,
}

impl Matches {
    /// Iterates over the first event of each match, in trace order.
    pub fn first_events(&self) -> impl Iterator<Item = EventId> + '_ {
        self.found.iter().map(|(first, _)| *first)
    }

    /// Returns the events of the match that starts at `first`, in pattern order. An event that matches
    /// several pattern elements is repeated.
    pub fn events(&self, first: EventId) -> Option<&[EventId]> {
        let index = self.found.binary_search_by_key(&first, |(first, _)| *first).ok()?;
        Some(&self.found[index].1)
    }

    /// Returns whether the search hit its step limit, so that there may be more matches.
    pub fn is_cut_off(&self) -> bool {
        self.is_cut_off
    }
}

impl Pattern {
    /// Builds a pattern from a small trace.
    ///
    /// # Errors
    /// Fails if the trace has no events, or too many events or nodes.
    pub fn of(shape: &Trace) -> Result<Self, BadPattern> {
        let messages = shape.message_ids().map(|message| {
            let is_lost = shape.state(message) == MessageState::Lost;
            (shape.sender(message).index(), shape.receiver(message).index(), is_lost)
        });
        let mut parts: Vec<(EventId, EventMatcher)> = Vec::new();
        for event in shape.events() {
            let whats = parts_of(shape, event);
            parts.extend(whats.into_iter().map(|what| (event, what)));
        }
        if parts.is_empty() || parts.len() > MAX_ROLES || shape.nodes() > MAX_LANES {
            return Err(BadPattern(say!(
                "shape.size",
                roles_most = MAX_ROLES,
                lanes_most = MAX_LANES,
                events = parts.len(),
                lanes = shape.nodes()
            )));
        }
        let causality = Causality::of(shape);
        let relation = |a: EventId, b: EventId| (a != b).then(|| causality.relation(a, b));
        let row = |a: &(EventId, EventMatcher)| parts.iter().map(|b| relation(a.0, b.0)).collect();
        let role = |(event, what): &(EventId, EventMatcher)| Role {
            lane: shape.node(*event).index(),
            what: *what,
            // Ignore a receive's label: in the pattern it repeats the send's, but in a log it may differ.
            text: if matches!(what, EventMatcher::Receive(_)) {
                String::new()
            } else {
                shape.label(*event).to_lowercase()
            },
        };
        let mut pattern = Self {
            lanes: shape.nodes(),
            messages: messages.collect(),
            relations: parts.iter().map(row).collect(),
            roles: parts.iter().map(role).collect(),
            order: Vec::new(),
        };
        pattern.order = pattern.order();
        Ok(pattern)
    }

    /// Finds the matches in a trace.
    pub fn find(&self, trace: &Trace, causality: &Causality) -> Matches {
        PatternSearch::new(self, trace, causality).run(MAX_STEPS)
    }

    /// Chooses the order in which to match the pattern's elements (roles). The best next element is the other
    /// end of a message already matched. Second best is an element on a node already matched.
    fn order(&self) -> Vec<usize> {
        let mut order = vec![0];
        while order.len() < self.roles.len() {
            let rest = || (0..self.roles.len()).filter(|role| !order.contains(role));
            let message = |role: &usize| match self.roles[*role].what {
                EventMatcher::Send(message) | EventMatcher::Receive(message) => Some(message),
                EventMatcher::Any | EventMatcher::Kind(_) => None,
            };
            let is_end = |role: &usize| {
                message(role).is_some_and(|own| order.iter().any(|known| message(known) == Some(own)))
            };
            let has_lane =
                |role: &usize| order.iter().any(|known| self.roles[*known].lane == self.roles[*role].lane);
            let next = rest().find(is_end).or_else(|| rest().find(has_lane)).or_else(|| rest().next());
            order.extend(next);
        }
        order
    }

    /// Returns whether a single trace event may match both pattern elements `first` and `second`. `first`
    /// must be the earlier one in the pattern.
    fn may_share(&self, first: usize, second: usize) -> bool {
        let (a, b) = (&self.roles[first], &self.roles[second]);
        a.lane == b.lane
            && matches!(
                (a.what, b.what),
                (EventMatcher::Receive(_), EventMatcher::Receive(_) | EventMatcher::Send(_))
                    | (EventMatcher::Send(_), EventMatcher::Send(_))
            )
    }

    /// Returns whether two trace events with the given causal `relation` can match the pattern elements
    /// `one` and `other`.
    fn fits(&self, one: usize, other: usize, relation: Relation) -> bool {
        match self.relations[one][other] {
            None => true,
            Some(Relation::Before) if relation == Relation::Same => self.may_share(one, other),
            Some(Relation::After) if relation == Relation::Same => self.may_share(other, one),
            Some(wanted) => wanted == relation,
        }
    }
}

/// Returns the pattern elements for an event: one per message that it receives or sends, or a single one if
/// there is none.
fn parts_of(trace: &Trace, event: EventId) -> Vec<EventMatcher> {
    let received = trace.message(event).filter(|_| trace.kind(event) == EventKind::Receive);
    let received = received
        .into_iter()
        .chain(trace.more_received(event))
        .map(|message| EventMatcher::Receive(message.index()));
    let sent = trace.message_ids().filter(|message| trace.sent(*message) == Some(event));
    let mut parts: Vec<EventMatcher> =
        received.chain(sent.map(|message: MessageId| EventMatcher::Send(message.index()))).collect();
    if parts.is_empty() {
        parts.push(match trace.kind(event) {
            EventKind::Local => EventMatcher::Any,
            kind => EventMatcher::Kind(kind),
        });
    }
    parts
}
