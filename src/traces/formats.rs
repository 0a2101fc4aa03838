//! Foreign logs in, traces out. Must not know the screen, nor which scene a trace came from.
//!
//! A reader turns a file into events with the clocks that they state; arrows are rebuilt from the clocks and checked,
//! and what comes out is a [`Trace`] like that of a run, with what is wrong in it told by line. Each format is a file
//! of its own and an entry in [`ALL`].

mod assemble;
mod cassandra;
mod clock;
mod console;
mod expressed;
mod expression;
mod fit;
mod govector;
mod groups;
mod jaeger;
mod jepsen;
mod json;
mod letters;
mod links;
mod log;
mod maelstrom;
mod matches;
mod members;
pub mod mermaid;
mod named;
mod ndjson;
pub mod notation;
mod otlp;
pub mod parcel;
pub mod passed;
mod phrase;
mod places;
mod plain;
mod printed;
mod rebuild;
mod refusal;
pub mod report;
mod rows;
mod run;
mod runs;
mod seqtrace;
mod several;
mod shiviz;
pub mod shiviz_file;
mod spans;
mod spread;
mod stamped;
mod table;
mod text;
mod times;
mod tlc;
pub mod trace_json;
mod tsviz;
mod wrapped;
mod xray;
mod zipkin;

use std::collections::BTreeSet;
use std::fmt;

use serde::{Deserialize, Serialize};

use crate::sim::Trace;
pub use assemble::LOG_STEP;
pub use jepsen::{NO_BEGINNING, NO_CALLS, SEVERAL_READ};
use log::Log;
pub use log::{LogPart, Unread, file_and_line, place};
pub use rebuild::{ErrorKind, LogError};
pub use text::Text;

/// All formats, in the order in which they are looked for: the more particular come first.
pub const ALL: &[Format] = &[
    otlp::ENTRY,
    jaeger::ENTRY,
    zipkin::ENTRY,
    xray::ENTRY,
    run::ENTRY,
    console::ENTRY,
    tlc::ENTRY,
    jepsen::ENTRY,
    maelstrom::ENTRY,
    cassandra::ENTRY,
    seqtrace::ENTRY,
    ndjson::ENTRY,
    json::ENTRY,
    table::ENTRY,
    plain::ENTRY,
    tsviz::ENTRY,
    govector::ENTRY,
    shiviz::ENTRY,
    named::ENTRY,
    spread::ENTRY,
];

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
    /// Reads a text as this.
    read: fn(&Text<'_>, &Options) -> Result<Vec<Source>, BadLog>,
}

impl fmt::Debug for Format {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.id)
    }
}

/// What a reader has read.
#[derive(Clone, Debug)]
enum Source {
    /// Events with clocks, whose causes are still to be found.
    Log(Box<Log>),
    /// A run, whose causes are stated.
    Run(Box<Execution>),
}

impl Source {
    fn has_events(&self) -> bool {
        match self {
            Self::Log(log) => !log.events.is_empty(),
            Self::Run(run) => !run.trace.is_empty(),
        }
    }

    fn unread(&mut self) -> &mut Unread {
        match self {
            Self::Log(log) => &mut log.unread,
            Self::Run(run) => &mut run.remarks.unread,
        }
    }

    /// Gives each event the line where it stands in the file; `lines` are those of the lines that were read.
    fn renumber(&mut self, lines: &[u32]) {
        let line = |line: &mut u32| {
            let known = (*line as usize).checked_sub(1).and_then(|at| lines.get(at));
            *line = known.copied().unwrap_or(*line);
        };
        if let Self::Log(log) = self {
            log.events.iter_mut().for_each(|event| line(&mut event.line));
        }
        self.unread().lines.iter_mut().for_each(|(unread, _)| line(unread));
    }

    fn name(&mut self) -> &mut String {
        match self {
            Self::Log(log) => &mut log.name,
            Self::Run(run) => &mut run.name,
        }
    }

