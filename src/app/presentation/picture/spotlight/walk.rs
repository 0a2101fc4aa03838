//! Walks backwards through causes: a message was sent by a handler, which ran because of a message or a
//! timer, which came from an earlier handler.
//!
//! The walk is breadth-first, so the messages closest to its starting events are labelled first. It stops at
//! the edge of the time window.

use std::collections::{BTreeSet, VecDeque};
use std::iter::successors;

use lightcone_diagram::{Spotlight, View, is_left_out};
use lightcone_engine::base::{EventId, MessageId, NodeId};
use lightcone_engine::sim::{Engine, EventKind, MessageState, Trace};

use super::TimerCache;

/// Maximum number of events considered, counted from the end of the window. Also limits the number of
/// handlers visited.
const MAX_EVENTS: usize = 1_500;
/// Once this many messages are highlighted, no more are added just for context, such as other quorum replies
/// or lost messages.
const MAX_CONTEXT: usize = 12;
/// How many message hops to trace back from a lost message when checking whether it explains a timeout.
const MAX_HOPS: usize = 6;
/// Maximum number of events to search back along a lane for quorum replies or an earlier attempt.
const MAX_BACK: usize = 60;

/// The events and messages visible in a view, in trace order.
pub(super) struct Visible {
    pub(crate) events: Vec<EventId>,
    pub(crate) messages: BTreeSet<MessageId>,
    /// The first event at or after the start of the time window.
    first: EventId,
}

impl Visible {
    pub(super) fn of(trace: &Trace, view: &View) -> Self {
        let (from, to) = super::shown_time(view);
        let first = count_while(trace, &|at| at < from);
        let end = count_while(trace, &|at| at <= to);
        let has_lane = |node: NodeId| view.lanes.is_empty() || view.lanes.contains(&node);
        let is_drawn =
            |&event: &EventId| has_lane(trace.node(event)) && !is_left_out(trace, &view.without, event);
        let is_between =
            |&message: &MessageId| has_lane(trace.sender(message)) && has_lane(trace.receiver(message));
        let window = first.max(end.saturating_sub(MAX_EVENTS))..end;
        let events: Vec<EventId> = window.map(|place| EventId(place as u32)).filter(is_drawn).collect();
        let is_shown = |message: &MessageId| !view.only_conversation || is_between(message);
        let messages = events.iter().filter_map(|&event| trace.message(event)).filter(is_shown).collect();
        Self { events, messages, first: EventId(first as u32) }
    }
}

/// Counts the leading events whose time satisfies `passes`, using binary search.
fn count_while(trace: &Trace, passes: &dyn Fn(f64) -> bool) -> usize {
    let (mut low, mut high) = (0, trace.len());
    while low < high {
        let middle = low.midpoint(high);
        if passes(trace.at(EventId(middle as u32)).0 as f64) { low = middle + 1 } else { high = middle }
    }
    low
}

pub(super) struct Walk<'a> {
    trace: &'a Trace,
    pub(super) visible: &'a Visible,
    /// The engine and timer cache, or `None` for an imported log, which has no timers.
    run: Option<(&'a Engine, &'a mut TimerCache)>,
    /// The visible messages that were lost or delayed.
    lost_or_delayed: Vec<MessageId>,
    /// Events whose handlers are still to be visited.
    queue: VecDeque<EventId>,
    /// The first event of each handler that has been visited.
    visited: BTreeSet<EventId>,
    lit: BTreeSet<MessageId>,
    pub(super) light: Spotlight,
}

impl<'a> Walk<'a> {
    pub(super) fn new(
        trace: &'a Trace,
        visible: &'a Visible,
        mut run: Option<(&'a Engine, &'a mut TimerCache)>,
    ) -> Self {
        if let Some((engine, timers)) = &mut run {
            timers.follow(engine);
        }
        let is_troubled = |&message: &MessageId| {
            trace.state(message) == MessageState::Lost
                || trace.fate(message).iter().any(|entry| entry.effect == "held back")
        };
        let lost_or_delayed = visible.messages.iter().copied().filter(is_troubled).collect();
        let (queue, visited, lit, light) = Default::default();
        Self { trace, visible, run, lost_or_delayed, queue, visited, lit, light }
    }

    pub(super) fn finish(mut self) -> Spotlight {
        self.follow();
        self.light
    }

