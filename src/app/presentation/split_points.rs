//! The code that each split point of the release page registers when it has loaded.
//!
//! The lists are here rather than in `web`, so that a native test can check them.

use lightcone_course::lesson::sanitize;
use lightcone_course::protocols::{self, rules};
use lightcone_course::scenes::{algorithm, loaded as scenes, sandbox, struck};
use lightcone_diagram::instruments;

use crate::logic::{lab, lesson};
use crate::presentation::picture;

/// Registers the shop game's scene.
pub fn play() {
    scenes::provide_playground();
}

/// Registers the puzzles' scenes, and the Markdown parser.
pub fn step() {
    sanitize::provide_parser();
    scenes::provide_puzzles();
}

/// Registers the gallery's scenes, the fitting of faults and the sentences about them, and the protocols' pictures.
pub fn lab() {
    scenes::provide_gallery();
    sandbox::provide_workload_rules();
    protocols::provide_observations();
    struck::provide();
    lab::loaded::provide_protocols();
    lab::loaded::provide_effects();
    lab::loaded::provide_fitting();
    picture::loaded::provide();
}

/// Registers the instruments, the Markdown parser, the protocols' rules, and the code that explains a step with them.
pub fn panels() {
    sanitize::provide_parser();
    instruments::loaded::provide();
    rules::provide();
    lab::rules::replay::provide();
    lab::loaded::provide_explainer();
}

/// Registers the language of algorithms.
pub fn language() {
    algorithm::provide();
    protocols::algorithm::provide();
}

/// Registers every scene and instrument, the Markdown parser, and the behaviour of lesson steps.
pub fn lessons() {
    sanitize::provide_parser();
    scenes::provide_all();
    sandbox::provide_workload_rules();
    struck::provide();
    instruments::loaded::provide();
    lesson::provide_step_kinds();
}

/// Registers the parser and the behaviour of tasks on protocols.
pub fn extras() {
    lightcone_course::lesson::provide_protocol_tasks();
    lab::loaded::provide_tasks();
    lesson::protocol_task::work::provide_goal();
}
