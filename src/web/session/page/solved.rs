//! The exercises that were solved in this browser.

use crate::kit::storage;

fn setting(id: &str) -> String {
    format!("solved-{id}")
}

/// Their ids.
pub fn stored() -> Vec<&'static str> {
    let ids = lightcone_exercises::TITLES.into_iter().map(|(id, _)| id);
    ids.filter(|id| storage::setting(&setting(id)).is_some()).collect()
}

/// Stores an exercise as solved.
pub fn store(id: &str) {
    storage::set_setting(&setting(id), "yes");
}
