//! Reads OpenTelemetry spans in OTLP JSON.
//!
//! # What it does
//! Reads the output of exporters, collectors, Tempo and Jaeger, as one object or one object per line. Each
//! service becomes a host, or one host per instance if it has several.
//!
//! # What to look for
//! A span starts after its parent regardless of timestamps. If the hosts' clocks say otherwise, that reveals
//! their skew. A link implies only that the linked span started before the linking span ended.
//!
//! # Sources
//! OpenTelemetry Protocol 1.3, "JSON Protobuf Encoding"; opentelemetry-proto, `trace.proto`.

use std::borrow::Cow;

use lightcone_formats::{BadLog, Options, Unread};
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
    id: "otlp",
    title: "Spans of OpenTelemetry",
    doc: lightcone_engine::module_doc!("otlp.rs"),
    recognise,
    read,
};

/// JSON keys that identify a file as OTLP spans.
const NAMES: [&str; 3] = ["\"resourceSpans\"", "\"resource_spans\"", "\"scopeSpans\""];

fn recognise(text: &Text<'_>) -> bool {
    text.whole().trim_start().starts_with('{') && NAMES.iter().any(|name| text.head().contains(name))
}

/// An OTLP document whose spans are deserialised as `S`.
#[derive(Deserialize)]
#[serde(bound(deserialize = "S: Deserialize<'de>, 'de: 'a"))]
struct File<'a, S> {
    #[serde(
        default = "Option::default",
        rename = "resourceSpans",
        alias = "resource_spans",
        alias = "batches"
    )]
    resources: Option<Vec<Resource<'a, S>>>,
    /// The nested document, for tools that wrap it in an extra object.
    #[serde(default = "Option::default", alias = "trace", alias = "data")]
    result: Option<Box<Self>>,
}

#[derive(Deserialize)]
#[serde(bound(deserialize = "S: Deserialize<'de>, 'de: 'a"))]
struct Resource<'a, S> {
    #[serde(borrow, default)]
    resource: Option<Tags<'a>>,
    #[serde(
        default = "Vec::new",
        rename = "scopeSpans",
        alias = "scope_spans",
        alias = "instrumentationLibrarySpans",
        alias = "instrumentation_library_spans",
        deserialize_with = "or_default"
    )]
    scopes: Vec<Scope<S>>,
}

#[derive(Deserialize, Default)]
struct Tags<'a> {
    #[serde(borrow, default, deserialize_with = "or_default")]
    attributes: Vec<Tag<'a>>,
}

#[derive(Deserialize)]
#[serde(bound(deserialize = "S: Deserialize<'de>"))]
struct Scope<S> {
    #[serde(default = "Vec::new", deserialize_with = "or_default")]
    spans: Vec<S>,
}

#[derive(Deserialize)]
struct Row<'a> {
    #[serde(borrow, rename = "traceId", alias = "trace_id", default)]
    trace: Cow<'a, str>,
    #[serde(borrow, rename = "spanId", alias = "span_id", default)]
    id: Cow<'a, str>,
    #[serde(
        borrow,
        rename = "parentSpanId",
        alias = "parent_span_id",
        default,
        deserialize_with = "borrowed"
    )]
    parent: Option<Cow<'a, str>>,
    #[serde(borrow, default, deserialize_with = "borrowed")]
    name: Option<Cow<'a, str>>,
    #[serde(borrow, default)]
    kind: Option<&'a RawValue>,
    #[serde(borrow, rename = "startTimeUnixNano", alias = "start_time_unix_nano", default)]
    begin: Option<&'a RawValue>,
    #[serde(borrow, rename = "endTimeUnixNano", alias = "end_time_unix_nano", default)]
    end: Option<&'a RawValue>,
    #[serde(borrow, default, deserialize_with = "or_default")]
    links: Vec<Link<'a>>,
    #[serde(borrow, default)]
    status: Option<&'a RawValue>,
}

#[derive(Deserialize)]
struct Link<'a> {
    #[serde(borrow, rename = "traceId", alias = "trace_id", default)]
    trace: Cow<'a, str>,
    #[serde(borrow, rename = "spanId", alias = "span_id", default)]
    id: Cow<'a, str>,
    #[serde(borrow, default, deserialize_with = "or_default")]
    attributes: Vec<Tag<'a>>,
}

