//! Experiments over many runs of a scene.
//!
//! | module or item | job |
//! |---|---|
//! | [`Sweep`], [`Tally`] | run a range of seeds and count the verdicts of each claim |
//! | [`matrix`], [`Row`] | the fault matrix: claims against broken assumptions |
//! | [`odds`] | how often a claim holds if a run continues with other seeds |
//! | [`shrink()`] | reduce a run that breaks a claim to the faults that it needs |
//! | `storm` | draws random faults for a stretch of a run |
//! | [`search`] | exhaustive search of a state space |
//! | [`orders`], [`every_order`] | that search over every order of a scene's events |
//! | `solver` | that search over the moves of a board |
//! | [`searcher`] | one interface for the searches of all scenes |
//! | [`measured`] | a scene's plots of many runs: [`curves`] (from [`tradeoff`]), [`remedies`] and [`shared_line`] |

pub mod every_order;
pub mod matrix;
pub mod measured;
pub mod odds;
pub mod orders;
mod rows;
pub mod search;
pub mod searcher;
mod shrink;
#[doc(hidden)]
pub mod solver;
mod storm;
mod sweep;
mod tally;

pub use matrix::Matrix;
pub use rows::{BadRow, Row};
pub use shrink::{Shrunk, shrink, smallest};
pub use sweep::Sweep;
pub use tally::{Judgement, Share, Tally};

pub use crate::scenes::cascade::remedies;
pub use crate::scenes::circuit::shared_line;
pub use crate::scenes::timeouts::curves;
/// # Example
/// ```
/// # use lightcone_course as lightcone;
/// use lightcone::explore::tradeoff;
///
/// let curve = tradeoff::curve("fixed", &[300_000_000, 2_000_000_000], 0..2).expect("it can be turned so");
/// assert!(curve[0].delay_mean() < curve[1].delay_mean());
/// assert!(curve[0].false_alarms > curve[1].false_alarms);
/// ```
pub use crate::scenes::timeouts::tradeoff;
