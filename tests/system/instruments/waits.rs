//! The instrument `waits`.
