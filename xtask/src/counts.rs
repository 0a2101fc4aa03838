//! Test counts, parsed from the runners' own summaries.

use std::fmt;
use std::ops::{Add, AddAssign};

/// The numbers of passed, failed and skipped tests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// Number of tests that passed.
    pub passed: usize,
    /// Number of tests that failed or were cancelled.
    pub failed: usize,
    /// Number of tests that did not run, such as ignored or skipped ones.
    pub skipped: usize,
}

impl Counts {
    /// Returns the counts for a single pass-or-fail check, such as formatting.
    pub fn check(succeeded: bool) -> Self {
        Self { passed: usize::from(succeeded), failed: usize::from(!succeeded), skipped: 0 }
    }

    /// Returns whether at least one test passed and none failed or was skipped.
    pub fn is_good(&self) -> bool {
        self.passed > 0 && self.failed == 0 && self.skipped == 0
    }

    /// Adds the counts from a summary line of `cargo test` or of wasm-bindgen's runner. Other lines are
    /// ignored.
    pub fn read_cargo(&mut self, line: &str) {
        self.read_libtest(line, false);
    }

    /// Adds the counts from a summary line of `cargo test` run with a name filter. Filtered-out tests do not
    /// count as skipped.
    pub fn read_filtered_cargo(&mut self, line: &str) {
        self.read_libtest(line, true);
    }

    fn read_libtest(&mut self, line: &str, is_filtered: bool) {
        let Some(outcome) = line.trim().strip_prefix("test result: ") else {
            return;
        };
        // `ok. 5 passed; 0 failed; 1 ignored; 0 measured; 0 filtered out; finished in 0.00s`
        for part in outcome.split(['.', ';']) {
            match part.trim().split_once(' ') {
                Some((number, "passed")) => self.passed += count(number),
                Some((number, "failed")) => self.failed += count(number),
                Some((_, "filtered out")) if is_filtered => {}
                Some((number, "ignored" | "filtered out")) => self.skipped += count(number),
                _ => {}
            }
        }
    }

    /// Adds the count from a summary line of Node's test runner. Other lines are ignored.
    pub fn read_node(&mut self, line: &str) {
        let Some(summary) = line.strip_prefix("ℹ ").or_else(|| line.strip_prefix("# ")) else {
            return;
        };
        match summary.trim().split_once(' ') {
            Some(("pass", number)) => self.passed += count(number),
            Some(("fail" | "cancelled", number)) => self.failed += count(number),
            Some(("skipped" | "todo", number)) => self.skipped += count(number),
            _ => {}
        }
    }
}

fn count(number: &str) -> usize {
    number.trim().parse().unwrap_or(0)
}

impl Add for Counts {
    type Output = Self;

    fn add(mut self, other: Self) -> Self {
        self += other;
        self
    }
}

impl AddAssign for Counts {
    fn add_assign(&mut self, other: Self) {
        self.passed += other.passed;
        self.failed += other.failed;
        self.skipped += other.skipped;
    }
}

impl fmt::Display for Counts {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} passed, {} failed", self.passed, self.failed)?;
        if self.skipped > 0 {
            write!(out, ", {} skipped", self.skipped)?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::Counts;

    #[test]
    fn cargo_test_counts_are_summed_across_test_binaries() {
        let mut counts = Counts::default();
        for line in [
            "running 5 tests",
            "test result: ok. 5 passed; 0 failed; 1 ignored; 0 measured; 0 filtered out; finished in 0.01s",
            "test result: FAILED. 1 passed; 2 failed; 0 ignored; 0 measured; 0 filtered out; finished in 0.00s",
            "test result: ok. 3 passed; 0 failed; 0 ignored; 0 filtered out; finished in 0.03s",
        ] {
            counts.read_cargo(line);
        }
        assert_eq!(counts.to_string(), "9 passed, 2 failed, 1 skipped");
        assert!(!counts.is_good());
    }

    #[test]
    fn tests_excluded_by_a_deliberate_filter_are_not_counted_as_skipped() {
        let line =
            "test result: ok. 5 passed; 0 failed; 1 ignored; 0 measured; 7 filtered out; finished in 0.01s";
        let [mut whole, mut filtered] = [Counts::default(); 2];
        whole.read_cargo(line);
        filtered.read_filtered_cargo(line);
        assert_eq!((whole.skipped, filtered.skipped), (8, 1));
    }

    #[test]
    fn nodejs_test_summaries_are_parsed_in_spec_and_tap_formats() {
        let mut counts = Counts::default();
        for line in ["ℹ tests 4", "ℹ pass 3", "ℹ fail 0", "# cancelled 1", "# skipped 0", "✔ pass 9"]
        {
            counts.read_node(line);
        }
        assert_eq!(counts.to_string(), "3 passed, 1 failed");
    }

    #[test]
    fn run_without_tests_does_not_pass() {
        assert!(!Counts::default().is_good());
        assert!(Counts::check(true).is_good());
        assert!(!Counts::check(false).is_good());
    }
}
