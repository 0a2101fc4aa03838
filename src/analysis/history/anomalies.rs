//! The kinds of transaction anomaly, and detectors for those that a single pass over the reads can find.
//!
//! Sources: H. Berenson and others, "A Critique of ANSI SQL Isolation Levels" (1995); A. Adya, "Weak
//! Consistency" (1999).

use std::collections::{BTreeMap, BTreeSet};

use lightcone_words::say;

use super::transactions::Transaction;
use super::{Action, Value};

/// A well-known kind of violation of an isolation level.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Anomaly {
    /// A transaction read a value that another had not committed.
    DirtyRead,
    /// A transaction read and then wrote a key, missing another write in between, or a list lost an append.
    LostUpdate,
    /// A transaction read a key twice and got different values.
    NonRepeatableRead,
    /// A transaction missed another's write, yet read or overwrote something that came after that write.
    ReadSkew,
    /// Transactions read from snapshots and wrote different keys, and no serial order gives that result.
    WriteSkew,
}

impl Anomaly {
    /// Returns the anomaly's name in exported verdicts.
    pub const fn id(self) -> &'static str {
        match self {
            Self::DirtyRead => "dirty-read",
            Self::LostUpdate => "lost-update",
            Self::NonRepeatableRead => "non-repeatable-read",
            Self::ReadSkew => "read-skew",
            Self::WriteSkew => "write-skew",
        }
    }

    /// Returns the anomaly's display name.
    pub const fn title(self) -> &'static str {
        match self {
            Self::DirtyRead => say!("isolation.dirty-read"),
            Self::LostUpdate => say!("isolation.lost-update"),
            Self::NonRepeatableRead => say!("isolation.non-repeatable-read"),
            Self::ReadSkew => say!("isolation.read-skew"),
            Self::WriteSkew => say!("isolation.write-skew"),
        }
    }
}

fn appended_keys(all: &[Transaction]) -> BTreeSet<u32> {
    let steps = all.iter().flat_map(|it| &it.steps);
    steps.filter(|(_, step)| matches!(step.action, Action::Append(_))).map(|(_, step)| step.key).collect()
}

/// Returns register reads that no commit order can explain, or `None` if there are none.
///
/// Either the value is not any transaction's final write, or transactions read from each other in a cycle.
/// Such reads violate every isolation level.
pub(super) fn uncommitted_reads(all: &[Transaction], initial: Value) -> Option<Vec<usize>> {
    let lists = appended_keys(all);
    let finals = |it: &Transaction| -> BTreeMap<u32, Value> {
        it.steps.iter().filter_map(|(_, step)| Some((step.key, step.action.stored()?))).collect()
    };
    // The reads that are waiting for each value to be committed, as `(transaction, operation)` indices.
    let mut waiting: BTreeMap<(u32, Value), Vec<(usize, usize)>> = BTreeMap::new();
    let mut missing = vec![0_usize; all.len()];
    for (nth, transaction) in all.iter().enumerate().filter(|(_, it)| it.answer.is_some()) {
        for (place, step) in transaction.external().filter(|(_, step)| !lists.contains(&step.key)) {
            if let Some(value) = step.action.found().filter(|&value| value != initial) {
                waiting.entry((step.key, value)).or_default().push((nth, place));
                missing[nth] += 1;
            }
        }
    }
    let mut ready: Vec<usize> = (0..all.len()).filter(|&nth| missing[nth] == 0).collect();
    while let Some(committed) = ready.pop() {
        for (reader, _) in finals(&all[committed]).into_iter().filter_map(|it| waiting.remove(&it)).flatten()
        {
            missing[reader] -= 1;
            if missing[reader] == 0 {
                ready.push(reader);
            }
        }
    }
    if waiting.is_empty() {
        return None;
    }
    let written: BTreeSet<(u32, Value)> = all.iter().flat_map(finals).collect();
    Some(match waiting.iter().find(|(value, _)| !written.contains(value)) {
        Some((_, reads)) => vec![reads[0].1],
        None => waiting.into_values().flatten().map(|(_, place)| place).collect(),
    })
}

/// Finds two transactions that read the same version of a key and both wrote that key, and returns their
/// reads. This violates snapshot isolation.
pub(super) fn lost_update(all: &[Transaction], initial: Value) -> Option<Vec<usize>> {
    let lists = appended_keys(all);
    let mut writes: BTreeMap<(u32, Value), u32> = BTreeMap::new();
    // The keys whose lists can return to an earlier value.
    let mut overwritten = BTreeSet::new();
    for (_, step) in all.iter().flat_map(|it| &it.steps) {
        if let Some(value) = step.action.stored() {
            *writes.entry((step.key, value)).or_default() += 1;
        }
        if step.action.stored().is_some() || step.action == Action::Append(Value::NOTHING) {
            overwritten.insert(step.key);
        }
    }
    let is_one_version = |key: u32, value: Value| match lists.contains(&key) {
        true => !overwritten.contains(&key),
        false => writes.get(&(key, value)).copied().unwrap_or(0) + u32::from(value == initial) <= 1,
    };
    let mut updaters: BTreeMap<(u32, Value), (usize, usize)> = BTreeMap::new();
    for (nth, transaction) in all.iter().enumerate().filter(|(_, it)| it.answer.is_some()) {
        let written = transaction.written_keys();
        for (place, step) in transaction.external().filter(|(_, step)| written.contains(&step.key)) {
            let Some(value) = step.action.found().filter(|&value| is_one_version(step.key, value)) else {
                continue;
            };
            let (other, read) = *updaters.entry((step.key, value)).or_insert((nth, place));
            if other != nth {
                return Some(vec![read, place]);
            }
        }
    }
    None
}
