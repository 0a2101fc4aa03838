//! Accessors that read a trace up to its current position (the mark). Must not depend on their callers.

use super::{EventKind, LogLine, Mark, MessageState, ReceivedCopy, Span, Trace, TraceHash, hash, some};
use crate::base::{EventId, LinkId, MessageId, MonotonicReading, NodeId, TrueTime, WallReading};
use crate::clocks::Oscillator;
use crate::sim::codec::Codec;
use crate::sim::packet::{FateEntry, Outcome};
use crate::sim::tape::MessageRef;
use crate::sim::word::Word;

impl Trace {
    /// Returns the names of the nodes, indexed by ID.
    pub fn names(&self) -> &[String] {
        &self.names[..self.last_of.len()]
    }

    /// Returns a node's name, or `?` if there is no such node.
    pub fn name(&self, node: NodeId) -> &str {
        self.names.get(node.index()).map_or("?", String::as_str)
    }

    /// Returns the number of nodes.
    pub fn nodes(&self) -> usize {
        self.last_of.len()
    }

    /// Returns the number of events.
    pub fn len(&self) -> usize {
        self.mark.events as usize
    }

    /// Returns whether the trace has no events.
    pub fn is_empty(&self) -> bool {
        self.mark.events == 0
    }

    /// Returns the number of messages.
    pub fn messages(&self) -> usize {
        self.mark.messages as usize
    }

    /// Returns the number of turns (engine steps).
    pub fn turns(&self) -> u64 {
        u64::from(self.mark.turns)
    }

    /// Returns the trace's current position, up to which its accessors read.
    #[doc(hidden)]
    pub fn mark(&self) -> Mark {
        self.mark
    }

    /// Returns the simulated time at the trace's current position.
    pub fn now(&self) -> TrueTime {
        self.mark.now
    }

    /// Returns how many times the run has branched, discarding the events stored after its current position.
    /// When this count changes, results computed from the stored events are stale.
    #[doc(hidden)]
    pub fn branch(&self) -> u32 {
        self.branches.len() as u32
    }

    /// Returns how many events at the start of the trace are certainly unchanged since `self.branch()`
    /// returned `branch`. A run replaces its later events when it is rewound and continues differently.
    /// Returns `usize::MAX` if that has not happened since.
    #[doc(hidden)]
    pub fn same_since(&self, branch: u32) -> usize {
        let left = self.branches.get(branch as usize..).unwrap_or_default().iter().min();
        left.map_or(usize::MAX, |&events| events as usize)
    }

    /// Returns the number of stored events, including those after the current position.
    #[doc(hidden)]
    pub fn kept_events(&self) -> usize {
        self.events.len()
    }

    /// Returns the number of stored turns, including those after the current position.
    #[doc(hidden)]
    pub fn kept_turns(&self) -> u64 {
        self.turns.len() as u64
    }

    /// Returns the simulated time of a recorded engine step (turn). Steps are numbered from 1, and 0 means
    /// the start of the run.
    pub fn turn_at(&self, turn: u64) -> TrueTime {
        if turn == 0 { TrueTime::ZERO } else { TrueTime(self.turns.at(turn as usize - 1)) }
    }

    /// Returns the first event of a recorded engine step (turn), or the next event if that step has none.
    /// Steps are numbered from 1.
    pub fn turn_first(&self, turn: u64) -> EventId {
        if turn == 0 { EventId(0) } else { EventId(self.turns.first(turn as usize - 1)) }
    }

    /// Returns the number of the engine step (turn) in which `event` occurred. For an event between two
    /// steps, returns the earlier step.
    pub fn turn_of(&self, event: EventId) -> u64 {
        let (mut low, mut high) = (0, self.turns.len());
        while low < high {
            let middle = low.midpoint(high);
            if self.turns.first(middle) <= event.0 { low = middle + 1 } else { high = middle }
        }
        low as u64
    }

    /// Returns the tape index of the user's command that has caused `event`, through any chain of messages and timers.
    #[doc(hidden)]
    pub fn command_of(&self, event: EventId) -> Option<usize> {
        let place = self.commanded.partition_point(|(events, _)| events.end <= event.0);
        let (events, command) = self.commanded.get(place)?;
        events.contains(&event.0).then_some(*command as usize)
    }

