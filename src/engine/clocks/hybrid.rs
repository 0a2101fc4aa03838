//! The hybrid logical clock, which respects causality while staying as close as possible to the wall clock.
//!
//! Its only inputs are the node's wall clock and the timestamps of received messages.
//!
//! # What it does
//! A timestamp consists of a wall-clock reading and a small counter. The reading is **the highest that the
//! node has seen**, on its own clock or in a message. The counter orders the events that share that reading,
//! and restarts at 0 once the node's own clock passes it. As with a Lamport clock, a cause always has a
//! smaller timestamp than its effect. Yet the timestamp reads like a time of day, and is off by no more than
//! the skew between the clocks. A last-writer-wins store can use these timestamps in place of wall-clock
//! ones.
//!
//! # What it can't tell
//! Whether two events are concurrent: like Lamport timestamps, these are totally ordered. Keeping the highest
//! timestamp still drops one of two concurrent writes. Accuracy depends on the fastest clock: one node that
//! is an hour ahead drags all timestamps an hour ahead, and the counter then acts as a Lamport clock until
//! the other clocks catch up. Rejecting timestamps that are too far ahead prevents this.
//!
//! # What to look for
//! Set one node's clock ahead. As its messages spread, the other nodes' timestamps jump ahead of their own
//! wall clocks, and the counters begin to climb. A reply never appears older than its request, as it often
//! does with wall clocks.
//!
//! # Sources
//! Sandeep Kulkarni, Murat Demirbas, Deepak Madappa, Bharadwaj Avva and Marcelo Leone, "Logical Physical
//! Clocks", OPODIS 2014 (technical report 2014-04, Buffalo): Figure 5 is the algorithm, Figure 6 the example,
//! and section 3.3 gives the bounds. CockroachDB rejects timestamps beyond a maximum offset.

use std::fmt;

use lightcone_words::say;
use serde::{Deserialize, Serialize};

use super::{ClockEntry, Guarantee, LogicalClock, Reads};
use crate::base::{Duration, NodeId, WallReading};

/// The catalogue entry of the hybrid logical clock.
pub(super) const ENTRY: ClockEntry = ClockEntry {
    id: "hybrid",
    title: say!("clock.hybrid"),
    line: say!("clock.hybrid.line"),
    doc: crate::module_doc!("hybrid.rs"),
    guarantee: Guarantee::CausesComeFirst,
    reads: Reads::Wall,
    rule: None,
    label: |stamps| stamps.hybrid.to_string(),
    order: |one, other| (one.hybrid, one.node).cmp(&(other.hybrid, other.node)).into(),
};

/// A timestamp of the hybrid logical clock, compared by `wall` and then by `logical`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct HybridStamp {
    /// The highest wall-clock reading among the event and its causal past. This is `l` in Kulkarni et al.
    /// 2014.
    pub wall: WallReading,
    /// The counter that orders events with equal `wall`. It is the length of the longest causal chain of such
    /// events before this one. This is `c` in Kulkarni et al. 2014.
    pub logical: u32,
}

impl HybridStamp {
    /// The initial timestamp, which precedes that of every event.
    pub const START: Self = Self { wall: WallReading(i64::MIN), logical: 0 };

    /// Returns the timestamp of the event that follows `self`, given the node's wall-clock reading.
    ///
    /// `self` should be the highest timestamp among the event's causes. This one rule then covers all four
    /// cases in Figure 5 of Kulkarni et al. 2014, because among timestamps with equal `wall`, the highest has
    /// the highest counter.
    #[inline]
    #[must_use]
    pub const fn next(self, wall: WallReading) -> Self {
        if wall.0 > self.wall.0 {
            return Self { wall, logical: 0 };
        }
        match self.logical.checked_add(1) {
            Some(logical) => Self { wall: self.wall, logical },
            // Only a forged timestamp overflows the counter. Advancing by a nanosecond preserves the clock
            // condition, unless `wall` is at its maximum too.
            None => Self { wall: WallReading(self.wall.0.saturating_add(1)), logical: 0 },
        }
    }

