//! The instrument `logs`.