    #[inline]
    pub(crate) fn command_of_message(&self, message: MessageId) -> Option<u32> {
        // Most runs have no command, and skip the look-up.
        self.commanded.first()?;
        Some(self.command_of(self.sent(message)?)? as u32)
    }

    /// Iterates over all event IDs in order.
    pub fn events(&self) -> impl DoubleEndedIterator<Item = EventId> + Clone + use<> {
        (0..self.mark.events).map(EventId)
    }

    /// Iterates over the event IDs from index `first` on. Faster than `events().skip(first)`, which visits
    /// the earlier ones.
    pub fn events_from(&self, first: usize) -> impl DoubleEndedIterator<Item = EventId> + Clone + use<> {
        let events = self.mark.events;
        (u32::try_from(first).map_or(events, |first| first.min(events))..events).map(EventId)
    }

    /// Iterates over all message IDs in order.
    pub fn message_ids(&self) -> impl DoubleEndedIterator<Item = MessageId> + Clone + use<> {
        (0..self.mark.messages).map(MessageId)
    }

    /// Returns the kind of `event`.
    #[inline]
    pub fn kind(&self, event: EventId) -> EventKind {
        self.events.kind(event.index())
    }

    /// Returns the node at which `event` occurred.
    #[inline]
    pub fn node(&self, event: EventId) -> NodeId {
        NodeId(self.events.node(event.index()))
    }

    /// Returns the simulated time of `event`.
    #[inline]
    pub fn at(&self, event: EventId) -> TrueTime {
        TrueTime(self.events.at(event.index()))
    }

    /// Returns the message that `event` sends, receives or refers to, if any.
    #[inline]
    pub fn message(&self, event: EventId) -> Option<MessageId> {
        some(self.events.message(event.index())).map(MessageId)
    }

    /// Returns the one-based position of `event` among the events of its node.
    #[inline]
    pub fn own_count(&self, event: EventId) -> u32 {
        self.events.own(event.index())
    }

    /// Returns the preceding event on the same node, even across a crash.
    #[inline]
    pub fn previous(&self, event: EventId) -> Option<EventId> {
        some(self.events.previous(event.index())).map(EventId)
    }

    /// Returns the matching send event, if `event` is a receive and the send is in the trace.
    #[inline]
    pub fn cause_elsewhere(&self, event: EventId) -> Option<EventId> {
        self.message(event)
            .filter(|_| self.kind(event) == EventKind::Receive)
            .and_then(|message| self.sent(message))
    }

