//! Tracks the values that the remaining items must read, and the writes that could still produce them.

use lightcone_engine::base::Sort;
use std::ops::Range;

use crate::history::constraints::{Item, Step};
use crate::history::texts::{Content, ValueHashes};
use crate::history::{Budget, Value};

/// The work charged to the budget for recording that a write could produce a value. The charge bounds the
/// memory used by these records.
const TIE_COST: usize = 100;

/// A value of a key that some item reads, with the numbers of its remaining readers and writers.
#[derive(Clone, Copy, Debug)]
struct Wanted {
    key: u32,
    value: Value,
    /// The number of this value's readers that the search must still place in the ordering.
    readers: u32,
    /// Whether the value is read by an operation or transaction that may be left out of the ordering.
    has_optional_reader: bool,
    /// The number of remaining writes that could produce this value.
    writers: u32,
}

impl Wanted {
    fn is_open(&self) -> bool {
        self.readers > 0 || self.has_optional_reader
    }

    /// Returns whether this value still has to be read, but no remaining write can produce it. It can then
    /// come only from the key's current content.
    fn is_orphan(&self) -> bool {
        self.readers > 0 && self.writers == 0
    }
}

/// The values that an item reads (`wants`) and could produce (`makes`), as indices into `Demand::wanted`.
#[derive(Clone, Debug, Default)]
pub(super) struct ItemValues {
    pub(super) wants: Vec<u32>,
    pub(super) makes: Vec<u32>,
}

pub(super) struct Demand<'a> {
    texts: &'a ValueHashes,
    /// All values that are read, sorted by key and value.
    wanted: Vec<Wanted>,
    /// The index in `wanted` at which each key's values begin.
    starts: Vec<usize>,
    /// For each key, the `(count, XOR of indices)` of its orphans: values that must still be read but have no
    /// writer left. When the count is 1, the XOR is that orphan's index.
    orphans: Vec<(u32, u32)>,
    pub(super) ties: Vec<ItemValues>,
}

impl<'a> Demand<'a> {
    /// Indexes the reads and writes of `items`. Returns `None` if the budget runs out.
    pub(super) fn of(
        items: &[Item],
        keys: usize,
        texts: &'a ValueHashes,
        budget: &mut Budget<'_>,
    ) -> Option<Self> {
        let steps =
            || items.iter().enumerate().flat_map(|(at, it)| it.steps.iter().map(move |step| (at, *step)));
        let read = |Step { key, action }| Some((key, action.found()?));
        let mut values: Vec<(u32, Value)> = steps().filter_map(|(_, step)| read(step)).collect();
        values.order();
        values.dedup();
        let unread =
            |&(key, value)| Wanted { key, value, readers: 0, has_optional_reader: false, writers: 0 };
        let mut demand = Self {
            texts,
            wanted: values.iter().map(unread).collect(),
            starts: (0..=keys as u32).map(|key| values.partition_point(|it| it.0 < key)).collect(),
            orphans: vec![(0, 0); keys],
            ties: vec![ItemValues::default(); items.len()],
        };
        for (item, step) in steps() {
            if let Some(index) = read(step).and_then(|it| values.binary_search(&it).ok()) {
                demand.change(index as u32, |wanted| {
                    wanted.readers += u32::from(!items[item].is_optional);
                    wanted.has_optional_reader |= items[item].is_optional;
                });
                demand.ties[item].wants.push(index as u32);
            }
            let Some(value) = step.action.stored() else { continue };
            let candidates = match texts.can_grow() {
                true => demand.of_key(step.key),
                false => values.binary_search(&(step.key, value)).map_or(0..0, |index| index..index + 1),
            };
            let mut work = candidates.len();
            for index in candidates.filter(|&it| texts.could_become(texts.content(value), values[it].1)) {
                demand.change(index as u32, |wanted| wanted.writers += 1);
                demand.ties[item].makes.push(index as u32);
                work += TIE_COST;
            }
            budget.spend(work).then_some(())?;
        }
        Some(demand)
    }

    pub(super) fn len(&self) -> usize {
        self.wanted.len()
    }

    fn of_key(&self, key: u32) -> Range<usize> {
        self.starts[key as usize]..self.starts[key as usize + 1]
    }

    /// Returns the work units for one call of [`Self::leads_to_read`] or [`Self::is_satisfiable`].
    pub(super) fn cost(&self, key: u32) -> usize {
        if self.texts.can_grow() { self.of_key(key).len() } else { 1 }
    }

    /// Returns whether some item may still read the value with the given index.
    pub(super) fn is_open(&self, index: u32) -> bool {
        self.wanted[index as usize].is_open()
    }

    /// Returns whether some item may still read `held` from `key`, possibly after further appends.
    pub(super) fn leads_to_read(&self, key: u32, held: Content) -> bool {
        self.wanted[self.of_key(key)].iter().any(|it| it.is_open() && self.texts.could_become(held, it.value))
    }

    /// Returns whether every value that must still be read from `key` can be produced, given its current
    /// content `held`.
    pub(super) fn is_satisfiable(&self, key: u32, held: Content) -> bool {
        let is_reachable = |wanted: &Wanted| self.texts.could_become(held, wanted.value);
        match self.orphans[key as usize] {
            (0, _) => true,
            (1, index) => is_reachable(&self.wanted[index as usize]),
            _ if self.texts.can_grow() => {
                self.wanted[self.of_key(key)].iter().filter(|it| it.is_orphan()).all(is_reachable)
            }
            _ => false,
        }
    }

    /// Updates the reader and writer counts when an item is applied (`is_done`) or undone.
    pub(super) fn count(&mut self, item: usize, is_free: bool, is_done: bool) {
        let step = |count: &mut u32| if is_done { *count -= 1 } else { *count += 1 };
        let ties = std::mem::take(&mut self.ties[item]);
        if !is_free {
            ties.wants.iter().for_each(|&index| self.change(index, |it| step(&mut it.readers)));
        }
        ties.makes.iter().for_each(|&index| self.change(index, |it| step(&mut it.writers)));
        self.ties[item] = ties;
    }

    fn change(&mut self, index: u32, change: impl FnOnce(&mut Wanted)) {
        let wanted = &mut self.wanted[index as usize];
        let was_orphan = wanted.is_orphan();
        change(wanted);
        if was_orphan != wanted.is_orphan() {
            let (count, indices) = &mut self.orphans[wanted.key as usize];
            *count = if was_orphan { *count - 1 } else { *count + 1 };
            *indices ^= index;
        }
    }
}
