//! Reads the human-readable span output of OpenTelemetry's console exporters.
//!
//! # What it does
//! Reads the console exporters for JavaScript, .NET, Rust and C++, and the collector's debug exporter. The
//! Python and Go exporters print JSON, which the JSON readers handle.
//!
//! # What to look for
//! Spans are printed when they end, so the first spans in the file are often those that started last.
//!
//! # Sources
//! `ConsoleSpanExporter` in opentelemetry-js; `ConsoleActivityExporter` in opentelemetry-dotnet; the
//! collector's `debugexporter` with `verbosity: detailed`; `opentelemetry-stdout` for Rust;
//! `OStreamSpanExporter` in opentelemetry-cpp.

use lightcone_formats::{BadLog, Options};

use super::{Reference, Span, SpanRole};
use crate::limits::{self, MAX_EVENTS};
use crate::log::Log;
use crate::text::{self, Text, times};
use crate::{Format, Source};

pub(crate) const ENTRY: Format = Format {
    id: "console",
    title: "Spans as OpenTelemetry prints them",
    doc: lightcone_engine::module_doc!("console.rs"),
    recognise,
    read,
};

/// Number of lines sampled to recognise the format.
const LINES_TRIED: usize = 200;

/// Returns the line without any container or file prefix, and its `name: value` pair if it has one.
fn field(line: &str) -> (&str, Option<(&str, &str)>) {
    let line = text::without_origin(line).unwrap_or(line);
    let pair = line.split_once(':').map(|(name, value)| {
        let value = value.trim().trim_end_matches(',');
        (name.trim_end(), value.strip_circumfix('\'', '\'').unwrap_or(value))
    });
    (line, pair)
}

fn recognise(text: &Text<'_>) -> bool {
    let mut lines = text::Part::whole(text).lines().take(LINES_TRIED);
    let mut is_in_span = false;
    lines.any(|(_, line)| match field(line) {
        (line, None) => {
            is_in_span |= line == "{" || line.starts_with("Span #");
            false
        }
        (_, Some((name, _))) if is_in_span && ["ParentSpanId", "span kind"].contains(&name.trim_start()) => {
            true
        }
        (_, Some(("  traceId", id))) => id.len() > 1 && id.bytes().all(|it| it.is_ascii_hexdigit()),
        (_, Some((name, _))) => ["Trace ID", "Activity.TraceId"].contains(&name.trim_start()),
    })
}

fn read(text: &Text<'_>, _: &Options) -> Result<Vec<Source>, BadLog> {
    let (mut log, mut service, mut spans) = (Log::default(), "", Vec::new());
    let mut instance = None;
    // Whether the current lines describe the service whose spans follow.
    let mut is_resource = false;
    // Whether the span's own fields have ended. In Rust and C++, its events and links reuse the same field
    // names.
    let mut is_over = false;
    for (number, line) in text::Part::whole(text).lines() {
        let (line, field) = field(line);
        let new = Span { line: number, ..Span::default() };
        if line == "{" || line.starts_with("Activity.TraceId:") {
            is_over = false;
            begin(&mut spans, new)?;
        } else if line.trim_start().starts_with("Span #") {
            (is_resource, is_over) = (false, false);
            begin(&mut spans, Span { host: service, instance, ..new })?;
        } else if line.contains("ResourceSpans #") {
            (is_resource, service, instance) = (true, "", None);
        } else if let Some((_, name)) = line.split_once(" service.name=String(") {
            service = name.split('"').nth(1).unwrap_or_default();
        }
        let Some((name, value)) = field else { continue };
        match (name.trim_start(), spans.last_mut()) {
            ("-> service.name", _) if is_resource => service = untyped(value),
            ("-> service.instance.id", _) if is_resource => instance = Some(untyped(value)),
            ("'service.instance.id'" | "service.instance.id", Some(span)) => span.instance = Some(value),
            ("'service.name'" | "service.name", Some(span)) => span.host = value,
            ("Status" | "span kind", Some(span)) => {
                apply_field(span, name, value);
                is_over = true;
            }
            (_, Some(span)) if !is_over => apply_field(span, name, value),
            _ => {}
        }
    }
    spans.iter().filter(|span| !span.id.is_empty()).try_for_each(|span| span.add_to(&mut log))?;
    Ok(vec![Source::Log(Box::new(log))])
}

