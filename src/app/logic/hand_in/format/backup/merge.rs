//! Restores a backup by merging it with the work already in the browser.

use std::collections::BTreeSet;

use super::draft::Draft;
use super::{Backup, Store, free_key, policy};
use crate::logic::screens::practice::exam::{Exam, Sitting};
use crate::logic::storage::keys::MergePolicy;

/// The suffix appended to a puzzle's storage key to form the key of its moves.
const MOVES: &str = "/moves";

impl Backup {
    /// Merges the backup into the browser's storage. `now` is in milliseconds since the Unix epoch.
    pub fn restore(&self, store: &mut dyn Store, now: u64) {
        let own = Self::collect(store);
        let mut contents: BTreeSet<String> = own.drafts().map(|(_, draft)| draft.content()).collect();
        for (key, draft) in self.drafts() {
            if contents.insert(draft.content()) {
                add_draft(store, key, Draft { at: draft.at.min(now), ..draft });
            }
        }
        for (key, theirs) in &self.items {
            let known = own.get(key);
            let merged = match policy(key) {
                Some(MergePolicy::Single) => known.is_empty().then(|| theirs.clone()),
                Some(MergePolicy::Words) => Some(united(known, theirs, |word| word)),
                Some(MergePolicy::Tries) => {
                    Some(united(known, theirs, |it| it.trim_start_matches(['+', '-'])))
                }
                Some(MergePolicy::Win) => self.has_better_win(&own, key).then(|| theirs.clone()),
                Some(MergePolicy::Moves) => {
                    self.has_better_win(&own, key.trim_end_matches(MOVES)).then(|| theirs.clone())
                }
                Some(MergePolicy::Sitting) => sitting(key, known, theirs),
                Some(MergePolicy::Draft | MergePolicy::Graded | MergePolicy::LeftOut) | None => None,
            };
            if let Some(merged) = merged.filter(|merged| merged != known) {
                store.set(key, &merged);
            }
        }
    }

    /// Returns a sort key for the stored solution of `puzzle`, or `None` if there is none. The key is
    /// `(used a hint, number of moves, move list is missing)`, so lower is better.
    fn rank(&self, puzzle: &str) -> Option<(bool, usize, bool)> {
        let win = self.get(puzzle);
        let unhelped = win.trim_end_matches("+hint");
        Some((unhelped != win, unhelped.parse().ok()?, self.get(&[puzzle, MOVES].concat()).is_empty()))
    }

    fn has_better_win(&self, other: &Self, puzzle: &str) -> bool {
        self.rank(puzzle).is_some_and(|rank| other.rank(puzzle).is_none_or(|other| rank < other))
    }
}

/// Stores a draft under an unused key, since both browsers may have changed the draft under `key`.
fn add_draft(store: &mut dyn Store, key: &str, draft: Draft<'_>) {
    let free = free_key(store, key);
    let attempt = if draft.lesson().is_some() { store.attempt() } else { String::new() };
    store.set(&free, &Draft { editor: &(attempt + draft.editor), ..draft }.write());
}

/// Merges two whitespace-separated lists without duplicates. `subject` extracts the key by which words are
/// compared. The first word with each key is kept, so `own` takes precedence.
fn united(own: &str, theirs: &str, subject: fn(&str) -> &str) -> String {
    let mut known = BTreeSet::new();
    let words = own.split_whitespace().chain(theirs.split_whitespace());
    Vec::from_iter(words.filter(|word| known.insert(subject(word)))).join(" ")
}

fn sitting(key: &str, own: &str, theirs: &str) -> Option<String> {
    let exam = Exam::parse(key.split_once('-')?.1).ok()?;
    let mut sitting = Sitting::read(own, &exam);
    sitting.merge(&Sitting::read(theirs, &exam));
    Some(sitting.write())
}
