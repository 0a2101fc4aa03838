//! The scenes whose code is there: all, but in the release page.
//!
//! That page is split into chunks, and a reference to the catalogue would put every scene into the chunk that has it. So with
//! the feature `split` a scene is found only after a chunk has provided it.

use std::cell::RefCell;

use super::extras::Entry;
use super::{CATALOGUE, crossed_letters, sandbox, shop};

/// What the playground runs.
pub static OF_PLAYGROUND: &[&Entry] = &[&shop::ENTRY];

/// What the built-in puzzles run, and the default scene of their files.
pub static OF_PUZZLES: &[&Entry] = &[&sandbox::ENTRY, &crossed_letters::ENTRY];

thread_local! {
    static PROVIDED: RefCell<Vec<&'static [&'static Entry]>> = const { RefCell::new(Vec::new()) };
}

/// Lets these scenes be found.
pub fn provide(entries: &'static [&'static Entry]) {
    PROVIDED.with_borrow_mut(|all| {
        if !all.iter().any(|known| std::ptr::eq(*known, entries)) {
            all.push(entries);
        }
    });
}

pub(super) fn entry(id: &str) -> Option<&'static Entry> {
    let find = |entries: &[&'static Entry]| entries.iter().copied().find(|entry| entry.scene.id == id);
    if cfg!(feature = "split") {
        PROVIDED.with_borrow(|all| all.iter().copied().find_map(find))
    } else {
        find(CATALOGUE)
    }
}
