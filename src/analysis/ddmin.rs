//! Delta debugging, which reduces a failing input to a subset from which no single item can be removed.
//!
//! The algorithm is from A. Zeller and R. Hildebrandt, "Simplifying and Isolating Failure-Inducing Input",
//! IEEE Transactions on Software Engineering 28 (2002). It omits the step that tests subsets, which gives
//! equally small results in fewer attempts: see R. Hodován and Á. Kiss, "Practical Improvements to the
//! Minimizing Delta Debugging Algorithm", ICSOFT-EA (2016).
//!
//! Must not depend on what the items are.

use std::ops::Range;

/// Shrinks `all` to a subsequence for which `fails` is true, and from which no single item can be removed.
/// `fails(all)` must be true.
///
/// Removes ever smaller chunks, from front to back. The result need not be the smallest possible, which would
/// require testing every subset. For `n` items, this takes about `n²` attempts at worst, and typically about
/// `2 log₂ n` per item that matters.
///
/// # Example
/// ```
/// use lightcone_analysis::ddmin;
///
/// let all: Vec<u32> = (0..1_000).collect();
/// let mut attempts = 0;
/// let least = ddmin(&all, |some| {
///     attempts += 1;
///     some.contains(&7) && some.contains(&800)
/// });
/// assert_eq!(least, [7, 800]);
/// assert!(attempts < 60);
/// ```
pub fn ddmin<T: Clone>(all: &[T], mut fails: impl FnMut(&[T]) -> bool) -> Vec<T> {
    ddmin_while(all, |some| Some(fails(some)))
}

/// Shrinks `all` like [`ddmin`], but returns the best result so far once `fails` returns `None`.
pub(crate) fn ddmin_while<T: Clone>(all: &[T], mut fails: impl FnMut(&[T]) -> Option<bool>) -> Vec<T> {
    let mut shrinker = Shrinker::new(all.to_vec());
    while let Some(candidate) = shrinker.candidate() {
        match fails(&candidate) {
            Some(true) => shrinker.accept(candidate),
            Some(false) => {}
            None => break,
        }
    }
    shrinker.smallest
}

/// The state of [`ddmin`], for a caller that tests one candidate at a time.
#[doc(hidden)]
pub struct Shrinker<T> {
    smallest: Vec<T>,
    /// The length of the chunks in this pass, or 0 before the first candidate.
    size: usize,
    /// The number of items when this pass began.
    before: usize,
    /// The chunk that the latest candidate lacks.
    chunk: Range<usize>,
}

impl<T: Clone> Shrinker<T> {
    /// Starts from items that fail.
    pub const fn new(failing: Vec<T>) -> Self {
        Self { smallest: failing, size: 0, before: 0, chunk: 0..0 }
    }

    /// Returns the next items to test, or `None` if no single item can be removed.
    pub fn candidate(&mut self) -> Option<Vec<T>> {
        let length = self.smallest.len();
        if self.size == 0 {
            (self.size, self.before) = (length.div_ceil(2).max(1), length);
            return Some(Vec::new());
        }
        loop {
            if self.chunk.end >= length || length < 2 {
                // Removing one item may make another unnecessary, so repeat until nothing changes.
                if length < 2 || self.size == 1 && length == self.before {
                    return None;
                }
                (self.size, self.before, self.chunk) = (self.size.min(length).div_ceil(2), length, 0..0);
            }
            self.chunk = self.chunk.end..length.min(self.chunk.end + self.size);
            // The empty list was the first candidate.
            if self.chunk.len() < length {
                return Some([&self.smallest[..self.chunk.start], &self.smallest[self.chunk.end..]].concat());
            }
        }
    }

    /// Continues from `failing`: the latest candidate, or the part of it that had an effect.
    pub fn accept(&mut self, failing: Vec<T>) {
        (self.smallest, self.chunk.end) = (failing, self.chunk.start);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns whether `left` is a minimal failing input: it fails, but passes once any single item is
    /// removed.
    fn is_minimal(left: &[u32], fails: impl Fn(&[u32]) -> bool) -> bool {
        let without = |place: usize| [&left[..place], &left[place + 1..]].concat();
        fails(left) && (0..left.len()).all(|place| !fails(&without(place)))
    }

    #[test]
    fn reduction_returns_a_minimal_failing_input() {
        let all: Vec<u32> = (0..60).collect();
        // Failures that need a whole set, two items out of three, or a minimum sum that many sets reach.
        let conditions: [fn(&[u32]) -> bool; 5] = [
            |some| [3, 17, 18, 59].iter().all(|wanted| some.contains(wanted)),
            |some| [3, 30, 55].iter().filter(|wanted| some.contains(wanted)).count() >= 2,
            |some| some.iter().sum::<u32>() >= 500,
            |some| some.len() % 2 == 0 && some.contains(&40) || some.len() >= 60,
            |_| true,
        ];
        for (nth, fails) in conditions.into_iter().enumerate() {
            let left = ddmin(&all, fails);
            assert!(is_minimal(&left, fails), "{nth}: {left:?}");
            assert!(left.windows(2).all(|pair| pair[0] < pair[1]), "{nth}: {left:?}");
        }
        assert_eq!(ddmin(&all, |some| some.contains(&31)), [31]);
        assert_eq!(ddmin(&[5], |some| some == [5]), [5]);
        assert_eq!(ddmin(&all, |some| some.len() == 60), all);
        // Item 1 is needed until the later item 2 has been removed.
        let is_bound = |some: &[u32]| !some.contains(&2) || some.contains(&1);
        let fails = |some: &[u32]| some.contains(&3) && some.contains(&4) && is_bound(some);
        assert_eq!(ddmin(&[1, 3, 2, 4], fails), [3, 4]);
    }

    #[test]
    fn single_culprit_is_found_in_logarithmically_many_attempts() {
        let all: Vec<u32> = (0..4_096).collect();
        let mut attempts = 0;
        let left = ddmin(&all, |some| {
            attempts += 1;
            some.contains(&1_234)
        });
        assert_eq!(left, [1_234]);
        // Two attempts for each of the twelve levels, plus one for the empty list.
        assert!(attempts <= 2 * 12 + 1, "{attempts}");
    }

    #[test]
    fn number_of_attempts_is_at_most_linear_in_the_items_needed_to_fail() {
        let all: Vec<u32> = (0..4_096).collect();
        for matters in [2, 10, 100] {
            let needed: Vec<u32> = (0..matters).map(|nth| nth * 4_096 / matters + 7).collect();
            let mut attempts = 0;
            let left = ddmin(&all, |some| {
                attempts += 1;
                needed.iter().all(|one| some.binary_search(one).is_ok())
            });
            assert_eq!(left, needed);
            assert!(attempts <= 2 * 12 * matters + 2, "{attempts} for {matters}");
        }
    }
}
