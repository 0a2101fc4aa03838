//! A tool-independent model of distributed tracing spans: units of work with a start, an end and a parent.
//!
//! A span becomes two events on its service, a start and an end, or one event if it has no duration. These
//! relations order the events:
//!
//! | Relation | Ordering | Source |
//! |---|---|---|
//! | parent, `CHILD_OF` | the span starts after its parent starts; a server ends before its parent client | OpenTracing |
//! | `FOLLOWS_FROM` | the span starts after the other starts, which does not wait for it | OpenTracing |
//! | link | the span ends after the other starts, since a link may be added at any time | OpenTelemetry, Trace API |
//! | a server with its client's ID | the server starts after the client starts, and ends before it | Zipkin, `SpanNode` |
//!
//! Hexadecimal IDs are compared ignoring case and leading zeros. A duplicate span is read only once.

pub(crate) mod console;
pub(crate) mod jaeger;
pub(crate) mod otlp;
pub(crate) mod xray;
pub(crate) mod zipkin;

use std::borrow::Cow;
use std::collections::btree_map::Entry;

use lightcone_formats::BadLog;
use serde::{Deserialize, Deserializer};
use serde_json::value::RawValue;

use crate::graph::links::{Name, Role};
use crate::log::{INSTANCE_SEPARATOR, Log};
use crate::text::Text;
use crate::text::members::{each_member, string};
use crate::text::times;

/// A tag for naming the event at which a client receives its reply. `span_id.derived(ANSWER)` is the ID of
/// the client span's end event.
const ANSWER: u32 = 2;

/// The host name used for spans without a service name.
const NO_SERVICE: &str = "(no service)";

/// The key for detecting duplicate spans: a hash of the IDs, host, name and kind; the start time; and the end
/// time.
pub(crate) type Fingerprint = [i64; 3];

/// The type of a reference from one span to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Relation {
    ChildOf,
    FollowsFrom,
    Link,
}

impl Relation {
    /// Parses a Jaeger or OpenTelemetry reference type, such as `FOLLOWS_FROM`, `follows_from` or `1`.
    /// Defaults to `ChildOf`.
    pub(crate) fn of(text: &str) -> Self {
        let is_follows =
            ["follows_from", "1"].iter().any(|it| it.eq_ignore_ascii_case(text.trim_matches('"')));
        if is_follows { Self::FollowsFrom } else { Self::ChildOf }
    }
}

/// A reference to a span.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Reference<'a> {
    pub(crate) relation: Relation,
    pub(crate) trace: &'a str,
    pub(crate) id: &'a str,
}

impl<'a> Reference<'a> {
    pub(crate) fn parent(trace: &'a str, id: &'a str) -> Self {
        Self { relation: Relation::ChildOf, trace, id }
    }
}

/// The span kind: the role of a span in a remote call.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum SpanRole {
    /// The span sends a request and waits for the reply.
    Client,
    /// The span handles a request and replies.
    Server,
    /// Any other kind of span, or an unspecified one.
    #[default]
    Other,
}

impl SpanRole {
    /// Parses a span kind in any tool's notation, such as `SPAN_KIND_CLIENT`, `CLIENT`, `client` or `3`.
    pub(crate) fn of(text: &str) -> Self {
        let word = whole(text.trim_matches('"')).rsplit(['_', '.']).next().unwrap_or_default();
        let names = [(Self::Client, ["3", "client", "exit"]), (Self::Server, ["2", "server", "entry"])];
        let found = names.iter().find(|(_, names)| names.iter().any(|name| name.eq_ignore_ascii_case(word)));
        found.map_or(Self::Other, |(part, _)| *part)
    }
}

/// A tracing span read from any tool's output.
#[derive(Clone, Debug, Default)]
pub(crate) struct Span<'a> {
    pub(crate) line: u32,
    /// The service name. `instance` identifies the service's machine, if known.
    pub(crate) host: &'a str,
    pub(crate) instance: Option<&'a str>,
    pub(crate) name: &'a str,
    pub(crate) part: SpanRole,
    pub(crate) trace: &'a str,
    pub(crate) id: &'a str,
    /// Whether the IDs come from a heuristically chosen field, and so may be case-sensitive text rather than
    /// hexadecimal.
    pub(crate) has_free_ids: bool,
    pub(crate) references: Vec<Reference<'a>>,
    /// Whether this is a server span that is marked as sharing its client's ID.
    pub(crate) is_shared: bool,
    /// Whether the span has an error status.
    pub(crate) has_failed: bool,
    /// The start time on the host's clock, in nanoseconds, if known.
    pub(crate) begin: Option<i64>,
    pub(crate) end: Option<i64>,
}

