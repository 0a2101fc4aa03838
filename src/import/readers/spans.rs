//! Spans of distributed tracing: pieces of work that have a beginning, an end and a parent, whatever tool wrote them.
//!
//! A span is two events of its service, its beginning and its end, or one if it takes no time. What orders them:
//!
//! | relation | order | source |
//! |---|---|---|
//! | parent, `CHILD_OF` | it begins after its parent began; a server ends before the client that is its parent | OpenTracing |
//! | `FOLLOWS_FROM` | it begins after the other began, which does not wait for it | OpenTracing |
//! | link | it ends after the other began: a link may be added at any time before the end | OpenTelemetry, Trace API |
//! | a server with its client's id | it begins after the client began, and ends before it | Zipkin, `SpanNode` |
//!
//! Hexadecimal ids are equal in either case and with any leading zeros. A span that comes twice is read once.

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
use crate::log::{INSTANCE, Log};
use crate::text::Text;
use crate::text::members::{each_member, string};
use crate::text::times;

/// The name of the end of a client's span is derived from that of the span with this number.
const ANSWER: u32 = 2;

/// The host of a span that names no service.
const NO_SERVICE: &str = "(no service)";

/// What makes two spans the same: a hash of ids, host, name and part; the beginning; the end.
pub(crate) type Fingerprint = [i64; 3];

/// How a span refers to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Relation {
    ChildOf,
    FollowsFrom,
    Link,
}

impl Relation {
    /// Of a reference type as Jaeger and OpenTelemetry write it: `FOLLOWS_FROM`, `follows_from`, `1`.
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

/// What part a span has in a call.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Part {
    /// It waits for an answer.
    Client,
    /// It gives one.
    Server,
    /// Neither, or nobody says.
    #[default]
    Other,
}

impl Part {
    /// As the tools write it: `SPAN_KIND_CLIENT`, `CLIENT`, `client`, `3`.
    pub(crate) fn of(text: &str) -> Self {
        let word = whole(text.trim_matches('"')).rsplit(['_', '.']).next().unwrap_or_default();
        let names = [(Self::Client, ["3", "client", "exit"]), (Self::Server, ["2", "server", "entry"])];
        let found = names.iter().find(|(_, names)| names.iter().any(|name| name.eq_ignore_ascii_case(word)));
        found.map_or(Self::Other, |(part, _)| *part)
    }
}

/// A span as a tool wrote it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Span<'a> {
    pub(crate) line: u32,
    /// The service, and which of its machines if that is known.
    pub(crate) host: &'a str,
    pub(crate) instance: Option<&'a str>,
    pub(crate) name: &'a str,
    pub(crate) part: Part,
    pub(crate) trace: &'a str,
    pub(crate) id: &'a str,
    /// Whether the ids come from a guessed field, where `A` and `a` may be two.
    pub(crate) has_free_ids: bool,
    pub(crate) references: Vec<Reference<'a>>,
    /// Whether it is a server's span that says that it has its client's id.
    pub(crate) is_shared: bool,
    /// Whether its status is an error.
    pub(crate) has_failed: bool,
    /// When it began and ended by the clock of its host, in nanoseconds.
    pub(crate) begin: Option<i64>,
    pub(crate) end: Option<i64>,
}

impl Span<'_> {
    /// Adds the events of the span to a log.
    pub(crate) fn add_to(&self, log: &mut Log) -> Result<(), BadLog> {
        let service = if self.host.is_empty() { NO_SERVICE } else { self.host };
        let host =
            self.instance.map_or(Cow::Borrowed(service), |it| format!("{service}{INSTANCE}{it}").into());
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
        log.links.add_name(first, if self.part == Part::Server { Role::Serves } else { Role::Is }, own);
        if self.end.is_some() && self.end < begin {
            log.doubts
                .add_by(self.line, || "the span ends before it begins, so its end is left out".to_owned());
        }
        // A link to a child needs the end as an event of its own, even at the same instant.
        let has_links = self.references.iter().any(|it| it.relation == Relation::Link);
        let end = self.end.filter(|&end| Some(end) > begin || has_links && Some(end) == begin);
        if end.is_some() {
            log.add(self.line, &host, &[self.name, " ends"].concat(), end, |_, _| Ok(()))?;
        }
        let (last, links) = (log.events.len() - 1, &mut log.links);
        let mut parent = None;
        for Reference { relation, trace, id } in self.references.iter().filter(|it| !is_nobody(it.id)) {
            let other = name(trace, id, self.has_free_ids);
            links.add_name(if *relation == Relation::Link { last } else { first }, Role::After, other);
            parent = parent.or((*relation == Relation::ChildOf).then_some(other));
        }
        if last == first {
            return Ok(());
        }
        links.add_direct(first, last);
        match self.part {
            Part::Client => {
                links.add_name(last, Role::Is, own.derived(ANSWER));
                links.failed.extend(self.has_failed.then_some(last as u32));
            }
            Part::Server => {
                links.add_name(last, Role::Answers, own.derived(ANSWER));
                if let Some(parent) = parent.filter(|_| !self.is_shared) {
                    links.add_name(last, Role::Answers, parent.derived(ANSWER));
                }
            }
            Part::Other => {}
        }
        Ok(())
    }

    /// Whether the log has this span already, as when an exporter sent a batch again. Says so if it has.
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

