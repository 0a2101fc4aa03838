//! Scenes that no current lesson uses. Released links, older editions of lessons and the fault matrix depend
//! on them, so their runs must not change.

pub mod delivery;
pub mod real_causes;
pub(super) mod vendor;

/// Returns whether `id` names a legacy scene, which is kept only for compatibility.
pub fn is_legacy(id: &str) -> bool {
    static IDS: [&str; 3] = [delivery::SCENE.id, real_causes::SCENE.id, vendor::SCENE.id];
    IDS.contains(&id)
}
