//! Collects the durations of sweeps and browser test files, to list the slowest in the summary.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Mutex;

use crate::say;

/// Number of slowest tests printed per category.
const LISTED: usize = 10;

/// Recorded test durations by category, as (seconds, test name).
static TIMES: Mutex<BTreeMap<&str, Vec<(u64, String)>>> = Mutex::new(BTreeMap::new());

/// Records a test's duration. `kind` is its category as a plural noun, such as "sweeps".
pub fn record(kind: &'static str, name: &str, seconds: u64) {
    TIMES.lock().expect("recording does not panic").entry(kind).or_default().push((seconds, name.to_owned()));
}

/// Prints the slowest tests of each category.
pub fn print() {
    for (kind, times) in TIMES.lock().expect("recording does not panic").iter_mut() {
        times.sort_by_key(|(seconds, _)| Reverse(*seconds));
        say::step(&format!("The slowest of {} {kind}", times.len()));
        times
            .iter()
            .take(LISTED)
            .for_each(|(seconds, name)| say::line(&format!("    {seconds:>5} s  {name}")));
    }
}
