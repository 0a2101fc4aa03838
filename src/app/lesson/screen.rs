//! The view-models of a lesson's step. [`crate::screen`] exports them.

pub(crate) mod guided;
pub(crate) mod hand;
pub(crate) mod pictured;
pub(crate) mod played;
pub(crate) mod quiz;
