//! Represents the values of keys as rolling hashes, which can be compared and concatenated without their
//! text.
//!
//! Following Karp and Rabin, a string is treated as a number in a large base, modulo a prime. The hash of a
//! concatenation follows from the hashes of its parts, so a search can visit millions of states without
//! building a string. Colliding strings would be treated as equal. With a 61-bit prime, the probability is
//! about 10⁻¹⁸ per character in each comparison.
//!
//! Source: R. M. Karp and M. O. Rabin, "Efficient randomized pattern-matching algorithms", IBM Journal of
//! Research and Development 31 (1987).

use super::search::spread;
use super::{Action, Value};

const PRIME: u64 = (1 << 61) - 1;
const BASE: u64 = 0x0b4e_5f21_9d37_c6a3;

/// The value of a key, represented by its rolling hash and length.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Content {
    hash: u64,
    length: u32,
}

impl Content {
    /// A sentinel for a value that no read can match, even after further appends. Its length exceeds that of
    /// every real value.
    pub(super) const UNREAD: Self = Self { hash: 0, length: 1 << 31 };

    /// Hashes this value together with its key, as one term of the hash of a whole state.
    pub(super) fn hash_with_key(self, key: u32) -> u64 {
        spread(self.hash ^ (u64::from(self.length) << 32 | u64::from(key)).rotate_left(17))
    }
}

/// The precomputed hashes of all values in a history.
#[derive(Clone, Debug)]
pub(super) struct ValueHashes {
    contents: Vec<Content>,
    /// The rolling hash's `BASE`, raised to the length of each value. Used to compute the hash of a
    /// concatenation.
    powers: Vec<u64>,
    /// For each value, the hashes of all its prefixes, or `None` if the history has no appends. 32 bits are
    /// enough, because a collision only makes the search prune less.
    prefix_hashes: Option<Vec<Vec<u32>>>,
}

impl ValueHashes {
    /// Hashes `values`. If `joined` is set, the history has appends, and all prefixes are hashed too.
    pub(super) fn of(values: &[String], joined: bool) -> Self {
        let (mut contents, mut powers, mut beginnings) = (Vec::new(), Vec::new(), Vec::new());
        // The first value is always the empty one, even in a history without values. The last represents a
        // held lock.
        let values = values.iter().map(String::as_str).skip(1);
        for value in [""].into_iter().chain(values).chain(["locked"]) {
            let (mut hash, mut power) = (0, 1);
            let mut own = Vec::with_capacity(if joined { value.len() } else { 0 });
            for byte in value.bytes() {
                hash = modulo(times(hash, BASE) + u64::from(byte) + 1);
                power = times(power, BASE);
                if joined {
                    own.push(hash as u32);
                }
            }
            contents.push(Content { hash, length: value.len() as u32 });
            powers.push(power);
            beginnings.push(own);
        }
        Self { contents, powers, prefix_hashes: joined.then_some(beginnings) }
    }

    pub(super) fn content(&self, value: Value) -> Content {
        self.contents[value.0 as usize]
    }

    /// Returns the special value that a lock has while it is held.
    pub(super) fn locked(&self) -> Value {
        Value(self.contents.len() as u32 - 1)
    }

    /// Returns whether the history has appends, so that values can grow.
    pub(super) fn can_grow(&self) -> bool {
        self.prefix_hashes.is_some()
    }

    /// Returns a key's content after `action`, or `None` if the action's result contradicts `held`.
    pub(super) fn after(&self, held: Content, action: Action) -> Option<Content> {
        match action {
            Action::Read(value) => (held == self.content(value)).then_some(held),
            Action::Refused(value) => (held != self.content(value)).then_some(held),
            Action::Write(value) => Some(self.content(value)),
            Action::Swap(old, new) => (held == self.content(old)).then(|| self.content(new)),
            Action::Append(value) => {
                let more = self.content(value);
                let hash = modulo(times(held.hash, self.powers[value.0 as usize]) + more.hash);
                Some(Content { hash, length: held.length.saturating_add(more.length) })
            }
        }
    }

    /// Returns whether `held` equals `value` or could become it through appends alone.
    pub(super) fn could_become(&self, held: Content, value: Value) -> bool {
        let whole = self.content(value);
        match &self.prefix_hashes {
            Some(beginnings) if held.length < whole.length => {
                let last = (held.length as usize).checked_sub(1);
                last.is_none_or(|last| beginnings[value.0 as usize][last] == held.hash as u32)
            }
            _ => held == whole,
        }
    }
}

const fn modulo(number: u64) -> u64 {
    number % PRIME
}

fn times(a: u64, b: u64) -> u64 {
    (u128::from(a) * u128::from(b) % u128::from(PRIME)) as u64
}
