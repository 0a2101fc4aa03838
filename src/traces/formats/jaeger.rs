//! Spans of Jaeger.
//!
//! # What it does
//! Reads what Jaeger's page gives out as JSON, and what its interface answers: one trace or several. Each service is a host,
//! and each instance one of its own where a service has several.
//!
//! # What to look for
//! A span may follow from several others. Jaeger may have moved spans where clocks differed; it says so in their warnings,
//! which can be searched.
//!
//! # Sources
//! jaegertracing/jaeger, `model/json/model.go`.

use std::borrow::Cow;
use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::value::RawValue;

use super::log::Log;
use super::members::{Lines, borrowed};
use super::spans::{Part, Span, Tag, host_names, instance, make_room, nanos};
use super::text::Text;
use super::{BadLog, Format, Options, Source, members};

pub(super) const ENTRY: Format =
    Format { id: "jaeger", title: "Spans of Jaeger", doc: crate::module_doc!("jaeger.rs"), recognise, read };

/// Nanoseconds in a microsecond.
const MICROS: i64 = 1_000;

fn recognise(text: &Text<'_>) -> bool {
    let head = text.head();
    text.whole().trim_start().starts_with(['{', '['])
        && ["\"traceID\"", "\"spanID\"", "\"spans\"", "\"operationName\""]
            .iter()
            .all(|name| head.contains(name))
}

/// An answer with its traces, or one trace.
#[derive(Deserialize)]
struct File<'a> {
    #[serde(borrow, default)]
    data: Vec<Trace<'a>>,
}

#[derive(Deserialize)]
struct Trace<'a> {
    #[serde(borrow, default)]
    spans: Vec<&'a RawValue>,
    #[serde(borrow, default)]
    processes: BTreeMap<Cow<'a, str>, Process<'a>>,
}

#[derive(Deserialize)]
struct Process<'a> {
    #[serde(borrow, rename = "serviceName", default)]
    service: Cow<'a, str>,
    #[serde(borrow, default)]
    tags: Vec<Tag<'a>>,
}

#[derive(Deserialize)]
struct Row<'a> {
    #[serde(borrow, rename = "traceID")]
    trace: Cow<'a, str>,
    #[serde(borrow, rename = "spanID")]
    id: Cow<'a, str>,
    /// Of old versions, which have no references.
    #[serde(borrow, rename = "parentSpanID", default, deserialize_with = "borrowed")]
    parent: Option<Cow<'a, str>>,
    #[serde(borrow, rename = "operationName", default)]
    name: Cow<'a, str>,
    #[serde(borrow, default)]
    references: Option<Vec<Reference<'a>>>,
    #[serde(borrow, rename = "startTime", default)]
    begin: Option<&'a RawValue>,
    #[serde(borrow, default)]
    duration: Option<&'a RawValue>,
    #[serde(borrow, default)]
    tags: Option<Vec<Tag<'a>>>,
    #[serde(borrow, rename = "processID", default)]
    process: Cow<'a, str>,
    /// Where a span brings its process along.
    #[serde(borrow, rename = "process", default)]
    own: Option<Process<'a>>,
}

#[derive(Deserialize)]
struct Reference<'a> {
    #[serde(borrow, rename = "traceID", default)]
    trace: Cow<'a, str>,
    #[serde(borrow, rename = "spanID", default)]
    id: Cow<'a, str>,
}

fn read(text: &Text<'_>, _: &Options) -> Result<Vec<Source>, BadLog> {
    let whole = text.whole().trim();
    let bad = |error: serde_json::Error| members::bad_json(&error);
    let mut traces: Vec<Trace<'_>> = match whole.starts_with('[') {
        true => serde_json::from_str(whole).map_err(bad)?,
        false => serde_json::from_str::<File<'_>>(whole).map_err(bad)?.data,
    };
    if traces.is_empty() && whole.starts_with('{') {
        traces.push(serde_json::from_str(whole).map_err(bad)?);
    }
    let service = |process: &Process<'_>| (process.service.to_string(), instance(&process.tags));
    let services: Vec<_> = traces.iter().flat_map(|trace| trace.processes.values()).map(service).collect();
    let mut names = host_names(&services).into_iter();
    let (mut log, mut lines) = (Log::default(), Lines::of(whole));
    make_room(&mut log, traces.iter().map(|trace| trace.spans.len()).sum());
    for trace in &traces {
        let hosts: BTreeMap<&str, String> =
            trace.processes.keys().map(|id| (&**id, names.next().unwrap_or_default())).collect();
        for piece in &trace.spans {
            let line = lines.of_piece(piece.get());
            match serde_json::from_str::<Row<'_>>(piece.get()) {
                Ok(row) => row.span(line, &hosts).add_to(&mut log)?,
                Err(error) => log.unread.add(line, Some(format!("this is no span ({error})"))),
            }
        }
    }
    Ok(vec![Source::Log(Box::new(log))])
}

impl<'a> Row<'a> {
    fn span(&'a self, line: u32, hosts: &'a BTreeMap<&str, String>) -> Span<'a> {
        let own = || self.own.as_ref().map(|process| &*process.service);
        let parent = self.parent.as_deref().map(|parent| (&*self.trace, parent));
        let references = self.references.iter().flatten().map(|it| (&*it.trace, &*it.id));
        let kind = self.tags.iter().flatten().find(|tag| tag.key == "span.kind").and_then(Tag::text);
        let begin = nanos(self.begin, MICROS);
        let lasts = nanos(self.duration, MICROS);
        Span {
            line,
            host: hosts.get(&*self.process).map(String::as_str).or_else(own).unwrap_or_default(),
            name: &self.name,
            part: kind.map_or(Part::Other, |kind| Part::of(&kind)),
            trace: &self.trace,
            id: &self.id,
            causes: references.chain(parent).collect(),
            may_share: false,
            is_shared: false,
            begin,
            end: begin.zip(lasts).and_then(|(begin, lasts)| begin.checked_add(lasts)),
        }
    }
}
