//! Lightcone's course: the simulated systems (scenes), their lessons, and experiments over many runs.
//!
//! A `Scene` defines a system, with adjustable parameters (dials) and checkable statements about its runs
//! (claims). A [`RunSpec`](scenes::RunSpec) identifies one reproducible run of a scene, and a `Lesson` guides
//! a learner through such runs.
//!
//! | Module | Contents |
//! |---|---|
//! | [`scenes`] | The scene catalogue, with each scene's topology, programs, script, dials and claims |
//! | [`lesson`] | The Markdown format of lessons, and the syllabus |
//! | `challenge` | The sandbox's workloads, and the submission of a learner's program to one |
//! | `board`, `puzzle` | Runs that are played move by move, and the puzzles built on them |
//! | `protocols` | The classic protocols that the Lab offers |
//! | [`explore`] | Sweeps over seeds, the fault matrix, exhaustive search and shrinking |

// The tests of this package are native. Those for WebAssembly are in `tests/web`.
#![cfg(not(all(any(test, doctest), target_arch = "wasm32")))]

pub mod board;
pub mod challenge;
pub mod explore;
pub mod lesson;
mod phrases;
pub mod protocols;
pub mod puzzle;
pub mod scenes;

/// This package's translatable strings, which `say!` looks up.
pub const WORDS: lightcone_words::Catalogue = lightcone_words::catalogue!(protocols::catalogue::WORDS);
use lightcone_words::english as plain_text;
