//! Reads GoVector logs: the host and its vector clock on one line, and the event text on the next.
//!
//! # What it does
//! Reads the output of programs that use GoVector, with or without timestamps. A file that several runs
//! appended to is split into executions.
//!
//! # What to look for
//! Each host's first event is the initialisation of its logger. The event text starts with a log level, such
//! as `INFO`.
//!
//! # Sources
//! DistributedClocks/GoVector, `govec/govec.go`.

use lightcone_formats::{BadLog, Options};

use super::stamped::Shape;
use crate::log::Log;
use crate::text::{Part, Text};
use crate::{Format, Source};

pub(crate) const ENTRY: Format = Format {
    id: "govector",
    title: "GoVector log",
    doc: lightcone_engine::module_doc!("govector.rs"),
    recognise,
    read,
};

/// The prefix and suffix around the execution name that GoVector writes when a run appends to a file.
const EXECUTION: (&str, &str) = ("=== Execution #", "===");

/// The text of every host's first event in a GoVector log.
const START: &str = "Initialization Complete";

fn recognise(text: &Text<'_>) -> bool {
    Part::whole(text).lines().any(|(_, line)| line == START || name(line).is_some())
        && Shape::of(Part::whole(text)).is_some_and(|shape| shape.clock_first)
}

fn read(text: &Text<'_>, _: &Options) -> Result<Vec<Source>, BadLog> {
    let whole = Part::whole(text);
    let Some(shape) = Shape::of(whole) else { return Ok(Vec::new()) };
    let mut logs = Vec::new();
    for (name, part) in executions(whole) {
        let mut log = Log::named(name);
        shape.read(part, &mut log, 1)?;
        logs.push(Source::Log(Box::new(log)));
    }
    Ok(logs)
}

/// Returns the execution name if `line` is an execution header.
fn name(line: &str) -> Option<&str> {
    line.trim().strip_circumfix(EXECUTION.0, EXECUTION.1).map(str::trim)
}

/// Splits a file into named executions.
///
/// GoVector writes each header like an event without a host. The preceding line, which holds only spaces and
/// perhaps a timestamp, is therefore skipped too.
fn executions(whole: Part<'_>) -> Vec<(&str, Part<'_>)> {
    let mut found = vec![("", whole)];
    let (mut at, mut before) = (0, 0);
    for (line, text) in whole.lines() {
        let end = (at + text.len() + 1).min(whole.text.len());
        if let Some(name) = name(text) {
            let is_part_of_it =
                |line: &str| line.bytes().all(|byte| byte.is_ascii_digit() || byte == b' ' || byte == b'\n');
            let stop = if is_part_of_it(&whole.text[before..at]) { before } else { at };
            if let Some((_, last)) = found.last_mut() {
                let from = last.text.as_ptr().addr() - whole.text.as_ptr().addr();
                last.text = &whole.text[from..stop.max(from)];
            }
            found.push((name, Part { text: &whole.text[end..], line: line + 1 }));
        }
        (before, at) = (at, end);
    }
    found
}
