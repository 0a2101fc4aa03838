//! Methods with which the simulator and the importers write a trace. During a replay the data is already
//! stored, so they only advance the mark. Must not depend on why anything happened.

use super::table::{EventRow, EventTable, FateRow, FateTable, MessageRow, MessageTable, TurnRow, TurnTable};
use super::{
    EventKind, LastEvent, LogLine, Mark, NONE, NewEvent, Notes, Readings, ReceivedCopy, Span, StringTable,
    Trace, TracePosition, link_number, some,
};
use crate::base::{EventId, MessageId, NodeId, SpanId, TrueTime};
use crate::clocks::Oscillator;
use crate::sim::codec::Codec;
use crate::sim::column::ByteArena;
use crate::sim::packet::FateEntry;

impl Trace {
    /// Creates an empty trace from the name and initial clock of each node.
    #[doc(hidden)]
    pub fn new(names: Vec<String>, clocks: Vec<Oscillator>) -> Self {
        let last_of = vec![LastEvent::NONE; names.len()];
        Self {
            names,
            cast: &[],
            is_verbatim: false,
            words: StringTable::default(),
            mark: Mark::default(),
            events: EventTable::default(),
            messages: MessageTable::default(),
            bytes: ByteArena::default(),
            fates: FateTable::default(),
            copies: Vec::new(),
            spans: Vec::new(),
            span_ends: Vec::new(),
            ended_as: Vec::new(),
            logs: Vec::new(),
            notes: Notes::default(),
            open_notes: Vec::new(),
            readings: Readings::of(clocks),
            turns: TurnTable::default(),
            commanded: Vec::new(),
            last_of,
            branches: Vec::new(),
            foreign: None,
            end_failure: None,
        }
    }

    /// Sets the nodes' display names, and whether labels are shown verbatim.
    pub(crate) fn with_cast(self, cast: &'static [crate::sim::cast::Member], is_verbatim: bool) -> Self {
        Self { cast, is_verbatim, ..self }
    }

    /// Adds a node at the trace's current position.
    pub(crate) fn add_node(&mut self, name: String, clock: Oscillator) {
        let id = NodeId(self.last_of.len() as u16);
        self.last_of.push(LastEvent::NONE);
        if self.names.len() < self.last_of.len() {
            self.names.push(name);
        }
        self.clock_changes(id, clock);
    }

    /// Records the start of an engine step (turn) at the time `at`.
    #[inline]
    pub(crate) fn begin_turn(&mut self, at: TrueTime) {
        if self.mark.turns as usize == self.turns.len() {
            self.turns.push(TurnRow { at: at.0, first: self.mark.events });
        }
        self.mark.turns += 1;
        self.advance(at);
    }

    /// Records that the user's command with the tape index `command` has caused the events from `first` on.
    pub(crate) fn attribute(&mut self, first: u32, command: u32) {
        if first < self.mark.events && self.commanded.last().is_none_or(|(events, _)| events.end <= first) {
            self.commanded.push((first..self.mark.events, command));
        }
    }

    /// Advances the trace's current time to `now`, if that is later.
    #[doc(hidden)]
    #[inline]
    pub fn advance(&mut self, now: TrueTime) {
        self.mark.now = self.mark.now.max(now);
    }

    /// Appends an event.
    pub(crate) fn event(&mut self, new: NewEvent<'_>) -> EventId {
        let word = self.words.index_of(new.word);
        let message = new.message.map_or(NONE, |message| message.0);
        self.append(new.kind, new.node, new.at, message, (word, new.number.unwrap_or(NONE)))
    }

    /// Appends a receive event, with the same label as the message's send. `payload` is `None` unless the
    /// bytes were altered in transit.
    pub(crate) fn receive(
        &mut self,
        node: NodeId,
        at: TrueTime,
        message: MessageId,
        copy: u16,
        payload: Option<&[u8]>,
    ) -> EventId {
        let label = self.receive_label(message);
        let event = self.append(EventKind::Receive, node, at, message.0, label);
        self.arrived(event, message, copy, payload);
        event
    }

    /// Appends a receive event at a node that intercepted the message. This does not count as the message's
    /// arrival.
    pub(crate) fn overhear(
        &mut self,
        node: NodeId,
        at: TrueTime,
        message: MessageId,
        payload: Option<&[u8]>,
    ) -> EventId {
        let label = self.receive_label(message);
        let event = self.append(EventKind::Receive, node, at, message.0, label);
        if payload.is_some() {
            self.keep_copy(ReceivedCopy { event, message, copy: 0, payload: payload.map(Into::into) });
        }
        event
    }

