//! The view-models of a lesson step, re-exported by [`crate::screen`].

pub(crate) mod beat;
pub(crate) mod guided;
pub(crate) mod hand;
pub(crate) mod pictured;
pub(crate) mod played;
