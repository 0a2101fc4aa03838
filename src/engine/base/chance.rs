//! Seeds and deterministic random streams.
//!
//! Each stream is determined by the seed and a key: the fault or program that uses it, the effect, and the
//! packet concerned. A packet that exists in two runs therefore gets the same random numbers in both, and
//! toggling a fault changes only that fault's effects and their consequences. Must not depend on which faults
//! exist: each identifies itself by a string.
//!
//! Raw 64-bit outputs come from xoshiro256++ (Blackman and Vigna 2021, "Scrambled Linear Pseudorandom Number
//! Generators"), whose values the `rand` crate keeps stable. Ranges and distributions are implemented here
//! and pinned by test vectors, because a library may change them between versions.

use std::cell::Cell;

use lightcone_words::fnv;
use rand::rngs::Xoshiro256PlusPlus;
use rand::{Rng, SeedableRng};
use serde::{Deserialize, Serialize};

use super::{NodeId, Ratio};

/// The random seed of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Seed(pub u64);

/// The key that selects a stream of random numbers, usually by identifying a packet. Despite the name, it has
/// nothing to do with causal order.
///
/// For a given `Chance` and effect name, equal keys select the same stream.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cause {
    /// The packet's sender, or the node to which the random effect applies.
    pub from: NodeId,
    /// The packet's receiver. Equal to `from` if there is no receiver.
    pub to: NodeId,
    /// The message's zero-based sequence number among those sent from `from` to `to`. If no message is
    /// involved, this can be any counter, such as the index of a time interval.
    pub nth: u64,
    /// The number of the packet's duplicate, or 0 for the original.
    pub copy: u16,
    /// The zero-based index of the hop on the packet's route.
    pub hop: u16,
}

thread_local! {
    static ASKED: Cell<u64> = const { Cell::new(0) };
}

/// Returns the number of random streams created on this thread.
///
/// Used only to detect that a run needed no random numbers, and is therefore the same for every seed.
pub fn times_asked() -> u64 {
    ASKED.get()
}

/// A factory of deterministic random streams for one fault or program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Chance {
    key: u64,
}

impl Chance {
    /// Creates the stream factory of `owner` (such as a fault's ID) for the run with the given seed.
    pub fn new(seed: Seed, owner: &str) -> Self {
        Self { key: scramble(seed.0 ^ fnv::hash64(owner.as_bytes())) }
    }

    /// Returns a deterministic stream of random numbers. `effect` names what they decide, such as `"loss"`,
    /// and `cause` identifies the packet or node concerned.
    ///
    /// Inlined so that a literal `effect` is hashed at compile time.
    #[inline]
    pub fn draw(&self, effect: &str, cause: Cause) -> Draw {
        ASKED.set(ASKED.get().wrapping_add(1));
        let effect = fnv::hash64(effect.as_bytes());
        let pair = u64::from(cause.from.0) << 48
            | u64::from(cause.to.0) << 32
            | u64::from(cause.copy) << 16
            | u64::from(cause.hop);
        let a = scramble(self.key ^ effect);
        let b = scramble(a ^ pair);
        let c = scramble(b ^ cause.nth);
        let mut state = [0; 32];
        for (part, word) in state.as_chunks_mut().0.iter_mut().zip([a, b, c, scramble(c ^ a)]) {
            *part = word.to_le_bytes();
        }
        Draw(Xoshiro256PlusPlus::from_seed(state))
    }
}

/// A deterministic stream of random numbers, returned by `Chance::draw` for one effect and key.
#[derive(Clone, Debug)]
pub struct Draw(Xoshiro256PlusPlus);

impl Draw {
    /// Returns 64 uniformly random bits.
    #[inline]
    pub fn bits(&mut self) -> u64 {
        self.0.next_u64()
    }

    /// Returns `true` with probability `share`.
    pub fn happens(&mut self, share: Ratio) -> bool {
        share.covers(self.bits())
    }

    /// Returns a uniformly random integer in `0..end`, or 0 if `end` is 0.
    ///
    /// Multiplies and keeps the high half (Lemire 2019). The bias is below `end` / 2^64, too small to show in
    /// a run. There is no rejection loop, so every call consumes exactly one output.
    pub fn below(&mut self, end: u64) -> u64 {
        ((u128::from(self.bits()) * u128::from(end)) >> 64) as u64
    }

    /// Returns a uniformly random integer in `start..=end`.
    pub fn between(&mut self, start: u64, end: u64) -> u64 {
        start + self.below((end - start).saturating_add(1))
    }

    /// Returns a uniformly random number in `(0, 1]`, with 53 bits of precision.
    pub fn unit(&mut self) -> f64 {
        ((self.bits() >> 11) + 1) as f64 / (1_u64 << 53) as f64
    }

