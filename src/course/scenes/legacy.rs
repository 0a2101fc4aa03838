//! Scenes that no lesson runs. Released links, editions of lessons and the fault matrix need them, so their runs must not change.

pub mod delivery;
pub(super) mod last_write_wins;
pub mod real_causes;
pub(super) mod vendor;

/// Whether the scene of this id is one of these.
pub fn is_legacy(id: &str) -> bool {
    static IDS: [&str; 4] =
        [delivery::SCENE.id, last_write_wins::SCENE.id, real_causes::SCENE.id, vendor::SCENE.id];
    IDS.contains(&id)
}
