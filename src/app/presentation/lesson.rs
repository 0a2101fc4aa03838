//! A lesson's explanations, chapters, recap and worksheet, and the linter that checks its pictures.

pub mod chapter;
pub mod explanation;
pub(crate) mod lint;
pub mod paper;
pub mod recap;
