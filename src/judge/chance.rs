//! The random number generator for the judge's random runs. A seed gives the same sequence on every platform.

use rand::rngs::Xoshiro256PlusPlus;
use rand::{Rng, SeedableRng};

pub(crate) struct Chance(Xoshiro256PlusPlus);

impl Chance {
    pub(crate) fn new(seed: u64) -> Self {
        // Fill the state with SplitMix64, as the generator's authors do.
        let mut state = [0; 32];
        let mut word = seed;
        for part in state.as_chunks_mut::<8>().0 {
            word = word.wrapping_add(0x9E37_79B9_7F4A_7C15);
            let mut mixed = (word ^ (word >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
            mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
            part.copy_from_slice(&(mixed ^ (mixed >> 31)).to_le_bytes());
        }
        Self(Xoshiro256PlusPlus::from_seed(state))
    }

    /// Returns a random number in `0..end`, where `end` must be at least 1. Scales by multiplication, which
    /// keeps the bias within 2⁻³².
    pub(crate) fn below(&mut self, end: usize) -> usize {
        ((u128::from(self.0.next_u64()) * end as u128) >> 64) as usize
    }

    /// Returns `true` with the given probability in percent.
    pub(crate) fn percent(&mut self, percent: usize) -> bool {
        self.below(100) < percent
    }
}