    /// Returns the timestamp of the node's next event, if it receives a message with timestamp `seen` at the
    /// reading `wall`.
    #[inline]
    #[must_use]
    pub fn after(self, wall: WallReading, seen: Self) -> Self {
        self.max(seen).next(wall)
    }
}

impl Default for HybridStamp {
    fn default() -> Self {
        Self::START
    }
}

/// Formats the timestamp as seconds, followed by `+` and the counter unless that is 0: `48.000000003+2`.
impl fmt::Display for HybridStamp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let seconds = super::Seconds(self.wall.0);
        if self.logical == 0 { seconds.fmt(f) } else { write!(f, "{seconds}+{}", self.logical) }
    }
}

/// The error returned when a message's timestamp is implausibly far ahead of the receiver's clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TooFarAhead {
    /// How far the message's timestamp is ahead of the receiver's wall clock.
    pub ahead: Duration,
    /// The maximum allowed value of `ahead`.
    pub ahead_max: Duration,
}

impl fmt::Display for TooFarAhead {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { ahead, ahead_max } = self;
        write!(f, "the stamp is {ahead} ahead of this clock, but the limit is {ahead_max}; ")?;
        write!(f, "one of the two clocks must be corrected")
    }
}

impl std::error::Error for TooFarAhead {}

/// A node's hybrid logical clock.
///
/// ```
/// # use lightcone_engine as lightcone;
/// use lightcone::base::WallReading;
/// use lightcone::clocks::Hybrid;
///
/// // Alice's wall clock is at 500; bob's is 490 behind.
/// let (mut alice, mut bob) = (Hybrid::default(), Hybrid::default());
/// let sent = alice.tick(WallReading(500));
/// let arrived = bob.merge(WallReading(10), sent);
/// assert!(arrived > sent, "though bob's own clock says that it arrived before it was sent");
/// assert_eq!((arrived.wall, arrived.logical), (WallReading(500), 1));
///
/// // Concurrency is not detected: Carol's unrelated event simply has a larger timestamp.
/// let mut carol = Hybrid::default();
/// assert!(carol.tick(WallReading(501)) > arrived);
/// ```
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Hybrid {
    latest: HybridStamp,
}

impl Hybrid {
    /// Timestamps a local or send event, given the node's wall-clock reading.
    #[inline]
    pub fn tick(&mut self, wall: WallReading) -> HybridStamp {
        self.latest = self.latest.next(wall);
        self.latest
    }

    /// Timestamps the receipt of a message with timestamp `seen`, given the node's wall-clock reading.
    #[inline]
    pub fn merge(&mut self, wall: WallReading, seen: HybridStamp) -> HybridStamp {
        self.latest = self.latest.after(wall, seen);
        self.latest
    }

    /// Timestamps a receipt like [`merge`](Self::merge), but with a limit that keeps one faulty clock from
    /// dragging all timestamps ahead.
    ///
    /// # Errors
    /// Fails if `seen` is more than `ahead_max` ahead of `wall`. The clock is then unchanged, and the caller
    /// should drop the message and call `tick` for that event.
    pub fn merge_within(
        &mut self,
        wall: WallReading,
        seen: HybridStamp,
        ahead_max: Duration,
    ) -> Result<HybridStamp, TooFarAhead> {
        let ahead = i128::from(seen.wall.0) - i128::from(wall.0);
        if ahead > i128::from(ahead_max.0) {
            return Err(TooFarAhead { ahead: Duration(u64::try_from(ahead).unwrap_or(u64::MAX)), ahead_max });
        }
        Ok(self.merge(wall, seen))
    }

    /// Returns the timestamp of the latest event, or [`HybridStamp::START`] before the first.
    pub const fn latest(&self) -> HybridStamp {
        self.latest
    }
}

impl LogicalClock for Hybrid {
    type Stamp = HybridStamp;

    fn new(_node: NodeId, _nodes: usize) -> Self {
        Self::default()
    }

