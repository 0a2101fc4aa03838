//! Readers for the supported log formats.

pub(crate) mod cassandra;
pub(crate) mod clocks;
pub(crate) mod guess;
pub(crate) mod jepsen;
pub(crate) mod maelstrom;
pub mod packet_capture;
pub(crate) mod run;
pub(crate) mod seqtrace;
pub(crate) mod spans;
pub(crate) mod tlc;
