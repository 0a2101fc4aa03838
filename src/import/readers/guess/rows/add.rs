//! Adds a parsed event object to a log, with either its vector clock or its ID references.

use std::borrow::Cow;

use lightcone_formats::BadLog;

use super::names::{DEPTH_RANK, LINKS, Role, plain};
use super::{EventObject, MAX_NAMED, NO_PARENT, NO_SPAN, NO_VERB, verb};
use crate::graph::links::Role as Said;
use crate::log::Log;
use crate::readers::spans::{self, Reference, Relation, Span, SpanRole, whole};
use crate::text::members::{each_element, each_member, scalar, string};
use crate::text::{clock, phrase};

/// The warning for a span whose end time cannot be computed.
const NO_UNIT: &str = "the duration cannot be added to the time, since their units are not known to agree, so such spans have no \
                       end; write the end as `end_time`";

/// Returns whether the text contains a word for sending or receiving.
fn has_message_verb(text: &str) -> bool {
    verb(text).is_some() || phrase::words(text).any(|word| phrase::verb(&word.to_lowercase()).is_some())
}

impl<'a> EventObject<'a> {
    /// Adds an event that has a vector clock to a log.
    pub(super) fn add_by_clock(&self, log: &mut Log, line: u32) -> Result<(), BadLog> {
        match self.text(Role::Host).filter(|_| self.has_vector()) {
            Some(host) => self.add_clock_of(&host, log, line),
            None => {
                log.unread.add_by(line, || self.missing_field_message());
                Ok(())
            }
        }
    }

    /// Adds an event that has a vector clock but no host field. Its host may be inferred from the clocks
    /// later.
    pub(super) fn add_by_clock_alone(&self, log: &mut Log, line: u32) -> Result<(), BadLog> {
        if self.has_vector() && self.likely_host().is_none() {
            return self.add_clock_of("?", log, line);
        }
        log.unread.add_by(line, || self.missing_field_message());
        Ok(())
    }

    fn add_clock_of(&self, host: &str, log: &mut Log, line: u32) -> Result<(), BadLog> {
        let clock = self.raw(Role::Clock).unwrap_or_default();
        let clock = if clock.starts_with('"') { string(clock) } else { Some(Cow::Borrowed(clock)) };
        let text = self.text(Role::Event).unwrap_or_default();
        let before = log.events.len();
        log.add(line, host, &text, self.time(Role::Time), |hosts, out| {
            clock::read(&clock.unwrap_or_default(), hosts, out)
        })?;
        self.add_dates(log, before);
        self.add_notes(log, before);
        Ok(())
    }

    /// Attaches the dates of this object's start and end to its events, the first of which has the index `first`.
    fn add_dates(&self, log: &mut Log, first: usize) {
        let (begin, end) = (self.text(Role::Time), self.text(Role::End));
        let date = |time: Option<&str>| self.style.date(time?);
        log.set_date(first, date(begin.as_deref()));
        if log.events.len() > first + 1 {
            log.set_date(first + 1, date(end.as_deref().or(begin.as_deref())));
        }
    }

    fn add_notes(&self, log: &mut Log, before: usize) {
        if log.events.len() > before {
            for (name, value) in &self.notes {
                log.note(name, &scalar(value).unwrap_or_default());
            }
        }
    }

    /// Handles a row that describes both ends of a message, such as `from,to,sent_at,received_at`, by adding
    /// a send and a receive to `log`. Returns `false` for any other row.
    fn add_send_and_receive(&self, log: &mut Log, line: u32) -> Result<bool, BadLog> {
        let ends = self.text(Role::From).zip(self.text(Role::To));
        let times = self.time(Role::Time).zip(self.time(Role::End));
        let (Some((from, to)), Some((sent, received)), None) = (ends, times, self.raw(Role::Host)) else {
            return Ok(false);
        };
        let text = self.text(Role::Event).unwrap_or_default();
        let before = log.events.len();
        log.add(line, &from, &text, Some(sent), |_, _| Ok(()))?;
        log.add(line, &to, &text, Some(received), |_, _| Ok(()))?;
        if log.events.len() == before + 2 {
            self.add_dates(log, before);
            log.links.add_direct(before, before + 1);
            log.links.is_unordered = true;
        }
        Ok(true)
    }

