//! Runs checks and summarises their test counts and durations.

use std::process::Command;

use super::job::Job;
use super::slowest;
use super::times::Meter;
use crate::counts::Counts;
use crate::{TaskResult, say, shell};

/// The accumulated results of the checks run so far.
pub struct Report {
    watch: say::Stopwatch,
    rows: Vec<String>,
    total: Counts,
    failed: Vec<&'static str>,
}

impl Report {
    /// Creates an empty report and starts its timer.
    pub fn start() -> Self {
        let watch = say::Stopwatch::start();
        Self { watch, rows: Vec::new(), total: Counts::default(), failed: Vec::new() }
    }

    /// Returns the seconds elapsed since the report was created.
    pub fn seconds(&self) -> u64 {
        self.watch.seconds()
    }

    /// Runs one named check and records its result.
    pub fn part(&mut self, name: &'static str, title: &str, run: impl FnOnce() -> TaskResult<Counts>) {
        let meter = Meter::start();
        let counts = attempt(title, run);
        let seconds = meter.record(name);
        if !counts.is_good() {
            self.failed.push(name);
        }
        self.row(name, seconds, &counts.to_string());
        say::line(&format!("    {name} took {seconds} s: {counts}"));
        self.total += counts;
    }

    /// Records that `--resume` skipped a check or job because it had already passed.
    pub fn resumed(&mut self, name: &str) {
        self.row(name, 0, "not run: it has already passed on the same files");
    }

    /// Returns whether the check called `name` has run and failed.
    pub fn has_failed(&self, name: &str) -> bool {
        self.failed.contains(&name)
    }

    /// Waits for a background job, records its duration, and returns its result.
    pub fn join(&mut self, job: Job) -> TaskResult {
        let name = job.name;
        let (outcome, seconds) = job.join();
        self.row(
            name,
            seconds,
            if outcome.is_ok() { "in the background" } else { "failed in the background" },
        );
        outcome
    }

    /// Prints the summary of all checks.
    ///
    /// # Errors
    /// If any check failed, returns an error that lists the failed checks.
    pub fn finish(mut self) -> TaskResult {
        self.row("total", self.watch.seconds(), "");
        slowest::print();
        say::step("Summary");
        self.rows.iter().for_each(|row| say::line(row.trim_end()));
        say::line(&self.total.to_string());
        if self.failed.is_empty() { Ok(()) } else { Err(format!("failed: {}", self.failed.join(", "))) }
    }

    fn row(&mut self, name: &str, seconds: u64, text: &str) {
        self.rows.push(format!("    {name:16} {seconds:>5} s  {text}"));
    }
}

/// Prints `title` and calls `run`. An error is printed and counted as one failure.
fn attempt(title: &str, run: impl FnOnce() -> TaskResult<Counts>) -> Counts {
    say::step(title);
    run().unwrap_or_else(|why| {
        say::problem(&why);
        Counts::check(false)
    })
}

/// Runs `command` as a single check that passes if it exits successfully.
pub fn succeeds(command: &mut Command) -> Counts {
    let outcome = shell::run(command);
    if let Err(why) = &outcome {
        say::problem(why);
    }
    Counts::check(outcome.is_ok())
}

/// Runs a test command, parsing each output line with `read`. If the command fails without reporting a failed
/// test, counts one failure.
pub fn run_and_count(command: &mut Command, read: fn(&mut Counts, &str)) -> TaskResult<Counts> {
    let mut counts = Counts::default();
    let succeeded = shell::run_reading(command, |line| read(&mut counts, line))?;
    if !succeeded && counts.failed == 0 {
        say::problem(&format!(
            "`{}` failed before it reported any test results",
            shell::command_line(command)
        ));
        counts.failed = 1;
    }
    Ok(counts)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn report_lists_every_check_that_failed_or_ran_no_tests() {
        let mut report = Report::start();
        report.part("broken", "", || Err("made up".to_owned()));
        report.part("good", "", || Ok(Counts::check(true)));
        report.part("empty", "", || Ok(Counts::default()));
        assert_eq!(report.finish(), Err("failed: broken, empty".to_owned()));
    }
}
