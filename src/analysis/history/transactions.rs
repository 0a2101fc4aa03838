//! Translates transactions into search items. The items of one transaction depend on the isolation level:
//!
//! - Serializable: a single item.
//! - Snapshot isolation: a start, which reads the keys that the transaction does not write and locks
//!   those that it does, and a commit with the remaining steps.
//! - Read committed: one item for each read of a key that the transaction has not yet written, and a
//!   commit with the remaining steps.
//!
//! A lock is modelled as an extra key. It keeps two writers of a key from overlapping, so at commit time the
//! keys that a transaction writes still have their snapshot values.
//!
//! Sources: H. Berenson and others, "A Critique of ANSI SQL Isolation Levels" (1995); N. Crooks and others,
//! "Seeing is Believing" (2017), for the state-based definitions; R. Biswas and C. Enea, "On the Complexity
//! of Checking Transactional Consistency" (2019), for the split into start and commit.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_engine::base::Sort;

use super::constraints::{Extent, Item, Step, add_real_time_edges};
use super::{Action, Level, Operation, Value};

/// A transaction, or a single operation outside any transaction.
#[derive(Clone, Debug)]
pub(super) struct Transaction {
    /// The indices of all the transaction's operations.
    pub(super) operations: Vec<usize>,
    /// The accesses to check, as `(operation index, step)`. Reads outside the subset being checked are
    /// omitted.
    pub(super) steps: Vec<(usize, Step)>,
    pub(super) client: u16,
    pub(super) call: u32,
    /// The time of the transaction's last reply, or `None` if the transaction need not have taken effect.
    /// That is the case if a reply is missing, or if none of its operations is being checked.
    pub(super) answer: Option<u32>,
    is_kept: bool,
    /// Whether the transaction is exempt from all [`Precedence`] constraints.
    pub(super) is_exempt: bool,
}

/// A rule for which pairs of transactions must stay in their original order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Precedence {
    /// A transaction that ended before another began must precede it.
    RealTime,
    /// The transactions of each client must stay in order.
    Session,
    /// Transactions that write the same key must stay in real-time order.
    Writers,
    None,
}

/// Groups operations into transactions. `kept` flags the operations being checked. Returns only the
/// transactions that contain such an operation, or write a key that such an operation reads.
pub(super) fn group(operations: &[Operation], kept: &[bool]) -> Vec<Transaction> {
    let looks = operations.iter().zip(kept).filter(|(it, kept)| **kept && it.action.looks());
    let read_keys: BTreeSet<u32> = looks.map(|(it, _)| it.key).collect();
    let mut groups: BTreeMap<(Option<u32>, usize), Vec<usize>> = BTreeMap::new();
    for (index, operation) in operations.iter().enumerate() {
        let alone = if operation.transaction.is_some() { 0 } else { index };
        groups.entry((operation.transaction, alone)).or_default().push(index);
    }
    let step = |&index: &usize| {
        let action = match operations[index].action {
            action if kept[index] => action,
            Action::Swap(_, new) => Action::Write(new),
            action if action.writes() => action,
            _ => return None,
        };
        Some((index, Step { key: operations[index].key, action }))
    };
    let transaction = |places: Vec<usize>| {
        let is_kept = places.iter().any(|&it| kept[it]);
        let answer = places.iter().try_fold(0, |latest, &it| Some(operations[it].answer?.max(latest)));
        let Operation { client, call, .. } = operations[places[0]];
        let steps = places.iter().filter_map(step).collect();
        let answer = answer.filter(|_| is_kept);
        Transaction { operations: places, steps, client, call, answer, is_kept, is_exempt: !is_kept }
    };
    let matters =
        |it: &Transaction| it.is_kept || it.steps.iter().any(|(_, step)| read_keys.contains(&step.key));
    groups.into_values().map(transaction).filter(matters).collect()
}

impl Transaction {
    pub(super) fn written_keys(&self) -> BTreeSet<u32> {
        self.steps.iter().filter(|(_, step)| step.action.writes()).map(|(_, step)| step.key).collect()
    }

    /// Iterates over the accesses that see other transactions' values rather than this transaction's own. For
    /// each key, these are the accesses up to and including the first write.
    pub(super) fn external(&self) -> impl Iterator<Item = (usize, Step)> {
        let mut written = BTreeSet::new();
        self.steps.iter().copied().filter(move |(_, step)| match step.action.writes() {
            true => written.insert(step.key),
            false => !written.contains(&step.key),
        })
    }

