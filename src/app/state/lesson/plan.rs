//! Plans event-paced playback, which shows each event for a moment and compresses the gaps between events.
//!
//! Must not read a clock: the elapsed time is passed in.

use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::Position;

/// Minimum playback time for which an event is shown before the next one.
const EVENT: Duration = Duration::millis(350);
/// Extra playback time for the longest gap between events. Shorter gaps get proportionally less.
const IDLE: Duration = Duration::millis(250);
/// Extra playback time that `Plan::whole` spreads over the gaps between events. Each gap gets a share
/// proportional to its simulated duration.
const TO_SCALE: Duration = Duration::millis(1_500);
/// Minimum playback time of the interval that leads up to the last event.
const MIN_FINAL_INTERVAL: Duration = Duration::millis(1_100);

/// A mapping from elapsed playback time to simulation time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Plan {
    /// Pairs of (playback time, simulation time), between which the plan interpolates linearly.
    knots: Vec<(Duration, TrueTime)>,
}

impl Plan {
    /// Plans the playback from `from` to `to`, given the sorted event times. If that would exceed the maximum
    /// duration, only the final part is played.
    pub(crate) fn new(
        events: impl IntoIterator<Item = TrueTime>,
        from: TrueTime,
        to: TrueTime,
        max: Duration,
    ) -> Self {
        let mut beats = vec![from];
        let mut begins_at_event = false;
        for at in events.into_iter().filter(|at| from <= *at && *at <= to) {
            begins_at_event |= at == from;
            if beats.last() != Some(&at) {
                beats.push(at);
            }
        }
        let fitting = (max.0 / (EVENT.0 + IDLE.0)) as usize;
        let mut beats = beats.split_off(beats.len().saturating_sub(fitting));
        // The time after the last event is played like a gap between events.
        if beats.last().is_some_and(|last| *last < to) {
            beats.push(to);
        }
        let longest = beats.windows(2).map(|pair| pair[1].since(pair[0]).0).max().unwrap_or(0).max(1);
        let mut knots = Vec::with_capacity(beats.len());
        let mut at = Duration::ZERO;
        for (index, beat) in beats.iter().enumerate() {
            if let Some(before) = index.checked_sub(1) {
                let idle = u128::from(beat.since(beats[before]).0) * u128::from(IDLE.0) / u128::from(longest);
                // Before the first event there is no event to linger on.
                let is_first = before == 0 && beats[0] == from && !begins_at_event;
                let event = if is_first { Duration::ZERO } else { EVENT };
                at = at + event + Duration(idle as u64);
            }
            knots.push((at, *beat));
        }
        Self { knots }
    }

    /// Plans the playback of everything from `from` to `to` within the given minimum and maximum duration.
    /// The interval before the last event gets the most time.
    pub(crate) fn whole(
        events: &[TrueTime],
        from: TrueTime,
        to: TrueTime,
        (min, max): (Duration, Duration),
    ) -> Self {
        if to <= from {
            return Self::even(to, to, Duration::ZERO);
        }
        let mut ends: Vec<TrueTime> = events.iter().copied().filter(|at| from < *at && *at <= to).collect();
        ends.dedup();
        let decisive = ends.len().saturating_sub(1);
        ends.extend((ends.last() != Some(&to)).then_some(to));
        let share = |whole: u64, part: u64, of: u64| {
            (u128::from(whole) * u128::from(part) / u128::from(of.max(1))) as u64
        };
        let natural = |(start, end): (&TrueTime, &TrueTime)| {
            EVENT.0 + share(TO_SCALE.0, end.since(*start).0, to.since(from).0)
        };
        let mut lengths: Vec<u64> = std::iter::once(&from).chain(&ends).zip(&ends).map(natural).collect();
        if events.first().is_some_and(|first| from < *first) {
            // Before the first event there is little to see.
            lengths[0] = EVENT.0;
        }
        let slowest = lengths.iter().copied().fold(MIN_FINAL_INTERVAL.0, u64::max);
        let others = lengths.iter().sum::<u64>() - lengths[decisive];
        let room = others.min(max.0.saturating_sub(slowest));
        lengths.iter_mut().for_each(|length| *length = share(room, *length, others));
        lengths[decisive] = slowest.max(min.0.saturating_sub(room));
        let (mut knots, mut passed) = (vec![(Duration::ZERO, from)], Duration::ZERO);
        for (length, end) in lengths.into_iter().zip(ends) {
            passed = passed + Duration(length);
            knots.push((passed, end));
        }
        Self { knots }
    }

    /// Returns the simulation time at which playback ends.
    pub(crate) fn end(&self) -> TrueTime {
        self.instant(self.length())
    }

    /// Plans a playback from `from` to `to` at constant speed, lasting `length`.
    pub(crate) fn even(from: TrueTime, to: TrueTime, length: Duration) -> Self {
        let end = if from < to { length } else { Duration::ZERO };
        Self { knots: vec![(Duration::ZERO, from), (end, to)] }
    }

