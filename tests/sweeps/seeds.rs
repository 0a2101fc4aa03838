//! The number of seeds that the longest sweeps try, which depends on the size of the test run.

use proptest::prelude::ProptestConfig;

/// Returns whether `LIGHTCONE_EXTENDED=1` or `LIGHTCONE_ALL=1` is set.
pub fn is_extended() -> bool {
    std::env::var("LIGHTCONE_EXTENDED").is_ok_and(|value| value == "1") || crate::size::is_all()
}

/// Returns `full` in an extended test run, and otherwise a fifth of it.
pub fn seed_count(full: u64) -> u64 {
    if is_extended() { full } else { full.div_ceil(5) }
}

/// Returns the configuration of a long property test, which tries a quarter of its cases unless the run is
/// extended.
pub fn proptest_config() -> ProptestConfig {
    let full = ProptestConfig { failure_persistence: None, ..ProptestConfig::default() };
    if is_extended() { full } else { ProptestConfig { cases: full.cases.div_ceil(4), ..full } }
}
