//! A user's program in a session: its text, its debugger, its submission, and the runs that break it or that it survives.

pub(crate) mod counterexample;
pub mod debugger;
pub(crate) mod program;
pub mod submission;
pub mod survived;