    /// Samples the exponential distribution with the given mean, rounding down.
    ///
    /// Uses inverse transform sampling with the logarithm of `libm`, which gives identical results on every
    /// target.
    pub fn exponential(&mut self, mean: u64) -> u64 {
        (-libm::log(self.unit()) * mean as f64) as u64
    }

    /// Samples the Pareto distribution with minimum `min` and shape `alpha_thousandths / 1000`.
    ///
    /// For a shape of 1 or less the mean is infinite. The result is capped at `max` to avoid absurdly long
    /// packet delays.
    pub fn pareto(&mut self, min: u64, alpha_thousandths: u32, max: u64) -> u64 {
        let alpha = f64::from(alpha_thousandths.max(1)) / 1_000.0;
        let drawn = min as f64 * libm::pow(self.unit(), -1.0 / alpha);
        if drawn >= max as f64 { max } else { drawn as u64 }
    }
}

/// Applies the SplitMix64 finaliser (Steele, Lea and Flood 2014), which spreads every input bit over all
/// output bits.
const fn scramble(mut z: u64) -> u64 {
    z = z.wrapping_add(0x9e37_79b9_7f4a_7c15);
    z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}

#[cfg(test)]
mod tests {
    use super::*;

    const CAUSE: Cause = Cause { from: NodeId(1), to: NodeId(2), nth: 3, copy: 0, hop: 0 };

    fn stream() -> Draw {
        Chance::new(Seed(7), "reliable").draw("loss", CAUSE)
    }

    #[test]
    fn scramble_function_matches_the_splitmix64_reference_values() {
        // First outputs of SplitMix64 from state 0 and 1234567 (reference implementation by Vigna).
        assert_eq!(scramble(0), 0xe220_a839_7b1d_cdaf);
        assert_eq!(scramble(1_234_567), 6_457_827_717_110_365_317);
    }

    #[test]
    fn random_streams_match_their_test_vectors() {
        let mut draw = stream();
        let values: Vec<u64> = (0..3).map(|_| draw.bits()).collect();
        expect_test::expect![[r#"
            [
                9421478592560107073,
                7337977553048825937,
                10810428728374116301,
            ]
        "#]]
        .assert_debug_eq(&values);
        let mut draw = stream();
        let shaped = (
            draw.below(100),
            draw.between(5, 6),
            draw.exponential(1_000_000),
            draw.pareto(1_000, 1_500, 1 << 40),
        );
        expect_test::expect![[r#"
            (
                51,
                5,
                534376,
                2470,
            )
        "#]]
        .assert_debug_eq(&shaped);
    }

    #[test]
    fn random_value_depends_on_the_seed_and_every_part_of_the_stream_key() {
        let first = |owner, effect, cause| Chance::new(Seed(7), owner).draw(effect, cause).bits();
        let base = first("reliable", "loss", CAUSE);
        let others = [
            first("latency", "loss", CAUSE),
            first("reliable", "copy", CAUSE),
            first("reliable", "loss", Cause { from: NodeId(2), to: NodeId(1), ..CAUSE }),
            first("reliable", "loss", Cause { nth: 4, ..CAUSE }),
            first("reliable", "loss", Cause { copy: 1, ..CAUSE }),
            first("reliable", "loss", Cause { hop: 1, ..CAUSE }),
            Chance::new(Seed(8), "reliable").draw("loss", CAUSE).bits(),
        ];
        assert!(others.iter().all(|&other| other != base), "{base} among {others:?}");
    }

    #[test]
    fn creating_a_stream_increments_the_stream_counter() {
        let before = times_asked();
        let chance = Chance::new(Seed(7), "test");
        assert_eq!(times_asked(), before, "a seed alone tells nothing");
        let mut draw = chance.draw("loss", CAUSE);
        draw.bits();
        assert_eq!(times_asked(), before + 1);
    }

    #[test]
    fn observed_frequency_matches_the_probability_within_five_sigma() {
        let (runs, share) = (100_000_u64, Ratio::percent(7));
        let chance = Chance::new(Seed(1), "test");
        let hits =
            (0..runs).filter(|&nth| chance.draw("hit", Cause { nth, ..CAUSE }).happens(share)).count() as f64;
        let (mean, deviation) = (0.07 * runs as f64, (runs as f64 * 0.07 * 0.93).sqrt());
        assert!((hits - mean).abs() < 5.0 * deviation, "{hits} hits, expected {mean}");
    }

    #[test]
    fn exponential_samples_have_the_requested_mean() {
        let (runs, mean) = (100_000_u64, 1_000_000_u64);
        let chance = Chance::new(Seed(1), "test");
        let sum: u64 =
            (0..runs).map(|nth| chance.draw("wait", Cause { nth, ..CAUSE }).exponential(mean)).sum();
        // An exponential's standard deviation equals its mean, so the standard error is mean / √runs.
        let off = (sum as f64 / runs as f64 - mean as f64).abs();
        assert!(off < 5.0 * mean as f64 / (runs as f64).sqrt(), "mean off by {off}");
    }
}