    /// Highlights `event`, its causes, and the messages that its handler sent.
    pub(super) fn subject(&mut self, event: EventId) {
        let trace = self.trace;
        self.light.subjects.push(event);
        self.light.events.insert(event);
        self.visit(event);
        for own in handler(trace, event).filter(|&own| trace.kind(own) == EventKind::Send) {
            self.light_of(own);
        }
    }

    /// Like `subject`, but also highlights the node's previously received message, which produced the state
    /// that the handler saw.
    pub(super) fn subject_with_context(&mut self, event: EventId) {
        let trace = self.trace;
        self.subject(event);
        let is_shown = |&other: &EventId| {
            trace.kind(other) == EventKind::Receive
                && trace.message(other).is_some_and(|it| self.visible.messages.contains(&it))
        };
        let before = earlier(trace, start_of(trace, event)).find(is_shown);
        self.queue.extend(before);
    }

    /// Highlights and labels an event, or its message, that the step's text mentions.
    pub(super) fn name(&mut self, event: EventId) {
        let trace = self.trace;
        let is_end = matches!(trace.kind(event), EventKind::Send | EventKind::Receive);
        match trace.message(event).filter(|_| is_end) {
            Some(message) => self.light.named_messages.push(message),
            None => self.light.named_events.push(event),
        }
        self.light.subjects.push(event);
        self.light.events.insert(event);
        self.light_of(event);
        self.queue.push_back(event);
    }

    /// Highlights `message` and queues its causes for highlighting.
    pub(super) fn light(&mut self, message: MessageId) {
        if self.lit.insert(message) {
            self.light.messages.push(message);
            let sent = self.trace.sent(message);
            self.light.events.extend(sent.into_iter().chain(self.trace.arrivals(message)));
            self.queue.extend(sent);
        }
    }

    fn light_of(&mut self, event: EventId) {
        if let Some(message) = self.trace.message(event) {
            self.light(message);
        }
    }

    /// Highlights the most recent messages that were lost or delayed.
    pub(super) fn light_troubled(&mut self) {
        self.light_troubled_if(&|_| true);
    }

    fn light_troubled_if(&mut self, is_meant: &dyn Fn(MessageId) -> bool) {
        for index in (0..self.lost_or_delayed.len()).rev() {
            if self.shown() >= MAX_CONTEXT {
                return;
            }
            if is_meant(self.lost_or_delayed[index]) {
                self.light(self.lost_or_delayed[index]);
            }
        }
    }

    /// Returns the number of visible highlighted messages, up to `MAX_CONTEXT`.
    fn shown(&self) -> usize {
        self.lit.intersection(&self.visible.messages).take(MAX_CONTEXT).count()
    }

    /// Highlights events, newest first, until at least `min` visible messages are highlighted. If `is_wanted`
    /// is set, the latest event is highlighted even if the minimum is already met.
    pub(super) fn follow_present(&mut self, mut is_wanted: bool, min: usize) {
        self.follow();
        let before = self.light.messages.len();
        for (nth, &event) in self.visible.events.iter().rev().enumerate() {
            if !is_wanted && self.shown() >= min {
                break;
            }
            let message = self.trace.message(event);
            if message.is_some_and(|message| !self.visible.messages.contains(&message)) {
                continue;
            }
            if is_wanted || nth < MAX_BACK || message.is_some() {
                self.subject(event);
                self.follow();
            }
            // Messages in flight determine what happens next, so label them first.
            if std::mem::take(&mut is_wanted) {
                self.light.messages.rotate_left(before);
            }
        }
    }

    /// Visits queued handlers until the queue is empty.
    pub(super) fn follow(&mut self) {
        while let Some(event) = self.queue.pop_front() {
            self.visit(event);
        }
    }

