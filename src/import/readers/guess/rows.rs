//! Interprets a JSON object as an event, recognising many alternative field names.
//!
//! Causality comes from a vector clock, or from the IDs of causes, a parent or messages.

mod add;
mod counter;
mod host;
mod meaning;
mod names;
mod read;

use std::borrow::Cow;

use lightcone_formats::{BadLog, Fields};

use super::vector_clock_lines as plain_lines;
use crate::graph::links::Role as Said;
use crate::log::{INSTANCE_SEPARATOR, Log};
use crate::readers::spans::{SpanRole, Tag};
use crate::text::members::{each_element, each_member, scalar};
use crate::text::phrase;
use crate::text::time_column::{Style, Survey, duration_with_unit};
pub(crate) use meaning::FieldRoles;
use names::{CORRELATION_IDS, DEPTH_RANK, FROM_NAME_INDICES, OWN_NAMES, ROLES, Role, SPAN, plain};
pub(crate) use names::{
    describe_whole_message, is_usual, names_causes, names_clock, names_count, names_event, names_host,
    names_message, names_parents, names_peer, names_sender, names_several, names_span,
};
pub(crate) use read::{read, with_host};

/// The name of the synthetic field that records which of several files an object came from.
pub(crate) const FILE: &str = "(file)";

/// Maximum nesting depth at which an event's fields are recognised.
const MAX_DEPTH: usize = 4;

/// Classifies a word as a send or a receive, or returns `None` if it is neither.
fn verb(text: &str) -> Option<Said> {
    let text = plain(text);
    phrase::verb(&text).or(match &*text {
        "in" | "incoming" | "get" | "arrive" | "arrives" => Some(Said::Receives),
        "out" | "outgoing" => Some(Said::Sends),
        _ => None,
    })
}

