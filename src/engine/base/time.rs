//! Durations and instants, with a separate type for each kind of time so that they cannot be mixed.
//!
//! True time is the simulator's own time. A wall or monotonic reading is the value of one node's clock. All
//! are integer nanoseconds, because a float would lose precision in a long run. Must not depend on who owns
//! the clocks.

use std::fmt;
use std::ops::{Add, Sub};

use serde::{Deserialize, Serialize};

/// A length of time in nanoseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Duration(pub u64);

impl Duration {
    /// A duration of zero.
    pub const ZERO: Self = Self(0);
    /// One microsecond. In a simulation with "zero" latency, this is how long a packet takes to cross one
    /// link.
    pub const MICROSECOND: Self = Self(1_000);

    /// Creates a duration of `n` nanoseconds.
    pub const fn nanos(n: u64) -> Self {
        Self(n)
    }

    /// Creates a duration of `n` microseconds.
    pub const fn micros(n: u64) -> Self {
        Self(n * 1_000)
    }

    /// Creates a duration of `n` milliseconds.
    pub const fn millis(n: u64) -> Self {
        Self(n * 1_000_000)
    }

    /// Creates a duration of `n` seconds.
    pub const fn secs(n: u64) -> Self {
        Self(n * 1_000_000_000)
    }

    /// Multiplies the duration by `factor`, returning `None` on overflow.
    pub const fn times(self, factor: u64) -> Option<Self> {
        match self.0.checked_mul(factor) {
            Some(n) => Some(Self(n)),
            None => None,
        }
    }
}

impl Add for Duration {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        Self(self.0 + other.0)
    }
}

impl Sub for Duration {
    type Output = Self;

    fn sub(self, other: Self) -> Self {
        Self(self.0 - other.0)
    }
}

/// Formats the duration in the largest unit that fits, up to seconds: `48 s`, `3.25 ms`, `1 µs`.
impl fmt::Display for Duration {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (unit, name) = match self.0 {
            0..1_000 => (1, "ns"),
            1_000..1_000_000 => (1_000, "µs"),
            1_000_000..1_000_000_000 => (1_000_000, "ms"),
            1_000_000_000.. => (1_000_000_000, "s"),
        };
        let whole = self.0 / unit;
        // Three decimal places are enough for a reader.
        let thousandths = (self.0 % unit) * 1_000 / unit;
        let fraction = format!("{thousandths:03}");
        let fraction = fraction.trim_end_matches('0');
        if fraction.is_empty() { write!(f, "{whole} {name}") } else { write!(f, "{whole}.{fraction} {name}") }
    }
}

/// An instant of the simulator's own time, in nanoseconds since the scene's epoch.
///
/// Simulated programs must not use this type, which a test of their source code enforces.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct TrueTime(pub u64);

impl TrueTime {
    /// The scene's epoch, at which a run starts.
    pub const ZERO: Self = Self(0);

    /// Returns the time elapsed since the epoch.
    pub const fn since_epoch(self) -> Duration {
        Duration(self.0)
    }

    /// Returns the time elapsed since `earlier`, saturating at zero.
    pub const fn since(self, earlier: Self) -> Duration {
        Duration(self.0.saturating_sub(earlier.0))
    }

    /// Adds `by` to this instant, returning `None` on overflow.
    pub const fn checked_add(self, by: Duration) -> Option<Self> {
        match self.0.checked_add(by.0) {
            Some(n) => Some(Self(n)),
            None => None,
        }
    }
}

impl Add<Duration> for TrueTime {
    type Output = Self;

    fn add(self, by: Duration) -> Self {
        Self(self.0 + by.0)
    }
}

impl fmt::Display for TrueTime {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Duration(self.0).fmt(f)
    }
}

/// A reading of a node's time-of-day clock, in nanoseconds since the scene's epoch.
///
/// Readings may be negative (if the clock starts behind) and may go backward (if the clock is stepped).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct WallReading(pub i64);

/// A reading of a node's monotonic clock, in nanoseconds since an origin that is meaningless on other nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct MonotonicReading(pub u64);

impl MonotonicReading {
    /// Returns the time elapsed since an `earlier` reading of the same clock, saturating at zero.
    pub const fn since(self, earlier: Self) -> Duration {
        Duration(self.0.saturating_sub(earlier.0))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_are_printed_in_the_largest_unit_that_fits() {
        let shown = [0, 999, 1_000, 3_250_000, 48_000_000_000].map(|n| Duration(n).to_string());
        assert_eq!(shown, ["0 ns", "999 ns", "1 µs", "3.25 ms", "48 s"]);
    }

    #[test]
    fn checked_time_arithmetic_returns_none_on_overflow() {
        assert_eq!(TrueTime(u64::MAX).checked_add(Duration(1)), None);
        assert_eq!(Duration::secs(2).times(u64::MAX), None);
    }
}
