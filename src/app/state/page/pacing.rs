//! The progress of event-by-event playback.

use lightcone_engine::base::Duration;

/// The progress of event-by-event playback since it was started.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Pacing {
    pub(crate) turns: u64,
    /// Playback time elapsed since the last turn.
    pub(crate) waited: Duration,
}