    fn execution(self) -> Result<Execution, BadLog> {
        match self {
            Self::Log(mut log) => Execution::of(&mut log),
            Self::Run(run) => Ok(*run),
        }
    }
}

/// The fields of JSON objects in which the parts of an event stand; those that are usual where none is named. A name
/// with points reaches into objects.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fields {
    /// The host.
    pub host: Option<String>,
    /// The vector clock.
    pub clock: Option<String>,
    /// What happened.
    pub event: Option<String>,
    /// When, by the host's clock.
    pub time: Option<String>,
    /// The name of the execution.
    pub execution: Option<String>,
    /// The name of a message that is sent or received.
    pub message: Option<String>,
    /// The names of the events that caused this one.
    pub cause: Option<String>,
}

/// How a log is to be read.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Options {
    /// An expression for events, with the groups `host`, `clock` and `event`, as ShiViz users write them.
    pub parser: Option<String>,
    /// An expression for what separates executions; its group `trace` names them.
    pub delimiter: Option<String>,
    /// Which fields of JSON objects hold what.
    pub fields: Fields,
    /// The one execution that is wanted, by name; all if there is none.
    pub execution: Option<String>,
}

/// Why a log cannot be read: a sentence that names the place, the value and the way out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadLog(pub String);

impl fmt::Display for BadLog {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for BadLog {}

/// What was read from a file.
#[derive(Clone, Debug)]
pub struct Import {
    /// The id of the format.
    pub format: &'static str,
    /// The executions, in the order of the file; at least one, and each has events.
    pub executions: Vec<Execution>,
}

/// One execution of a log.
#[derive(Clone, Debug)]
pub struct Execution {
    /// What the log calls it; empty if it has no name.
    pub name: String,
    /// Its events and their causes.
    pub trace: Trace,
    /// What there is to say of it.
    pub remarks: Remarks,
}

/// What there is to say of a log beside what happened in it. Lines are counted on from one file to the next.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Remarks {
    /// What is wrong with its clocks, in the order of the file.
    pub errors: Vec<LogError>,
    /// How many more errors there are than are told.
    pub more_errors: u32,
    /// The lines that belong to no event.
    pub unread: Unread,
    /// What the log does not tell, by the lines that speak of it: it may be part of something larger.
    #[serde(default)]
    pub gaps: Unread,
    /// Its files, if there are several.
    #[serde(default)]
    pub files: Vec<LogPart>,
}

impl Remarks {
    /// How many errors there are.
    pub fn error_count(&self) -> usize {
        self.errors.len() + self.more_errors as usize
    }
}

/// A file and its name.
#[derive(Clone, Copy, Debug)]
pub struct LogFile<'a> {
    /// The name, for sentences.
    pub name: &'a str,
    /// What it holds.
    pub bytes: &'a [u8],
}

/// Reads a file in whatever format it is.
///
/// # Errors
/// A file without events, in no format that is known or too large to be shown.
///
/// # Example
/// ```
/// use lightcone_traces::formats::{Options, import};
///
/// let log = b"alice {\"alice\":1}\nwrites\nbob {\"bob\":1, \"alice\":1}\nreads\n";
/// let import = import(log, &Options::default()).expect("a ShiViz log");
/// let trace = &import.executions[0].trace;
/// assert_eq!((import.format, trace.len(), trace.messages()), ("shiviz", 2, 1));
/// assert_eq!(trace.label(trace.last_of(lightcone_engine::base::NodeId(1)).expect("bob's")), "reads");
/// ```
pub fn import(bytes: &[u8], options: &Options) -> Result<Import, BadLog> {
    import_all(&[LogFile { name: "", bytes }], options)
}

