//! The runs that are shown beside the current one.

pub(crate) mod run;
pub(crate) mod runs;
pub(crate) mod spec;
