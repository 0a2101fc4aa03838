//! Reads AWS X-Ray segments.
//!
//! # What it does
//! Reads one or more segment documents, and the output of `aws xray batch-get-traces`, which embeds each
//! document as a JSON string. A segment and its subsegments are the work of one host.
//!
//! # What to look for
//! A subsegment that calls another service has the namespace `remote` or `aws`. It ends after the segment
//! that served the call.
//!
//! # Sources
//! AWS X-Ray developer guide, "X-Ray segment documents".

use lightcone_formats::{BadLog, Options};
use serde::Deserialize;
use serde_json::value::RawValue;

use super::{Reference, Span, SpanRole};
use crate::log::Log;
use crate::text::Text;
use crate::text::members::{self, Lines};
use crate::{Format, Source};

pub(crate) const ENTRY: Format = Format {
    id: "xray",
    title: "Segments of X-Ray",
    doc: lightcone_engine::module_doc!("xray.rs"),
    recognise,
    read,
};

/// The distinctive prefix of an X-Ray trace ID, including the opening quote.
const TRACE: &str = "\"1-";

fn recognise(text: &Text<'_>) -> bool {
    let head = text.head();
    let value =
        |name: &str| head.split_once(name).map(|(_, rest)| rest.trim_start_matches([' ', ':', '\n', '\t']));
    let is_one = value("\"trace_id\"").is_some_and(|value| value.starts_with(TRACE));
    is_one && head.contains("\"start_time\"")
        || head.contains("\"Segments\"") && head.contains("\"Document\"")
}

#[derive(Deserialize)]
struct File<'a> {
    #[serde(borrow, rename = "Traces")]
    traces: Vec<Trace<'a>>,
}

#[derive(Deserialize)]
struct Trace<'a> {
    #[serde(borrow, rename = "Segments")]
    segments: Vec<EmbeddedSegment<'a>>,
}

#[derive(Deserialize)]
struct EmbeddedSegment<'a> {
    #[serde(borrow, rename = "Document")]
    document: &'a RawValue,
}

#[derive(Deserialize)]
struct Segment {
    id: String,
    name: String,
    #[serde(default)]
    trace_id: String,
    parent_id: Option<String>,
    /// The start time in fractional seconds.
    start_time: f64,
    end_time: Option<f64>,
    namespace: Option<String>,
    #[serde(default)]
    subsegments: Vec<Segment>,
}

fn read(text: &Text<'_>, _: &Options) -> Result<Vec<Source>, BadLog> {
    let whole = text.whole();
    let (mut log, mut lines) = (Log::default(), Lines::of(whole));
    for piece in serde_json::Deserializer::from_str(whole).into_iter::<&RawValue>() {
        let piece = piece.map_err(|error| members::bad_json(&error))?.get();
        let documents: Vec<&RawValue> = match serde_json::from_str::<File<'_>>(piece) {
            Ok(file) => file.traces.iter().flat_map(|trace| &trace.segments).map(|it| it.document).collect(),
            Err(_) if piece.starts_with('[') => {
                serde_json::from_str(piece).map_err(|error| members::bad_json(&error))?
            }
            Err(_) => vec![serde_json::from_str(piece).map_err(|error| members::bad_json(&error))?],
        };
        for document in documents {
            let line = lines.of_piece(document.get());
            // The document may be embedded as a string.
            let inside = serde_json::from_str::<String>(document.get());
            match serde_json::from_str::<Segment>(inside.as_deref().unwrap_or(document.get())) {
                Ok(segment) => {
                    let parent = segment.parent_id.as_deref();
                    segment.add_to(
                        &mut log,
                        line,
                        (&segment.name, &segment.trace_id),
                        parent,
                        SpanRole::Server,
                    )?;
                }
                Err(error) => log.unread.add(line, Some(format!("this is not a segment ({error})"))),
            }
        }
    }
    Ok(vec![Source::Log(Box::new(log))])
}

impl Segment {
    /// Adds this segment and its subsegments to a log, all on the same host.
    fn add_to(
        &self,
        log: &mut Log,
        line: u32,
        (host, trace): (&str, &str),
        parent: Option<&str>,
        part: SpanRole,
    ) -> Result<(), BadLog> {
        let nanos = |seconds: f64| (libm::round(seconds * 1e6) as i64).checked_mul(1_000);
        let span = Span {
            line,
            host,
            name: &self.name,
            part,
            trace,
            id: &self.id,
            references: parent.map(|parent| Reference::parent(trace, parent)).into_iter().collect(),
            begin: nanos(self.start_time),
            end: self.end_time.and_then(nanos),
            ..Span::default()
        };
        span.add_to(log)?;
        self.subsegments.iter().try_for_each(|inner| {
            let part = if inner.namespace.is_some() { SpanRole::Client } else { SpanRole::Other };
            inner.add_to(log, line, (host, trace), Some(&self.id), part)
        })
    }
}
