//! The registry of scenes whose code is loaded. Outside the release page, this is all of them.
//!
//! The release page is split into WebAssembly chunks, and any chunk that referenced the catalogue would
//! contain every scene. With the feature `split`, a scene can therefore be found only after a chunk has
//! registered it.

use std::cell::RefCell;

use super::catalogue::{
    answer_first, audit, crossed_letters, failover, ghost, in_doubt, raft, switches, thruster, two_questions,
};
use super::extras::Entry;
use super::{CATALOGUE, UNLISTED, classic, debris, drawing, sandbox, shop};

/// The scenes that the playground needs.
pub static OF_PLAYGROUND: &[&Entry] = &[&shop::ENTRY];

/// The scenes that the built-in puzzles need: the sandbox, and the default scene of their lesson files.
pub static OF_PUZZLES: &[&Entry] = &[&sandbox::WITHOUT_NARRATION, &crossed_letters::ENTRY];

/// The scenes that the Lab can show before the lessons have loaded: those behind its gallery's cards, and the
/// default scene.
pub static OF_GALLERY: &[&Entry] = &[
    &crossed_letters::ENTRY,
    &drawing::ENTRY,
    &debris::ENTRY,
    &switches::ENTRY,
    &thruster::ENTRY,
    &failover::ENTRY,
    &answer_first::ENTRY,
    &audit::ENTRY,
    &ghost::ENTRY,
    &two_questions::ENTRY,
    &in_doubt::ENTRY,
    &raft::ENTRY,
    &classic::NTP,
    &classic::GOSSIP,
    &classic::CRDT,
    &classic::PAXOS,
    &sandbox::ENTRY,
];

thread_local! {
    static PROVIDED: RefCell<Vec<&'static [&'static Entry]>> = const { RefCell::new(Vec::new()) };
}

/// Registers scenes so that they can be looked up by ID.
pub fn provide(entries: &'static [&'static Entry]) {
    PROVIDED.with_borrow_mut(|all| {
        all.retain(|known| !std::ptr::eq(*known, entries));
        all.insert(0, entries);
    });
}

/// Registers scenes that lack some of their features. They are found only until [`provide`] has registered them.
pub fn provide_fallbacks(entries: &'static [&'static Entry]) {
    PROVIDED.with_borrow_mut(|all| all.push(entries));
}

fn find_in(entries: &[&'static Entry], id: &str) -> Option<&'static Entry> {
    entries.iter().copied().find(|entry| entry.scene.id == id)
}

fn provided(id: &str) -> Option<&'static Entry> {
    PROVIDED.with_borrow(|all| all.iter().find_map(|entries| find_in(entries, id)))
}

pub(super) fn entry(id: &str) -> Option<&'static Entry> {
    if cfg!(feature = "split") {
        provided(id)
    } else {
        find_in(CATALOGUE, id).or_else(|| find_in(UNLISTED, id))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocols;

    #[test]
    fn every_protocol_runs_on_a_scene_that_loads_with_the_lab() {
        for heading in protocols::headings() {
            let scene = protocols::load(heading.id).expect("a protocol").run.spec.scene.id;
            assert!(find_in(OF_GALLERY, scene).is_some(), "{} needs {scene} in OF_GALLERY", heading.id);
        }
    }

    #[test]
    fn complete_entry_hides_its_fallback_whichever_loads_first() {
        let is_complete = || provided(sandbox::SCENE.id).map(|entry| std::ptr::eq(entry, &sandbox::ENTRY));
        provide_fallbacks(OF_PUZZLES);
        assert_eq!(is_complete(), Some(false));
        provide(OF_GALLERY);
        assert_eq!(is_complete(), Some(true));
        provide_fallbacks(OF_PUZZLES);
        assert_eq!(is_complete(), Some(true));
    }
}
