//! Reads JSON containers that store shared data once for many events, such as column names, stream labels or
//! a service name.
//!
//! # What it does
//! Reads Loki responses, tables exported by Application Insights and pandas, Elastic APM agent payloads, and
//! Chrome traces with flows. Each event is expanded to a self-contained object, and then read like any other
//! JSON log.
//!
//! # What to look for
//! The lines of a stream may identify causes or messages in any way that other logs can. In Chrome traces,
//! only flow events give causality between threads.
//!
//! # Sources
//! Grafana Loki, HTTP API; Azure Monitor, Query API; Elastic APM, Events Intake API; "Trace Event Format" of
//! Chromium.

mod chrome;

use std::borrow::Cow;

use lightcone_formats::{BadLog, Options, Unread};
use serde_json::value::RawValue;

use crate::limits;
use crate::text::Text;
use crate::text::members::{Lines, each_element, each_member, scalar, string};
use crate::{Format, Source};

pub(crate) const ENTRY: Format = Format {
    id: "spread",
    title: "JSON of Loki, Chrome and others",
    doc: lightcone_engine::module_doc!("columnar_json.rs"),
    recognise: |text| expand(text).is_some(),
    read,
};

/// Parses JSON that stores shared data once for many events, such as a Loki response or a Chrome trace.
/// Returns an empty list if the text turns out not to be in such a format.
fn read(text: &Text<'_>, options: &Options) -> Result<Vec<Source>, BadLog> {
    let Some(whole) = expand(text) else { return Ok(Vec::new()) };
    let Expanded { title, text, lines, unread } = whole?;
    let (_, mut sources) = crate::detect::read_entries(&text, options)
        .map_err(|bad| BadLog(format!("this is {title}; reading each entry as a line, {bad}")))?;
    sources.iter_mut().for_each(|source| source.renumber(&lines));
    sources.iter_mut().take(1).for_each(|source| source.unread().append(&unread));
    Ok(sources)
}

/// A JSON container format, such as a Loki response or a Chrome trace.
struct ContainerFormat {
    /// A description of the format for error messages.
    title: &'static str,
    /// Substrings that must all occur near the start of a file in this format.
    marks: &'static [&'static str],
    /// Expands one top-level JSON value into event objects, if the value is in this format.
    read: fn(&mut Expander<'_>, &str) -> Result<(), &'static str>,
}

const CONTAINER_FORMATS: [ContainerFormat; 4] = [
    ContainerFormat {
        title: "a response from Loki",
        marks: &["\"stream\"", "\"values\""],
        read: |out, it| out.find(it, 0),
    },
    ContainerFormat { title: "a table in JSON", marks: &["\"columns\""], read: |out, it| out.find(it, 0) },
    ContainerFormat {
        title: "the output of an Elastic APM agent",
        marks: &["{\"metadata\"", "\"service\""],
        read: |out, it| out.agent(it),
    },
    ContainerFormat {
        title: "a Chrome trace",
        marks: &["\"ph\"", "\"pid\"", "\"ts\""],
        read: |out, it| out.chrome(it),
    },
];

impl ContainerFormat {
    /// Detects the container format from the start of a file.
    fn of(text: &Text<'_>) -> Option<&'static Self> {
        let head = text.whole().trim_start().starts_with(['{', '[']).then_some(text.head())?;
        CONTAINER_FORMATS.iter().find(|way| way.marks.iter().all(|mark| head.contains(mark)))
    }
}

/// Maximum JSON nesting depth searched for tables and streams.
const MAX_DEPTH: usize = 8;

/// The keys that may hold a JSON table's rows, next to its `columns` key.
const ROWS: [&str; 3] = ["rows", "values", "data"];

/// A JSON container expanded to one self-contained event per line.
struct Expanded {
    /// A description of the container format for error messages.
    title: &'static str,
    /// The expanded events, one JSON object per line.
    text: Text<'static>,
    /// Each event's line number in the original file.
    lines: Vec<u32>,
    /// The entries that could not be read as events.
    unread: Unread,
}

/// Converts a format such as a Loki response or a Chrome trace to one self-contained JSON object per event.
/// Returns `None` if the text is not in such a format.
///
/// # Errors
/// Fails if the text has no causal information or exceeds a limit.
fn expand(text: &Text<'_>) -> Option<Result<Expanded, BadLog>> {
    let (way, whole) = (ContainerFormat::of(text)?, text.whole());
    if let Err(bad) = limits::check_lists(whole) {
        return Some(Err(bad));
    }
    let mut found = Expander {
        lines: Lines::of(whole),
        events: Vec::new(),
        bytes: 0,
        unread: Unread::default(),
        service: String::new(),
    };
    for value in serde_json::Deserializer::from_str(whole).into_iter::<&RawValue>() {
        // Chrome leaves its array unclosed. Other syntax errors are reported by the JSON reader.
        let is_open = |error: &serde_json::Error| error.is_eof() && whole.trim_start().starts_with('[');
        let value = value.map_or_else(|error| is_open(&error).then_some(whole), |value| Some(value.get()))?;
        if let Err(why) = (way.read)(&mut found, value) {
            return Some(Err(BadLog(format!("no event was found: this is {}, and {why}", way.title))));
        }
    }
    let size = found.check_size();
    let Expander { events, unread, .. } = found;
    (!events.is_empty()).then(|| {
        size?;
        let lines = events.iter().map(|(line, _)| *line).collect();
        Ok(Expanded {
            title: way.title,
            text: Text::of_lines(events.into_iter().map(|(_, it)| it)),
            lines,
            unread,
        })
    })
}

struct Expander<'a> {
    lines: Lines<'a>,
    /// Each event's line number and its expanded JSON object.
    events: Vec<(u32, String)>,
    /// Total size of the expanded events in bytes.
    bytes: usize,
    unread: Unread,
    /// The service that the following Elastic APM spans belong to.
    service: String,
}

