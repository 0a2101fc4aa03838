//! The instrument `clocks`.
