//! The standard library's stable sort, compiled once for all types.
//!
//! Each instantiation of a slice's `sort` adds about 4 KB to the WebAssembly module. These methods instead
//! sort indices through one shared instantiation, and then move the values. Use them for short or rarely
//! sorted lists, and the slice's own methods in inner loops.

use std::cmp::Ordering;

/// Equivalents of a slice's stable `sort`, `sort_by` and `sort_by_key` that generate less code.
pub trait Sort<T> {
    /// Sorts the slice in ascending order with a comparison function.
    fn order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);

    /// Sorts the slice in ascending order of `key`.
    fn order_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        self.order_by(|one, other| key(one).cmp(&key(other)));
    }

    /// Sorts the slice in ascending order.
    fn order(&mut self)
    where
        T: Ord,
    {
        self.order_by(T::cmp);
    }
}

impl<T> Sort<T> for [T] {
    fn order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering) {
        for (one, other) in swaps(self.len(), &|one, other| compare(&self[one], &self[other])) {
            self.swap(one, other);
        }
    }
}

/// Returns the swaps that sort `length` values. `compare` receives the indices of two values.
fn swaps(length: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<(usize, usize)> {
    let mut sources: Vec<usize> = (0..length).collect();
    sources.sort_by(|&one, &other| compare(one, other));
    let mut swaps = Vec::new();
    // Walk each cycle of the permutation once. A visited index is marked by pointing it at itself.
    for start in 0..length {
        let mut at = start;
        while let source = std::mem::replace(&mut sources[at], at)
            && source != start
        {
            swaps.push((at, source));
            at = source;
        }
    }
    swaps
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn order_by_key_matches_the_standard_stable_sort() {
        for length in 0..200_u32 {
            let mut ours: Vec<_> = (0..length).map(|n| ((n + length).pow(3) % 23, n)).collect();
            let mut theirs = ours.clone();
            ours.order_by_key(|it| it.0);
            theirs.sort_by_key(|it| it.0);
            assert_eq!(ours, theirs);
        }
    }
}