/// A JSON event object with its fields assigned to roles such as host, clock and time.
#[derive(Clone, Debug, Default)]
struct EventObject<'a> {
    /// The JSON field chosen for each part of the event (host, clock, time and so on), indexed by `Role`.
    /// Each entry holds the rank of the match (lower is better) and the field's raw value.
    roles: [Option<(usize, &'a str)>; ROLES],
    notes: Vec<(Cow<'a, str>, &'a str)>,
    object: &'a str,
    /// The timestamp format used in the log.
    style: Style,
    /// Whether the user specified the host field.
    is_host_given: bool,
}

impl<'a> EventObject<'a> {
    /// Parses a JSON object, and works out which fields hold the event's host, clock, time and so on.
    ///
    /// # Errors
    /// Returns a message if the object is malformed.
    fn read(text: &'a str, names: &mut FieldRoles<'_>) -> Result<Self, String> {
        let text = document(text);
        let mut row = Self {
            object: text,
            style: names.style,
            is_host_given: names.is_host_given(),
            ..Self::default()
        };
        row.take(text, ("", ""), 0, names)?;
        Ok(row)
    }

    fn take(
        &mut self,
        text: &'a str,
        (above, before): (&str, &str),
        depth: usize,
        names: &mut FieldRoles<'_>,
    ) -> Result<(), String> {
        let each = each_member(text, |name, value| {
            let value = untyped(value);
            if value == "null" {
                return Ok(());
            }
            let path = if above.is_empty() { name.clone() } else { Cow::Owned(format!("{above}.{name}")) };
            let index = names.meaning(&path, &name, before);
            let meaning = &names.known[index].1;
            let mut is_taken = false;
            for &(role, rank) in &meaning.roles {
                let fits = match role {
                    // Ignore values that mean neither send nor receive.
                    Role::Verb => scalar(value).is_some_and(|text| verb(&text).is_some()),
                    Role::Part => scalar(value).is_some_and(|text| SpanRole::of(&text) != SpanRole::Other),
                    // An output stream is not a host.
                    Role::Host if matches!(value, "\"stdout\"" | "\"stderr\"") => false,
                    // A Rust module path is not a receiver.
                    Role::To if name == "target" && value.contains("::") => false,
                    Role::Host | Role::Event | Role::Execution | Role::Time => !value.starts_with(['{', '[']),
                    _ => true,
                };
                let best = &mut self.roles[role as usize];
                if fits && best.is_none_or(|(best, _)| rank < best) {
                    *best = Some((rank, value));
                    is_taken |= role as usize <= Role::Lamport as usize;
                }
            }
            match &meaning.inside {
                Some(before) if value.starts_with('{') && !is_taken && depth < MAX_DEPTH => {
                    let before = before.clone();
                    // A span named `node` describes a node.
                    let node = (before == SPAN).then_some(value).and_then(node_of);
                    let path = node.as_ref().map_or(path.clone(), |node| format!("{path} {node}").into());
                    self.take(value, (&path, &node.unwrap_or(before)), depth + 1, names)?;
                }
                Some(before) if before.is_empty() && value.starts_with('[') => self.take_tags(value),
                // Objects and arrays are not stored as searchable text.
                _ if !is_taken && !value.starts_with(['{', '[']) && name != FILE => {
                    self.notes.push((path, value));
                }
                _ => {}
            }
            Ok(())
        });
        each.map_err(|broken| broken.to_string())
    }

    /// Extracts the service name and span kind from a tracing tool's list of tags.
    fn take_tags(&mut self, text: &'a str) {
        let _no_tags = each_element(text, |element| {
            let tag: Option<Tag<'a>> = serde_json::from_str(element).ok();
            let role = tag.as_ref().and_then(|tag| match &*tag.key {
                "service.name" => Some(Role::Host),
                "span.kind" => Some(Role::Part),
                _ => None,
            });
            if let Some((role, value)) = role.zip(tag.and_then(|tag| tag.quoted())) {
                self.roles[role as usize].get_or_insert((ROLES, value));
            }
            Ok(())
        });
    }

    fn raw(&self, role: Role) -> Option<&'a str> {
        self.roles[role as usize].map(|(_, value)| value)
    }

    fn text(&self, role: Role) -> Option<Cow<'a, str>> {
        self.raw(role).and_then(scalar)
    }

    fn time(&self, role: Role) -> Option<i64> {
        self.text(role).and_then(|time| self.style.reading(&time))
    }

    fn show_times(&self, line: u32, survey: &mut Survey) {
        // Without a start time, a field named `end` could mean anything.
        let Some(time) = self.text(Role::Time) else { return };
        survey.see(line, &time);
        self.text(Role::End).iter().for_each(|end| survey.see(line, end));
    }

    /// Returns the event's Lamport clock. If it has no field for that, the vector clock field is used,
    /// provided that it holds a single number, or else a phrase of the event's text.
    fn lamport(&self) -> Option<u32> {
        match self.text(Role::Lamport).or_else(|| self.text(Role::Clock)) {
            Some(text) => text.parse().ok(),
            None => counter::lamport_in(&self.text(Role::Event)?),
        }
    }

    fn has_vector(&self) -> bool {
        self.raw(Role::Clock).is_some()
            && self.text(Role::Clock).is_none_or(|text| text.parse::<f64>().is_err())
    }

    /// Returns whether the object looks like an event: it has a vector clock, or a host and causal
    /// references.
    fn is_event(&self) -> bool {
        let names_others = [Role::Causes, Role::References, Role::Verb, Role::Sends, Role::Receives];
        let is_linked = names_others.into_iter().any(|role| self.raw(role).is_some());
        self.has_vector() || (is_linked || self.is_span()) && self.host().is_some()
    }

    /// Classifies the event as a send or a receive, or returns `None` if it is neither. A field that states
    /// the direction takes precedence. Otherwise the event's text is searched for a word such as `sends`, but
    /// only if the event has an unambiguous message ID.
    fn verb(&self) -> Option<Said> {
        let has_own_name = self.kafka_message_id().is_some()
            || self.roles[Role::Message as usize].is_some_and(|(rank, _)| rank % DEPTH_RANK < OWN_NAMES);
        let in_text = || {
            let text = self.text(Role::Event).filter(|_| has_own_name)?;
            phrase::words(&text).find_map(verb)
        };
        self.text(Role::Verb).and_then(|text| verb(&text)).or_else(in_text)
    }

    /// Returns whether the object has both a trace ID and its own ID.
    fn is_span(&self) -> bool {
        [Role::Trace, Role::Id].into_iter().all(|role| self.raw(role).is_some())
    }

    /// Returns the end time, which for a span may be computed from `begin` and its duration.
    fn end(&self, begin: Option<i64>) -> Option<i64> {
        /// Nanoseconds per unit for the fields `duration_ms`, `duration_us`, `duration_ns` and
        /// `duration_nano`.
        const UNITS: [f64; 4] = [1e6, 1e3, 1.0, 1.0];
        let stated = self.time(Role::End);
        if stated.is_some() || !self.is_span() {
            return stated;
        }
        let (rank, lasts) = self.roles[Role::Duration as usize]?;
        let lasts = scalar(lasts)?;
        let start = self.text(Role::Time)?;
        // A numeric start time has no known unit, so only a duration in the same unit can be added.
        let is_in_nanos = start.parse::<f64>().is_err();
        let lasts = match (rank % DEPTH_RANK, is_in_nanos) {
            (0, false) => self.style.duration(&lasts, &start)?,
            (0, true) => self.style.duration(&lasts, &start).or_else(|| duration_with_unit(&lasts))?,
            (unit, true) => (lasts.parse::<f64>().ok()? * UNITS[unit - 1]) as i64,
            (_, false) => return None,
        };
        begin?.checked_add(lasts)
    }

    /// Returns a Kafka message ID built from the topic, partition and offset fields.
    fn kafka_message_id(&self) -> Option<String> {
        let (topic, offset) = (self.text(Role::Topic)?, self.text(Role::Offset)?);
        Some(format!("{topic}-{}@{offset}", self.text(Role::Partition).unwrap_or_default()))
    }

    /// Returns whether the message ID field may cover several messages, as a request or correlation ID does.
    fn has_correlation_id(&self) -> bool {
        self.roles[Role::Message as usize]
            .is_some_and(|(rank, _)| CORRELATION_IDS.contains(&(rank % DEPTH_RANK)))
    }

    /// Returns the direction (send or receive) and ID of the event's message, if it has one.
    fn message(&self) -> Option<(Said, Cow<'a, str>)> {
        if let Some(record) = self.kafka_message_id() {
            return self.verb().zip(Some(Cow::Owned(record)));
        }
        if self.raw(Role::Causes).is_some() && self.has_correlation_id() {
            return None;
        }
        self.verb().zip(self.text(Role::Message).filter(|text| self.text(Role::Verb).as_ref() != Some(text)))
    }

    /// Returns whether the event refers to causes, or has an ID that other events can refer to.
    fn is_named(&self) -> bool {
        [Role::Causes, Role::References, Role::Id].into_iter().any(|role| self.raw(role).is_some())
    }

    fn host(&self) -> Option<Cow<'a, str>> {
        let end = match self.verb() {
            Some(Said::Receives) => Role::To,
            _ => Role::From,
        };
        let is_source = || self.message().is_some() || self.is_named() && self.raw(Role::To).is_none();
        // `"source"` may be the origin of the event rather than the sender of a message.
        let is_place = |(rank, _): &(usize, &str)| FROM_NAME_INDICES.contains(&(rank % DEPTH_RANK));
        let place = || {
            let from = self.roles[Role::From as usize].filter(is_place);
            from.filter(|_| self.message().is_some() && self.raw(Role::To).is_none())
                .and_then(|(_, it)| scalar(it))
        };
        self.text(Role::Host).or_else(|| self.text(end).filter(|_| is_source())).or_else(place)
    }

    /// Returns the host name qualified by its instance or process ID, since several instances may share a
    /// name.
    fn host_instance(&self) -> Option<String> {
        let host = self.host()?;
        let host = host.trim();
        if host.is_empty() {
            return Some(String::new());
        }
        let own = self.raw(Role::Host).map(str::as_ptr);
        let instance = [Role::Instance, Role::Pid].into_iter().find(|&role| {
            self.raw(role).is_some_and(|instance| own.is_some_and(|own| own != instance.as_ptr()))
        });
        let instance = instance.and_then(|role| self.text(role)).unwrap_or_default();
        Some(format!("{host}{INSTANCE_SEPARATOR}{instance}"))
    }
}

