//! Readers for logs with a vector clock on each event: ShiViz and related formats.

pub(crate) mod govector;
pub(crate) mod regex_reader;
pub(crate) mod shiviz;
pub(crate) mod stamped;
pub(crate) mod tsviz;
