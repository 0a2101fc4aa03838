//! The FNV-1a hash, which is simple and stable. Stored runs, sessions and translations depend on its values.

/// Returns the 64-bit FNV-1a hash of `bytes`.
#[inline]
pub const fn hash64(bytes: &[u8]) -> u64 {
    hash(bytes, 0xcbf2_9ce4_8422_2325, 0x0100_0000_01b3)
}

/// Returns the 32-bit FNV-1a hash of `bytes`.
#[inline]
pub const fn hash32(bytes: &[u8]) -> u32 {
    // The low half of a product depends only on the low halves of its factors.
    hash(bytes, 0x811c_9dc5, 0x0100_0193) as u32
}

#[inline]
const fn hash(mut bytes: &[u8], mut state: u64, prime: u64) -> u64 {
    while let [byte, rest @ ..] = bytes {
        (state, bytes) = ((state ^ *byte as u64).wrapping_mul(prime), rest);
    }
    state
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hashes_match_the_published_test_vectors() {
        assert_eq!([hash32(b""), hash32(b"foobar")], [0x811c_9dc5, 0xbf9c_f968]);
        assert_eq!([hash64(b""), hash64(b"foobar")], [0xcbf2_9ce4_8422_2325, 0x8594_4171_f739_67e8]);
    }
}