/// Detects a tracing span that stands for a host, such as `{"name":"node"}`, and returns its normalised name.
/// Returns `None` if the name is not a usual word for a host, or the span already has a host field.
fn node_of(span: &str) -> Option<String> {
    let (mut found, mut has_own) = (None, false);
    let _no_object = each_member(span, |name, value| {
        has_own |= names_host(&name);
        found = found.take().or_else(|| scalar(value).filter(|_| name == "name"));
        Ok(())
    });
    found.map(|name| plain(&name)).filter(|name| !has_own && names_host(name))
}

/// The ID that means "no span" in formats that number spans from 0.
const NO_SPAN: &str = "-1";

/// The diagnostic for an event that has trace and span IDs but no parent span.
pub(crate) const NO_PARENT: &str = "it names its trace and its span, but not the parent of that span, so it is unknown which caused \
 which; open the spans themselves, as the tracing tool exports them, or make the program log the \
 parent as well, as `parentId=…`";

/// The diagnostic for events that share a correlation ID but do not identify individual messages.
const NO_VERB: &str = "its id groups related events, but does not show what caused what; log a unique id for each message, \
 as `msg_id`, where it is `sent` and where it is `received`, or make each event name its `parent`";

/// Maximum number of field names listed in a diagnostic.
const MAX_NAMED: usize = 8;

