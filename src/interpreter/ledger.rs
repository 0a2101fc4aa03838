//! Counts the steps used by a program's calls, and caches the results of expensive calls.
//!
//! A call's result depends only on the code and the arguments, so it can be reused. This lets a program with
//! long loops be called thousands of times. This module does not depend on what the functions do.

use std::collections::BTreeMap;

use crate::diagnostic::{Diagnostic, SourcePos};
use crate::value::Value;

/// Minimum number of steps that a call must take for its result to be cached.
const MIN_CACHED_STEPS: u32 = 2_000;

/// A cache key: a function's index and all its arguments, encoded as integers.
pub(crate) type Key = Vec<i128>;

/// A call's result and its printed output.
pub(crate) type Answer = (Result<Value, Diagnostic>, String);

/// A cached call: its result and output, and the values of its arguments after the call.
type CachedCall = (Answer, Vec<Value>);

#[derive(Debug, Default)]
pub(crate) struct Ledger {
    /// Total number of interpreter steps used by all calls so far.
    pub(crate) spent: u64,
    /// The most expensive call so far: its step count, function name and source position.
    longest: (u32, String, SourcePos),
    known: BTreeMap<Key, CachedCall>,
}

impl Ledger {
    /// Returns the cache key of a call. Returns `None` if no call has yet been expensive enough to cache, or
    /// if an argument cannot be encoded.
    pub(crate) fn key(&self, function: u32, given: &[&mut Value]) -> Option<Key> {
        if self.longest.0 < MIN_CACHED_STEPS {
            return None;
        }
        let mut key = vec![function.into()];
        given.iter().all(|value| value.encode_key(&mut key)).then_some(key)
    }

    /// Returns the cached result for `key`, if any, and applies that call's changes to the arguments in
    /// `given`.
    pub(crate) fn replay_cached(&self, key: &Key, given: &mut [&mut Value]) -> Option<Answer> {
        let (done, left) = self.known.get(key)?;
        for (value, left) in given.iter_mut().zip(left) {
            (**value).clone_from(left);
        }
        Some(done.clone())
    }

    pub(crate) fn record_call(
        &mut self,
        (name, at, steps): (&str, SourcePos, u32),
        key: Option<Key>,
        done: &Answer,
        given: &[&mut Value],
    ) {
        self.spent += u64::from(steps);
        if steps > self.longest.0 {
            self.longest = (steps, name.to_owned(), at);
        }
        if let Some(key) = key.filter(|_| steps >= MIN_CACHED_STEPS) {
            self.known.insert(key, (done.clone(), given.iter().map(|value| (**value).clone()).collect()));
        }
    }

    /// Returns an error if all calls together have taken more than `max` steps.
    pub(crate) fn check_budget(&self, max: u64) -> Result<(), Diagnostic> {
        if self.spent <= max {
            return Ok(());
        }
        let (steps, name, at) = &self.longest;
        let what = format!(
            "this takes too long to test repeatedly: one call of `{name}` took {steps} steps, and all calls together may take at most {max}"
        );
        Err(Diagnostic::compile_error(*at, what)
            .help("make it do less work: is there a loop that could be shorter?"))
    }
}
