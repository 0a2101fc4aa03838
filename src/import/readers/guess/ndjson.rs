//! Reads newline-delimited JSON, with one event object per line.
//!
//! # What it does
//! Reads each object's host, text, timestamp and causal information: a vector clock, the IDs of its causes or
//! parent, or the ID of a sent or received message. Common field names are recognised, and others can be
//! specified. A dotted name selects a nested field.
//!
//! # What to look for
//! The values of other fields are searchable. Lines that are not an object with a host are listed as
//! unparsed.
//!
//! # Sources
//! The format of most structured loggers; RFC 8259 for the objects.

use lightcone_formats::{BadLog, Fields, Options};

use super::rows;
use crate::text::{Part, Text};
use crate::{Format, Source};

pub(crate) const ENTRY: Format = Format {
    id: "ndjson",
    title: "JSON objects, one a line",
    doc: lightcone_engine::module_doc!("ndjson.rs"),
    recognise,
    read,
};

/// Number of lines sampled to recognise the format.
const LINES_TRIED: usize = 50;

/// Returns whether the text looks like newline-delimited JSON, judging by its first lines. At least two must
/// be JSON objects. Either objects make up most of the lines, or every object looks like an event.
fn recognise(text: &Text<'_>) -> bool {
    let lines = || {
        Part::whole(text)
            .lines()
            .map(|(_, line)| line.trim())
            .filter(|line| !line.is_empty())
            .take(LINES_TRIED)
    };
    let objects = lines().filter(|line| line.starts_with('{') && line.ends_with('}')).count();
    // Recognisable events are enough, however much other output lies between them.
    let are_events = || {
        let (fields, mut objects) = (Fields::default(), lines().filter(|line| line.starts_with('{')));
        let mut names = rows::FieldRoles::of(&fields);
        objects.all(|line| rows::is_event(line, &mut names))
    };
    // A single object may be a container of all events, so require at least two.
    objects > 1
        && (objects * 2 > lines().count() || are_events())
        && lines().any(|line| line.starts_with('{') && rows::is_object(line))
}

fn read(text: &Text<'_>, options: &Options) -> Result<Vec<Source>, BadLog> {
    rows::read(Part::whole(text).lines().filter(|(_, line)| !line.trim().is_empty()), &options.fields)
}