fn read(text: &Text<'_>, _: &Options) -> Result<Vec<Source>, BadLog> {
    let whole = text.whole();
    let (mut log, mut lines) = (Log::default(), Lines::of(whole));
    if is_compact(text)
        && let Ok((resources, unread)) = resources::<Row<'_>>(whole)
    {
        log.unread = unread;
        let spans: usize = resources.iter().flat_map(|it| &it.scopes).map(|scope| scope.spans.len()).sum();
        reserve_spans(&mut log, spans);
        each_span(&resources, |row, host| row.span(lines.of_text(&row.id), host).add_to(&mut log))?;
        return Ok(vec![Source::Log(Box::new(log))]);
    }
    let (resources, unread) = resources::<&RawValue>(whole).map_err(|error| members::bad_json(&error))?;
    log.unread = unread;
    each_span(&resources, |piece, host| {
        let line = lines.of_piece(piece.get());
        match serde_json::from_str::<Row<'_>>(piece.get()) {
            Ok(row) => row.span(line, host).add_to(&mut log)?,
            Err(error) => log.unread.add(line, Some(format!("this is not a span ({error})"))),
        }
        Ok(())
    })?;
    Ok(vec![Source::Log(Box::new(log))])
}

/// Returns the resources of all OTLP documents in a file, and the lines of documents that have none.
/// Tolerates a truncated last line, since a collector may still be writing it.
fn resources<'a, S: Deserialize<'a>>(whole: &'a str) -> serde_json::Result<(Vec<Resource<'a, S>>, Unread)> {
    let (mut resources, mut unread, mut lines) = (Vec::new(), Unread::default(), Lines::of(whole));
    let mut files = serde_json::Deserializer::from_str(whole).into_iter::<File<'a, S>>();
    loop {
        let rest = whole[files.byte_offset()..].trim_start();
        let mut file = match files.next() {
            None => return Ok((resources, unread)),
            Some(Ok(file)) => Some(Box::new(file)),
            Some(Err(error))
                if !error.is_data() && !resources.is_empty() && !rest.trim_end().contains('\n') =>
            {
                unread.add(lines.of_piece(rest), Some("the last line is cut off, or is not JSON".to_owned()));
                return Ok((resources, unread));
            }
            Some(Err(error)) => return Err(error),
        };
        let mut has_spans = false;
        while let Some(inside) = file {
            has_spans |= inside.resources.is_some();
            resources.extend(inside.resources.into_iter().flatten());
            file = inside.result;
        }
        if !has_spans {
            unread.add_by(lines.of_piece(rest), || "this object has no `resourceSpans`".to_owned());
        }
    }
}

/// Calls `add` with each span, its service and its instance.
fn each_span<S>(
    resources: &[Resource<'_, S>],
    mut add: impl FnMut(&S, (&str, &str)) -> Result<(), BadLog>,
) -> Result<(), BadLog> {
    for resource in resources {
        let tags = resource.resource.as_ref().map_or([].as_slice(), |tags| &tags.attributes);
        let (service, instance) = (text_of(tags, "service.name").unwrap_or_default(), instance(tags));
        let mut spans = resource.scopes.iter().flat_map(|scope| &scope.spans);
        spans.try_for_each(|span| add(span, (&service, &instance)))?;
    }
    Ok(())
}

/// Returns whether a status code is `STATUS_CODE_ERROR`, given by number or name.
fn is_error(code: &str) -> bool {
    matches!(code.trim_matches('"'), "2" | "STATUS_CODE_ERROR")
}

fn text_of(tags: &[Tag<'_>], key: &str) -> Option<String> {
    tags.iter().find(|tag| tag.key == key)?.text()
}

impl Row<'_> {
    fn span<'a>(&'a self, line: u32, (host, instance): (&'a str, &'a str)) -> Span<'a> {
        // OpenTracing references are exported as typed links, and the first one is also the parent.
        let links = self.links.iter().map(|link| Reference {
            relation: text_of(&link.attributes, "opentracing.ref_type")
                .map_or(Relation::Link, |it| Relation::of(&it)),
            trace: &link.trace,
            id: &link.id,
        });
        let mut references: Vec<_> = links.collect();
        let is_typed = |id: &str| {
            references.iter().any(|it| it.relation != Relation::Link && it.id.eq_ignore_ascii_case(id))
        };
        if let Some(parent) = self.parent.as_deref().filter(|parent| !is_typed(parent)) {
            references.insert(0, Reference::parent(&self.trace, parent));
        }
        Span {
            line,
            host,
            instance: Some(instance),
            name: self.name.as_deref().unwrap_or_default(),
            part: self.kind.map_or(SpanRole::Other, |kind| SpanRole::of(kind.get())),
            trace: &self.trace,
            id: &self.id,
            references,
            has_failed: self.status.is_some_and(|it| members::member(it.get(), "code").is_some_and(is_error)),
            begin: nanos(self.begin, 1),
            // Zero means "unset" in protobuf, so the span has not ended.
            end: nanos(self.end, 1).filter(|&end| end != 0),
            ..Span::default()
        }
    }
}
