//! Translates a consistency level into items to be ordered and precedence edges between them: see the table
//! in [`super::levels`].
//!
//! Edges implied by transitivity are omitted. An item without steps acts as a join point, standing for
//! everything that precedes it.

use std::collections::{BTreeMap, BTreeSet};

use super::{Action, Level, Operation, Value};

/// The maximum number of direct predecessors that real-time order gives an operation or transaction. If there
/// are more, they are all routed through one empty join node, which keeps the number of edges linear.
const MAX_PREDECESSORS: usize = 64;

/// One access to a key, such as a read or a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Step {
    pub(super) key: u32,
    pub(super) action: Action,
}

/// A unit that the search places atomically in an ordering, such as an operation or a transaction.
#[derive(Clone, Debug, Default)]
pub(super) struct Item {
    /// The indices of the operations that this item represents, for reporting the result.
    pub(super) operations: Vec<usize>,
    /// The item's reads and writes. Empty if the item only carries ordering constraints.
    pub(super) steps: Vec<Step>,
    /// Whether the item may be omitted from the ordering, like a write that got no reply.
    pub(super) is_optional: bool,
    /// The search priority. Lower ranks are tried first.
    pub(super) rank: u32,
    /// The indices of the items that must come after this one.
    pub(super) successors: Vec<u32>,
}

impl Item {
    /// Returns whether this operation or transaction observes a key's value, as a read or compare-and-swap
    /// does.
    pub(super) fn looks(&self) -> bool {
        self.steps.iter().any(|step| step.action.looks())
    }

    /// Returns the item's key if the item is a single plain write.
    pub(super) fn writes_to(&self) -> Option<usize> {
        match self.steps[..] {
            [Step { key, action: Action::Write(_) }] => Some(key as usize),
            _ => None,
        }
    }

    /// Returns whether the item leaves all values unchanged.
    pub(super) fn is_read_only(&self) -> bool {
        self.steps.iter().all(|step| match step.action {
            Action::Read(_) | Action::Refused(_) => true,
            Action::Swap(old, new) => old == new,
            Action::Write(_) | Action::Append(_) => false,
        })
    }
}

/// The call and reply times of an operation or transaction, and the indices of its first and last items.
#[derive(Clone, Copy)]
pub(super) struct Extent {
    pub(super) first: u32,
    pub(super) last: u32,
    pub(super) call: u32,
    pub(super) answer: Option<u32>,
}

/// Adds the edges of real-time order: A must precede B if A completed before B was called. `extents` must be
/// sorted by call time.
pub(super) fn add_real_time_edges(items: &mut Vec<Item>, extents: impl Iterator<Item = Extent>) {
    // The extents in progress, as `(reply time, last item, call time)`.
    let mut open: BTreeSet<(u32, u32, u32)> = BTreeSet::new();
    // The completed extents that precede no other completed one, as `(reply time, last item)`.
    let mut ended: Vec<(u32, u32)> = Vec::new();
    let mut latest_call = 0;
    for extent in extents {
        while let Some(&(answer, item, call)) = open.first().filter(|it| it.0 < extent.call) {
            open.pop_first();
            ended.push((answer, item));
            latest_call = latest_call.max(call);
        }
        ended.retain(|&(answer, _)| answer >= latest_call);
        if ended.len() > MAX_PREDECESSORS {
            let joined = (ended[ended.len() - 1].0, items.len() as u32);
            items.push(Item::default());
            ended.drain(..).for_each(|(_, item)| items[item as usize].successors.push(joined.1));
            ended.push(joined);
        }
        ended.iter().for_each(|&(_, item)| items[item as usize].successors.push(extent.first));
        open.extend(extent.answer.map(|answer| (answer, extent.last, extent.call)));
    }
}

/// A builder of the items and precedence edges for a consistency level.
pub(super) struct Builder<'a> {
    operations: &'a [Operation],
    /// Whether each operation is in the subset being checked. An excluded write is treated as unanswered.
    kept: &'a [bool],
    /// For each operation, the index of the write that it read from, if known. The companion field `is_found`
    /// flags those writes.
    sources: Vec<Option<usize>>,
    is_found: Vec<bool>,
    /// For each key, whether an included operation observes it. Excluded writes to other keys can be omitted.
    is_looked_at: Vec<bool>,
    items: Vec<Item>,
    /// The item index of each included operation.
    indices: Vec<Option<u32>>,
}

