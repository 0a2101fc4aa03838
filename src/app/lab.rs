//! The Lab's own logic: its menu, its claims, its camera and pace, and changes to its run.

pub(crate) mod camera;
pub mod claims;
pub mod clock;
pub mod continued;
pub mod debris;
pub mod effect;
pub mod forecast;
pub mod menu;
pub mod opening;
pub mod pacing;
pub mod partition;
pub mod undo;

pub use crate::lesson::choose;
