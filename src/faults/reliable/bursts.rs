//! A stateless, time-based Gilbert–Elliott model of error bursts on a link.
//!
//! Time is divided into slots. In each slot, one random number makes the link bad, makes it good, or leaves
//! it unchanged. The current state is found by scanning backwards to the last slot that set it. This is
//! coupling from the past (Propp and Wilson 1996) for a two-state Markov chain, so the result is exactly
//! stationary. Nothing is stored, so the result does not depend on earlier queries.
//!
//! Must not depend on packets.

use lightcone_engine::base::{Duration, TrueTime};

/// The time resolution of the error burst model. The mean burst or the mean gap between bursts, whichever is
/// shorter, is divided into this many slots. Finding a link's state needs at most this many random samples on
/// average, and finer slots would make no visible difference.
const SLOTS: u64 = 4;

/// The two-state Markov chain that determines when a link has a burst of errors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Bursts {
    slot: u64,
    /// Threshold for starting a burst of errors. Each time slot gets a random value, and one below this puts
    /// the link in a burst.
    bad_below: u64,
    /// Threshold for ending a burst of errors. Each time slot gets a random value, and one at or above this
    /// ends any burst.
    good_from: u64,
}

impl Bursts {
    /// Creates a model with the given mean burst `length` and mean `gap` between bursts.
    pub(super) fn new(length: Duration, gap: Duration) -> Self {
        let slot = (length.min(gap).0 / SLOTS).max(1);
        // The time in a state is geometric with mean slot / probability, so the probability is slot / mean.
        let share = |mean: Duration| ((u128::from(slot) << 64) / u128::from(mean.0.max(SLOTS))) as u64;
        Self { slot, bad_below: share(gap), good_from: u64::MAX - share(length) + 1 }
    }

    /// Returns whether the link is in a burst at time `at`. `draw` returns 64 random bits for a time slot.
    pub(super) fn lasts(&self, at: TrueTime, draw: impl Fn(u64) -> u64) -> bool {
        let mut slot = at.0 / self.slot;
        // Each sample determines the state with probability at least 1 / SLOTS, so the loop ends quickly.
        // Below slot 0, the index wraps to values that no run reaches, which represent the time before the
        // run.
        loop {
            let bits = draw(slot);
            if bits < self.bad_below {
                return true;
            }
            if bits >= self.good_from {
                return false;
            }
            slot = slot.wrapping_sub(1);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lightcone_engine::base::{Cause, Chance, NodeId, Seed};

    const LENGTH: u64 = 4_000;
    const GAP: u64 = 36_000;
    const SLOT: u64 = LENGTH / SLOTS;

    fn draw(slot: u64) -> u64 {
        let cause = Cause { from: NodeId(0), to: NodeId(1), nth: slot, copy: 0, hop: 0 };
        Chance::new(Seed(5), "reliable").draw("burst", cause).bits()
    }

    /// Returns whether the link is bad in each of the first `slots` slots, by simulating the chain forwards.
    fn forward(bursts: &Bursts, slots: u64) -> Vec<bool> {
        let mut is_bad = bursts.lasts(TrueTime(0), draw);
        let mut states = vec![is_bad];
        for slot in 1..slots {
            let bits = draw(slot);
            is_bad = if is_bad { bits < bursts.good_from } else { bits < bursts.bad_below };
            states.push(is_bad);
        }
        states
    }

    #[test]
    fn link_state_computed_on_demand_matches_a_step_by_step_simulation() {
        let bursts = Bursts::new(Duration(LENGTH), Duration(GAP));
        let states = forward(&bursts, 20_000);
        for (slot, is_bad) in states.into_iter().enumerate() {
            let at = TrueTime(slot as u64 * SLOT + slot as u64 % SLOT);
            assert_eq!(bursts.lasts(at, draw), is_bad, "slot {slot}");
        }
    }

    #[test]
    fn statistics_of_error_bursts_match_the_gilbert_elliott_model() {
        let bursts = Bursts::new(Duration(LENGTH), Duration(GAP));
        let states = forward(&bursts, 400_000);
        let n = states.len() as f64;
        let (enter, leave) = (SLOT as f64 / GAP as f64, SLOT as f64 / LENGTH as f64);
        // Stationary: enter / (enter + leave). Its average over n slots has the variance of independent slots
        // times (1 + r) / (1 - r), where r = 1 - enter - leave is the chain's second eigenvalue.
        let share = enter / (enter + leave);
        let r = 1.0 - enter - leave;
        let deviation = (share * (1.0 - share) / n * (1.0 + r) / (1.0 - r)).sqrt();
        let seen = states.iter().filter(|bad| **bad).count() as f64 / n;
        assert!((seen - share).abs() < 5.0 * deviation, "{seen} of the time, expected {share}");
        // Geometric lengths: mean 1 / leave, variance (1 - leave) / leave².
        let lengths: Vec<usize> =
            states.chunk_by(|a, b| a == b).filter(|run| run[0]).map(<[bool]>::len).collect();
        let mean = lengths.iter().sum::<usize>() as f64 / lengths.len() as f64;
        let deviation = ((1.0 - leave) / (leave * leave) / lengths.len() as f64).sqrt();
        assert!((mean - 1.0 / leave).abs() < 5.0 * deviation, "mean burst {mean}, expected {}", 1.0 / leave);
    }

    #[test]
    fn computing_the_link_state_needs_few_random_numbers_even_with_extreme_settings() {
        for (length, gap) in [(1_000, 1_000), (1_000, u64::MAX / 4), (u64::MAX / 4, 1_000), (4, 4)] {
            let bursts = Bursts::new(Duration(length), Duration(gap));
            let asked = std::cell::Cell::new(0);
            let count = |slot| {
                asked.set(asked.get() + 1);
                draw(slot)
            };
            for n in 0..1_000 {
                let _ = bursts.lasts(TrueTime(n * 7_919), count);
            }
            // The samples per lookup are geometric with mean at most 4. Allow 5 standard deviations of their
            // sum.
            assert!(asked.get() < 4_000 + 5 * 110, "{} draws for {length} and {gap}", asked.get());
        }
    }
}
