//! The sandbox's state: the debugger and the submission of a program's run.

pub(crate) mod debugger;
pub(crate) mod submission;
