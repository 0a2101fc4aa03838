//! End-to-end tests of the `lightcone` binary: its arguments, stdout, stderr and exit status.

mod cancel;
mod challenge;
mod check;
mod claims;
mod draw;
mod encodings;
mod fields;
mod grade;
mod help;
mod import;
mod judge;
mod languages;
mod link;
mod lint;
mod list;
mod matrix;
mod pack;
mod pipes;
mod practice;
mod program;
mod project;
mod protocol;
mod refused;
mod review;
mod run;
mod search;
mod search_protocol;
mod serve;
pub mod shell;
mod sweep;
mod untrusted_files;
mod warnings;

use serde_json::Value;
use shell::*;

fn ids(row: &Value, field: &str) -> Vec<i64> {
    rows(row, field).iter().map(|id| id.as_i64().expect("an id")).collect()
}

/// Replaces the platform's path separator with `/`, so that a test can compare printed paths on Windows too.
fn with_slashes(text: &str) -> String {
    text.replace(std::path::MAIN_SEPARATOR, "/")
}