    fn visit(&mut self, event: EventId) {
        let (trace, start) = (self.trace, start_of(self.trace, event));
        if start < self.visible.first || self.visited.len() >= MAX_EVENTS || !self.visited.insert(start) {
            return;
        }
        let setter = self.run.as_mut().filter(|_| trace.kind(start) == EventKind::Timer);
        let setter = setter.and_then(|(engine, timers)| timers.setter(engine, start));
        // For earlier rounds of a periodic timer, highlight only the sends that lead to the subject.
        let is_idle_round = trace.kind(start) == EventKind::Timer
            && !self.light.events.contains(&event)
            && handler(trace, start).all(|own| trace.kind(own) != EventKind::Decide);
        if !is_idle_round {
            self.light.events.extend(handler(trace, start).filter(|&own| trace.kind(own) != EventKind::Send));
        }
        if trace.kind(start) == EventKind::Receive {
            self.light_of(start);
            trace.more_received(start).for_each(|message| self.light(message));
            self.light_quorum(start);
        }
        if let Some(setter) = setter {
            self.queue.push_back(setter);
            self.light_awaited(start_of(trace, setter), start);
        }
        for sent in handler(trace, start).filter(|&own| trace.kind(own) == EventKind::Send) {
            let Some(message) = trace.message(sent) else { continue };
            if self.lost_or_delayed.binary_search(&message).is_ok() && self.shown() < MAX_CONTEXT {
                self.light(message);
            }
            if trace.is_retry(message) && self.lit.contains(&message) && self.shown() < MAX_CONTEXT {
                let is_same = |&other: &EventId| {
                    trace.kind(other) == EventKind::Send
                        && is_alike(trace, other, sent)
                        && trace.message(other).map(|it| trace.receiver(it)) == Some(trace.receiver(message))
                };
                earlier(trace, sent).find(is_same).into_iter().for_each(|other| self.light_of(other));
            }
        }
    }

    /// Highlights the quorum that `received` belongs to: messages with the same label that the node received
    /// from other senders since its last send.
    fn light_quorum(&mut self, received: EventId) {
        let trace = self.trace;
        let mut senders = Vec::from_iter(trace.message(received).map(|message| trace.sender(message)));
        for other in earlier(trace, received).take_while(|&other| trace.kind(other) != EventKind::Send) {
            let is_vote = trace.kind(other) == EventKind::Receive
                && trace.label_word(other) == trace.label_word(received);
            let Some(message) = trace.message(other).filter(|_| is_vote) else { continue };
            if !senders.contains(&trace.sender(message)) && self.shown() < MAX_CONTEXT {
                senders.push(trace.sender(message));
                self.light(message);
            }
        }
    }

    /// Highlights the lost or delayed messages that may explain why `timer` fired. They must have been sent
    /// while the timer was running. They must also be addressed to its node, or result from the handler
    /// `setter` that started it.
    fn light_awaited(&mut self, setter: EventId, timer: EventId) {
        let trace = self.trace;
        let trigger = |&start: &EventId| trace.cause_elsewhere(start).map(|sent| start_of(trace, sent));
        self.light_troubled_if(&|message| {
            trace.sent(message).filter(|sent| (setter..timer).contains(sent)).is_some_and(|sent| {
                trace.receiver(message) == trace.node(timer)
                    || successors(Some(start_of(trace, sent)), trigger)
                        .take(MAX_HOPS)
                        .any(|start| start == setter)
            })
        });
    }
}

fn is_alike(trace: &Trace, one: EventId, other: EventId) -> bool {
    (trace.label_word(one), trace.label_number(one)) == (trace.label_word(other), trace.label_number(other))
}

/// Iterates backwards over at most `MAX_BACK` events that precede `event` on its node.
fn earlier(trace: &Trace, event: EventId) -> impl Iterator<Item = EventId> + '_ {
    successors(trace.previous(event), |&event| trace.previous(event)).take(MAX_BACK)
}

/// Returns whether `event` belongs to the same handler call as the previous event on its node. In an imported
/// log, a call lasts from one receive to the next.
fn continues(trace: &Trace, event: EventId) -> bool {
    let is_output = matches!(
        trace.kind(event),
        EventKind::Send | EventKind::Local | EventKind::Decide | EventKind::Write
    );
    is_output
        && trace
            .previous(event)
            .is_some_and(|before| trace.is_of_log() || trace.turn_of(before) == trace.turn_of(event))
}

/// Returns the first event of the handler call that recorded `event`.
fn start_of(trace: &Trace, event: EventId) -> EventId {
    let back = |&event: &EventId| trace.previous(event).filter(|_| continues(trace, event));
    successors(Some(event), back).take(MAX_EVENTS).last().unwrap_or(event)
}

/// Returns all events of the handler call that recorded `event`.
fn handler(trace: &Trace, event: EventId) -> impl Iterator<Item = EventId> + '_ {
    let next = |&event: &EventId| {
        let next = EventId(event.0 + 1);
        (next.index() < trace.len() && trace.previous(next) == Some(event) && continues(trace, next))
            .then_some(next)
    };
    successors(Some(start_of(trace, event)), next).take(MAX_EVENTS)
}
