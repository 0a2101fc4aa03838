//! Deprecated items, kept only for code written against earlier releases. They are re-exported at their
//! public paths.

pub(crate) mod card;
mod front;
mod model;
pub(crate) mod sketch;
