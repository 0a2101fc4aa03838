//! The screens that own their state.

pub mod draw;
pub mod play;
pub mod practice;
pub mod puzzle;
