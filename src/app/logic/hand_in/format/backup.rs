//! The ungraded work in a backup file: puzzle progress, dares, practice, exams, figures and programs.
//!
//! The backup holds the key-value pairs of the browser's storage. `storage_keys` says which are included. A file for
//! the teacher has only [the results that a grader reads](Backup::of_results).

mod code;
mod draft;
mod merge;
mod text;

use std::collections::{BTreeMap, BTreeSet};

use lightcone_analysis::practice::Kind;
use lightcone_course::lesson::syllabus::single_puzzles::SinglePuzzle;

pub use self::code::RestoredCode;
use self::draft::{DRAW, Draft};
use crate::logic::hand_in::{HandIn, MAX_BYTES};
use crate::logic::screens::puzzle::marks;
use crate::logic::storage::keys as storage_keys;
use crate::logic::storage::keys::{EARLIER_FIGURE, Key, MergePolicy, TABLE};

/// The file name suffix of a backup.
pub const EXTENSION: &str = ".backup.txt";

/// Access to the browser's key-value storage. Keys omit the `lightcone-` prefix.
pub trait Store {
    /// Returns the keys that start with `prefix`, with the prefix removed.
    fn names(&self, prefix: &str) -> Vec<String>;
    /// Returns the value stored under `key`.
    fn get(&self, key: &str) -> Option<String>;
    /// Stores a value.
    fn set(&mut self, key: &str, value: &str);
    /// Returns the prefix that ties stored programs to the learner's current attempt in a learning management
    /// system. Empty unless the app runs as a SCORM package.
    fn attempt(&self) -> String;
}

/// A backup of a learner's ungraded work, as key-value pairs from the browser's storage.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Backup {
    items: BTreeMap<String, String>,
    /// Whether some of the file's items could not be read, because they are damaged or from a newer release.
    pub is_partial: bool,
}

impl Backup {
    /// Collects the learner's ungraded work from the browser's storage.
    pub fn collect(store: &dyn Store) -> Self {
        let (mut items, attempt) = (BTreeMap::new(), store.attempt());
        let prefixes = TABLE.iter().filter(|row| row.merge.is_backed_up()).map(|row| row.prefix());
        let keys = prefixes
            .flat_map(|start| store.names(start).into_iter().map(move |rest| [start, &rest].concat()));
        for key in keys {
            let Some(value) = store.get(&key).filter(|value| !value.trim().is_empty()) else { continue };
            items.extend(match policy(&key) {
                _ if key == EARLIER_FIGURE.name() => Some((
                    free_key(store, &(key + "-0")),
                    Draft { at: 0, editor: DRAW, text: &value }.write(),
                )),
                Some(MergePolicy::Draft) => Draft::read(&value).map(|draft| {
                    let editor = draft.editor.trim_prefix(&attempt);
                    (key, Draft { editor, ..draft }.write())
                }),
                Some(_) => Some((key, value)),
                None => None,
            });
        }
        Self { items, is_partial: false }
    }

    /// Collects only the results of puzzles, practice problems and the Lab, which may hold older evidence for the
    /// module's tasks.
    pub fn of_results(stored: marks::Stored<'_>) -> Self {
        let mut keys = vec![storage_keys::RESCUES.clone()];
        keys.extend(Kind::ALL.map(|kind| storage_keys::PRACTISED.of(kind.id())));
        for id in SinglePuzzle::all().map(|single| single.puzzle) {
            keys.extend([storage_keys::PUZZLE_WIN.of(id), storage_keys::PUZZLE_MOVES.of(id)]);
        }
        let mut backup = Self::default();
        backup.items.extend(keys.iter().filter_map(|key| Some((key.name(), stored(key)?))));
        backup.items.retain(|_, value| !value.trim().is_empty());
        backup
    }

    pub(crate) fn get(&self, key: &str) -> &str {
        self.items.get(key).map_or("", String::as_str)
    }

    fn drafts(&self) -> impl Iterator<Item = (&str, Draft<'_>)> {
        self.items.iter().filter_map(|(key, value)| Some((key.as_str(), draft(key, value)?)))
    }
}

/// Returns the merge policy of the key `name`, or `None` if the key is not part of the backup.
fn policy(name: &str) -> Option<MergePolicy> {
    Some(Key::parse(name)?.row.merge).filter(|merge| merge.is_backed_up())
}

/// Returns `key` if it is unused, or else `key` with a numeric suffix that makes it unique.
fn free_key(store: &dyn Store, key: &str) -> String {
    let mut keys = (0_u32..).map(|nth| if nth == 0 { key.to_owned() } else { format!("{key}-{nth}") });
    keys.find(|key| store.get(key).is_none()).unwrap_or_default()
}

fn draft<'t>(key: &str, value: &'t str) -> Option<Draft<'t>> {
    Draft::read(value).filter(|_| policy(key) == Some(MergePolicy::Draft))
}

impl HandIn {
    /// Trims the backup so that the hand-in file stays within its size limit. Duplicate drafts are always
    /// removed. If space runs out, the oldest programs and figures go first. Returns the number of items that
    /// did not fit.
    pub fn fit_backup(&mut self) -> usize {
        let all = std::mem::take(&mut self.backup.items);
        let mut room = MAX_BYTES.saturating_sub(self.write().len() + text::FRAME);
        let of_challenge = |it: &crate::logic::hand_in::Draft| {
            Draft { at: it.at, editor: &[&it.lesson, "/", &it.step].concat(), text: &it.text }.content()
        };
        let mut contents: BTreeSet<String> = self.drafts.iter().map(of_challenge).collect();
        let by_age = |(key, value): (&String, &String)| {
            (format!("{:020} {key}", draft(key, value).map_or(u64::MAX, |it| it.at)), key.clone())
        };
        let mut left_out = 0;
        for key in all.iter().map(by_age).collect::<BTreeMap<_, _>>().into_values().rev() {
            let value = &all[&key];
            if draft(&key, value).is_some_and(|draft| !contents.insert(draft.content())) {
                continue;
            }
            match room.checked_sub(text::item(&key, value).len()) {
                Some(rest) => {
                    room = rest;
                    self.backup.items.insert(key, value.clone());
                }
                None => left_out += 1,
            }
        }
        left_out
    }
}
