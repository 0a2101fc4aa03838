//! Checks the names of events and cuts, and records them in the trace as fields.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_analysis::lettered::{self, Cut};
use lightcone_engine::sim::Trace;

use super::lay::PendingEvent;
use super::line::{self, Line, Verb, Word};
use super::{LaneActionKind, LineError, Mistake, READING, Script};

/// The maximum number of cuts in a figure.
const MAX_CUTS: usize = 26;

/// The names of the custom fields that a figure's events can have in the trace.
const FIELDS: [&str; 4] = [READING, lettered::NAME, lettered::INSIDE_CUT, lettered::EMPTY_CUT];

/// The event and message names defined so far.
#[derive(Clone, Debug, Default)]
pub(super) struct Names {
    /// Each event name, with the index of the statement that defines it.
    events: BTreeMap<String, usize>,
    /// The message names defined with `as`.
    messages: BTreeSet<String>,
}

impl Script {
    /// Validates and records the event and message names that `statement` defines. The statement belongs to
    /// the process `lane`, and is the next to be added.
    pub(super) fn note_names(
        &mut self,
        lane: usize,
        statement: &line::ParsedAction,
    ) -> Result<(), LineError> {
        let mut names = Vec::from_iter(&statement.name);
        match &statement.what {
            line::ParsedActionKind::Message(message) => {
                self.names.messages.extend(message.name.iter().map(|name| name.text.clone()));
                for ((receiver, copies), receives) in message.to.iter().zip(&message.receives) {
                    if receives.len() > copies.len() {
                        let says = "this names a receive that is not on this line; put the name on the \
                             `receives` line";
                        return Err((receiver.column, says.to_owned()));
                    }
                    names.extend(receives.iter().flatten());
                }
            }
            line::ParsedActionKind::Named(Verb::Receives, send) => _ = self.refer(lane, send),
            line::ParsedActionKind::Named(Verb::Begins | Verb::Ends, _) if !names.is_empty() => {
                return Err((names[0].column, "an interval is not an event; leave this name out".to_owned()));
            }
            _ => {}
        }
        for Word { text, column } in names {
            if self.names.events.insert(text.clone(), self.actions.len()).is_some() {
                return Err((*column, format!("two events are named {text:?}; give one another name")));
            }
        }
        Ok(())
    }

    /// Links a `receives` statement on the process `lane` to the send event that it names. The message then
    /// arrives at that statement instead of at its default time. Returns `None`, changing nothing, if there
    /// is no suitable send.
    fn refer(&mut self, lane: usize, send: &Word) -> Option<()> {
        let index =
            *self.names.events.get(&send.text).filter(|_| !self.names.messages.contains(&send.text))?;
        let statement = self.actions.get_mut(index).filter(|statement| statement.name == send.text)?;
        let LaneActionKind::Message(message) = &mut statement.what else { return None };
        let receiver = message.to.iter().position(|(to, copies)| *to == lane && *copies == [1])?;
        let is_free =
            message.receives[receiver].is_empty() && (message.name.is_none() || message.is_named_by_send);
        is_free.then(|| {
            message.to[receiver].1.clear();
            (message.name, message.is_named_by_send) = (Some(send.text.clone()), true);
            self.events -= 1;
        })
    }

    /// Validates the cuts against the lanes, after all lines have been parsed.
    pub(super) fn resolve_cuts(&mut self) -> Result<(), Mistake> {
        for (line, (read, ..)) in (1..).zip(&self.lines) {
            let Line::Cut(name, listed) = read else { continue };
            let wrong = |word: &Word, says: String| Err(Mistake { line, column: word.column as u32, says });
            if self.cuts.iter().any(|cut| cut.name == name.text) {
                return wrong(name, format!("two cuts are named {:?}; give one another name", name.text));
            }
            if self.cuts.len() == MAX_CUTS {
                return wrong(
                    name,
                    format!("there are more than {MAX_CUTS} cuts; split it into two figures"),
                );
            }
            let mut counts = vec![None; self.lanes.len()];
            for (word, count) in listed {
                let Some(lane) = self.lanes.iter().position(|lane| *lane == word.text) else {
                    let lanes = self.lanes.join(", ");
                    return wrong(word, format!("there is no lane {:?}; choose one of {lanes}", word.text));
                };
                if counts[lane].replace(*count).is_some() {
                    return wrong(word, format!("{:?} is named twice", word.text));
                }
                let events = self.events_on(lane);
                if *count > events {
                    return wrong(word, format!("{:?} has too few events; write 0 to {events}", word.text));
                }
            }
            let counts = counts.into_iter().map(Option::unwrap_or_default).collect();
            self.cuts.push(Cut { name: name.text.clone(), counts });
        }
        Ok(())
    }

    fn events_on(&self, lane: usize) -> usize {
        let events = self.actions.iter().map(|statement| match &statement.what {
            LaneActionKind::Named(Verb::Begins | Verb::Ends, _) => 0,
            LaneActionKind::Message(message) => {
                let copies =
                    message.to.iter().find(|(to, _)| *to == lane).map_or(0, |(_, copies)| copies.len());
                usize::from(statement.lane == lane) + copies
            }
            _ => usize::from(statement.lane == lane),
        });
        events.sum()
    }

    /// Returns the names of the extra fields that this figure's events carry in the trace. The clock reading
    /// is always included, and the others only if the figure has event names or `cut` lines.
    pub(super) fn fields(&self) -> Vec<String> {
        let count = if self.names.events.is_empty() && self.cuts.is_empty() { 1 } else { FIELDS.len() };
        FIELDS[..count].iter().map(|&field| field.to_owned()).collect()
    }

    /// Returns an event's `[clock reading, name]`, each empty if the source gives none. `origin` is the
    /// statement or message arrival that produces the event.
    pub(super) fn reading_and_name(&self, origin: PendingEvent) -> [&str; 2] {
        match origin {
            PendingEvent::Deed(index) => [&self.actions[index].reading, &self.actions[index].name],
            PendingEvent::Arrival { action, lane, copy, .. } => match &self.actions[action].what {
                LaneActionKind::Message(message) => [message.reading(lane), message.receive(lane, copy)]
                    .map(|text| text.map_or("", String::as_str)),
                _ => ["", ""],
            },
        }
    }

    /// Adds the fields of the trace's last event, in the order of `FIELDS`.
    pub(super) fn add_fields(&self, trace: &mut Trace, origin: PendingEvent) {
        let Some(event) = trace.events().next_back() else { return };
        for (field, text) in (0..).zip(self.reading_and_name(origin)).filter(|(_, text)| !text.is_empty()) {
            trace.add_field(field, text);
        }
        for Cut { name, counts } in &self.cuts {
            if counts[trace.node(event).index()] == trace.own_count(event) as usize {
                trace.add_field(2, name);
            } else if event.0 == 0 && counts.iter().all(|&count| count == 0) {
                trace.add_field(3, name);
            }
        }
    }
}
