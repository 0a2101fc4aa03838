//! The backtracking search that assigns trace events to a pattern's roles.
//!
//! The other end of a matched message is looked up directly, and on a lane only the events between a role's
//! neighbours are tried, so most branches end immediately. A step limit bounds the rest. Must not depend on
//! where a pattern came from.

use lightcone_engine::base::{EventId, MessageId, NodeId, Sort};
use lightcone_engine::sim::{EventKind, MessageState, Trace};

use super::{EventMatcher, Matches, Pattern, Role};
use crate::Causality;

/// The state of a backtracking search for a pattern.
pub(super) struct PatternSearch<'a> {
    pattern: &'a Pattern,
    trace: &'a Trace,
    causality: &'a Causality,
    /// The `(send event, message)` pairs of the trace, sorted by event.
    sent: Vec<(EventId, MessageId)>,
    nodes: Vec<Option<NodeId>>,
    events: Vec<Option<EventId>>,
    messages: Vec<Option<MessageId>>,
    steps: u64,
}

/// A trace event that might match a pattern element. If the element is a send or receive, the pair also holds
/// the message.
type Candidate = (EventId, Option<MessageId>);

impl<'a> PatternSearch<'a> {
    pub(super) fn new(pattern: &'a Pattern, trace: &'a Trace, causality: &'a Causality) -> Self {
        let mut sent: Vec<(EventId, MessageId)> =
            trace.message_ids().filter_map(|message| Some((trace.sent(message)?, message))).collect();
        sent.order();
        Self {
            nodes: vec![None; pattern.lanes],
            events: vec![None; pattern.roles.len()],
            messages: vec![None; pattern.messages.len()],
            pattern,
            trace,
            causality,
            sent,
            steps: 0,
        }
    }

    /// Finds the pattern's matches by trying to start one at every event of the trace. Gives up after
    /// `max_steps` steps.
    pub(super) fn run(mut self, max_steps: u64) -> Matches {
        let mut matches = Matches::default();
        self.steps = max_steps;
        for event in self.trace.events() {
            let candidates = self.by_message(event, &self.pattern.roles[0]);
            if candidates.into_iter().any(|candidate| self.take(0, candidate)) {
                matches.found.push((event, self.events.iter().copied().flatten().collect()));
                self.clear();
            }
            if self.steps == 0 {
                matches.is_cut_off = true;
                break;
            }
        }
        matches
    }

    fn clear(&mut self) {
        self.nodes.fill(None);
        self.events.fill(None);
        self.messages.fill(None);
    }

    /// Assigns `candidate` to the `index`th pattern element in search order, then recursively matches the
    /// rest. Returns whether that succeeded. On failure, the assignments are undone.
    fn take(&mut self, index: usize, candidate: Candidate) -> bool {
        self.steps = self.steps.saturating_sub(1);
        let pattern = self.pattern;
        let role = pattern.order[index];
        let Role { lane, what, .. } = &pattern.roles[role];
        let (event, message) = candidate;
        let before = (self.nodes.clone(), self.messages.clone());
        let fits = self.steps > 0
            && self.bind_lane(*lane, self.trace.node(event))
            && self.bind_message(*what, message)
            && self.matches_role(role, event);
        if fits {
            self.events[role] = Some(event);
            if self.advance(index + 1) {
                return true;
            }
            self.events[role] = None;
        }
        (self.nodes, self.messages) = before;
        false
    }

    fn advance(&mut self, index: usize) -> bool {
        match self.pattern.order.get(index) {
            None => true,
            Some(&role) => self.candidates(role).into_iter().any(|candidate| self.take(index, candidate)),
        }
    }

    /// Binds a pattern lane to `node`. Returns `false` if either is already bound to something else.
    fn bind_lane(&mut self, lane: usize, node: NodeId) -> bool {
        match self.nodes[lane] {
            Some(known) => known == node,
            None if self.nodes.contains(&Some(node)) => false,
            None => {
                self.nodes[lane] = Some(node);
                true
            }
        }
    }

