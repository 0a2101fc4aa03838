//! Shrinks a consistency violation to a few operations (a *witness*) by delta debugging.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_engine::base::Sort;

use super::excerpt::Excerpt;
use super::search::MAX_STEPS;
use super::solver::{MAX_SMALL, Solver};
use super::{Budget, Level};
use crate::ddmin::ddmin_while;

/// The minimum number of search steps allowed for testing each candidate while a counterexample is shrunk.
const MIN_SHRINK_STEPS: usize = 5_000;

/// A small set of operations that proves that a consistency level is violated. The proof holds even if every
/// other write is treated as having received no reply.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Witness {
    /// The indices of the operations, in ascending order. Includes all writes of their transactions.
    pub operations: Vec<usize>,
    /// Whether the counterexample was fully shrunk before the budget ran out. If so, removing any one
    /// operation leaves no violation that a short search can find.
    pub is_minimal: bool,
}

impl Solver<'_> {
    pub(super) fn mask(&self, some: &[usize]) -> Vec<bool> {
        let mut kept = vec![false; self.operations.len()];
        some.iter().for_each(|&operation| kept[operation] = true);
        kept
    }

    /// Returns whether a short search proves that the operations in `some` violate `level`, or `None` if the
    /// budget is spent.
    pub(super) fn refutes(&self, level: Level, some: &[usize], budget: &mut Budget<'_>) -> Option<bool> {
        // Stay below `MAX_STEPS`, which would enable the extra attempts to find a valid ordering.
        let steps = (4 * some.len()).clamp(MIN_SHRINK_STEPS, MAX_STEPS - 1);
        if budget.is_spent() {
            return None;
        }
        if Level::ISOLATION.contains(&level) {
            let excerpt = Excerpt::of(self, some, budget);
            let solver = excerpt.solver(self);
            return Some(
                solver.judge(level, &solver.mask(&excerpt.in_excerpt(some)), steps, budget).is_broken(),
            );
        }
        Some(self.judge(level, &self.mask(some), steps, budget).is_broken())
    }

    /// Computes a small set of operations that violates `level`. There are two possible starting points,
    /// either of which may be empty: `suspects` is known to violate the level, while `hint` is only a guess.
    pub(super) fn shrink(
        &self,
        level: Level,
        suspects: &[usize],
        hint: Vec<usize>,
        budget: &mut Budget<'_>,
    ) -> Witness {
        let is_small = self.operations.len() <= MAX_SMALL;
        let is_isolation = Level::ISOLATION.contains(&level);
        let mut all = match suspects {
            _ if !hint.is_empty() && self.refutes(level, &hint, budget) == Some(true) => hint,
            [_, ..] if !is_small || is_isolation => suspects.iter().rev().copied().collect(),
            _ => (0..self.operations.len()).rev().collect(),
        };
        if level == Level::Linearizable {
            all = budget.share(2, |budget| self.first_failure(all, is_small, budget));
        }
        let operations = if is_isolation {
            let excerpt = Excerpt::of(self, &all, budget);
            excerpt.in_history(&excerpt.solver(self).minimal(level, excerpt.in_excerpt(&all), budget))
        } else {
            self.minimal(level, all, budget)
        };
        Witness { operations, is_minimal: !budget.is_spent() }
    }

    /// Shrinks `all` to a few operations that still violate `level`, in ascending order.
    fn minimal(&self, level: Level, all: Vec<usize>, budget: &mut Budget<'_>) -> Vec<usize> {
        // Remove reads first, starting with the latest: a contradiction among writes is easier to understand.
        let (writes, reads): (Vec<usize>, Vec<usize>) =
            all.into_iter().partition(|&it| self.operations[it].action.writes());
        let reads = ddmin_while(&reads, |some| self.refutes(level, &[some, &writes].concat(), budget));
        let writes = ddmin_while(&writes, |some| self.refutes(level, &[&reads, some].concat(), budget));
        let mut operations = [reads, writes].concat();
        if Level::ISOLATION.contains(&level) {
            let atomic = self.required_atomic_writes(&operations, level, budget);
            operations.extend(atomic);
            // A transaction's reads show no violation without its writes.
            let own: BTreeSet<u32> =
                operations.iter().filter_map(|&it| self.operations[it].transaction).collect();
            let writes = self.operations.iter().enumerate().filter(|(_, it)| it.action.writes());
            operations.extend(
                writes.filter(|(_, it)| it.transaction.is_some_and(|of| own.contains(&of))).map(|it| it.0),
            );
        }
        operations.order();
        operations.dedup();
        operations
    }

    /// Narrows down operations that are not linearizable. Keeps those on a single key, up to the first reply
    /// that no valid ordering explains. Returns them latest first.
    fn first_failure(&self, all: Vec<usize>, tries_keys: bool, budget: &mut Budget<'_>) -> Vec<usize> {
        let mut fails = |some: &[usize]| {
            budget.share(4, |budget| {
                self.judge(Level::Linearizable, &self.mask(some), MAX_STEPS, budget).is_broken()
            })
        };
        let mut keys = self.by_key.iter().filter(|_| tries_keys);
        let mut own = keys.find(|own| fails(own)).map_or(all, |own| own.iter().rev().copied().collect());
        own.order_by_key(|&it| self.operations[it].answer.unwrap_or(u32::MAX));
        let (mut right, mut wrong) = (0, own.len());
        while right + 1 < wrong {
            let middle = right.midpoint(wrong);
            *(if fails(&own[..middle]) { &mut wrong } else { &mut right }) = middle;
        }
        own[..wrong].iter().rev().copied().collect()
    }

    /// Finds the transactions outside the counterexample `witness` that must be atomic for it to violate
    /// `level`. Returns one write from each.
    fn required_atomic_writes(&self, witness: &[usize], level: Level, budget: &mut Budget<'_>) -> Vec<usize> {
        let own: BTreeSet<u32> = witness.iter().filter_map(|&it| self.operations[it].transaction).collect();
        let keys: BTreeSet<u32> = witness.iter().map(|&it| self.operations[it].key).collect();
        let mut others: BTreeMap<u32, Vec<usize>> = BTreeMap::new();
        for (index, operation) in self.operations.iter().enumerate().filter(|(_, it)| it.action.writes()) {
            if let Some(of) = operation.transaction.filter(|of| !own.contains(of)) {
                others.entry(of).or_default().push(index);
            }
        }
        others.retain(|_, writes| {
            writes.len() > 1 && writes.iter().any(|&it| keys.contains(&self.operations[it].key))
        });
        let mut operations = self.operations.to_vec();
        let needed = ddmin_while(&others.keys().copied().collect::<Vec<_>>(), |atomic| {
            others.values().flatten().for_each(|&it| operations[it].transaction = None);
            for of in atomic {
                others[of].iter().for_each(|&it| operations[it].transaction = Some(*of));
            }
            Solver { operations: &operations, ..*self }.refutes(level, witness, budget)
        });
        needed.into_iter().map(|of| others[&of][0]).collect()
    }
}
