//! Fits the number of a search's attempts to the length of the user's run.

use std::sync::Arc;

use super::player::Player;
use crate::protocols::Protocol;
use crate::scenes::RunSpec;

/// The number of attempts that even the longest run gets.
const MIN_ATTEMPTS: u64 = 100;

/// The length that stands for the healthy run of a protocol whose budget nobody has chosen.
const USUAL_EVENTS: u64 = 25;

/// Returns the number of attempts on `run` that take about as long as `attempts` on the protocol's healthy run.
pub fn fitted_budget(protocol: &Arc<Protocol>, run: &RunSpec, attempts: u64) -> u64 {
    fitted(protocol, events(protocol, run), attempts)
}

/// Like [`fitted_budget`], for a run with this number of `events`.
pub(super) fn fitted(protocol: &Arc<Protocol>, events: usize, attempts: u64) -> u64 {
    let healthy = if protocol.aim.model.is_some() {
        USUAL_EVENTS
    } else {
        self::events(protocol, &protocol.run.spec) as u64
    };
    // A run of up to twice the healthy length gets every attempt, since a strike or a switch alone can make it so long.
    let excess = (events as u64).saturating_sub(healthy).max(healthy).max(1);
    (attempts * healthy / excess).max(MIN_ATTEMPTS.min(attempts))
}

fn events(protocol: &Arc<Protocol>, run: &RunSpec) -> usize {
    Player::new(protocol, run).replay(&[]).engine.trace().len()
}
