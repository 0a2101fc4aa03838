//! When each waiting message and timer is due on the board: the engine's queue, without the engine.

use lightcone_engine::base::Duration;

use super::{Timer, digest};
use crate::board::Verb;

/// What waits, the earliest first; among equals the one that was added first.
#[derive(Clone, Default)]
pub(super) struct Agenda {
    /// In nanoseconds. What was overtaken is overdue, since time never goes back.
    pub(super) now: u64,
    entries: Vec<Entry>,
}

#[derive(Clone, Copy)]
struct Entry {
    item: Item,
    due: u64,
    /// The number of the move that sent or set it.
    added: usize,
}

/// Something that waits.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Item {
    Message(u32),
    /// Its node and its name.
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

    /// Makes a move on the entry of this item that has `nth` equal ones before it.
    pub(super) fn play(&mut self, verb: Verb, (item, nth): (Item, usize), is_fifo: bool) {
        let mut equal = self.entries.iter().enumerate().filter(|(_, it)| it.item == item);
        let (place, &entry) = equal.nth(nth).expect("whatever waits has an entry");
        match verb {
            Verb::Copy if is_fifo => self.entries.insert(place, entry),
            Verb::Copy => {
                // The engine queues both anew.
                self.entries.remove(place);
                let behind = self.entries.partition_point(|it| it.due <= entry.due);
                self.entries.splice(behind..behind, [entry; 2]);
            }
            Verb::Lose => drop(self.entries.remove(place)),
            _ => self.now = self.now.max(self.entries.remove(place).due),
        }
    }

    pub(super) fn retain_timers(&mut self, stays: impl Fn(usize, u32) -> bool) {
        self.entries.retain(|it| !matches!(it.item, Item::Timer(node, name) if !stays(node, name)));
    }

    /// What happens next if nobody interferes.
    pub(super) fn first(&self) -> Option<Item> {
        self.entries.first().map(|it| it.item)
    }

    /// What was sent or set after so many moves, or else all that waits; the earliest first.
    pub(super) fn added_after(&self, moves: Option<usize>) -> impl DoubleEndedIterator<Item = Item> {
        self.entries.iter().filter(move |it| Some(it.added) > moves).map(|it| it.item)
    }

    /// The name of a node's earliest timer.
    pub(super) fn earliest_timer(&self, of: usize) -> Option<u32> {
        self.entries.iter().find_map(|it| match it.item {
            Item::Timer(node, name) if node == of => Some(name),
            _ => None,
        })
    }

    /// The number of the earliest move of which a message or timer still waits.
    pub(super) fn oldest(&self) -> usize {
        self.entries.iter().map(|it| it.added).min().unwrap_or(usize::MAX)
    }

    /// Mixes in the order of the entries, and how long each still waits.
    pub(super) fn digest(&self, seed: u64) -> u64 {
        self.digest_of(seed, |_| true)
    }

    /// The same for some items.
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
