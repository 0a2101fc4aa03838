//! The instrument `cut`.
