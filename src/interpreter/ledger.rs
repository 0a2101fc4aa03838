//! What the calls of a program have cost, and what those gave that took long.
//!
//! A call is a function of the code and what it is given, so the same call again gives the same: a program with long loops
//! can be called thousands of times. It does not know what is called.

use std::collections::BTreeMap;

use crate::diagnostic::{Diagnostic, Spot};
use crate::value::Value;

/// From how many steps on the answer of a call is kept.
const LONG: u32 = 2_000;

/// A function and all that it is given, as numbers.
pub(crate) type Key = Vec<i128>;

/// What a call gave, and what it printed.
pub(crate) type Answer = (Result<Value, Diagnostic>, String);

/// A call's answer, and what became of its arguments.
type Done = (Answer, Vec<Value>);

#[derive(Debug, Default)]
pub(crate) struct Ledger {
    /// All steps so far.
    pub(crate) spent: u64,
    /// The call that took most of them: its steps, the function's name and place.
    longest: (u32, String, Spot),
    known: BTreeMap<Key, Done>,
}

impl Ledger {
    /// The key of a call, if one like it may be known or is worth to be kept.
    pub(crate) fn key(&self, function: u32, given: &[&mut Value]) -> Option<Key> {
        if self.longest.0 < LONG {
            return None;
        }
        let mut key = vec![function.into()];
        given.iter().all(|value| value.spell(&mut key)).then_some(key)
    }

    /// Gives what the same call gave before.
    pub(crate) fn again(&self, key: &Key, given: &mut [&mut Value]) -> Option<Answer> {
        let (done, left) = self.known.get(key)?;
        for (value, left) in given.iter_mut().zip(left) {
            (**value).clone_from(left);
        }
        Some(done.clone())
    }

    pub(crate) fn note(
        &mut self,
        (name, at, steps): (&str, Spot, u32),
        key: Option<Key>,
        done: &Answer,
        given: &[&mut Value],
    ) {
        self.spent += u64::from(steps);
        if steps > self.longest.0 {
            self.longest = (steps, name.to_owned(), at);
        }
        if let Some(key) = key.filter(|_| steps >= LONG) {
            self.known.insert(key, (done.clone(), given.iter().map(|value| (**value).clone()).collect()));
        }
    }

    /// Whether all calls together took no more than so many steps.
    pub(crate) fn within(&self, most: u64) -> Result<(), Diagnostic> {
        if self.spent <= most {
            return Ok(());
        }
        let (steps, name, at) = &self.longest;
        let what = format!(
            "this takes too long to test repeatedly: one call of `{name}` took {steps} steps, and all calls together may take at most {most}"
        );
        Err(Diagnostic::reading(*at, what)
            .help("make it do less work: is there a loop that could be shorter?"))
    }
}
