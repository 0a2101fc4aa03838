//! Finds the algorithm of a Lab task among the texts that have reached the page. The task's ID decides which one fits.

use std::cell::RefCell;

use lightcone_app::storage_keys::TASK_TEXT;
use lightcone_app::task_link;
use lightcone_words::fnv;

use super::{lent, made};
use crate::kit::storage;

thread_local! {
    /// The packed texts of the links that have been opened or pasted in this tab.
    static LINKED: RefCell<Vec<String>> = RefCell::default();
}

/// Remembers the `packed` texts of a link.
pub(crate) fn note(packed: Vec<String>) {
    LINKED.with_borrow_mut(|all| {
        for text in packed {
            if !all.contains(&text) {
                all.push(text);
            }
        }
    });
}

/// Stores a `packed` text, since the address drops it.
pub(crate) fn keep(packed: &str) {
    storage::set_setting(&TASK_TEXT.of(&fnv::hash32(packed.as_bytes()).to_string()), packed);
}

/// Returns the packed text of the task `id`, if it needs one and the page has it.
pub(crate) async fn find(id: &str) -> Option<String> {
    if !task_link::needs_text(id) {
        return None;
    }
    let listed = [super::list().await.texts(), lent::get().list.unwrap_or_default().texts()].concat();
    let stored =
        storage::names(&TASK_TEXT).iter().filter_map(|name| storage::setting(&TASK_TEXT.of(name))).collect();
    task_link::own_text(id, &[stored, listed].concat()).or_else(|| {
        let passing = [LINKED.with_borrow(Clone::clone), made::draft().texts()].concat();
        task_link::own_text(id, &passing).inspect(|packed| keep(packed))
    })
}
