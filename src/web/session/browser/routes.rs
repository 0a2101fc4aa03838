//! The session's addresses: `open` follows one, and `keep` writes where the learner is.

pub mod keep;
pub mod open;
