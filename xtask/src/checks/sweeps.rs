//! The long native runs, which a plain `cargo test` leaves out: `tests/sweeps`, and the ignored unit tests.

use super::native::{SWEEPS, cargo_test};
use super::parts::Size;
use super::report::counted;
use super::slowest;
use crate::Done;
use crate::counts::Counts;

/// The tests that submit the challenges' programs. In the full size they take as long as all others, and are a part of their own.
const CHALLENGES: &str = "challenges::";

/// The harness reports times only with this variable. It is set by a runner, since cargo would compile again if it saw it.
/// Its value is not 1, which would also unlock unstable features in the rustc that some sweeps call.
const TIMING_RUNNER: &str = "target.'cfg(unix)'.runner=['env', 'RUSTC_BOOTSTRAP=harness']";

/// All of them in the small size, and in the full size all but [`challenges`].
pub fn common(size: Size) -> Done<Counts> {
    let skipped: &[&str] = if size == Size::All { &["--skip", CHALLENGES] } else { &[] };
    Ok(run(&["--test", SWEEPS], skipped, size)? + run(&["--tests"], &["--ignored"], size)?)
}

/// The submissions of the challenges' programs.
pub fn challenges(size: Size) -> Done<Counts> {
    run(&["--test", SWEEPS], &[CHALLENGES], size)
}

fn run(targets: &[&str], filter: &[&str], size: Size) -> Done<Counts> {
    let mut cargo = cargo_test();
    cargo.args(["--config", TIMING_RUNNER]);
    cargo.arg("--no-fail-fast").args(targets).arg("--").args(filter).envs(size.variables());
    if cfg!(unix) {
        cargo.args(["-Zunstable-options", "--report-time"]);
    }
    counted(&mut cargo, |counts, line| {
        counts.read_filtered_cargo(line);
        if let Some((name, seconds)) = timed(line) {
            slowest::record("sweeps", name, seconds);
        }
    })
}

/// The name and the whole seconds in a test's line.
fn timed(line: &str) -> Option<(&str, u64)> {
    let (name, outcome) = line.strip_prefix("test ")?.split_once(" ... ")?;
    Some((name, outcome.rsplit_once('<')?.1.split_once('.')?.0.parse().ok()?))
}

#[cfg(test)]
mod tests {
    use super::timed;

    #[test]
    fn only_a_finished_test_has_a_time() {
        assert_eq!(timed("test raft::bugs ... ok <61.902s>"), Some(("raft::bugs", 61)));
        assert_eq!(timed("test raft::bugs ... FAILED <0.002s>"), Some(("raft::bugs", 0)));
        assert_eq!(timed("test raft::bugs has been running for over 60 seconds"), None);
    }
}
