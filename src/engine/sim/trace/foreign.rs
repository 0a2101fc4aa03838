//! Trace data that only imported logs have: extra fields, line numbers, logged clock readings, events that
//! receive several messages, and flags on inconsistent events.
//!
//! A simulated run stores none of this and pays nothing for it. Must not depend on any log format.

use super::Trace;
use super::{EventKind, NONE, Span};
use crate::base::{EventId, MessageId, NodeId, TrueTime, WallReading};
use crate::clocks::{ClockSpec, Oscillator};
use crate::sim::codec::Codec;
use crate::sim::column::Column;
use crate::sim::packet::FateEntry;
use crate::sim::packing::{Packed, take};

/// An event from an imported log.
#[derive(Clone, Copy, Debug)]
pub struct ForeignEvent<'a> {
    /// The kind of event.
    pub kind: EventKind,
    /// The node at which the event occurred.
    pub node: NodeId,
    /// The event's position on the time axis. Must not be earlier than that of any of its causes.
    pub at: TrueTime,
    /// The node's wall-clock reading, if the log records it.
    pub wall: Option<WallReading>,
    /// The event's one-based line number in the log file, or 0 if it has none.
    pub line: u32,
    /// The event's text in the log.
    pub text: &'a str,
    /// Whether the log's data for this event is inconsistent.
    pub is_suspect: bool,
    /// For a receive event, which copy of the message arrived. The original is 0.
    pub copy: u16,
}

/// A message from an imported log.
#[derive(Clone, Copy, Debug)]
pub struct ForeignMessage<'a> {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The zero-based number of the message among those sent from `from` to `to`.
    pub nth: u32,
    /// Whether the message has a send event. If so, that must be the next event appended to the trace.
    pub is_sent: bool,
    /// The message's content, or an empty slice if the log does not include it.
    pub payload: &'a [u8],
}

/// The logical timestamps that an imported log records for an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StatedClocks<'a> {
    /// The Lamport timestamp, if the log records one.
    pub lamport: Option<u32>,
    /// The non-zero entries of the vector timestamp, sorted by node. Empty if the log records none.
    pub vector: &'a [(NodeId, u32)],
}

/// The extra trace data of an imported log.
#[derive(Clone, Debug, Default)]
pub(super) struct LogData {
    lines: Column<u32>,
    /// The wall-clock reading of each event. Empty if the log records none.
    walls: Column<i64>,
    /// The events whose entry in `walls` is an estimate, because the log has readings only for others, in order.
    untimed: Vec<EventId>,
    /// The extra messages of events that received several at once, in event order. Each event's first message
    /// is stored elsewhere. `more_up_to` holds the index at which each event's entries end.
    more: Vec<MessageId>,
    more_up_to: Column<u32>,
    suspects: Vec<EventId>,
    /// The logical timestamps given in the log, sorted by event. Each entry holds the event, its Lamport
    /// timestamp (0 if absent), and the range of `counts` that holds its vector timestamp. Empty if computing
    /// the timestamps from the messages gives the same result.
    clocks: Vec<(EventId, u32, (u32, u32))>,
    counts: Vec<(NodeId, u32)>,
    /// The names of the log's extra fields.
    fields: Vec<String>,
    /// The values of the extra fields as `(event, field index, string table index)`, sorted by event.
    values: Column<(EventId, u16, u32)>,
}

impl Packed for (EventId, u16, u32) {}

impl LogData {
    /// Serialises the log data and appends it to `bytes`.
    pub(super) fn pack(&self, bytes: &mut Vec<u8>) {
        let Self { lines, walls, untimed, more, more_up_to, suspects, clocks, counts, fields, values } = self;
        Codec::Compact.encode(&(untimed, more, suspects, clocks, counts, fields), bytes);
        lines.pack(bytes);
        walls.pack(bytes);
        more_up_to.pack(bytes);
        values.pack(bytes);
    }

    /// Deserialises data written by [`Self::pack`] from the front of `bytes`.
    pub(super) fn unpack(bytes: &mut &[u8]) -> Option<Self> {
        let (untimed, more, suspects, clocks, counts, fields) = take(bytes)?;
        let (lines, walls) = (Column::unpack(bytes)?, Column::unpack(bytes)?);
        let (more_up_to, values) = (Column::unpack(bytes)?, Column::unpack(bytes)?);
        Some(Self { lines, walls, untimed, more, more_up_to, suspects, clocks, counts, fields, values })
    }

