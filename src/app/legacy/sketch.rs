//! The deprecated stroke-based figure editor, superseded by `editor`.

#![allow(deprecated, reason = "the released items use each other")]

mod spot;
mod stroke;
#[cfg(test)]
mod tests;
mod viewport;

pub use self::spot::{Spot, at, event_at, form, place, relation, window, with_lane};
pub use self::stroke::Stroke;
pub use self::viewport::{Viewport, grid, last_instant};
use crate::sketch::{empty, quoted};
