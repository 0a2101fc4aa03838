//! Serialisation of slices of a column. Numbers keep their fixed width, so this is about as fast as a copy.
//!
//! Must not depend on what the values mean.

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::codec::Codec;

/// A value type whose slices can be serialised in bulk, for use in a `Column`.
pub(crate) trait Packed: Serialize + DeserializeOwned {
    /// Serialises `values` and appends them to `bytes`.
    #[inline(never)]
    fn pack(values: &[Self], bytes: &mut Vec<u8>) {
        values.iter().for_each(|value| Codec::Compact.encode(value, bytes));
    }

    /// Fills `values` from the front of `bytes`. Returns `None` if the input is truncated.
    #[inline(never)]
    fn unpack(values: &mut [Self], bytes: &mut &[u8]) -> Option<()> {
        values.iter_mut().try_for_each(|value| take(bytes).map(|taken| *value = taken))
    }
}

macro_rules! numbers {
    ($($number:ty),*) => {$(
        impl Packed for $number {
            #[inline(never)]
            fn pack(values: &[Self], bytes: &mut Vec<u8>) {
                let from = bytes.len();
                bytes.resize(from + size_of_val(values), 0);
                for (to, value) in bytes[from..].as_chunks_mut().0.iter_mut().zip(values) {
                    *to = value.to_le_bytes();
                }
            }

            #[inline(never)]
            fn unpack(values: &mut [Self], bytes: &mut &[u8]) -> Option<()> {
                let own = bytes.split_off(..size_of_val(values))?;
                for (value, from) in values.iter_mut().zip(own.as_chunks().0) {
                    *value = Self::from_le_bytes(*from);
                }
                Some(())
            }
        }
    )*};
}

numbers!(u16, u32, u64, i64);

/// Deserialises one Postcard value from the front of `bytes`, and advances `bytes`.
pub(crate) fn take<T: DeserializeOwned>(bytes: &mut &[u8]) -> Option<T> {
    let (value, rest) = postcard::take_from_bytes(bytes).ok()?;
    *bytes = rest;
    Some(value)
}