    /// Returns the `(string index, number)` label for a message's receive event, which is the label of its
    /// send.
    #[inline]
    fn receive_label(&mut self, message: MessageId) -> (u32, u32) {
        match some(self.messages.sent(message.index())) {
            Some(sent) => (self.events.label(sent as usize), self.events.number(sent as usize)),
            None => (self.words.intern_static("injected"), NONE),
        }
    }

    #[inline]
    pub(super) fn append(
        &mut self,
        kind: EventKind,
        node: NodeId,
        at: TrueTime,
        message: u32,
        (label, number): (u32, u32),
    ) -> EventId {
        let id = self.mark.events;
        let last = &mut self.last_of[node.index()];
        let (previous, own) = (last.id, last.own + 1);
        *last = LastEvent { id, own };
        if id as usize == self.events.len() {
            let node = node.0;
            self.events.push(EventRow { at: at.0, message, label, number, previous, own, node, kind });
        } else {
            debug_assert_eq!(
                (self.kind(EventId(id)), self.node(EventId(id)), self.at(EventId(id))),
                (kind, node, at),
                "a replay differs"
            );
        }
        self.mark.events += 1;
        self.advance(at);
        EventId(id)
    }

    /// Appends a message. If `is_sent` is true, the next event appended must be its send; otherwise it has no
    /// send event.
    #[inline]
    pub(crate) fn new_message(
        &mut self,
        from: NodeId,
        to: NodeId,
        nth: u32,
        is_sent: bool,
        codec: Codec,
        payload: &[u8],
    ) -> MessageId {
        let id = MessageId(self.mark.messages);
        if id.index() == self.messages.len() {
            let at = self.bytes.push(payload);
            self.messages.push(MessageRow {
                nth,
                sent: if is_sent { self.mark.events } else { NONE },
                payload: at,
                length: payload.len() as u32,
                received: NONE,
                last_fate: NONE,
                from: from.0,
                to: to.0,
                codec,
                is_retry: false,
                is_reply: false,
            });
        } else {
            debug_assert_eq!(self.payload(id), payload, "a replay differs");
        }
        self.mark.messages += 1;
        id
    }

    /// Marks a message as a retry.
    #[inline]
    pub(crate) fn set_retry(&mut self, message: MessageId) {
        self.messages.set_retry(message.index());
    }

    /// Marks a message as a reply.
    #[inline]
    pub(crate) fn set_reply(&mut self, message: MessageId) {
        self.messages.set_reply(message.index());
    }

    /// Records that `event` received the given copy of `message`. `payload` is `None` unless the bytes were
    /// altered in transit.
    #[inline]
    pub(super) fn arrived(&mut self, event: EventId, message: MessageId, copy: u16, payload: Option<&[u8]>) {
        let first = self.messages.received(message.index());
        if first == NONE {
            self.messages.set_received(message.index(), event.0);
        }
        let is_first = first == NONE || first == event.0;
        if is_first && copy == 0 && payload.is_none() {
            return;
        }
        self.keep_copy(ReceivedCopy { event, message, copy, payload: payload.map(Into::into) });
    }

    fn keep_copy(&mut self, copy: ReceivedCopy) {
        if self.mark.copies as usize == self.copies.len() {
            self.copies.push(copy);
        }
        self.mark.copies += 1;
    }

    /// Records something that happened to a message in transit, such as a delay or a loss. The names in
    /// `entry` are interned as static strings.
    pub(crate) fn record_fate(&mut self, entry: FateEntry<'static>) {
        let words = [entry.fault, entry.effect].map(|word| self.words.intern_static(word));
        self.record_interned_fate(entry, words);
    }

