//! Statistics and errors of an imported log, as printed by `lightcone import --json`.
//!
//! Pairs of events are counted from the trace's causal graph, without using any clock. Suspect events (those
//! with an error in the log) are excluded from the pairs.

use std::io::{self, Write};

use lightcone_analysis::Causality;
use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::Trace;
use lightcone_words::controls::Escaping;
use serde::Serialize;

use crate::{Execution, Import, LogError, LogPart, file_and_line};

/// Statistics and errors of one execution in a log. The field names are stable.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Report {
    /// The execution's name in the log, or an empty string if it has none.
    pub name: String,
    /// Number of hosts that have events.
    pub hosts: usize,
    /// Number of events.
    pub events: usize,
    /// Number of causal edges between different hosts, excluding edges that are implied by others.
    pub edges: usize,
    /// Number of event pairs ordered by happens-before. Events that are inconsistent with the rest of the log
    /// are excluded.
    pub ordered_pairs: u64,
    /// Number of concurrent event pairs. Events that are inconsistent with the rest of the log are excluded.
    pub concurrent_pairs: u64,
    /// Number of events in the longest causal chain.
    pub longest_chain: u64,
    /// Number of lines that belong to no event.
    pub unparsed_lines: u32,
    /// Number of lines that refer to events missing from the log, which indicates a partial log.
    pub gaps: u32,
    /// The errors found in the log, in file order.
    pub errors: Vec<ErrorRow>,
}

/// A log error, as serialised in a report.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ErrorRow {
    /// The name of the file with the error, or `None` if the log is a single file.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub file: Option<String>,
    /// The 1-based line number of the faulty clock, or of the JSON object that contains it.
    pub line: u32,
    /// The kind of error: see [`ErrorKind::name`](crate::ErrorKind::name).
    pub kind: &'static str,
    /// A description of the error and of what was expected.
    pub says: String,
}

impl ErrorRow {
    fn of(error: &LogError, files: &[LogPart]) -> Self {
        let (file, line) = file_and_line(files, error.line);
        Self { file: file.map(str::to_owned), line, kind: error.kind.name(), says: error.says.clone() }
    }
}

/// Writes the reports of all executions as one line of JSON. A single report is the top-level object; several
/// are listed in `executions[]`.
///
/// # Errors
/// Returns any error from `out`. A closed pipe is passed on as [`io::ErrorKind::BrokenPipe`].
pub fn write(import: &Import, out: impl Write) -> io::Result<()> {
    #[derive(Serialize)]
    struct Several<'a> {
        executions: &'a [Report],
    }
    let mut out = Escaping(out);
    let executions: Vec<Report> = import.executions.iter().map(Report::of).collect();
    match executions.as_slice() {
        [one] => serde_json::to_writer(&mut out, one)?,
        several => serde_json::to_writer(&mut out, &Several { executions: several })?,
    }
    out.write_all(b"\n")
}

/// Statistics of a trace. The fields have the same meaning as in [`Report`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Counts {
    /// Number of hosts that have events.
    pub hosts: usize,
    /// Number of events.
    pub events: usize,
    /// Number of direct causal edges between different hosts.
    pub edges: usize,
    /// Number of event pairs ordered by happens-before. Events that are inconsistent with the rest of the log
    /// are excluded.
    pub ordered_pairs: u64,
    /// Number of concurrent event pairs. Events that are inconsistent with the rest of the log are excluded.
    pub concurrent_pairs: u64,
    /// Number of events in the longest causal chain.
    pub longest_chain: u64,
}

impl Counts {
    /// Computes the statistics of a trace.
    pub fn of(trace: &Trace, causality: &Causality) -> Self {
        let sound = (trace.len() - trace.suspects().len()) as u64;
        let ordered_pairs = ordered_pairs(trace, causality);
        let lasts = || (0..trace.nodes()).filter_map(|node| trace.last_of(NodeId(node as u16)));
        Self {
            hosts: lasts().count(),
            events: trace.len(),
            edges: trace.events().map(|event| edges_into(trace, causality, event)).sum(),
            ordered_pairs,
            concurrent_pairs: sound * sound.saturating_sub(1) / 2 - ordered_pairs,
            longest_chain: lasts().map(|event| causality.lamport(event)).max().unwrap_or(0),
        }
    }
}

impl Report {
    /// Builds the report for an execution.
    pub fn of(execution: &Execution) -> Self {
        let Execution { trace, remarks, .. } = execution;
        let counts = Counts::of(trace, &Causality::of(trace));
        Self {
            name: execution.name.clone(),
            hosts: counts.hosts,
            events: counts.events,
            edges: counts.edges,
            ordered_pairs: counts.ordered_pairs,
            concurrent_pairs: counts.concurrent_pairs,
            longest_chain: counts.longest_chain,
            unparsed_lines: remarks.unread.count,
            gaps: remarks.gaps.count,
            errors: remarks.errors.iter().map(|error| ErrorRow::of(error, &remarks.files)).collect(),
        }
    }
}

/// Counts the event pairs ordered by happens-before. Events that are inconsistent with the rest of the log
/// are excluded.
fn ordered_pairs(trace: &Trace, causality: &Causality) -> u64 {
    if trace.suspects().is_empty() {
        return causality.ordered_pairs();
    }
    // An event's causal past is a prefix of each lane, so count the non-suspect events in every prefix.
    let mut sound: Vec<Vec<u32>> = vec![vec![0]; trace.nodes()];
    for event in trace.events() {
        let lane = &mut sound[trace.node(event).index()];
        let before = lane.last().copied().unwrap_or(0);
        lane.push(before + u32::from(!trace.is_suspect(event)));
    }
    let mut past = vec![0; trace.nodes()];
    let mut pairs = 0;
    for event in trace.events().filter(|&event| !trace.is_suspect(event)) {
        causality.vector_into(event, &mut past);
        let known = past.iter().zip(&sound).map(|(&count, lane)| u64::from(lane[count as usize]));
        // The vector counts the event itself.
        pairs += known.sum::<u64>() - 1;
    }
    pairs
}

/// Counts an event's direct causes on other nodes that are not implied by another of its causes.
fn edges_into(trace: &Trace, causality: &Causality, event: EventId) -> usize {
    let node: NodeId = trace.node(event);
    let elsewhere = || {
        let sends = trace.cause_elsewhere(event).into_iter().chain(trace.more_causes(event));
        sends.filter(|&sent| trace.node(sent) != node)
    };
    let is_implied =
        |sent: EventId| trace.causes(event).any(|other| other != sent && causality.before(sent, other));
    elsewhere().filter(|&sent| !is_implied(sent)).count()
}
