//! A parsed log file, and the view-model of its executions and diagnostics.

use lightcone_engine::base::EventId;
use lightcone_formats::Execution;

/// A parsed log file.
#[derive(Clone, Debug)]
pub struct LogFile {
    /// The log's title, which is usually its file name.
    pub title: String,
    /// The name of the log's format.
    pub format: String,
    /// The executions recorded in the log. There is at least one.
    pub executions: Vec<Execution>,
}

/// The view-model of an imported log, with its executions and import diagnostics.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogView {
    /// The log's title.
    pub title: String,
    /// The name of the log's format.
    pub format: String,
    /// The names of the log's executions.
    pub executions: Vec<String>,
    /// The index of the displayed execution.
    pub chosen: usize,
    /// The first errors found in the log, in file order.
    pub errors: Vec<ErrorRow>,
    /// The total number of errors, including any that are not listed.
    pub error_count: usize,
    /// The first few log lines that were not parsed as events, as `(location, reason)`. A reason is given
    /// only if the line resembled an event.
    pub unread: Vec<(String, Option<String>)>,
    /// The total number of lines that belong to no event.
    pub unread_count: usize,
    /// The first few dangling references in the log, as `(location, description)`.
    pub gaps: Vec<(String, Option<String>)>,
    /// The total number of references to things that are missing from the log.
    pub gap_count: usize,
    /// The number of messages that arrive before they were sent, according to the hosts' clocks.
    pub early: usize,
}

/// An error in an imported log, prepared for display.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ErrorRow {
    /// The error's line number, counted continuously across all files of the log.
    pub line: u32,
    /// The error's human-readable location, such as `line 3` or `line 3 of ben.log`.
    pub place: String,
    /// A short name for the kind of error.
    pub kind: &'static str,
    /// The error message, which says what is wrong and what was expected.
    pub says: String,
    /// The event on the erroneous line, if any.
    pub event: Option<EventId>,
}
