//! What a log from elsewhere brings beside the tables of a run: texts of its own, lines, readings that it states,
//! events that bring several messages at once, and doubts.
//!
//! A run has none of it and pays nothing for it. Must not know how a log was written.

use super::Trace;
use super::{EventKind, NONE, Span};
use crate::base::{EventId, MessageId, NodeId, TrueTime, WallReading};
use crate::clocks::{ClockSpec, Oscillator};
use crate::sim::codec::Codec;
use crate::sim::column::Column;
use crate::sim::packet::FateEntry;
use crate::sim::packing::{Packed, take};

/// An event of a log.
#[derive(Clone, Copy, Debug)]
pub struct ForeignEvent<'a> {
    /// What kind of event it is.
    pub kind: EventKind,
    /// The node at which it happened.
    pub node: NodeId,
    /// Its place on the axis of time; never before that of a cause.
    pub at: TrueTime,
    /// What the node's clock showed, if the log says so.
    pub wall: Option<WallReading>,
    /// The line of the file where it stands, counted from 1; 0 if it has none.
    pub line: u32,
    /// What the log says of it.
    pub text: &'a str,
    /// Whether something about it cannot be right.
    pub is_suspect: bool,
    /// Which copy of its message a receive brought; 0 is the original.
    pub copy: u16,
}

/// A message of a log.
#[derive(Clone, Copy, Debug)]
pub struct ForeignMessage<'a> {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// Which message of the pair it is, counted from 0.
    pub nth: u32,
    /// Whether its send is the next event to be appended; otherwise it has none.
    pub is_sent: bool,
    /// What it says, if the log tells.
    pub payload: &'a [u8],
}

/// What a log says of the logical clocks at an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StatedClocks<'a> {
    /// Lamport's clock, if it says so.
    pub lamport: Option<u32>,
    /// The vector clock, without zeros and in the order of nodes; empty if it says nothing.
    pub vector: &'a [(NodeId, u32)],
}

/// What a log adds, one row an event where it is a column.
#[derive(Clone, Debug, Default)]
pub(super) struct Foreign {
    lines: Column<u32>,
    /// Stated readings; empty unless the log states some.
    walls: Column<i64>,
    /// Further messages that events received, in order of events, and how many there are up to each event.
    more: Vec<MessageId>,
    more_up_to: Column<u32>,
    suspects: Vec<EventId>,
    /// Of an event what Lamport's clock says, 0 if nothing, and where its counts lie; in order of events. Empty where the
    /// clocks are what the arrows say.
    clocks: Vec<(EventId, u32, (u32, u32))>,
    counts: Vec<(NodeId, u32)>,
    /// The names of further fields.
    fields: Vec<String>,
    /// Of an event a field, and the place of its text among all words; in order of events.
    values: Column<(EventId, u16, u32)>,
}

impl Packed for (EventId, u16, u32) {}

impl Foreign {
    /// Appends it to `bytes`.
    pub(super) fn pack(&self, bytes: &mut Vec<u8>) {
        let Self { lines, walls, more, more_up_to, suspects, clocks, counts, fields, values } = self;
        Codec::Compact.encode(&(more, suspects, clocks, counts, fields), bytes);
        lines.pack(bytes);
        walls.pack(bytes);
        more_up_to.pack(bytes);
        values.pack(bytes);
    }

    /// Takes what [`Self::pack`] wrote from the front of `bytes`.
    pub(super) fn unpack(bytes: &mut &[u8]) -> Option<Self> {
        let (more, suspects, clocks, counts, fields) = take(bytes)?;
        let (lines, walls) = (Column::unpack(bytes)?, Column::unpack(bytes)?);
        let (more_up_to, values) = (Column::unpack(bytes)?, Column::unpack(bytes)?);
        Some(Self { lines, walls, more, more_up_to, suspects, clocks, counts, fields, values })
    }

    /// The further messages that an event received.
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
    /// An empty trace of these nodes, to be filled from a log. Their clocks go right as long as nothing is stated.
    pub fn of_log(names: Vec<String>) -> Self {
        let clocks = vec![Oscillator::new(ClockSpec::default()); names.len()];
        let mut trace = Self::new(names, clocks);
        trace.foreign = Some(Box::default());
        trace
    }

    /// Names the further fields that events of a log may have, by their places.
    pub fn name_fields(&mut self, names: &[String]) {
        if let Some(foreign) = &mut self.foreign {
            foreign.fields = names.to_vec();
        }
    }

    /// Notes what a field, by its place, says of the last event that was added.
    pub fn add_field(&mut self, field: u16, text: &str) {
        let (Some(foreign), Some(last)) = (&mut self.foreign, self.mark.events.checked_sub(1)) else {
            return;
        };
        let place = self.words.place_of_text(text);
        foreign.values.push((EventId(last), field, place));
    }

