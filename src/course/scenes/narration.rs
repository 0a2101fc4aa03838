//! Narrates a run as sentences, each tied to an event. Used to present counterexamples.

pub use super::extras::Line;
use super::{Evidence, entry};

/// Returns the narration of a run so far, in event order. The list is empty if the scene has no narration.
pub fn of(run: &Evidence<'_>) -> Vec<Line> {
    entry(run.spec.scene.id).map_or_else(Vec::new, |entry| (entry.narration)(run))
}
