//! The parts of the Lab that only show a run.

pub(crate) mod debris;
pub mod opening;
pub mod written;
