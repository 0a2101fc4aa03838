//! The seeds and cases that the longest tests try, which depend on the size of the test run.

use proptest::prelude::ProptestConfig;

/// Returns whether `LIGHTCONE_EXTENDED=1` or `LIGHTCONE_ALL=1` is set.
pub fn is_extended() -> bool {
    std::env::var("LIGHTCONE_EXTENDED").is_ok_and(|value| value == "1") || crate::size::is_all()
}

/// Returns `full` in an extended test run, and otherwise a fifth of it.
pub fn seed_count(full: u64) -> u64 {
    if is_extended() { full } else { full.div_ceil(5) }
}

/// Returns all `cases` in an extended test run, and otherwise the first `count`.
pub fn first_unless_extended<I: IntoIterator>(count: usize, cases: I) -> impl Iterator<Item = I::Item> {
    cases.into_iter().take(if is_extended() { usize::MAX } else { count })
}

/// Returns all `cases` in an extended test run, and otherwise one in every `period`. An inner loop passes the
/// outer loop's index as `offset`, so that successive samples together cover every case.
pub fn one_in<I: IntoIterator>(period: usize, offset: usize, cases: I) -> impl Iterator<Item = I::Item> {
    let period = if is_extended() { 1 } else { period };
    cases.into_iter().skip(offset % period).step_by(period)
}

/// Scales a minimum count over all cases to a sample of one case in every `period`. A sample need only reach
/// half its share, because the counted cases are spread unevenly. Returns `full` in an extended test run.
pub fn min_count(full: usize, period: usize) -> usize {
    if is_extended() { full } else { full / (2 * period) }
}

/// Returns the configuration of a long property test, which tries a quarter of its cases unless the run is
/// extended.
pub fn proptest_config() -> ProptestConfig {
    let full = ProptestConfig { failure_persistence: None, ..ProptestConfig::default() };
    if is_extended() { full } else { ProptestConfig { cases: full.cases.div_ceil(4), ..full } }
}