/// The name by which events refer to a span. Free ids count as hexadecimal only at the lengths that tracing tools write.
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

/// For a field that may be `null`, which the JSON of protobuf and of Go write for what is empty.
pub(crate) fn or_default<'de, D: Deserializer<'de>, T: Deserialize<'de> + Default>(
    from: D,
) -> Result<T, D::Error> {
    Ok(Option::deserialize(from)?.unwrap_or_default())
}

/// Whether each span lies on one line. Then its id tells which, and the file is read in one pass, which takes half the time. If that
/// fails, it is read again span by span, to tell which are wrong.
pub(crate) fn is_compact(text: &Text<'_>) -> bool {
    !["\n ", "\n\t"].iter().any(|begin| text.head().contains(begin))
}

/// Makes room for so many spans at once: a list that grows is copied into fresh memory each time.
pub(crate) fn make_room(log: &mut Log, spans: usize) {
    // The file may be a long list of things that turn out to be no spans.
    let spans = spans.min(1 << 19);
    log.reserve(2 * spans);
    log.links.reserve(3 * spans);
}

/// Spans without a parent have none, an empty one, or one of zeros; and languages have words for nothing.
pub(crate) fn is_nobody(id: &str) -> bool {
    id.bytes().all(|byte| byte == b'0') || ["None", "null", "nil", "undefined"].contains(&id)
}

/// A whole number without the point that some write behind all numbers: `3.0`. One of ten digits may be seconds, which have
/// fractions.
pub(crate) fn whole(text: &str) -> &str {
    const OF_SECONDS: usize = 10;
    match text.split_once('.') {
        Some((whole, rest)) if whole.len() != OF_SECONDS && rest.bytes().all(|it| it == b'0') => whole,
        _ => text,
    }
}

/// A time that is written as a number, or as one in quotes, in nanoseconds; `unit` is how many it counts.
pub(crate) fn nanos(value: Option<&RawValue>, unit: i64) -> Option<i64> {
    let text = value?.get().trim_matches('"');
    if let Some(number @ 1..) = digits(text) {
        return number.checked_mul(unit);
    }
    let text = whole(text);
    let whole = text.parse::<i64>().ok().filter(|&number| number > 0);
    whole
        .and_then(|number| number.checked_mul(unit))
        .or_else(|| times::reading(text).filter(|_| whole.is_none()))
}

/// A number of up to 19 digits. These can't overflow, and `parse` checks for that at each, which is slow in WebAssembly.
fn digits(text: &str) -> Option<i64> {
    let add =
        |sum: u64, byte: u8| byte.is_ascii_digit().then(|| sum.wrapping_mul(10) + u64::from(byte - b'0'));
    (text.len() <= 19).then(|| text.bytes().try_fold(0, add)?.try_into().ok())?
}

/// A further fact about whoever did the work.
#[derive(Deserialize)]
pub(crate) struct Tag<'a> {
    #[serde(borrow, default, alias = "Key")]
    pub(crate) key: Cow<'a, str>,
    #[serde(borrow, default, alias = "Value")]
    value: Option<&'a RawValue>,
}

impl<'a> Tag<'a> {
    /// Its text in quotes, as it stands: `"x"`, or the member of `{"stringValue":"x"}`.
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

    /// Whether it marks its span as failed, by the convention of OpenTracing.
    pub(crate) fn is_error(&self) -> bool {
        self.key == "error" && self.value.is_some_and(|it| it.get().trim_matches('"') == "true")
    }

    /// Its text.
    pub(crate) fn text(&self) -> Option<String> {
        self.quoted().and_then(string).map(Cow::into_owned)
    }
}

/// What tells the instances of a service apart, the best first.
const INSTANCES: [&str; 6] =
    ["service.instance.id", "k8s.pod.name", "host.name", "hostname", "host.id", "ip"];

/// The instance that tags name; empty if they name none.
pub(crate) fn instance(tags: &[Tag<'_>]) -> String {
    let value =
        |tag: &Tag<'_>| tag.text().or_else(|| Some(tag.value?.get().parse::<i64>().ok()?.to_string()));
    let of = |key: &str| value(tags.iter().find(|tag| tag.key == key)?);
    // A service's name is unique only within its namespace.
    let parts = [of("service.namespace"), INSTANCES.into_iter().find_map(of)];
    Vec::from_iter(parts.into_iter().flatten()).join("/")
}
