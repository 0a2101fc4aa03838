//! Checks the code that the release page loads late, by taking that page's branch natively.
//!
//! These tests make only direct look-ups, because a result that was cached in a static would reach other tests.

use std::collections::BTreeSet;

use lightcone_app::split_points::{extras, lab, language, lessons as load_lessons, panels, play, step};
use lightcone_course::protocols::rules;
use lightcone_course::scenes::{loaded, sandbox};
use lightcone_engine::base::late::{Missing, as_if_split};

use crate::source::{code_of, files};

#[test]
fn every_late_constant_is_registered_by_a_split_point() {
    let mut defined = Vec::new();
    for file in files(&["rs"]) {
        if file.path.starts_with("src/") && file.text.contains("late! {") {
            let code = code_of(&file.text);
            let names = code.lines().filter_map(|line| line.split_once(": Late<")?.0.rsplit(' ').next());
            defined.extend(names.map(str::to_owned));
        }
    }
    defined.sort();
    let registered = as_if_split(|| {
        [play, step, lab, panels, language, load_lessons, extras].iter().for_each(|load| load());
    });
    // A name that is defined twice fails too, since one registration would hide the lack of the other.
    assert_eq!(defined, Vec::from_iter(BTreeSet::from_iter(registered)));
}

#[test]
fn scene_is_unknown_only_once_all_scenes_have_loaded() {
    as_if_split(|| {
        let missing = || ["raft", "traitor", "no-such-scene"].map(|id| loaded::entry(id).err());
        assert_eq!(missing(), [Some(Missing::NotLoaded); 3]);
        lab();
        assert_eq!(missing(), [None, Some(Missing::NotLoaded), Some(Missing::NotLoaded)]);
        load_lessons();
        assert_eq!(missing(), [None, None, Some(Missing::Unknown)]);
    });
}

#[test]
fn program_with_a_workload_waits_for_its_rules_on_the_puzzles_screen() {
    as_if_split(|| {
        let waits = || ["// workload: cas", "// nodes: 3"].map(sandbox::awaits_workload_rules);
        step();
        assert_eq!(waits(), [true, false]);
        lab();
        assert_eq!(waits(), [false; 2]);
    });
}

#[test]
fn rules_load_with_the_panels() {
    as_if_split(|| {
        let missing = || ["raft", "no-such-protocol"].map(|id| rules::of(id).err());
        lab();
        assert_eq!(missing(), [Some(Missing::NotLoaded); 2]);
        panels();
        assert_eq!(missing(), [None, Some(Missing::Unknown)]);
    });
}

#[test]
fn complete_scene_hides_the_puzzles_version_whichever_loads_first() {
    as_if_split(|| {
        let sandbox = || loaded::entry(sandbox::SCENE.id).map(std::ptr::from_ref);
        step();
        let reduced = sandbox().expect("the puzzles' version");
        lab();
        let complete = sandbox().expect("the Lab's version");
        assert_ne!(complete, reduced);
        for load in [step, load_lessons, step] {
            load();
            assert_eq!(sandbox(), Ok(complete));
        }
    });
}