impl<'a> Builder<'a> {
    pub(super) fn new(operations: &'a [Operation], keys: usize, kept: &'a [bool]) -> Self {
        let count = operations.len();
        let mut is_looked_at = vec![false; keys];
        for operation in operations.iter().zip(kept).filter_map(|(it, kept)| kept.then_some(it)) {
            is_looked_at[operation.key as usize] |= operation.action.looks();
        }
        Self {
            is_looked_at,
            operations,
            kept,
            sources: vec![None; count],
            is_found: vec![false; count],
            items: Vec::new(),
            indices: vec![None; count],
        }
    }

    /// Determines which write each read observed.
    ///
    /// # Errors
    /// Returns an observed value whose source is ambiguous.
    pub(super) fn find_sources(&mut self, initial: &[Value]) -> Result<(), Value> {
        let operations = self.operations;
        let mut makers: BTreeMap<(u32, Value), Vec<usize>> = BTreeMap::new();
        let mut is_joined = vec![false; initial.len()];
        for (index, &Operation { key, action, .. }) in operations.iter().enumerate() {
            match action {
                Action::Write(value) | Action::Swap(_, value) => {
                    makers.entry((key, value)).or_default().push(index);
                }
                Action::Append(_) => is_joined[key as usize] = true,
                Action::Read(_) | Action::Refused(_) => {}
            }
        }
        for (index, &Operation { key, action, answer, .. }) in operations.iter().enumerate() {
            let (Action::Read(value) | Action::Swap(value, _)) = action else { continue };
            if answer.is_none() || !self.kept[index] {
                continue;
            }
            let is_initial = value == initial[key as usize];
            match makers.get(&(key, value)).map_or(&[][..], Vec::as_slice) {
                _ if is_joined[key as usize] => return Err(value),
                [] => {}
                &[maker] if !is_initial => {
                    self.sources[index] = Some(maker);
                    self.is_found[maker] = true;
                }
                _ => return Err(value),
            }
        }
        Ok(())
    }

    pub(super) fn linearizable(mut self) -> Vec<Item> {
        let extents = self.for_all();
        add_real_time_edges(&mut self.items, extents.into_iter());
        self.items
    }

    pub(super) fn sequential(mut self) -> Vec<Item> {
        self.for_all();
        self.add_program_order_edges(|_| true);
        self.items
    }

    /// Returns the clients with a completed read or compare-and-swap. At the weaker levels, each needs its
    /// own ordering.
    pub(super) fn readers(&self) -> BTreeSet<u16> {
        let kept = self.operations.iter().zip(self.kept).filter_map(|(it, kept)| kept.then_some(it));
        kept.filter(|it| it.action.looks() && it.answer.is_some()).map(|it| it.client).collect()
    }

    fn add(&mut self, item: Item) -> u32 {
        self.items.push(item);
        self.items.len() as u32 - 1
    }

    /// Adds operation `index` to the items to be ordered, and returns the new item's index. An operation
    /// outside the subset being checked may be left out of the ordering, and is not recorded in `indices`.
    fn add_operation(&mut self, index: usize, action: Option<Action>) -> u32 {
        let operation = &self.operations[index];
        let is_optional = !self.kept[index] || (operation.answer.is_none() && !self.is_found[index]);
        let item = self.add(Item {
            operations: vec![index],
            steps: action.map(|action| Step { key: operation.key, action }).into_iter().collect(),
            is_optional,
            rank: operation.answer.filter(|_| !is_optional).unwrap_or(u32::MAX),
            successors: Vec::new(),
        });
        self.indices[index] = self.kept[index].then_some(item);
        item
    }

    fn put_before(&mut self, earlier: Option<u32>, later: u32) {
        if let Some(earlier) = earlier {
            self.items[earlier as usize].successors.push(later);
        }
    }

