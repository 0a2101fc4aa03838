//! The Lab's own logic: its menu, its claims, its pace and the length of its timeline.

pub mod claims;
pub mod continued;
pub mod forecast;
pub mod menu;
pub mod pacing;

pub use crate::lesson::choose;
