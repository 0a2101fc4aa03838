//! What the sandbox remembers about a program's run: its debugger and its submission.

pub(crate) mod debugger;
pub(crate) mod submission;