    /// What the further fields of a log say of an event: name and text.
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

    /// Notes what a log says of the logical clocks at the last event that was added.
    pub fn state_clocks(&mut self, lamport: Option<u32>, vector: &[(NodeId, u32)]) {
        let (Some(foreign), Some(last)) = (&mut self.foreign, self.mark.events.checked_sub(1)) else {
            return;
        };
        let from = foreign.counts.len() as u32;
        foreign.counts.extend_from_slice(vector);
        foreign.clocks.push((EventId(last), lamport.unwrap_or(0), (from, foreign.counts.len() as u32)));
    }

    /// What a log says of the logical clocks at an event, where that may be otherwise than the arrows say: events are
    /// missing, or something is wrong.
    pub fn stated_clocks(&self, event: EventId) -> Option<StatedClocks<'_>> {
        let foreign = self.foreign.as_ref()?;
        let place = foreign.clocks.binary_search_by_key(&event, |(event, ..)| *event).ok()?;
        let (_, lamport, (from, to)) = foreign.clocks[place];
        let vector = &foreign.counts[from as usize..to as usize];
        Some(StatedClocks { lamport: Some(lamport).filter(|&lamport| lamport > 0), vector })
    }

    /// Whether it was read from a log and not recorded by a run.
    pub fn is_of_log(&self) -> bool {
        self.foreign.is_some()
    }

    /// The line of its file where an event of a log stands, counted from 1.
    pub fn line(&self, event: EventId) -> Option<u32> {
        let lines = &self.foreign.as_ref()?.lines;
        (event.index() < lines.len()).then(|| lines.get(event.index())).filter(|&line| line > 0)
    }

    /// The events of a log of which something cannot be right, in order.
    pub fn suspects(&self) -> &[EventId] {
        self.foreign.as_ref().map_or(&[], |foreign| &foreign.suspects)
    }

    /// Whether something about an event cannot be right.
    pub fn is_suspect(&self, event: EventId) -> bool {
        self.suspects().binary_search(&event).is_ok()
    }

    /// Whether the readings of the nodes' clocks are those that a log states.
    pub fn states_walls(&self) -> bool {
        self.foreign.as_ref().is_some_and(|foreign| !foreign.walls.is_empty())
    }

    /// Whether nobody has said when anything happened: then places on the axis of time are an order and no times.
    pub fn is_timeless(&self) -> bool {
        self.is_of_log() && !self.states_walls()
    }

    /// Whether an event brings a message from somewhere that has no node here, or sends one there.
    pub fn is_with_outside(&self, event: EventId) -> bool {
        let outside = |message: MessageId| {
            self.sender(message) == self.receiver(message)
                && (self.sent(message).is_none() || self.first_arrival(message).is_none())
        };
        self.is_of_log() && self.message(event).is_some_and(outside)
    }

    /// Appends a message.
    pub fn add_message(&mut self, message: &ForeignMessage<'_>) -> MessageId {
        let ForeignMessage { from, to, nth, is_sent, payload } = *message;
        self.new_message(from, to, nth, is_sent, Codec::default(), payload)
    }

    /// Notes a line of a message's fate. Lines come in the order in which they were signed.
    pub fn add_fate(&mut self, entry: FateEntry<'_>) {
        let words = [entry.fault, entry.effect].map(|word| self.words.place_of_text(word));
        self.sign_in(entry, words);
    }

    /// Notes a stretch of time in which something held.
    pub fn add_span(&mut self, span: Span) {
        let to = span.to;
        let id = self.begin_span(span);
        if let Some(to) = to {
            self.end_span(id, to);
        }
    }

    /// Appends an event of a log, the sends of whose messages come before it. An event with `received` messages
    /// is a receive, whatever else it does.
    pub fn add_event(
        &mut self,
        event: &ForeignEvent<'_>,
        received: &[MessageId],
        sent: Option<MessageId>,
    ) -> EventId {
        let id = self.mark.events;
        self.begin_turn(event.at);
        let Some(foreign) = &mut self.foreign else { return EventId(id) };
        let label = self.words.place_of_text(event.text);
        foreign.lines.push(event.line);
        if let Some(wall) = event.wall {
            // A log that states some readings and not others: what is not stated is as it was true.
            while foreign.walls.len() < id as usize {
                let before = self.events.at(foreign.walls.len());
                foreign.walls.push(before as i64);
            }
            foreign.walls.push(wall.0);
        } else if !foreign.walls.is_empty() {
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
            // Whoever else receives it overhears it.
            if self.receiver(message) == event.node {
                self.arrived(EventId(id), message, event.copy, None);
            }
        }
        EventId(id)
    }
}
