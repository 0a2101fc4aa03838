//! Reads Jaeger spans.
//!
//! # What it does
//! Reads one or more traces from the JSON export of Jaeger's UI or from its API. Each service becomes a host,
//! or one host per instance if it has several.
//!
//! # What to look for
//! A span may reference several others, but only a `CHILD_OF` parent waits for it. Jaeger may have shifted
//! spans to correct for clock skew.
//!
//! # Sources
//! jaegertracing/jaeger, `model/json/model.go`.

use std::borrow::Cow;
use std::collections::BTreeMap;

use lightcone_formats::{BadLog, Options};
use serde::Deserialize;
use serde_json::value::RawValue;

use super::{
    Reference, Relation, Span, SpanRole, Tag, instance, is_compact, nanos, or_default, reserve_spans,
};
use crate::log::Log;
use crate::text::Text;
use crate::text::members::{self, Lines, borrowed};
use crate::{Format, Source};

pub(crate) const ENTRY: Format = Format {
    id: "jaeger",
    title: "Spans of Jaeger",
    doc: lightcone_engine::module_doc!("jaeger.rs"),
    recognise,
    read,
};

/// Nanoseconds in a microsecond.
const MICROS: i64 = 1_000;

fn recognise(text: &Text<'_>) -> bool {
    let head = text.head();
    text.whole().trim_start().starts_with(['{', '['])
        && ["\"traceID\"", "\"spanID\"", "\"spans\"", "\"operationName\""]
            .iter()
            .all(|name| head.contains(name))
}

/// A Jaeger API response, whose `data` is a list of traces or a single trace.
#[derive(Deserialize)]
struct File<D> {
    data: Option<D>,
}

/// A Jaeger trace whose spans are deserialised as `S`.
#[derive(Deserialize)]
#[serde(bound(deserialize = "S: Deserialize<'de>, 'de: 'a"))]
struct Trace<'a, S> {
    #[serde(default = "Vec::new", deserialize_with = "or_default")]
    spans: Vec<S>,
    #[serde(borrow, default, deserialize_with = "or_default")]
    processes: BTreeMap<Cow<'a, str>, Process<'a>>,
}

#[derive(Deserialize)]
struct Process<'a> {
    #[serde(borrow, rename = "serviceName", default, deserialize_with = "or_default")]
    service: Cow<'a, str>,
    #[serde(borrow, default, deserialize_with = "or_default")]
    tags: Vec<Tag<'a>>,
}

#[derive(Deserialize)]
struct Row<'a> {
    #[serde(borrow, rename = "traceID")]
    trace: Cow<'a, str>,
    #[serde(borrow, rename = "spanID")]
    id: Cow<'a, str>,
    /// The parent span ID, used by old Jaeger versions that have no `references`.
    #[serde(borrow, rename = "parentSpanID", default, deserialize_with = "borrowed")]
    parent: Option<Cow<'a, str>>,
    #[serde(borrow, rename = "operationName", default, deserialize_with = "borrowed")]
    name: Option<Cow<'a, str>>,
    // A boxed slice saves memory: a `Vec` allocates for four elements, and most spans have one.
    #[serde(borrow, default)]
    references: Option<Box<[ReferenceRow<'a>]>>,
    #[serde(borrow, rename = "startTime", default)]
    begin: Option<&'a RawValue>,
    #[serde(borrow, default)]
    duration: Option<&'a RawValue>,
    #[serde(borrow, default)]
    tags: Option<Box<[Tag<'a>]>>,
    #[serde(borrow, rename = "processID", default)]
    process: Cow<'a, str>,
    /// The span's process, if it is embedded rather than referenced by ID.
    #[serde(borrow, rename = "process", default)]
    own: Option<Process<'a>>,
}

#[derive(Deserialize)]
struct ReferenceRow<'a> {
    #[serde(borrow, rename = "refType", default)]
    relation: Option<&'a RawValue>,
    #[serde(borrow, rename = "traceID", default)]
    trace: Cow<'a, str>,
    #[serde(borrow, rename = "spanID", default)]
    id: Cow<'a, str>,
}