impl Span<'_> {
    /// Adds the events of the span to a log.
    pub(crate) fn add_to(&self, log: &mut Log) -> Result<(), BadLog> {
        let service = if self.host.is_empty() { NO_SERVICE } else { self.host };
        let host = self
            .instance
            .map_or(Cow::Borrowed(service), |it| format!("{service}{INSTANCE_SEPARATOR}{it}").into());
        let own = name(self.trace, self.id, self.has_free_ids);
        if self.is_repeated(own, &host, log) {
            return Ok(());
        }
        let (first, begin) = (log.events.len(), self.begin.or(self.end));
        log.add(self.line, &host, self.name, begin, |_, _| Ok(()))?;
        if log.events.len() == first {
            return Ok(());
        }
        log.links.is_unordered = true;
        log.links.add_name(first, if self.part == SpanRole::Server { Role::Serves } else { Role::Is }, own);
        if self.end.is_some() && self.end < begin {
            log.warnings
                .add_by(self.line, || "the span ends before it begins, so its end is left out".to_owned());
        }
        // A link to a child needs a separate end event, even if the span has no duration.
        let has_links = self.references.iter().any(|it| it.relation == Relation::Link);
        let end = self.end.filter(|&end| Some(end) > begin || has_links && Some(end) == begin);
        if end.is_some() {
            log.add(self.line, &host, &[self.name, " ends"].concat(), end, |_, _| Ok(()))?;
        }
        let (last, links) = (log.events.len() - 1, &mut log.links);
        let mut parent = None;
        for Reference { relation, trace, id } in self.references.iter().filter(|it| !is_null_id(it.id)) {
            let other = name(trace, id, self.has_free_ids);
            links.add_name(if *relation == Relation::Link { last } else { first }, Role::After, other);
            parent = parent.or((*relation == Relation::ChildOf).then_some(other));
        }
        if last == first {
            return Ok(());
        }
        links.add_direct(first, last);
        match self.part {
            SpanRole::Client => {
                links.add_name(last, Role::Is, own.derived(ANSWER));
                links.failed.extend(self.has_failed.then_some(last as u32));
            }
            SpanRole::Server => {
                links.add_name(last, Role::Answers, own.derived(ANSWER));
                if let Some(parent) = parent.filter(|_| !self.is_shared) {
                    links.add_name(last, Role::Answers, parent.derived(ANSWER));
                }
            }
            SpanRole::Other => {}
        }
        Ok(())
    }

    /// Returns whether the log already contains this span, as when an exporter resends a batch, and reports
    /// the duplicate.
    fn is_repeated(&self, own: Name<'_>, host: &str, log: &mut Log) -> bool {
        if self.id.is_empty() {
            return false;
        }
        let hash = own.hash() ^ Name::of(&[host, self.name]).hash() ^ self.part as i64;
        match log.spans.entry([hash, self.begin.unwrap_or_default(), self.end.unwrap_or_default()]) {
            Entry::Vacant(new) => {
                new.insert(self.line);
                false
            }
            Entry::Occupied(_) => {
                log.unread.add_by(self.line, || format!("span {} appears twice", self.id));
                true
            }
        }
    }
}

/// Builds the key by which events refer to a tracing span. Hexadecimal IDs are normalised, ignoring case and
/// leading zeros. `has_free_ids` means that IDs may be arbitrary text, so only those of 16 or 32 digits are
/// treated as hexadecimal.
pub(crate) fn name<'a>(trace: &str, id: &'a str, has_free_ids: bool) -> Name<'a> {
    fn folded(id: &str, is_free: bool) -> Cow<'_, str> {
        if is_free && ![16, 32].contains(&id.len()) || !id.bytes().all(|it| it.is_ascii_hexdigit()) {
            return Cow::Borrowed(id);
        }
        let id = id.trim_start_matches('0');
        if id.bytes().any(|it| it.is_ascii_uppercase()) { id.to_ascii_lowercase().into() } else { id.into() }
    }
    Name::of(&["span", &folded(trace, has_free_ids), &folded(id, has_free_ids)]).shown_as(id)
}

/// Deserialises `null` as the default value. Protobuf JSON and Go write `null` for empty fields.
pub(crate) fn or_default<'de, D: Deserializer<'de>, T: Deserialize<'de> + Default>(
    from: D,
) -> Result<T, D::Error> {
    Ok(Option::deserialize(from)?.unwrap_or_default())
}

