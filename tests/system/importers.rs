//! Tests the import of external logs: every format, every kind of error, and malformed or untrusted files.

mod besides;
mod causes;
mod clocks;
mod cost;
mod counts;
mod dates;
mod errors;
mod errors_in_formats;
mod expressions;
mod formats;
mod hostile;
mod hosts;
mod limits;
mod loggers;
mod mermaid;
mod messages;
mod misreadings;
mod notation;
mod records;
mod round_trip;
mod silence;
mod soundness;
mod spans;
mod spread;
mod tables;
mod tools;
mod trace_json;
mod worker;

use lightcone_formats::report::Report;
use lightcone_formats::{Execution, Import, Options};
use lightcone_import::import;

/// Imports a log with default options, and panics if it is rejected.
fn read(log: &str) -> Import {
    import(log.as_bytes(), &Options::default()).unwrap_or_else(|bad| panic!("{bad}\n{log}"))
}

/// Imports a log, asserts that it contains exactly one execution, and returns that execution.
fn only(log: &str) -> Execution {
    let mut import = read(log);
    assert_eq!(import.executions.len(), 1, "{log}");
    import.executions.remove(0)
}

fn report(log: &str) -> Report {
    Report::of(&only(log))
}

/// Replaces the first `from` in `log` with `to`, and asserts that importing fails with an error that contains
/// `expected`.
fn assert_refused(log: &str, (from, to): (&str, &str), expected: &str) {
    let changed = log.replacen(from, to, 1);
    assert_ne!(changed, log, "{from}");
    let bad = import(changed.as_bytes(), &Options::default()).expect_err(expected).0;
    assert!(bad.contains(expected), "{bad}");
}
