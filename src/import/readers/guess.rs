//! Heuristic readers for logs without a specification: JSON, tables and plain lines. The role of each field
//! is inferred from its name and values.

pub(crate) mod columnar_json;
pub(crate) mod fit;
pub(crate) mod id_lines;
pub(crate) mod json;
pub(crate) mod message_matching;
pub(crate) mod ndjson;
pub(crate) mod rows;
pub(crate) mod table;
pub(crate) mod vector_clock_lines;
