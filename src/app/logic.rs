//! The middle floor: the code that changes the state, reads and writes its stored forms, and answers questions
//! about it.
//!
//! It never imports the presentation.

pub(crate) mod address;
pub(crate) mod comparing;
pub mod hand_in;
pub(crate) mod imported_log;
pub(crate) mod lab;
pub(crate) mod lesson;
pub(crate) mod queries;
pub(crate) mod sandbox;
pub(crate) mod screens;
pub(crate) mod storage;
pub(crate) mod update;