    fn item(&self, steps: &[(usize, Step)]) -> Item {
        Item {
            operations: steps.iter().map(|it| it.0).collect(),
            steps: steps.iter().map(|it| it.1).collect(),
            is_optional: self.answer.is_none(),
            rank: self.answer.unwrap_or(u32::MAX),
            successors: Vec::new(),
        }
    }

    /// Splits the transaction's accesses into `[early reads, rest]`. Early reads are those that the isolation
    /// `level` allows to take effect before the commit.
    fn split(&self, level: Level) -> [Vec<(usize, Step)>; 2] {
        let written = self.written_keys();
        let early: BTreeSet<usize> = match level {
            Level::ReadCommitted => {
                self.external().filter(|it| !it.1.action.writes()).map(|it| it.0).collect()
            }
            _ => self.steps.iter().filter(|it| !written.contains(&it.1.key)).map(|it| it.0).collect(),
        };
        let (mut reads, rest): (Vec<_>, Vec<_>) = self.steps.iter().partition(|it| early.contains(&it.0));
        // The reads of a transaction with an unknown outcome constrain nothing, so it becomes a single
        // optional item.
        if self.answer.is_none() {
            reads.clear();
        }
        [reads, rest].map(|steps| steps.into_iter().copied().collect())
    }
}

/// Converts transactions into the items that the search must order to check an isolation level. Locks are
/// modelled as extra keys: key `keys + k` holds `locked` while key `k` is locked, and is empty otherwise.
pub(super) fn items(
    all: &[Transaction],
    level: Level,
    order: Precedence,
    keys: u32,
    locked: Value,
) -> Vec<Item> {
    let (mut items, mut extents) = (Vec::new(), Vec::new());
    for transaction in all {
        let first = items.len() as u32;
        let locks =
            |action| transaction.written_keys().into_iter().map(move |key| Step { key: keys + key, action });
        match level {
            Level::SnapshotIsolation => {
                let [reads, rest] = transaction.split(level);
                let (mut start, mut commit) = (transaction.item(&reads), transaction.item(&rest));
                if rest.is_empty() {
                    items.push(start);
                } else if reads.is_empty() {
                    commit.steps.extend(locks(Action::Read(Value::NOTHING)));
                    items.push(commit);
                } else {
                    start.steps.extend(locks(Action::Swap(Value::NOTHING, locked)));
                    commit.steps.extend(locks(Action::Write(Value::NOTHING)));
                    items.extend([Item { successors: vec![first + 1], ..start }, commit]);
                }
            }
            Level::ReadCommitted => {
                let [reads, rest] = transaction.split(level);
                let commit = first + 1 + reads.len() as u32;
                if !reads.is_empty() {
                    items.push(Item { successors: (first + 1..commit).collect(), ..Item::default() });
                }
                items.extend(
                    reads.iter().map(|&read| Item { successors: vec![commit], ..transaction.item(&[read]) }),
                );
                items.push(transaction.item(&rest));
            }
            _ => items.push(Item {
                operations: transaction.operations.clone(),
                ..transaction.item(&transaction.steps)
            }),
        }
        if !transaction.is_exempt {
            let (last, call, answer) = (items.len() as u32 - 1, transaction.call, transaction.answer);
            extents.push((Extent { first, last, call, answer }, transaction));
        }
    }
    extents.order_by_key(|(extent, _)| extent.call);
    match order {
        Precedence::RealTime => {
            add_real_time_edges(&mut items, extents.into_iter().map(|(extent, _)| extent));
        }
        Precedence::Session => {
            let mut latest: BTreeMap<u16, u32> = BTreeMap::new();
            for (extent, &Transaction { client, .. }) in extents {
                if let Some(&before) = latest.get(&client) {
                    items[before as usize].successors.push(extent.first);
                }
                if extent.answer.is_some() {
                    latest.insert(client, extent.last);
                }
            }
        }
        Precedence::Writers => {
            let mut of_key: BTreeMap<u32, Vec<Extent>> = BTreeMap::new();
            for (extent, transaction) in extents {
                transaction
                    .written_keys()
                    .into_iter()
                    .for_each(|key| of_key.entry(key).or_default().push(extent));
            }
            of_key.into_values().for_each(|writers| add_real_time_edges(&mut items, writers.into_iter()));
        }
        Precedence::None => {}
    }
    items
}