    /// Records something that happened to a message in transit, such as a delay or a loss. `fault` and
    /// `effect` are the indices of the entry's two names, which are already interned.
    #[inline]
    pub(super) fn record_interned_fate(&mut self, entry: FateEntry<'_>, [fault, effect]: [u32; 2]) {
        let place = self.mark.fates;
        if place as usize == self.fates.len() {
            let message = entry.message.index();
            self.fates.push(FateRow {
                at: entry.at.0,
                size: entry.size,
                message: entry.message.0,
                before: self.messages.add_fate(message, place),
                fault,
                effect,
                link: link_number(entry.link),
                copy: entry.copy,
                hop: entry.hop,
                unit: entry.unit,
                outcome: entry.outcome,
            });
        } else {
            debug_assert_eq!(self.fate_entry(place as usize), entry, "a replay differs");
        }
        self.mark.fates += 1;
    }

    /// Records the start of a pause, outage, partition or link cut, and returns its ID.
    pub(crate) fn begin_span(&mut self, span: Span) -> SpanId {
        let id = SpanId(self.mark.spans);
        if id.index() == self.spans.len() {
            self.spans.push(span);
            self.ended_as.push(NONE);
        }
        self.mark.spans += 1;
        id
    }

    /// Records the end of a pause, outage, partition or link cut.
    pub(crate) fn end_span(&mut self, id: SpanId, at: TrueTime) {
        if self.mark.span_ends as usize == self.span_ends.len() {
            self.ended_as[id.index()] = self.mark.span_ends;
            self.span_ends.push(id);
            self.spans[id.index()].to = Some(at);
        }
        self.mark.span_ends += 1;
    }

    /// Appends a line to a node's log.
    pub(crate) fn write_log(&mut self, line: LogLine) {
        if self.mark.logs as usize == self.logs.len() {
            self.logs.push((EventId(self.mark.events), line));
        }
        self.mark.logs += 1;
    }

    /// Records that `node` has the given clock from the next event on.
    pub(crate) fn clock_changes(&mut self, node: NodeId, clock: Oscillator) {
        if self.mark.clocks as usize == self.readings.changes() {
            self.readings.change(EventId(self.mark.events), node, clock);
        }
        self.mark.clocks += 1;
    }

    /// Returns the trace's current position, so that it can be restored later.
    pub(crate) fn place(&self) -> TracePosition {
        TracePosition { mark: self.mark, last_of: self.last_of.clone(), open_notes: self.open_notes.clone() }
    }

    /// Seeks backward or forward to a saved position, whose data must not have been discarded.
    pub(crate) fn seek(&mut self, place: &TracePosition) {
        assert!(place.mark.events as usize <= self.events.len(), "a place is kept only while its events are");
        self.mark = place.mark;
        self.last_of.clone_from(&place.last_of);
        self.open_notes.clone_from(&place.open_notes);
    }

    /// Clears the trace for a new run with the same initial nodes.
    pub(crate) fn start_anew(&mut self) {
        self.mark = Mark::default();
        self.last_of.truncate(self.readings.initial_nodes());
        self.last_of.fill(LastEvent::NONE);
        self.open_notes.clear();
        self.forget_future();
    }

    /// Discards everything after the current position, to start a new branch.
    pub(crate) fn forget_future(&mut self) {
        let mark = self.mark;
        self.branches.push(mark.events);
        self.end_failure.take_if(|failure| failure.event.0 >= mark.events);
        let (events, messages) = (mark.events as usize, mark.messages as usize);
        self.events.truncate(events);
        if messages < self.messages.len() {
            self.bytes.truncate(self.messages.payload(messages));
            self.messages.truncate(messages);
        }
        for message in 0..messages {
            if some(self.messages.received(message)).is_some_and(|event| event >= mark.events) {
                self.messages.set_received(message, NONE);
            }
        }
        for place in (mark.fates as usize..self.fates.len()).rev() {
            let message = self.fates.message(place) as usize;
            if message < messages {
                self.messages.set_last_fate(message, self.fates.before(place));
            }
        }
        self.fates.truncate(mark.fates as usize);
        self.copies.truncate(mark.copies as usize);
        for id in self.span_ends.drain(mark.span_ends as usize..) {
            self.spans[id.index()].to = None;
            self.ended_as[id.index()] = NONE;
        }
        self.spans.truncate(mark.spans as usize);
        self.ended_as.truncate(mark.spans as usize);
        self.logs.truncate(mark.logs as usize);
        self.notes.truncate(mark.notes, mark.note_ends);
        self.readings.truncate(mark.clocks as usize);
        self.names.truncate(self.last_of.len());
        self.turns.truncate(mark.turns as usize);
        self.commanded.retain(|(events, _)| events.start < mark.events);
    }
}
