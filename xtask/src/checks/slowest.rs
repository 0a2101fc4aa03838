//! Collects the times of sweeps and browser test files, for the summary.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Mutex;

use crate::say;

/// How many of each kind are printed.
const LISTED: usize = 10;

/// Seconds and names, by kind.
static TIMES: Mutex<BTreeMap<&str, Vec<(u64, String)>>> = Mutex::new(BTreeMap::new());

/// Records a time. `kind` is a plural, such as "sweeps".
pub fn record(kind: &'static str, name: &str, seconds: u64) {
    TIMES.lock().expect("recording does not panic").entry(kind).or_default().push((seconds, name.to_owned()));
}

/// Prints the slowest of each kind.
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