    /// Returns all but the first of the messages that `event` received. An event in an imported log can
    /// receive several at once.
    #[inline]
    pub(super) fn more(&self, event: EventId) -> &[MessageId] {
        let up_to = |event: usize| self.more_up_to.get(event) as usize;
        let before = event.index().checked_sub(1).map_or(0, up_to);
        &self.more[before..up_to(event.index())]
    }

    pub(super) fn wall(&self, event: EventId) -> Option<WallReading> {
        (event.index() < self.walls.len()).then(|| WallReading(self.walls.get(event.index())))
    }

    pub(super) fn memory(&self) -> usize {
        self.lines.memory() + self.walls.memory() + self.values.memory() + self.more_up_to.memory()
    }
}

impl Trace {
    /// Creates an empty trace with the given node names, to be filled from an imported log. The nodes' clocks
    /// are treated as exact unless the log records their readings.
    #[doc(hidden)]
    pub fn of_log(names: Vec<String>) -> Self {
        let clocks = vec![Oscillator::new(ClockSpec::default()); names.len()];
        let mut trace = Self::new(names, clocks);
        trace.foreign = Some(Box::default());
        trace
    }

    /// Sets the names of the extra fields that a log's events can have. `add_field` refers to them by index.
    #[doc(hidden)]
    pub fn name_fields(&mut self, names: &[String]) {
        if let Some(foreign) = &mut self.foreign {
            foreign.fields = names.to_vec();
        }
    }

    /// Sets the extra field with the index `field` on the most recently added event.
    #[doc(hidden)]
    pub fn add_field(&mut self, field: u16, text: &str) {
        let (Some(foreign), Some(last)) = (&mut self.foreign, self.mark.events.checked_sub(1)) else {
            return;
        };
        let place = self.words.intern_text(text);
        foreign.values.push((EventId(last), field, place));
    }

    /// Returns the extra fields of a log event as `(name, value)` pairs.
    #[doc(hidden)]
    pub fn fields(&self, event: EventId) -> impl Iterator<Item = (&str, &str)> {
        let foreign = self.foreign.as_deref();
        let first =
            foreign.map_or(0, |foreign| foreign.values.partition_point(|(other, _, _)| other < event));
        let value = move |row: usize| {
            let foreign = foreign.filter(|foreign| row < foreign.values.len())?;
            let (other, field, place) = foreign.values.get(row);
            let name = foreign.fields.get(usize::from(field)).map_or("", String::as_str);
            (other == event).then(|| (name, self.words.get(place)))
        };
        (first..).map_while(value)
    }

    /// Stores the logged Lamport and vector timestamps of the most recently added event.
    #[doc(hidden)]
    pub fn state_clocks(&mut self, lamport: Option<u32>, vector: &[(NodeId, u32)]) {
        let (Some(foreign), Some(last)) = (&mut self.foreign, self.mark.events.checked_sub(1)) else {
            return;
        };
        let from = foreign.counts.len() as u32;
        foreign.counts.extend_from_slice(vector);
        foreign.clocks.push((EventId(last), lamport.unwrap_or(0), (from, foreign.counts.len() as u32)));
    }