    /// Returns whether the search must consider operation `index`. It must if the operation is in the subset
    /// being checked, or writes a key that this subset reads.
    fn counts(&self, index: usize) -> bool {
        let operation = &self.operations[index];
        self.kept[index] || (operation.action.writes() && self.is_looked_at[operation.key as usize])
    }

    fn for_all(&mut self) -> Vec<Extent> {
        let mut extents = Vec::new();
        for (index, operation) in self.operations.iter().enumerate() {
            if self.counts(index) {
                let item = self.add_operation(index, Some(operation.action));
                let answer = operation.answer.filter(|_| self.kept[index]);
                extents.push(Extent { first: item, last: item, call: operation.call, answer });
            }
        }
        extents
    }

    /// Adds program-order edges between each client's operations that satisfy `counts`.
    fn add_program_order_edges(&mut self, counts: impl Fn(&Operation) -> bool) {
        let mut last = BTreeMap::new();
        for (index, operation) in self.operations.iter().enumerate() {
            let Some(item) = self.indices[index].filter(|_| counts(operation)) else { continue };
            self.put_before(last.get(&operation.client).copied(), item);
            if operation.answer.is_some() {
                last.insert(operation.client, item);
            }
        }
    }

    /// Builds the constraints for one client's view, which consists of its own reads and all clients' writes.
    pub(super) fn for_client(&mut self, level: Level, client: u16) -> Vec<Item> {
        self.indices.fill(None);
        for (index, operation) in self.operations.iter().enumerate() {
            let is_own = operation.client == client && self.kept[index];
            let action = match operation.action {
                action if is_own => Some(action),
                Action::Swap(_, new) => Some(Action::Write(new)),
                action => Some(action).filter(|action| action.writes()),
            };
            if self.counts(index) && (action.is_some() || level == Level::Causal) {
                self.add_operation(index, action);
            }
        }
        let is_own_read = |it: &Operation| it.client == client && it.action.looks();
        match level {
            Level::Causal => {
                self.add_program_order_edges(|_| true);
                for (index, source) in self.sources.clone().into_iter().enumerate() {
                    let source = source.and_then(|source| self.indices[source]);
                    if let Some(reader) = self.indices[index] {
                        self.put_before(source, reader);
                    }
                }
            }
            Level::ReadYourWrites => self.add_read_your_writes_edges(client),
            Level::MonotonicWrites => {
                self.add_program_order_edges(is_own_read);
                self.add_program_order_edges(|it| it.action.writes());
            }
            Level::WritesFollowReads => {
                self.add_program_order_edges(is_own_read);
                self.add_writes_follow_reads_edges();
            }
            _ => self.add_program_order_edges(is_own_read),
        }
        std::mem::take(&mut self.items)
    }

    /// Adds the read-your-writes edges, from a client's writes to its later reads.
    fn add_read_your_writes_edges(&mut self, client: u16) {
        let mut written = None;
        for (index, operation) in self.operations.iter().enumerate() {
            let Some(item) = self.indices[index].filter(|_| operation.client == client) else { continue };
            if operation.action.looks() {
                self.put_before(written, item);
            }
            if operation.action.writes() && operation.answer.is_some() {
                let all = self.add(Item::default());
                self.put_before(written, all);
                self.put_before(Some(item), all);
                written = Some(all);
            }
        }
    }

    /// Adds the writes-follow-reads edges, from the writes that a client has observed to its own later
    /// writes.
    fn add_writes_follow_reads_edges(&mut self) {
        let (kept, mut read) = (self.kept, BTreeMap::new());
        for (index, operation) in self.operations.iter().enumerate().filter(|it| kept[it.0]) {
            let source = self.sources[index].and_then(|source| self.indices[source]);
            let before = read.get(&operation.client).copied();
            if source.is_some() {
                let all = self.add(Item::default());
                self.put_before(before, all);
                self.put_before(source, all);
                read.insert(operation.client, all);
            }
            let before = read.get(&operation.client).copied();
            if let Some(item) = self.indices[index].filter(|_| operation.action.writes()) {
                self.put_before(before, item);
            }
        }
    }
}
