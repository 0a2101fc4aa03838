//! Caches the results of slow work that several tests need, such as a search, so that it runs only once.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, OnceLock};

/// A thread-safe cache of computed results. A key must include every input that its result depends on.
pub struct Memo<T>(Mutex<BTreeMap<String, Arc<OnceLock<T>>>>);

impl<T: Clone> Memo<T> {
    pub const fn new() -> Self {
        Self(Mutex::new(BTreeMap::new()))
    }

    /// Returns the result for `key`, computing it with `work` on first use. Waits only for a test that is
    /// computing the same key.
    pub fn get(&self, key: String, work: impl FnOnce() -> T) -> T {
        let result =
            Arc::clone(self.0.lock().expect("no work is done under the lock").entry(key).or_default());
        result.get_or_init(work).clone()
    }
}
