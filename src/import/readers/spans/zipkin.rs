//! Reads Zipkin spans.
//!
//! # What it does
//! Reads one trace or a list of traces exported by Zipkin. Each service becomes a host, or one host per
//! address if it has several. Late data without a timestamp is merged into its span.
//!
//! # What to look for
//! A server may share its client's span ID. If the hosts' clocks show the server starting before the client,
//! that reveals their skew.
//!
//! # Sources
//! openzipkin/zipkin-api, `zipkin2-api.yaml`.

use std::borrow::Cow;
use std::collections::BTreeMap;

use lightcone_formats::{BadLog, Options};
use serde::Deserialize;
use serde_json::value::RawValue;

use super::{Reference, Span, SpanRole, is_compact, nanos, or_default, reserve_spans};
use crate::log::Log;
use crate::text::Text;
use crate::text::members::{self, Lines, borrowed};
use crate::{Format, Source};

pub(crate) const ENTRY: Format = Format {
    id: "zipkin",
    title: "Spans of Zipkin",
    doc: lightcone_engine::module_doc!("zipkin.rs"),
    recognise,
    read,
};

/// Nanoseconds in a microsecond.
const MICROS: i64 = 1_000;

fn recognise(text: &Text<'_>) -> bool {
    let head = text.head();
    let has = |name: &str| head.contains(name);
    text.whole().trim_start().starts_with('[')
        && has("\"traceId\"")
        && has("\"id\"")
        && (has("\"localEndpoint\"") || has("\"timestamp\""))
}

#[derive(Deserialize)]
struct Row<'a> {
    #[serde(borrow, rename = "traceId")]
    trace: Cow<'a, str>,
    #[serde(borrow)]
    id: Cow<'a, str>,
    #[serde(borrow, rename = "parentId", default, deserialize_with = "borrowed")]
    parent: Option<Cow<'a, str>>,
    #[serde(borrow, default, deserialize_with = "borrowed")]
    name: Option<Cow<'a, str>>,
    #[serde(borrow, default, deserialize_with = "borrowed")]
    kind: Option<Cow<'a, str>>,
    #[serde(borrow, default)]
    timestamp: Option<&'a RawValue>,
    #[serde(borrow, default)]
    duration: Option<&'a RawValue>,
    #[serde(borrow, rename = "localEndpoint", default)]
    endpoint: Option<Endpoint<'a>>,
    #[serde(default, deserialize_with = "or_default")]
    shared: bool,
    /// The span's annotations. In Zipkin v1, they describe both the client and server sides of a call.
    #[serde(borrow, default, deserialize_with = "or_default")]
    annotations: Vec<Annotation<'a>>,
    #[serde(borrow, rename = "binaryAnnotations", default, deserialize_with = "or_default")]
    tags: Vec<Annotation<'a>>,
    /// The Zipkin v2 tags. An `error` tag marks a failure regardless of its value.
    #[serde(borrow, rename = "tags", default)]
    named_tags: Option<&'a RawValue>,
}

#[derive(Deserialize)]
struct Annotation<'a> {
    #[serde(borrow, default)]
    timestamp: Option<&'a RawValue>,
    /// The raw JSON value, since tags may hold numbers and booleans as well as strings.
    #[serde(borrow, default)]
    value: Option<&'a RawValue>,
    #[serde(borrow, default)]
    endpoint: Option<Endpoint<'a>>,
}

/// The Zipkin v1 annotations that mark the start and end of the client and server sides.
const SIDES: [(SpanRole, [&str; 2]); 2] =
    [(SpanRole::Client, ["cs", "cr"]), (SpanRole::Server, ["sr", "ss"])];

#[derive(Deserialize)]
struct Endpoint<'a> {
    #[serde(borrow, rename = "serviceName", default, deserialize_with = "borrowed")]
    service: Option<Cow<'a, str>>,
    #[serde(borrow, default, deserialize_with = "borrowed")]
    ipv4: Option<Cow<'a, str>>,
    #[serde(borrow, default, deserialize_with = "borrowed")]
    ipv6: Option<Cow<'a, str>>,
}

