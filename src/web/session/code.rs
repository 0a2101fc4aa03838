//! The editors of the learner's code: the exercises and the sandbox.

pub mod exercise;
pub mod sandbox;