    /// Adds an event that refers to its causes or messages by ID.
    pub(super) fn add_by_names(&self, log: &mut Log, line: u32) -> Result<(), BadLog> {
        if self.add_send_and_receive(log, line)? {
            return Ok(());
        }
        let (Some(host), Some(place)) = (self.host(), self.host_instance()) else {
            log.unread.add_by(line, || self.missing_field_message());
            return Ok(());
        };
        let trace = self.text(Role::Trace).unwrap_or_default();
        let segment = self.text(Role::Segment);
        let in_segment = |id: Cow<'a, str>| match &segment {
            Some(segment) => Cow::Owned(format!("{segment}/{id}")),
            None => id,
        };
        // pandas writes the integers of a column as floats if any value is missing.
        let whole = |id: Cow<'a, str>| match id {
            Cow::Borrowed(id) => Cow::Borrowed(whole(id)),
            Cow::Owned(id) => Cow::Owned(id),
        };
        let id = self.text(Role::Id).map(whole).map(in_segment).unwrap_or_default();
        // The root span may give the trace ID as its parent.
        let is_span = |id: &Cow<'_, str>| *id != NO_SPAN && *id != trace;
        let parents = self.all(Role::Causes).into_iter().filter(is_span).map(whole).map(in_segment);
        let causes: Vec<_> = parents.map(|id| (Relation::ChildOf, id)).chain(self.references()).collect();
        let message = self.message();
        let said = self.text(Role::Event).filter(|text| message.is_none() || !has_message_verb(text));
        let text = said.or_else(|| message.as_ref().map(|(_, message)| message.clone()));
        let text = text.or_else(|| self.text(Role::Verb)).unwrap_or_default();
        let event = log.events.len();
        let begin = self.time(Role::Time);
        let end = self.end(begin);
        if let (Some(_), Some(_), false) = (begin, end, id.is_empty()) {
            let span = Span {
                line,
                host: &place,
                name: &text,
                part: self.text(Role::Part).map_or(SpanRole::Other, |part| SpanRole::of(&part)),
                trace: &trace,
                id: &id,
                has_free_ids: true,
                references: causes
                    .iter()
                    .map(|(relation, id)| Reference { relation: *relation, trace: &trace, id })
                    .collect(),
                begin,
                end,
                ..Span::default()
            };
            span.add_to(log)?;
            self.add_dates(log, event);
            return Ok(());
        }
        log.add(line, &place, &text, begin, |_, _| Ok(()))?;
        if log.events.len() == event {
            return Ok(());
        }
        if begin.is_some() && self.is_span() && self.raw(Role::Duration).is_some() && log.warnings.count == 0
        {
            log.warnings.add(line, Some(NO_UNIT.to_owned()));
        }
        let peer = match message {
            Some((Said::Receives, _)) => Role::From,
            _ => Role::To,
        };
        let peer = self.text(peer).filter(|peer| *peer != host).map(|peer| log.hosts.intern(&peer));
        log.events[event].lamport = self.lamport().unwrap_or_default();
        log.events[event].peer = peer;
        log.links.counters.extend(self.counter().map(|counter| (event as u32, counter)));
        if !id.is_empty() {
            log.links.add_name(event, Said::Is, spans::name(&trace, &id, true));
        }
        for (_, cause) in causes {
            log.links.add_name(event, Said::After, spans::name(&trace, &cause, true));
        }
        if let Some((said, message)) = message {
            log.links.add(event, said, &["message", &message]);
        }
        for (role, said) in [(Role::Sends, Said::Sends), (Role::Receives, Said::Receives)] {
            for message in self.all(role) {
                log.links.add(event, said, &["message", &message]);
            }
        }
        self.add_dates(log, event);
        self.add_notes(log, event);
        Ok(())
    }

    /// Returns the tracing spans in this row's list of references or links, as
    /// `(kind of reference, span ID)`. A parent given in a separate field is not included.
    fn references(&self) -> Vec<(Relation, Cow<'a, str>)> {
        let Some((rank, value)) = self.roles[Role::References as usize] else { return Vec::new() };
        let mut found = Vec::new();
        let mut add = |one: &'a str| {
            let mut relation = if rank % DEPTH_RANK == LINKS { Relation::Link } else { Relation::ChildOf };
            let _no_object = each_member(one, |name, value| {
                if plain(&name) == "reftype" {
                    relation = Relation::of(value);
                }
                Ok(())
            });
            found.extend(Self::names_in(one, Role::References).into_iter().map(|id| (relation, id)));
            Ok(())
        };
        let _no_list = if value.starts_with('[') { each_element(value, add).ok() } else { add(value).ok() };
        found
    }

    fn all(&self, role: Role) -> Vec<Cow<'a, str>> {
        self.raw(role).map(|value| Self::names_in(value, role)).unwrap_or_default()
    }

    /// Extracts the IDs from a JSON value: a single ID, an array of IDs, or an array of objects with an ID
    /// each.
    fn names_in(value: &'a str, role: Role) -> Vec<Cow<'a, str>> {
        let one = |value: &'a str| match value.as_bytes().first() {
            Some(b'{') => {
                let (mut found, mut segment) = (None, None);
                let _no_object = each_member(value, |name, value| {
                    match &*plain(&name) {
                        "spanid" | "id" | "eventid" | "messageid" | "parentspanid" => {
                            found = found.take().or_else(|| scalar(value));
                        }
                        "parentsegmentid" => segment = scalar(value),
                        _ => {}
                    }
                    Ok(())
                });
                match (segment, found) {
                    (Some(segment), Some(id)) => Some(Cow::Owned(format!("{segment}/{id}"))),
                    (_, found) => found,
                }
            }
            _ => scalar(value).filter(|text| !text.is_empty() && text != "true" && text != "false"),
        };
        if !value.starts_with('[') {
            let text = one(value);
            // Split lists such as `e1 e2`, since event IDs contain no spaces.
            return match &text {
                Some(Cow::Borrowed(text)) if role == Role::Causes => {
                    text.split([' ', ',', ';']).filter(|name| !name.is_empty()).map(Cow::Borrowed).collect()
                }
                _ => text.into_iter().collect(),
            };
        }
        let mut found = Vec::new();
        let _no_list = each_element(value, |element| {
            found.extend(one(element));
            Ok(())
        });
        found
    }

    /// Returns up to `MAX_NAMED` of the object's field names, for a diagnostic.
    fn names(&self) -> Vec<Cow<'a, str>> {
        let mut names = Vec::new();
        let _all = each_member(self.object, |name, _| {
            names.push(name);
            Ok(())
        });
        names.extend(self.notes.iter().map(|(name, _)| name.clone()).filter(|name| name.contains('.')));
        names.truncate(MAX_NAMED);
        names
    }

    /// Returns an unrecognised field that probably names the host, because its value appears in the vector
    /// clock.
    fn likely_host(&self) -> Option<&str> {
        let clock = self.raw(Role::Clock)?;
        let is_in_clock =
            |(_, value): &&(Cow<'_, str>, &str)| value.starts_with('"') && clock.contains(value);
        self.notes.iter().find(is_in_clock).map(|(name, _)| &**name)
    }

    /// Returns a diagnostic that explains which required field is missing and how to specify it.
    fn missing_field_message(&self) -> String {
        let clock = self.raw(Role::Clock).filter(|_| self.has_vector());
        let mut names = self.names();
        if self.is_host_given && self.host().is_none() {
            return format!(
                "the object lacks the field that `--fields` names as the host; its fields are {}",
                names.join(", ")
            );
        }
        let (what, example) = match (self.host(), clock) {
            (None, Some(_)) => {
                let likely = self.likely_host();
                if likely.is_some() {
                    names.clear();
                }
                ("the host", format!("host={}", likely.unwrap_or("NAME")))
            }
            (None, None) => ("the host", "host=NAME".to_owned()),
            (Some(_), _) if self.is_span() || names.iter().any(|name| plain(name) == "traceparent") => {
                return NO_PARENT.to_owned();
            }
            (Some(_), _) if self.has_correlation_id() && self.raw(Role::Message) != self.raw(Role::Id) => {
                return NO_VERB.to_owned();
            }
            (Some(_), _) if self.lamport().is_some() => {
                return "the clock is a single number, like a Lamport clock, which does not determine causal \
                 order; log a vector clock, or the ids of messages or causes"
                    .to_owned();
            }
            (Some(_), _) => (
                "a vector clock, of causes or of messages",
                "clock=NAME`, `cause=NAME` or `message=NAME".to_owned(),
            ),
        };
        let others = match names.as_slice() {
            [] => String::new(),
            _ => format!("; its fields are {}", names.join(", ")),
        };
        format!(
            "the object has no field of {what} with a known name; name it with `--fields {example}`{others}"
        )
    }
}
