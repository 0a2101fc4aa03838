//! Detects common message patterns (*shapes*), such as request and reply, broadcast, and overtaking.
//!
//! The result is one bit per event and shape, so a search only tests a bit. Replies are recognised by
//! structure rather than by label: a reply is the first message that a node sends back after receiving a
//! request, and before it hears from the requester again. Must not depend on what the shapes are used for.

use lightcone_engine::base::{EventId, MessageId, NodeId, Sort};
use lightcone_engine::sim::{EventKind, MessageState, Trace};
use lightcone_words::say;

use crate::Causality;

/// A common message pattern that an event can be part of.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u8)]
pub enum Shape {
    /// A request whose reply was delivered. The pattern covers the send and receive events of both messages.
    RequestReply,
    /// A node sends to at least three others with no receive in between. Marks the sends.
    Broadcast,
    /// A node receives from at least three others with no send in between. Marks the receives.
    Gather,
    /// Two nodes send to each other concurrently, so that the messages cross. Marks both sends and both
    /// receives.
    Crossing,
    /// A request that was lost, along with any duplicates. The pattern covers its send event.
    LostRequest,
    /// A reply that was lost, along with any duplicates. The pattern covers the reply's send event, and the
    /// request's send and receive events.
    LostReply,
    /// A message was received more than once. Marks the receives.
    Duplicate,
    /// A message was overtaken by a causally later message. The pattern covers the receive events of the
    /// overtaken message and of the first one to overtake it.
    CausalViolation,
}

impl Shape {
    /// All message patterns.
    pub const ALL: [Self; 8] = [
        Self::RequestReply,
        Self::Broadcast,
        Self::Gather,
        Self::Crossing,
        Self::LostRequest,
        Self::LostReply,
        Self::Duplicate,
        Self::CausalViolation,
    ];

    /// Returns the pattern's name in search queries.
    pub const fn name(self) -> &'static str {
        match self {
            Self::RequestReply => "request-reply",
            Self::Broadcast => "broadcast",
            Self::Gather => "gather",
            Self::Crossing => "crossing",
            Self::LostRequest => "lost-request",
            Self::LostReply => "lost-reply",
            Self::Duplicate => "duplicate",
            Self::CausalViolation => "causal-violation",
        }
    }

    /// Returns the pattern's name in menus.
    pub const fn title(self) -> &'static str {
        match self {
            Self::RequestReply => say!("shape.request-reply"),
            Self::Broadcast => say!("shape.broadcast"),
            Self::Gather => say!("shape.gather"),
            Self::Crossing => say!("shape.crossing"),
            Self::LostRequest => say!("shape.lost-request"),
            Self::LostReply => say!("shape.lost-reply"),
            Self::Duplicate => say!("shape.duplicate"),
            Self::CausalViolation => say!("shape.causal-violation"),
        }
    }

    /// Returns the pattern with the given query name, if any.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|shape| shape.name() == name)
    }

    const fn bit(self) -> u8 {
        1 << self as u8
    }
}

/// The minimum number of distinct peers for a broadcast or gather pattern.
const MIN_PEERS: usize = 3;

/// The message patterns that each event of a trace belongs to, stored as one byte of flags per event.
#[derive(Clone, Debug, Default)]
pub struct Shapes {
    bits: Vec<u8>,
}

impl Shapes {
    /// Detects the patterns in a trace up to its current position, in time proportional to its length.
    pub fn of(trace: &Trace, causality: &Causality) -> Self {
        let mut shapes = Self { bits: vec![0; trace.len()] };
        shapes.find_replies(trace);
        for node in NodeId::first(trace.nodes()) {
            shapes.find_broadcasts_and_gathers(trace, causality, node);
        }
        shapes.find_crossings(trace, causality);
        shapes.find_doubles_and_violations(trace, causality);
        shapes
    }

    /// Returns whether `event` is part of an occurrence of `shape`.
    pub fn has(&self, shape: Shape, event: EventId) -> bool {
        self.bits.get(event.index()).is_some_and(|bits| bits & shape.bit() != 0)
    }

    /// Returns the number of events that were analysed.
    pub fn len(&self) -> usize {
        self.bits.len()
    }

    /// Returns whether no events were analysed.
    pub fn is_empty(&self) -> bool {
        self.bits.is_empty()
    }

    fn mark(&mut self, shape: Shape, event: EventId) {
        if let Some(bits) = self.bits.get_mut(event.index()) {
            *bits |= shape.bit();
        }
    }