    fn stamp_local(&mut self, wall: WallReading) -> HybridStamp {
        self.tick(wall)
    }

    fn stamp_receive(&mut self, wall: WallReading, seen: &HybridStamp) -> HybridStamp {
        self.merge(wall, *seen)
    }

    fn stamp_receives(&mut self, wall: WallReading, seen: &[HybridStamp]) -> HybridStamp {
        match seen.iter().max() {
            Some(seen) => self.merge(wall, *seen),
            None => self.stamp_local(wall),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pair(stamp: HybridStamp) -> (i64, u32) {
        (stamp.wall.0, stamp.logical)
    }

    #[test]
    fn timestamps_match_figure_6_of_the_hybrid_logical_clock_paper() {
        // Process 0's clock reads 10 while the others read about 0. Its reading propagates through process 1
        // to process 2. Their own clocks stay behind, so the counter climbs.
        let mut clocks = [Hybrid::default(); 3];
        for clock in &mut clocks {
            clock.latest = HybridStamp { wall: WallReading(0), logical: 0 };
        }
        let sent_by_0 = clocks[0].tick(WallReading(10));
        let got_by_1 = clocks[1].merge(WallReading(1), sent_by_0);
        let sent_by_1 = clocks[1].tick(WallReading(2));
        let own_of_2 = clocks[2].tick(WallReading(1));
        let got_by_2 = clocks[2].merge(WallReading(2), sent_by_1);
        let sent_by_2 = clocks[2].tick(WallReading(3));
        let stamps = [sent_by_0, got_by_1, sent_by_1, own_of_2, got_by_2, sent_by_2].map(pair);
        assert_eq!(stamps, [(10, 0), (10, 1), (10, 2), (1, 0), (10, 3), (10, 4)]);
        // Once process 2's clock passes 10, its timestamps follow that clock again.
        assert_eq!(pair(clocks[2].tick(WallReading(11))), (11, 0));
    }

    #[test]
    fn counter_increases_while_the_wall_clock_is_set_back() {
        let mut clock = Hybrid::default();
        let stamps = [-5, -9, -9, -4].map(|wall| pair(clock.tick(WallReading(wall))));
        assert_eq!(stamps, [(-5, 0), (-5, 1), (-5, 2), (-4, 0)]);
    }

    #[test]
    fn bounded_merge_rejects_a_timestamp_from_the_far_future() {
        let mut clock = Hybrid::default();
        let before = clock.tick(WallReading(100));
        let hour = HybridStamp { wall: WallReading(3_600_000_000_000), logical: 0 };
        let refused = clock.merge_within(WallReading(200), hour, Duration::millis(500));
        let text = refused.expect_err("an hour is more than half a second").to_string();
        assert!(text.contains("3599.999 s ahead") && text.contains("500 ms"), "{text}");
        assert_eq!(clock.latest(), before);
        let near = HybridStamp { wall: WallReading(500_000_200), logical: 7 };
        let taken = clock.merge_within(WallReading(200), near, Duration::millis(500)).expect("just within");
        assert_eq!(pair(taken), (500_000_200, 8));
    }

    #[test]
    fn forged_timestamps_do_not_overflow() {
        let mut clock = Hybrid::default();
        let full = HybridStamp { wall: WallReading(7), logical: u32::MAX };
        assert_eq!(pair(clock.merge(WallReading(0), full)), (8, 0), "the law still holds");
        let end = HybridStamp { wall: WallReading(i64::MAX), logical: u32::MAX };
        assert_eq!(pair(clock.merge(WallReading(0), end)), (i64::MAX, 0), "and here it can't");
        assert!(clock.merge_within(WallReading(i64::MIN), end, Duration::ZERO).is_err());
    }

    #[test]
    fn timestamps_print_as_seconds_plus_counter() {
        let stamp = |wall, logical| HybridStamp { wall: WallReading(wall), logical }.to_string();
        assert_eq!(stamp(48_000_000_003, 2), "48.000000003+2");
        assert_eq!(stamp(-1, 0), "-0.000000001");
    }
}