/// Starts a new span, discarding the previous one if it never received an ID.
fn begin<'a>(spans: &mut Vec<Span<'a>>, new: Span<'a>) -> Result<(), BadLog> {
    spans.pop_if(|last| last.id.is_empty());
    spans.push(new);
    limits::check(spans.len(), MAX_EVENTS, "spans")
}

/// Strips the type from a value, so `Str(web)` becomes `web`.
fn untyped(value: &str) -> &str {
    value.split_once('(').map_or(value, |(_, it)| it.trim_end_matches(')'))
}

/// Applies one `name: value` line to a span.
fn apply_field<'a>(span: &mut Span<'a>, name: &str, value: &'a str) {
    match name {
        "  traceId" | "    Trace ID" | "Activity.TraceId" => span.trace = value,
        "  id" | "    ID" | "Activity.SpanId" => span.id = value,
        "  name" | "    Name" | "Activity.DisplayName" => span.name = value,
        // The parent is a plain ID or, since version 2, a nested context that also has its trace.
        "  parentId" | "    spanId" | "    Parent ID" | "Activity.ParentSpanId"
            if !matches!(value, "" | "undefined") =>
        {
            span.references = vec![Reference::parent(span.trace, value)];
        }
        // JavaScript numbers span kinds from 0, whereas the protocol starts at 1.
        "  kind" => {
            span.part = match value {
                "1" => SpanRole::Server,
                "2" => SpanRole::Client,
                _ => SpanRole::Other,
            }
        }
        "    Kind" | "Activity.Kind" => span.part = SpanRole::of(value),
        "  timestamp" => span.begin = micros(value),
        // C++, which has already printed `start`, uses nanoseconds. JavaScript uses microseconds.
        "  duration" if span.end.is_some() => {
            span.end = span.begin.zip(value.parse().ok()).map(|(begin, lasts)| begin.saturating_add(lasts));
        }
        "  start" => (span.begin, span.end) = (value.parse().ok(), value.parse().ok()),
        "  duration" => {
            span.end = span.begin.zip(micros(value)).map(|(begin, lasts)| begin.saturating_add(lasts));
        }
        "Activity.StartTime" => span.begin = times::parse_timestamp(value),
        "Activity.Duration" => {
            span.end = span
                .begin
                .zip(times::parse_timestamp(value))
                .map(|(begin, lasts)| begin.saturating_add(lasts));
        }
        "  trace_id" => span.trace = value,
        "  span_id" => span.id = value,
        // Rust indents with tabs, which may become spaces when copied.
        _ => match name.trim_start() {
            "Name" if span.trace.is_empty() => span.name = value.trim_matches('"'),
            "TraceId" if span.trace.is_empty() => span.trace = value,
            "SpanId" if span.id.is_empty() => span.id = value,
            "ParentSpanId" | "parent_span_id" if span.begin.is_none() && !value.starts_with("None") => {
                span.references = vec![Reference::parent(span.trace, value)];
            }
            "Kind" | "span kind" if span.part == SpanRole::Other => span.part = SpanRole::of(value),
            "Start time" => span.begin = time(value),
            "End time" => span.end = time(value),
            _ => {}
        },
    }
}

/// Converts a possibly fractional number of microseconds to nanoseconds.
fn micros(text: &str) -> Option<i64> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    let nanos = format!("{fraction:0<3}").get(..3)?.parse::<i64>().ok()?;
    whole.parse::<i64>().ok()?.checked_mul(1_000)?.checked_add(nanos)
}

/// Parses a Go timestamp such as `2024-05-01 10:00:00.25 +0000 UTC`. The zone is optional, since Rust omits
/// it.
fn time(text: &str) -> Option<i64> {
    let mut parts = text.split(' ');
    let (day, time, zone) = (parts.next()?, parts.next()?, parts.next().unwrap_or("Z"));
    times::parse_timestamp(&format!("{day}T{time}{zone}"))
}