    /// Returns the send events of the extra messages that `event` received. An event in an imported log can
    /// receive several messages at once, and [`cause_elsewhere`](Self::cause_elsewhere) covers only the
    /// first.
    #[doc(hidden)]
    #[inline]
    pub fn more_causes(&self, event: EventId) -> impl Iterator<Item = EventId> + '_ {
        self.more_received(event).filter_map(|message| self.sent(message))
    }

    /// Returns the extra messages that `event` received. An event in an imported log can receive several at
    /// once, and [`message`](Self::message) returns only the first.
    #[doc(hidden)]
    #[inline]
    pub fn more_received(&self, event: EventId) -> impl Iterator<Item = MessageId> + '_ {
        let more = self.foreign.as_ref().map_or(&[][..], |foreign| foreign.more(event));
        more.iter().copied()
    }

    /// Returns the send events of all messages that `event` received. Only an event of an imported log can
    /// have more than the one that [`cause_elsewhere`](Self::cause_elsewhere) returns.
    #[inline]
    pub fn causes_elsewhere(&self, event: EventId) -> impl Iterator<Item = EventId> + '_ {
        self.cause_elsewhere(event).into_iter().chain(self.more_causes(event))
    }

    /// Returns the direct causes of `event`: the previous event on its node, and the sends of the messages
    /// that it received.
    pub fn causes(&self, event: EventId) -> impl Iterator<Item = EventId> + '_ {
        self.previous(event).into_iter().chain(self.causes_elsewhere(event))
    }

    /// Returns a node's latest event, if it has any.
    pub fn last_of(&self, node: NodeId) -> Option<EventId> {
        some(self.last_of.get(node.index())?.id).map(EventId)
    }

    /// Returns the text of an event's label, without its number. For a log event, this is its whole text.
    pub fn label_word(&self, event: EventId) -> &str {
        self.words.get(self.events.label(event.index()))
    }

    /// Returns the text of an event's label as an owned `Word`.
    pub(crate) fn word(&self, event: EventId) -> Word {
        self.words.word(self.events.label(event.index()))
    }

    /// Returns the number in an event's label, if any.
    pub fn label_number(&self, event: EventId) -> Option<u32> {
        some(self.events.number(event.index()))
    }

    /// Returns the node's wall-clock reading at `event`.
    pub fn wall(&self, event: EventId) -> WallReading {
        let stated = self.foreign.as_ref().and_then(|foreign| foreign.wall(event));
        stated.unwrap_or_else(|| self.readings.wall(event, self.node(event), self.at(event)))
    }

    /// Returns the node's monotonic clock reading at `event`.
    pub fn monotonic(&self, event: EventId) -> MonotonicReading {
        self.readings.monotonic(event, self.node(event), self.at(event))
    }

    /// Returns a node's monotonic clock reading at the start of the run.
    #[doc(hidden)]
    pub fn monotonic_at_start(&self, node: NodeId) -> MonotonicReading {
        self.readings.monotonic(EventId(0), node, TrueTime::ZERO)
    }

    /// Returns a node's wall-clock reading at the time `at`, given the adjustments made up to the trace's
    /// current position.
    pub fn wall_at(&self, node: NodeId, at: TrueTime) -> WallReading {
        self.readings.wall(EventId(self.mark.events), node, at)
    }

    /// Returns what the wall clock of any `node` read when `event` occurred, whatever was done to it later.
    #[doc(hidden)]
    pub fn wall_during(&self, node: NodeId, event: EventId) -> WallReading {
        self.readings.wall(event, node, self.at(event))
    }

    /// Iterates over the states of a node's clock: the initial one, and one after each change.
    #[doc(hidden)]
    pub fn clocks(&self, node: NodeId) -> impl Iterator<Item = &Oscillator> {
        self.readings.clocks(node)
    }

    /// Returns the sender of a message.
    #[inline]
    pub fn sender(&self, message: MessageId) -> NodeId {
        NodeId(self.messages.from(message.index()))
    }

    /// Returns the receiver of a message.
    #[inline]
    pub fn receiver(&self, message: MessageId) -> NodeId {
        NodeId(self.messages.to(message.index()))
    }

    /// Returns the zero-based number of a message among those with the same sender and receiver.
    pub fn nth(&self, message: MessageId) -> u32 {
        self.messages.nth(message.index())
    }

    /// Returns a stable identifier for one copy of a message, where copy 0 is the original. Interventions
    /// such as dropping a message use it to name their target.
    pub fn message_ref(&self, message: MessageId, copy: u16) -> MessageRef {
        let (from, to) = (self.sender(message), self.receiver(message));
        MessageRef { from, to, nth: self.nth(message), copy }
    }

    /// Returns a message's send event, or `None` if the trace has none.
    #[inline]
    pub fn sent(&self, message: MessageId) -> Option<EventId> {
        some(self.messages.sent(message.index())).map(EventId)
    }

    /// Returns the codec with which a message was serialised.
    pub fn codec(&self, message: MessageId) -> Codec {
        self.messages.codec(message.index())
    }

    /// Returns whether the sender marked a message as a retry. Always `false` for imported logs.
    pub fn is_retry(&self, message: MessageId) -> bool {
        self.messages.is_retry(message.index())
    }

    /// Returns whether the sender marked a message as a reply. Always `false` for imported logs.
    pub fn is_reply(&self, message: MessageId) -> bool {
        self.messages.is_reply(message.index())
    }

    /// Returns a message's payload as it was sent.
    pub fn payload(&self, message: MessageId) -> &[u8] {
        self.bytes.get(self.messages.payload(message.index()), self.messages.length(message.index()) as usize)
    }

    /// Returns the payload that `event` received, which differs from the one sent if it was altered in
    /// transit.
    pub fn received_payload(&self, event: EventId) -> Option<&[u8]> {
        let message = self.message(event)?;
        let flipped = self.copy_of(event).and_then(|copy| copy.payload.as_deref());
        Some(flipped.unwrap_or_else(|| self.payload(message)))
    }

    /// Returns which copy of its message `event` received. The original is 0.
    pub fn received_copy(&self, event: EventId) -> u16 {
        self.copy_of(event).map_or(0, |copy| copy.copy)
    }

    pub(super) fn copy_of(&self, event: EventId) -> Option<&ReceivedCopy> {
        let copies = &self.copies[..self.mark.copies as usize];
        copies.binary_search_by_key(&event, |copy| copy.event).ok().map(|index| &copies[index])
    }

    /// Returns a message's first receive event, or `None` if it has not arrived.
    #[inline]
    pub fn first_arrival(&self, message: MessageId) -> Option<EventId> {
        some(self.messages.received(message.index())).filter(|&event| event < self.mark.events).map(EventId)
    }

    /// Returns whether a receive event occurred at the message's intended receiver.
    fn is_arrival(&self, event: EventId) -> bool {
        self.message(event).is_some_and(|message| self.receiver(message) == self.node(event))
    }

    /// Returns all receive events of a message at its intended receiver, in order.
    pub fn arrivals(&self, message: MessageId) -> Vec<EventId> {
        let Some(first) = self.first_arrival(message) else { return Vec::new() };
        let later = self.copies[..self.mark.copies as usize].iter();
        let later = later
            .filter(|copy| copy.message == message && copy.event != first && self.is_arrival(copy.event))
            .map(|copy| copy.event);
        std::iter::once(first).chain(later).collect()
    }

    /// Returns a message's hop-by-hop history (delays, losses and other effects), oldest entry first.
    #[doc(hidden)]
    pub fn fate(&self, message: MessageId) -> Vec<FateEntry<'_>> {
        let mut fate: Vec<FateEntry<'_>> = self.fate_backward(message).collect();
        fate.reverse();
        fate
    }

    fn fate_backward(&self, message: MessageId) -> impl Iterator<Item = FateEntry<'_>> {
        let last = some(self.messages.last_fate(message.index()));
        std::iter::successors(last, |&place| some(self.fates.before(place as usize)))
            .filter(|&place| place < self.mark.fates)
            .map(|place| self.fate_entry(place as usize))
    }

    /// Returns the entry with the given index in the combined hop-by-hop history of all messages.
    #[doc(hidden)]
    pub fn fate_entry(&self, index: usize) -> FateEntry<'_> {
        let fates = &self.fates;
        FateEntry {
            message: MessageId(fates.message(index)),
            fault: self.words.get(fates.fault(index)),
            effect: self.words.get(fates.effect(index)),
            size: fates.size(index),
            unit: fates.unit(index),
            at: TrueTime(fates.at(index)),
            copy: fates.copy(index),
            hop: fates.hop(index),
            link: some(fates.link(index)).map(LinkId),
            outcome: fates.outcome(index),
        }
    }

    /// Iterates over the history entries of all messages, in the order in which they were recorded.
    #[doc(hidden)]
    pub fn fates(&self) -> impl DoubleEndedIterator<Item = FateEntry<'_>> {
        (0..self.mark.fates as usize).map(|place| self.fate_entry(place))
    }

    /// Returns whether a message is in flight, has arrived or is lost.
    pub fn state(&self, message: MessageId) -> MessageState {
        if self.first_arrival(message).is_some() {
            return MessageState::Arrived;
        }
        let mut copies = 1_i64;
        for entry in self.fate_backward(message) {
            match entry.outcome {
                Outcome::Onward => {}
                Outcome::Copied => copies += 1,
                Outcome::Lost | Outcome::Joined => copies -= 1,
            }
        }
        if copies > 0 { MessageState::InFlight } else { MessageState::Lost }
    }

    /// Iterates over the pauses, outages, partitions and link cuts that have begun. One that ends after the
    /// trace's current position is reported as unfinished.
    #[doc(hidden)]
    pub fn spans(&self) -> impl Iterator<Item = Span> + '_ {
        self.spans[..self.mark.spans as usize].iter().zip(&self.ended_as).map(|(span, &end)| {
            let to = span.to.filter(|_| end < self.mark.span_ends);
            Span { to, ..span.clone() }
        })
    }

    /// Iterates over the lines that a node wrote to its log, in order.
    pub fn log(&self, node: NodeId) -> impl Iterator<Item = &LogLine> {
        self.logs[..self.mark.logs as usize]
            .iter()
            .map(|(_, line)| line)
            .filter(move |line| line.node == node)
    }

    /// Computes the [`TraceHash`] of the trace up to its current position.
    pub fn hash(&self) -> TraceHash {
        hash::of(self)
    }

    /// Returns the trace's memory use in bytes, including payloads.
    #[doc(hidden)]
    pub fn memory(&self) -> usize {
        let tables = self.events.memory() + self.messages.memory() + self.bytes.memory();
        let foreign = self.foreign.as_ref().map_or(0, |foreign| foreign.memory());
        tables
            + self.turns.memory()
            + self.fates.memory()
            + self.notes.memory()
            + self.words.memory()
            + foreign
    }

    /// Finds the message that `name` refers to, ignoring the copy number. Searches from the most recent
    /// message backward.
    pub(crate) fn find_message(&self, name: MessageRef) -> Option<MessageId> {
        self.message_ids().rev().find(|&message| self.message_ref(message, name.copy) == name)
    }

    /// Returns the copy number for the next duplicate or fragment of a message.
    pub(crate) fn next_copy(&self, message: MessageId) -> u16 {
        let made = self.fate_backward(message).filter(|entry| entry.outcome == Outcome::Copied).count();
        made as u16 + 1
    }
}

