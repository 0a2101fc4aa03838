//! Enforces `tests/budget.txt`, which keeps CI short. It limits counts, because times differ between machines.
//!
//! The tests append to a file that an environment variable names. Each line has a test's name, and optionally a
//! tab and a count other than 1.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use super::parts::{Size, TestScope};
use crate::counts::Counts;
use crate::{TaskResult, say, shell};

const BUDGET: &str = "tests/budget.txt";

/// Number of the costliest tests that are printed with a total.
const LISTED: usize = 5;

/// The work that is counted.
#[derive(Clone, Copy)]
pub enum Unit {
    /// Loads of the page in a tab or a frame: see `tests/browser/harness.mjs`.
    PageLoads,
    /// Steps of the simulator: see `src/engine/sim/step_count.rs`.
    Steps,
}

/// The count of one part's work.
pub struct Tally {
    part: &'static str,
    unit: Unit,
    log: PathBuf,
}

impl Tally {
    /// Starts counting from zero for the part called `part`.
    ///
    /// # Errors
    /// Fails if the log cannot be written.
    pub fn start(part: &'static str, unit: Unit) -> TaskResult<Self> {
        let folder = shell::target_dir().join("counts");
        let log = folder.join(format!("{part}.txt"));
        let written = fs::create_dir_all(folder).and_then(|()| fs::write(&log, ""));
        written.map_err(|why| format!("cannot write {}: {why}", log.display()))?;
        Ok(Self { part, unit, log })
    }

    /// Returns the environment variable that makes the tests count.
    pub fn variable(&self) -> (&'static str, &Path) {
        match self.unit {
            Unit::PageLoads => ("LIGHTCONE_PAGE_LOADS", &self.log),
            Unit::Steps => ("LIGHTCONE_STEPS", &self.log),
        }
    }

    /// Returns the count so far.
    ///
    /// # Errors
    /// Fails if the log cannot be read.
    pub fn total(&self) -> TaskResult<u64> {
        Ok(by_test(&read(&self.log)?).iter().map(|(_, count)| count).sum())
    }

    /// Prints the count, and checks it against the part's limit. Only the scope of CI has limits.
    ///
    /// # Errors
    /// Fails if the log or the budget cannot be read.
    pub fn check(&self, scope: TestScope) -> TaskResult<Counts> {
        if scope != TestScope::Whole(Size::Small) {
            return Ok(Counts::default());
        }
        let unit = match self.unit {
            Unit::PageLoads => "page loads",
            Unit::Steps => "simulated steps",
        };
        let verdict = judge(&read(&shell::root().join(BUDGET))?, self.part, self.total()?, unit);
        match &verdict {
            Ok(line) => super::times::note(line),
            Err(why) => say::problem(why),
        }
        for (test, count) in by_test(&read(&self.log)?).iter().take(LISTED) {
            say::line(&format!("    {count:>10}  {test}"));
        }
        Ok(Counts::check(verdict.is_ok()))
    }
}

fn read(path: &Path) -> TaskResult<String> {
    fs::read_to_string(path).map_err(|why| format!("cannot read {}: {why}", path.display()))
}

/// Sums a log by test, largest first.
fn by_test(log: &str) -> Vec<(&str, u64)> {
    let mut sums = BTreeMap::<_, u64>::new();
    for line in log.lines() {
        let counted = line.rsplit_once('\t').and_then(|(test, count)| Some((test, count.parse().ok()?)));
        let (test, count) = counted.unwrap_or((line, 1));
        *sums.entry(test).or_default() += count;
    }
    let mut sums = Vec::from_iter(sums);
    sums.sort_by_key(|(_, count)| Reverse(*count));
    sums
}

/// Compares a part's `count` with its limit in `budget`, and returns a line that states both.
fn judge(budget: &str, part: &str, count: u64, unit: &str) -> TaskResult<String> {
    let row = budget.lines().find_map(|line| line.strip_prefix(part)?.strip_prefix(' '));
    let limit = row.and_then(|rest| rest.split_whitespace().next()?.replace(',', "").parse::<u64>().ok());
    let limit = limit.ok_or_else(|| format!("{BUDGET} has no limit for `{part}`."))?;
    if count == 0 {
        Err(format!("`{part}` counted no {unit}, so its limit in {BUDGET} checks nothing."))
    } else if count > limit {
        Err(format!(
            "`{part}` needs {count} {unit}, and {BUDGET} allows {limit}. Merge tests, or move a repetition to the \
             extended size."
        ))
    } else {
        Ok(format!("{part}: {count} {unit}, of at most {limit}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn log_is_summed_by_test() {
        assert_eq!(by_test("a\nb\t5\na\nb\t7\n"), [("b", 12), ("a", 2)]);
    }

    #[test]
    fn count_fails_above_its_limit_at_zero_and_without_a_limit() {
        let judged =
            |part, count| judge("# sweeps 1\nsweeps-more 9\nsweeps   1,000  steps\n", part, count, "steps");
        assert_eq!(judged("sweeps", 1000), Ok("sweeps: 1000 steps, of at most 1000".to_owned()));
        assert!(judged("sweeps", 1001).is_err_and(|why| why.contains("needs 1001 steps")));
        assert!(judged("sweeps", 0).is_err_and(|why| why.contains("counted no steps")));
        assert!(judged("screens", 1).is_err_and(|why| why.contains("no limit for `screens`")));
    }
}
