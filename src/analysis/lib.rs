//! Analyses of a [`Trace`](lightcone_engine::sim::Trace). They need nothing else, so they apply to imported logs too.
//!
//! [`Causality`] is the reference for happens-before: it follows the trace's own edges and uses no clock. The clocks are
//! judged against it.
//!
//! | modules | job |
//! |---|---|
//! | [`causality`], [`cuts`] | happens-before, light cones and consistent cuts |
//! | [`stamps`], [`fold`], [`derivation`], [`judgement`] | each clock's stamps, where they come from, and how often their order is wrong |
//! | [`anomalies`], [`detection`] | lost, duplicated and late messages; the quality of a failure detector |
//! | [`history`] | consistency levels of client operations, up to linearizability |
//! | [`search`], [`shapes`], [`pattern`] | events by text, by message shape, or by a drawn pattern |
//! | [`statistics`], [`measures`], [`meters`], [`series`], [`trips`] | counts, costs, rates and round trips |
//! | [`plots`] | plots as plain data |
//! | [`compare`] | the differences between two runs |
//! | [`quiz`] | generated questions about a run |
//! | [`ddmin()`] | delta debugging |

// The tests of this package are native. Those for WebAssembly are in `tests/web`.
#![cfg(not(all(any(test, doctest), target_arch = "wasm32")))]

pub mod anomalies;
pub mod causality;
pub mod compare;
pub mod cuts;
mod ddmin;
pub mod derivation;
pub mod detection;
pub mod fold;
pub mod history;
#[doc(hidden)]
pub mod instrument;
pub mod judgement;
#[doc(hidden)]
pub mod lettered;
pub mod measures;
pub mod meters;
pub mod pattern;
pub mod plots;
#[doc(hidden)]
pub mod practice;
#[cfg(test)]
mod puppets;
pub mod quiz;
pub mod search;
pub mod series;
pub mod shapes;
pub mod stamps;
pub mod statistics;
pub mod trips;

pub use anomalies::{Backward, Trouble, TroubleKind};
pub use causality::{Causality, Cone, Relation};
pub use compare::{Comparison, ComparisonTask, Divergence, Standing};
pub use cuts::{Breach, Frontier, Transit};
pub use ddmin::ddmin;
pub use derivation::Derivation;
pub use history::{History, Level, Verdict};
pub use judgement::{Judgement, Tally};
pub use meters::{Holder, Meters};
pub use pattern::{BadPattern, Matches, Pattern};
pub use shapes::{Shape, Shapes};
pub use stamps::{EventStamps, Stamps};
pub use statistics::Statistics;

/// The texts of this package, for `say!`.
#[doc(hidden)]
pub const WORDS: lightcone_words::Catalogue = lightcone_words::catalogue!(include_str!("words.txt"));
use lightcone_words::english as plain_text;
