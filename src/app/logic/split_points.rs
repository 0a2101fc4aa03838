//! The code that each split point of the release page registers when it has loaded.
//!
//! The lists are here rather than in `web`, so that a native test can check them.

use lightcone_course::protocols::rules;
use lightcone_course::scenes::loaded as scenes;
use lightcone_diagram::instruments;

use crate::logic::{lab, lesson};

/// Registers the shop game's scene.
pub fn play() {
    scenes::provide_playground();
}

/// Registers the puzzles' scenes.
pub fn step() {
    scenes::provide_puzzles();
}

/// Registers the gallery's scenes and the sentences about faults.
pub fn lab() {
    scenes::provide_gallery();
    lab::loaded::provide_effects();
}

/// Registers the instruments, the protocols' rules, and the code that explains a step with them.
pub fn panels() {
    instruments::loaded::provide();
    rules::provide();
    lab::loaded::provide_explainer();
}

/// Registers every scene and instrument, and the behaviour of lesson steps.
pub fn lessons() {
    scenes::provide_all();
    instruments::loaded::provide();
    lesson::provide_step_kinds();
}

/// Registers the parser and the behaviour of tasks on protocols.
pub fn extras() {
    lightcone_course::lesson::provide_protocol_tasks();
    lab::loaded::provide_tasks();
}
