//! Extracts the transactions that are relevant to a few operations, as a short history of their own.
//!
//! A transaction with no selected operation is optional, and matters only if a selected operation can observe
//! one of its writes. Dropping the rest preserves the verdict for every subset of the selected operations,
//! and makes the cost of a check independent of the history's length.

use std::collections::{BTreeMap, BTreeSet};

use super::solver::{BUILD_COST, Solver};
use super::{Action, Budget, ELEMENT_TERMINATOR, Operation, Value};

/// Returns the writes to `key` that could have produced the read results in `found`. A `None` result stands
/// for a failed compare-and-swap. Any value but the expected one explains that failure, so every write is
/// then a candidate.
fn visible_writes(
    whole: &Solver<'_>,
    key: u32,
    found: &BTreeSet<Option<Value>>,
    budget: &mut Budget<'_>,
) -> Vec<usize> {
    let action = |index: usize| whole.operations[index].action;
    let mut writes = whole.by_key[key as usize].clone();
    writes.retain(|&it| action(it).writes());
    if found.contains(&None) {
        return writes;
    }
    let elements = |value| whole.history.text(value).split_inclusive(ELEMENT_TERMINATOR);
    let appended = |index| match action(index) {
        Action::Append(more) if whole.history.text(more).ends_with(ELEMENT_TERMINATOR) => {
            elements(more).next()
        }
        _ => None,
    };
    if writes.iter().all(|&it| action(it).stored().is_some()) {
        writes.retain(|&it| found.contains(&action(it).stored()));
    } else if whole.initial == Value::NOTHING && writes.iter().all(|&it| appended(it).is_some()) {
        budget.spend(found.iter().flatten().map(|&it| whole.history.text(it).len()).sum());
        let seen: BTreeSet<&str> = found.iter().flatten().flat_map(|&it| elements(it)).collect();
        writes.retain(|&it| appended(it).is_some_and(|first| seen.contains(first)));
    }
    writes
}

pub(super) struct Excerpt {
    /// The indices of the excerpt's operations in the full history, in ascending order.
    indices: Vec<usize>,
    operations: Vec<Operation>,
    by_key: Vec<Vec<usize>>,
}

impl Excerpt {
    pub(super) fn of(whole: &Solver<'_>, some: &[usize], budget: &mut Budget<'_>) -> Self {
        let all = whole.operations;
        budget.spend(all.len() * BUILD_COST);
        let mut reads: BTreeMap<u32, BTreeSet<Option<Value>>> = BTreeMap::new();
        for operation in some.iter().map(|&it| all[it]).filter(|it| it.action.looks()) {
            reads.entry(operation.key).or_default().insert(operation.action.found());
        }
        let mut is_taken = vec![false; all.len()];
        some.iter().for_each(|&it| is_taken[it] = true);
        for (&key, found) in &reads {
            visible_writes(whole, key, found, budget).into_iter().for_each(|it| is_taken[it] = true);
        }
        let taken = all.iter().zip(&is_taken).filter(|(_, is_taken)| **is_taken);
        let transactions: BTreeSet<u32> = taken.filter_map(|(it, _)| it.transaction).collect();
        let belongs =
            |&it: &usize| is_taken[it] || all[it].transaction.is_some_and(|of| transactions.contains(&of));
        let indices: Vec<usize> = (0..all.len()).filter(belongs).collect();
        let (mut keys, mut operations, mut by_key) = (BTreeMap::new(), Vec::new(), Vec::new());
        for &index in &indices {
            let key = *keys.entry(all[index].key).or_insert(by_key.len());
            by_key.resize(keys.len(), Vec::new());
            by_key[key].push(operations.len());
            operations.push(Operation { key: key as u32, ..all[index] });
        }
        Self { indices, operations, by_key }
    }

    pub(super) fn solver<'a>(&'a self, whole: &Solver<'a>) -> Solver<'a> {
        Solver { operations: &self.operations, by_key: &self.by_key, ..*whole }
    }

    /// Converts operation indices from the full history to the excerpt.
    pub(super) fn in_excerpt(&self, some: &[usize]) -> Vec<usize> {
        some.iter().filter_map(|place| self.indices.binary_search(place).ok()).collect()
    }

    pub(super) fn in_history(&self, own: &[usize]) -> Vec<usize> {
        own.iter().map(|&it| self.indices[it]).collect()
    }
}