fn read(text: &Text<'_>, _: &Options) -> Result<Vec<Source>, BadLog> {
    let whole = text.whole();
    let (mut log, mut lines) = (Log::default(), Lines::of(whole));
    let one = |_| serde_json::from_str(whole).map(|trace| vec![trace]);
    if is_compact(text)
        && let Ok(traces) = serde_json::from_str::<Vec<Vec<Row<'_>>>>(whole).or_else(one)
    {
        let rows = traces.into_iter().flatten().map(|row| (lines.of_text(&row.id), row));
        return log_of(log, rows.collect());
    }
    let mut pieces = Vec::new();
    for file in serde_json::Deserializer::from_str(whole).into_iter::<Vec<&RawValue>>() {
        for piece in file.map_err(|error| members::bad_json(&error))? {
            // A list of traces is a list of lists.
            match piece.get().starts_with('[') {
                true => {
                    pieces.extend(serde_json::from_str::<Vec<&RawValue>>(piece.get()).unwrap_or_default());
                }
                false => pieces.push(piece),
            }
        }
    }
    let mut rows = Vec::new();
    for piece in pieces {
        let line = lines.of_piece(piece.get());
        match serde_json::from_str::<Row<'_>>(piece.get()) {
            Ok(row) => rows.push((line, row)),
            Err(error) => log.unread.add(line, Some(format!("this is not a span ({error})"))),
        }
    }
    log_of(log, rows)
}

fn log_of(mut log: Log, mut rows: Vec<(u32, Row<'_>)>) -> Result<Vec<Source>, BadLog> {
    merge_late_data(&mut rows);
    reserve_spans(&mut log, rows.len());
    for (line, row) in &rows {
        row.spans(*line).iter().try_for_each(|span| span.add_to(&mut log))?;
    }
    Ok(vec![Source::Log(Box::new(log))])
}

/// Merges each row without a timestamp into another row of the same span, if there is one.
fn merge_late_data(rows: &mut Vec<(u32, Row<'_>)>) {
    /// Maximum number of rows with the same ID that are tried as a merge target.
    const MAX_TRIED: usize = 64;
    if !rows.iter().any(|(_, row)| row.may_be_late()) {
        return;
    }
    let mut is_merged = vec![false; rows.len()];
    let mut kept: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    let (late, timed): (Vec<usize>, Vec<usize>) = (0..rows.len()).partition(|&at| rows[at].1.may_be_late());
    for at in timed.into_iter().chain(late) {
        let row = &rows[at].1;
        let same_id = kept.entry((row.trace.clone(), row.id.clone())).or_default();
        let whole =
            same_id.iter().take(MAX_TRIED).find(|&&it| row.may_be_late() && row.is_part_of(&rows[it].1));
        match whole.and_then(|&whole| rows.get_disjoint_mut([whole, at]).ok()) {
            Some([(_, whole), (_, part)]) => {
                whole.ingest(part);
                is_merged[at] = true;
            }
            None => same_id.push(at),
        }
    }
    let mut is_merged = is_merged.into_iter();
    rows.retain(|_| is_merged.next() == Some(false));
}

impl Endpoint<'_> {
    fn service(&self) -> Option<&str> {
        self.service.as_deref().filter(|name| !name.is_empty())
    }

    /// Returns the IP address. The port is ignored, because the spans of one process include it
    /// inconsistently.
    fn address(&self) -> Option<&str> {
        self.ipv4.as_deref().or(self.ipv6.as_deref())
    }

    /// Returns the host name and instance: the service and its address, or just the address if there is no
    /// service.
    fn host(&self) -> Option<(&str, Option<&str>)> {
        self.service().map(|service| (service, self.address())).or_else(|| Some((self.address()?, None)))
    }
}

impl Annotation<'_> {
    fn is(&self, value: &str) -> bool {
        self.value.is_some_and(|it| it.get().trim_matches('"') == value)
    }
}

