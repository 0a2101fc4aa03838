//! Reads logs of other systems as traces.
//!
//! A reader turns a file into events with the clocks or message names that they state. The causal graph is rebuilt from
//! those and checked; the result is a trace like that of a simulated run, with its errors listed by line. Each format is
//! one file below `readers` and a row of the table in `detect`.
//!
//! | module | job |
//! |---|---|
//! | `text` | lines, JSON members, literals, times and regular expressions |
//! | `detect` | which reader gets a file |
//! | `readers` | one reader for each format |
//! | `limits` | how large a log may be |
//! | `log` | events as a reader found them |
//! | `runs`, `multi_file` | several runs in one file, and one run in several files |
//! | `source` | from what readers return to named executions |
//! | `graph` | from clocks and names to causes, and from there to a trace |
//! | `refusal` | the error for a file that no reader takes |
//! | `archive` | files of one kind in a zip, for grading |
//! | [`worker`] | the same for the page, in a web worker |

// The tests of this package are native. Those for WebAssembly are in `tests/web`.
#![cfg(not(all(any(test, doctest), target_arch = "wasm32")))]

#[doc(hidden)]
pub mod archive;
mod detect;
mod graph;
#[doc(hidden)]
pub mod limits;
mod log;
mod multi_file;
mod readers;
mod refusal;
mod runs;
mod source;
mod text;
pub mod worker;

use lightcone_formats::{BadLog, Import, Options};

use detect::Found;
pub use detect::{ALL, Format, recognise};
pub use readers::jepsen::{NO_BEGINNING, NO_CALLS, NOT_UNDERSTOOD, NOT_USED, SEVERAL_READ};
pub use readers::packet_capture;
use source::{Source, finish};
pub use text::Text;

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
/// # mod lightcone {
/// #     pub use lightcone_engine::base;
/// #     pub mod formats { pub use lightcone_formats::*; pub use lightcone_import::*; }
/// # }
/// use lightcone::formats::Options;
/// use lightcone::formats::import;
///
/// let log = b"alice {\"alice\":1}\nwrites\nbob {\"bob\":1, \"alice\":1}\nreads\n";
/// let import = import(log, &Options::default()).expect("a ShiViz log");
/// let trace = &import.executions[0].trace;
/// assert_eq!((import.format, trace.len(), trace.messages()), ("shiviz", 2, 1));
/// assert_eq!(trace.label(trace.last_of(lightcone::base::NodeId(1)).expect("bob's")), "reads");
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

/// [`import`] for a text that is decoded already.
#[doc(hidden)]
pub fn import_text(text: &Text<'_>, options: &Options) -> Result<Import, BadLog> {
    finish(detect::read(text, options), options)
}

/// The first half of an import, after which the bytes of the files can be freed.
fn read_files(files: &[LogFile<'_>], options: &Options) -> Result<Found, BadLog> {
    match files {
        [file] => detect::read(&Text::of_bytes(file.bytes)?, options),
        _ => multi_file::join(files, options),
    }
}
