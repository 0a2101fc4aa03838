//! The titles of the exercises, and what the judge is asked and answers, as plain data.
//!
//! The page depends on this package and not on `lightcone-judge`, which brings the interpreter along.

// The tests of this package are native. Those for WebAssembly are in `tests/web`.
#![cfg(not(all(any(test, doctest), target_arch = "wasm32")))]

mod ask;
mod run;
pub mod sandbox;
mod verdict;
#[doc(hidden)]
pub mod workload;

use lightcone_words::say;

pub use ask::{Answer, Ask, Task};
pub use run::{Kind, Line, Partition, Run, Step};
pub use verdict::{Broken, Mistake, Report, Test, Verdict};

/// The texts of this package, for `say!`.
#[doc(hidden)]
pub const WORDS: lightcone_words::Catalogue = lightcone_words::catalogue!(include_str!("words.txt"));
use lightcone_words::english as plain_text;

/// The ids and titles of all exercises, in teaching order.
pub const TITLES: [(&str, &str); 5] = [
    ("lamport", say!("judge.lamport")),
    ("vector", say!("judge.vector")),
    ("causal", say!("judge.causal")),
    ("lease", say!("judge.lease")),
    ("elector", say!("judge.elector")),
];