    /// Marks request-reply pairs, lost requests and lost replies.
    fn find_replies(&mut self, trace: &Trace) {
        let nodes = trace.nodes();
        // The latest unanswered request and its receive event, indexed by `receiver * nodes + sender`.
        let mut open: Vec<Option<(MessageId, EventId)>> = vec![None; nodes * nodes];
        let mut is_reply = vec![false; trace.messages()];
        for event in trace.events() {
            let Some(message) = trace.message(event) else { continue };
            let (from, to) = (trace.sender(message).index(), trace.receiver(message).index());
            match trace.kind(event) {
                EventKind::Receive if trace.first_arrival(message) == Some(event) => {
                    // A reply is never a request, or every conversation would become a chain of requests.
                    let is_request = trace.sent(message).is_some() && !is_reply[message.index()];
                    open[to * nodes + from] = is_request.then_some((message, event));
                }
                EventKind::Send => {
                    let Some((request, received)) = open[from * nodes + to].take() else { continue };
                    is_reply[message.index()] = true;
                    let ends =
                        [trace.sent(request), Some(received), Some(event), trace.first_arrival(message)];
                    if ends[3].is_some() {
                        ends.into_iter().flatten().for_each(|event| self.mark(Shape::RequestReply, event));
                    } else if trace.state(message) == MessageState::Lost {
                        ends.into_iter().flatten().for_each(|event| self.mark(Shape::LostReply, event));
                    }
                }
                _ => {}
            }
        }
        for message in trace.message_ids().filter(|message| !is_reply[message.index()]) {
            if let Some(sent) = trace.sent(message).filter(|_| trace.state(message) == MessageState::Lost) {
                self.mark(Shape::LostRequest, sent);
            }
        }
    }

    /// Marks a node's broadcasts (runs of sends with no receive) and gathers (runs of receives with no send).
    fn find_broadcasts_and_gathers(&mut self, trace: &Trace, causality: &Causality, node: NodeId) {
        for (kind, ends, shape, other) in [
            (EventKind::Send, EventKind::Receive, Shape::Broadcast, Trace::receiver as fn(&Trace, _) -> _),
            (EventKind::Receive, EventKind::Send, Shape::Gather, Trace::sender),
        ] {
            let mut run: Vec<(EventId, NodeId)> = Vec::new();
            let mut close = |run: &mut Vec<(EventId, NodeId)>| {
                let mut others: Vec<NodeId> = run.iter().map(|(_, other)| *other).collect();
                others.order();
                others.dedup();
                if others.len() >= MIN_PEERS {
                    run.iter().for_each(|(event, _)| self.mark(shape, *event));
                }
                run.clear();
            };
            for own in 1..=causality.lane_len(node) {
                let Some(event) = causality.event_at(node, own) else { break };
                let Some(message) = trace.message(event) else { continue };
                if trace.kind(event) == kind {
                    let other = other(trace, message);
                    if other != node {
                        run.push((event, other));
                    }
                } else if trace.kind(event) == ends {
                    close(&mut run);
                }
            }
            close(&mut run);
        }
    }

    /// Marks pairs of messages that cross: they travel in opposite directions, their sends are concurrent,
    /// and each arrives after the other was sent.
    fn find_crossings(&mut self, trace: &Trace, causality: &Causality) {
        let nodes = trace.nodes();
        // For each ordered pair of nodes, the messages in flight, in sending order.
        let mut under_way: Vec<Vec<MessageId>> = vec![Vec::new(); nodes * nodes];
        for event in trace.events() {
            let Some(message) = trace.message(event) else { continue };
            let (from, to) = (trace.sender(message).index(), trace.receiver(message).index());
            if from == to {
                continue;
            }
            if trace.kind(event) == EventKind::Send {
                // Only messages that eventually arrive can cross.
                if trace.first_arrival(message).is_some() {
                    for &other in &under_way[to * nodes + from] {
                        let Some(sent) = trace.sent(other).filter(|sent| !causality.before(*sent, event))
                        else {
                            continue;
                        };
                        let arrivals = [other, message].map(|message| trace.first_arrival(message));
                        let ends = arrivals.into_iter().flatten().chain([sent, event]);
                        ends.for_each(|event| self.mark(Shape::Crossing, event));
                    }
                    under_way[from * nodes + to].push(message);
                }
            } else if trace.first_arrival(message) == Some(event) {
                under_way[from * nodes + to].retain(|other| *other != message);
            }
        }
    }

    /// Marks duplicate receives, and messages that arrive after something that causally depends on their
    /// send.
    fn find_doubles_and_violations(&mut self, trace: &Trace, causality: &Causality) {
        for event in trace.events().filter(|&event| trace.kind(event) == EventKind::Receive) {
            let Some(message) = trace.message(event) else { continue };
            let Some(first) = trace.first_arrival(message) else { continue };
            if first != event {
                self.mark(Shape::Duplicate, first);
                self.mark(Shape::Duplicate, event);
                continue;
            }
            // Causal order is violated if the send was already in the receiver's past before this message
            // arrived.
            let (Some(sent), Some(before)) = (trace.sent(message), trace.previous(event)) else { continue };
            if trace.node(sent) != trace.node(event) && causality.before(sent, before) {
                let overtaking = causality.first_to_know(trace.node(event), sent);
                self.mark(Shape::CausalViolation, event);
                overtaking.into_iter().for_each(|event| self.mark(Shape::CausalViolation, event));
            }
        }
    }
}
