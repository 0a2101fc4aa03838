//! The totals that a read may validly return in the `counter` workload.

use lightcone_words::{fill_parts, say};

use super::calls::Call;

/// The maximum number of valid totals listed in an error message.
const MAX_LISTED: usize = 8;

/// The valid results of reading a counter: the additions that must be visible, plus any subset of the others.
pub(super) struct Totals {
    /// The sum of the additions that the read must include.
    pub(super) certain: i128,
    min: i128,
    /// Element `n` is true if `min + n` is a valid total.
    is_sum: Vec<bool>,
}

impl Totals {
    /// Checks whether a read of the counter may return `total`. Returns `None` if so, and otherwise the
    /// totals that would have been valid. `is_certain` selects the additions in `calls` that the read must
    /// include.
    pub(super) fn without(total: i128, calls: &[Call], is_certain: &dyn Fn(&Call) -> bool) -> Option<Self> {
        let (mut certain, mut min, mut is_sum) = (0, 0, vec![true]);
        for call in calls.iter().filter(|call| call.is_change()) {
            let amount = call.asked.value(0);
            if is_certain(call) {
                certain += amount;
                continue;
            }
            let size = amount.unsigned_abs() as usize;
            min += amount.min(0);
            is_sum.resize(is_sum.len() + size, false);
            (size..is_sum.len()).rev().for_each(|sum| is_sum[sum] |= is_sum[sum - size]);
        }
        min += certain;
        let is_possible = usize::try_from(total - min).is_ok_and(|rest| is_sum.get(rest) == Some(&true));
        (!is_possible).then_some(Self { certain, min, is_sum })
    }

    pub(super) fn are_several(&self) -> bool {
        self.is_sum.len() > 1
    }

    /// Returns the event label for the invalid `total`. The label is part of the trace, so it affects the
    /// run's hash.
    pub(super) fn label(&self, total: i128) -> String {
        match self.are_several() {
            true => fill_parts!(say!("workload.impossible"), value = total),
            false => fill_parts!(say!("workload.should-be"), sum = self.certain),
        }
    }

    /// Appends the valid totals to `sentence`. If there are many, only those nearest to the invalid `total`
    /// are listed.
    pub(super) fn appended_to(&self, sentence: &str, total: i128) -> String {
        let all: Vec<i128> =
            (self.min..).zip(&self.is_sum).filter_map(|(sum, is_sum)| is_sum.then_some(sum)).collect();
        let above = all.partition_point(|sum| *sum < total);
        let count = if all.len() <= MAX_LISTED { all.len() } else { MAX_LISTED / 2 };
        let first = above.saturating_sub(count / 2).min(all.len() - count);
        let mut listed: Vec<String> = all[first..first + count].iter().map(i128::to_string).collect();
        let last = listed.pop().unwrap_or_default();
        let totals = say!("story.and", others = listed.join(", "), last);
        match count == all.len() {
            true => say!("workload.totals.all", sentence, totals),
            false => say!("workload.totals.near", sentence, n = all.len(), totals),
        }
    }
}
