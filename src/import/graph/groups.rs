//! Groups values by a small integer key in linear time. Used for the edges of each event, and as the first
//! pass of a large sort.
//!
//! This is a counting sort (Knuth, *The Art of Computer Programming* 3, 5.2). Must not depend on the type of
//! the values.

/// Values grouped by an integer key, in insertion order within each group.
pub(crate) struct Groups<T> {
    /// The start offset of each group in `values`, followed by the end of the last group.
    bounds: Vec<u32>,
    values: Vec<T>,
}

impl<T: Copy> Groups<T> {
    /// Groups (key, value) pairs by key. Every key must be less than `groups`.
    pub(crate) fn of(groups: usize, all: impl Iterator<Item = (u32, T)> + Clone) -> Self {
        // Counts are offset by two, so that inserting the values moves each bound to its final value.
        let mut bounds = vec![0_u32; groups + 2];
        let count = |(group, value): (u32, T)| {
            bounds[group as usize + 2] += 1;
            value
        };
        let mut values: Vec<T> = all.clone().map(count).collect();
        (1..bounds.len()).for_each(|group| bounds[group] += bounds[group - 1]);
        for (group, value) in all {
            let free = &mut bounds[group as usize + 1];
            values[*free as usize] = value;
            *free += 1;
        }
        Self { bounds, values }
    }

    /// Iterates over the groups in key order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = &[T]> {
        (0..self.bounds.len() as u32 - 2).map(|group| self.get(group))
    }

    #[inline]
    pub(crate) fn get(&self, group: u32) -> &[T] {
        &self.values[self.bounds[group as usize] as usize..self.bounds[group as usize + 1] as usize]
    }
}

/// Sorts values in ascending order with a bucket sort. `lead` gives the number that selects a value's bucket,
/// and `a <= b` must imply `lead(a) <= lead(b)`. Few comparisons are needed if these numbers are evenly
/// distributed, as timestamps are.
pub(crate) fn sorted<T: Copy + Ord>(
    all: impl Iterator<Item = T> + Clone,
    lead: impl Fn(&T) -> i64,
) -> Vec<T> {
    let widen = |(min, max, count): (i64, i64, u64), it: i64| (min.min(it), max.max(it), count + 1);
    let (min, max, count) = all.clone().map(|it| lead(&it)).fold((i64::MAX, i64::MIN, 0), widen);
    let bits = (count / 2).max(2).ilog2();
    let shift = max.abs_diff(min).bit_width().saturating_sub(bits);
    let numbered = all.map(|it| ((lead(&it).abs_diff(min) >> shift) as u32, it));
    let Groups { bounds, mut values } = Groups::of(1 << bits, numbered);
    bounds.windows(2).for_each(|group| values[group[0] as usize..group[1] as usize].sort_unstable());
    values
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn grouping_preserves_input_order_within_each_group() {
        let groups = Groups::of(3, [(2, 'b'), (0, 'c'), (2, 'a')].into_iter());
        assert_eq!([0, 1, 2].map(|group| String::from_iter(groups.get(group))), ["c", "", "ba"]);
    }

    #[test]
    fn bucket_sort_matches_the_standard_sort() {
        for (count, shift) in [(0, 0), (1, 0), (3, 0), (999, 0), (999, 50), (999, 63)] {
            let all = (0..count).map(|n: i64| (n.wrapping_mul(0x5851_f42d_4c95_7f2d) >> shift, -n));
            let mut expected: Vec<_> = all.clone().collect();
            expected.sort_unstable();
            assert_eq!(sorted(all, |it| it.0), expected, "{count} values, shifted by {shift}");
        }
    }
}
