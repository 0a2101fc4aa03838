//! The simulator's event queue, ordered by time.
//!
//! Entries are totally ordered by `(at, seq)`, where `seq` counts all items ever scheduled. Without `seq`,
//! the heap's internals would break ties between simultaneous items, and one seed could give two different
//! runs. Must not depend on what the items mean.

use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

use crate::base::TrueTime;

/// A priority queue of items scheduled in simulated time.
///
/// Entries are never removed from the middle. A cancelled or rescheduled item leaves a stale entry, which its
/// owner recognises by the sequence number, so a heap is enough. A short sorted list sits in front of the
/// heap: a message on a fast link arrives before most timers expire, and would otherwise sift through the
/// whole heap only to be popped at once.
#[derive(Clone, Debug)]
pub struct Queue<T> {
    /// Up to [`MAX_SOON`] sorted entries that precede everything in `heap`.
    soon: VecDeque<Entry<T>>,
    heap: BinaryHeap<Reverse<Entry<T>>>,
    next_seq: u64,
}

/// The maximum length of the sorted list in front of the heap. Scanning this many entries costs about one
/// heap operation.
const MAX_SOON: usize = 8;

#[derive(Clone, Copy, Debug)]
struct Entry<T> {
    at: TrueTime,
    seq: u64,
    item: T,
}

impl<T> Entry<T> {
    /// Combines the time and sequence number into one integer, for a branch-free comparison. Heap comparisons
    /// are unpredictable, so a branch would be mispredicted half of the time.
    #[inline]
    fn key(&self) -> u128 {
        u128::from(self.at.0) << 64 | u128::from(self.seq)
    }
}

impl<T> PartialEq for Entry<T> {
    fn eq(&self, other: &Self) -> bool {
        self.key() == other.key()
    }
}

impl<T> Eq for Entry<T> {}

impl<T> PartialOrd for Entry<T> {
    fn partial_cmp(&self, other: &Self) -> Option<std::cmp::Ordering> {
        Some(self.cmp(other))
    }
}

impl<T> Ord for Entry<T> {
    fn cmp(&self, other: &Self) -> std::cmp::Ordering {
        self.key().cmp(&other.key())
    }
}

impl<T> Default for Queue<T> {
    fn default() -> Self {
        Self { soon: VecDeque::new(), heap: BinaryHeap::new(), next_seq: 0 }
    }
}

impl<T> Queue<T> {
    /// Returns the sequence number that the next scheduled item will get.
    #[inline]
    pub fn next_seq(&self) -> u64 {
        self.next_seq
    }

    /// Schedules `item` and returns its sequence number.
    #[inline]
    pub fn push(&mut self, at: TrueTime, item: T) -> u64 {
        let seq = self.next_seq;
        self.next_seq += 1;
        let entry = Entry { at, seq, item };
        if self.heap.peek().is_some_and(|Reverse(first)| *first < entry) {
            self.heap.push(Reverse(entry));
            return seq;
        }
        match self.soon.iter().rposition(|other| *other < entry).map_or(0, |index| index + 1) {
            last if last == self.soon.len() => self.soon.push_back(entry),
            index => self.soon.insert(index, entry),
        }
        if self.soon.len() > MAX_SOON {
            self.heap.extend(self.soon.pop_back().map(Reverse));
        }
        seq
    }

    /// Removes all items and resets the sequence number to 0.
    pub fn clear(&mut self) {
        self.soon.clear();
        self.heap.clear();
        self.next_seq = 0;
    }

    /// Removes the earliest entry, and returns its time, sequence number and item.
    pub fn pop(&mut self) -> Option<(TrueTime, u64, T)> {
        let next = self.soon.pop_front().or_else(|| self.heap.pop().map(|Reverse(entry)| entry));
        next.map(|entry| (entry.at, entry.seq, entry.item))
    }

    /// Returns the time of the earliest entry. That entry may belong to an item that has since been cancelled
    /// or rescheduled.
    pub fn next_at(&self) -> Option<TrueTime> {
        self.soon.front().or_else(|| self.heap.peek().map(|Reverse(entry)| entry)).map(|entry| entry.at)
    }

    /// Iterates over all `(time, sequence number, item)` entries in arbitrary order. This includes the
    /// entries left behind by cancelled or rescheduled items.
    pub fn iter(&self) -> impl Iterator<Item = (TrueTime, u64, &T)> {
        let all = self.soon.iter().chain(self.heap.iter().map(|Reverse(entry)| entry));
        all.map(|entry| (entry.at, entry.seq, &entry.item))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn items_due_at_the_same_time_are_popped_in_insertion_order() {
        let mut queue = Queue::default();
        for n in 0..100_u64 {
            queue.push(TrueTime(n % 3), n);
        }
        let popped: Vec<(u64, u64)> =
            std::iter::from_fn(|| queue.pop().map(|(at, _, n)| (at.0, n))).collect();
        let mut sorted: Vec<(u64, u64)> = (0..100).map(|n| (n % 3, n)).collect();
        sorted.sort_unstable();
        assert_eq!(popped, sorted);
    }

    #[test]
    fn event_queue_behaves_like_a_sorted_set() {
        let (mut queue, mut sorted, mut state) = (Queue::default(), BTreeSet::new(), 1_u64);
        for step in 0..20_000 {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            let now = queue.next_at().unwrap_or(TrueTime(step));
            // Mostly short delays, like messages, and occasionally long ones, like timers.
            let after = if state >> 62 == 0 { state >> 54 } else { state >> 61 };
            let at = TrueTime(now.0 + after);
            sorted.insert((at, queue.push(at, ())));
            if state >> 60 & 1 == 0 || queue.iter().count() > 100 {
                assert_eq!(queue.next_at(), sorted.first().map(|first| first.0));
                assert_eq!(queue.pop().map(|(at, seq, ())| (at, seq)), sorted.pop_first());
            }
            assert_eq!(queue.iter().count(), sorted.len());
        }
    }
}