    /// Binds the pattern message in `what` to the trace's `message`, and likewise binds its sender and
    /// receiver. Returns `false` on a conflict.
    fn bind_message(&mut self, what: EventMatcher, message: Option<MessageId>) -> bool {
        let (EventMatcher::Send(own) | EventMatcher::Receive(own), Some(message)) = (what, message) else {
            return !matches!(what, EventMatcher::Send(_) | EventMatcher::Receive(_));
        };
        if self.messages[own].is_some() {
            return self.messages[own] == Some(message);
        }
        let (from, to, is_lost) = self.pattern.messages[own];
        let is_free = !self.messages.contains(&Some(message));
        let fits = is_free
            && (!is_lost || self.trace.state(message) == MessageState::Lost)
            && self.bind_lane(from, self.trace.sender(message))
            && self.bind_lane(to, self.trace.receiver(message));
        if fits {
            self.messages[own] = Some(message);
        }
        fits
    }

    /// Returns whether `event` can match the pattern element `role`. It needs the right kind and label text,
    /// and the right causal relation to every event matched so far.
    fn matches_role(&self, role: usize, event: EventId) -> bool {
        let Role { what, text, .. } = &self.pattern.roles[role];
        let is_kind = match what {
            EventMatcher::Kind(kind) => self.trace.kind(event) == *kind,
            EventMatcher::Any | EventMatcher::Send(_) | EventMatcher::Receive(_) => true,
        };
        let stands = |(other, known): (usize, &Option<EventId>)| {
            known.is_none_or(|known| self.pattern.fits(role, other, self.causality.relation(event, known)))
        };
        is_kind
            && self.events.iter().enumerate().all(stands)
            && (text.is_empty() || self.trace.spoken_label(event).to_lowercase().contains(text.as_str()))
    }

    /// Returns the trace events that could match the pattern element `role`, given what has been matched so
    /// far.
    fn candidates(&self, role: usize) -> Vec<Candidate> {
        let Role { lane, what, .. } = &self.pattern.roles[role];
        let known = match what {
            EventMatcher::Send(own) | EventMatcher::Receive(own) => self.messages[*own],
            EventMatcher::Any | EventMatcher::Kind(_) => None,
        };
        match (known, what) {
            (Some(message), EventMatcher::Send(_)) => {
                self.trace.sent(message).into_iter().map(|event| (event, Some(message))).collect()
            }
            (Some(message), _) => {
                self.trace.arrivals(message).into_iter().map(|event| (event, Some(message))).collect()
            }
            (None, _) => {
                let nodes = match self.nodes[*lane] {
                    Some(node) => vec![node],
                    None => NodeId::first(self.trace.nodes()).collect(),
                };
                let events = nodes.into_iter().flat_map(|node| self.between(role, node));
                events.flat_map(|event| self.by_message(event, &self.pattern.roles[role])).collect()
            }
        }
    }

    /// Iterates over the events of `node` that are in the right position to match the pattern element `role`.
    /// The range is bounded by the earlier and later elements already matched on that node.
    fn between(&self, role: usize, node: NodeId) -> impl Iterator<Item = EventId> + '_ {
        let lane = self.pattern.roles[role].lane;
        let own = |other: usize| {
            let event = self.events[other].filter(|_| self.pattern.roles[other].lane == lane)?;
            Some(self.trace.own_count(event))
        };
        // Roles are listed in the order of the pattern's events, so on one lane a smaller index comes first.
        let from = (0..role).filter_map(own).max().unwrap_or(1);
        let to = (role + 1..self.events.len()).filter_map(own).min();
        let to = to.unwrap_or_else(|| self.causality.lane_len(node));
        // Roles that belong to the same pattern event are unordered.
        let is_part = |other: usize| other != role && self.pattern.relations[role][other].is_none();
        let has_parts = (0..self.events.len()).any(is_part);
        let (from, to) = if has_parts { (1, self.causality.lane_len(node)) } else { (from, to) };
        (from..=to).filter_map(move |own| self.causality.event_at(node, own))
    }

    /// Returns the candidates that `event` offers for the pattern element `role`. A send or receive element
    /// gets one candidate per message. Any other element gets just the event.
    fn by_message(&self, event: EventId, role: &Role) -> Vec<Candidate> {
        match role.what {
            EventMatcher::Any | EventMatcher::Kind(_) => vec![(event, None)],
            EventMatcher::Send(_) => {
                let from = self.sent.partition_point(|(other, _)| *other < event);
                let own = self.sent[from..].iter().take_while(|(other, _)| *other == event);
                own.map(|(_, message)| (event, Some(*message))).collect()
            }
            EventMatcher::Receive(_) if self.trace.kind(event) == EventKind::Receive => {
                let all = self.trace.message(event).into_iter().chain(self.trace.more_received(event));
                all.map(|message| (event, Some(message))).collect()
            }
            EventMatcher::Receive(_) => Vec::new(),
        }
    }
}
