//! A user's program in a session: its source, the debugger, submissions, and the runs that it fails or
//! survives.

pub(crate) mod debugger;
pub(crate) mod program;
pub(crate) mod submission;
pub mod survived;
pub mod unrun;
