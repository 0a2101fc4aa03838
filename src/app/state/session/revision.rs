//! Identifies one version of a session's run, so that caches can tell whether they are up to date.

use std::sync::atomic::{AtomicU64, Ordering};

/// A cache key that changes with a session's scene, seed, settings or recorded actions, but not with its
/// position. No two sessions share a revision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Revision(u64);

impl Revision {
    /// Returns a revision that has not been used before.
    pub(super) fn fresh() -> Self {
        static NEXT: AtomicU64 = AtomicU64::new(0);
        Self(NEXT.fetch_add(1, Ordering::Relaxed))
    }
}
