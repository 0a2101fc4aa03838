//! Places the operations of a history without times, so that no read is drawn before its write.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_formats::textbook::Operation;

use super::edn::Edn;

/// Returns a column for each operation, given with its process and its value. An operation follows the previous
/// one of its process, and a read follows a write of its value. The order of the processes has no effect.
pub(super) fn columns(all: &[(&str, &Operation<'_>, Edn)]) -> Vec<usize> {
    let entry = |at: usize| (all[at].1.key, &all[at].2);
    let mut unplaced = BTreeSet::from_iter((0..all.len()).filter(|&at| all[at].1.is_write).map(entry));
    // Such a read may have found the initial value.
    unplaced.retain(|(_, value)| !value.is_nil());

    let (mut next, mut firsts) = (vec![None; all.len()], BTreeMap::new());
    for (at, (process, ..)) in all.iter().enumerate().rev() {
        next[at] = firsts.insert(*process, at);
    }

    let mut columns = vec![0; all.len()];
    let mut ready = Vec::from_iter(firsts.into_values());
    let mut waiting: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for column in 0.. {
        for read in ready.extract_if(.., |at| !all[*at].1.is_write && unplaced.contains(&entry(*at))) {
            waiting.entry(entry(read)).or_default().push(read);
        }
        if ready.is_empty() {
            // Any remaining reads wait for writes that follow them, so no order is possible.
            ready = std::mem::take(&mut waiting).into_values().flatten().collect();
        }
        if ready.is_empty() {
            break;
        }
        for at in std::mem::take(&mut ready) {
            columns[at] = column;
            ready.extend(next[at]);
            if all[at].1.is_write && unplaced.remove(&entry(at)) {
                ready.extend(waiting.remove(&entry(at)).into_iter().flatten());
            }
        }
    }
    columns
}
