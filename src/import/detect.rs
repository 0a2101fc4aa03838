//! Decides which reader gets a file.
//!
//! An expression given by the user (`--parser`, `--delimiter`) settles it: the file is read as ShiViz reads it. Otherwise
//! a diagram of Mermaid or PlantUML is refused, these attempts are made in turn, and the first that finds events wins:
//!
//! | attempt | text | formats |
//! |---|---|---|
//! | 1. `as_container` | as written | the container; a refusal here is final |
//! | 2. `without_origins` | without the `web-1 \|` or `run.log:7:` before each line | all but tables and plain lines |
//! | 3. `as_written` | as written | all; this refusal is reported if attempt 4 fails too |
//! | 4. `unwrapped` | without what a collector or logger put around each line | all |
//!
//! In attempts 2 to 4 the reader is that of the first row of `ORDER`, below the container, that recognises the text. A
//! refusal for a limit is final in any attempt.

use std::fmt;

use lightcone_formats::{BadLog, Options, Unread};

use crate::limits::MAX_LAYERS;
use crate::readers::clocks::{govector, shiviz, tsviz};
use crate::readers::guess::{columnar_json, id_lines, json, ndjson, table, vector_clock_lines};
use crate::readers::spans::{console, jaeger, otlp, xray, zipkin};
use crate::readers::{cassandra, jepsen, maelstrom, run, seqtrace, tlc};
use crate::text::wrapped;
use crate::{Source, Text, limits, refusal, runs, source};

/// The order of detection: the more specific formats come first.
const ORDER: &[(Format, Kind)] = &[
    (columnar_json::ENTRY, Kind::Container),
    (otlp::ENTRY, Kind::Specified),
    (jaeger::ENTRY, Kind::Specified),
    (zipkin::ENTRY, Kind::Specified),
    (xray::ENTRY, Kind::Specified),
    (run::ENTRY, Kind::Specified),
    (console::ENTRY, Kind::Specified),
    (tlc::ENTRY, Kind::Specified),
    (jepsen::ENTRY, Kind::Specified),
    (jepsen::textbook::ENTRY, Kind::Specified),
    (maelstrom::ENTRY, Kind::Specified),
    (cassandra::ENTRY, Kind::Specified),
    (seqtrace::ENTRY, Kind::Specified),
    (ndjson::ENTRY, Kind::Objects),
    (json::ENTRY, Kind::Objects),
    (table::ENTRY, Kind::Table),
    (vector_clock_lines::ENTRY, Kind::Lines),
    (tsviz::ENTRY, Kind::Expression),
    (govector::ENTRY, Kind::Specified),
    (shiviz::ENTRY, Kind::Expression),
    (id_lines::ENTRY, Kind::Lines),
];

/// All formats, in the order of detection.
pub const ALL: &[Format] = &{
    let mut all = [ORDER[0].0; ORDER.len()];
    let mut row = 0;
    while row < all.len() {
        all[row] = ORDER[row].0;
        row += 1;
    }
    all
};

const GARBLED: &str = "bytes that are not UTF-8 were replaced, so names that differ only in them count as one; save the \
                       file as UTF-8";

/// What detection needs to know about a format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    /// Holds entries, which are expanded to one a line and detected again.
    Container,
    /// The output of one known tool.
    Specified,
    /// JSON objects whose fields are guessed. Several files are read as one.
    Objects,
    /// Columns whose names are guessed.
    Table,
    /// Plain lines whose words are guessed. Several files are read as one.
    Lines,
    /// Read with a regular expression, which a header in the file may state.
    Expression,
}

impl Kind {
    /// Whether the origin before a line may be its host or first column, and so has to stay.
    fn reads_origins(self) -> bool {
        matches!(self, Self::Table | Self::Lines)
    }
}

/// A format of logs.
#[derive(Clone, Copy)]
pub struct Format {
    /// The name in commands and links.
    pub id: &'static str,
    /// The name in menus.
    pub title: &'static str,
    /// The opening comment of its file.
    pub doc: &'static str,
    /// Whether a text looks like it.
    pub recognise: fn(&Text<'_>) -> bool,
    /// Reads a text in this format.
    pub(crate) read: fn(&Text<'_>, &Options) -> Result<Vec<Source>, BadLog>,
}

impl fmt::Debug for Format {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.id)
    }
}

