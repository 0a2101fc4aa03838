//! The exercises that were solved in this browser.

use crate::kit::storage;

fn setting(id: &str) -> String {
    format!("solved-{id}")
}

/// Returns the ids of the exercises that have been solved in this browser.
pub fn stored() -> Vec<&'static str> {
    let ids = lightcone_exercises::TITLES.into_iter().map(|(id, _)| id);
    ids.filter(|id| storage::setting(&setting(id)).is_some()).collect()
}

/// Records in browser storage that exercise `id` is solved.
pub fn store(id: &str) {
    storage::set_setting(&setting(id), "yes");
}
