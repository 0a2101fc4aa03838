//! Reads TSViz logs: two-line ShiViz events, each preceded by a wall-clock timestamp.
//!
//! # What it does
//! Reads each event with its host, vector clock and timestamp. The wall-clock axis shows the timestamps as
//! logged.
//!
//! # What to look for
//! An effect may have an earlier timestamp than its cause, because the clocks of two machines never agree.
//! Timestamps are nanoseconds unless all of them are plausible Unix times in seconds, milliseconds or
//! microseconds.
//!
//! # Sources
//! Nunez, Chockler, Beschastnikh and others, "TSViz: visualizing time-stamped executions", the log parser of
//! TSViz.

use super::shiviz;
use super::stamped::Shape;
use crate::Format;
use crate::text::{Part, Text};

pub(crate) const ENTRY: Format = Format {
    id: "tsviz",
    title: "TSViz log",
    doc: lightcone_engine::module_doc!("tsviz.rs"),
    recognise,
    read: shiviz::read,
};

fn recognise(text: &Text<'_>) -> bool {
    match shiviz::Header::of(text) {
        Some(header) => header.parser.contains("(?<timestamp>"),
        None => Shape::of(Part::whole(text)).is_some_and(|shape| shape.has_time),
    }
}
