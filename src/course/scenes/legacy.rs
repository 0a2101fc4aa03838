//! Scenes that no lesson runs. Released links, editions of lessons and the fault matrix need them, so their runs must not change.

pub mod delivery;
pub mod real_causes;
pub(super) mod vendor;

/// Whether the scene of this id is one of these.
pub fn is_legacy(id: &str) -> bool {
    static IDS: [&str; 3] = [delivery::SCENE.id, real_causes::SCENE.id, vendor::SCENE.id];
    IDS.contains(&id)
}
