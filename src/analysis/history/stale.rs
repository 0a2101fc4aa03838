//! Detects stale reads, which violate linearizability and can be found without a search.
//!
//! A read is stale if another operation ran entirely after every possible source of the read, entirely before
//! the read, and left the key in a state that cannot lead to the value read.

use lightcone_engine::base::Sort;
use std::collections::BTreeMap;

use super::texts::ValueHashes;
use super::{Action, Budget, History, Operation, Value};

/// The number of recently completed operations with which each read is compared.
const MAX_RECENT: usize = 8;

/// The work units charged per operation.
const OPERATION_COST: usize = 60;

/// The operations on one key, sorted by call time.
pub(super) struct Register<'a> {
    pub(super) history: &'a History,
    pub(super) texts: &'a ValueHashes,
    pub(super) initial: Value,
    pub(super) operations: &'a [Operation],
    /// Whether each operation is in the subset being checked. An excluded one is treated as unanswered.
    pub(super) kept: &'a [bool],
}

impl Register<'_> {
    fn answer(&self, index: usize) -> Option<u32> {
        self.operations[index].answer.filter(|_| self.kept[index])
    }

    /// Returns a stale read with the operations that make it stale, or a read that no write explains. Returns
    /// `None` if neither is found.
    pub(super) fn stale_read(&self, budget: &mut Budget<'_>) -> Option<Vec<usize>> {
        let all = self.operations;
        budget.spend(all.len() * OPERATION_COST);
        let has_appends = all.iter().any(|it| matches!(it.action, Action::Append(_)));
        // The writes of each value, each with the latest reply time among the writes up to it.
        let mut writes: BTreeMap<Value, Vec<(usize, u32)>> = BTreeMap::new();
        for (index, value) in all.iter().enumerate().filter_map(|(at, it)| Some((at, it.action.stored()?))) {
            let own = writes.entry(value).or_default();
            let latest = own.last().map_or(0, |&(_, latest)| latest);
            own.push((index, latest.max(self.answer(index).unwrap_or(u32::MAX))));
        }
        let mut answers: Vec<(u32, usize)> =
            (0..all.len()).filter_map(|it| Some((self.answer(it)?, it))).collect();
        answers.order();
        let mut answers = answers.into_iter().peekable();
        let mut recent: Vec<usize> = Vec::new();
        let leads_to = |held: Value, found: Value| {
            held == found || has_appends && self.texts.could_become(self.texts.content(held), found)
        };
        for (read, operation) in all.iter().enumerate() {
            while let Some((_, ended)) = answers.next_if(|&(answer, _)| answer < operation.call) {
                self.remember(&mut recent, ended);
            }
            let (Some(found), Some(answer)) = (operation.action.found(), self.answer(read)) else { continue };
            let values = if has_appends { writes.range(..) } else { writes.range(found..=found) };
            let scanned = writes.len() + self.history.text(found).len();
            if !budget.spend(if has_appends { scanned * MAX_RECENT } else { 0 }) {
                return None;
            }
            let sources = values.filter(|(value, _)| leads_to(**value, found));
            let sources = sources.map(|(_, own)| &own[..own.partition_point(|it| all[it.0].call <= answer)]);
            let latest = sources.clone().filter_map(|own| Some(own.last()?.1)).max();
            if latest.is_none() && !leads_to(self.initial, found) {
                return Some(vec![read]);
            }
            let excludes = |other: usize| match all[other].action {
                Action::Read(held) | Action::Write(held) | Action::Swap(_, held) => !leads_to(held, found),
                Action::Append(more) => !self.history.text(found).contains(self.history.text(more)),
                Action::Refused(_) => false,
            };
            let is_later = |other: usize| latest.is_none_or(|latest| latest < all[other].call);
            if let Some(&other) = recent.iter().find(|&&other| is_later(other) && excludes(other)) {
                return Some(sources.flatten().map(|it| it.0).chain([other, read]).collect());
            }
        }
        None
    }

    /// Adds the completed operation `ended` to `recent`, a short list sorted newest first. Of operations with
    /// equal actions, the list keeps only the one called last.
    fn remember(&self, recent: &mut Vec<usize>, ended: usize) {
        match recent.iter_mut().find(|it| self.operations[**it].action == self.operations[ended].action) {
            Some(same) => *same = ended.max(*same),
            None => recent.push(ended),
        }
        recent.order_by(|one, other| other.cmp(one));
        recent.truncate(MAX_RECENT);
    }
}