impl Expander<'_> {
    fn check_size(&self) -> Result<(), BadLog> {
        limits::check_expanded(self.events.len(), self.bytes)
    }

    fn leave_out(&mut self, piece: &str, why: impl FnOnce() -> String) {
        self.unread.add_by(self.lines.of_piece(piece), why);
    }

    fn add(&mut self, piece: &str, members: &[(Cow<'_, str>, Cow<'_, str>)]) {
        // The caller reports the exceeded limit later.
        if self.check_size().is_err() {
            return;
        }
        let member = |(name, value): &(Cow<'_, str>, Cow<'_, str>)| format!("{}:{value}", quoted(name));
        let members: Vec<String> =
            members.iter().filter(|(_, value)| !value.is_empty()).map(member).collect();
        // Newlines between tokens are insignificant, and those within strings are escaped.
        let object = format!("{{{}}}", members.join(",")).replace('\n', " ");
        self.bytes += object.len();
        self.events.push((self.lines.of_piece(piece), object));
    }

    /// Recursively searches a JSON value for tables and Loki streams, and expands them.
    fn find(&mut self, value: &str, depth: usize) -> Result<(), &'static str> {
        if depth > MAX_DEPTH {
            return Ok(());
        }
        if !value.starts_with('{') {
            elements(value)
                .into_iter()
                .filter(|part| part.starts_with(['{', '[']))
                .try_for_each(|part| self.find(part, depth + 1))?;
            return Ok(());
        }
        let members = members(value);
        let of = |name: &str| members.iter().find(|(it, _)| it == name).map(|(_, value)| *value);
        if let (Some(labels), Some(values)) = (of("stream"), of("values")) {
            self.stream(labels, values);
        } else if let (Some(columns), Some(rows)) = (of("columns"), ROWS.into_iter().find_map(of)) {
            self.table(columns, rows);
        } else {
            let inside = members.iter().map(|(_, part)| *part).filter(|part| part.starts_with(['{', '[']));
            inside.into_iter().try_for_each(|part| self.find(part, depth + 1))?;
        }
        Ok(())
    }

    /// Expands a Loki stream, adding the stream's labels to each (timestamp, line) entry.
    fn stream(&mut self, labels: &str, values: &str) {
        let labels = members(labels);
        for entry in elements(values) {
            let [time, line, ..] = elements(entry)[..] else {
                self.leave_out(entry, || "this entry is not a pair of a time and a line".to_owned());
                continue;
            };
            let text = string(line).unwrap_or_default();
            let own = if text.trim_start().starts_with('{') { members(&text) } else { Vec::new() };
            let mut all: Vec<_> = own.iter().map(borrowed).collect();
            if own.is_empty() {
                all.push(("msg".into(), line.into()));
            }
            all.extend(
                labels.iter().filter(|(name, _)| !own.iter().any(|(own, _)| own == name)).map(borrowed),
            );
            all.push(("ts".into(), time.into()));
            self.add(entry, &all);
        }
    }

    /// Expands a JSON table to one object per row, keyed by column name.
    fn table(&mut self, columns: &str, rows: &str) {
        let name = |column: &str| match column.starts_with('{') {
            true => members(column).iter().find(|(name, _)| name == "name").and_then(|(_, name)| text(name)),
            false => text(column),
        };
        let names: Vec<String> =
            elements(columns).into_iter().map(|it| name(it).unwrap_or_default()).collect();
        for row in elements(rows) {
            let cells = names.iter().zip(elements(row)).filter(|(_, cell)| !matches!(*cell, "null" | "\"\""));
            let cells: Vec<_> = cells.map(|(name, cell)| (name.into(), cell.into())).collect();
            self.add(row, &cells);
        }
    }

    /// Expands one line from an Elastic APM agent: either metadata that names the service, or a span with a
    /// duration in milliseconds.
    fn agent(&mut self, value: &str) -> Result<(), &'static str> {
        for (kind, object) in members(value) {
            let inside = members(object);
            let of = |name: &str| inside.iter().find(|(it, _)| it == name).map(|(_, value)| *value);
            if kind == "metadata" {
                let service = of("service").map(members).unwrap_or_default();
                let name = service.iter().find(|(name, _)| name == "name");
                self.service = name.map_or_else(String::new, |(_, name)| (*name).to_owned());
            } else if of("id").is_some() && of("trace_id").is_some() {
                let number = |name: &str| of(name)?.parse::<f64>().ok();
                let end = number("timestamp").zip(number("duration")).map(|(at, lasts)| at + lasts * 1e3);
                let end = end.map_or_else(String::new, |end| format!("{end:.0}"));
                let own = inside.iter().filter(|(name, _)| name != "duration").map(borrowed);
                let added = [("service".into(), self.service.clone().into()), ("end".into(), end.into())];
                self.add(object, &own.chain(added).collect::<Vec<_>>());
            }
        }
        Ok(())
    }
}

fn borrowed<'a>((name, value): &'a (Cow<'_, str>, &'a str)) -> (Cow<'a, str>, Cow<'a, str>) {
    (Cow::Borrowed(name), Cow::Borrowed(value))
}

fn members(object: &str) -> Vec<(Cow<'_, str>, &str)> {
    let mut found = Vec::new();
    let _no_object = each_member(object, |name, value| {
        found.push((name, value));
        Ok(())
    });
    found
}

fn elements(array: &str) -> Vec<&str> {
    let mut found = Vec::new();
    let _no_array = each_element(array, |value| {
        found.push(value);
        Ok(())
    });
    found
}

fn text(value: &str) -> Option<String> {
    scalar(value).map(Cow::into_owned)
}

fn quoted(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}