/// Strips type wrappers from a JSON value, so `{"stringValue":{"value":"web"}}` becomes `"web"`.
fn untyped(value: &str) -> &str {
    const TYPES: [&str; 3] = ["\"value\"", "\"stringValue\"", "\"intValue\""];
    let Some(inside) = value.strip_prefix('{').map(str::trim_start) else { return value };
    if !TYPES.iter().any(|name| inside.starts_with(name)) {
        return value;
    }
    let mut first = None;
    let _no_object = each_member(value, |_, inside| {
        first.get_or_insert(inside);
        Ok(())
    });
    first.map_or(value, untyped)
}

/// Returns the `_source` document of an Elasticsearch hit, or any other object unchanged.
fn document(object: &str) -> &str {
    let mut found = object;
    if object.trim_start_matches(['{', ' ']).starts_with("\"_") {
        let _no_object = each_member(object, |name, value| {
            if name == "_source" && value.starts_with('{') {
                found = value;
            }
            Ok(())
        });
    }
    found
}

/// Returns whether a JSON object looks like an event.
pub(crate) fn is_event(object: &str, names: &mut FieldRoles<'_>) -> bool {
    EventObject::read(object, names).is_ok_and(|row| row.is_event())
}

/// Returns whether a JSON object identifies its host.
pub(crate) fn has_host(object: &str, names: &mut FieldRoles<'_>) -> bool {
    EventObject::read(object, names).is_ok_and(|row| row.host().is_some())
}

/// Adds events that are linked by cause or message IDs to a log. `objects` holds (line number, JSON) pairs.
pub(crate) fn add_by_names(log: &mut Log, objects: &[(u32, String)]) -> Result<(), BadLog> {
    let fields = Fields::default();
    let mut names = FieldRoles::of(&fields);
    let mut survey = Survey::default();
    for (line, object) in objects {
        EventObject::read(object, &mut names).iter().for_each(|row| row.show_times(*line, &mut survey));
    }
    names.style = survey.style();
    survey.warnings().for_each(|(line, why)| log.warnings.add(line, Some(why)));
    for (line, object) in objects {
        if let Ok(row) = EventObject::read(object, &mut names) {
            row.add_by_names(log, *line)?;
        }
    }
    Ok(())
}

/// Converts a JSON log entry to a plain line of the form `time host text`. This lets the line-based readers
/// parse an entry whose text is itself in another log format.
pub(crate) fn to_plain_line(object: &str) -> Option<String> {
    let row = EventObject::read(object, &mut FieldRoles::of(&Fields::default())).ok()?;
    let text = row.text(Role::Event)?.trim_end().replace('\n', " ");
    Some(match (row.text(Role::Time), row.text(Role::Host)) {
        (Some(time), Some(host)) if row.time(Role::Time).is_some() => format!("{time} {host} {text}"),
        (_, Some(host)) => format!("{host} {text}"),
        // If the text has a vector clock, any field may name the host, so include them all.
        (_, None) if plain_lines::holds_list(&text) => {
            let words = row.notes.iter().filter_map(|(_, value)| scalar(value));
            let words =
                words.filter(|it| !it.contains(char::is_whitespace) && !matches!(&**it, "stdout" | "stderr"));
            words.chain([Cow::Owned(text)]).collect::<Vec<_>>().join(" ")
        }
        (_, None) => text,
    })
}

/// Returns whether the text is a well-formed JSON object.
pub(crate) fn is_object(object: &str) -> bool {
    each_member(object, |_, _| Ok(())).is_ok()
}
