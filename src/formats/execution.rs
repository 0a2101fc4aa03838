//! A parsed log, which consists of executions. Each execution is a trace with its diagnostics.

use lightcone_engine::sim::Trace;

use crate::Remarks;

/// The spacing of events in a log without timestamps, in nanoseconds. Each event is placed this long after
/// its latest cause. 1 ms gives readable numbers.
pub const LOG_STEP: u64 = 1_000_000;

/// The result of importing a log file.
#[derive(Clone, Debug)]
pub struct Import {
    /// The id of the log's format.
    pub format: &'static str,
    /// The log's executions, in file order. There is at least one, and none is empty.
    pub executions: Vec<Execution>,
}

/// One execution of a system, as recorded in a log.
#[derive(Clone, Debug)]
pub struct Execution {
    /// The execution's name in the log, or an empty string if it has none.
    pub name: String,
    /// The execution's events and their causes.
    pub trace: Trace,
    /// The diagnostics and metadata from importing this execution.
    pub remarks: Remarks,
}

impl Execution {
    /// Wraps the trace of a drawn figure as an unnamed execution with no diagnostics.
    pub fn drawn(trace: Trace) -> Self {
        Self { name: String::new(), trace, remarks: Remarks::default() }
    }
}
