//! A necessary condition of linearizability that needs no search: no read of a key is stale.
//!
//! A read is stale if another operation ran entirely after every write that the read could stem from, entirely before the
//! read, and left the key in a state that cannot lead to the value read.

use lightcone_engine::base::Sort;
use std::collections::BTreeMap;

use super::texts::Texts;
use super::{Action, Budget, History, Operation, Value};

/// Each read is compared with this many of the latest operations that ended before it.
const MAX_RECENT: usize = 8;

/// The work charged for each operation.
const OPERATION_COST: usize = 60;

/// The operations of one key, in the order of their calls.
pub(super) struct Register<'a> {
    pub(super) history: &'a History,
    pub(super) texts: &'a Texts,
    pub(super) initial: Value,
    pub(super) operations: &'a [Operation],
    /// An operation that is not kept counts as one without an answer.
    pub(super) kept: &'a [bool],
}

impl Register<'_> {
    fn answer(&self, place: usize) -> Option<u32> {
        self.operations[place].answer.filter(|_| self.kept[place])
    }

    /// A stale read with the operations that make it stale, or a read that no write explains.
    pub(super) fn stale_read(&self, budget: &mut Budget<'_>) -> Option<Vec<usize>> {
        let all = self.operations;
        budget.spend(all.len() * OPERATION_COST);
        let has_appends = all.iter().any(|it| matches!(it.action, Action::Append(_)));
        // For each value its writes, each with the latest answer up to it.
        let mut writes: BTreeMap<Value, Vec<(usize, u32)>> = BTreeMap::new();
        for (place, value) in all.iter().enumerate().filter_map(|(at, it)| Some((at, it.action.stored()?))) {
            let own = writes.entry(value).or_default();
            let latest = own.last().map_or(0, |&(_, latest)| latest);
            own.push((place, latest.max(self.answer(place).unwrap_or(u32::MAX))));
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

    /// Keeps the operations that were called last, one for each action, the latest first.
    fn remember(&self, recent: &mut Vec<usize>, ended: usize) {
        match recent.iter_mut().find(|it| self.operations[**it].action == self.operations[ended].action) {
            Some(same) => *same = ended.max(*same),
            None => recent.push(ended),
        }
        recent.order_by(|one, other| other.cmp(one));
        recent.truncate(MAX_RECENT);
    }
}
