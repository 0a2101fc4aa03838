//! Runs `tests/sweeps`, the longest native tests.

use super::budget::{Tally, Unit};
use super::job::{self, Job};
use super::native::{SWEEPS, cargo_test};
use super::parts::{Size, TestScope};
use super::report::run_and_count;
use super::slowest;
use crate::counts::Counts;
use crate::{TaskResult, say, tools};

/// The background jobs that run [`common`], each with its test size.
const JOBS: [(&str, Size); 2] = [("sweeps", Size::Small), ("extended-sweeps", Size::Extended)];

/// Name filter for the tests that submit solutions to the challenges. With all cases they take as long as all
/// other sweeps together, so they form a separate check.
const CHALLENGES: &str = "challenges::";

/// Cargo configuration that lowers the priority of test binaries, so that in the background they use only
/// idle cores. It also sets `RUSTC_BOOTSTRAP`, so that the test harness can report timings.
///
/// The variable is set through a target runner, because setting it in Cargo's own environment would trigger a
/// rebuild. The value is not 1, which would also unlock unstable features in the `rustc` that some tests
/// invoke.
const RUNNER: &str = "target.'cfg(unix)'.runner=['nice', '-n', '15', 'env', 'RUSTC_BOOTSTRAP=harness']";

/// Runs the sweeps. `Size::All` adds the ignored ones, and omits those that [`challenges`] runs.
pub fn common(size: Size) -> TaskResult<Counts> {
    if size == Size::All {
        return run(&["--include-ignored", "--skip", CHALLENGES], size);
    }
    // The ignored sweeps belong to the full size, so they do not fail a smaller one.
    Ok(Counts { skipped: 0, ..run(&[], size)? })
}

/// Starts [`common`] in a background job. Returns `None` at the full size, which has no such job.
pub fn start(size: Size) -> Option<Job> {
    let (name, _) = JOBS.into_iter().find(|(_, of_job)| *of_job == size)?;
    // Install Clippy first, so that the job and a check do not install it concurrently.
    if let Err(why) = tools::rust::components() {
        say::warning(&why);
    }
    Some(Job::start(name))
}

/// Runs the background job called `name`, if it is one of those that [`start`] starts.
pub fn run_job(name: &str) -> Option<TaskResult> {
    let (_, size) = JOBS.into_iter().find(|(job, _)| *job == name)?;
    Some(common(size).and_then(|counts| {
        slowest::print();
        if counts.is_good() { Ok(()) } else { Err(format!("the sweeps failed: {counts}")) }
    }))
}

/// Returns the test counts of the finished job called `name`, whose result was `outcome`.
pub fn counts_of_job(name: &str, outcome: &TaskResult) -> Counts {
    counts_in(&job::output(name), outcome.is_ok())
}

/// Counts the tests in a job's output. The job has checked for skipped tests. If it failed without a failed
/// test, for example in the build, that counts as one failure.
fn counts_in(output: &str, succeeded: bool) -> Counts {
    let mut counts = Counts::default();
    output.lines().for_each(|line| counts.read_filtered_cargo(line));
    Counts { passed: counts.passed, failed: counts.failed.max(usize::from(!succeeded)), skipped: 0 }
}

/// Runs the sweeps that submit solutions to the challenges.
pub fn challenges(size: Size) -> TaskResult<Counts> {
    run(&[CHALLENGES], size)
}

fn run(filter: &[&str], size: Size) -> TaskResult<Counts> {
    // The limit is for all sweeps together.
    let steps = filter.is_empty().then(|| Tally::start(SWEEPS, Unit::Steps)).transpose()?;
    let mut cargo = cargo_test()?;
    cargo.args(["--config", RUNNER]).envs(steps.iter().map(Tally::variable));
    cargo.args(["--no-fail-fast", "--test", SWEEPS, "--"]).args(filter).envs(size.variables());
    if cfg!(unix) {
        cargo.args(["-Zunstable-options", "--report-time"]);
    }
    let counts = run_and_count(&mut cargo, |counts, line| {
        counts.read_filtered_cargo(line);
        if let Some((name, seconds)) = timed(line) {
            slowest::record("sweeps", name, seconds);
        }
    })?;
    Ok(counts + steps.map(|steps| steps.check(TestScope::Whole(size))).transpose()?.unwrap_or_default())
}

/// Parses a test's name and its duration in whole seconds from a line of test output.
fn timed(line: &str) -> Option<(&str, u64)> {
    let (name, outcome) = line.strip_prefix("test ")?.split_once(" ... ")?;
    Some((name, outcome.rsplit_once('<')?.1.split_once('.')?.0.parse().ok()?))
}

#[cfg(test)]
mod tests {
    use super::timed;

    #[test]
    fn duration_is_parsed_only_for_finished_tests() {
        assert_eq!(timed("test raft::bugs ... ok <61.902s>"), Some(("raft::bugs", 61)));
        assert_eq!(timed("test raft::bugs ... FAILED <0.002s>"), Some(("raft::bugs", 0)));
        assert_eq!(timed("test raft::bugs has been running for over 60 seconds"), None);
    }

    #[test]
    fn background_job_passes_only_if_it_succeeded_and_ran_tests() {
        let output = "test result: ok. 5 passed; 0 failed; 8 ignored; 0 measured; 0 filtered out";
        assert_eq!(super::counts_in(output, true).to_string(), "5 passed, 0 failed");
        assert_eq!(super::counts_in(output, false).to_string(), "5 passed, 1 failed");
        assert!(!super::counts_in("", true).is_good());
    }
}