    /// Returns the total playback duration.
    pub(crate) fn length(&self) -> Duration {
        self.knots.last().map_or(Duration::ZERO, |(at, _)| *at)
    }

    /// Returns the simulation time at which playback starts.
    pub(crate) fn start(&self) -> TrueTime {
        self.knots.first().map_or(TrueTime::ZERO, |(_, instant)| *instant)
    }

    /// Returns the shortest playback time after which `instant` has been displayed.
    pub(crate) fn passed_at(&self, instant: TrueTime) -> Duration {
        let (mut low, mut high) = (0, self.length().0);
        while low < high {
            let middle = low.midpoint(high);
            if self.instant(Duration(middle)) < instant {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        Duration(low)
    }

    /// Returns the simulation time to display after playing for `passed`.
    pub(crate) fn instant(&self, passed: Duration) -> TrueTime {
        let next = self.knots.partition_point(|(at, _)| *at <= passed);
        let (Some(before), Some(after)) = (next.checked_sub(1), self.knots.get(next)) else {
            return self.knots.last().map_or(TrueTime::ZERO, |(_, instant)| *instant);
        };
        let (begins, from) = self.knots[before];
        let (ends, to) = *after;
        let way = u128::from(to.since(from).0) * u128::from(passed.0 - begins.0);
        from + Duration((way / u128::from((ends.0 - begins.0).max(1))) as u64)
    }
}

/// The state of a playback that follows a precomputed plan.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Playing {
    pub(crate) plan: Plan,
    pub(crate) passed: Duration,
    pub(crate) to: Position,
}

impl Playing {
    /// Returns the simulation time being displayed.
    pub fn shown(&self) -> TrueTime {
        self.plan.instant(self.passed)
    }

    /// Returns the position at which playback ends.
    pub const fn to(&self) -> Position {
        self.to
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MAX: Duration = Duration::secs(12);

    fn at(millis: u64) -> TrueTime {
        TrueTime::ZERO + Duration::millis(millis)
    }

    #[test]
    fn playback_shows_consecutive_events_350_to_600_ms_apart() {
        let events = [10, 13, 50, 53, 9_000].map(at);
        let plan = Plan::new(events, TrueTime::ZERO, at(9_000), MAX);
        assert_eq!((plan.start(), plan.instant(plan.length())), (TrueTime::ZERO, at(9_000)));
        let shown = |event: TrueTime| {
            (0..).map(Duration::millis).find(|passed| plan.instant(*passed) >= event).expect("a moment").0
        };
        for pair in events.windows(2) {
            let between = shown(pair[1]) - shown(pair[0]);
            assert!((349_000_000..=601_000_000).contains(&between), "{pair:?}: {between}");
        }
    }

    #[test]
    fn playback_skips_the_start_of_a_long_run_to_fit_the_maximum_duration() {
        // An event with the pause before it takes at most 600 ms, and the pause at the end 250 ms: 19 fit
        // into 12 s.
        for count in [1, 2, 19, 20, 5_000] {
            let events: Vec<TrueTime> = (1..=count).map(|nth| at(nth * nth)).collect();
            let end = at(count * count + 700);
            let plan = Plan::new(events, TrueTime::ZERO, end, MAX);
            assert!(plan.length() <= MAX, "{count}: {}", plan.length());
            assert_eq!(plan.instant(plan.length()), end);
            assert!(count > 19 || plan.start() == TrueTime::ZERO);
        }
    }

    #[test]
    fn full_playback_covers_the_whole_run_within_the_duration_limits() {
        for count in [1, 2, 19, 5_000] {
            let events: Vec<TrueTime> = (1..=count).map(|nth| at(900 + nth)).collect();
            let plan = Plan::whole(&events, at(5), at(9_000), (Duration::secs(1), MAX));
            assert_eq!((plan.start(), plan.end()), (at(5), at(9_000)));
            assert!((Duration::secs(1)..=MAX).contains(&plan.length()), "{count}");
            let lengths: Vec<u64> = plan.knots.windows(2).map(|pair| pair[1].0.0 - pair[0].0.0).collect();
            assert!(lengths.iter().all(|length| (1..=lengths[events.len() - 1]).contains(length)), "{count}");
        }
    }

    #[test]
    fn evenly_paced_playback_maps_elapsed_time_linearly_to_simulated_time() {
        let plan = Plan::even(at(2_000), at(10_000), Duration::secs(4));
        assert_eq!((plan.start(), plan.length()), (at(2_000), Duration::secs(4)));
        assert_eq!(plan.instant(Duration::secs(2)), at(6_000));
        assert_eq!(Plan::even(at(7), at(7), MAX).length(), Duration::ZERO);
    }

    #[test]
    fn empty_plan_has_zero_duration() {
        let plan = Plan::new([], at(5), at(5), MAX);
        assert_eq!((plan.length(), plan.instant(Duration::secs(1))), (Duration::ZERO, at(5)));
    }
}