/// The format of a file and what its reader returned.
pub(crate) type Found = (&'static Format, Vec<Source>);

/// The format that a text looks like as it is written.
pub fn recognise(text: &Text<'_>) -> Option<&'static Format> {
    first_row(text, |_| true).map(|(format, _)| format)
}

/// The format of a text and its kind, containers aside.
pub(crate) fn format_of(text: &Text<'_>) -> Option<&'static (Format, Kind)> {
    first_row(text, |kind| kind != Kind::Container)
}

fn first_row(text: &Text<'_>, is_wanted: fn(Kind) -> bool) -> Option<&'static (Format, Kind)> {
    // A header that states an expression overrules what the events look like.
    let has_header = shiviz::Header::of(text).is_some();
    let may_read = |kind| is_wanted(kind) && (!has_header || kind == Kind::Expression);
    ORDER.iter().find(|(format, kind)| may_read(*kind) && (format.recognise)(text))
}

/// Whether the user has said how the log is read.
pub(crate) fn has_expression(options: &Options) -> bool {
    options.parser.is_some() || options.delimiter.is_some()
}

/// Reads one file.
pub(crate) fn read(text: &Text<'_>, options: &Options) -> Result<Found, BadLog> {
    let (format, mut sources) = match has_expression(options) {
        true => (&shiviz::ENTRY, events(&shiviz::ENTRY, text, options)?),
        false => {
            refusal::check_no_diagram(text)?;
            as_container(text, options)?.map_or_else(|| read_entries(text, options), Ok)?
        }
    };
    if let Some(line) = text.first_garbled_line() {
        source::doubt(&mut sources, line, GARBLED.to_owned());
    }
    Ok((format, sources))
}

/// Attempts 2 to 4, for a file that is no container or for the entries of one.
pub(crate) fn read_entries(text: &Text<'_>, options: &Options) -> Result<Found, BadLog> {
    if let Some(read) = without_origins(text, options).filter(is_final) {
        return read;
    }
    let read = as_written(text, options);
    if is_final(&read) { read } else { unwrapped(text, options, MAX_LAYERS).unwrap_or(read) }
}

fn is_final(read: &Result<Found, BadLog>) -> bool {
    read.as_ref().err().is_none_or(limits::is_exceeded)
}

fn as_container(text: &Text<'_>, options: &Options) -> Result<Option<Found>, BadLog> {
    // The reader returns nothing for other files, so recognising first would only parse the file twice.
    for (format, _) in ORDER.iter().filter(|(_, kind)| *kind == Kind::Container) {
        let sources = (format.read)(text, options)?;
        if !sources.is_empty() {
            return Ok(Some((format, sources)));
        }
    }
    Ok(None)
}

fn without_origins(text: &Text<'_>, options: &Options) -> Option<Result<Found, BadLog>> {
    let text = text.without_origins()?;
    let row = format_of(&text).filter(|(_, kind)| !kind.reads_origins())?;
    Some(read_as(row, &text, options))
}

fn as_written(text: &Text<'_>, options: &Options) -> Result<Found, BadLog> {
    read_as(format_of(text).ok_or_else(|| refusal::unknown(text))?, text, options)
}

/// The first final result below the wrappers, depth first.
fn unwrapped(text: &Text<'_>, options: &Options, layers: u32) -> Option<Result<Found, BadLog>> {
    let layers = layers.checked_sub(1)?;
    wrapped::layers(text).find_map(|inner| {
        Some(as_written(&inner, options)).filter(is_final).or_else(|| unwrapped(&inner, options, layers))
    })
}

/// Reads a text in a detected format. A lone event among other lines is refused, and appended runs are split.
fn read_as(
    (format, kind): &'static (Format, Kind),
    text: &Text<'_>,
    options: &Options,
) -> Result<Found, BadLog> {
    if matches!(kind, Kind::Specified | Kind::Objects) {
        limits::check_lists(text.whole())?;
    }
    let sources = events(format, text, options)?;
    let [Source::Log(log)] = sources.as_slice() else { return Ok((format, sources)) };
    if refusal::is_alone(log) {
        return Err(refusal::alone(format, log.events[0].line, log.unread.count));
    }
    if *kind == Kind::Lines {
        refusal::check_no_figure(text, log)?;
    }
    match runs::begins(log).as_slice() {
        [] => Ok((format, sources)),
        lines => Ok((format, runs::read(text, lines, format, options)?)),
    }
}

/// Calls a reader, and refuses a file in which it finds no event.
fn events(format: &Format, text: &Text<'_>, options: &Options) -> Result<Vec<Source>, BadLog> {
    let mut sources = (format.read)(text, options)?;
    if sources.iter().any(Source::has_events) {
        return Ok(sources);
    }
    let mut unread = Unread::default();
    sources.iter_mut().for_each(|source| unread.append(source.unread()));
    Err(refusal::closest(text, format, options, &unread))
}