impl<'a> Row<'a> {
    /// Returns whether this row may be a later addition to a span reported elsewhere, rather than a span of
    /// its own. Such a row has neither a timestamp nor Zipkin v1 annotations.
    fn may_be_late(&self) -> bool {
        self.timestamp.is_none() && self.annotations.iter().all(|it| it.endpoint.is_none())
    }

    /// Returns whether this row can be merged into `whole`, another row with the same span ID. Their kind,
    /// service, address and `shared` flag must not conflict.
    fn is_part_of(&self, whole: &Self) -> bool {
        let agree =
            |one: Option<&str>, other: Option<&str>| one.zip(other).is_none_or(|(one, other)| one == other);
        let endpoints = self.endpoint.as_ref().zip(whole.endpoint.as_ref());
        (whole.shared || !self.shared)
            && agree(self.kind.as_deref(), whole.kind.as_deref())
            && endpoints.is_none_or(|(one, other)| {
                agree(one.service(), other.service()) && agree(one.address(), other.address())
            })
    }

    fn has_failed(&self) -> bool {
        self.named_tags.is_some_and(|tags| members::member(tags.get(), "error").is_some())
    }

    fn ingest(&mut self, part: &mut Self) {
        self.parent = self.parent.take().or(part.parent.take());
        self.name = self.name.take().or(part.name.take());
        self.kind = self.kind.take().or(part.kind.take());
        self.endpoint = self.endpoint.take().or(part.endpoint.take());
        self.duration = self.duration.or(part.duration);
        if part.has_failed() {
            self.named_tags = part.named_tags;
        }
    }

    /// Converts the row to one span, or to separate client and server spans for a Zipkin v1 call.
    fn spans(&'a self, line: u32) -> Vec<Span<'a>> {
        let side = |(part, ends): (SpanRole, [&str; 2])| {
            let [first, last] = ends.map(|end| self.annotations.iter().find(|it| it.is(end)));
            let (host, instance) = first.or(last)?.endpoint.as_ref()?.host()?;
            let at = |it: Option<&Annotation<'a>>| nanos(it?.timestamp, MICROS);
            let is_shared = part == SpanRole::Server;
            Some(Span { host, instance, part, is_shared, begin: at(first), end: at(last), ..self.span(line) })
        };
        let sides: Vec<Span<'a>> = SIDES.into_iter().filter_map(side).collect();
        if self.endpoint.is_some() || sides.is_empty() { vec![self.span(line)] } else { sides }
    }

    fn span(&'a self, line: u32) -> Span<'a> {
        let part = self.kind.as_deref().map_or(SpanRole::Other, SpanRole::of);
        let begin = nanos(self.timestamp, MICROS);
        let lasts = nanos(self.duration, MICROS);
        let name = self.name.as_deref().or(self.kind.as_deref());
        // In v1 each annotation names its endpoint. Those with the value `true` give a remote address
        // instead.
        let is_own = |it: &&Annotation<'_>| !it.is("true");
        let own =
            || self.annotations.iter().chain(&self.tags).filter(is_own).find_map(|it| it.endpoint.as_ref());
        let (host, instance) =
            self.endpoint.as_ref().or_else(own).and_then(Endpoint::host).unwrap_or_default();
        Span {
            line,
            host,
            instance,
            name: name.unwrap_or("span"),
            part,
            trace: &self.trace,
            id: &self.id,
            has_free_ids: false,
            references: self.parent.iter().map(|parent| Reference::parent(&self.trace, parent)).collect(),
            is_shared: self.shared,
            has_failed: self.has_failed(),
            begin,
            end: begin.zip(lasts).and_then(|(begin, lasts)| begin.checked_add(lasts)),
        }
    }
}
