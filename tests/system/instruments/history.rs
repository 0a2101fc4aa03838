//! The instrument `history`.
