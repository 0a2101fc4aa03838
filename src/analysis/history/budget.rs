//! A limit on the work spent checking a history. Work is counted rather than timed, so verdicts are the same
//! on every machine.

use std::fmt;

/// The number of work units between progress reports.
const REPORT_EVERY: u64 = 1 << 22;

/// A work limit for consistency checks. One unit is about one iteration of an inner loop.
pub struct Budget<'p> {
    spent: u64,
    limit: u64,
    next_report: u64,
    progress: Option<&'p mut dyn FnMut(u64)>,
}

impl<'p> Budget<'p> {
    /// The work limit for one verdict, which corresponds to a few seconds.
    pub const MAX_VERDICT: u64 = 2_000_000_000;

    /// The work limit for checking further consistency levels and finding counterexamples, once the first
    /// level has been checked.
    pub const MAX_DETAILS: u64 = 600_000_000;

    /// Creates a budget of `limit` work units.
    pub const fn new(limit: u64) -> Self {
        Self { spent: 0, limit, next_report: REPORT_EVERY, progress: None }
    }

    /// Creates a budget that periodically calls `progress` with the number of units spent.
    pub fn with_progress(limit: u64, progress: &'p mut dyn FnMut(u64)) -> Self {
        Self { progress: Some(progress), ..Self::new(limit) }
    }

    /// Returns the number of units spent so far. The last piece of work may take this over the limit.
    pub const fn spent(&self) -> u64 {
        self.spent
    }

    /// Runs `work` with `1 / parts` of the remaining budget. Whatever it does not spend stays available.
    pub fn share<T>(&mut self, parts: usize, work: impl FnOnce(&mut Self) -> T) -> T {
        let whole = self.limit;
        self.limit = whole.min(self.spent + whole.saturating_sub(self.spent) / parts.max(1) as u64);
        let result = work(self);
        self.limit = whole;
        result
    }

    pub(super) const fn is_spent(&self) -> bool {
        self.spent >= self.limit
    }

    /// Charges `units` of work, and returns whether any budget remains.
    pub(super) fn spend(&mut self, units: usize) -> bool {
        self.spent += units as u64;
        if self.spent >= self.next_report {
            self.next_report = self.spent + REPORT_EVERY;
            if let Some(progress) = &mut self.progress {
                progress(self.spent);
            }
        }
        !self.is_spent()
    }
}

impl fmt::Debug for Budget<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Budget")
            .field("spent", &self.spent)
            .field("limit", &self.limit)
            .finish_non_exhaustive()
    }
}