#[cfg(test)]
mod tests {
    use super::super::SpanKind;
    use super::*;
    use crate::base::SpanId;
    use crate::clocks::{ClockSpec, Oscillator};

    fn begin(trace: &mut Trace, from: u64) {
        let nodes = vec![NodeId(0)];
        let _ = trace.begin_span(Span {
            kind: SpanKind::Pause,
            from: TrueTime(from),
            to: None,
            nodes,
            one_way: false,
        });
    }

    #[test]
    fn time_span_appears_unfinished_when_the_trace_is_rewound_to_before_the_span_ends() {
        let mut trace = Trace::new(vec!["a".to_owned()], vec![Oscillator::new(ClockSpec::default())]);
        // The spans begin in the order 0, 1, 2, 3 and end in the order 2, 0, 3, two of them simultaneously.
        // Span 1 stays open.
        let mut places = vec![trace.place()];
        let steps: [&dyn Fn(&mut Trace); 7] = [
            &|t| begin(t, 1),
            &|t| begin(t, 2),
            &|t| begin(t, 2),
            &|t| t.end_span(SpanId(2), TrueTime(5)),
            &|t| t.end_span(SpanId(0), TrueTime(5)),
            &|t| begin(t, 6),
            &|t| t.end_span(SpanId(3), TrueTime(7)),
        ];
        for step in steps {
            step(&mut trace);
            places.push(trace.place());
        }
        let ends = |trace: &Trace| trace.spans().map(|span| span.to.map(|to| to.0)).collect::<Vec<_>>();
        let reached: [&[Option<u64>]; 8] = [
            &[],
            &[None],
            &[None, None],
            &[None, None, None],
            &[None, None, Some(5)],
            &[Some(5), None, Some(5)],
            &[Some(5), None, Some(5), None],
            &[Some(5), None, Some(5), Some(7)],
        ];
        for at in [7, 4, 0, 5, 1, 6, 3, 2] {
            trace.seek(&places[at]);
            assert_eq!(ends(&trace), reached[at], "after {at} steps");
        }
        // On a new branch, spans that ended after the mark are open again, and may end at another time.
        trace.seek(&places[4]);
        trace.forget_future();
        trace.end_span(SpanId(1), TrueTime(9));
        assert_eq!(ends(&trace), [None, Some(9), Some(5)]);
    }
}
