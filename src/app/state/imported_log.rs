//! The executions of an imported log, and which of them is displayed.
//!
//! A trace may be too large to copy, so it is moved into the session or a compared run, and moved back
//! afterwards.

pub(crate) mod file;

use lightcone_analysis::anomalies;
use lightcone_engine::base::map_of;
use lightcone_engine::sim::Trace;
use lightcone_formats as formats;
use lightcone_formats::trace_json::Record;
use lightcone_formats::{Remarks, Unread};
use lightcone_words::say;

use self::file::{ErrorRow, LogFile, LogView};
use crate::FORMAT;

/// The maximum number of entries in each list of diagnostics, such as errors or unparsed lines.
const MAX_LISTED: usize = 200;

/// The state of the currently open log.
pub(crate) struct ImportedLog {
    title: String,
    format: String,
    /// The log's executions. There is at least one.
    executions: Vec<StoredExecution>,
    chosen: usize,
    /// The number of messages in the displayed execution that arrive before they were sent, according to the
    /// hosts' clocks.
    early: usize,
    /// A counter that increases whenever a different log or execution is displayed.
    serial: u32,
}

struct StoredExecution {
    name: String,
    /// The execution's trace, or `None` while the session or a compared run owns it.
    trace: Option<Trace>,
    remarks: Remarks,
}

/// Counts the messages that arrive before they were sent according to the hosts' clocks, which happens when
/// clock skew exceeds latency.
fn early(trace: &Trace) -> usize {
    if trace.states_walls() { anomalies::backward(trace).count() } else { 0 }
}

impl ImportedLog {
    /// Opens `file`, and returns the log together with the trace of its first execution. Returns `None` if it
    /// has no executions.
    pub(crate) fn open(file: LogFile, serial: u32) -> Option<(Self, Trace)> {
        let LogFile { title, format, executions } = file;
        let mut executions: Vec<StoredExecution> = executions
            .into_iter()
            .map(|it| StoredExecution { name: it.name, trace: Some(it.trace), remarks: it.remarks })
            .collect();
        let trace = executions.first_mut()?.trace.take()?;
        Some((Self { title, format, executions, chosen: 0, early: early(&trace), serial }, trace))
    }

    pub(crate) fn title(&self) -> &str {
        &self.title
    }

    pub(crate) fn format(&self) -> &str {
        &self.format
    }

    pub(crate) fn is_untimed(&self) -> bool {
        lightcone_formats::untimed::is_marked(&self.executions[self.chosen].remarks)
    }

    /// Names a line of the displayed execution, with its file if there are several.
    pub(crate) fn place(&self, line: u32) -> String {
        formats::place(&self.executions[self.chosen].remarks.files, line)
    }

    pub(crate) fn serial(&self) -> u32 {
        self.serial
    }

    pub(crate) fn execution_name(&self, index: usize) -> Option<&str> {
        self.executions.get(index).map(|execution| execution.name.as_str())
    }

    /// Returns whether the index refers to an existing execution other than the displayed one.
    pub(crate) fn can_choose(&self, index: usize) -> bool {
        index < self.executions.len() && index != self.chosen
    }

    /// Switches to another execution. `swap` receives its trace and must return the previously displayed one.
    /// Returns `false` if the trace is unavailable.
    pub(crate) fn choose(&mut self, index: usize, swap: impl FnOnce(Trace) -> Trace) -> bool {
        let Some(trace) = self.executions.get_mut(index).and_then(|it| it.trace.take()) else { return false };
        self.early = early(&trace);
        self.executions[self.chosen].trace = Some(swap(trace));
        self.chosen = index;
        self.serial += 1;
        true
    }

    /// Takes an execution's trace out for use in a comparison. For the displayed execution, returns a clone
    /// of `shown`.
    pub(crate) fn lend(&mut self, index: usize, shown: &Trace) -> Option<Trace> {
        if index == self.chosen {
            return Some(shown.clone());
        }
        self.executions.get_mut(index)?.trace.take()
    }

    /// Puts back a trace that `lend` took out.
    pub(crate) fn restore_trace(&mut self, index: usize, trace: Trace) {
        if let Some(execution) = self.executions.get_mut(index).filter(|_| index != self.chosen) {
            execution.trace = Some(trace);
        }
    }

    /// Returns the displayed execution in the form used for export. An unnamed execution uses the log's
    /// title.
    pub(crate) fn record<'a>(&'a self, trace: &'a Trace) -> Record<'a> {
        let held = &self.executions[self.chosen];
        let name = if held.name.is_empty() { &self.title } else { &held.name };
        Record { format: FORMAT, name, trace, remarks: &held.remarks }
    }

    /// Returns the status message shown when the log or one of its executions is opened.
    pub(crate) fn summary(&self, trace: &Trace) -> String {
        let count =
            |count: usize, one: &str, many: &str| format!("{count} {}", if count == 1 { one } else { many });
        let held = &self.executions[self.chosen];
        let errors = held.remarks.error_count();
        let execution = if self.executions.len() > 1 { format!(", {}", held.name) } else { String::new() };
        say!(
            "log.opened-summary",
            title = self.title,
            execution,
            events = count(trace.len(), say!("word.event"), say!("word.events")),
            hosts = count(trace.nodes(), say!("word.host"), say!("word.hosts")),
            errors = count(errors, say!("word.error"), say!("word.errors")),
            lines = count(held.remarks.unread.count as usize, say!("word.line"), say!("word.lines"))
        )
    }
    pub(crate) fn view(&self, trace: &Trace) -> LogView {
        let held = &self.executions[self.chosen];
        let events =
            map_of(trace.suspects().iter().rev().filter_map(|event| Some((trace.line(*event)?, *event))));
        let remarks = &held.remarks;
        let place = |line: u32| self.place(line);
        let lines = |unread: &Unread| {
            let lines = unread.lines.iter().take(MAX_LISTED);
            lines.map(|(line, why)| (place(*line), why.clone())).collect()
        };
        let errors = remarks.errors.iter().take(MAX_LISTED).map(|error| ErrorRow {
            line: error.line,
            place: place(error.line),
            kind: error.kind.name(),
            says: error.says.clone(),
            event: events.get(&error.line).copied(),
        });
        LogView {
            title: self.title.clone(),
            format: self.format.clone(),
            executions: self.executions.iter().map(|execution| execution.name.clone()).collect(),
            chosen: self.chosen,
            errors: errors.collect(),
            error_count: remarks.error_count(),
            unread: lines(&remarks.unread),
            unread_count: remarks.unread.count as usize,
            gaps: lines(&remarks.gaps),
            gap_count: remarks.gaps.count as usize,
            early: self.early,
        }
    }
}
