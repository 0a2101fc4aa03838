//! The instrument `roles`.
