//! Runs browser test files in batches. The files of a batch share one Node process, and so one browser and its
//! compiled WebAssembly.

use std::path::PathBuf;
use std::process::Command;

use super::slowest;
use crate::counts::Counts;
use crate::{say, shell, tools};

/// A test file's name, with an optional pattern that filters its tests by name.
pub type File<'a> = (&'a str, Option<String>);

/// Maximum number of files in a batch, whose output appears only when the whole batch has finished.
const MAX_FILES: usize = 6;

/// Divides `files` into batches for this many `workers`, keeping their order.
///
/// A batch takes at most half of a worker's share of the remaining files, so that the workers finish at about
/// the same time. A file with a pattern runs alone, because the pattern applies to the whole process.
pub fn divide<'a>(mut files: &'a [File<'a>], workers: usize) -> Vec<&'a [File<'a>]> {
    let mut batches = Vec::new();
    while !files.is_empty() {
        let unfiltered = files.iter().take_while(|(_, pattern)| pattern.is_none()).count();
        let count = files.len().div_ceil(2 * workers).min(unfiltered).clamp(1, MAX_FILES);
        let (batch, rest) = files.split_at(count);
        batches.push(batch);
        files = rest;
    }
    batches
}

/// Creates the Node command that runs a batch.
pub fn command(files: &[File]) -> Command {
    let mut node = shell::command("node");
    // Omit `--test`, which would start a second process.
    node.arg("--test-reporter=spec");
    if let [(name, pattern)] = files {
        node.args(pattern.iter().map(|pattern| format!("--test-name-pattern={pattern}"))).arg(path(name));
    } else {
        node.arg(tools::node::folder().join("batch.mjs")).args(files.iter().map(|(name, _)| name));
    }
    node
}

/// Runs the [`command`] of a batch, and prints its buffered output when it finishes.
pub fn run(files: &[File], node: &mut Command) -> Counts {
    let watch = say::Stopwatch::start();
    let (succeeded, output) = match node.output() {
        Ok(it) => (it.status.success(), String::from_utf8_lossy_owned([it.stdout, it.stderr].concat())),
        Err(why) => (false, format!("cannot start node: {why}")),
    };
    let mut counts = Counts::default();
    output.lines().for_each(|line| counts.read_node(line));
    if counts.failed == 0 && (!succeeded || counts.passed == 0) {
        counts.failed = 1;
    }
    let names = Vec::from_iter(files.iter().map(|(name, _)| *name));
    for name in &names {
        slowest::record("browser test files", name, suite_seconds(&output, name).unwrap_or(watch.seconds()));
    }
    say::line(&format!("--- {}: {counts} ({} s)\n{}", names.join(", "), watch.seconds(), output.trim_end()));
    counts
}

/// Returns the path of the test file called `name`.
pub fn path(name: &str) -> PathBuf {
    tools::node::folder().join(format!("{name}.test.mjs"))
}

/// Reads the duration of the suite `name` from Node's report, which ends it with a line like `✔ lab (31.5ms)`.
fn suite_seconds(report: &str, name: &str) -> Option<u64> {
    let start = format!("{name} (");
    let duration = report.lines().find_map(|line| line.split_once(' ')?.1.strip_prefix(&start))?;
    let milliseconds: u64 = duration.split(['.', 'm']).next()?.parse().ok()?;
    Some(milliseconds / 1000)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn batches_shrink_towards_the_end_and_hold_every_file_once() {
        let names = Vec::from_iter((0..40).map(|number| number.to_string()));
        let files = Vec::from_iter(names.iter().map(|name| (name.as_str(), None)));
        let batches = divide(&files, 3);
        assert_eq!(batches.concat(), files);
        let sizes = Vec::from_iter(batches.iter().map(|batch| batch.len()));
        assert_eq!(sizes, [6, 6, 5, 4, 4, 3, 2, 2, 2, 1, 1, 1, 1, 1, 1]);
    }

    #[test]
    fn file_with_a_pattern_runs_alone() {
        let mut files = vec![("plain", None); 12];
        files[2] = ("filtered", Some("at 390 px".to_owned()));
        assert_eq!(divide(&files, 1)[..2], [&files[..2], &files[2..3]]);
    }

    #[test]
    fn duration_is_read_from_the_last_line_of_a_suite() {
        let report = "▶ lab\n  ✔ lab (9000.1ms)\n✔ lab (31500.25ms)\n▶ draw\n✖ draw (2000ms)";
        let seconds = ["lab", "draw", "step"].map(|name| suite_seconds(report, name));
        assert_eq!(seconds, [Some(31), Some(2), None]);
    }
}