/// Returns whether the JSON is unindented, so that each span is on a single line.
///
/// A span's line can then be found from its ID, and the file is parsed in one pass, in half the time. If that
/// fails, it is parsed again span by span to locate the errors.
pub(crate) fn is_compact(text: &Text<'_>) -> bool {
    !["\n ", "\n\t"].iter().any(|begin| text.head().contains(begin))
}

/// Reserves log capacity for the given number of spans, to avoid repeated reallocation.
pub(crate) fn reserve_spans(log: &mut Log, spans: usize) {
    // Cap the reservation, since the file may be a long list of things that are not spans.
    let spans = spans.min(1 << 19);
    log.reserve(2 * spans);
    log.links.reserve(3 * spans);
}

/// Returns whether an ID means "no parent": it is empty, all zeros, or a word such as `null`.
pub(crate) fn is_null_id(id: &str) -> bool {
    id.bytes().all(|byte| byte == b'0') || ["None", "null", "nil", "undefined"].contains(&id)
}

/// Strips a zero fraction from a number, so `3.0` becomes `3`. A ten-digit number keeps its fraction, which
/// may mark it as a Unix time in seconds.
pub(crate) fn whole(text: &str) -> &str {
    const OF_SECONDS: usize = 10;
    match text.split_once('.') {
        Some((whole, rest)) if whole.len() != OF_SECONDS && rest.bytes().all(|it| it == b'0') => whole,
        _ => text,
    }
}

/// Converts a JSON timestamp, which may be quoted, to nanoseconds. `unit` is the number of nanoseconds per
/// unit of an integer value.
pub(crate) fn nanos(value: Option<&RawValue>, unit: i64) -> Option<i64> {
    let text = value?.get().trim_matches('"');
    if let Some(number @ 1..) = digits(text) {
        return number.checked_mul(unit);
    }
    let text = whole(text);
    let whole = text.parse::<i64>().ok().filter(|&number| number > 0);
    whole
        .and_then(|number| number.checked_mul(unit))
        .or_else(|| times::parse_timestamp(text).filter(|_| whole.is_none()))
}

/// Parses up to 19 decimal digits, which cannot overflow a `u64`. This avoids the per-digit overflow checks
/// of `parse`, which are slow in WebAssembly.
fn digits(text: &str) -> Option<i64> {
    let add =
        |sum: u64, byte: u8| byte.is_ascii_digit().then(|| sum.wrapping_mul(10) + u64::from(byte - b'0'));
    (text.len() <= 19).then(|| text.bytes().try_fold(0, add)?.try_into().ok())?
}

/// A key-value attribute of a span or its process.
#[derive(Deserialize)]
pub(crate) struct Tag<'a> {
    #[serde(borrow, default, alias = "Key")]
    pub(crate) key: Cow<'a, str>,
    #[serde(borrow, default, alias = "Value")]
    value: Option<&'a RawValue>,
}

impl<'a> Tag<'a> {
    /// Returns the tag's string value as raw JSON with its quotes, from either `"x"` or
    /// `{"stringValue":"x"}`.
    pub(crate) fn quoted(&self) -> Option<&'a str> {
        let value = self.value?.get();
        if value.starts_with('"') {
            return Some(value);
        }
        let mut found = None;
        let _no_object = each_member(value, |name, inside| {
            if matches!(&*name, "stringValue" | "string_value" | "value" | "Value") && inside.starts_with('"')
            {
                found = Some(inside);
            }
            Ok(())
        });
        found
    }

    /// Returns whether this is OpenTracing's `error=true` tag, which marks a span as failed.
    pub(crate) fn is_error(&self) -> bool {
        self.key == "error" && self.value.is_some_and(|it| it.get().trim_matches('"') == "true")
    }

    /// Returns the tag's value, if it is a string.
    pub(crate) fn text(&self) -> Option<String> {
        self.quoted().and_then(string).map(Cow::into_owned)
    }
}

/// The tags that distinguish the instances of a service, in order of preference.
const INSTANCES: [&str; 6] =
    ["service.instance.id", "k8s.pod.name", "host.name", "hostname", "host.id", "ip"];

/// Returns the service instance identified by the tags, or an empty string if there is none.
pub(crate) fn instance(tags: &[Tag<'_>]) -> String {
    let value =
        |tag: &Tag<'_>| tag.text().or_else(|| Some(tag.value?.get().parse::<i64>().ok()?.to_string()));
    let of = |key: &str| value(tags.iter().find(|tag| tag.key == key)?);
    // A service's name is unique only within its namespace.
    let parts = [of("service.namespace"), INSTANCES.into_iter().find_map(of)];
    Vec::from_iter(parts.into_iter().flatten()).join("/")
}
