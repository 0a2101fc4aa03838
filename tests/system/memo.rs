//! Results of slow work that several tests need, such as a search, so that it is done once.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, OnceLock};

/// The results so far, each under a key that says all that it depends on.
pub struct Memo<T>(Mutex<BTreeMap<String, Arc<OnceLock<T>>>>);

impl<T: Clone> Memo<T> {
    pub const fn new() -> Self {
        Self(Mutex::new(BTreeMap::new()))
    }

    /// The result for a key. A test waits only for one that works on the same key.
    pub fn get(&self, key: String, work: impl FnOnce() -> T) -> T {
        let result =
            Arc::clone(self.0.lock().expect("no work is done under the lock").entry(key).or_default());
        result.get_or_init(work).clone()
    }
}
