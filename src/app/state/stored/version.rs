//! The version of stored runs.

/// The version of the engine's rules and of the trace encoding, written into links and exported runs. A link
/// with an older version opens with a warning, and one with a newer version is rejected.
///
/// The version is not incremented when a single scene changes, because the trace hash in a link detects that.
pub const FORMAT: u16 = 1;
