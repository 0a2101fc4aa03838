//! Analyses of a [`Trace`](lightcone_engine::sim::Trace). They need no other input, so they also work on
//! imported logs.
//!
//! [`Causality`] is the reference for the happened-before relation: it follows the trace's own edges and uses
//! no clock. [`Stamps`] holds each clock's timestamps, which are evaluated against it. [`History`] holds
//! client operations for consistency checks, and [`Comparison`] compares two runs.
//!
//! | Modules | Purpose |
//! |---|---|
//! | [`causality`], [`cuts`] | Happened-before, light cones and consistent cuts |
//! | [`stamps`], [`fold`], [`derivation`] | Each clock's timestamps, and how they are derived |
//! | [`judgement`] | How often each clock orders events wrongly |
//! | [`anomalies`], [`detection`] | Lost, duplicated and late messages; failure detector quality |
//! | [`history`] | Consistency levels of client operations, up to linearizability |
//! | [`search`], [`shapes`], [`pattern`] | Finding events by text, message shape or drawn pattern |
//! | [`statistics`], [`measures`], [`meters`], [`series`], [`trips`] | Counts, costs, rates and round trips |
//! | [`partial`] | Causality in an incomplete log, or without hidden messages |
//! | [`plots`] | Plots as plain data |
//! | [`compare`] | The differences between two runs |
//! | [`quiz`] | Generated questions about a run |
//! | [`ddmin()`] | Delta debugging |

// The tests of this package are native. Those for WebAssembly are in `tests/web`.
#![cfg(not(all(any(test, doctest), target_arch = "wasm32")))]

pub mod anomalies;
pub mod causality;
pub mod compare;
pub mod cuts;
mod ddmin;
pub mod derivation;
pub mod detection;
pub mod dots;
pub mod fold;
pub mod history;
pub mod instrument;
pub mod judgement;
pub mod lettered;
pub mod measures;
pub mod meters;
pub mod outline;
pub mod partial;
pub mod pattern;
pub mod plots;
pub mod practice;
pub mod quiz;
pub mod search;
pub mod series;
pub mod shapes;
pub mod stamps;
pub mod statistics;
#[cfg(test)]
mod test_traces;
pub mod trips;

pub use anomalies::{Backward, Trouble, TroubleKind};
pub use causality::{Causality, Cone, Relation};
pub use compare::{Comparison, ComparisonTask, Divergence, Standing};
pub use cuts::{Breach, Frontier, Transit};
pub use ddmin::{Shrinker, ddmin};
pub use derivation::Derivation;
pub use history::{History, Level, Verdict};
pub use judgement::{Judgement, Tally};
pub use meters::{Holder, Meters};
pub use pattern::{BadPattern, Matches, Pattern};
pub use shapes::{Shape, Shapes};
pub use stamps::{EventStamps, Stamps};
pub use statistics::Statistics;

/// The UI strings of this package, which `say!` looks up.
pub const WORDS: lightcone_words::Catalogue = lightcone_words::catalogue!(include_str!("words.txt"));
use lightcone_words::english as plain_text;
