//! The screens that keep their own state outside `Model`, and the editor of an exercise.
//!
//! Each is one small machine, so its folder holds its state, its logic and its view-model.

pub mod editor;
pub mod exercise;
pub mod play;
pub(crate) mod practice;
pub mod puzzle;
