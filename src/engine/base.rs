//! The ground floor: kinds of time, ids, exact ratios, seeds and streams of chance.
//!
//! Knows nothing above it. What is here is used by every layer, so it stays small.

mod bucket;
mod chance;
mod doc;
mod ids;
mod ratio;
mod sort;
mod time;

pub use bucket::TokenBucket;
pub use chance::{Cause, Chance, Draw, Seed, times_asked};
pub use doc::Doc;
#[doc(hidden)]
pub use doc::{comment_bytes, comment_length};
pub use ids::{EventId, LinkId, MessageId, NodeId, SpanId};
pub use ratio::Ratio;
pub use sort::Sort;
pub use time::{Duration, MonotonicReading, TrueTime, WallReading};

use std::collections::BTreeMap;

/// A map of these pairs; of equal keys the last counts. `collect` sorts first, which pays for thousands of pairs and brings
/// a sort of its own into the page for each kind of iterator.
pub fn map_of<K: Ord, V>(pairs: impl IntoIterator<Item = (K, V)>) -> BTreeMap<K, V> {
    let mut map = BTreeMap::new();
    map.extend(pairs);
    map
}

/// Has the allocator get so many bytes at once, for work that is about to need them. In WebAssembly it would ask the browser for
/// 64 KB at a time, which is slow; memory that stays unused costs nothing.
pub fn reserve_heap(bytes: usize) {
    let mut room = Vec::<u8>::new();
    let _refused = room.try_reserve_exact(bytes);
    std::hint::black_box(room);
}
