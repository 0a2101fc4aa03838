//! The instrument `queue`.
