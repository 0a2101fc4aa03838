//! Basic types shared by the simulator and the packages built on it.
//!
//! | Items | Purpose |
//! |---|---|
//! | [`TrueTime`], [`WallReading`], [`MonotonicReading`], [`Duration`] | Time types that cannot be mixed |
//! | [`NodeId`], [`EventId`], [`MessageId`], [`LinkId`], [`SpanId`] | IDs |
//! | [`Seed`], [`Chance`], [`Cause`], [`Draw`] | Deterministic random streams, selected by a key |
//! | [`Ratio`], [`TokenBucket`] | Exact probabilities and rate limits |
//! | [`Doc`] | The module comment of a catalogue entry, split into sections |
//! | [`late`] | Code that the release page loads after its callers |
//! | [`Sort`], [`map_of`], [`reserve_heap`] | Helpers that keep the WebAssembly module small and fast |

mod bucket;
mod chance;
mod doc;
mod ids;
pub mod late;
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

/// Builds a map from key-value pairs. If a key is repeated, the last value wins.
///
/// `collect` would sort the pairs first. That pays off only for thousands of pairs, and adds a copy of the
/// sort to the WebAssembly module for each iterator type.
pub fn map_of<K: Ord, V>(pairs: impl IntoIterator<Item = (K, V)>) -> BTreeMap<K, V> {
    let mut map = BTreeMap::new();
    map.extend(pairs);
    map
}

/// Makes the allocator obtain `bytes` of memory in one request, ahead of work that needs them.
///
/// In WebAssembly, the allocator would otherwise grow the heap 64 KB at a time, which is slow. Memory that
/// stays unused costs nothing.
pub fn reserve_heap(bytes: usize) {
    let mut room = Vec::<u8>::new();
    let _refused = room.try_reserve_exact(bytes);
    std::hint::black_box(room);
}