fn read(text: &Text<'_>, _: &Options) -> Result<Vec<Source>, BadLog> {
    let whole = text.whole();
    let mut lines = Lines::of(whole);
    if is_compact(text)
        && let Ok(traces) = traces::<Row<'_>>(whole)
    {
        return log_of(&traces, |row, hosts, log| row.add_to(log, lines.of_text(&row.id), hosts));
    }
    let traces = traces::<&RawValue>(whole).map_err(|error| members::bad_json(&error))?;
    log_of(&traces, |piece, hosts, log| {
        let line = lines.of_piece(piece.get());
        match serde_json::from_str::<Row<'_>>(piece.get()) {
            Ok(row) => row.add_to(log, line, hosts)?,
            Err(error) => log.unread.add(line, Some(format!("this is not a span ({error})"))),
        }
        Ok(())
    })
}

/// Parses a list of traces, an API response or a single trace.
fn traces<'a, S: Deserialize<'a>>(whole: &'a str) -> serde_json::Result<Vec<Trace<'a, S>>> {
    if whole.trim_start().starts_with('[') {
        return serde_json::from_str(whole);
    }
    let one =
        |error| serde_json::from_str::<File<_>>(whole).map(|it| it.data.map(|one| vec![one])).or(Err(error));
    match serde_json::from_str::<File<Vec<_>>>(whole).map(|file| file.data).or_else(one)? {
        Some(traces) if !traces.is_empty() => Ok(traces),
        _ => Ok(vec![serde_json::from_str(whole)?]),
    }
}

/// Maps each process ID in a trace to its service and instance.
type Hosts<'a> = BTreeMap<&'a str, (&'a str, String)>;

/// Builds a log by calling `add` with each span and the hosts of its trace.
fn log_of<S>(
    traces: &[Trace<'_, S>],
    mut add: impl FnMut(&S, &Hosts<'_>, &mut Log) -> Result<(), BadLog>,
) -> Result<Vec<Source>, BadLog> {
    let mut log = Log::default();
    reserve_spans(&mut log, traces.iter().map(|trace| trace.spans.len()).sum());
    for trace in traces {
        let hosts = trace.processes.iter().map(|(id, process)| (&**id, process.host())).collect();
        trace.spans.iter().try_for_each(|span| add(span, &hosts, &mut log))?;
    }
    Ok(vec![Source::Log(Box::new(log))])
}

impl Process<'_> {
    fn host(&self) -> (&str, String) {
        (&self.service, instance(&self.tags))
    }
}

impl Row<'_> {
    fn add_to(&self, log: &mut Log, line: u32, hosts: &Hosts<'_>) -> Result<(), BadLog> {
        let own = self.own.as_ref().map(Process::host);
        let host = hosts.get(&*self.process).or(own.as_ref());
        let stated = self.references.iter().flatten().map(|it| Reference {
            relation: it.relation.map_or(Relation::ChildOf, |relation| Relation::of(relation.get())),
            trace: if it.trace.is_empty() { &self.trace } else { &it.trace },
            id: &it.id,
        });
        let mut references: Vec<_> = stated.collect();
        // A typed reference to the same span takes precedence over the legacy parent field.
        let parent = self.parent.as_deref().filter(|parent| references.iter().all(|it| it.id != *parent));
        references.extend(parent.map(|parent| Reference::parent(&self.trace, parent)));
        let kind = self.tags.iter().flatten().find(|tag| tag.key == "span.kind").and_then(Tag::text);
        let begin = nanos(self.begin, MICROS);
        let lasts = nanos(self.duration, MICROS);
        let span = Span {
            line,
            host: host.map_or("", |(service, _)| service),
            instance: host.map(|(_, instance)| instance.as_str()),
            name: self.name.as_deref().unwrap_or_default(),
            part: kind.map_or(SpanRole::Other, |kind| SpanRole::of(&kind)),
            trace: &self.trace,
            id: &self.id,
            references,
            has_failed: self.tags.iter().flatten().any(Tag::is_error),
            begin,
            end: begin.zip(lasts).and_then(|(begin, lasts)| begin.checked_add(lasts)),
            ..Span::default()
        };
        span.add_to(log)
    }
}