    /// Returns the Lamport and vector timestamps that an imported log gives for `event`, or `None` if none
    /// are stored.
    ///
    /// Timestamps can normally be computed from the messages. They are stored only if that may give a
    /// different result, because events are missing or the log is inconsistent.
    #[doc(hidden)]
    pub fn stated_clocks(&self, event: EventId) -> Option<StatedClocks<'_>> {
        let foreign = self.foreign.as_ref()?;
        let index = foreign.clocks.binary_search_by_key(&event, |(event, ..)| *event).ok()?;
        let (_, lamport, (from, to)) = foreign.clocks[index];
        let vector = &foreign.counts[from as usize..to as usize];
        Some(StatedClocks { lamport: Some(lamport).filter(|&lamport| lamport > 0), vector })
    }

    /// Returns whether the trace was imported from a log rather than simulated.
    #[doc(hidden)]
    pub fn is_of_log(&self) -> bool {
        self.foreign.is_some()
    }

    /// Returns the one-based line number of an event in its log file, if known.
    #[doc(hidden)]
    pub fn line(&self, event: EventId) -> Option<u32> {
        let lines = &self.foreign.as_ref()?.lines;
        (event.index() < lines.len()).then(|| lines.get(event.index())).filter(|&line| line > 0)
    }

    /// Returns the log events whose data is inconsistent, in ascending order.
    #[doc(hidden)]
    pub fn suspects(&self) -> &[EventId] {
        self.foreign.as_ref().map_or(&[], |foreign| &foreign.suspects)
    }

    /// Returns whether the log's data for `event` is inconsistent.
    #[doc(hidden)]
    pub fn is_suspect(&self, event: EventId) -> bool {
        self.suspects().binary_search(&event).is_ok()
    }

    /// Returns whether the wall-clock readings come from an imported log.
    #[doc(hidden)]
    pub fn states_walls(&self) -> bool {
        self.foreign.as_ref().is_some_and(|foreign| !foreign.walls.is_empty())
    }

    /// Returns whether the trace was imported from a log without wall-clock times. Event times then indicate
    /// only the order of the events.
    #[doc(hidden)]
    pub fn is_timeless(&self) -> bool {
        self.is_of_log() && !self.states_walls()
    }

    /// Returns whether `event` comes from a log that has times, but none for this event.
    #[doc(hidden)]
    pub fn is_untimed(&self, event: EventId) -> bool {
        self.foreign.as_ref().is_some_and(|foreign| foreign.untimed.binary_search(&event).is_ok())
    }

    /// Returns whether the time of `event` may be shown. Otherwise it only places the event on the axis.
    #[doc(hidden)]
    pub fn has_time(&self, event: EventId) -> bool {
        !self.is_timeless() && !self.is_untimed(event)
    }

    /// Returns whether a log event sends a message to, or receives one from, a party that is not a node of
    /// the trace.
    #[doc(hidden)]
    pub fn is_with_outside(&self, event: EventId) -> bool {
        let outside = |message: MessageId| {
            self.sender(message) == self.receiver(message)
                && (self.sent(message).is_none() || self.first_arrival(message).is_none())
        };
        self.is_of_log() && self.message(event).is_some_and(outside)
    }

    /// Appends a message from a log, and returns its ID.
    #[doc(hidden)]
    pub fn add_message(&mut self, message: &ForeignMessage<'_>) -> MessageId {
        let ForeignMessage { from, to, nth, is_sent, payload } = *message;
        self.new_message(from, to, nth, is_sent, Codec::default(), payload)
    }

    /// Appends an entry to a message's hop-by-hop history. Entries must be added in their original order.
    #[doc(hidden)]
    pub fn add_fate(&mut self, entry: FateEntry<'_>) {
        let words = [entry.fault, entry.effect].map(|word| self.words.intern_text(word));
        self.record_interned_fate(entry, words);
    }

    /// Appends a span, such as an outage or partition, from a log.
    #[doc(hidden)]
    pub fn add_span(&mut self, span: Span) {
        let to = span.to;
        let id = self.begin_span(span);
        if let Some(to) = to {
            self.end_span(id, to);
        }
    }

    /// Appends an event from a log, and returns its ID.
    ///
    /// The sends of all `received` messages must already be in the trace. An event with received messages
    /// counts as a receive, whatever else it does.
    #[doc(hidden)]
    pub fn add_event(
        &mut self,
        event: &ForeignEvent<'_>,
        received: &[MessageId],
        sent: Option<MessageId>,
    ) -> EventId {
        let id = self.mark.events;
        self.begin_turn(event.at);
        let Some(foreign) = &mut self.foreign else { return EventId(id) };
        let label = self.words.intern_text(event.text);
        foreign.lines.push(event.line);
        if let Some(wall) = event.wall {
            // If the log has readings for only some events, the others get their true time.
            while foreign.walls.len() < id as usize {
                let before = self.events.at(foreign.walls.len());
                foreign.untimed.push(EventId(foreign.walls.len() as u32));
                foreign.walls.push(before as i64);
            }
            foreign.walls.push(wall.0);
        } else if !foreign.walls.is_empty() {
            foreign.untimed.push(EventId(id));
            foreign.walls.push(event.at.0 as i64);
        }
        if event.is_suspect {
            foreign.suspects.push(EventId(id));
        }
        foreign.more.extend(received.iter().skip(1));
        foreign.more_up_to.push(foreign.more.len() as u32);
        let message = received.first().copied().or(sent).map_or(NONE, |message| message.0);
        self.append(event.kind, event.node, event.at, message, (label, NONE));
        for &message in received {
            // A receive at any other node is an interception, not an arrival.
            if self.receiver(message) == event.node {
                self.arrived(EventId(id), message, event.copy, None);
            }
        }
        EventId(id)
    }
}
