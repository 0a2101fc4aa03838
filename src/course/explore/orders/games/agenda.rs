//! A lightweight model of the engine's event queue, which tracks when each pending message and timer is due.

use lightcone_engine::base::Duration;

use super::{Timer, digest};
use crate::board::MoveKind;

/// The pending messages and timers, ordered by due time and then by insertion.
#[derive(Clone, Default)]
pub(super) struct Agenda {
    /// The current time in nanoseconds. It never decreases, so handling entries out of order leaves the
    /// skipped ones overdue.
    pub(super) now: u64,
    entries: Vec<Entry>,
}

#[derive(Clone, Copy)]
struct Entry {
    item: Item,
    due: u64,
    /// The number of the move that sent this message or set this timer.
    added: usize,
}

/// A pending message or timer.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Item {
    Message(u32),
    /// A timer, identified by the indices of its node and its name.
    Timer(usize, u32),
}

impl Item {
    pub(super) fn of(timer: Timer) -> Self {
        Self::Timer(timer.node, timer.name)
    }
}

impl Agenda {
    pub(super) fn add(&mut self, item: Item, after: Duration, added: usize) {
        let due = self.now.saturating_add(after.0);
        self.entries.insert(self.entries.partition_point(|it| it.due <= due), Entry { item, due, added });
    }

    /// Applies a move to the `nth` (zero-based) queued occurrence of `item`.
    pub(super) fn play(&mut self, kind: MoveKind, (item, nth): (Item, usize), is_fifo: bool) {
        let mut equal = self.entries.iter().enumerate().filter(|(_, it)| it.item == item);
        let (place, &entry) = equal.nth(nth).expect("whatever waits has an entry");
        match kind {
            MoveKind::Copy if is_fifo => self.entries.insert(place, entry),
            MoveKind::Copy => {
                // The engine re-enqueues both the original and the duplicate.
                self.entries.remove(place);
                let behind = self.entries.partition_point(|it| it.due <= entry.due);
                self.entries.splice(behind..behind, [entry; 2]);
            }
            MoveKind::Lose => drop(self.entries.remove(place)),
            _ => self.now = self.now.max(self.entries.remove(place).due),
        }
    }

    pub(super) fn retain_timers(&mut self, stays: impl Fn(usize, u32) -> bool) {
        self.entries.retain(|it| !matches!(it.item, Item::Timer(node, name) if !stays(node, name)));
    }

    /// Returns the message or timer that is due first.
    pub(super) fn first(&self) -> Option<Item> {
        self.entries.first().map(|it| it.item)
    }

    /// Returns the pending items added after move number `moves`, or all of them for `None`, in order of due
    /// time.
    pub(super) fn added_after(&self, moves: Option<usize>) -> impl DoubleEndedIterator<Item = Item> {
        self.entries.iter().filter(move |it| Some(it.added) > moves).map(|it| it.item)
    }

    /// Returns the name index of a node's earliest timer, if it has one.
    pub(super) fn earliest_timer(&self, owner: usize) -> Option<u32> {
        self.entries.iter().find_map(|it| match it.item {
            Item::Timer(node, name) if node == owner => Some(name),
            _ => None,
        })
    }

    /// Returns the number of the move that created the oldest pending message or timer, or `usize::MAX` if
    /// nothing is pending.
    pub(super) fn oldest(&self) -> usize {
        self.entries.iter().map(|it| it.added).min().unwrap_or(usize::MAX)
    }

    /// Hashes the pending entries in order, together with their remaining times.
    pub(super) fn digest(&self, seed: u64) -> u64 {
        self.digest_of(seed, |_| true)
    }

    /// Hashes the pending entries that satisfy `counts` in order, together with their remaining times.
    pub(super) fn digest_of(&self, seed: u64, counts: impl Fn(Item) -> bool) -> u64 {
        self.entries.iter().filter(|it| counts(it.item)).fold(seed, |sum, Entry { item, due, .. }| {
            let (kind, place) = match *item {
                Item::Message(message) => (0, message),
                Item::Timer(node, name) => (node as u32 + 1, name),
            };
            let left = due.saturating_sub(self.now);
            digest(sum, &[kind, place, left as u32, (left >> 32) as u32])
        })
    }
}
