//! Dial values as the types that the faults reckon with.
//!
//! Values have been checked against their dials before a fault sees them, so that these never fail on what a
//! person chose. Must not know any fault.

use lightcone_engine::base::{Duration, NodeId, Ratio};

/// The values, one a dial. A caller written against an earlier release gives none for the later dials, whose default is 0.
///
/// # Panics
/// When there are more than the fault has dials, which the catalogue makes impossible.
pub(crate) fn each<const N: usize>(values: &[i64]) -> [i64; N] {
    assert!(values.len() <= N, "{} values for a fault of {N} dials", values.len());
    std::array::from_fn(|place| values.get(place).copied().unwrap_or(0))
}

/// The value of a dial that counts nodes from 1, with 0 for none.
pub(crate) fn node(value: i64) -> Option<NodeId> {
    u16::try_from(value - 1).ok().map(NodeId)
}

/// The value of a dial that counts millionths.
pub(crate) fn share(value: i64) -> Ratio {
    Ratio::per_million(u32::try_from(value).unwrap_or(0))
}

/// The value of a dial that counts nanoseconds.
pub(crate) fn nanos(value: i64) -> Duration {
    Duration(value.unsigned_abs())
}