/// Reads several files of one run: each process may have written one of its own. What has the same name in two files is one
/// execution.
///
/// # Errors
/// As for one, with the name of the file.
pub fn import_all(files: &[LogFile<'_>], options: &Options) -> Result<Import, BadLog> {
    finish(read_files(files, options), options)
}

/// The first half of an import, after which the files are not needed any more.
fn read_files(files: &[LogFile<'_>], options: &Options) -> Result<(&'static Format, Vec<Source>), BadLog> {
    match files {
        [file] => read_sources(&Text::of_bytes(file.bytes)?, options),
        _ => several::join(files, options),
    }
}

fn read_sources(text: &Text<'_>, options: &Options) -> Result<(&'static Format, Vec<Source>), BadLog> {
    let is_expressed = options.parser.is_some() || options.delimiter.is_some();
    if !is_expressed && (spread::ENTRY.recognise)(text) {
        let sources = (spread::ENTRY.read)(text, options)?;
        if !sources.is_empty() {
            return Ok((&spread::ENTRY, sources));
        }
    }
    read_plainly(text, options)
}

fn read_plainly(text: &Text<'_>, options: &Options) -> Result<(&'static Format, Vec<Source>), BadLog> {
    let is_expressed = options.parser.is_some() || options.delimiter.is_some();
    // What takes several lines is read without where each comes from; on a line alone that may be the host.
    let by_line = [plain::ENTRY.id, table::ENTRY.id, named::ENTRY.id];
    if let Some(own) = text.without_origins().filter(|_| !is_expressed)
        && recognise(&own).is_some_and(|format| !by_line.contains(&format.id))
        && let Ok(found) = read_known(&own, options)
    {
        return Ok(found);
    }
    let found = read_known(text, options);
    match found {
        Err(_) if !is_expressed => read_inside(text, options, LAYERS_MOST).map_or(found, Ok),
        _ => found,
    }
}

/// How many layers may lie around a log.
const LAYERS_MOST: u32 = 3;

/// Reads what lies in something else, as far as that tells anything.
fn read_inside(text: &Text<'_>, options: &Options, layers: u32) -> Option<(&'static Format, Vec<Source>)> {
    let layers = layers.checked_sub(1)?;
    let read =
        |inner: Text<'_>| read_known(&inner, options).ok().or_else(|| read_inside(&inner, options, layers));
    wrapped::layers(text).into_iter().find_map(read)
}

fn read_known(text: &Text<'_>, options: &Options) -> Result<(&'static Format, Vec<Source>), BadLog> {
    let is_expressed = options.parser.is_some() || options.delimiter.is_some();
    let by_expression = is_expressed.then_some(&shiviz::ENTRY);
    let format = by_expression.or_else(|| recognise(text)).ok_or_else(|| refusal::unknown(text))?;
    let mut sources = (format.read)(text, options)?;
    if !sources.iter().any(Source::has_events) {
        let mut unread = Unread::default();
        sources.iter_mut().for_each(|source| unread.append(source.unread()));
        return Err(refusal::closest(format, options, &unread));
    }
    match sources.as_slice() {
        [Source::Log(log)] if !is_expressed && refusal::is_alone(log) => {
            Err(refusal::alone(format, log.events[0].line, log.unread.count))
        }
        [Source::Log(log)] if !is_expressed => match runs::begins(log).as_slice() {
            [] => Ok((format, sources)),
            lines => Ok((format, read_runs(text, lines, format, options)?)),
        },
        _ => Ok((format, sources)),
    }
}

/// Reads the runs that begin on the first line and on these, each by itself. Those of several files belong together by number.
fn read_runs(
    text: &Text<'_>,
    lines: &[u32],
    format: &Format,
    options: &Options,
) -> Result<Vec<Source>, BadLog> {
    let mut all = Vec::new();
    let begins = std::iter::once(&1).chain(lines);
    let ends = lines.iter().copied().chain([u32::MAX]);
    for (nth, (&from, to)) in (1..).zip(begins.zip(ends)) {
        for mut source in (format.read)(&text.part(from, to), options)? {
            if let Source::Log(log) = &mut source {
                log.shift(from - 1);
                log.name = format!("run {nth}");
            }
            all.push(source);
        }
    }
    Ok(all)
}

/// The second half of an import: finds the causes in what was read.
fn finish(read: Result<(&'static Format, Vec<Source>), BadLog>, options: &Options) -> Result<Import, BadLog> {
    let import = read.and_then(|(format, sources)| {
        let sources = wanted(with_events(sources), options)?;
        let executions = sources.into_iter().map(Source::execution).collect::<Result<_, _>>()?;
        Ok(Import { format: format.id, executions })
    });
    // What is repeated from a file or an expression may hold line feeds; a sentence has none.
    import.map_err(|bad| BadLog(bad.0.replace('\n', "\\n")))
}

/// The format that a text looks like. One that says at its head how it is read is read so, whatever its events look like.
pub fn recognise(text: &Text<'_>) -> Option<&'static Format> {
    let has_header = shiviz::Header::of(text).is_some();
    let reads_header = |format: &Format| [shiviz::ENTRY.id, tsviz::ENTRY.id].contains(&format.id);
    ALL.iter().find(|format| (!has_header || reads_header(format)) && (format.recognise)(text))
}

impl Execution {
    /// What was drawn, which has no name of its own, and in which nothing is wrong.
    pub fn drawn(trace: Trace) -> Self {
        Self { name: String::new(), trace, remarks: Remarks::default() }
    }

    fn of(log: &mut Log) -> Result<Self, BadLog> {
        places::settle(log);
        log.pass_midnight();
        log.name_instances();
        let has_clocks = log.links.is_empty() && !log.has_no_clocks;
        let graph = if has_clocks { rebuild::rebuild_and_blame(log)? } else { links::connect(log) };
        let trace = assemble::assemble(log, &graph);
        let rebuild::Errors { told: errors, untold: more_errors, gaps, .. } = graph.errors;
        let (unread, files) = (std::mem::take(&mut log.unread), std::mem::take(&mut log.files));
        let remarks = Remarks { errors, more_errors, unread, gaps, files };
        Ok(Self { name: std::mem::take(&mut log.name), trace, remarks })
    }
}

/// The executions that have events, each with a name of its own. Lines before the first belong to it.
fn with_events(sources: Vec<Source>) -> Vec<Source> {
    let mut kept: Vec<Source> = Vec::new();
    let mut before = Unread::default();
    for mut source in sources {
        before.append(source.unread());
        if source.has_events() {
            *source.unread() = std::mem::take(&mut before);
            kept.push(source);
        }
    }
    if let Some(last) = kept.last_mut() {
        last.unread().append(&before);
    }
    if kept.len() > 1 {
        name_apart(&mut kept);
    }
    kept
}

/// Gives a name to executions without one, and different names to those that share one.
fn name_apart(sources: &mut [Source]) {
    let mut taken = BTreeSet::new();
    for (place, source) in (1..).zip(sources) {
        let name = source.name();
        if name.is_empty() {
            *name = format!("execution {place}");
        }
        let own = name.clone();
        let mut copy = 2;
        while !taken.insert(name.clone()) {
            *name = format!("{own} ({copy})");
            copy += 1;
        }
    }
}

fn wanted(mut sources: Vec<Source>, options: &Options) -> Result<Vec<Source>, BadLog> {
    let Some(wanted) = &options.execution else { return Ok(sources) };
    if let Some(place) = sources.iter_mut().position(|source| source.name() == wanted) {
        return Ok(vec![sources.swap_remove(place)]);
    }
    let names: Vec<String> =
        sources.iter_mut().take(8).map(|source| format!("{:?}", source.name())).collect();
    let more = if sources.len() > names.len() { ", …" } else { "" };
    Err(BadLog(format!("there is no execution {wanted:?}; choose one of {}{more}", names.join(", "))))
}
