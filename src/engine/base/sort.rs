//! The standard library's stable sort, compiled once for all types.
//!
//! Each call of `sort` on a slice brings a sort of its own into the page, some 4 KB of code. Where lists are short or seldom sorted,
//! these methods sort positions instead, and move the values afterwards. Inner loops keep to the slice's own methods.

use std::cmp::Ordering;

/// Stable sorts of a slice, with the meaning of `sort`, `sort_by` and `sort_by_key`.
pub trait Sort<T> {
    /// Ascending by a comparison.
    fn order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);

    /// Ascending by a key.
    fn order_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        self.order_by(|one, other| key(one).cmp(&key(other)));
    }

    /// Ascending.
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

/// The swaps that sort so many values, which are compared by their positions.
fn swaps(length: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<(usize, usize)> {
    let mut sources: Vec<usize> = (0..length).collect();
    sources.sort_by(|&one, &other| compare(one, other));
    let mut swaps = Vec::new();
    // Each cycle of the permutation is walked once, and leaves its positions pointing at themselves.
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
    fn it_sorts_as_a_slice_does_and_keeps_the_order_of_equals() {
        for length in 0..200_u32 {
            let mut ours: Vec<_> = (0..length).map(|n| ((n + length).pow(3) % 23, n)).collect();
            let mut theirs = ours.clone();
            ours.order_by_key(|it| it.0);
            theirs.sort_by_key(|it| it.0);
            assert_eq!(ours, theirs);
        }
    }
}
