//! The deterministic simulator and what it is built on.
//!
//! | module | job |
//! |---|---|
//! | [`base`] | kinds of time, ids, exact ratios, seeds and random streams |
//! | [`clocks`] | logical and physical clocks as plain values |
//! | [`sim`] | nodes, network, event queue, trace and tape |
//!
//! Each module uses only those above it in the table. [`label`] gives the display text of a word in a trace. The page compiles
//! this package for speed and most others for size.

// The tests of this package are native. Those for WebAssembly are in `tests/web`.
#![cfg(not(all(any(test, doctest), target_arch = "wasm32")))]

pub mod base;
pub mod clocks;
mod labels;
pub mod sim;

pub use labels::label;

/// The texts of this package, for `say!`.
#[doc(hidden)]
pub const WORDS: lightcone_words::Catalogue = lightcone_words::catalogue!(include_str!("words.txt"));
use lightcone_words::english as plain_text;

/// The file of display texts that [`label`] reads.
#[doc(hidden)]
pub const LABELS: &str = include_str!("labels.txt");
