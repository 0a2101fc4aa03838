//! Finds the scenes whose code has loaded. In the release page, any chunk that referred to the catalogue would contain
//! every scene.

use lightcone_engine::base::late::Missing;
use lightcone_engine::late;

use super::catalogue::{
    answer_first, audit, crossed_letters, failover, ghost, in_doubt, raft, switches, thruster, two_questions,
};
use super::extras::Entry;
use super::{CATALOGUE, UNLISTED, algorithm, classic, debris, drawing, sandbox, shop};

/// The scenes that the playground needs.
static OF_PLAYGROUND: &[&Entry] = &[&shop::ENTRY];

/// The scenes that the built-in puzzles need: the sandbox, and the default scene of their lesson files.
static OF_PUZZLES: &[&Entry] = &[&sandbox::WITHOUT_NARRATION, &crossed_letters::ENTRY];

/// The scenes that the Lab can show before the lessons have loaded: those behind its gallery's cards, and the
/// default scene.
pub static OF_GALLERY: &[&Entry] = &[
    &crossed_letters::ENTRY,
    &drawing::ENTRY,
    &algorithm::ENTRY,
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
    &classic::paxos::ENTRY,
    &sandbox::ENTRY,
];

type Entries = &'static [&'static Entry];

late! {
    const PLAYGROUND_SCENES: Late<Entries> = OF_PLAYGROUND;
    pub fn provide_playground;

    const PUZZLE_SCENES: Late<Entries> = OF_PUZZLES;
    pub fn provide_puzzles;

    const GALLERY_SCENES: Late<Entries> = OF_GALLERY;
    pub fn provide_gallery;

    const ALL_SCENES: Late<[Entries; 2]> = [CATALOGUE, UNLISTED];
    pub fn provide_all;
}

fn find_in(lists: &[Entries], id: &str) -> Option<&'static Entry> {
    lists.iter().find_map(|entries| entries.iter().copied().find(|entry| entry.scene.id == id))
}

/// Looks up a scene's catalogue entry by ID.
///
/// # Errors
/// Fails if the scene is not among those that have loaded. It is [`Missing::Unknown`] only once all of them have.
pub fn entry(id: &str) -> Result<&'static Entry, Missing> {
    if let Ok(all) = ALL_SCENES.get() {
        return find_in(&all, id).ok_or(Missing::Unknown);
    }
    // The puzzles' scenes come last, because they lack some of their features.
    let loaded = [
        GALLERY_SCENES.get().unwrap_or_default(),
        PLAYGROUND_SCENES.get().unwrap_or_default(),
        PUZZLE_SCENES.get().unwrap_or_default(),
    ];
    find_in(&loaded, id).ok_or(Missing::NotLoaded)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocols;

    #[test]
    fn every_protocol_runs_on_a_scene_that_loads_with_the_lab() {
        for heading in protocols::headings() {
            let scene = protocols::load(heading.id).expect("a protocol").run.spec.scene.id;
            assert!(find_in(&[OF_GALLERY], scene).is_some(), "{} needs {scene} in OF_GALLERY", heading.id);
        }
    }
}
