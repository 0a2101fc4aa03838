//! The status line of a game that a learner plays against a scene.

use lightcone_engine::sim::Engine;

use super::entry;

/// Returns the current score of a run as a status line, or `None` if the scene has no score.
pub fn of(scene: &str, engine: &Engine) -> Option<String> {
    entry(scene)?.score.map(|score| score(engine))
}
