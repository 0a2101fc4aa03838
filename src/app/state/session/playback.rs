//! Playback state and speed, which map elapsed real time to simulation time.
//!
//! Must not read a clock: the elapsed time is passed in.

use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::Position;
use lightcone_words::say;

use crate::Until;
use crate::state::lesson::plan::Playing;
use crate::state::session::history::BranchId;

/// An incremental seek to a distant position in a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Journey {
    /// The target position of the seek.
    pub to: Position,
    /// The reason for the seek.
    pub(crate) why: SeekReason,
}

/// The reason for a seek, which determines the status message on arrival.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum SeekReason {
    /// The user asked to go to a turn.
    Turn,
    /// A link is being opened. Contains the expected hash of the trace at the target position.
    Link(String),
    /// A saved session is being restored.
    Session,
    /// The user switched to this branch of the history.
    Branch(BranchId),
}

/// A playback speed, as simulation time per second of real time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Speed(pub Duration);

impl Speed {
    /// The speeds that can be chosen, slowest first.
    pub const ALL: [Self; 15] = [
        Self(Duration::micros(1)),
        Self(Duration::micros(10)),
        Self(Duration::micros(100)),
        Self(Duration::millis(1)),
        Self(Duration::millis(10)),
        Self(Duration::millis(20)),
        Self(Duration::millis(50)),
        Self(Duration::millis(100)),
        Self(Duration::millis(200)),
        Self(Duration::millis(500)),
        Self(Duration::secs(1)),
        Self(Duration::secs(2)),
        Self(Duration::secs(5)),
        Self(Duration::secs(20)),
        Self(Duration::secs(100)),
    ];

    /// Returns a speed at which a run of this length takes about 30 to 75 seconds, so that a lesson never
    /// makes the learner wait for minutes.
    pub fn fitting(length: Duration) -> Self {
        let wanted = Duration(length.0 / 30);
        Self::ALL.into_iter().rev().find(|speed| speed.0 <= wanted).unwrap_or(Self::ALL[0])
    }

    /// Formats the speed, for example as `1 ms a second`.
    pub fn says(self) -> String {
        say!("transport.per-second", time = self.0)
    }
}

/// The playback state of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Pace {
    /// Paused.
    #[default]
    Still,
    /// Playing at the selected speed. Holds the displayed time, which usually lies between turns.
    Playing(TrueTime),
    /// Running as fast as possible until a condition is met.
    Until(Until),
    /// Playing at a pace that follows the run's events instead of a fixed speed. Used by lessons.
    Planned(Playing),
    /// Seeking as fast as possible to a distant position.
    Towards(Journey),
}

impl Pace {
    /// Returns the simulation time reached by playing from `shown` at `speed` for `passed` of real time.
    pub(crate) fn after(shown: TrueTime, passed: Duration, speed: Speed) -> TrueTime {
        let simulated = u128::from(passed.0) * u128::from(speed.0.0) / 1_000_000_000;
        shown
            .checked_add(Duration(u64::try_from(simulated).unwrap_or(u64::MAX)))
            .unwrap_or(TrueTime(u64::MAX))
    }
}

/// Number of engine steps that are recomputed immediately after a settings change, which takes about 10 ms.
/// The rest of a longer run is spread over the following ticks.
pub(crate) const MAX_SYNC_TURNS: u32 = 4_096;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn simulated_time_advances_in_proportion_to_the_playback_speed() {
        let shown = Pace::after(TrueTime(5), Duration::millis(500), Speed(Duration::millis(10)));
        assert_eq!(shown, TrueTime(5) + Duration::millis(5));
    }

    #[test]
    fn automatically_chosen_speed_plays_a_run_in_30_to_75_seconds() {
        for length in 1..=200 {
            let seconds = Duration::secs(length).0 / Speed::fitting(Duration::secs(length)).0.0;
            assert!((30..=75).contains(&seconds), "{length} s: {seconds} s");
        }
    }
}
