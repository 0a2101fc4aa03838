//! The number of seeds that the longest sweeps try, which depends on the size of the test run.

/// Returns `full` if `LIGHTCONE_EXTENDED=1` or `LIGHTCONE_ALL=1` is set, and otherwise a fifth of it.
pub fn seed_count(full: u64) -> u64 {
    let is_extended = std::env::var("LIGHTCONE_EXTENDED").is_ok_and(|value| value == "1");
    if is_extended || crate::size::is_all() { full } else { full.div_ceil(5) }
}
